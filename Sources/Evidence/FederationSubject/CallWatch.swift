import Controllers
import Federation
import HostileWorld
import SimKernel

/// The calls between clusters: none exceeds its rate (F20), and no two have one number (K7).
struct CallWatch: Sendable {
  /// By peer; empty without a limit.
  private var buckets: [TokenBucket]
  /// The first calls of each life of the others.
  private var received: [(caller: NodeID, write: RemoteWrite)] = []

  init(_ settings: ControllerSettings, clusterCount: Int) {
    var limit = settings.limit
    // Workers that have waited for their turn may be woken together.
    limit?.burst += settings.workers * (settings.callsTogether ? clusterCount : 1)
    buckets = limit.map { Array(repeating: TokenBucket($0), count: clusterCount) } ?? []
  }

  mutating func sent(to peer: ClusterID, _ io: inout NodeIO<AgentPayload>) {
    guard !buckets.isEmpty, buckets[Int(peer.index)].take(at: io.now) != nil else { return }
    io.broke("F20", "rate", "exceeded its rate limit for requests to n\(peer.index + 1)")
  }

  mutating func received(
    _ write: RemoteWrite, from caller: NodeID, _ io: inout NodeIO<AgentPayload>
  ) {
    guard UInt32(truncatingIfNeeded: write.number) <= 8 else { return }
    guard
      let known = received.first(where: { $0.caller == caller && $0.write.number == write.number })
    else { return received.append((caller, write)) }
    guard known.write != write else { return }
    io.broke("K7", "number", "received two different requests with the same ID from \(caller)")
  }
}
