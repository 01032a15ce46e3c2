import FedsimTestSupport
import XCTest

@testable import ConsensusTesting

/// The mix of the default trials, faults that wait for a moment, and what a test has not reached.
final class EpisodeTests: XCTestCase {
  private typealias Raft = BlockingStorageAdapter<SmallRaft>

  private struct Scripted: TrialSource {
    let faults: [Fault]

    func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
      var trial = Trial(seed: seed, nodes: 3, members: 3, duration: .seconds(2))
      trial.clients = [configuration.load.script(client: 0, nodes: 3, regions: 1, seed: seed)]
      trial.faults = FaultPlan(faults)
      return trial
    }
  }

  /// A node that reaches a point once a second after its start, and panics if it has crashed
  /// before.
  private struct Ticker: SimulatedNode {
    struct Options: Sendable {}
    struct Payload: SimPayload { func combine(into digest: inout RunDigest) {} }

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
    ) {
      if io.incarnation > 0 { io.panic("restart", "restarted") }
      io.setTimer(TimerKey(1), after: .milliseconds(1_000 + Int64(id.index)))
    }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      switch event {
      case .timer: io.reached("tick")
      case .client(let request): io.reply(.done, to: request.id)
      default: break
      }
    }
  }

  private let commands: [CommandChoice] = [
    CommandChoice("add", .addVoter), CommandChoice("remove", .remove),
  ]

  func testNoSlowedSyncOutlastsTheTimeForRecovery() {
    let configuration = SimulationConfiguration()
    forEverySeed(count: LongRun.choose(quick: 500, long: 3_000)) { draws in
      let trial = DefaultTrialSource().trial(seed: draws.below(1 << 40), configuration)
      for fault in trial.faults.faults where fault.kind == .diskSlow {
        let sync = trial.disk.syncMinimum + trial.disk.syncMean
        XCTAssertLessThan(
          sync * (fault.number(.scalePPM) / 1_000_000), configuration.recoveryLimit / 4)
      }
    }
  }

  func testEveryTrialIsValidAndKeepsToItsConfiguration() {
    forEverySeed(count: 300) { draws in
      var configuration = SimulationConfiguration()
      configuration.faultKinds = draws.some(FaultKind.defaults + FaultKind.diskErrors)
      configuration.maximumFaults = draws.int(in: 0...30)
      configuration.members = 1...draws.int(in: 1...7)
      configuration.commands = draws.isOne(in: 2) ? commands : []
      let trial = DefaultTrialSource().trial(seed: draws.below(1 << 40), configuration)
      let others = trial.faults.faults.filter { $0.kind != .admin && $0.kind != .restart }
      XCTAssertEqual(trial.problems, [])
      XCTAssertTrue(others.allSatisfy { configuration.faultKinds.contains($0.kind) })
      XCTAssertLessThanOrEqual(others.count, configuration.maximumFaults * 3)
      XCTAssertEqual(
        trial.faults.faults.contains { $0.kind == .admin }, !configuration.commands.isEmpty)
    }
  }

  func testAllKindsOfFaultsMeetPartitionsBesideMembershipChanges() throws {
    try LongRun.require()
    let summary = try simulate(Raft.self, options: .init(), runs: 30) {
      ($0.commands, $0.fixtures) = (commands, .none)
    }
    XCTAssertEqual(summary.unseenCombinations, [])
    for kind in [FaultKind.clockStep, .pause, .diskStall, .admin] {
      XCTAssertTrue(summary.counts.metPartition(kind), "\(kind)")
    }
    let calm = try simulate(Raft.self, options: .init(), runs: 4) {
      ($0.faultKinds, $0.fixtures) = ([.pause], .none)
    }
    XCTAssertTrue(calm.description.contains("a pause during a partition"), calm.description)
  }

  private func runTicker(_ faults: [Fault], requiring points: [String] = []) throws
    -> SimulationSummary
  {
    try simulate(Ticker.self, options: .init(), runs: 1) {
      ($0.source, $0.requiredPoints, $0.checks) = (
        Scripted(faults: faults), points, [.deterministic]
      )
      ($0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (.none, 0, nil)
    }
  }

  func testAFaultWaitsForItsPointAndTheReportNamesIt() throws {
    let crash = Fault.crash(id: 1, .trigger, at: .at(.zero), downtime: .milliseconds(10))
    XCTAssertThrowsError(try runTicker([crash.waiting(for: "other")])) {
      XCTAssertEqual(($0 as? UntestedSubject)?.summary.counts.crashes, 0)
    }
    XCTAssertThrowsError(try runTicker([crash.waiting(for: "tick")])) { error in
      XCTAssertTrue(
        "\(error)".split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(
          "when n1 reached tick"), "\(error)")
    }
  }

  func testATestCanRequireAPoint() throws {
    XCTAssertEqual(try runTicker([], requiring: ["tick"]).counts.reachedPoints, ["tick"])
    XCTAssertThrowsError(try runTicker([], requiring: ["tick", "tock"])) {
      XCTAssertEqual(($0 as? UnreachedPoints)?.points, ["tock"])
    }
  }

  /// n1 shares entry 2@1 only with n5. n2 leads next, and its appends to n1 are held. n5 leads
  /// after that, and commits 2@1 without n1. When the held append arrives, n1 must replace its own
  /// 2@1.
  func testANodeMayObeyADeposedLeaderWhoseSuccessorItHasNotHeardOf() throws {
    try LongRun.require()
    struct Source: TrialSource {
      func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
        func time(_ milliseconds: Int64) -> SimTime { .zero + .milliseconds(milliseconds) }
        let all = Array(0..<5)
        let script: [(FaultKind, from: [Int], to: [Int], Range<Int64>, String?)] = [
          (.filter, [1], all, 0..<1_000, "requestVote"),
          (.filter, [4], all, 0..<2_500, "requestVote"),
          (.filter, [2, 3], all, 0..<6_000, "requestVote"),
          (.cut, [0], [1, 2, 3], 1_000..<6_000, nil),
          (.cut, [0], [4], 1_050..<6_000, nil), (.cut, [2, 3, 4], [0], 1_000..<6_000, nil),
          (.clog, [1], [0], 1_000..<5_000, nil),
          (.filter, [1], [2, 3, 4], 1_000..<6_000, "append"),
        ]
        var trial = Trial(seed: seed, nodes: 5, members: 5, duration: .seconds(6))
        trial.faults.faults = script.enumerated().map { index, step in
          let links = step.from.flatMap { from in
            step.to.filter { $0 != from }.map { Link(from: NodeID(from), to: NodeID($0)) }
          }
          return Fault(
            id: index + 1, step.0, .links(links), at: .at(time(step.3.lowerBound)),
            for: .milliseconds(Int64(step.3.count)), words: step.4.map { [$0] } ?? [])
        }
        trial.clients = [
          ClientScript(
            id: 0, first: NodeID(0), operations: [.init(.put(key: 0, value: 1), .at(time(1_010)))]),
          ClientScript(
            id: 1, first: NodeID(4), operations: [.init(.get(key: 0), .at(time(4_500)))]),
        ]
        return trial
      }
    }
    let summary = try simulate(Raft.self, options: .init(), runs: 20) {
      ($0.source, $0.fixtures) = (Source(), .none)
    }
    XCTAssertGreaterThan(summary.counts.truncations, 0)
  }
}
