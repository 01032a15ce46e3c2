extension Sequence {
  /// Returns the same as `sorted(by:)`.
  ///
  /// The optimizer compiles the standard library's sort again for each call site, which takes about
  /// a quarter of a second. All calls of this function share one sort.
  @inlinable package func ordered(by precedes: (Element, Element) -> Bool) -> [Element] {
    let elements = Array(self)
    guard elements.count > 1 else { return elements }
    return sortedIndexes(below: elements.count) { precedes(elements[$0], elements[$1]) }
      .map { elements[$0] }
  }

  /// Returns the same as `sorted()`.
  @inlinable package func ordered() -> [Element] where Element: Comparable { ordered(by: <) }
}

extension Array {
  /// Returns the index of the first element for which `isReached` holds, or else `endIndex`. It
  /// must hold for all later elements too. O(log n).
  @inlinable package func partitionIndex(where isReached: (Element) -> Bool) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if isReached(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}

@usableFromInline @inline(never)
func sortedIndexes(below count: Int, by precedes: (Int, Int) -> Bool) -> [Int] {
  (0..<count).sorted(by: precedes)
}

extension [Int] {
  /// Does the same as `sort()`. All callers share this one copy of it.
  @inline(never) package mutating func sortNumbers() { sort() }
}
