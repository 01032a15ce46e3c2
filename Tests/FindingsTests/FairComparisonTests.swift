import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimScenarioFormat

/// A comparison ranks designs under the same faults, and its rows of normal operation exclude them.
final class FairComparisonTests: XCTestCase {
  private static let regions: String = "regions: [aws:us-east-1, aws:us-east-2, aws:us-west-2]\n"
  private static let load: String =
    "duration: 20s\nload: [{ from: aws:us-east-2, operation: put, arrivals: { poisson: 10/s } }]\n"
  private static let local: String = "groups: [{ name: etcd, members: { us-east-1: 3 } }]\n"
  private static let stretched: String =
    "groups: [{ name: wide, members: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, "
    + "leader: us-west-2 }]\n"

  private func plan(_ yaml: String) throws -> Plan {
    let name = yaml.contains(Self.stretched) ? "wide" : "local"
    let read = ScenarioReader.read(bytes: Array(yaml.utf8), name: "\(name).yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(yaml)")
  }

  private func haveSameFaults(_ designs: [String]) throws -> Bool {
    try designs.map { try plan($0).outcome(of: []) }.haveSameFaults
  }

  func testDesignsWithTheSameFaultsAreComparableForEveryKind() throws {
    let etcd = [Self.local, Self.stretched].map { Self.regions + Self.load + $0 }
    let federations = [1, 3].map { size in
      Self.regions + "duration: 20s\ngroups: [{ name: local, perRegion: \(size) }]\n"
        + "federation: { strategy: peerWatch }\n"
        + "services: [{ name: shop, endpoints: { us-east-1: 2 } }]\n"
    }
    let kubernetes = [
      "{ controlPlane: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, nodes: 6 }",
      "[{ name: a, controlPlane: us-east-1, nodes: 3 }, "
        + "{ name: b, controlPlane: eu-west-1, nodes: 3 }]",
    ].map { "kubernetes: \($0)\nservices: [{ name: shop, replicas: 4 }]\n" }
    let table: [(kind: String, keys: String, designs: [String])] = [
      ("crash", "target: leader", etcd), ("pause", "target: us-east-1", etcd),
      ("regionLoss", "region: us-east-1", etcd), ("partition", "isolate: us-east-1", etcd),
      ("partition", "isolate: us-east-1", kubernetes),
      ("partition", "from: us-east-1, to: us-east-2, oneWay: true", etcd),
      ("linkDelay", "between: [us-east-1, us-east-2], rtt: 1s", etcd),
      ("linkLoss", "between: [us-east-1, us-east-2], loss: 5%", etcd),
      ("slowDisk", "target: leader, extra: 1s", etcd),
      ("transferLeader", "target: us-east-1", etcd),
      ("endpoints", "service: shop, group: us-east-1, ready: 0", federations),
      ("unauthorized", "group: us-east-1", federations),
      ("zoneLoss", "region: us-east-1, zone: 0", kubernetes),
      ("nodeLoss", "region: us-east-1, count: 1", kubernetes),
      ("nodePartition", "region: us-east-1", kubernetes), ("podCrash", "service: shop", kubernetes),
    ]
    let kinds = ScenarioSchema.faultKeys.object.variants?.cases.map(\.value) ?? []
    XCTAssertEqual(Set(table.map(\.kind)), Set(kinds))
    for (kind, keys, designs) in table {
      let faults = ["5s", "6s"].map { "faults: [{ at: \($0), kind: \(kind), \(keys) }]" }
      XCTAssertTrue(try haveSameFaults(designs.map { $0 + faults[0] }), kind)
      XCTAssertFalse(try haveSameFaults(zip(designs, faults).map { $0 + $1 }), kind)
    }
  }

