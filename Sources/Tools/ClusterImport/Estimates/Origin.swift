/// How the importer came by a value, with its source or reason.
package enum Origin: Equatable, Sendable {
  /// The value stands in the input.
  case read(String)
  /// The value is calculated from the input.
  case estimated(String)
  /// The input says nothing about the value.
  case assumed(String)

  /// "read", "estimated" or "assumed", and the source or reason.
  package var words: (kind: String, detail: String) {
    switch self {
    case .read(let detail): ("read", detail)
    case .estimated(let detail): ("estimated", detail)
    case .assumed(let detail): ("assumed", detail)
    }
  }

  var isAssumed: Bool { if case .assumed = self { true } else { false } }
}
