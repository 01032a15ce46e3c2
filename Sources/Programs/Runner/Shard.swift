/// One of `count` parts into which the runs of a command are divided.
package struct Shard: Sendable, Hashable, CustomStringConvertible {
  /// The number of this shard, counted from 0.
  package let index: Int
  package let count: Int

  /// The only shard of work that is not divided.
  package static let whole: Shard = Shard(index: 0, count: 1)

  package init(index: Int, count: Int) {
    precondition(0 <= index && index < count, "shard \(index)/\(count)")
    (self.index, self.count) = (index, count)
  }

  /// Returns whether the run at `position` in a command's list belongs to this shard. Positions are
  /// dealt in turn, so the sizes of two shards differ by at most one.
  package func owns(_ position: Int) -> Bool { position % count == index }

  package var description: String { "\(index)/\(count)" }
}
