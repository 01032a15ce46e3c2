/// Keeps a large, often changed value on the heap. A copy costs one reference count, and the value
/// is duplicated only when one of several copies changes.
@propertyWrapper @frozen @safe public struct CopyOnWrite<Value: Sendable>: Sendable {
  @usableFromInline @safe final class Box: @unchecked Sendable {
    // The run-time check is not needed: the value changes only through its sole owner, and the
    // compiler checks the accesses to that owner.
    @usableFromInline @exclusivity(unchecked) var value: Value

    @inlinable init(_ value: consuming Value) { unsafe self.value = value }
  }

  @usableFromInline var box: Box

  @inlinable public init(wrappedValue: Value) { box = Box(wrappedValue) }

  @inlinable public var wrappedValue: Value {
    @_transparent _read { yield unsafe box.value }
    @_transparent _modify {
      if !isKnownUniquelyReferenced(&box) { separate() }
      yield unsafe &box.value
    }
  }

  @inlinable @inline(never) mutating func separate() { box = Box(unsafe box.value) }
}
