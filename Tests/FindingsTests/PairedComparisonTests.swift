import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings

/// Changes of random designs whose effect on a comparison is known.
final class PairedComparisonTests: XCTestCase {
  private static let second: Int64 = 1_000_000_000

  private func outcome(_ yaml: String, _ overrides: [String], seeds: ClosedRange<UInt64>) throws
    -> Outcome
  {
    let all = try seeds.map { try simulate(yaml: yaml, overrides, seed: $0) }
    var merged = all[0]
    (merged.name, merged.runs) = (overrides.last ?? "", all.flatMap(\.runs))
    return merged
  }

  private func winners(_ outcomes: Outcome...) -> [Int] {
    ComparisonFindings(outcomes).ranking.winners
  }

  /// A timeout that only turns slow answers into failures neither wins, nor meets a latency limit
  /// that was missed.
  func testAShorterTimeoutIsNoAdvantage() throws {
    try LongRun.require()
    var checked = 0
    for seed in Seeds.range(100) where checked < LongRun.choose(quick: 1, sample: 3, long: 30) {
      var design = TwoFaultDesign(seed.isMultiple(of: 3) ? .peers : .stretched, seed: seed)
      guard design.first.isSlow else { continue }
      design.duration = 30
      let (yaml, pinned) = (design.text([design.first]), "load.members=nearestOnly")
      var patient = try outcome(yaml, [pinned, "load.timeout=9s"], seeds: seed...seed + 1)
      let card = Scorecard(patient)
      guard let slow = card[.of(.write, .fault)]?.value, let usual = card[.writeTail]?.value,
        slow > 2 * usual, card[.requestsFailed]?.value == 0, patient.total(.elections) == 0
      else { continue }
      let timeout = slow / 5 * 3
      var hasty = try outcome(yaml, [pinned, "load.timeout=\(timeout)ns"], seeds: seed...seed + 1)
      let limit = ExpectRule(subject: .metric(.writeLatency, .p99), limit: timeout)
      (patient.rules, hasty.rules, hasty.hasStrictLimits) = ([limit], [limit], true)
      guard Judgement(patient).exitCode == .expectationFailed else { continue }
      checked += 1
      XCTAssertEqual(Judgement(hasty).exitCode, .expectationFailed, yaml)
      XCTAssertEqual(winners(patient, hasty), [0], yaml)
    }
    XCTAssertGreaterThan(checked, 0)
  }

  /// The winner of one seed also wins 16, if its outage is longer in none and three times shorter
  /// in some. The lost region has the leader in about two seeds of five.
  func testMoreSeedsNeverBlurAWinner() throws {
    try LongRun.require()
    var checked = 0
    for seed in Seeds.range(100) where checked < LongRun.choose(quick: 1, sample: 1, long: 10) {
      var design = TwoFaultDesign(.stretched, seed: seed)
      design.duration = 32
      design.loads = ["{ from: dub, arrivals: { poisson: 5/s } }"]
      let yaml = design.text([.init(start: 14, length: 18, keys: "kind: regionLoss, region: ams")])
      let groups = #"groups=[{"name": "etcd", "members": {"ams": 2, "dub": 2, "hel": 1}}]"#
      let designs = try ["1s", "6s"].map {
        try outcome(yaml, [groups, "electionTimeout=\($0)"], seeds: seed * 16...seed * 16 + 15)
      }
      let outages = designs.map { $0.value(.outage, .value).present.map { max($0, Self.second) } }
      let pairs = Array(zip(outages[0], outages[1]))
      guard pairs.allSatisfy({ $0 <= $1 }), pairs.count(where: { $0 * 3 <= $1 }) >= 3 else {
        continue
      }
      checked += 1
      XCTAssertEqual(winners(designs[0], designs[1]), [0], yaml)
      let rule = RegressionJudge(.outage, .value, tolerance: 200_000)
      XCTAssertEqual(rule.judge(designs[1], against: designs[0]).pooled.verdict, .beyond, yaml)
    }
    XCTAssertGreaterThan(checked, 0)
  }

  func testClientsThatGiveUpSoonerOnALostMemberWin() throws {
    try LongRun.require()
    let yaml = """
      duration: 25s
      regions: [us-east-1, us-east-2, us-west-2]
      groups:
        - { name: etcd, members: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, leader: us-east-1 }
      load: [{ from: us-east-1, arrivals: { poisson: 10/s } }]
      faults: [{ at: 5s, for: 15s, kind: regionLoss, region: us-east-1 }]
      """
    let designs = try ["9s", "1s"].map { try outcome(yaml, ["load.timeout=\($0)"], seeds: 1...2) }
    XCTAssertEqual(winners(designs[0], designs[1]), [1])
    let busier = try outcome(yaml, ["rate=20/s"], seeds: 1...2)
    XCTAssertFalse([designs[0], busier].haveSameDemand)
  }

  func testOverwrittenUpdatesCountAgainstAFederation() throws {
    try LongRun.require()
    let common = """
      duration: 10s
      regions: [us-east-1, us-west-2, eu-west-1]
      load: [{ from: everywhere, objects: any, keys: { count: 3 }, arrivals: { poisson: 10/s } }]

      """
    let designs = try [
      "groups: [{ name: etcd, members: { us-east-1: 1, us-west-2: 1, eu-west-1: 1 } }]",
      "groups: [{ name: local, perRegion: 1 }]\n"
        + "federation: { strategy: peerWatch, conflicts: lastWriter }",
    ].map { try outcome(common + $0, [], seeds: 1...2) }
    XCTAssertEqual(ScorecardTable(designs).best(in: .lostUpdates), [0])
  }
}
