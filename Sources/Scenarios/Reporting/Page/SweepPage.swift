import Pages
import Results
import Text

extension SweepReport {
  /// The report as one page: its first number as a curve, and the table.
  public func page(_ options: ReportOptions) -> String {
    numbers(options).page(options, footer: PageParts.footer(points.map(\.outcome)))
  }
}

extension SweepNumbers {
  func page(_ options: ReportOptions, footer: [String]) -> String {
    let table = table(.page(options)).onPage(isFolding: true)
    return Page(
      title: title,
      question: "What becomes of it as \(CompareAnswer.list(paths)) "
        + (paths.count == 1 ? "varies?" : "vary?"),
      answer: answer,
      sections: [
        PageSection(
          "",
          [curve.map { .lines($0) }, .table(table)].compactMap(\.self)
            + notes.map { .paragraph($0) })
      ],
      footer: footer
    ).html()
  }

  /// The first number along the first value that varies, a curve for each of the second.
  private var curve: LineChart? {
    let values = rows.map { $0.numbers.first.flatMap(\.self) }
    let present = values.compactMap(\.self)
    guard let measure = measures.first, let most = present.max(), most > 0 else { return nil }
    var (along, others) = ([String](), [String]())
    for row in rows {
      guard let first = row.values.first else { return nil }
      if !along.contains(first) { along.append(first) }
      if !others.contains(row.others) { others.append(row.others) }
    }
    // More curves are told apart by nobody.
    guard others.count <= 4, along.count > 1 else { return nil }
    let scale = LogAxis(covering: present + [limit].compactMap(\.self), isTight: true)
    func place(_ index: Int) -> Double { Double(index) / Double(along.count - 1) }
    let curves = others.map { other in
      LineChart.Curve(
        other.isEmpty ? measure.title : "\(paths.last ?? "")=\(other)",
        points: along.enumerated().map { index, value in
          let found = rows.firstIndex { $0.values.first == value && $0.others == other }
          return found.flatMap { values[$0] }.map {
            .init(place(index), PageCharts.place(max($0, 1), scale))
          }
        })
    }
    // As many as have room on a phone.
    let longest = along.map(\.columns).max() ?? 1
    let every = max(1, (along.count * (longest + 2) * 7 + 339) / 340)
    return LineChart(
      "\(measure.title) by \(paths.first ?? "")",
      x: along.enumerated().filter { $0.offset % every == 0 }.map { Tick(place($0), $1) },
      y: PageCharts.ticks(scale, measure.quantity, height: 240), curves: curves,
      limit: limit.map {
        Tick(PageCharts.place($0, scale), "limit \(LogAxis.label($0, measure.quantity))")
      }, height: 240)
  }
}

extension SweepNumbers.Row {
  /// The values after the first.
  fileprivate var others: String { values.dropFirst().joined(separator: ", ") }
}
