import KeyValue
import RaftHost

/// A write that no client waits for, on its way to a member.
struct Proposal: Sendable {
  var command: Command
  var request: MemberRequestID
}

extension MemberRequestID {
  private static let mark: UInt64 = 1 << 63

  /// The request of a control plane's transaction; the top bit distinguishes it from a client's.
  init(_ number: CommitNumber) {
    self.init(Self.mark | UInt64(number.generation & 0x7FFF_FFFF) << 32 | UInt64(number.slot))
  }

  /// nil for a client's request, and for one nobody waits for.
  var commitNumber: CommitNumber? {
    guard self != .none, rawValue & Self.mark != 0 else { return nil }
    return CommitNumber(
      slot: UInt32(truncatingIfNeeded: rawValue),
      generation: UInt32(truncatingIfNeeded: (rawValue & ~Self.mark) >> 32))
  }
}
