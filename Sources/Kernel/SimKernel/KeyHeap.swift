/// A 4-ary implicit heap of event keys; the payloads stay where they are.
@frozen @usableFromInline struct KeyHeap: Sendable {
  @usableFromInline var keys = ContiguousArray<EventKey>()

  @inlinable init() {}

  @inlinable var first: EventKey? { keys.first }

  @inlinable mutating func insert(_ key: EventKey) {
    keys.append(key)
    var hole = keys.count &- 1
    while hole > 0 {
      let parent = (hole &- 1) >> 2
      guard key.precedes(keys[parent]) else { break }
      keys[hole] = keys[parent]
      hole = parent
    }
    keys[hole] = key
  }

  /// Removes the first key; the heap must not be empty.
  @inlinable mutating func removeFirst() -> EventKey {
    let (first, last) = (keys[0], keys.removeLast())
    // Every index below is less than `count`, so the bounds checks can be skipped.
    unsafe keys.withUnsafeMutableBufferPointer { heap in
      let count = heap.count
      guard count > 0 else { return }
      var (hole, child) = (0, 1)
      while child < count {
        var best = child
        var next = child &+ 1
        while next < Swift.min(child &+ 4, count) {
          if unsafe heap[next].precedes(heap[best]) { best = next }
          next &+= 1
        }
        guard unsafe heap[best].precedes(last) else { break }
        unsafe heap[hole] = heap[best]
        (hole, child) = (best, 4 &* best &+ 1)
      }
      unsafe heap[hole] = last
    }
    return first
  }
}
