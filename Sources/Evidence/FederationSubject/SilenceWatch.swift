import Federation
import HostileWorld
import SimKernel

/// What a cluster makes of silence: a hub gives up the members that it does not hear of and no
/// others (K6); a fenced member stops when its hub does not answer (F12). Long times are counted in
/// rounds of half a second, so that pauses and jumps of clocks accuse nobody.
struct SilenceWatch: Sendable {
  static let fence = SimDuration.milliseconds(1_500)
  /// The time in which the answer to a probe counts.
  private static let probeTimeout = SimDuration.milliseconds(1_600)

  private struct Peer {
    var silentRounds = 0
    var heardAt: SimTime?
    /// The last probes, and when the newest was sent that has an answer.
    var probes: [(number: UInt32, sentAt: SimTime)] = []
    var confirmedAt = SimTime.zero
    var (isLost, isGivenUp) = (false, false)
    var givenUpAt = 0
  }
  private var peers: [Peer]
  private var isStopped = false
  private var rounds = 0
  /// Whether the hub asks its members, which send no signs of life.
  private let probes: Bool
  /// The least silence after which a hub of the trials finds a member lost.
  private let grace: SimDuration
  /// Rounds: more than the longest, the time for which it is tolerated, and a look or two.
  private let longSilence: Int

  init(clusterCount: Int, probes: Bool, at start: SimTime) {
    self.probes = probes
    peers = Array(repeating: Peer(), count: clusterCount)
    (grace, longSilence) = probes ? (.milliseconds(1_500), 14) : (.seconds(2), 8)
    // For all that a member knows when it starts, its hub has always been silent.
    peers[0].silentRounds = Int(start.nanoseconds / TrialService.interval.nanoseconds)
  }

  /// A hub has the answer of a member, or a member that of its hub.
  mutating func answered(_ number: UInt32, by peer: ClusterID, at now: SimTime) {
    let i = Int(peer.index)
    peers[i].silentRounds = 0
    guard let probe = peers[i].probes.last(where: { $0.number == number }) else { return }
    peers[i].confirmedAt = max(peers[i].confirmedAt, probe.sentAt)
    if now - probe.sentAt < Self.probeTimeout { heard(peer, at: now) }
  }

  /// A sign of life counts: a hub has stored it, or it came in time.
  mutating func heard(_ peer: ClusterID, at now: SimTime) {
    peers[Int(peer.index)].silentRounds = 0
    peers[Int(peer.index)].heardAt = now
  }

  mutating func saw(_ effect: AgentEffect, _ io: inout NodeIO<AgentPayload>) {
    switch effect {
    case .send(.probe(let number), let peer, _):
      peers[Int(peer.index)].probes = peers[Int(peer.index)].probes.suffix(7) + [(number, io.now)]
    case .stopped(let isDown):
      isStopped = isDown
      io.note(.told(Told.stopped, isDown ? 1 : 0))
      let silence = io.now - peers[0].confirmedAt
      guard !isDown, silence > Self.fence else { return }
      io.broke(
        "F12", "resumed",
        "resumed its workloads, although its last confirmed contact with the hub was "
          + "\(silence.text) ago"
      )
    case .judged(let member, .good):
      (peers[Int(member.index)].isLost, peers[Int(member.index)].isGivenUp) = (false, false)
    case .judged(let member, .bad):
      peers[Int(member.index)].isLost = true
      // A hub that has just started believes its first probe.
      guard let heardAt = peers[Int(member.index)].heardAt ?? (probes ? nil : .zero) else { return }
      let silence = io.now - heardAt
      guard silence < grace else { return }
      io.broke(
        "K6", "hasty",
        "marked n\(member.index + 1) NotReady only \(silence.text) after its last heartbeat")
    case .evicted(let member):
      peers[Int(member.index)].isGivenUp = true
      peers[Int(member.index)].givenUpAt = rounds
      guard !peers[Int(member.index)].isLost else { return }
      io.broke("K6", "healthy", "evicted n\(member.index + 1) without first marking it NotReady")
    default: break
    }
  }

  /// The hub orders of `member` an object that this has no work for. What was decided before the
  /// member was given up may still wait for its turn.
  func placed(on member: ClusterID, _ io: inout NodeIO<AgentPayload>) {
    let peer = peers[Int(member.index)]
    guard peer.isGivenUp, rounds - peer.givenUpAt > 2 else { return }
    io.broke("K6", "placed", "placed an object on n\(member.index + 1) after evicting that cluster")
  }

  /// A round has passed, at the hub or at a member that is fenced.
  mutating func round(isHub: Bool, _ io: inout NodeIO<AgentPayload>) {
    rounds += 1
    for i in isHub ? 1..<peers.count : 0..<1 {
      peers[i].silentRounds += 1
      guard peers[i].silentRounds > longSilence else { continue }
      if isHub, !peers[i].isGivenUp {
        io.broke(
          "K6", "silent",
          "did not evict n\(i + 1), which has been unreachable for longer than the eviction timeout"
        )
      } else if !isHub, !isStopped {
        io.broke(
          "F12", "running",
          "kept its workloads running, although the hub has been unreachable for longer than the "
            + "fencing timeout"
        )
      }
    }
  }
}
