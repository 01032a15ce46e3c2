import FedsimFederation
import FedsimHostileWorld
import FedsimSimKernel

/// Checks that a hub evicts unreachable member clusters and no others (K6), and that a member
/// cluster fences itself when it loses the hub (F12). Long timeouts are counted in rounds of half a
/// second, so that pauses and clock jumps cause no false violations.
struct HealthChecker: Sendable {
  /// The time without contact with the hub after which a member cluster must fence itself.
  static let fence = SimDuration.milliseconds(1_500)
  /// The time within which the response to a probe counts as a heartbeat.
  private static let probeTimeout = SimDuration.milliseconds(1_600)

  private struct PeerLiveness {
    var silentRounds = 0
    var lastHeartbeat: SimTime?
    /// The most recent probes, and the send time of the newest one that was answered.
    var probes: [(number: UInt32, sentAt: SimTime)] = []
    var confirmedAt = SimTime.zero
    var (isNotReady, isEvicted) = (false, false)
    var evictionRound = 0
  }
  private var peers: [PeerLiveness]
  private var isStopped = false
  private var rounds = 0
  /// Whether the hub probes its member clusters instead of receiving heartbeats.
  private let probes: Bool
  /// The shortest time without a heartbeat after which the hub may mark a cluster NotReady.
  private let grace: SimDuration
  /// An upper bound in rounds on the time to detect a failure and act on it.
  private let maxSilentRounds: Int

  init(clusterCount: Int, probes: Bool, at start: SimTime) {
    self.probes = probes
    peers = Array(repeating: PeerLiveness(), count: clusterCount)
    (grace, maxSilentRounds) = probes ? (.milliseconds(1_500), 14) : (.seconds(2), 8)
    // A member cluster that starts must assume that it has never reached the hub.
    peers[0].silentRounds = Int(start.nanoseconds / TrialService.interval.nanoseconds)
  }

  /// Records the response of `peer` to the probe `number`.
  mutating func recordProbeResponse(_ number: UInt32, by peer: ClusterID, at now: SimTime) {
    let i = Int(peer.index)
    peers[i].silentRounds = 0
    guard let probe = peers[i].probes.last(where: { $0.number == number }) else { return }
    peers[i].confirmedAt = max(peers[i].confirmedAt, probe.sentAt)
    if now - probe.sentAt < Self.probeTimeout { recordHeartbeat(of: peer, at: now) }
  }

  /// Records a heartbeat that the hub has stored, or a probe response that came in time.
  mutating func recordHeartbeat(of peer: ClusterID, at now: SimTime) {
    peers[Int(peer.index)].silentRounds = 0
    peers[Int(peer.index)].lastHeartbeat = now
  }

  /// Records that the hub's controllers have started again, which resets its timeouts.
  mutating func recordElectionOfHub() {
    for i in peers.indices {
      peers[i].silentRounds = 0
      // The new leader does not know the probes of the old one, whose responses can still arrive.
      if probes { (peers[i].lastHeartbeat, peers[i].probes) = (nil, []) }
    }
  }

  /// Checks that the agent's decision to resume, mark NotReady or evict is justified.
  mutating func check(_ effect: AgentEffect, _ io: inout NodeIO<AgentPayload>) {
    switch effect {
    case .send(.probe(let number), let peer, _):
      peers[Int(peer.index)].probes = peers[Int(peer.index)].probes.suffix(7) + [(number, io.now)]
    case .stopped(let isDown):
      isStopped = isDown
      io.note(.told(ObserverReportKey.stopped, isDown ? 1 : 0))
      let silence = io.now - peers[0].confirmedAt
      guard !isDown, silence > Self.fence else { return }
      io.reportViolation(
        "F12", "resumed",
        "resumed its workloads, although its last confirmed contact with the hub was "
          + "\(silence.text) ago"
      )
    case .judged(let member, .good):
      (peers[Int(member.index)].isNotReady, peers[Int(member.index)].isEvicted) = (false, false)
    case .judged(let member, .bad):
      peers[Int(member.index)].isNotReady = true
      // A hub that has just started may act on its first failed probe.
      guard let lastHeartbeat = peers[Int(member.index)].lastHeartbeat ?? (probes ? nil : .zero)
      else { return }
      let silence = io.now - lastHeartbeat
      guard silence < grace else { return }
      io.reportViolation(
        "K6", "hasty",
        "marked n\(member.index + 1) NotReady only \(silence.text) after its last heartbeat")
    case .evicted(let member):
      peers[Int(member.index)].isEvicted = true
      peers[Int(member.index)].evictionRound = rounds
      guard !peers[Int(member.index)].isNotReady else { return }
      io.reportViolation(
        "K6", "healthy", "evicted n\(member.index + 1) without first marking it NotReady")
    default: break
    }
  }

  /// Checks that a new Work is not for an evicted cluster. One that was decided before the eviction
  /// can still be queued for two rounds.
  func checkPlacement(on member: ClusterID, _ io: inout NodeIO<AgentPayload>) {
    let peer = peers[Int(member.index)]
    guard peer.isEvicted, rounds - peer.evictionRound > 2 else { return }
    io.reportViolation(
      "K6", "placed", "placed an object on n\(member.index + 1) after evicting that cluster")
  }

  /// Counts a round, and checks that an unreachable peer has led to an eviction or to fencing.
  mutating func checkSilentPeersAfterRound(isHub: Bool, _ io: inout NodeIO<AgentPayload>) {
    rounds += 1
    for i in isHub ? 1..<peers.count : 0..<1 {
      peers[i].silentRounds += 1
      guard peers[i].silentRounds > maxSilentRounds else { continue }
      if isHub, !peers[i].isEvicted {
        io.reportViolation(
          "K6", "silent",
          "did not evict n\(i + 1), which has been unreachable for longer than the eviction timeout"
        )
      } else if !isHub, !isStopped {
        io.reportViolation(
          "F12", "running",
          "kept its workloads running, although the hub has been unreachable for longer than the "
            + "fencing timeout"
        )
      }
    }
  }
}
