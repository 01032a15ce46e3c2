extension Array {
  /// Returns the value that `property` has for all elements; nil if they differ or there are none.
  package func common<Value: Equatable>(_ property: (Element) -> Value) -> Value? {
    first.map(property).flatMap { value in allSatisfy { property($0) == value } ? value : nil }
  }
}

extension Array where Element: Equatable {
  /// The elements in their order, without repetitions.
  package var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}

extension [Int64] {
  /// The range from the lowest to the highest value; nil if there are no values.
  package var range: ClosedRange<Int64>? {
    self.min().flatMap { low in self.max().map { low...$0 } }
  }
}

extension [String] {
  /// The texts in their order, without repetitions. O(n), because each fault can have its own.
  package var distinct: [String] {
    var seen: Set<String> = []
    return filter { seen.insert($0).inserted }
  }
}
