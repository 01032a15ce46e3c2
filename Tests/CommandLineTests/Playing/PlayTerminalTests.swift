import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// Drives the real program through a pseudo-terminal.
final class PlayTerminalTests: XCTestCase {
  private static let taken: String = "changed settings, alternate screen, hidden cursor"
  private static let restored: String = "usual settings, normal screen, visible cursor"

  /// Returns what `terminal.py` observes when the program is ended in this way.
  private func observations(ending: String, in folder: String) throws -> [String] {
    let python = try ExternalTool("python3")
    let driver = Repository.root.path + "/Tests/CommandLineTests/testdata/terminal.py"
    let program = try Programs.fastest().folder + "/fedsim"
    let result = try python.run([driver, program, ending], in: folder)
    return result.output.split(separator: "\n").map(String.init)
  }

  private func expected(status: Int32, between: [String] = []) -> [String] {
    ["playing: \(Self.taken)"] + between
      + ["ended: \(Self.restored)", "status \(status)", "0 clears, 0 colors"]
  }

  func testKeysAResizeAndTwoSavesEndWithTheTerminalRestored() throws {
    try withFolder { folder in
      let observed = try observations(ending: "q", in: folder)
      XCTAssertEqual(observed, expected(status: 0))
      XCTAssertEqual(
        try FileManager.default.contentsOfDirectory(atPath: folder).sorted(),
        [
          "etcd-federated-played-2.json", "etcd-federated-played.json",
          "etcd-stretched-played-2.json", "etcd-stretched-played.json",
        ])
      // Only the second save has the end of the partition.
      XCTAssertFalse(try read(folder + "/etcd-stretched-played.json").contains("\"for\""))
      XCTAssertTrue(try read(folder + "/etcd-stretched-played-2.json").contains("\"for\""))
    }
  }

  func testSignalsAndACrashRestoreTheTerminal() throws {
    let statuses: KeyValuePairs<String, Int32> = [
      "ctrl-c": 130, "SIGTERM": -SIGTERM, "SIGHUP": -SIGHUP, "SIGQUIT": -SIGQUIT, "SIGILL": 70,
    ]
    try withFolder { folder in
      for (ending, status) in statuses {
        let observed = try observations(ending: ending, in: folder)
        XCTAssertEqual(observed, expected(status: status), ending)
      }
    }
  }

  func testCtrlZRestoresTheTerminalUntilTheProgramIsContinued() throws {
    try withFolder { folder in
      let between = ["suspended: \(Self.restored)", "resumed: \(Self.taken)"]
      let observed = try observations(ending: "ctrl-z", in: folder)
      XCTAssertEqual(observed, expected(status: 0, between: between))
    }
  }
}
