import Federation
import HostileWorld
import SimKernel

/// What a cluster makes of silence: a hub gives up the members that it does not hear of and no
/// others (K6); a fenced member stops when its hub does not answer (F12). Long times are counted in
/// rounds of half a second, so that pauses and jumps of clocks accuse nobody.
struct SilenceWatch: Sendable {
  static let fence = SimDuration.milliseconds(1_500)
  /// The silence after which a hub of the trials finds a member lost.
  private static let grace = SimDuration.seconds(2)
  /// Rounds: more than that, the time for which it is tolerated, and a look or two.
  private static let longSilence = 8

  private struct Peer {
    var silentRounds = 0
    var heardAt = SimTime.zero
    var (isLost, isGivenUp) = (false, false)
  }
  private var peers: [Peer]
  private var isStopped = false

  init(clusterCount: Int) { peers = Array(repeating: Peer(), count: clusterCount) }

  /// A hub has stored a member's sign of life, or a member has its hub's answer.
  mutating func heard(_ peer: ClusterID, at now: SimTime) {
    peers[Int(peer.index)].silentRounds = 0
    peers[Int(peer.index)].heardAt = now
  }

  mutating func saw(_ effect: PlaneEffect, _ io: inout NodeIO<PlanePayload>) {
    switch effect {
    case .stopped(let isDown):
      isStopped = isDown
      io.note(.told(Told.stopped, isDown ? 1 : 0))
    case .judged(let member, .good):
      (peers[Int(member.index)].isLost, peers[Int(member.index)].isGivenUp) = (false, false)
    case .judged(let member, .bad):
      peers[Int(member.index)].isLost = true
      let silence = io.now - peers[Int(member.index)].heardAt
      guard silence < Self.grace else { return }
      io.broke(
        "K6", "hasty", "finds n\(member.index + 1) lost \(silence.text) after a sign of life")
    case .evicted(let member):
      peers[Int(member.index)].isGivenUp = true
      guard !peers[Int(member.index)].isLost else { return }
      io.broke("K6", "healthy", "gives up n\(member.index + 1), which it takes for healthy")
    default: break
    }
  }

  /// A round has passed, at the hub or at a member that is fenced.
  mutating func round(isHub: Bool, _ io: inout NodeIO<PlanePayload>) {
    for i in isHub ? 1..<peers.count : 0..<1 {
      peers[i].silentRounds += 1
      guard peers[i].silentRounds > Self.longSilence else { continue }
      if isHub, !peers[i].isGivenUp {
        io.broke("K6", "silent", "does not give up n\(i + 1), which has been silent for long")
      } else if !isHub, !isStopped {
        io.broke("F12", "running", "runs on, though its hub has been silent for long")
      }
    }
  }
}
