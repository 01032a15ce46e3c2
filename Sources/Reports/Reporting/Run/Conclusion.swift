import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// A sentence of a verdict.
struct VerdictLine {
  /// When a short verdict has the sentence.
  enum Need {
    /// Before any other, in this order.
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
  /// The period of its figure; nil if it has none.
  let period: FaultPeriod?
  /// The clause of each form, and the form in which the sentence is shown.
  private let clauses: [String]
  fileprivate var form: Form = .detailed
  /// The indexes of the designs that it is about.
  var designs: [Int] = [0]
  var need: Need = .onlyWithNewCause
  var isUnended: Bool = false
  /// Whether it is a finding that no row shows, such as one about the request of a step.
  var isBeyondRows: Bool = false
  /// Whether it says what a winner gives up, or gives a figure of designs that have no winner.
  var isPrice: Bool = false
  var isOfTie: Bool = false
  /// The short sentence on the winner with which it begins; empty if it has none.
  private(set) var conclusion: String = ""
  /// Whether a colon joins it to that conclusion, so that both are one sentence.
  fileprivate var isJoined: Bool = false

  init(_ row: ScoreRow?, _ claim: Statement.Claim, opening: String = "", after: Reason? = nil) {
    (self.row, reason, period) = (row, claim.reason, claim.period)
    func clause(_ statement: String, _ reason: String?) -> String {
      opening + statement + (reason.map { claim.link + $0 } ?? "")
    }
    let detailed = claim.reason?.detailed(after: after)
    let elsewhere = claim.elsewhere.map { "; \($0)" } ?? ""
    clauses = [
      clause(claim.clause, nil) + elsewhere, clause(claim.clause, claim.reason?.brief),
      clause(claim.detailedClause ?? claim.clause, detailed) + elsewhere,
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

  /// Whether it says what the verdict assumes or leaves out.
  var isCondition: Bool { row == nil && need == .required }

  var text: String { text(as: form) }
  var brief: String { text(as: .withCause) }
  var bare: String { text(as: .bare) }

  private func text(as form: Form) -> String {
    let clause = clauses[form.rawValue]
    if isJoined { return "\(conclusion.dropLast()): \(clause)." }
    return (conclusion.isEmpty ? "" : conclusion + " ") + Self.sentence(of: clause)
  }

  fileprivate func wordCount(as form: Form?) -> Int {
    form.map { text(as: $0).split(separator: " ").count } ?? 0
  }
}

/// The verdict of a report.
struct Conclusion {
  /// The most sentences of a short verdict, apart from its conditions and unended harms.
  static let maxSentences: Int = 3
  /// The length beyond which it gets no further sentence that is not required, and no details.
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

  /// The alerts and the first finding, with the conditions on which that finding rests.
  var opening: [ReportBlock] {
    let kept = findings.prefix(1) + findings.dropFirst().filter(\.isCondition)
    return Conclusion(alerts: alerts, findings: Array(kept)).blocks
  }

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

  /// Returns the findings of a short verdict: every condition and unended harm, and the most
  /// important `maxSentences` of the others. Each has its cause, except perhaps a price.
  static func abridging(_ all: [VerdictLine]) -> [VerdictLine] {
    let findings = withoutRepetitions(all)
    let counted = findings.indices.filter {
      $0 == 0 || !findings[$0].isUnended && !findings[$0].isCondition
    }
    var forms: [VerdictLine.Form?] = findings.indices.map {
      counted.contains($0) ? nil : .withCause
    }
    func lengthen(_ index: Int, to form: VerdictLine.Form, isRequired: Bool = false) {
      var longer = forms
      longer[index] = form
      let words = zip(findings, longer).reduce(0) { $0 + $1.0.wordCount(as: $1.1) }
      let sentences = counted.count { longer[$0] != nil }
      let isLonger = forms[index].map { $0.rawValue < form.rawValue } ?? true
      if isLonger, sentences <= maxSentences, isRequired || words <= maxWords { forms = longer }
    }
    let preferred = byImportance(counted, among: findings)
    for index in preferred {
      let (finding, isRequired) = (findings[index], index == 0 || findings[index].isRequired)
      lengthen(index, to: finding.isPrice ? .bare : .withCause, isRequired: isRequired)
    }
    for index in preferred where forms[index] != nil { lengthen(index, to: .withCause) }
    // The details of a sentence, which name its key, go before a later one that is optional.
    for index in findings.indices {
      lengthen(index, to: .withCause)
      lengthen(index, to: .detailed)
    }
    let isFull = counted.count { forms[$0] != nil } == maxSentences
    return zip(findings, forms).compactMap { finding, form in
      guard let form else { return nil }
      var shortened = finding
      (shortened.form, shortened.isJoined) = (form, isFull && !finding.conclusion.isEmpty)
      return shortened
    }
  }

  /// Returns the `indexes` of the first finding, the first price, and the others that are wanted.
  private static func byImportance(_ indexes: [Int], among findings: [VerdictLine]) -> [Int] {
    let prices = indexes.filter { findings[$0].isPrice && findings[$0].isRequired }
    func having(_ need: VerdictLine.Need) -> [Int] { indexes.filter { findings[$0].need == need } }
    let first: [Int] = Array(indexes.prefix(1)) + prices.prefix(1) + having(.requiredWithCause)
    return (first + prices + having(.required) + having(.wanted)).distinct
  }

  /// Returns the findings that say more than the figures on the screen: those with a cause, and
  /// those that weigh or qualify the figures.
  private static func withoutRepetitions(_ all: [VerdictLine]) -> [VerdictLine] {
    var known: Set<Reason.Identity?> = [nil]
    return all.enumerated().compactMap { index, finding in
      let hasNewCause = known.insert(finding.cause).inserted
      let isOnlyFigure =
        finding.row != nil && finding.reason == nil && !finding.isPrice && !finding.isUnended
      if index == 0 {
        let isCell = isOnlyFigure && finding.isOfTie && finding.row?.measured != nil
        return isCell ? VerdictLine(finding.conclusion) : finding
      }
      let isNeeded = hasNewCause || finding.need != .onlyWithNewCause
      return isNeeded && !isOnlyFigure ? finding : nil
    }
  }
}
