import KeyValue
import RaftHost

/// The changes of keys that one entry made, in their order; none where it had no effect.
struct AppliedMutations: Sequence, IteratorProtocol {
  private let data: [UInt8]
  private var offset = Member.mutationOffset

  init(_ entry: MemberOutput.AppliedEntry) { data = entry.changed ? entry.data : [] }

  mutating func next() -> Mutation? {
    guard let mutation = CommandCoding.mutation(in: data, at: offset) else { return nil }
    offset += CommandCoding.stride
    return mutation
  }
}