  func testFaultsAreComparedByTheirMeaning() throws {
    let designs = [Self.local, Self.stretched].map { Self.regions + Self.load + $0 }
    let disk = "faults: [{ at: 5s, for: 10s, kind: slowDisk, target: leader, extra: 1s }]"
    let table: [(other: String, isSame: Bool)] = [
      (
        "faults: [{ id: x, kind: slowDisk, extra: 1000ms, target: leader, for: 10s, at: 5s }]", true
      ),
      (disk.replacing("1s }", with: "2s }"), false), ("", false),
      (disk + "\nsteps: [{ at: 1s, do: destroy, target: leader }]", false),
      (disk + "\nsteps: [{ at: 1s, do: defragment }]", true),
    ]
    for (other, isSame) in table {
      XCTAssertEqual(try haveSameFaults([designs[0] + disk, designs[1] + other]), isSame, other)
    }
    let spellings = [
      ["partition, isolate: us-west-2", "partition, from: [us-east-2, us-east-1], to: us-west-2"],
      ["us-east-1, us-west-2", "us-west-2, us-east-1"].map {
        "linkLoss, loss: 5%, between: [\($0)]"
      },
      ["us-east-1, us-west-2", "us-west-2, us-east-1"].map {
        "linkDelay, rtt: 1s, between: [\($0)]"
      },
    ]
    for kinds in spellings {
      let texts = zip(designs, kinds).map { $0 + "faults: [{ at: 5s, kind: \($1) }]" }
      XCTAssertTrue(try haveSameFaults(texts), "\(kinds)")
    }
  }

  func testAPartitionCountsAndDifferentFaultsHaveNoOverallWinner() throws {
    try LongRun.require()
    func comparison(_ lengths: [Int]) throws -> ComparisonFindings {
      let outcomes = try zip([Self.local, Self.stretched], lengths).map { design, length in
        let faults = "faults: [{ at: 5s, for: \(length)s, kind: partition, isolate: us-east-1 }]"
        return try plan(Self.regions + Self.load + design + faults).simulated(seed: 1)
      }
      return ComparisonFindings(outcomes)
    }
    let same = try comparison([10, 10]).ranking
    XCTAssertEqual(same.winners, [1])
    XCTAssertEqual(same.leads.first?.row, .apiDowntime)
    XCTAssertTrue(same.isTradeOff)
    let different = try comparison([10, 5])
    XCTAssertFalse(different.table.isComparable.failures)
    XCTAssertEqual(different.table.best(in: .apiDowntime), [])
  }

  func testOfTwoDesignsThatStayDownTheOneThatLosesFewerRegionsDoesBetter() throws {
    try LongRun.require()
    let rest =
      Self.load.replacing("aws:us-east-2", with: "everywhere")
      + "faults: [{ at: 5s, kind: partition, isolate: us-east-1 }]"
    let outcomes = try [Self.local, Self.stretched].map {
      try plan(Self.regions + $0 + rest).simulated(seed: 1)
    }
    let found = ComparisonFindings(outcomes)
    XCTAssertEqual(found.table.cards.map { $0[.regionsNotRecovered]?.value }, [2, 1])
    XCTAssertEqual(found.ranking.winners, [1])
  }

