/// Storage whose elements keep their slot until they are taken out; freed slots are reused.
@frozen public struct Slab<Element> {
  @frozen @usableFromInline struct Entry {
    @usableFromInline var element: Element?
    @usableFromInline var generation: UInt32 = 0
    /// For a free slot, the one that was freed before it.
    @usableFromInline var nextFree: UInt32 = .max

    @inlinable init(_ element: consuming Element) { self.element = consume element }

    /// Stores `new`, and returns the next free slot.
    @inlinable @inline(__always) mutating func fill(with new: consuming Element) -> UInt32 {
      element = consume new
      return nextFree
    }

    /// Takes the element out, if there is one, and links the slot to the free slot `next`.
    @inlinable @inline(__always) mutating func empty(before next: UInt32) -> Element? {
      guard let taken = element.take() else { return nil }
      (generation, nextFree) = (generation &+ 1, next)
      return taken
    }
  }

  @usableFromInline var entries: ContiguousArray<Entry> = []
  /// The slot that was freed last; `.max` if none is free.
  @usableFromInline var firstFree: UInt32 = .max
  @usableFromInline var heldCount: Int = 0

  @inlinable public init() {}

  /// Elements held now.
  @inlinable public var count: Int { heldCount }

  /// Puts `element` in and returns its slot. O(1) amortised.
  @inlinable @inline(__always) public mutating func insert(_ element: consuming Element) -> UInt32 {
    heldCount &+= 1
    let slot = firstFree
    guard slot != .max else {
      entries.append(Entry(element))
      return UInt32(truncatingIfNeeded: entries.count - 1)
    }
    firstFree = entries[Int(slot)].fill(with: element)
    return slot
  }

  /// Returns the number of times that `slot` has been freed; a slot and its generation name one
  /// element for ever.
  @inlinable public func generation(of slot: UInt32) -> UInt32 { entries[Int(slot)].generation }

  /// Takes the element of `slot` out, or nil when the slot is empty. O(1).
  @inlinable @inline(__always) public mutating func remove(_ slot: UInt32) -> Element? {
    guard let element = entries[Int(slot)].empty(before: firstFree) else { return nil }
    (firstFree, heldCount) = (slot, heldCount &- 1)
    return element
  }

  /// The element of `slot`, in place; nil when the slot is empty.
  @inlinable public subscript(slot: UInt32) -> Element? {
    @_transparent _read {
      // `Table` explains this condition.
      #if os(macOS) && !compiler(>=6.2.1)
        yield entries[Int(slot)].element
      #else
        yield entries.span[Int(slot)].element
      #endif
    }
    @_transparent _modify { yield &entries[Int(slot)].element }
  }

  /// The element of `slot`, which must have one. On a hot path, this is faster than optional
  /// chaining, for which the compiler does not inline an accessor.
  @inlinable package subscript(filled slot: UInt32) -> Element {
    @_transparent _read { yield self[slot]! }
    @_transparent _modify { yield &entries[Int(slot)].element! }
  }
}

extension Slab: Sendable where Element: Sendable {}
extension Slab.Entry: Sendable where Element: Sendable {}
