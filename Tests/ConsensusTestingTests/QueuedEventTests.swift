import ConsensusTesting
import FedsimTestSupport
import XCTest

/// A report names an event that waited for a blocking sync, and not the timer that delivers it.
final class QueuedEventTests: XCTestCase {
  /// Sends itself a message and then syncs, so that the message has to wait.
  private struct Impatient: SimulatedNode {
    struct Options: Sendable {}
    enum Payload: SimPayload {
      case hello(Int)
      func combine(into digest: inout RunDigest) {}
    }

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
    ) {
      io.send(.hello(1), to: id)
      io.append([1], to: "log")
      io.sync("log")
    }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      guard case .message(.hello(let index), _) = event else { return }
      precondition(index == 0, "unexpected greeting")
    }
  }

  func testATrapNamesTheQueuedEvent() throws {
    try requireLinux(for: "catching traps")
    XCTAssertThrowsError(
      try simulate(BlockingStorageAdapter<Impatient>.self, options: .init(), runs: 1) {
        ($0.members, $0.maximumFaults, $0.shrinkLimit, $0.fixtures) = (1...1, 0, 0, .none)
      }
    ) {
      assertMentions(($0 as? Counterexample)?.finding.message ?? "", "on the queued hello from n1")
    }
  }
}
