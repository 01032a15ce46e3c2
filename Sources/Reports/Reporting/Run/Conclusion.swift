import FedsimScorecards

/// A sentence of a verdict.
struct VerdictLine {
  /// When a short verdict has the sentence. One that is wanted goes before the details of others.
  enum Need { case wanted, optional, onlyWithNewCause }

  /// The row that it is about; nil if it is about none.
  let row: ScoreRow?
  let reason: Reason?
  /// The sentence with its cause and setting, with only its cause, and with neither.
  fileprivate(set) var forms: [String]
  /// The indexes of the designs that it is about.
  var designs: [Int] = [0]
  var need: Need = .onlyWithNewCause
  var isUnended: Bool = false
  /// Whether it is about the request of a step, which no row shows.
  var isAboutStep: Bool = false

  init(_ row: ScoreRow?, _ claim: Statement.Claim, opening: String = "", after: Reason? = nil) {
    (self.row, reason) = (row, claim.reason)
    let clause = opening + claim.clause
    // A name such as "rtt=5ms" keeps its case.
    let isName = clause.prefix { $0 != " " }.contains { $0 == "=" || $0.isNumber }
    forms = [claim.reason?.detailed(after: after), claim.reason?.brief, nil].map {
      (isName ? clause : clause.capitalizedFirst) + ($0.map { claim.link + $0 } ?? "") + "."
    }
  }

  /// Creates a finding from a clause or a whole sentence.
  init(_ text: String) {
    self.init(nil, .init(clause: String(text.dropLast(text.last == "." ? 1 : 0)), reason: nil))
    need = .optional
  }

  var brief: String { forms[1] }
  fileprivate var lengths: [Int] { forms.map { $0.split(separator: " ").count } }
}

/// The verdict of a report.
struct Conclusion {
  static let maxWords: Int = 60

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

  private var lines: [String] { alerts + findings.map { $0.forms[0] } }

  /// The list and the paragraph that follow the lead.
  var details: [ReportBlock] {
    (items.isEmpty ? [] : [.list(items)]) + ReportBlock.paragraphs([context.joined(separator: " ")])
  }

  var blocks: [ReportBlock] { [.emphasized(lead)] + details }

  /// Returns those of `all` that say more than a row of the table, in at most `maxWords` words.
  /// Only the causes of several harms that have not ended can take more.
  static func abridging(_ all: [VerdictLine]) -> [VerdictLine] {
    var causes: Set<String?> = [nil]
    var rest = all.enumerated().filter { index, finding in
      let cause = finding.reason.map { $0.cause?.brief ?? $0.cause?.text ?? $0.brief }
      return causes.insert(cause).inserted || index == 0 || finding.need != .onlyWithNewCause
    }.map(\.element)[...]
    let mayExceed = rest.count(where: \.isUnended) > 1
    var (kept, words): ([VerdictLine], Int) = ([], 0)
    while var next = rest.popFirst() {
      let room = maxWords - words - rest.reduce(0) { $0 + ($1.isUnended ? $1.lengths[1] : 0) }
      let wanted = rest.filter { $0.need == .wanted && !$0.isUnended }.map(\.lengths)
      let isRequired = kept.isEmpty || next.isUnended || mayExceed && next.need == .wanted
      // The most words for each of the sentence's forms, which leave room for those that follow.
      let limits = [
        isRequired && mayExceed ? .max : room - wanted.reduce(0) { $0 + $1[1] },
        isRequired ? room : room - wanted.reduce(0) { $0 + $1[2] },
        isRequired ? .max : next.need == .wanted ? room - wanted.reduce(0) { $0 + $1[2] } : 0,
      ]
      guard let form = limits.indices.first(where: { next.lengths[$0] <= limits[$0] }) else {
        continue
      }
      words += next.lengths[form]
      next.forms[0] = next.forms[form]
      kept.append(next)
    }
    return kept
  }
}
