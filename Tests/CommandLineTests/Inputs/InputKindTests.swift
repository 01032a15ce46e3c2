import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// Input files in other encodings, of other kinds, and of excessive size.
final class InputKindTests: XCTestCase {
  private let scenario = "builtin:three-regions"

  func testSavedFilesOpenInEveryEncodingAndAreNamedWhereTheyDoNotBelong() throws {
    try LongRun.require()
    try withFolder { folder in
      let makers: [(words: [String], kind: String)] = [
        (["run", scenario], "a saved result"),
        (["compare", scenario, scenario, "--seeds", "1..2"], "a saved comparison"),
        (["sweep", scenario, "--vary", "heartbeat=50ms,90ms"], "a saved sweep"),
      ]
      let path = folder + "/saved.json"
      for (words, kind) in makers {
        let maker = Stage()
        maker.run(words + ["--format", "json"])
        try write(maker.printed, to: path)
        let plain = Stage()
        let status = plain.run("report", path)
        XCTAssertNotEqual(status, .badInput, plain.complained)
        for encoding in [String.Encoding.utf8, .utf16LittleEndian, .utf16BigEndian] {
          let data = try XCTUnwrap(("\u{FEFF}" + maker.printed).data(using: encoding))
          try data.write(to: URL(fileURLWithPath: path))
          let stage = Stage()
          XCTAssertEqual(stage.run("report", path), status, stage.complained)
          XCTAssertEqual(stage.printed, plain.printed)
          for command in ["run", "validate", "calibrate", "replay"] {
            let refusing = Stage()
            XCTAssertEqual(refusing.run(command, path), .badInput, command)
            XCTAssertTrue(refusing.complained.contains(kind), refusing.complained)
          }
          guard words[0] == "run" else { continue }
          XCTAssertNotEqual(stage.run("compare", path, path), .badInput, stage.complained)
          XCTAssertNotEqual(stage.run("run", scenario, "--save", path), .cannotCreateOutput)
        }
      }
      try write("{ \"format\": \"fedsim.plan/1\", \"regions\": [] }", to: path)
      let stage = Stage()
      XCTAssertEqual(stage.run("run", path), .badInput)
      XCTAssertTrue(stage.complained.contains("the output of \"fedsim plan\""), stage.complained)
    }
  }

  func testASavedTrialReplaysInUTF16() throws {
    try withFolder { folder in
      let trial = "Tests/RaftSubjectTests/Fixtures/KeptFailureTests/lease-granted-anew.json"
      let text = try Repository.text(of: trial)
      try write(text, to: folder + "/plain.json")
      let data = try XCTUnwrap(("\u{FEFF}" + text).data(using: .utf16LittleEndian))
      try data.write(to: URL(fileURLWithPath: folder + "/wide.json"))
      let status = Stage().run("replay", folder + "/plain.json")
      XCTAssertNotEqual(status, .badInput)
      XCTAssertEqual(Stage().run("replay", folder + "/wide.json"), status)
    }
  }

  func testAConformanceScriptRunsWithAByteOrderMark() throws {
    let trace = Stage()
    trace.run("trace", scenario, "--to", "datadriven", "--until", "300ms")
    XCTAssertTrue(trace.printed.contains("trace format"))
    try withFolder { folder in
      for encoding in [String.Encoding.utf8, .utf16LittleEndian] {
        let data = try XCTUnwrap(("\u{FEFF}" + trace.printed).data(using: encoding))
        try data.write(to: URL(fileURLWithPath: folder + "/raft.txt"))
        XCTAssertEqual(Stage().run("conformance", folder + "/raft.txt"), .done)
      }
    }
  }

  /// A crash can leave a file whose later blocks are zeros. Parsing must stop at the first of them.
  func testAFileThatEndsInZerosIsRefused() throws {
    try LongRun.require()
    let saved = Stage()
    saved.run("run", scenario, "--format", "json")
    try withFolder { folder in
      let end = try XCTUnwrap(saved.printed.firstRange(of: "digest")).upperBound
      let head = Data(saved.printed[..<end].utf8)
      try (head + Data(count: 3 << 20)).write(to: URL(fileURLWithPath: folder + "/cut.json"))
      for command in ["report", "validate"] {
        let stage = Stage()
        XCTAssertEqual(stage.run(command, folder + "/cut.json"), .badInput)
        XCTAssertTrue(stage.complained.contains("cut.json"), String(stage.complained.prefix(500)))
      }
    }
  }

  func testOnlyTheBeginningOfAnOversizedInputIsRead() throws {
    try withFolder { folder in
      let path = folder + "/large.json"
      func bytesRead(beginning: String, limit: InputLimit) throws -> (count: UInt64, reason: String)
      {
        try write(beginning, to: path)
        let file = try XCTUnwrap(FileHandle(forUpdatingAtPath: path))
        defer { try? file.close() }
        try file.truncate(atOffset: 2 << 30)
        try file.seek(toOffset: 0)
        var reason = ""
        if case .failure(let failure) = InputFile.bytes(from: file.fileDescriptor, limit: limit) {
          reason = failure.reason
        }
        return (try file.offset(), reason)
      }
      let result = try bytesRead(
        beginning: "{\"format\": \"fedsim.result/1\"", limit: .scenarioOrResult)
      XCTAssertEqual(result.count, 4 << 20 + 1)
      XCTAssertEqual(result.reason, "it is larger than 1 GiB")
      XCTAssertEqual(try bytesRead(beginning: "{", limit: .json).count, 4 << 20 + 1)
      for limit in [InputLimit.clusterOutput, .history] {
        let refusal = try bytesRead(beginning: "{", limit: limit)
        XCTAssertEqual("\(refusal.count): \(refusal.reason)", "0: it is larger than 512 MiB")
      }
      let rows = [
        (["validate", path], "4 MiB"), (["calibrate", path], "4 MiB"),
        (["report", "/dev/zero"], "16 MiB"),
        (["plan", "--users", "a", "--matrix", "/dev/zero"], "16 MiB"),
        (["validate", scenario, "--set", "matrix=\"/dev/zero\""], "16 MiB"),
      ]
      for (words, limit) in rows {
        let stage = Stage()
        XCTAssertEqual(stage.run(words), .badInput, "\(words)")
        XCTAssertTrue(stage.complained.contains(limit), stage.complained)
      }
      XCTAssertEqual(Stage().run("run", scenario, "--save", path), .cannotCreateOutput)
    }
    let stage = Stage()
    let many = Array(repeating: scenario, count: 11)
    XCTAssertEqual(stage.run(["run", "--seeds", "1..100000"] + many), .usage)
    XCTAssertTrue(stage.complained.contains("the limit is 1000000"), stage.complained)
  }

  func testPlanWarnsOfASuspiciousMatrixAndNeedsOnlyThePairsInUse() throws {
    try withFolder { folder in
      let stage = Stage(input: "Source,a,b,c,d\na,,0.02,0.03,\nB,,,0.04,\n")
      let status = stage.run("plan", "--users", "a", "--matrix", "-", "--save", folder)
      XCTAssertNotEqual(status, .badInput, stage.complained)
      XCTAssertTrue(stage.complained.contains("are under 1 ms"), stage.complained)
    }
  }
}
