import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation

extension SimulatedSystem {
  /// A member's response to one request.
  private enum Response {
    case applied(MemberOutput.AppliedWrite)
    case read(ReadTrace)
    case refused(MemberOutput.Refusal)
    case membership(MembershipError?)
  }

  /// Shows the output of `member` to the owners, sends its messages and delivers its responses.
  mutating func dispatchOutput(of member: MemberIndex) {
    if !engine.output.roleChanges.isEmpty || reportsCommits { queueOperatorNotices(from: member) }
    if reportsEveryStep || !engine.output.applied.isEmpty || !engine.output.roleChanges.isEmpty {
      notifyClients(of: .memberStepped(member))
    }
    if !engine.output.applied.isEmpty { context.handleAppliedEntries(at: member) }
    if engine.output.forwardsProposals { context.recordLeaderForwardingTimes(at: member) }
    engine.sendRaftMessages()
    for i in 0..<engine.output.writes.count {
      deliver(.applied(engine.output.writes[i]), to: engine.output.writes[i].request, from: member)
    }
    for i in 0..<engine.output.reads.count {
      deliver(.read(engine.output.reads[i].trace), to: engine.output.reads[i].request, from: member)
    }
    for i in 0..<engine.output.membership.count {
      let (request, problem) = engine.output.membership[i]
      deliver(.membership(problem), to: request, from: member)
    }
    for i in 0..<engine.output.refusals.count {
      let (request, reason) = engine.output.refusals[i]
      deliver(.refused(reason), to: request, from: member)
    }
    if reportsEveryStep { notifyClients(of: .memberResponded(member)) }
    engine.finishStep()
  }

  /// Passes a member's response to the owner of `request`.
  private mutating func deliver(
    _ response: Response, to request: MemberRequestID, from member: MemberIndex
  ) {
    switch (RequestOwner(request), response) {
    case (.nobody, _): break
    // The client has timed out, or has moved on to another member.
    case (.client(let id), _) where context.operations.member(serving: id) != member: break
    // The lessors have seen the result of the read with which a leader confirms its leadership.
    case (.client(let id), _) where context.operations[id].kind == .lease: break
    case (.client(let id), .applied(let write)): context.respond(to: id, with: write, from: member)
    case (.client(let id), .read(let trace)): context.respond(toRead: id, trace, from: member)
    case (.client(let id), .refused(let reason)):
      context.fail(id, from: member, RequestFailure(reason))
    case (.federation(let commit), .refused(.noSpace)):
      context.federation?.reportNoSpace(commit, &context.engine)
    case (.federation(let commit), .applied(let write)) where write.result.error == .noSpace:
      context.federation?.reportNoSpace(commit, &context.engine)
    case (.federation(let commit), .applied(let write)):
      let revision = write.result.succeeded ? write.result.revision : nil
      context.federation?.completeCommit(commit, at: revision, &context.engine)
    case (.federation(let commit), .refused):
      context.federation?.reportCommitOutcomeUnknown(commit, &context.engine)
    case (.operatorStep(let step, let token), .membership(let problem)):
      notices.append(.membershipResponse(step: step, token: token, problem))
    // The step learns of a dropped proposal by its timeout.
    case (.operatorStep, .refused): break
    default: preconditionFailure("a member's response does not match its request")
    }
  }

  /// Notifies the operators of the elections and commits in the output of `member`.
  private mutating func queueOperatorNotices(from member: MemberIndex) {
    let cluster = engine.cluster(of: member)
    for case .leader in engine.output.roleChanges {
      let count = engine.groups[cluster].electionCount
      notices.append(.reached(.leaderElected(count, group: cluster.number)))
    }
    for entry in engine.output.applied where reportsCommits && engine.isFirstToApply(entry.index) {
      notices.append(.reached(.commitReached(Int(entry.index.rawValue), group: cluster.number)))
    }
  }
}
