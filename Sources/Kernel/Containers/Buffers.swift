// Operations on arrays that are reused as buffers and usually hold only a few elements.

extension Array {
  /// Removes all elements and keeps the capacity.
  @inlinable @inline(__always) package mutating func empty() {
    if count > 8 { return removeAll(keepingCapacity: true) }
    while count > 0 { removeLast() }
  }

  /// Passes each element to `body` in order, and leaves the array empty with its capacity. The
  /// elements are moved, so their reference counts do not change.
  @inlinable @inline(__always) package mutating func drain(_ body: (consuming Element) -> Void) {
    // `Array.reverse` would copy the elements.
    if count > 1 { unsafe withUnsafeMutableBufferPointer { unsafe $0.reverse() } }
    while count > 0 { body(removeLast()) }
  }
}
