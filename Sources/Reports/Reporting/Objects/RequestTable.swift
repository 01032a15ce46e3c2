import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The requests of the steps that name objects or services, with their results in each scenario.
struct RequestTable {
  /// A request that one or more scenarios make.
  private struct Row {
    /// The request in words, and how many equal ones its scenario has made before.
    let text: String
    let repetition: Int
    let sent: Int64?
    var requests: [ObjectHistory.Request?]
  }

  private let runs: [ObjectRun]
  private var rows: [Row] = []

  init(_ runs: [ObjectRun]) {
    self.runs = runs
    let namesObjects = runs.flatMap { $0.run.historiesOfSteps.map(\.name) }.distinct.count > 1
    for (column, source) in runs.enumerated() {
      // The number of requests with each text so far. Never iterated.
      var counts: [String: Int] = [:]
      for (object, request) in source.requests {
        let text = source.text(of: request, on: namesObjects ? object : nil)
        let repetition = counts[text, default: 0]
        counts[text] = repetition + 1
        let known = rows.firstIndex { $0.text == text && $0.repetition == repetition }
        let index = known ?? insertRow(text, repetition: repetition, sent: request.sent)
        rows[index].requests[column] = request
      }
    }
  }

  /// Inserts an empty row after those that were sent no later, and returns its index.
  private mutating func insertRow(_ text: String, repetition: Int, sent: Int64?) -> Int {
    let previous = rows.lastIndex { $0.sent ?? .max <= sent ?? .max }
    let index = previous.map { $0 + 1 } ?? 0
    let empty = [ObjectHistory.Request?](repeating: nil, count: runs.count)
    rows.insert(Row(text: text, repetition: repetition, sent: sent, requests: empty), at: index)
    return index
  }

  var count: Int { rows.count }

  /// Returns the table with at most `limit` rows. Those that show harm are chosen first, and then
  /// the reads.
  func blocks(limit: Int = .max) -> [ReportBlock] {
    func rank(_ index: Int) -> (Int, Int) {
      let requests = rows[index].requests.compactMap(\.self)
      let isRead = requests.contains(where: \.action.isRead)
      return (requests.contains(where: \.showsHarm) ? 0 : isRead ? 1 : 2, index)
    }
    let chosen = rows.indices.sorted { rank($0) < rank($1) }.prefix(limit).sorted().map { rows[$0] }
    guard !chosen.isEmpty else { return [] }
    let times = chosen.map { $0.sent?.instantText ?? "-" }
    let labels = zip(times, chosen).map { "\($0.paddedRight(to: times.width))  \($1.text)" }
    var table = ReportTable("", labels: labels)
    table.hasRule = false
    for (column, source) in runs.enumerated() {
      var heading = ReportTable.Column.number(source.name.isEmpty ? "result" : source.name, gap: 2)
      if runs.count > 1 { heading.style = .series(column) }
      table.add(heading, cells: chosen.map { $0.requests[column].map(source.cell) ?? Span("-") })
    }
    if runs.count == 1 { addExpectations(of: chosen, to: &table) }
    let rest = rows.count - chosen.count
    let hint = "For \(counted(rest, "more request")), add --chart objects."
    return [.table(table)] + (rest > 0 ? [.paragraph(hint)] : [])
  }

  private func expectedText(of row: Row, _ item: Judgement.Item?) -> String {
    guard let value = item?.rule.answer?.value else { return "" }
    guard let lookup = row.requests[0], lookup.action == .resolve else { return value }
    // A line has no room for a list of clusters twice.
    let isRepeated = value == lookup.answer && value.contains(ObjectHistory.siblingSeparator)
    return isRepeated ? "this list" : runs[0].shortName(value)
  }

  private func addExpectations(of rows: [Row], to table: inout ReportTable) {
    let items = rows.map { row in
      runs[0].expectations.first { $0.rule.answer?.step == row.requests[0]?.step }
    }
    guard items.contains(where: { $0 != nil }) else { return }
    table.add(.text("expected", gap: 3), zip(rows, items).map(expectedText))
    table.add(
      .text("", gap: 2), cells: items.map { Span($0?.verdictText.short ?? "", $0?.style ?? .plain) }
    )
  }
}

extension ObjectRun {
  /// The latency from which a table gives that of a read too, in nanoseconds.
  private static let slowRead: Int64 = 300_000_000

  /// Returns `request` in words, such as "put green from us-east-1", with any name of its `object`.
  fileprivate func text(of request: ObjectHistory.Request, on object: String?) -> String {
    let subject = [object, request.action == .put ? request.value : nil].compactMap(\.self)
    let words = [request.action.rawValue, subject.joined(separator: " = ")].filter { !$0.isEmpty }
    return words.joined(separator: " ") + " from " + shortName(request.origin)
  }

  /// Returns the result of `request`, and in how many seeds it is like that if not in all.
  fileprivate func cell(_ request: ObjectHistory.Request) -> Span {
    var parts = request.resultWords.map { request.action.isOfService ? shortName($0) : $0 }
    if request.isAnswered, let sent = request.sent, let end = request.ended {
      let latency = PlainNumber.duration(end - sent)
      if !request.action.isRead {
        parts.insert(latency, at: 0)
      } else if end - sent >= Self.slowRead {
        parts.append("after \(latency)")
      }
    }
    let alike = outcome.runs.count {
      $0.request(ofStep: request.step)?.resultWords == request.resultWords
    }
    let share = alike == outcome.runs.count ? "" : " (\(alike) of \(outcome.runs.count) seeds)"
    return Span(parts.joined(separator: ", ") + share, request.showsHarm ? .harm : .plain)
  }
}

extension ObjectHistory.Request {
  /// The value that wins over this put, as the object of a sentence; nil if it has not lost.
  var winnerText: String? { lostTo.map { $0 == ObjectHistory.absent ? "a deletion" : $0 } }

  /// The result without its latency.
  fileprivate var resultWords: [String] {
    guard sent != nil else { return ["not sent"] }
    guard let answer else { return [ended == nil ? "unfinished" : "no answer"] }
    guard action.isRead else { return winnerText.map { ["loses to \($0)"] } ?? [] }
    return [answer] + (condition == .current ? [] : [condition.text])
  }
}
