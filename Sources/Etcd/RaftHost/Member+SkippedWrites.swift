import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

// One small log entry can stand for many equal writes that a run has skipped. It gives every member
// the revisions and the database that those writes would have left.
extension Member {
  private static let countSize: Int = 4

  /// Proposes an entry that applies `mutation` `count` times. It gets no response.
  public mutating func proposeSkipped(
    _ mutation: Mutation, count: Int, at now: SimTime, books: inout GroupBooks,
    output: inout MemberOutput
  ) {
    precondition(count > 0, "an entry must stand for at least one write")
    var data = EntryHead.encode(
      .skipped, server: id, incarnation: incarnation,
      capacity: Self.countSize + CommandCoding.stride)
    data.append(word: UInt64(count), count: Self.countSize)
    CommandCoding.append(mutation, to: &data)
    submit(Entry(data: data), request: .none, at: now, books: &books, output: &output)
  }

  /// Applies an entry that `proposeSkipped` has made.
  @inline(never) mutating func applySkipped(_ entry: Entry, output: inout MemberOutput) {
    let count = entry.data.word(at: EntryHead.size, count: Self.countSize)
    for _ in 0..<count {
      _ = store.apply(encoded: entry.data, from: EntryHead.size + Self.countSize)
    }
    skippedEntries.sinceSaved += count - 1
    skippedEntries.sinceBase += count - 1
    output.applied.append(
      MemberOutput.AppliedEntry(
        index: entry.index, digest: entry.digest, data: [], changed: false, revision: store.revision
      ))
  }
}
