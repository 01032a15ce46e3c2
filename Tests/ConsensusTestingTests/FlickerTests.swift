import XCTest

@testable import ConsensusTesting

/// Links that fail often and independently, and faults that wait for a response.
final class FlickerTests: XCTestCase {
  /// A node that broadcasts every 10 ms, and before it responds to a client.
  private struct Beacon: SimulatedNode {
    struct Options: Sendable {}
    enum Payload: SimPayload {
      case tick, decided
      func combine(into digest: inout RunDigest) {}
    }

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
    ) { io.setTimer(1, after: .zero) }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      switch event {
      case .timer:
        for peer in io.members where peer != io.id { io.send(.tick, to: peer) }
        io.setTimer(1, after: .milliseconds(10))
      case .client(let request):
        for peer in io.members where peer != io.id { io.send(.decided, to: peer) }
        io.reply(.done, to: request.id)
      default: break
      }
    }
  }

  private func trace(_ fault: Fault, nodes: Int = 3, seed: UInt64 = 1) throws -> [TraceRecord] {
    let put = PlannedOperation(.put(key: 0, value: 1), .at(.zero + .seconds(1)))
    let trial = Trial(
      seed: seed, nodes: nodes, clients: [ClientScript(id: 0, first: NodeID(1), operations: [put])],
      faults: FaultPlan([fault]), duration: .seconds(3), healing: nil)
    return try TrialRunner.of(Beacon.self, options: .init(), .init()).run(trial, recording: true)
      .trace
  }

  private func whole(_ kind: FaultKind) -> Fault { Fault(id: 1, kind, .all, at: .at(.zero)) }

  func testEachDirectionFailsOnItsOwnAtTheGivenRateWhateverTheSeed() throws {
    func losses(seed: UInt64, from: Int, to: Int) throws -> Set<SimTime> {
      Set(
        try trace(whole(.cut).flickering(period: .milliseconds(20)), seed: seed).filter {
          $0.kind == .lost && $0.peer == NodeID(from) && $0.node == NodeID(to)
        }.map(\.time))
    }
    let (there, back) = (try losses(seed: 1, from: 0, to: 2), try losses(seed: 1, from: 2, to: 0))
    XCTAssertEqual(Double(there.count) / 300, 0.3, accuracy: 0.1)
    XCTAssertEqual(Double(there.intersection(back).count) / 300, 0.09, accuracy: 0.07)
    XCTAssertEqual(there, try losses(seed: 2, from: 0, to: 2))
  }

  func testAFlickeringClogDelaysMessagesWithinItsBoundAndLosesNone() throws {
    let fault = whole(.clog).flickering(period: .milliseconds(20), ratePPM: 900_000)
    let records = try trace(fault)
    XCTAssertFalse(records.contains { $0.kind == .lost })
    let longest = records.filter { $0.kind == .receive && $0.peer != nil }
      .map { $0.time - records[$0.cause - 1].time }.max()
    XCTAssertGreaterThan(try XCTUnwrap(longest), .milliseconds(100))
    XCTAssertLessThan(try XCTUnwrap(longest), fault.longestHold + .milliseconds(5))
  }

  func testAPartialBroadcastReachesABareQuorum() throws {
    let fault = whole(.cut).flickering(
      period: .milliseconds(5), ratePPM: 1_000_000, scope: .broadcasts)
    for nodes in 3...5 {
      let received = try trace(fault, nodes: nodes).filter { $0.kind == .receive }
      XCTAssertEqual(received.count { $0.text == "decided" }, nodes / 2)
      XCTAssertEqual(Set(received.filter { $0.peer == NodeID(0) }.map(\.node)).count, nodes - 1)
    }
  }

  func testACutAtAResponseLeavesTheDecisionWithItsNode() throws {
    let records = try trace(Fault(id: 1, .cut, .trigger, at: .at(.zero)).waitingForResponse())
    XCTAssertEqual(records.first { $0.kind == .faultBegin }?.detail, "when n2 answered a client")
    XCTAssertTrue(records.contains { $0.kind == .result && $0.text.hasSuffix("done") })
    XCTAssertFalse(records.contains { $0.kind == .receive && $0.text == "decided" })
  }

  func testEachPatternOccursAndMeetsOtherFaults() {
    let configuration = SimulationConfiguration()
    for pattern in EpisodeBuilder.Pattern.allCases {
      let kinds = (UInt64(1)...600)
        .filter { DefaultTrialSource.pattern(seed: $0, configuration) == pattern }
        .flatMap { DefaultTrialSource().trial(seed: $0, configuration).faults.faults.map(\.kind) }
      XCTAssertTrue(
        Set(kinds).isSuperset(of: [.cut, .clog, .crash, .pause, .diskStall, .clockStep]),
        "\(pattern)")
    }
  }
}
