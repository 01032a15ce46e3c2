/// A first-in, first-out queue whose elements keep their position, counted from the first ever.
@frozen @usableFromInline package struct FIFOQueue<Element: Sendable>: Sendable {
  @usableFromInline var elements: ContiguousArray<Element> = []
  @usableFromInline var head: Int = 0
  /// The position of `elements[0]`.
  @usableFromInline var offset: Int = 0

  @inlinable package init() {}

  @inlinable package var count: Int { elements.count - head }
  @inlinable package var isEmpty: Bool { count == 0 }
  @inlinable package var first: Element? { isEmpty ? nil : elements[head] }
  /// The position of the first element, and the one that the next element will have.
  @inlinable package var startPosition: Int { offset + head }
  @inlinable package var endPosition: Int { offset + elements.count }

  /// Accesses the element at `position`, which must still be in the queue.
  @inlinable package subscript(position: Int) -> Element {
    @inline(__always) get { elements[position - offset] }
    @inline(__always) _modify { yield &elements[position - offset] }
  }

  @inlinable @inline(__always) package mutating func append(_ element: Element) {
    elements.append(element)
  }

  @inlinable @inline(__always) package mutating func popFirst() -> Element? {
    guard let element = first else { return nil }
    head += 1
    if head >= 8, head * 2 >= elements.count { compact() }
    return element
  }

  /// Removes all elements, and returns them.
  @inlinable package mutating func removeAll() -> [Element] {
    defer { (elements, head, offset) = ([], 0, endPosition) }
    return Array(elements[head...])
  }

  @inlinable mutating func compact() {
    elements.removeFirst(head)
    (offset, head) = (offset + head, 0)
  }
}
