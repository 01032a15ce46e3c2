/// Keeps a large, rarely changed value on the heap, so that the struct that holds it stays narrow.
///
/// The compiler generates code to copy every field of a struct, and does so again for each struct
/// that contains it. Narrow structs are therefore faster both to copy and to compile.
@propertyWrapper @frozen public struct Indirect<Value: Sendable>: Sendable {
  @usableFromInline final class Box: Sendable {
    @usableFromInline let value: Value

    @inlinable init(_ value: consuming Value) { self.value = value }
  }

  @usableFromInline var box: Box

  @inlinable public init(wrappedValue: Value) { box = Box(wrappedValue) }

  /// The value. Every change allocates.
  @inlinable public var wrappedValue: Value {
    @_transparent _read { yield box.value }
    set { box = Box(newValue) }
  }
}

extension Indirect: Equatable where Value: Equatable {
  public static func == (a: Self, b: Self) -> Bool { a.wrappedValue == b.wrappedValue }
}

extension Indirect: CustomDebugStringConvertible {
  public var debugDescription: String { String(reflecting: wrappedValue) }
}
