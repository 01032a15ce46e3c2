import ConsensusTesting
import XCTest

/// The first node sends its value to the others every 200 ms, and they store it with a sync.
private struct Follower: SimulatedNode {
  struct Options: Sendable {
    var applies: Bool = true
    var restarts: Bool = true
    var syncsForever: Bool = false
    /// Whether a node that the operator removes halts from then on.
    var haltsWhenRemoved: Bool = false
  }

  struct Payload: SimPayload {
    let value: Int64

    func combine(into digest: inout RunDigest) { digest.combine(value) }
  }

  private(set) var value: Int64 = 0
  private let peers: [NodeID]
  private let options: Options

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    (self.peers, self.options) = (peers, options)
    guard id != NodeID(0) else {
      io.setTimer(1, after: .milliseconds(200))
      return
    }
    if !options.restarts, io.incarnation > 0 { io.halt("the log is damaged") }
    if options.haltsWhenRemoved, id == NodeID(2) { io.halt("removed") }
    if options.syncsForever { store(&io) }
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    switch event {
    case .client(let request):
      guard io.id == NodeID(0) else { return io.reply(.notLeader(hint: NodeID(0)), to: request.id) }
      value = request.command.written ?? value
      io.reply(.done, to: request.id)
    case .timer:
      for peer in peers { io.send(Payload(value: value), to: peer) }
      io.setTimer(1, after: .milliseconds(200))
    case .message(let message, _):
      store(&io)
      if options.applies { value = message.value }
    case .disk: if options.syncsForever { store(&io) }
    }
  }

  private func store(_ io: inout NodeIO<Payload>) {
    io.write([1], to: "value", at: 0)
    io.sync("value")
  }
}

/// A claim about all nodes must not pass because the node that breaks it is blocked or down.
final class HiddenNodeTests: XCTestCase {
  private typealias Node = BlockingStorageAdapter<Follower>

  private let (n1, n2, n3): (NodeID, NodeID, NodeID) = (NodeID(0), NodeID(1), NodeID(2))

  private func clusterAfterAWrite(_ options: Follower.Options = .init()) throws -> TestCluster<Node>
  {
    var cluster = try TestCluster(Node.self, options: options)
    try cluster.send(.put(key: 0, value: 7), to: n1)
    return cluster
  }

  private func awaitTheWrite(in cluster: inout TestCluster<Node>) throws {
    try cluster.run(until: { $0.allSatisfy { $0.value == 7 } }, within: .seconds(2))
  }

  func testAFollowerThatSyncsButNeverAppliesFailsTheClaim() throws {
    var correct = try clusterAfterAWrite()
    try awaitTheWrite(in: &correct)
    XCTAssertEqual(correct.nodes.map(\.value), [7, 7, 7])
    var faulty = try clusterAfterAWrite(.init(applies: false))
    XCTAssertThrowsError(try awaitTheWrite(in: &faulty))
  }

  func testAnAssertionDuringASyncWaitsForItsEnd() throws {
    var cluster = try clusterAfterAWrite()
    cluster.inject(.diskSlow, .all, numbers: [.addNs: 50_000_000])
    try cluster.run(for: .milliseconds(220))
    XCTAssertEqual(cluster.nodes.ids, [n1])
    try cluster.run(until: { $0.map(\.value) == [7, 7, 7] }, within: .zero)
  }

  func testANodeThatStaysBlockedIsNamed() throws {
    var cluster = try clusterAfterAWrite()
    cluster.inject(.diskStall, .nodes([n3]))
    XCTAssertThrowsError(try awaitTheWrite(in: &cluster)) { assertMentions($0, "ended on n3.") }
    assertMentions(cluster, "n3: in a blocking sync")
    cluster.heal()
    try awaitTheWrite(in: &cluster)
  }

  func testAnEmptyClusterSatisfiesNothing() throws {
    var cluster = try clusterAfterAWrite()
    cluster.inject(.crash, .all)
    XCTAssertThrowsError(try awaitTheWrite(in: &cluster)) { assertMentions($0, "no node is") }
  }

  func testANodeThatHaltsIsExpectedUntilTheTestCrashesIt() throws {
    var cluster = try clusterAfterAWrite(.init(restarts: false))
    cluster.restart(n2)
    try cluster.run(until: { $0[n2] == nil && $0[n3]?.value == 7 }, within: .seconds(1))
    XCTAssertThrowsError(try awaitTheWrite(in: &cluster)) { assertMentions($0, "but n2 halted") }
    cluster.crash(n2)
    try cluster.run(for: .seconds(3))
    try awaitTheWrite(in: &cluster)
  }

  @discardableResult private func checkConvergence(
    _ options: Follower.Options, faults: [Fault]
  ) throws -> SimulationSummary {
    let equal = ClusterInvariant<Node>.eventually("equal", within: .seconds(1)) { nodes in
      nodes.allPairs { $0.value == $1.value }
    }
    let source = EditedSource { trial in
      trial.faults = FaultPlan(faults)
      // The followers spend most of their time in a sync.
      (trial.disk.syncMinimum, trial.disk.syncMean) = (.milliseconds(150), .milliseconds(1))
    }
    return try simulate(Node.self, options: options, runs: 5, invariants: [equal]) {
      ($0.members, $0.duration, $0.source) = (3...3, .seconds(2), source)
      ($0.load.getWeight, $0.load.swapWeight, $0.load.operations) = (0, 0, 3)
      ($0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (.none, 0, nil)
    }
  }

  private let crash: Fault = .crash(id: 1, .nodes([NodeID(1)]), at: .at(.zero + .seconds(1)))

  func testEventuallyJudgesEveryTrialWithAllOfItsNodes() throws {
    assertMentions(try checkConvergence(.init(), faults: [crash]), "judged: 5 runs")
    XCTAssertThrowsError(try checkConvergence(.init(applies: false), faults: [crash])) {
      XCTAssertEqual(($0 as? Counterexample)?.finding.signature, "liveness/Invariant/equal")
    }
    XCTAssertThrowsError(try checkConvergence(.init(restarts: false), faults: [crash])) {
      assertMentions($0, "n2 halted")
    }
  }

  func testEventuallyIsUndecidedIfSomeNodeIsAlwaysBlocked() throws {
    XCTAssertThrowsError(try checkConvergence(.init(syncsForever: true), faults: [crash])) {
      XCTAssert($0 is UndecidedRuns, "\($0)")
      assertMentions($0, "always in a blocking sync")
    }
  }

  func testEventuallyDoesNotExpectARemovedNode() throws {
    let removal = Fault(id: 1, .admin, .nodes([n3]), at: .at(.zero), words: ["remove"])
    try checkConvergence(.init(haltsWhenRemoved: true), faults: [removal])
  }
}
