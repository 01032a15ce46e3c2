import FedsimResults
import FedsimScorecards
import FedsimText

/// A sentence of a verdict.
struct VerdictLine {
  /// When a short verdict has the sentence.
  enum Need {
    /// Always, with its cause or at least without.
    case requiredWithCause, required
    /// If there is room. One that is wanted goes before the details of others.
    case wanted, optional
    /// If there is room and no earlier sentence has its cause, because a row shows the rest.
    case onlyWithNewCause
  }

  /// How much a sentence says, from the least.
  enum Form: Int, CaseIterable { case bare, withCause, detailed }

  /// The row that it is about; nil if it is about none.
  let row: ScoreRow?
  let reason: Reason?
  /// The clients whose figures it compares; nil if it compares none, or those of all regions.
  let place: Labels?
  /// The text of each form, and the form in which the sentence is shown.
  private var texts: [String]
  fileprivate var form: Form = .detailed
  /// The indexes of the designs that it is about.
  var designs: [Int] = [0]
  var need: Need = .onlyWithNewCause
  var isUnended: Bool = false
  /// Whether it is a finding that no row shows, such as one about the request of a step.
  var isBeyondRows: Bool = false
  /// The short sentence on the winner with which it begins; empty if it has none.
  private(set) var conclusion: String = ""

  init(_ row: ScoreRow?, _ claim: Statement.Claim, opening: String = "", after: Reason? = nil) {
    (self.row, reason, place) = (row, claim.reason, claim.place)
    func sentence(_ clause: String, _ reason: String?) -> String {
      Self.sentence(of: opening + clause + (reason.map { claim.link + $0 } ?? ""))
    }
    texts = [
      sentence(claim.clause, nil), sentence(claim.clause, claim.reason?.brief),
      sentence(claim.detailedClause ?? claim.clause, claim.reason?.detailed(after: after)),
    ]
  }

  /// Creates a finding from a clause or a whole sentence.
  init(_ text: String) {
    self.init(nil, .init(clause: String(text.dropLast(text.last == "." ? 1 : 0)), reason: nil))
    need = .optional
  }

  /// Returns this finding as the reason for the clause `conclusion`, which becomes a sentence.
  func after(conclusion: String) -> VerdictLine {
    var line = self
    line.conclusion = Self.sentence(of: conclusion)
    line.texts = texts.map { "\(line.conclusion) \($0)" }
    return line
  }

  private static func sentence(of clause: String) -> String {
    // A name such as "rtt=5ms" keeps its case.
    let isName = clause.prefix { $0 != " " }.contains { $0 == "=" || $0.isNumber }
    return (isName ? clause : clause.capitalizedFirst) + "."
  }

  /// Whether even the shortest verdict has it.
  var isRequired: Bool { isUnended || need == .required || need == .requiredWithCause }

  /// The cause that it gives; nil if it gives none.
  var cause: Reason.Identity? { reason?.identity }

  var text: String { texts[form.rawValue] }
  var brief: String { texts[Form.withCause.rawValue] }
  var bare: String { texts[Form.bare.rawValue] }

  fileprivate func wordCount(as form: Form?) -> Int {
    form.map { texts[$0.rawValue].split(separator: " ").count } ?? 0
  }
}

/// The verdict of a report.
struct Conclusion {
  static let maxWords: Int = 65
  private static let maxWordsOfParagraph: Int = 80

  /// The sentences that come before any result, such as that the command was interrupted.
  var alerts: [String]
  var findings: [VerdictLine]
  /// The causes that the findings do not give.
  var causes: [String] = []
  var context: [String] = []

  /// The sentences without settings and further causes, as JSON has them.
  var sentences: [String] { alerts + findings.map(\.brief) + context }

  /// The most important sentence, and those that follow it as a list.
  var lead: String { lines[0] }
  var items: [String] { lines.dropFirst() + causes }

  private var lines: [String] { alerts + findings.map(\.text) }

  /// The list and the paragraph that follow the lead.
  var details: [ReportBlock] {
    (items.isEmpty ? [] : [.list(items)]) + ReportBlock.paragraphs([context.joined(separator: " ")])
  }

  var blocks: [ReportBlock] { [.emphasized(lead)] + details }

  /// Returns the blocks for a first screen. The verdict of a comparison is one argument, so it is
  /// one paragraph with its conclusion in bold, unless it is too long to read that way. A list of
  /// `waits` takes the place of the first finding's cause.
  func briefBlocks(in frame: ReportFrame, waits: [ReportBlock]) -> [ReportBlock] {
    guard waits.isEmpty else { return [.emphasized(findings[0].bare)] + waits + details }
    let words = findings.reduce(0) { $0 + $1.wordCount(as: $1.form) }
    guard alerts.isEmpty, let conclusion = findings.first?.conclusion, !conclusion.isEmpty,
      words <= Self.maxWordsOfParagraph
    else { return blocks }
    var bold = conclusion.count
    let paragraph = lines.joined(separator: " ").wrapped(to: frame.width).map { text in
      let count = max(0, bold)
      bold -= text.count + 1
      return Line([Span(String(text.prefix(count)), .title), Span(String(text.dropFirst(count)))])
    }
    return [.lines(paragraph)]
  }

  /// Returns those of `all` that say more than a row of the table, in at most `maxWords` words.
  /// Only what is required can take more: the first sentence and each harm that has not ended with
  /// their causes, the users' downtime, and the prices.
  static func abridging(_ all: [VerdictLine]) -> [VerdictLine] {
    let findings = withoutRepetitions(all)
    var forms: [VerdictLine.Form?] = findings.enumerated().map { index, finding in
      if index == 0 || finding.isUnended || finding.need == .requiredWithCause { return .withCause }
      return finding.need == .required ? .bare : nil
    }
    func lengthen(_ index: Int, to form: VerdictLine.Form) {
      var longer = forms
      longer[index] = form
      let words = zip(findings, longer).reduce(0) { $0 + $1.0.wordCount(as: $1.1) }
      let isLonger = forms[index].map { $0.rawValue < form.rawValue } ?? true
      if isLonger, words <= maxWords { forms = longer }
    }
    let preferred = findings.indices.filter { [.wanted, .required].contains(findings[$0].need) }
    for index in preferred { lengthen(index, to: .bare) }
    for index in preferred { lengthen(index, to: .withCause) }
    for index in findings.indices {
      lengthen(index, to: .withCause)
      lengthen(index, to: .detailed)
    }
    return zip(findings, forms).compactMap { finding, form in
      guard let form else { return nil }
      var shortened = finding
      shortened.form = form
      return shortened
    }
  }

  /// Returns the first finding, and the others that are needed for more than a known cause.
  private static func withoutRepetitions(_ all: [VerdictLine]) -> [VerdictLine] {
    var known: Set<Reason.Identity?> = [nil]
    return all.enumerated().filter { index, finding in
      known.insert(finding.cause).inserted || index == 0 || finding.need != .onlyWithNewCause
    }.map(\.element)
  }
}
