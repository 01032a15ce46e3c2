import FedsimClusterImport
import FedsimJSON
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// An import keeps the leader changes that the scrapes have counted.
final class StallImportTests: XCTestCase {
  private let regions: [RegionAssignment] = ["us-east-1", "us-east-2", "ca-central-1"].map {
    RegionAssignment(key: nil, region: "aws:" + $0)
  }

  /// Returns the scrapes of three members that have run for `days`, about 60 ms apart.
  private func scrapes(changes: Int, days: Double = 1) -> [String] {
    (0..<3).map { member in
      Pastes.scrape(of: member).replacing("seen_total 2", with: "seen_total \(changes)")
        .replacing("1.7000864e+09", with: "\(1.7e9 + days * 86_400)")
    }
  }

  private func importing(_ texts: [String], regions: [RegionAssignment] = []) throws
    -> ImportedScenario
  {
    try imported(texts.map { Array($0.utf8) }, regions: regions)
  }

  private func importing(folder: URL, regions: [RegionAssignment] = []) throws -> ImportedScenario {
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()
    let files = names.filter { $0.hasSuffix(".txt") }.map { folder.appending(path: $0) }
    return try imported(files.map { Array(try Data(contentsOf: $0)) }, regions: regions)
  }

  private func faultKinds(_ scenario: ImportedScenario) throws -> [String] {
    try tree(scenario.text)["faults"]?.elements?.compactMap { $0["kind"]?.string } ?? []
  }

  private func leaderChanges(_ scenario: ImportedScenario, _ overrides: String...) throws -> Int64 {
    let read = ScenarioReader.read(
      bytes: Array(scenario.text.utf8), name: "a.json", overrides: overrides)
    return try XCTUnwrap(read.plan).simulated().value(.leaderChanges, .value).merged ?? 0
  }

  /// Checks the scenario against the `real` number of leader changes, and that the first timeout
  /// which the import suggests prevents them.
  private func check(_ scenario: ImportedScenario, against real: Int64) throws {
    let simulated = try leaderChanges(scenario)
    XCTAssert((real + 1) / 2...real * 2 ~= simulated, "\(simulated) instead of \(real)")
    let timeout = try XCTUnwrap(scenario.timeoutVariation).split(separator: ",")[1]
    XCTAssertEqual(try leaderChanges(scenario, "electionTimeout=\(timeout)"), 0)
  }

  /// The numbers of leader changes are from the logs of these real clusters.
  func testRealStallsGiveTheirLeaderChangesWithinAFactorOfTwo() throws {
    try LongRun.require()
    let folder = Repository.root.appending(path: "Benchmarks/import")
    try check(importing(folder: folder.appending(path: "longer-stalls")), against: 9)
    try check(importing(folder: folder.appending(path: "rarer-stalls")), against: 7)
  }

  func testStallsOfTheLeaderAndSpikesOfALinkAreToldApart() throws {
    try LongRun.require()
    let folder = try SharedFolder.item(at: "cases/0.8.0/stalls")
    try check(importing(folder: folder.appending(path: "leader-stalls")), against: 13)
    for name in ["spikes", "healthy"] {
      XCTAssertEqual(try faultKinds(importing(folder: folder.appending(path: name))), [], name)
    }
    // The real round trips were 24, 46 and 68 ms, and the first of these links had spikes.
    let named = ["us-east-2", "ca-central-1", "us-west-2"].map {
      RegionAssignment(key: nil, region: "aws:" + $0)
    }
    let spikes = try importing(folder: folder.appending(path: "spikes"), regions: named)
    XCTAssertNil(try tree(spikes.text)["links"])
    assertWarns(spikes, "follows the catalog")
  }

  func testRareStallsAreCompressedAndTheQuestionSaysByHowMuch() throws {
    let scenario = try importing(scrapes(changes: 40, days: 10))
    let root = try tree(scenario.text)
    XCTAssertEqual(try faultKinds(scenario), ["partition", "partition", "partition"])
    // 40 changes need 60 stalls, which are 14,400 s apart in reality and 30 s in the scenario.
    XCTAssertEqual(root["question"]?.string?.contains("480 times as often"), true, scenario.text)
    XCTAssertEqual(root["faults"]?.elements?.first?["every"]?.string, "90s")
    XCTAssert(scenario.text.contains("assumed: stalls that would explain 40 leader changes"))
  }

  func testRestartsAndUpgradesWriteNoFault() throws {
    var upgraded = scrapes(changes: 2)
    upgraded[0] = scrapes(changes: 6)[0].replacing("seconds 1.7e+09", with: "seconds 1.6999e+09")
    for texts in [scrapes(changes: 4), scrapes(changes: 12, days: 90), upgraded] {
      let scenario = try importing(texts)
      XCTAssertEqual(try faultKinds(scenario), [])
      XCTAssertEqual(scenario.leaderChanges(simulated: nil)?.contains("no fault"), true)
    }
    XCTAssertFalse(try faultKinds(importing(scrapes(changes: 6))).isEmpty)
  }

