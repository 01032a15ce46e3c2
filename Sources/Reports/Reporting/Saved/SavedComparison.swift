import FedsimDocuments
import FedsimJSON
import FedsimResults

/// A comparison that is read from its JSON document, which has medians and verdicts but no runs.
struct SavedComparison: Reportable {
  private let names: [BadgedName]
  private let summary: String
  private var table: ReportTable
  /// The number of expectations that were met, and of those that were evaluated.
  private let expectations: (met: Int, judged: Int)

  /// Fails if the document lacks its scenarios or rows, or if a row is incomplete.
  init?(_ document: JSONNode) {
    guard let outcomes = document["outcomes"]?.elements, let rows = document["rows"]?.elements
    else { return nil }
    names = outcomes.enumerated().map {
      BadgedName($1["name"]?.string ?? "", letter: letter($0), style: .series($0))
    }
    summary = (document["answer"]?.strings ?? []).joined(separator: " ")
    let verdicts = (document["expect"]?.elements ?? []).compactMap {
      $0["rule"]?["verdict"]?.string
    }
    .map(Judgement.Verdict.init)
    expectations = (verdicts.count { $0 == .met }, verdicts.count { $0 != .notJudged })
    table = ReportTable("metric")
    table.fills = true
    for (index, name) in names.enumerated() {
      table.add(.init(title: "\(name.letter) median", gap: 2, style: name.style))
      guard index > 0 else { continue }
      table.add(.number("\(name.letter) vs A", gap: 2, priority: 2))
      table.add(.text("\(name.letter) verdict", gap: 2, priority: 1))
    }
    for row in rows {
      guard let title = row["title"]?.string, let values = row["values"]?.elements,
        let changes = row["changes"]?.elements, values.count == names.count,
        changes.count == max(0, names.count - 1)
      else { return nil }
      let medians = values.map { $0["median"]?.integer }
      let quantity =
        Metric.Unit(rawValue: row["unit"]?.string ?? "").map(Quantity.init) ?? .byteRate
      let scale = quantity.scale(for: medians.compactMap(\.self))
      let cells = medians.map { Span($0.map(scale.text) ?? "-") }
      let others = zip(cells.dropFirst(), changes).flatMap { median, change in
        let verdict = change["verdict"]?.string ?? "-"
        let style = Change.Verdict(rawValue: verdict)?.style ?? .plain
        return [median, Span(change["text"]?.string ?? "-"), Span(verdict, style)]
      }
      table.rows.append([Span(title)] + cells.prefix(1) + others)
    }
  }

  func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    let scenarios = ReportBlock.paragraphs(names.map { "\($0.letter) \($0.text)" })
    let verdict =
      expectations.judged == 0
      ? "" : "Expectations: \(expectations.met) of \(expectations.judged) met"
    let blocks: [ReportBlock] = [
      .only(.terminal, [.paragraph(summary)]),
      .group([.only(.terminal, scenarios), .table(table)]),
      .only(.terminal, [.paragraph(verdict)]),
    ]
    return Report(cover: { cover }, sections: [ReportSection("", blocks)])
  }

  private var cover: PageCover {
    let (met, judged) = expectations
    return PageCover(
      title: "Comparison of \(counted(names.count, "scenario"))", legend: names,
      summary: [summary].withLeadSentence,
      verdict: judged == 0 ? nil : ("\(met) of \(judged) expectations met", met == judged),
      footer: SavedReport.footer)
  }
}
