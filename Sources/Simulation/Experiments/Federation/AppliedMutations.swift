import KeyValue
import RaftHost

/// The mutations of one applied log entry, in order; empty if the entry changed nothing.
struct AppliedMutations: Sequence, IteratorProtocol {
  private let data: [UInt8]
  private var offset = Member.mutationOffset

  init(data: [UInt8]) { self.data = data }
  init(_ entry: MemberOutput.AppliedEntry) { data = entry.changed ? entry.data : [] }

  mutating func next() -> Mutation? {
    guard let mutation = CommandCoding.mutation(in: data, at: offset) else { return nil }
    offset += CommandCoding.stride
    return mutation
  }
}
