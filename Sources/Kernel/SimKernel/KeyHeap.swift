/// A 4-ary implicit heap of event keys; the payloads stay where they are.
///
/// Most events schedule another. Taking the first key therefore leaves the root empty, so that the
/// next insertion can fill it with one pass through the heap instead of two.
///
/// Every index that its loops use is less than the number of keys, so they skip the bounds checks.
@frozen @usableFromInline struct KeyHeap: Sendable {
  @usableFromInline var keys = ContiguousArray<EventKey>()
  /// Whether the key at the root has been taken.
  @usableFromInline var isRootEmpty: Bool = false

  @inlinable init() {}

  @inlinable @inline(__always) mutating func insert(_ key: EventKey) {
    if isRootEmpty { return fillRoot(with: key) }
    keys.append(key)
    unsafe keys.withUnsafeMutableBufferPointer { heap in
      unsafe Self.siftUp(key, from: heap.count &- 1, in: heap)
    }
  }

  /// Removes and returns the first key, unless its time is after `limit`.
  @inlinable @inline(__always) mutating func popFirst(by limit: Int64) -> EventKey? {
    if isRootEmpty {
      let last = keys.removeLast()
      if keys.isEmpty { isRootEmpty = false } else { fillRoot(with: last) }
    }
    guard let first = keys.first, first.time <= limit else { return nil }
    isRootEmpty = true
    return first
  }

  /// Moves the empty place down along the earliest children, until `key` belongs there.
  @inlinable @inline(__always) mutating func fillRoot(with key: EventKey) {
    isRootEmpty = false
    unsafe keys.withUnsafeMutableBufferPointer { heap in
      /// Returns the index of the earlier of two keys, without a branch.
      func earlier(_ a: Int, _ b: Int) -> Int {
        a &+ (b &- a) & (unsafe heap[b].precedes(heap[a]) ? -1 : 0)
      }
      var (hole, child) = (0, 1)
      while child < heap.count {
        let end = heap.count &- 1
        let best =
          child &+ 3 <= end
          ? earlier(earlier(child, child &+ 1), earlier(child &+ 2, child &+ 3))
          : earlier(earlier(child, Swift.min(child &+ 1, end)), end)
        if unsafe key.precedes(heap[best]) { break }
        unsafe heap[hole] = heap[best]
        (hole, child) = (best, 4 &* best &+ 1)
      }
      unsafe heap[hole] = key
    }
  }

  /// Puts `key` at `index`, or above it if it precedes the keys there.
  @inlinable @inline(__always) static func siftUp(
    _ key: EventKey, from index: Int, in heap: UnsafeMutableBufferPointer<EventKey>
  ) {
    var hole = index
    while hole > 0 {
      let parent = (hole &- 1) >> 2
      guard unsafe key.precedes(heap[parent]) else { break }
      unsafe heap[hole] = heap[parent]
      hole = parent
    }
    unsafe heap[hole] = key
  }
}
