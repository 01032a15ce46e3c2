import KeyValue
import SimKernel

/// Lets a member mistake one step for another of its kind, or take them for one.
struct StepSaboteur: Sendable {
  /// Its state came with a snapshot, since it last led.
  private var isRestored = false
  private var wasPrimary = false

  mutating func revise(
    _ member: inout Member, hasInstalled: Bool, at now: SimTime, output: inout MemberOutput
  ) {
    let faults = member.options.mutations
    if faults.contains(.oneSnapshotAtATime) { keepOneSnapshot(of: member, &output) }
    if faults.contains(.publishesOnce), member.publishAgainAt > now {
      member.publishAgainAt = .distantFuture
    }
    guard faults.contains(.snapshotLeasesAreLost) else { return }
    if hasInstalled { isRestored = true }
    let isPrimary = member.lessor.isPrimary
    if isPrimary, !wasPrimary {
      if isRestored {
        member.lessor.promote(Store().leases, extend: 0, now: now.nanoseconds)
      }
      isRestored = false
    }
    wasPrimary = isPrimary
  }

  /// Raft goes on taking those that are dropped for sent.
  private func keepOneSnapshot(of member: Member, _ output: inout MemberOutput) {
    let new = output.messages.count { $0.state != nil }
    var room = member.snapshotsUnderway > new ? 0 : 1
    output.messages.removeAll { outgoing in
      guard outgoing.state != nil else { return false }
      room -= 1
      return room < 0
    }
  }
}
