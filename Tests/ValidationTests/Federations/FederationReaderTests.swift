import FedsimScenarioFormat
import FedsimTestSupport
import FedsimValidation
import Foundation
import XCTest

final class FederationReaderTests: XCTestCase {
  private typealias Files = FederationFiles

  private let update: String = """
    "configmap": { "update": { "objects": 3, "cpu_limited": true, "stages_ms": {
      "acknowledged": { "p50": 4 }, "applied.hub": { "p50": 40 },
      "applied.tokyo \\"1\\"": { "p50": 240 } },
      "calls_per_object": [
        { "server": "hub", "component": "karmada-controller-manager", "calls": 3 },
        { "server": "hub", "component": "karmada-controller-manager", "calls": 8 },
        { "server": "hub", "component": "karmada-scheduler", "calls": 1 },
        { "server": "members", "component": "karmada-controller-manager", "calls": 2 }] } }
    """

  private func burst(_ keys: String = "") -> String {
    #""bursts": { "b": { "operation": "update", "objects": 60, "last_arrival_s": 9\#(keys) } }"#
  }

  private func cuts(_ trials: (detection: Int, keys: String)...) -> String {
    let texts = trials.map {
      """
      { "cut_members": ["hub"], "cut_seconds": 100.1\($0.keys),
        "clusters": { "hub": { "not_ready_after_cut_s": \($0.detection) } } }
      """
    }
    return Files.karmada(#""member_cut": [\#(texts.joined(separator: ", "))]"#)
  }

  private func mirrorCut(_ mirrors: String...) -> String {
    let texts = mirrors.map {
      #"{ "place": "source", "after_heal": { "deleted_keys_still_there": 0 }, \#($0) }"#
    }
    let summary = #""summary": [\#(texts.joined(separator: ", "))]"#
    return Files.file(of: "etcdctl", #"{ "kind": "cut", "rtt_ms": 30, "seconds": 4, \#(summary) }"#)
  }

  func testKarmadaIsSimulatedWithTheMembersOfTheFile() throws {
    let rows = try Files.simulatedRows(Files.karmada(update))
    let near = try XCTUnwrap(rows.row("ConfigMap update in hub").simulated)
    let far = try XCTUnwrap(rows.row("ConfigMap update in tokyo \"1\"").simulated)
    XCTAssertEqual(far - near, (400 - 20) / 2, accuracy: 25)
    let calls = try rows.row("per object: ConfigMap update")
    XCTAssertEqual(calls.measured, 11)
    XCTAssertFalse(calls.isOutside, "\(calls)")
  }

  func testAChangedRateLimitIsSimulated() throws {
    try LongRun.require()
    let flags = #", "flags": { "karmada-controller-manager": ["--kube-api-qps=10", "--v=4"] }"#
    let times = try ["", flags].map {
      try XCTUnwrap(Files.simulatedRows(Files.karmada(burst($0)))[0].simulated)
    }
    XCTAssertGreaterThan(times[1], 3 * times[0])
    XCTAssertEqual(
      try Files.read(Files.karmada(burst(flags) + #", "restarts": []"#)).omissions,
      ["the flag --v=4 of karmada-controller-manager", "push.restarts"])
  }

  func testOCMAndTheMirrorAreSimulatedWithTheRoundTripOfTheFile() throws {
    try LongRun.require()
    let ocm = Files.file(
      of: "Open Cluster Management 2",
      """
      { "kind": "single", "rtt_ms": 600, "objects": 3,
        "summary": { "update": { "in_member_ms": { "p50": 315 } } } }
      """, #"{ "kind": "restart" }"#)
    let mirror = Files.file(
      of: "etcdctl 3.6",
      """
      { "kind": "backlog", "rtt_ms": 500, "place": "source", "summary": { "keys": 8, "per_s": 2 } }
      """)
    XCTAssertEqual(try Files.read(ocm).omissions, ["trials of the kind restart"])
    for text in [ocm, mirror] {
      let rows = try Files.simulatedRows(text)
      XCTAssertEqual(rows.map(\.isOutside), [false], "\(rows)")
    }
  }

  func testSingleChangesAreJudgedUnlessTheMachineWasBusy() throws {
    XCTAssertEqual(try Files.rows(Files.karmada(update)).map(\.isJudged), [true, true, true])
    let busy = Files.karmada(update, machine: "It also ran other work.")
    XCTAssertEqual(try Files.rows(busy).map(\.note), ["busy machine", "busy machine", ""])
    let exempt = Files.karmada(update + #", "not_judged": "A draft.""#)
    XCTAssertEqual(Set(try Files.rows(exempt).map(\.note)), ["A draft."])
  }

  func testABurstThatWasLimitedByCPUIsNotJudged() throws {
    XCTAssertEqual(try Files.rows(Files.karmada(burst()))[0].tolerance, 9 * 0.2)
    XCTAssertFalse(try Files.rows(Files.karmada(burst(#", "cpu_limited": true"#)))[0].isJudged)
  }

  func testFaultsAreJudgedOnUnmarkedTrialsIfThereAreAny() throws {
    let (limited, exempt) = (#", "cpu_limited": true"#, #", "not_judged": "A typo.""#)
    let cases: [(text: String, median: Double, isJudged: Bool)] = [
      (cuts((90, limited), (70, ""), (74, "")), 72, true),
      (cuts((90, limited), (80, limited), (1, exempt)), 85, true),
      (cuts((1, exempt)), 1, false),
    ]
    for (text, median, isJudged) in cases {
      let row = try Files.rows(text).row("hub cut 100 s: until it is marked, in s")
      XCTAssertEqual(row.measured, median)
      XCTAssertEqual(row.isJudged, isJudged)
    }
  }

  func testMirrorsOfOneSetUpGiveARangeAndMayDisagree() throws {
    let times = [1, 4, 9].map { #""caught_up_after_heal_s": \#($0)"# }
    let resumed = try Files.rows(mirrorCut(times[0], times[1], times[2]))
    XCTAssertEqual(try resumed.row("exits").measuredRange, 0...0)
    XCTAssertEqual(try resumed.row("catching up, in s").measuredRange, 1...9)
    XCTAssertEqual(try resumed.row("catching up, in s").tolerance, 1)
    let mixed = try Files.rows(mirrorCut(times[0], #""exit_status": 1"#))
    XCTAssertEqual(try mixed.row("exits").measuredRange, 0...1)
    XCTAssertFalse(try mixed.row("catching up, in s").isJudged)
  }

  func testARowAcceptsTheMeasuredRangeAndItsTolerance() {
    let values: [Double?] = [0.9, 1, 4.9, 5.1, nil]
    let rows = values.map {
      ComparisonRow(
        section: "", title: "", measured: 4, simulated: $0, tolerance: 1, measuredRange: 1...4,
        exemption: nil)
    }
    XCTAssertEqual(rows.map(\.isOutside), [true, false, false, true, true])
  }

  func testAMistakeIsReportedAtItsPlace() throws {
    let steady =
      #"{ "kind": "steady", "place": "source", "rtt_ms": 5, "rate": 9000, "seconds": 99 }"#
    let cases: [(text: String, place: String, message: String)] = [
      (Files.karmada(burst()).replacing("400", with: "90000"), "90000", "in the range"),
      (Files.karmada(burst()).replacing("60", with: "1.5"), "1.5", "whole number"),
      (Files.karmada(burst()).replacing("60", with: "1000000"), "1000000", "in the range"),
      (Files.karmada(burst()).replacing("update", with: "patch"), "\"patch", "not one of"),
      (Files.karmada(burst(#", "cpu_limited": 17"#)), "17", "true or false"),
      (Files.karmada(#""bursts": { "b": { "objects": 1 } }"#), "{ \"objects", "\"operation\""),
      (Files.karmada(#""hub_cut": 17"#), "17", "a list is expected"),
      (cuts((1, "")).replacing("[\"hub\"]", with: "[\"rome\"]"), "\"rome", "a member that is not"),
      (Files.file(of: "ZooKeeper"), "\"ZooKeeper", "one of these names"),
      (Files.file(of: "etcdctl", steady), "{ \"kind", "1 to 50000 puts"),
    ]
    for (text, place, message) in cases {
      let error = try XCTUnwrap(Files.errors(in: text).first, text)
      XCTAssertTrue(error.message.contains(message), error.message)
      let line = text.split(separator: "\n")[error.place.line - 1]
      XCTAssertTrue(line.dropFirst(error.place.column - 1).hasPrefix(place), error.shortLine)
    }
  }

  func testASyntaxErrorIsTheOnlyDiagnostic() {
    let bytes = Array(Files.karmada(burst()).replacing("400", with: "1e300").utf8)
    XCTAssertNil(FederationMeasurement.read(bytes: bytes, name: "m.json"))
    XCTAssertEqual(MeasurementReader.read(bytes: bytes, name: "m.json").diagnostics.count, 1)
  }

  func testTheReducedFilesGiveTheRowsOfTheFullOnes() throws {
    let reduced = Repository.files(
      below: "Benchmarks/federations/measurements", withExtension: "json")
    XCTAssertGreaterThanOrEqual(reduced.count, 8)
    for path in LongRun.sample(reduced, every: 4) {
      let name = URL(filePath: path).lastPathComponent
      let folder = name.hasPrefix("karmada-") ? "karmada" : "consul-mirror-ocm"
      let url = try SharedFolder.item(
        at: "federation/\(folder)/measurements/\(name.trimmingPrefix("karmada-"))")
      let full = try Files.read(String(contentsOf: url, encoding: .utf8)).trials
      let copy = try Files.read(Repository.text(of: path)).trials
      XCTAssertEqual(copy.map(\.scenario), full.map(\.scenario), name)
      let rows = copy.flatMap(\.measuredRows)
      XCTAssertEqual(rows, full.flatMap(\.measuredRows), name)
      XCTAssertEqual(Set(rows.map(\.name)).count, rows.count, name)
    }
  }
}