  func testSwappingTwoDesignsSwapsTheResult() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 3, long: 150)) { draws in
      let design = RandomDesign(&draws)
      let rival = design.rival(&draws)
      var outcomes = try [design, rival].map { try $0.outcome() }
      (outcomes[0].name, outcomes[1].name) = ("one", "other")
      let context = "\(design.text)\n\(rival.text)"
      XCTAssertTrue(outcomes.haveSameFaults, context)
      let found = [outcomes, outcomes.reversed()].map { ComparisonFindings($0) }
      let (table, swapped) = (found[0].table, found[1].table)
      for row in ScoreRow.allCases {
        XCTAssertEqual(
          table.best(in: row).map { 1 - $0 }, swapped.best(in: row), "\(row) \(context)")
      }
      XCTAssertEqual(table.isComparable.failures, table.isComparable.normal, context)
      let (ranking, other) = (found[0].ranking, found[1].ranking)
      XCTAssertEqual(ranking.winners.map { 1 - $0 }, other.winners, context)
      XCTAssertEqual(ranking.leads.first?.row, other.leads.first?.row, context)
      XCTAssertEqual(ranking.isTradeOff, other.isTradeOff, context)
    }
  }

  /// The noise of a row is its margin, and the difference between two runs without a fault: one
  /// that ends when the fault would begin, and one of the whole length.
  func testALaterFaultChangesNoRowOfNormalOperation() throws {
    try LongRun.require()
    let readers = """
      load=[{"from":"everywhere","arrivals":{"poisson":"10/s"},"operation":"put",\
      "keys":{"count":10}},{"from":"everywhere","arrivals":{"poisson":"10/s"},"objects":"any",\
      "mix":{"linearizableGet":1,"serializableGet":1},"keys":{"count":10}}]
      """
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 3, long: 150)) { draws in
      let design = RandomDesign(&draws)
      let load = design.isKubernetes ? [] : [readers]
      let faulty = try design.outcome(overrides: load)
      guard let start = faulty.faults.first?.start else { return }
      let calm = try [[], ["duration=\(start)ns"]].map {
        try Scorecard(design.outcome(overrides: load + ["faults=[]"] + $0))
      }
      let card = Scorecard(faulty)
      for row in ScoreRow.allCases where row.isNormal && row != .rollout {
        guard let range = calm.compactMap({ $0[row]?.value }).range, calm[1][row] != nil else {
          continue
        }
        let value = try XCTUnwrap(card[row]?.value, "\(row)\n\(design.text)")
        XCTAssertFalse(
          row.isClearlyWorse(value, than: range.upperBound)
            || row.isClearlyWorse(range.lowerBound, than: value),
          "\(row) is \(value), not in \(range)\n\(design.text)")
      }
    }
  }

  func testStaleReadsAreThePriceOfAFederation() throws {
    try LongRun.require()
    let load = """
      duration: 10s
      load:
        - { from: everywhere, arrivals: { poisson: 20/s }, operation: put, keys: { count: 10 } }
        - { from: everywhere, arrivals: { poisson: 20/s }, operation: linearizableGet,
            objects: any, keys: { count: 10 } }

      """
    let federated = "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: peerWatch }\n"
    let partition = "faults: [{ at: 5s, kind: partition, isolate: us-east-2 }]"
    for faults in LongRun.cases([partition, ""]) {
      let outcomes = try [Self.stretched, federated].map {
        try plan(Self.regions + load + $0 + faults).simulated(seed: 1)
      }
      let found = ComparisonFindings(outcomes)
      XCTAssertLessThan(found.table.cards[1][.staleReads]?.value ?? .max, 120_000)
      XCTAssertEqual(found.ranking.winners, [1])
      XCTAssertTrue(found.ranking.isTradeOff)
      XCTAssertTrue(found.prices.contains { $0 == (.lagMedian, 1) })
    }
  }

  func testAnExpectationCanHaveALowerAndAnUpperLimit() throws {
    func read(_ limits: String) -> ReadResult {
      let expect = "expect: [{ metric: client.write.latency, stat: p50, level: warn, \(limits) }]"
      return ScenarioReader.read(
        bytes: Array((Self.regions + Self.load + Self.local + expect).utf8), name: "range.yaml")
    }
    let rules = try XCTUnwrap(read("atMost: 20ms, atLeast: 10ms").plan).rules
    XCTAssertEqual(rules.map(\.comparison), [.atLeast, .atMost])
    XCTAssertEqual(rules.map(\.limit), [10_000_000, 20_000_000])
    XCTAssertEqual(rules.map(\.level), [.warn, .warn])
    XCTAssertNotNil(read("atLeast: 10ms, atMost: 10ms").plan)
    for limits in ["above: 10ms, atMost: 10ms", "atLeast: 2s, below: 1s", "below: 1s, atMost: 2s"] {
      XCTAssertNil(read(limits).plan, limits)
    }
  }
}
