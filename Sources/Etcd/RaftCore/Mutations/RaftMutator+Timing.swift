// Mutations that send messages too late or too early.

extension RaftMutator {
  /// Drops the append messages that carry the entries just proposed.
  func dropNewAppends(_ raft: inout Raft) {
    let last = before.log.lastIndex
    raft.messages.removeAll { message in
      message.type == .append && message.entries.last.map { $0.index > last } ?? false
    }
  }

  /// Tells the target of a new leadership transfer to campaign although its log is behind.
  func sendTimeoutNowEarly(_ raft: inout Raft) {
    let target = raft.leadTransferee
    guard raft.role == .leader, target != .none, before.leadTransferee == .none,
      let slot = raft.members.progress.slot(of: target),
      raft.members.progress[slot].match < raft.log.lastIndex
    else { return }
    raft.send(Message(.timeoutNow, to: target))
  }
}
