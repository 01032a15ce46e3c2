import KeyValue
import RaftCore
import SimKernel

/// Breaks what a member told others: how long things last, how far peers are, how soon answers
/// come.
struct PromiseBreaker: Sendable {
  private var revocations = 0
  private var snapshots = 0
  /// The index that is applied once the full stretch under way is.
  private var stretchEnd: LogIndex?
  /// Whom the last snapshot went to.
  private var receiver = MemberID.none
  private var reads: [MemberOutput.ServedRead] = []

  mutating func prepare(_ member: Member) {
    (revocations, snapshots) = (member.revokes.underway, member.snapshotsUnderway)
    let queue = member.applyQueue
    let isFull = queue.underway == member.options.applyStretch && queue.count > queue.underway
    stretchEnd = isFull ? member.appliedIndex + UInt64(queue.underway) : nil
  }

  mutating func revise(
    _ member: inout Member, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    let faults = member.options.mutations
    if faults.contains(.leasesEndTogether), member.revokes.underway > revocations {
      member.revokes.waiting += member.store.leases.all.suffix(1).map(\.id)
      member.proposeRevokes(at: now, books: &books, output: &output)
      member.runLoop(at: now, books: &books, output: &output)
    }
    if faults.contains(.stretchesSkip), let end = stretchEnd, member.appliedIndex == end {
      member.appliedIndex = end + 1
    }
    if faults.contains(.promotesWhoLags) { promote(&member, at: now, &books, &output) }
    if faults.contains(.readsAreAskedTwice), member.reads.question == member.reads.firstQuestion {
      output.messages.removeAll { $0.message.type == .readIndex }
    }
    if faults.contains(.logGoesWithSnapshot) { member.logHeldUntil = .zero }
    if faults.contains(.snapshotsNeverEnd) {
      member.snapshotsUnderway = max(member.snapshotsUnderway, snapshots)
    }
    if faults.contains(.changesAreNotAwaited), member.phase == .persisting {
      member.handedConfChange = 0
    }
    if faults.contains(.readsAwaitNextStep) { swap(&reads, &output.reads) }
    if faults.contains(.snapshotsRepeat) { sendAgain(&member, &output) }
  }

  /// Makes voters of the learners that were refused for what they lack.
  private func promote(
    _ member: inout Member, at now: SimTime, _ books: inout GroupBooks,
    _ output: inout MemberOutput
  ) {
    guard let place = output.membership.firstIndex(where: { $0.problem == .learnerNotReady }),
      let learner = member.roster.members.first(where: \.isLearner)
    else { return }
    let request = output.membership.remove(at: place).request
    let head = EntryHead.encode(
      request, server: member.id, incarnation: member.incarnation, capacity: 1)
    let change = MembershipChange.promote(learner.id).confChange(head: head)
    try? member.node.proposeConfChange(change)
    if member.keepsNotes { member.note(.request(Message(.propose, entries: [change.entry]))) }
    member.runLoop(at: now, books: &books, output: &output)
  }

  private mutating func sendAgain(_ member: inout Member, _ output: inout MemberOutput) {
    if let sent = output.messages.last(where: { $0.state != nil }) { receiver = sent.message.to }
    guard member.snapshotsUnderway < snapshots, member.isLeader, receiver != .none else { return }
    member.snapshotsWanted.append(
      Message(.snapshot, to: receiver, from: member.id, term: member.node.term))
    member.releaseSnapshots(output: &output)
  }
}
