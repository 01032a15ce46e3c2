/// A 4-ary implicit heap of event keys; the payloads stay where they are.
///
/// Every index that its loops use is less than the number of keys, so they skip the bounds checks.
@frozen @usableFromInline struct KeyHeap: Sendable {
  @usableFromInline var keys = ContiguousArray<EventKey>()

  @inlinable init() {}

  @inlinable var first: EventKey? { keys.first }

  @inlinable @inline(__always) mutating func insert(_ key: EventKey) {
    keys.append(key)
    unsafe keys.withUnsafeMutableBufferPointer { heap in
      unsafe Self.siftUp(key, from: heap.count &- 1, in: heap)
    }
  }

  /// Removes the first key; the heap must not be empty.
  ///
  /// The hole moves down to a leaf along the smallest children, and the last key rises from there.
  /// That key is usually among the latest, so the only unpredictable branches are few.
  @inlinable @inline(__always) mutating func removeFirst() {
    let last = keys.removeLast()
    if keys.isEmpty { return }
    unsafe keys.withUnsafeMutableBufferPointer { heap in
      /// Returns the index of the earlier of two keys, without a branch.
      func earlier(_ a: Int, _ b: Int) -> Int {
        a &+ (b &- a) & (unsafe heap[b].precedes(heap[a]) ? -1 : 0)
      }
      var (hole, child) = (0, 1)
      while child &+ 3 < heap.count {
        let best = earlier(earlier(child, child &+ 1), earlier(child &+ 2, child &+ 3))
        unsafe heap[hole] = heap[best]
        (hole, child) = (best, 4 &* best &+ 1)
      }
      if child < heap.count {
        let end = heap.count &- 1
        let best = earlier(earlier(child, Swift.min(child &+ 1, end)), end)
        unsafe heap[hole] = heap[best]
        hole = best
      }
      unsafe Self.siftUp(last, from: hole, in: heap)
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
