import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// What only a process of its own can show: signals, pipes and exit statuses.
final class ProcessTests: XCTestCase {
  /// The executable beside the test bundle.
  static func executable() throws -> String { try Programs.debug().folder + "/fedsim" }

  private func shell(_ script: String) throws -> (status: Int32, output: String) {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/sh")
    process.arguments = ["-c", script, "sh", try Self.executable()]
    let pipe = Pipe()
    process.standardOutput = pipe
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return (process.terminationStatus, String(decoding: output, as: UTF8.self))
  }

  func testAReaderThatGoesAwayEndsTheProcessWith141() throws {
    // The reader closes its end, and only then lets the writer begin.
    try withFolder { folder in
      let result = try shell(
        "exec 3>&1; mkfifo \(folder)/gone; "
          + "{ cat \(folder)/gone; \"$1\" list regions; echo \"=$?\" >&3; } "
          + "| { exec <&-; : >\(folder)/gone; }")
      XCTAssertEqual(result.output, "=141\n")
    }
  }

  func testTheExitStatusReachesTheCaller() throws {
    _ = try Self.executable()
    XCTAssertEqual(try shell("\"$1\" list >/dev/null").status, 0)
    XCTAssertEqual(try shell("\"$1\" rnu 2>/dev/null").status, 64)
    XCTAssertEqual(try shell("\"$1\" run none.json 2>/dev/null").status, 66)
  }

  func testAFullDiskEndsTheProcessWith74() throws {
    try requireLinux(for: "/dev/full")
    _ = try Self.executable()
    XCTAssertEqual(try shell("\"$1\" list >/dev/full 2>/dev/null").status, 74)
  }

  func testHelpNeverBuildsTheSecondProgram() throws {
    try withFolder { folder in
      // This copy has no second program beside it, and without a PATH a build would fail.
      XCTAssertEqual(try shell("cp \"$1\" \(folder)/fedsim").status, 0)
      for words in ["check --help", "help check", "--color never check --runs 1 -h"] {
        let result = try shell("PATH=\(folder) \(folder)/fedsim \(words) 2>&1")
        XCTAssertEqual(result.status, 0, result.output)
        XCTAssertTrue(result.output.hasPrefix("OVERVIEW: "), result.output)
        XCTAssertTrue(result.output.contains("USAGE: fedsim check"), result.output)
      }
      let version = try shell("PATH=\(folder) \(folder)/fedsim check --version 2>&1")
      XCTAssertEqual(version.output, Tool.version + "\n")
    }
  }

  /// The copy lies below a folder that looks like a checkout, and its own checkout exists too.
  func testAnInstalledProgramNeverStartsABuild() throws {
    try withFolder { folder in
      let result = try shell(
        "cd \(folder) && mkdir -p Sources/Programs/fedsim-evidence .build/bin "
          + "&& cp \"$1\" .build/bin && printf '#!/bin/sh\\necho built\\n' >swift "
          + "&& chmod +x swift && PATH=\(folder) .build/bin/fedsim check 2>&1")
      XCTAssertEqual(result.status, 66, result.output)
      XCTAssertTrue(result.output.contains("which is not installed"), result.output)
      XCTAssertFalse(result.output.contains("buil"), result.output)
    }
  }

  /// A script stands in for `swift`, and the checkout around the folder lets the build start.
  func testAProgramInABuildFolderBuildsTheSecondProgramThere() throws {
    let layouts: [(path: String, options: String)] = [
      ("arm64-apple-macosx/release", "native -c release"),
      ("x86_64-unknown-linux-gnu/debug", "native -c debug"),
      ("out/Products/Release", "swiftbuild -c release"),
      ("out/Products/Debug-linux", "swiftbuild -c debug"),
    ]
    for (path, options) in layouts {
      try withFolder { folder in
        let result = try shell(
          "cd \(folder) && mkdir -p Sources/Programs/fedsim-evidence .build/\(path) "
            + "&& : >.build/workspace-state.json && cp \"$1\" .build/\(path) "
            + "&& printf '#!/bin/sh\\necho \"$@\"\\n' >swift && chmod +x swift "
            + "&& PATH=\(folder) .build/\(path)/fedsim check 2>&1")
        XCTAssertTrue(result.output.contains("/.build --build-system \(options)\n"), result.output)
      }
    }
  }

  func testAFolderCanBeASymbolicLink() throws {
    try withFolder { folder in
      let result = try shell(
        "cd \(folder) && mkdir real && ln -s real link && \"$1\" new three-zones > real/a.json "
          + "&& \"$1\" validate link")
      XCTAssertEqual(result.output, "link/a.json: valid\n")
    }
  }

  func testAnInterruptedFitPrintsTheBestSoFarAndEndsWith130() throws {
    try LongRun.require()
    try withFolder { folder in
      try Data(CalibrateFitTests.measurement.utf8).write(
        to: URL(fileURLWithPath: folder + "/m.json"))
      let result = try shell(
        "\"$1\" calibrate --fit --evaluations 100000 \(folder)/m.json --progress json "
          + ">\(folder)/out 2>\(folder)/err & p=$!; "
          + "until grep -q 'best error' \(folder)/err; do sleep 0.05; done; "
          + "kill -INT $p; wait $p; echo \"=$?\"")
      XCTAssertEqual(result.output, "=130\n")
      XCTAssertTrue(try read(folder + "/out").contains("\"peerHop\": "))
      XCTAssertTrue(try read(folder + "/err").contains("interrupted; best fit"))
    }
  }

  func testAnInterruptedProcessReportsWhatItHasAndEndsWith130() throws {
    try LongRun.require()
    try withFolder { folder in
      // Progress is told only once the process listens.
      let result = try shell(
        "\"$1\" run builtin:three-regions --set duration=1h --seeds 1..9 --format json "
          + "--progress json >\(folder)/out 2>\(folder)/err & p=$!; "
          + "until grep -q finished \(folder)/err; do sleep 0.05; done; "
          + "kill -INT $p; wait $p; echo \"=$?\"")
      XCTAssertEqual(result.output, "=130\n")
      let text = try read(folder + "/out")
      XCTAssertTrue(text.contains("\"complete\": false"), String(text.prefix(500)))
      XCTAssertTrue(text.contains("\"exitCode\": 130"))
    }
  }

  func testACrashIsReportedAsABug() throws {
    try LongRun.require()
    XCTAssertTrue(try signalled("ILL", "This is a bug in fedsim").hasSuffix("=70\n"))
  }

  func testRunningOutOfMemoryIsNotReportedAsABug() throws {
    try requireLinux(for: "a limit on virtual memory")
    let result = try Programs.release().run(
      "ulimit -v 1000000; fedsim run builtin:three-regions --jobs 1 --set load.0.timeout=1ms "
        + "--set load.0.arrivals.poisson=1000000000/s")
    XCTAssertEqual(result.status, 70, result.output)
    XCTAssertTrue(result.output.contains("fedsim ran out of memory"), result.output)
  }

  /// What a command that waits for its input prints, and "=" with its status, after a signal.
  private func signalled(_ signal: String, _ words: String) throws -> String {
    var output = ""
    try withFolder { folder in
      // Told with --verbose that it reads, the process has set up its handlers.
      output = try shell(
        "mkfifo \(folder)/in; exec 3<>\(folder)/in; \"$1\" run -v - <&3 2>\(folder)/err & p=$!; "
          + "until grep -q reading \(folder)/err; do sleep 0.02; done; "
          + "kill -\(signal) $p; wait $p; code=$?; cat \(folder)/err; echo \"=$code\""
      ).output
    }
    XCTAssertTrue(output.contains(words), output)
    return output
  }
}
