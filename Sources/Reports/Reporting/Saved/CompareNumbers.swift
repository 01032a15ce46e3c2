import JSON
import Pages
import Results
import Text

/// What the document of a comparison holds.
struct CompareNumbers {
  var names: [String]
  var answer: [String]
  var table: ReportTable
  /// "3 of 3", and whether that is all.
  var expectations: (text: String, isGood: Bool)?

  func text(_ options: ReportOptions) -> String {
    let frame = Frame(options)
    let answer = self.answer.joined(separator: " ").wrapped(to: frame.width).map { Line($0) }
    let verdict = expectations.map { [Line("Expectations: \($0.text) met")] } ?? []
    let sides = heads.flatMap { $0.wrapped(to: frame.width) }.map { Line($0) }
    return Renderer(options: options).text(
      joined([answer, sides + table.lines(in: frame.width), verdict]))
  }

  /// "A region-outage-stretched".
  private var heads: [String] { names.enumerated().map { "\(letter($0)) \($1)" } }

  func page(_ options: ReportOptions) -> String {
    let key = names.enumerated().map { Name($1, letter: letter($0), tone: .series($0)) }
    let medians = table.columns.indices.filter { table.columns[$0].title.hasSuffix("median") }
    let wanted = ["write p50", "read p50", "longest gap", "failed requests"]
    let tiles = table.rows.filter { wanted.contains($0[0].text) }.map { row in
      let texts = medians.map { row[$0].text }
      return Tile(
        row[0].text.capitalizedFirst,
        values: zip(texts, key).map { Name($0, letter: $1.letter, tone: $1.tone) },
        best: Magnitude.best(of: texts), note: "Whole run, all regions")
    }
    return Page(
      title: "Comparison of \(counted(names.count, "scenario"))", key: key,
      answer: [answer.joined(separator: " ")].withLeadSentence, tiles: tiles,
      verdict: expectations.map { .init("\($0.text) expectations met", isGood: $0.isGood) },
      sections: [PageSection("", [.table(table.onPage())])],
      footer: ["Simulated with fedsim."]
    ).html()
  }

  init?(_ document: JSONNode) {
    guard let outcomes = document["outcomes"]?.elements, let rows = document["rows"]?.elements
    else { return nil }
    names = outcomes.map { $0["name"]?.string ?? "" }
    answer = document["answer"]?.strings ?? []
    table = ReportTable(columns: [.init(title: "metric", alignment: .left)])
    for index in names.indices {
      table.columns.append(
        .init(title: "\(letter(index)) median", gap: 2, style: .series(index)))
      if index > 0 {
        table.columns.append(.init(title: "\(letter(index)) vs A", gap: 2, priority: 2))
        table.columns.append(
          .init(title: "\(letter(index)) verdict", alignment: .left, gap: 2, priority: 1))
      }
    }
    for row in rows {
      guard let title = row["title"]?.string, let values = row["values"]?.elements,
        let changes = row["changes"]?.elements, values.count == names.count,
        changes.count == max(0, names.count - 1)
      else { return nil }
      let medians = values.map { $0["median"]?.integer }
      let unit = row["unit"]?.string ?? ""
      let quantity = Metric.Unit(rawValue: unit).map(Quantity.init) ?? .byteRate
      let scale = quantity.scale(for: medians.compactMap(\.self))
      var cells = [ReportTable.Cell(title)]
      for (index, median) in medians.enumerated() {
        cells.append(.init(median.map { scale.text($0) } ?? "-"))
        guard index > 0 else { continue }
        let verdict = changes[index - 1]["verdict"]?.string ?? "-"
        cells.append(.init(changes[index - 1]["text"]?.string ?? "-"))
        cells.append(.init(verdict, Change.Verdict(rawValue: verdict)?.style ?? .plain))
      }
      table.rows.append(cells)
    }
    let verdicts = (document["expect"]?.elements ?? []).compactMap {
      $0["rule"]?["verdict"]?.string
    }
    .filter { $0 != Judgement.Verdict.notJudged.rawValue }
    let met = verdicts.count { $0 == Judgement.Verdict.met.rawValue }
    if !verdicts.isEmpty {
      expectations = ("\(met) of \(verdicts.count)", met == verdicts.count)
    }
  }
}
