import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// A trace must agree with the run that it is taken from, in any cluster and under any fault.
final class TracePropertyTests: XCTestCase {
  /// A random etcd cluster over the regions a, b and c, whose links have no jitter.
  private struct RandomCluster {
    let seed: Int
    let voters: Int
    let text: String
    /// The one-way delay between two regions in nanoseconds, by their names in order.
    let delays: [String: Int64]

    init(_ draws: inout Draws) {
      seed = draws.int(in: 1...1_000)
      let trips = (0..<3).map { _ in draws.pick([4, 30, 70, 150, 300]) }
      delays = Dictionary(
        uniqueKeysWithValues: zip(["ab", "ac", "bc"], trips.map { Int64($0) * 500_000 }))
      let counts = draws.pick([
        [1, 1, 1], [1, 1, 1], [2, 2, 1], [3, 0, 0], [2, 1, 0], [1, 0, 0], [2, 1, 1], [3, 3, 3],
      ])
      voters = counts.reduce(0, +)
      let members = zip(["a", "b", "c"], counts).filter { $1 > 0 }.map { "\($0): \($1)" }
      let keys = draws.pick([
        "", "", ", preVote: false", ", learners: { c: 1 }", ", preset: etcd-3.5-small",
      ])
      let faults = (0..<draws.pick([0, 1, 1, 2])).map { index in
        let kind = draws.pick([
          "crash, target: leader", "pause, target: leader", "regionLoss, region: a",
          "partition, isolate: a", "partition, isolate: b", "slowDisk, target: a, extra: 200ms",
          "linkLoss, between: [a, b], loss: 30%",
        ])
        return "{ at: \(4 + index)s, for: \(draws.pick([500, 3_000, 30_000]))ms, kind: \(kind) }"
      }
      let write = draws.pick(["put", "put", "update", "compareAndSwap"])
      let read = draws.pick(["linearizableGet", "linearizableGet", "serializableGet"])
      text = """
        duration: 12s
        seed: \(seed)
        regions:
          - { name: a, rtt: { b: \(trips[0])ms, c: \(trips[1])ms } }
          - { name: b, rtt: { c: \(trips[2])ms } }
          - c
        network: { jitter: none\(draws.oneIn(5) ? ", mode: datagram, loss: 5%" : "") }
        groups: [{ name: etcd, members: { \(members.joined(separator: ", ")) }, leader: a\(keys) }]
        load:
          - from: everywhere
            arrivals: { poisson: 8/s }
            mix: { \(write): 1, \(read): 1 }
            keys: { count: 3 }
            timeout: 3s
        faults: [\(faults.joined(separator: ", "))]
        """
    }

