import FedsimContainers
import FedsimText

/// Returns the letter that identifies the scenario, layout or curve with this index.
package func letter(_ index: Int) -> String { String(Array("ABCDEFGHIJKLMNOP")[index % 16]) }

/// Returns a count with its noun: "1 lease", "2,000 leases".
package func counted(_ count: some BinaryInteger, _ noun: String) -> String {
  "\(Int64(count).grouped) \(noun)\(count == 1 ? "" : "s")"
}

extension String {
  package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
  package var uncapitalizedFirst: String { prefix(1).lowercased() + dropFirst() }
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
  package func grouped(by names: [String]) -> [(text: String, names: [String])] {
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
