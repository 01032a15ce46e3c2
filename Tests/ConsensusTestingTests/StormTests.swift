import FedsimTestSupport
import XCTest

@testable import ConsensusTesting

/// Runaway loops are stopped early and named; steady traffic is not.
final class StormTests: XCTestCase {
  private struct Echo: SimulatedNode {
    enum Options: Sendable { case steady, doubles, doublesAfterSync, timerLoop }

    enum Payload: SimPayload {
      case ping, pong

      var kindName: String { "\(self)" }
      func combine(into digest: inout RunDigest) {}
    }

    private let options: Options

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
    ) {
      self.options = options
      if id.index == 0 { io.setTimer(1, after: .zero) }
    }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      switch event {
      case .timer where options == .timerLoop: io.setTimer(1, after: .zero)
      case .timer: io.send(.ping, to: NodeID(1))
      case .message(.ping, _) where options == .doublesAfterSync: io.sync("log")
      case .message(.ping, _), .disk: io.send(.pong, to: NodeID(0))
      case .message(.pong, let peer):
        for _ in 0..<(options == .steady ? 1 : 2) { io.send(.ping, to: peer) }
      case .client(let request): io.reply(.value(nil), to: request.id)
      }
    }
  }

  private func run(_ options: Echo.Options) throws -> SimulationSummary {
    try simulate(Echo.self, options: options, runs: 3) {
      ($0.faultKinds, $0.fixtures) = ([], .none)
      $0.load = ClientLoad(operations: 2, putWeight: 0, swapWeight: 0)
      if options == .steady { $0.messageStormLimit = 100 }
    }
  }

  func testAStormEndsTheTestAndNamesItsLoop() {
    for options in [Echo.Options.doubles, .doublesAfterSync] {
      XCTAssertThrowsError(try run(options)) { error in
        for part in ["1 trial reached", "message storm", "n1 -ping-> n2", "n2 -pong-> n1"] {
          assertMentions(error, part)
        }
      }
    }
  }

  func testATimerLoopIsNamed() throws {
    try LongRun.require()
    XCTAssertThrowsError(try run(.timerLoop)) { error in
      assertMentions(error, "without time advancing")
      assertMentions(error, "n1 timer 1 (100%)")
    }
  }

  func testAnEndlessExchangeAtASteadyRateIsNoStorm() throws {
    XCTAssertGreaterThan(try run(.steady).counts.messagesDelivered, 1_000)
  }

  func testProgressNamesTheRunAndTheEventsOfASlowOne() {
    let progress = CampaignProgress("test")
    progress.position = (276, 300)
    XCTAssertEqual(
      progress.describeRun(offset: 14, seed: 7, age: .seconds(1), events: 90), "run 290 of 300")
    XCTAssertEqual(
      progress.describeRun(offset: 14, seed: 7, age: .seconds(12), events: 90),
      "run 290 of 300 (seed 7) has handled 90 events in 12 s")
  }
}
