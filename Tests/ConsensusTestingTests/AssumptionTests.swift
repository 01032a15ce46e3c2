import FedsimTestSupport
import XCTest

@testable import ConsensusTesting

/// Each of Raft's assumptions can be turned off for a protocol that does not share it.
final class AssumptionTests: XCTestCase {
  /// A node that needs some time after a restart, and makes the given notes when it starts.
  private struct Member: SimulatedNode {
    struct Options: Sendable {
      var recovery: SimDuration = .zero
      var reportsRecovery: Bool = true
      var notes: @Sendable (Int) -> [NodeObservation] = { _ in [] }
    }
    struct Payload: SimPayload { func combine(into digest: inout RunDigest) {} }

    private(set) var isReady: Bool
    private let options: Options
    var isRecoveringFromPeers: Bool { !isReady && options.reportsRecovery }

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
    ) {
      self.options = options
      isReady = io.incarnation == 0
      io.setTimer(1, after: options.recovery)
      for note in options.notes(io.incarnation) { io.note(note) }
    }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      if case .timer = event { isReady = true }
      if case .client(let request) = event { io.reply(.done, to: request.id) }
    }
  }

  @discardableResult private func run(
    _ options: Member.Options, invariants: [ClusterInvariant<Member>] = [],
    _ configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws -> SimulationSummary {
    try simulate(Member.self, options: options, runs: 40, invariants: invariants) {
      $0.load = ClientLoad(operations: 5, getWeight: 0, swapWeight: 0)
      $0.faultKinds = [.crash, .crashAtStep, .cut]
      ($0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (.none, 0, nil)
      configure(&$0)
    }
  }

  private var majorityIsReady: ClusterInvariant<Member> {
    .always("a majority is ready") { nodes in
      nodes.now == .zero || nodes.count(where: \.isReady) > nodes.memberCount / 2
    }
  }

  func testOnlyAMinorityIsDownOrRecovering() throws {
    try LongRun.require()
    let reporting = Member.Options(recovery: .milliseconds(700))
    XCTAssertThrowsError(try run(reporting, invariants: [majorityIsReady]))
    let silent = Member.Options(recovery: .seconds(2), reportsRecovery: false)
    for options in [reporting, silent] {
      let summary = try run(options, invariants: [majorityIsReady]) { $0.downLimit = .minority }
      XCTAssertGreaterThan(summary.counts.crashes, 40)
    }
    XCTAssertEqual(try run(reporting) { $0.downLimit = .nodes(0) }.counts.crashes, 0)
  }

  func testARecoveredNodeNoLongerCountsAgainstTheLimit() throws {
    func crashes(reports: Bool, gap: Int64) throws -> Int {
      var configuration = SimulationConfiguration()
      configuration.downLimit = .nodes(1)
      let faults = (0..<2).map { number in
        Fault.crash(
          id: number, .nodes([NodeID(number)]), at: .at(.zero + .seconds(1 + gap * Int64(number))),
          downtime: .milliseconds(10))
      }
      let options = Member.Options(recovery: .milliseconds(1_500), reportsRecovery: reports)
      return try TrialRunner.of(Member.self, options: options, configuration)
        .run(Trial(seed: 1, faults: FaultPlan(faults))).counts.crashes
    }
    XCTAssertEqual(try [1, 2].map { try crashes(reports: true, gap: $0) }, [1, 2])
    XCTAssertEqual(try [2, 4].map { try crashes(reports: false, gap: $0) }, [1, 2])
  }

  func testOneInvariantCanBeDisabled() throws {
    let options = Member.Options { _ in
      [.committed(index: 2, term: 0), .committed(index: 1, term: 0)]
    }
    XCTAssertThrowsError(try run(options) { $0.disabledInvariants = ["R8"] }) {
      XCTAssertEqual(($0 as? Counterexample)?.finding.invariant, "R7")
    }
    try run(options) { $0.disabledInvariants = ["R7"] }
    XCTAssertThrowsError(try run(options) { $0.disabledInvariants = ["R77"] }) {
      assertMentions($0, "disabledInvariants has \"R77\"")
    }
  }

  func testNeitherARecoveryNorASnapshotImpliesALog() throws {
    let options = Member.Options { life in
      let last = UInt64(life * 10)
      return [
        .recovered(term: 0, candidate: nil, lastIndex: last, lastTerm: 0),
        .committed(index: last + 1, term: 0),
        .snapshotInstalled(index: last + 2, term: 0, state: 0),
        .committed(index: last + 3, term: 0),
      ]
    }
    XCTAssertGreaterThan(try run(options).counts.crashes, 40)
  }
}