    func plan() throws -> Plan {
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "random.yaml")
      return try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(text)")
    }
  }

  private var count: UInt64 { LongRun.choose(quick: 2, sample: 8, long: 400) }

  func testTheStepsOfARequestAddUpAndItsQuorumIsAMajority() throws {
    try LongRun.require()
    var quorums = 0
    try forEverySeed(count: count) { draws in
      let cluster = RandomCluster(&draws)
      for subject in ["write", "read"] {
        let time = draws.oneIn(3) ? [] : ["--at", "\(draws.int(in: 3_800...7_000))ms"]
        let options = ["--follow", subject] + time
        guard let trace = try PrintedTrace.of(cluster.text, options) else { continue }
        let context = "\(options)\n\(cluster.text)"
        checkChain(of: trace, context)
        checkLinks(of: trace, in: cluster, context)
        guard trace.error == nil, !trace.conclusion.contains("serializable") else { continue }
        try checkQuorum(of: trace, in: cluster, context)
        quorums += 1
      }
    }
    XCTAssertGreaterThan(quorums, 0)
  }

  /// The awaited steps follow each other from the client back to the client, without a gap.
  private func checkChain(of trace: PrintedTrace, _ context: String) {
    var (time, lane): (Int64, String?) = (trace.start, "client")
    for step in trace.awaited {
      XCTAssertEqual(step.start, time, "\(step) \(context)")
      XCTAssertEqual(step.from, lane, "\(step) \(context)")
      (time, lane) = (step.end, step.to)
    }
    XCTAssertEqual(time, trace.end, context)
    XCTAssertEqual(lane, "client", context)
  }

  /// No message arrives before its link allows, and the steps are in order.
  private func checkLinks(of trace: PrintedTrace, in cluster: RandomCluster, _ context: String) {
    XCTAssertEqual(trace.steps.map(\.end), trace.steps.map(\.end).sorted(), context)
    for step in trace.steps where !step.lost {
      let regions = [step.from, step.to].map { $0 == "client" ? trace.region : $0 }
      let link = String(regions.compactMap { $0?.first }.sorted())
      XCTAssertGreaterThanOrEqual(
        step.end - step.start, cluster.delays[link] ?? 0, "\(step) \(context)")
    }
  }

  /// The quorum is a majority of the voters, each of which had responded when it was counted.
  private func checkQuorum(of trace: PrintedTrace, in cluster: RandomCluster, _ context: String)
    throws
  {
    let quorum = try XCTUnwrap(trace.quorum, context)
    XCTAssertEqual(quorum.voters, cluster.voters, context)
    XCTAssertGreaterThan(Set(quorum.members).count * 2, cluster.voters, context)
    let decision = try XCTUnwrap(
      trace.awaited.last { ["commit", "confirm"].contains($0.kind) }, context)
    for member in quorum.members where member != quorum.leader {
      XCTAssertTrue(
        trace.steps.contains {
          $0.kind == "ack" && !$0.lost && $0.from == member && $0.end <= decision.end
        }, "\(member) \(context)")
    }
  }

  func testAnElectionHasTheWinnerAndTheTimeOfTheRun() throws {
    try forEverySeed(count: count) { draws in
      let cluster = RandomCluster(&draws)
      let options = ["--follow", "election"] + (draws.oneIn(4) ? ["--at", "0s"] : [])
      guard let trace = try PrintedTrace.of(cluster.text, options) else { return }
      let context = "\(options)\n\(cluster.text)"
      checkLinks(of: trace, in: cluster, context)
      let screen = try XCTUnwrap(PrintedTrace.text(of: cluster.text, options))
      XCTAssertLessThanOrEqual(screen.count { $0 == "\n" }, 40, screen + context)
      let run = try cluster.plan().simulated(seed: UInt64(cluster.seed)).runs[0]
      let elections = run.timeline.filter {
        $0.kind == .leaderElected && (trace.start...trace.end).contains($0.time)
      }
      XCTAssertEqual(
        trace.steps.filter { $0.kind == "elected" }.map(\.from), elections.map(\.subject), context)
      guard let winner = trace.winner else { return }
      let victory = try XCTUnwrap(trace.awaited.first { $0.kind == "elected" }, context)
      XCTAssertEqual(victory.from, winner, context)
      let votes = try XCTUnwrap(victory.text.firstMatch(of: /(\d+) of (\d+) votes/), context)
      XCTAssertEqual(Int(votes.1), cluster.voters / 2 + 1, context)
      XCTAssertEqual(
        trace.awaited.dropFirst().map(\.start), trace.awaited.dropLast().map(\.end), context)
    }
  }

  func testTracingDoesNotChangeTheRun() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 1, long: 5)) { draws in
      let cluster = RandomCluster(&draws)
      let (plan, seed) = (try cluster.plan(), UInt64(cluster.seed))
      let (surveyed, followed) = (
        try TracedRun(plan: plan, seed: seed), try TracedRun(plan: plan, seed: seed)
      )
      var requests: [EndedRequest] = []
      _ = surveyed.run(until: surveyed.engine.end, progress: { true }) {
        if case .requestEnded(let request) = $0 { requests.append(request) }
        return true
      }
      var stages = 0
      followed.follow(ClusterID(0), request: requests[requests.count / 2])
      _ = followed.run(until: followed.engine.end, progress: { true }) {
        if case .request = $0 { stages += 1 }
        return true
      }
      XCTAssertGreaterThan(stages, 0)
      let digest = try plan.simulated(seed: seed).runs[0].digest
      for run in [surveyed, followed] {
        var engine = run.engine
        engine.finish(at: engine.end)
        XCTAssertEqual(engine.digest.description, digest)
      }
    }
  }
}
