import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// A first screen answers its scenario, and shows why.
final class ScreenContentTests: XCTestCase {
  private static let world: String = """
    duration: 16s
    regions: [{ name: a, rtt: { b: 40ms, c: 100ms } }, { name: b, rtt: { c: 120ms } }, c]

    """
  private static let stretched: String =
    "groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]\n"
  private static let federated: String = """
    groups: [{ name: local, perRegion: 1 }]
    federation: { strategy: peerWatch, services: [{ name: shop, endpoints: { a: 2 } }] }

    """
  private static let writes: String = "load: [{ from: everywhere, arrivals: { fixed: 25/s } }]\n"

  private func outcome(_ yaml: String, name: String = "design") throws -> Outcome {
    let read = ScenarioReader.read(bytes: Array((Self.world + yaml).utf8), name: "\(name).yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated(seed: 1)
  }

  /// Requires that the screen of `outcomes` matches each of `patterns`, whatever its spacing.
  private func expect(_ outcomes: [Outcome], _ patterns: String..., line: UInt = #line) throws {
    let screen = try ScreenRules.check(outcomes)
    for pattern in patterns {
      let isFound = screen.replacing(/\s+/, with: " ").contains(try Regex(pattern))
      XCTAssertTrue(isFound, "\(pattern)\n\(screen)", line: line)
    }
  }

  func testAComparisonShowsTheCauseAndThePriceBesideAFault() throws {
    try LongRun.require()
    let rest = Self.writes + "faults: [{ at: 8s, for: 4s, kind: partition, isolate: c }]"
    let outcomes = [
      try outcome(Self.stretched + rest, name: "cut-stretched"),
      try outcome(Self.federated + rest, name: "cut-federated"),
    ]
    try expect(
      outcomes, "Why stretched is slow: the average write from c", "Raft append",
      "Federated does better: stretched serves no write", "cannot reach etcd's quorum",
      "because Raft's",
      "The price is", #"stretched a \d+ ms \d+ ms - - none"#, #"c \S+ ms \S+ ms \d+ ms 5\S+ s none"#
    )
    let equal = try ScreenRules.check([outcomes[0], outcomes[0]])
    XCTAssertFalse(equal.contains("log scale") || equal.contains("Successful"), equal)
  }

  func testBlockedDeploymentsAreDrawnForAsLongAsTheyAreCounted() throws {
    try LongRun.require()
    let text = """
      duration: 80s
      kubernetes: { controlPlane: "aws:eu-west-2", nodes: 3 }
      faults:
        - { at: 10s, for: 25s, kind: crash, target: eu-west-2a }
        - { at: 10s, for: 25s, kind: crash, target: eu-west-2b }
      """
    let plan = ScenarioReader.read(bytes: Array(text.utf8), name: "quorum.yaml").plan
    let run = try XCTUnwrap(plan).simulated(seed: 1)
    try expect([run], #"a change can be deployed \|#+[=-]?\.+[=-]?#+ "#, "Nothing can be deployed")
    let periods = run.runs[0].downtimes.filter { $0.metric == .deployBlocked }.flatMap(\.periods)
    XCTAssertEqual(periods.reduce(0) { $0 + $1.to - $1.from }, run.runs[0].number(.deployBlocked))
  }

  func testTheDiagramEndsWithTheMeanLatencyWhereverTheMembersAre() throws {
    try LongRun.require()
    let hub = "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: hubPush }\n"
    let local = ["a: 3", "a: 2, c: 1"].map {
      Self.stretched.replacing("a: 1, b: 1, c: 1", with: $0)
    }
    for (members, lanes) in zip([Self.stretched, hub] + local, [3, 2, 2, 2]) {
      let run = try outcome(members + "load: [{ from: c, arrivals: { fixed: 5/s } }]")
      let route = try XCTUnwrap(WriteRoute(run, Scorecard(run)), members)
      let diagram = AverageWrite(route, in: run).diagram
      let mean = try XCTUnwrap(run.value(.writeLatency, .mean).merged)
      XCTAssertEqual(diagram.lanes.count, lanes, members)
      XCTAssertEqual(try XCTUnwrap(diagram.steps.last).end, mean, accuracy: mean / 20, members)
    }
  }

  func testARunPrintsItsQuestionAndWhatItsOwnLoadsAndStepsMeasure() throws {
    try LongRun.require()
    let text = """
      question: Do updates conflict?
      load: [{ from: [a, b], operation: update, clients: 4, think: 100ms, objects: any,
               keys: { count: 1, exist: true } }]
      steps: [{ at: 14s, do: defragment }]
      expect: [{ metric: raft.elections, atMost: 3 }]
      """
    try expect(
      [outcome(Self.stretched + text)], #"^Do updates conflict\?"#, #"update conflicts: \d+"#,
      #"successes per second in the step: \d"#, #"step defragment, longest: \d"#,
      "update update p50 p99 downtime",
      "elections none <= 3 ok",
      "repeated after a conflict")
  }

  func testAFederationShowsHowSoonEndpointsAreDiscovered() throws {
    try LongRun.require()
    let fault = "faults: [{ at: 8s, kind: endpoints, service: shop, group: a, ready: 1 }]"
    let run = try outcome(Self.federated + Self.writes + fault)
    try expect(
      [run], #"discovery of an export or withdrawal, longest: [56]\d ms"#, "write write sync sync")
    XCTAssertNil(WriteRoute(run, Scorecard(run)))
  }

  func testFailedCallsAreNoOutageOfEtcd() throws {
    let run = try outcome(
      Self.federated + """
        load: [{ from: c, arrivals: { fixed: 10/s } },
               { from: c, operation: call, arrivals: { fixed: 10/s }, timeout: 1s }]
        faults: [{ at: 8s, kind: partition, isolate: c }]
        """)
    XCTAssertEqual([.callDowntime, .apiDowntime].map(Scorecard(run).showsHarm), [true, false])
  }

  func testClustersAreNamedAndNotPooled() throws {
    let text = """
      groups: [{ name: one, members: { a: 1 } }, { name: two, members: { a: 1 } }]
      load:
        - { from: a, to: one, arrivals: { fixed: 25/s } }
        - { from: a, to: two, arrivals: { fixed: 25/s } }
      faults: [{ at: 8s, kind: crash, group: two, target: leader }]
      """
    try expect(
      [outcome(text)], #"one from a \S+ ms \S+ ms none"#, #"two from a \S+ ms \S+ ms 8 s, ongoing"#,
      "in the cluster two")
  }

  func testThePartsOfASlowCallAddUpAndNameTheDistantPrimary() throws {
    let run = try outcome(
      """
      kubernetes: { controlPlane: { a: 1 }, nodes: { a: 1 }, podsPerNode: 0, rollout: false }
      services:
        - { name: web, replicas: 1, dependsOn: db }
        - { name: db, replication: managed, regions: [c] }
      load: [{ from: b, operation: call, arrivals: { fixed: 10/s } }]
      """)
    try expect(
      [run], #"trip to the cluster 4\d ms"#, #"trip to db in c 10\d ms"#, "primary of db in c")
    XCTAssertFalse(try ScreenRules.check([run]).contains("per second"), "No load is a closed loop.")
    let mean = try XCTUnwrap(run.value(.callLatency, .mean).merged)
    let legs = run.wholeRunRecords(.callLeg).reduce(0) { $0 + $1.scalar }
    XCTAssertEqual(legs, mean, accuracy: mean / 50)
  }

  func testASweepOfTheRoundTripSaysWhatGrowsAndWhereTheTimersBreak() throws {
    try LongRun.require()
    let arguments = ["sweep", "-", "--seeds", "1", "--vary", "rtt=50ms,3s", "--set", "duration=1m"]
    let text = Self.world + Self.stretched + "load: [{ from: c, arrivals: { fixed: 2/s } }]"
    let output = try Programs.fastest().output(of: arguments, input: text)
    let screen = String(decoding: output, as: UTF8.self).replacing(/\s+/, with: " ")
    for part in ["|####", "hold up to rtt=50ms, and break at rtt=3s"] {
      XCTAssertTrue(screen.contains(part), "\(part)\n\(screen)")
    }
  }

  func testNamesLoseOnlyWhatAllOfThemShare() {
    let table: [(names: [String], short: [String])] = [
      (["region-lost-flux", "region-lost-argocd"], ["flux", "argocd"]),
      (["hub-outage", "peer-outage"], ["hub", "peer"]),
      (["zone-loss", "zone-loss-slow"], ["loss", "loss-slow"]),
      (["us-east-1", "us-west-1"], ["us-east-1", "us-west-1"]),
      (["disk=local-nvme", "disk=local-ssd"], ["disk=local-nvme", "disk=local-ssd"]),
    ]
    for (names, short) in table { XCTAssertEqual(names.map(Outcome.init).shortNames, short) }
  }
}
