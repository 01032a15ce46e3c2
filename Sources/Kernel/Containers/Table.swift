/// A list whose elements are looked at where they lie.
///
/// `Array` hands out copies where the compiler does not optimise, and to copy a whole member costs
/// more than the look at it.
@frozen public struct Table<Element> {
  @usableFromInline var elements = ContiguousArray<Element>()

  @inlinable public init() {}

  @inlinable public mutating func append(_ element: consuming Element) { elements.append(element) }
}

extension Table: RandomAccessCollection {
  @inlinable public var startIndex: Int { 0 }
  @inlinable public var endIndex: Int { elements.count }

  @inlinable public subscript(position: Int) -> Element {
    // On macOS, a debug program that uses `Span` does not launch if Swift 6.2.0 built it
    // (swift-package-manager issue 9163). A shared accessor would allocate for each read.
    _read {
      #if os(macOS) && !compiler(>=6.2.1)
        yield elements[position]
      #else
        yield elements.span[position]
      #endif
    }
    @_transparent _modify { yield &elements[position] }
  }
}

extension Table: Sendable where Element: Sendable {}
