import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// Checks that a cluster resends unacknowledged frames in time, and gossips to every peer (L8).
struct ResendChecker: Sendable {
  private struct PeerSendState {
    var stream: StreamID?
    /// The last revision of each unacknowledged frame.
    var unacknowledged: [Revision] = []
    /// The time since which the oldest of them has been waiting; nil once it has been resent.
    var since: SimTime?
    /// The number of gossip messages to other peers since the last one to this peer.
    var passedOver = 0
  }

  /// A fair choice among four peers skips one this many times with a probability of 10^-15.
  private static let mostPassedOver = 120

  private let resendTimeout: SimDuration
  private var peers: [PeerSendState]

  init(timeout: SimDuration, clusterCount: Int) {
    resendTimeout = timeout
    peers = Array(repeating: PeerSendState(), count: clusterCount)
  }

  /// Records a frame sent to `peer`, and reports it if a retransmission is overdue.
  mutating func recordFrameAndReportOverdue(
    _ frame: EventFrame, of stream: StreamID, to peer: ClusterID, isRepeated: Bool,
    _ io: inout NodeIO<AgentPayload>
  ) {
    let i = Int(peer.index)
    if peers[i].stream != stream { peers[i] = PeerSendState(stream: stream) }
    // Only the observer knows whether a pause or a clock change explains the delay.
    if let since = peers[i].since, io.now - since > resendTimeout {
      io.note(.told(ObserverReportKey.overdue, UInt64(peer.index)))
    }
    if isRepeated {
      peers[i].since = nil
      return
    }
    if peers[i].unacknowledged.isEmpty { peers[i].since = io.now }
    peers[i].unacknowledged.append(frame.through)
  }

  /// Records that `peer` has acknowledged the frames up to `revision`.
  mutating func recordAcknowledgement(
    _ revision: Revision, of stream: StreamID, by peer: NodeID, at now: SimTime
  ) {
    let i = peer.index
    guard peers[i].stream == stream, let first = peers[i].unacknowledged.first, first <= revision
    else { return }
    peers[i].unacknowledged.removeAll { $0 <= revision }
    peers[i].since = peers[i].unacknowledged.isEmpty ? nil : now
  }

  /// Records a gossip message that could have gone to any peer, and checks that none is starved.
  mutating func checkGossipFairness(to peer: ClusterID, _ io: inout NodeIO<AgentPayload>) {
    for i in peers.indices where i != io.id.index {
      peers[i].passedOver = i == peer.index ? 0 : peers[i].passedOver + 1
      guard peers[i].passedOver > Self.mostPassedOver else { continue }
      io.reportViolation("L8", "left out", "never selects \(NodeID(i)) as a gossip target")
    }
  }
}
