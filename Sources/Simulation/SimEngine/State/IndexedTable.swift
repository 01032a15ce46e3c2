import FedsimFederation

/// An index from 0 with a type of its own, so that a member cannot be mistaken for a cluster.
public protocol TypedIndex: Hashable, Comparable, Sendable {
  init(_ number: Int)
  var number: Int { get }
}

extension TypedIndex {
  @inlinable public static func < (a: Self, b: Self) -> Bool { a.number < b.number }
}

/// The index of a member among the members of all clusters.
public struct MemberIndex: TypedIndex, BitwiseCopyable {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }
}

extension ClusterID: TypedIndex {
  @inlinable public var number: Int { Int(index) }
}

/// An array that accepts only one type of index. Reading an element does not copy it.
public struct IndexedTable<Index: TypedIndex, Element>: Sequence {
  @usableFromInline var elements: ContiguousArray<Element>

  @inlinable public init() { elements = [] }

  @inlinable public init(_ elements: some Sequence<Element>) {
    self.elements = ContiguousArray(elements)
  }

  @inlinable public init(repeating element: Element, count: Int) {
    elements = ContiguousArray(repeating: element, count: count)
  }

  @inlinable public var count: Int { elements.count }
  @inlinable public var indices: [Index] { elements.indices.map { Index($0) } }

  @inlinable public func makeIterator() -> ContiguousArray<Element>.Iterator {
    elements.makeIterator()
  }

  @inlinable public subscript(index: Index) -> Element {
    @_transparent _read {
      // `Table` explains this condition.
      #if os(macOS) && !compiler(>=6.2.1)
        yield elements[index.number]
      #else
        yield elements.span[index.number]
      #endif
    }
    @_transparent _modify { yield &elements[index.number] }
  }

  @inlinable public mutating func append(_ element: consuming Element) { elements.append(element) }
}

extension IndexedTable: Sendable where Element: Sendable {}

extension ServiceID: TypedIndex {
  @inlinable public var number: Int { Int(index) }
}
