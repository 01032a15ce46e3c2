import FedsimKeyValue
import FedsimRaftHost

/// The mutations of one applied log entry, in order; empty if the entry changed nothing.
public struct AppliedMutations: Sequence, IteratorProtocol {
  @usableFromInline let data: [UInt8]
  @usableFromInline var fromHistory: ArraySlice<WatchEvent> = []
  @usableFromInline var offset: Int = Member.mutationOffset

  public init(data: [UInt8]) { self.data = data }
  @inlinable public init(_ entry: MemberOutput.AppliedEntry) {
    data = entry.changed ? entry.data : []
  }

  /// Also covers transactions, range deletions and revoked leases. Their entries do not list what
  /// they changed, so that is read from the history of `store`, which has applied `entry`.
  @inlinable @inline(__always) public init(
    _ entry: MemberOutput.AppliedEntry, in store: @autoclosure () -> Store
  ) {
    self.init(entry)
    guard entry.changed, CommandCoding.mutation(in: data, at: offset) == nil,
      case .events(let events, _) = store().events(
        after: Revision(entry.revision.rawValue - 1), limit: 1)
    else { return }
    fromHistory = events[...]
  }

  @inlinable public mutating func next() -> Mutation? {
    guard let mutation = CommandCoding.mutation(in: data, at: offset) else {
      guard let event = fromHistory.popFirst() else { return nil }
      return event.value.map { .put(event.key, $0) } ?? .delete(event.key)
    }
    offset += CommandCoding.stride
    return mutation
  }
}
