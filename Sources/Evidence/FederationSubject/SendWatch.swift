import Federation
import HostileWorld
import KeyValue
import SimKernel

/// What a cluster owes to each peer (L8): a frame that has no acknowledgement is sent again in
/// time, and no peer is left out of the rumours.
struct SendWatch: Sendable {
  private struct Peer {
    var stream: StreamID?
    /// The ends of the frames that are not acknowledged.
    var unanswered: [Revision] = []
    /// Since when the first of them waits to be sent again; nil once it was.
    var since: SimTime?
    /// The rumours that went to others since this one had any.
    var passedOver = 0
  }

  /// A fair draw leaves one of four out so often one time in 10^15.
  private static let mostPassedOver = 120

  private let patience: SimDuration
  private var peers: [Peer]

  init(_ settings: PeerWatchSettings, clusterCount: Int) {
    patience = settings.retransmit.lowerBound
    peers = Array(repeating: Peer(), count: clusterCount)
  }

  mutating func sent(
    _ frame: EventFrame, of stream: StreamID, to peer: ClusterID, isRepeated: Bool,
    _ io: inout NodeIO<AgentPayload>
  ) {
    let i = Int(peer.index)
    if peers[i].stream != stream { peers[i] = Peer(stream: stream) }
    // A pause or a clock may be why, which the observer knows.
    if let since = peers[i].since, io.now - since > patience {
      io.note(.told(Told.overdue, UInt64(peer.index)))
    }
    if isRepeated {
      peers[i].since = nil
      return
    }
    if peers[i].unanswered.isEmpty { peers[i].since = io.now }
    peers[i].unanswered.append(frame.through)
  }

  mutating func acknowledged(
    _ revision: Revision, of stream: StreamID, by peer: NodeID, at now: SimTime
  ) {
    let i = peer.index
    guard peers[i].stream == stream, let first = peers[i].unanswered.first, first <= revision
    else { return }
    peers[i].unanswered.removeAll { $0 <= revision }
    peers[i].since = peers[i].unanswered.isEmpty ? nil : now
  }

  /// Rumours leave that everybody may hear.
  mutating func gossiped(to peer: ClusterID, _ io: inout NodeIO<AgentPayload>) {
    for i in peers.indices where i != io.id.index {
      peers[i].passedOver = i == peer.index ? 0 : peers[i].passedOver + 1
      guard peers[i].passedOver > Self.mostPassedOver else { continue }
      io.broke("L8", "left out", "never selects \(NodeID(i)) as a gossip target")
    }
  }
}
