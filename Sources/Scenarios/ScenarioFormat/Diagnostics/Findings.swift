import FedsimJSON

/// A diagnostic before its place is worked out.
struct UnlocatedDiagnostic {
  var code: DiagnosticCode
  var message: String
  var span: SourceSpan
  var label = ""
  var related: [(span: SourceSpan, label: String)] = []
  var note = ""
  var help = ""
}

/// Collects findings in any order and gives them back as diagnostics in order of place.
struct Findings {
  /// Errors shown of one file.
  static let errorLimit = 20
  /// Findings kept at most, so that hostile input stays cheap.
  private static let capacity = 2_000

  private(set) var all: [UnlocatedDiagnostic] = []
  private(set) var errorCount = 0
  /// The notation of the file, in which a help gives the text to paste.
  var syntax: ScenarioSyntax = .json
  /// The code, position and message of each finding that has been added. Never iterated.
  private var identities: Set<String> = []

  /// Whether further findings are dropped, so that the work of describing one can be skipped.
  var isFull: Bool { all.count >= Self.capacity }

  mutating func add(_ finding: UnlocatedDiagnostic) {
    // One shorthand may give many links or groups, each with the same mistake.
    guard !isFull, identities.insert(finding.identity).inserted else { return }
    all.append(finding)
    if finding.code.severity == .error { errorCount += 1 }
  }

  mutating func add(
    _ code: DiagnosticCode, _ message: String, at span: SourceSpan, label: String = "",
    related: [(span: SourceSpan, label: String)] = [], note: String = "", help: String = ""
  ) {
    add(
      UnlocatedDiagnostic(
        code: code, message: message, span: span, label: label, related: related, note: note,
        help: help))
  }

  mutating func dropWarnings(from index: Int) {
    identities.subtract(all[index...].filter { $0.code.severity != .error }.map(\.identity))
    all[index...].removeAll { $0.code.severity != .error }
  }

  /// Whether an error stands inside `span`.
  func hasError(inside span: SourceSpan) -> Bool {
    all.contains { finding in
      finding.code.severity == .error && finding.span.origin == span.origin
        && span.start <= finding.span.start && finding.span.end <= span.end
    }
  }

  /// Adds advice unless advice of its kind stands there already, whatever its words.
  mutating func addOnce(
    _ code: DiagnosticCode, _ message: String, at span: SourceSpan, label: String = "",
    note: String = "", help: String = ""
  ) {
    if all.contains(where: { $0.code == code && $0.span == span }) { return }
    add(code, message, at: span, label: label, note: note, help: help)
  }

  /// Labels each error about a key or a value of the file `bytes` that holds a no-break space,
  /// which looks like an ordinary one.
  mutating func nameNoBreakSpaces(in bytes: [UInt8]) {
    for (index, finding) in all.enumerated()
    where finding.code.severity == .error && finding.span.origin == .file && finding.label.isEmpty {
      let text = bytes.prefix(finding.span.end).dropFirst(finding.span.start)
      guard (3...200).contains(text.count), text.contains([0xC2, 0xA0]) else { continue }
      all[index].label = "this has a no-break space (U+00A0)"
    }
  }

  /// Drops warnings that the author of a scenario means to have.
  mutating func accept(_ codes: [DiagnosticCode]) {
    all.removeAll { $0.code.severity == .warning && codes.contains($0.code) }
  }

  /// The diagnostics in order of place, cut after the first `errorLimit` errors.
  func diagnostics(in texts: [SourceSpan.Origin: SourceText]) -> [Diagnostic] {
    let ordered = all.enumerated().sorted { a, b in
      let (x, y) = (a.element.span, b.element.span)
      if x.origin != y.origin { return x.origin.rank < y.origin.rank }
      return x.start != y.start ? x.start < y.start : a.offset < b.offset
    }
    var result: [Diagnostic] = []
    var errors = 0
    for (_, finding) in ordered {
      if finding.code.severity == .error { errors += 1 }
      if errors > Self.errorLimit { break }
      result.append(finding.diagnostic(in: texts))
    }
    return result
  }
}

extension UnlocatedDiagnostic {
  fileprivate var identity: String {
    "\(code.rawValue) \(span.origin.rank) \(span.start) \(span.end) \(message)"
  }

  func diagnostic(in texts: [SourceSpan.Origin: SourceText]) -> Diagnostic {
    func place(_ span: SourceSpan) -> Diagnostic.Place {
      let text = texts[span.origin] ?? SourceText(name: "", bytes: [])
      return text.place(from: span.start, to: span.end)
    }
    return Diagnostic(
      code: code, message: message, place: place(span), label: label,
      related: related.map { Diagnostic.Related(place: place($0.span), label: $0.label) },
      note: note, help: help)
  }
}
