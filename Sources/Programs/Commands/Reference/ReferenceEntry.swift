import FedsimDocuments
import FedsimText

/// The description of one scenario key, metric, diagnostic code, invariant or chart. `fedsim
/// explain` prints it, and the reference pages of the manual are generated from it.
struct ReferenceEntry: Sendable {
  enum Kind: String, Sendable {
    case key = "KEY"
    case variant = "VALUE"
    case metric = "METRIC"
    case diagnostic = "CODE"
    case invariant = "INVARIANT"
    case chart = "CHART"
  }

  let kind: Kind
  /// For a key, its path without indexes: "groups.electionTimeout".
  let name: String
  /// Other names that are accepted for it.
  var aliases: [String] = []
  let summary: String
  /// Properties such as its type and default, in the order in which they are shown.
  var facts: [(title: String, text: String)] = []
  /// The names and summaries of the keys below it, or of the values that it can take.
  var children: [(name: String, summary: String)] = []

  subscript(fact title: String) -> String { facts.first { $0.title == title }?.text ?? "" }

  func text(width: Int) -> String {
    let all =
      [(kind.rawValue, name)] + facts + [("Also accepted", aliases.joined(separator: ", "))]
    let head = all.filter { !$0.1.isEmpty }.map { ["\($0.0.uppercased()):", $0.1] }
    return ReportTable.list(head, in: width) + "\n"
      + summary.folded(to: width).map { $0 + "\n" }.joined()
      + (children.isEmpty
        ? "" : "\n" + ReportTable.list(children.map { ["  \($0)", $1] }, in: width))
  }
}
