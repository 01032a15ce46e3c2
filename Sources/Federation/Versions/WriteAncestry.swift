/// The ancestry of acknowledged writes, for counting lost updates exactly (invariant F3). It stands
/// outside the model: a merged version's vector does not tell what was lost.
public struct WriteAncestry: Sendable {
  /// An acknowledged write, numbered densely in order of acknowledgement.
  public struct WriteID: Equatable, Comparable, Sendable {
    public var index: Int
    public static func < (a: WriteID, b: WriteID) -> Bool { a.index < b.index }
  }

  /// The outcome of the acknowledged writes; the parts add up to their number.
  public struct Fates: Equatable, Sendable {
    /// Ancestors of what shows in the end, or shown.
    public var survived = 0
    /// Lost without a word.
    public var lostSilently = 0
    public var count: Int { survived + lostSilently }
  }

  private var parents: [Int] = []
  /// The place in `parents` at which the parents of each write begin; one entry more than writes.
  private var starts: [Int] = [0]

  public init() {}

  /// Writes acknowledged so far.
  public var count: Int { starts.count - 1 }

  /// Notes a write whose author had read `parents`, all noted before.
  public mutating func acknowledge(over parents: [WriteID]) -> WriteID {
    for parent in parents {
      precondition(parent.index < count, "write \(count) over the unknown write \(parent.index)")
      self.parents.append(parent.index)
    }
    starts.append(self.parents.count)
    return WriteID(index: count - 1)
  }

  /// The fates if `finals` is what shows in the end. O(writes + parents).
  public func fates(finals: [WriteID]) -> Fates {
    let lost = lost(finals: finals).count
    return Fates(survived: count - lost, lostSilently: lost)
  }

  /// The writes that are no ancestors of `finals`, ascending. O(writes + parents).
  public func lost(finals: [WriteID]) -> [WriteID] {
    var isAncestor = [Bool](repeating: false, count: count)
    for final in finals { isAncestor[final.index] = true }
    for write in stride(from: count - 1, through: 0, by: -1) where isAncestor[write] {
      for i in starts[write]..<starts[write + 1] { isAncestor[parents[i]] = true }
    }
    return isAncestor.indices.filter { !isAncestor[$0] }.map { WriteID(index: $0) }
  }
}
