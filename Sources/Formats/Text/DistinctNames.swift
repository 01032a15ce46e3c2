extension Array {
  /// Returns the elements with a number added to each name that an earlier one has: "eu", "eu-2".
  /// Names that differ only in their control characters count as the same, as they look alike.
  package func withDistinctNames(_ name: WritableKeyPath<Element, String>) -> [Element] {
    var taken: Set<String> = []
    return map { original in
      var (element, number) = (original, 1)
      while !taken.insert(terminalSafe(element[keyPath: name])).inserted {
        number += 1
        element[keyPath: name] = "\(original[keyPath: name])-\(number)"
      }
      return element
    }
  }
}
