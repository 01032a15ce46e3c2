import HostileWorld
import RaftCore
import RaftHost
import SimKernel

/// What a member owes to writes: as soon as it knows a leader it hands them on, or refuses them.
struct WriteWatch: Sendable {
  /// Those that it has taken and still has.
  fileprivate var held: [(request: EntryRequest, since: SimTime)] = []

  mutating func took(_ request: EntryRequest, at now: SimTime) { held.append((request, now)) }

  mutating func sent(_ message: Message) {
    guard message.type == .propose, let request = message.entries.first.flatMap(Member.request)
    else { return }
    held.removeAll { $0.request == request }
  }
}

extension RaftUnderTest {
  /// Looks at what an event came to.
  mutating func watchWrites(_ io: inout NodeIO<RaftPayload>) {
    guard !writeWatch.held.isEmpty else { return }
    // Nothing is sent to a member that was removed, though it may still lead.
    if member.node.isLeader || !member.roster.removed.isEmpty {
      return writeWatch.held.removeAll(keepingCapacity: true)
    }
    let (refusals, oldest) = (output.refusals, io.now - member.options.requestTimeout)
    writeWatch.held.removeAll { write in
      write.since <= oldest || refusals.contains { $0.request == write.request }
    }
    guard !writeWatch.held.isEmpty, member.isIdle, member.node.lead != .none else { return }
    io.complain(.flow, "write/held", "it did not forward a write, although it knows the leader")
  }
}
