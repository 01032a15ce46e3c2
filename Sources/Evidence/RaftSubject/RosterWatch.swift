import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to operators: it does what it confirms, takes no change that leaves too few
/// started or connected voters and refuses no other, and makes itself known until that is applied.
struct RosterWatch: Sendable {
  /// The members that were removed when a change was last answered; looked up only.
  var formerlyRemoved: Set<MemberID> = []
  /// The ticks under `leader` in which it could have sent a proposal, and did not.
  fileprivate var (unknownFor, leader) = (0, MemberID.none)

  mutating func sent(_ message: Message) {
    if message.type == .propose { unknownFor = 0 }
  }
}

extension RaftUnderTest {
  /// An operator who is told that a member was added, or removed, can count on it.
  func checkDone(_ request: ClientRequest, _ io: inout NodeIO<RaftPayload>) {
    guard case .admin(let word, let node, _) = request.command else { return }
    let isThere = member.roster.contains(node.member)
    let wasThere =
      member.roster.isRemoved(node.member) && !rosterWatch.formerlyRemoved.contains(node.member)
    switch word {
    case "addVoter", "addLearner", "promote": if isThere || wasThere { return }
    case "remove": if !isThere { return }
    default: return
    }
    io.complain(.answer, "done", "it confirmed \"\(word) \(node)\", but the change was not made")
  }

  /// Puts `change` to a copy of the member, for which the silent are not connected: real refusals
  /// for that would leave trials with few changes under faults.
  func checkRefusal(of change: MembershipChange, _ io: inout NodeIO<RaftPayload>) {
    let long = SimTime(nanoseconds: io.now.nanoseconds - 2 * Member.healthInterval.nanoseconds)
    func isConnected(_ id: MemberID) -> Bool {
      id == member.id || id.node.map { deliveries.isHeard($0) } == true
    }
    var (copy, books, output) = (member, books, MemberOutput())
    copy.propose(
      change, request: .none, connectedSince: { isConnected($0) ? long : nil }, at: io.now,
      books: &books, output: &output)
    let problem = output.membership.first { $0.request == .none }?.problem
    var voters = member.roster.voters
    var (started, isHealthy) = (voters.map(\.isStarted), voters.allSatisfy { isConnected($0.id) })
    switch change {
    // Else a single member could never get a second.
    case .addVoter: started.append(started == [true])
    case .addLearner: started = [true]
    case .remove(let id) where voters.contains { $0.id == id }:
      voters.removeAll { $0.id == id }
      started = voters.map(\.isStarted)
      isHealthy = !isConnected(id) || 2 * voters.count { isConnected($0.id) } > voters.count
    default: return
    }
    let right: MembershipError? =
      2 * started.count { $0 } <= started.count
      ? .notEnoughStartedMembers : isHealthy ? nil : .unhealthyCluster
    guard right != (problem == .proposalDropped ? nil : problem) else { return }
    io.complain(
      .answer, right == nil ? "change/refused" : "change/taken",
      "its response to \(change) is \(problem?.rawValue ?? "success"); expected "
        + (right?.rawValue ?? "success")
    )
  }

  /// A tick has passed. Its word is repeated after ten election timeouts.
  mutating func watchPublishing(_ io: inout NodeIO<RaftPayload>) {
    let leader = member.node.lead
    guard leader == rosterWatch.leader, leader != .none, leader != member.id,
      member.roster.member(member.id)?.isStarted == false, !member.roster.isRemoved(leader)
    else {
      (rosterWatch.unknownFor, rosterWatch.leader) = (0, leader)
      return
    }
    if member.isIdle { rosterWatch.unknownFor += 1 }
    if rosterWatch.unknownFor > options.electionTicks * 10 + 2 {
      io.complain(
        .flow, "unpublished",
        "it is still listed as unstarted, and did not retry publishing its member attributes")
    }
  }
}
