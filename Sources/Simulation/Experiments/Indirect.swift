/// Stores a large value that rarely changes on the heap. The structs that hold one stay small,
/// which keeps short the code that the compiler generates to copy them.
@propertyWrapper struct Indirect<Value: Sendable>: Sendable {
  private final class Box: Sendable {
    let value: Value

    init(_ value: Value) { self.value = value }
  }

  private var box: Box

  init(wrappedValue: Value) { box = Box(wrappedValue) }

  var wrappedValue: Value {
    _read { yield box.value }
    set { box = Box(newValue) }
  }
}
