import RaftCore
import RaftHost
import Results

/// Tracks why a cluster is electing a leader, and how far the election has come.
struct ElectionTracker: Sendable {
  /// The stage that applies while the cluster has a quorum but no leader.
  fileprivate(set) var stage: DowntimeStage = .firstElection
  /// Whether a member without pre-vote has raised its term while a fault separated it from the
  /// leader. Its next message deposes the leader.
  fileprivate var hasDisruptiveMember: Bool = false
  /// Whether the leader has asked another member to take over.
  fileprivate var isTransferring: Bool = false
}

extension Engine {
  /// Updates the election tracker of `m`'s cluster. Call it before the change of role is applied to
  /// the cluster's leadership.
  mutating func trackElection(_ change: MemberOutput.RoleChange, of m: MemberPlace) {
    let g = runtimes[m].group
    let leader = groups[g].leadership.leader
    switch change {
    case .leader: groups[g].elections = ElectionTracker(stage: .detection)
    case .steppedDown:
      guard leader == m, !groups[g].elections.isTransferring else { return }
      groups[g].elections.stage =
        groups[g].elections.hasDisruptiveMember ? .forcedElection : .spuriousElection
    case .candidate, .preCandidate:
      if let leader {
        if members[leader].node.leadTransferee == members[m].id {
          groups[g].elections.isTransferring = true
        } else if !members[m].options.preVote, faults.inForce > 0 || !areConnected(leader, m) {
          groups[g].elections.hasDisruptiveMember = true
        }
      } else if groups[g].elections.stage == .detection, isReachable(m, in: g) {
        groups[g].elections.stage = .election
      }
    }
  }
}
