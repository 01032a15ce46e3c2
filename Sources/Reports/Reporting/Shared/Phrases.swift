import FedsimText

/// Returns the letter that identifies the scenario, layout or curve with this index.
func letter(_ index: Int) -> String { String(Array("ABCDEFGHIJKLMNOP")[index % 16]) }

/// Returns a count with its noun: "1 lease", "2,000 leases".
package func counted(_ count: some BinaryInteger, _ noun: String) -> String {
  "\(Int64(count).grouped) \(noun)\(count == 1 ? "" : "s")"
}

extension String {
  package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
  var uncapitalizedFirst: String { prefix(1).lowercased() + dropFirst() }
}

extension [String] {
  /// The width of the widest text, in terminal columns.
  package var width: Int { map(\.columns).max() ?? 0 }

  /// These paragraphs with the first sentence as a paragraph of its own.
  package var withLeadSentence: [String] {
    guard let first, let stop = first.firstRange(of: ". ") else { return self }
    return [String(first[...stop.lowerBound]), String(first[stop.upperBound...])] + dropFirst()
  }
}

extension [String?] {
  /// Returns each distinct text, with the `names` of the elements that have it.
  func grouped(by names: [String]) -> [(text: String, names: [String])] {
    compactMap(\.self).distinct.map { text in
      (text, zip(self, names).filter { $0.0 == text }.map(\.1))
    }
  }

  /// Each distinct text, with the letters of a plan's designs that have it.
  var groupedByText: [(text: String, letters: [String])] {
    grouped(by: indices.map(letter)).map { ($0, $1) }
  }

  /// An English list of each scenario's text: "3 s in A and B and 5 s in C".
  package var listedByScenario: String { groupedByText.map { "\($0) in \($1.listed)" }.listed }
}

extension Array {
  /// Returns the value that `property` has for all elements; nil if they differ or there are none.
  func common<Value: Equatable>(_ property: (Element) -> Value) -> Value? {
    first.map(property).flatMap { value in allSatisfy { property($0) == value } ? value : nil }
  }
}

extension Array where Element: Equatable {
  /// The elements in their order, without repetitions.
  package var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}

extension [String] {
  /// The texts in their order, without repetitions. O(n), because each fault can have its own.
  package var distinct: [String] {
    var seen: Set<String> = []
    return filter { seen.insert($0).inserted }
  }
}

extension [Int64] {
  /// The range from the lowest to the highest value; nil if there are no values.
  package var range: ClosedRange<Int64>? {
    self.min().flatMap { low in self.max().map { low...$0 } }
  }
}

/// Returns `part` as parts per million of `whole`, which counts as 1 if it is less.
func partsPerMillion(_ part: Int64, of whole: Int64) -> Int64 {
  Int64(clamping: Int128(part) * 1_000_000 / Int128(max(1, whole)))
}
