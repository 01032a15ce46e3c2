import FedsimDocuments
import FedsimJSON
import FedsimResults
import FedsimScorecards

extension SweepData {
  /// Reads the JSON document of a sweep. Fails if it has no points or a point is incomplete.
  init?(_ document: JSONNode) {
    guard let paths = document["paths"]?.strings, let points = document["points"]?.elements,
      let first = points.first
    else { return nil }
    // A document from before 0.7 has one design, and only the numbers of metrics.
    let hasFigures = document["figures"] != nil
    let described = (hasFigures ? document["figures"] : first["numbers"])?.elements
    let columns = described?.compactMap { hasFigures ? Column(figure: $0) : Column(number: $0) }
    guard let columns, columns.count == described?.count else { return nil }
    let designs = document["designs"]?.strings ?? [""]
    let rows = points.compactMap { Row($0, designs, columns) }
    guard rows.count == points.count, rows.allSatisfy({ $0.values.count == paths.count }) else {
      return nil
    }
    self.init(
      title: document["title"]?.string ?? "A sweep", paths: paths, designs: designs,
      columns: columns, rows: rows, summary: document["answer"]?.strings ?? [])
    (limit, notes) = (document["limit"]?.integer, document["notes"]?.strings ?? [])
    chartSubject = document["chartTitle"]?.string
    guard let lines = document["charted"]?.elements else { return }
    charted = lines.compactMap { line in
      guard let design = line["design"]?.string.flatMap(designs.firstIndex),
        let column = columns.firstIndex(where: { $0.id == line["figure"]?.string })
      else { return nil }
      return Figure(design: design, column: column)
    }
    guard charted.count == lines.count else { return nil }
  }
}

extension SweepData.Column {
  /// Reads an entry of the document's "figures".
  fileprivate init?(figure: JSONNode) {
    guard let id = figure["id"]?.string, let title = figure["title"]?.string,
      let unit = figure["unit"]?.string
    else { return nil }
    self.init(
      id: id, title: title, noun: figure["name"]?.string ?? title, phrase: title,
      quantity: Metric.Unit(rawValue: unit).map(Quantity.init) ?? .byteRate,
      row: ScoreRow.allCases.first { $0.rawValue == id })
    movesIn = figure["movesIn"]?.elements?.compactMap { $0.integer.flatMap(Int.init(exactly:)) }
  }

  /// Reads an entry of a point's "numbers".
  fileprivate init?(number: JSONNode) {
    guard let metric = number["metric"]?.string.flatMap(Metric.init(rawValue:)),
      let statistic = number["statistic"]?.string.flatMap(Statistic.init(rawValue:))
    else { return nil }
    var measure = Measure.number(metric, statistic, .none)
    measure.title = number["title"]?.string ?? measure.title
    self.init(measure)
  }
}

extension SweepData.Row {
  fileprivate init?(_ point: JSONNode, _ designs: [String], _ columns: [SweepData.Column]) {
    guard let values = point["values"]?.strings,
      let design = designs.firstIndex(of: point["design"]?.string ?? ""),
      let figures = (point["figures"] ?? point["numbers"])?.elements, figures.count == columns.count
    else { return nil }
    let cells = zip(columns, figures).map { column, figure in
      var cell = SweepData.Cell(figure["value"]?.integer, column.quantity)
      cell.text = figure["text"]?.string ?? cell.text
      return cell
    }
    let failsAll = zip(columns, cells).contains { $0.measure?.metric == .okRatio && $1.value == 0 }
    let note = point["note"]?.string ?? ""
    self.init(
      design: design, values: values, cells: cells,
      failure: point["failure"]?.string ?? (note.isEmpty && failsAll ? "no answer" : note))
  }
}