  func testAbsurdCountersStillGiveAValidScenario() throws {
    for (changes, days) in [(1 << 40, 0.001), (1 << 40, 1e6), (1_000_000, 1)] {
      let scenario = try importing(scrapes(changes: changes, days: days))
      try tree(scenario.text)
      XCTAssertNotNil(scenario.leaderChanges(simulated: 1))
    }
  }

  func testSlowFsyncsExplainTheChangesInsteadOfTheNetwork() throws {
    // Each member has 10 fsyncs of 2 to 4 s.
    let texts = scrapes(changes: 20).map {
      $0.replacing(/(wal_fsync.*le="(?:4.096|8.192|\+Inf)"\}) 900/) { "\($0.1) 910" }
    }
    let scenario = try importing(texts)
    XCTAssertEqual(try faultKinds(scenario), ["slowDisk"])
    XCTAssertEqual(scenario.leaderChanges(simulated: nil)?.contains("30 WAL fsyncs"), true)
    XCTAssertFalse(scenario.text.contains("upper bound"))
  }

  func testMembersThatShareARegionStallOneAtATime() throws {
    let shared = [regions[0], regions[0], regions[2]]
    let root = try tree(importing(scrapes(changes: 40), regions: shared).text)
    let places = root["faults"]?.elements?.compactMap { $0["isolate"]?.string }
    XCTAssertEqual(places?.sorted(), ["aws:ca-central-1", "us-east-1a", "us-east-1b"])
    XCTAssertEqual(try faultKinds(importing(scrapes(changes: 40) + [ClusterFiles.nodes])).count, 3)
  }

  func testStallsAreNotTakenForDistance() throws {
    let steady = try importing(scrapes(changes: 2), regions: regions)
    XCTAssertEqual(try tree(steady.text)["links"]?.elements?.count, 3)
    XCTAssertNil(try tree(importing(scrapes(changes: 40), regions: regions).text)["links"])
    XCTAssert(try importing(scrapes(changes: 40)).text.contains("an upper bound"))

    // A sample below 3.2 ms cannot come from a link of 50 ms, even without leader changes.
    let spread = scrapes(changes: 2).map {
      $0.replacing(/(round_trip.*le="0.0(?:032|064|128|256|512)"\}) 0/) { "\($0.1) 2" }
    }
    try assertValues(importing(spread), ["links.0.rtt": "25.6ms"])
    XCTAssertNil(try tree(importing(spread, regions: regions).text)["links"])

    // One such sample may be an accident.
    let outlier = scrapes(changes: 2).map {
      $0.replacing(/(round_trip.*le="0.0(?:032|064|128|256|512)"\}) 0/) { "\($0.1) 1" }
    }
    XCTAssertFalse(try importing(outlier).hasOnlyUpperBounds)
  }

  func testAMatrixWinsOverTheScrapes() throws {
    var input = ImportInput()
    for text in scrapes(changes: 2) { try input.read(Array(text.utf8), name: "file") }
    let known = try ImportedScenario(input, assignments: [], interval: nil) {
      $0 == $1 ? nil : 0.02
    }
    try assertValues(known, ["links.0.rtt": "20ms", "links.2.rtt": "20ms"])
    assertWarns(known, "this link may stall")
    let other = try ImportedScenario(input, assignments: [], interval: nil) { _, _ in nil }
    assertWarns(other, "--matrix has no round trip")
  }

  func testTheStatusOfTalosGivesTheLeaderAndTheVersion() throws {
    func status(_ columns: String, _ cells: String) -> String {
      let head = "NODE MEMBER DB SIZE IN USE LEADER RAFT INDEX RAFT TERM RAFT APPLIED INDEX LEARNER"
      let rows = (1...3).map {
        "192.0.2.\($0)  a\($0)0f  9.1 MB  4.0 MB (43.96%)  a20f  512  4  512  false  \(cells)\n"
      }
      return "\(head) \(columns)\n" + rows.joined()
    }
    let current = try importing(
      [status("PROTOCOL STORAGE ERRORS", "3.6.5 3.6.0")], regions: regions)
    try assertValues(current, ["groups.0.leader": "aws:us-east-2", "groups.0.version": "3.6.5"])
    let older = try importing([status("ERRORS", "")], regions: regions)
    try assertValues(older, ["groups.0.leader": "aws:us-east-2"])
    XCTAssertEqual(current.warnings + older.warnings, [])
  }
}
