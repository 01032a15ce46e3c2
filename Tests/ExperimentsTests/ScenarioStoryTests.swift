import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// The scenarios of the gallery: their expectations hold, and are tight enough to fail.
final class ScenarioStoryTests: XCTestCase {
  /// What is long or busy is cut short, or has fewer clients, objects, members or heartbeats, where
  /// its story stays the same.
  private static let overrides: [String: [String]] = [
    "stretched-three-regions": bothThreeRegions,
    "federated-three-regions": bothThreeRegions + threeMembers,
    "one-region": ["duration=20s"] + arrivals("100/s"),
    "guarded-updates": [
      "duration=12s", #"groups.0.members={ "aws:us-east-1": 2, "aws:eu-west-1": 1 }"#,
    ] + arrivals("20/s") + objects(5),
    "stretched-five-regions": ["duration=15s"] + arrivals("5/s"),
    "three-zones": ["duration=25s", "warmup=4s", "faults.0.at=8s", "faults.0.for=6s"]
      + arrivals("30/s"),
    "transatlantic-third-member": ["duration=70s"] + arrivals("5/s"),
    "wrong-leader": ["duration=50s"] + arrivals("3/s"),
    "read-confirmed-too-early": ["duration=60s"],
    "replace-dead-member": ["duration=45s"] + arrivals("5/s"),
    // What is written before the snapshot that lasts plays no part.
    "region-lost-restored": [
      "duration=106s", #"load.0.during=["29s", "106s"]"#,
      #"groups.0.members={ "aws:us-east-1": 1 }"#, #"steps.1.members={ "aws:us-east-2": 1 }"#,
    ]
      + arrivals("40/s") + rareHeartbeats,
    "rolling-upgrade-pre-vote": arrivals("2/s"),
    "test-apart": ["duration=24s"] + arrivals("10/s") + fewLargeTests,
    "test-beside-production": arrivals("28/s")
      + ["load.1.arrivals.poisson=10/s", "load.1.valueSize=1MB"],
    "attempted-leak": ["duration=38s", "load.1.arrivals.poisson=1/s"] + arrivals("2/s"),
    "secrets-stay-home": ["duration=40s", "load.1.arrivals.poisson=4/s"] + arrivals("4/s"),
    "api-server-lost": arrivals("5/s"),
    "ingress-failover": arrivals("5/s"),
    "election-storm": arrivals("1/s") + ["load.1.arrivals.poisson=1/s"],
    "watch-across-regions": ["duration=12s"] + arrivals("5/s"),
    "watch-behind-compaction": arrivals("5/s") + rareHeartbeats,
    "service-failover": arrivals("5/s"),
    "workload-failover": arrivals("2/s") + ["load.1.arrivals.poisson=2/s"],
    "failback": arrivals("4/s") + ["groups.1.perRegion=1"],
    "drained-for-upgrade": arrivals("5/s"),
    "oldest-export-wins": arrivals("10/s"),
    "database-outside": arrivals("20/s"),
    "defragmentation": ["duration=35s", "load.1.arrivals.poisson=10/s"] + arrivals("10/s"),
    "region-outage-broker": ["duration=40s"] + fewClients,
    "region-outage-federated": ["duration=40s"] + fewClients,
    "region-outage-snapshot-diff": ["duration=30s"] + fewClients,
    "region-outage-hub-pull": ["duration=28s", "load.0.from=aws:eu-west-1"] + fewPeers
      + arrivals("22/s") + threeMembers,
    "region-outage-hub-push": ["duration=28s"] + fewPeers + arrivals("20/s"),
    "region-outage-gossip": ["duration=40s"] + fewClients,
    "region-outage-naive-mirror": fewClients,
    "region-outage-stretched": ["duration=28s"] + fewClients,
    "backoff-after-outage": arrivals("0.3/s") + rareHeartbeats,
    "hub-back-after-long": [
      "duration=240s", "faults.0.at=20s", #"groups.1.members={ "aws:us-east-1": 1 }"#,
    ] + arrivals("1/s") + objects(100),
    "hub-at-its-limit": ["duration=60s", #"load.0.during=["8s", "24s"]"#],
    "deletion-held-up": ["duration=300s"] + objects(100),
    "deleted-while-changed": ["duration=10s"],
    "read-your-writes": ["duration=15s"] + objects(1),
    "copies-compared": arrivals("0.3/s") + objects(200) + ["load.1.keys.count=200"],
    "clock-ahead": ["duration=10s"],
    "last-writer-wins": ["duration=10s"],
    "mirror-behind-compaction": arrivals("5/s"),
    "failover-of-objects": ["duration=90s"] + arrivals("2/s") + objects(50),
    // Hardly anything happens in it but heartbeats.
    "staged-rollout": ["duration=130s"] + rareHeartbeats + threeMembers,
    "split-brain": ["duration=112s"] + arrivals("2/s") + objects(20) + rareHeartbeats,
    "split-brain-fenced": ["duration=104s"] + arrivals("2/s") + objects(20) + rareHeartbeats,
  ]
  private static let compared = "-three-regions.json"
  /// They are compared, and so have the same clients.
  private static let bothThreeRegions =
    ["duration=4s", "warmup=1s", "load.1.keys.count=200", "load.1.arrivals.fixed=15/s"]
    + arrivals("60/s") + objects(200)
  private static let fewPeers = ["load.1.arrivals.fixed=3/s"]
  private static let fewClients = arrivals("10/s") + fewPeers
  private static let threeMembers = ["groups.0.perRegion=3"]
  private static let rareHeartbeats = ["groups.0.heartbeat=500ms", "groups.0.electionTimeout=5s"]
  private static let fewLargeTests = ["load.1.arrivals.poisson=20/s", "load.1.valueSize=200kB"]
  private static func arrivals(_ rate: String) -> [String] { ["load.0.arrivals.poisson=\(rate)"] }
  private static func objects(_ count: Int) -> [String] { ["load.0.keys.count=\(count)"] }

  /// Most stories of federations are about what happens between clusters, not in them: one member
  /// for each will do.
  private static func isFederation(_ scenario: [UInt8]) -> Bool {
    String(decoding: scenario, as: UTF8.self).contains(#""federation":"#)
  }

  private static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()
    .appendingPathComponent("scenarios")

  /// The plans of the scenarios whose names `isWanted`.
  private static func plans(where isWanted: (String) -> Bool) throws -> [Plan] {
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
      .filter { $0.hasSuffix(".json") && isWanted($0) }.sorted()
    return try names.map { name in
      let bytes = [UInt8](try Data(contentsOf: folder.appendingPathComponent(name)))
      let stem = String(name.dropLast(5))
      let members = isFederation(bytes) ? ["groups.0.perRegion=1"] : []
      let result = ScenarioReader.read(
        bytes: bytes, name: name, overrides: members + (overrides[stem] ?? []))
      return try XCTUnwrap(result.plan, "\(name): \(result.diagnostics)")
    }
  }

  private static func outcome(of plan: Plan) throws -> Outcome {
    return try plan.simulated()
  }

  // By letters, so that several processes can share the work.

  func testExpectationsHoldAndFailWhenTightenedAToF() throws { try check("a"..."f") }
  func testExpectationsHoldAndFailWhenTightenedGToQ() throws { try check("g"..."q") }
  func testExpectationsHoldAndFailWhenTightenedR() throws { try check("r"..."r") }
  func testExpectationsHoldAndFailWhenTightenedSToZ() throws { try check("s"..."z") }

  /// The expectations of the scenarios whose names begin with one of `letters`.
  private func check(_ letters: ClosedRange<Character>) throws {
    let plans = try Self.plans {
      $0.first.map(letters.contains) ?? false && !$0.hasSuffix(Self.compared)
    }
    XCTAssertGreaterThan(plans.count, 3)
    try plans.map(Self.outcome).forEach(check)
  }

  private func check(_ outcome: Outcome) {
    XCTAssertEqual(outcome.runs[0].violations, [], outcome.name)
    XCTAssertFalse(outcome.question.isEmpty || outcome.title.isEmpty, outcome.name)
    XCTAssertFalse(outcome.rules.isEmpty, outcome.name)
    for promise in Self.provoked[outcome.name] ?? [] {
      XCTAssertFalse(outcome.runs[0].untested.contains("federation.\(promise)"), promise)
    }
    for rule in outcome.rules where rule.versus == nil {
      XCTAssertEqual(verdict(outcome, rule), .met, "\(outcome.name) line \(rule.line)")
      guard let tight = Self.tightened(rule) else { continue }
      XCTAssertEqual(verdict(outcome, tight), .failed, "\(outcome.name) line \(rule.line)")
    }
  }

  /// Where promises of federations are put to the test: one that nothing can break is none.
  private static let provoked = [
    "attempted-leak": ["isolation"], "failback": ["placed"],
    "split-brain-fenced": ["fenced"], "failover-of-objects": ["kept"],
    "service-failover": ["withdrawn"], "oldest-export-wins": ["agreed"],
    "last-writer-wins": ["merged"], "region-outage-snapshot-diff": ["ordered", "admitted"],
    "hub-at-its-limit": ["converged", "withinRate", "settled", "complete", "reported"],
    "deletion-held-up": ["deleted", "copied", "spared", "reflected"],
  ]

  func testEveryPromiseOfFederationsIsPutToTheTestSomewhere() {
    let promises = ScenarioSchema.invariants.map(\.name).filter { $0.hasPrefix("federation.") }
    XCTAssertEqual(
      Set(Self.provoked.values.joined().map { "federation.\($0)" }), Set(promises))
  }

  private func verdict(_ outcome: Outcome, _ rule: ExpectRule) -> Judgement.Verdict? {
    var outcome = outcome
    outcome.rules = [rule]
    return Judgement(outcome).items.first?.verdict
  }

  /// The rule with two fifths of the room; nil for a limit of nothing, which has no part.
  private static func tightened(_ rule: ExpectRule) -> ExpectRule? {
    guard rule.limit > 0 else { return nil }
    var rule = rule
    switch rule.comparison {
    case .below, .atMost: rule.limit = rule.limit * 2 / 5
    case .above, .atLeast: rule.limit = rule.limit * 5 / 2
    }
    return rule
  }

  /// What the first page of the README says: at least twenty times.
  func testFederationIsTwentyTimesFasterAndPaysInStaleness() throws {
    let outcomes = try Self.plans { $0.hasSuffix(Self.compared) }.map(Self.outcome)
    XCTAssertEqual(outcomes.count, 2)
    outcomes.forEach(check)
    let federated = try XCTUnwrap(outcomes.first { $0.hasFederation })
    let stretched = try XCTUnwrap(outcomes.first { !$0.hasFederation })
    XCTAssertEqual(federated.loadSignature, stretched.loadSignature)
    func p50(_ outcome: Outcome) throws -> Int64 {
      try XCTUnwrap(outcome.value(.writeLatency, .p50).merged)
    }
    XCTAssertGreaterThanOrEqual(try p50(stretched), 20 * (try p50(federated)))
    XCTAssertEqual(stretched.value(.staleness, .max).merged, 0)
    XCTAssertGreaterThan(try XCTUnwrap(federated.value(.staleness, .p99).merged), 0)
    XCTAssertGreaterThan(try XCTUnwrap(federated.value(.federationUnseen, .value).merged), 0)
  }
}
