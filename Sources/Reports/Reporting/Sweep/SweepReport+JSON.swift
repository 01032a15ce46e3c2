import FedsimDocuments
import FedsimJSON
import FedsimResults

extension SweepReport {
  private typealias Document = (report: SweepReport, table: SweepData, measures: [Measure])
  private typealias Point = (point: SweepPoint, row: SweepData.Row, document: Document)

  /// Returns the sweep as a JSON document.
  package func json(_ options: ReportOptions) -> String {
    let table = sweepData(options)
    let measures = exportedMeasures(options, shown: table.columns)
    return Self.codec.encode((self, table, measures)).text(.file) + "\n"
  }

  /// The text of the document's JSON Schema.
  package static var jsonSchema: String {
    codec.schemaFile(
      name: "sweep", description: "The results of each design at each value of the varied settings."
    )
  }

  private static var codec: JSONCodec<Document> {
    let limit = JSONCodec<Int64?>.nullable(.integer).described(
      "With --find, the threshold of the expectation, which applies to the first entry of "
        + "\"numbers\"; otherwise null.")
    let interrupted = JSONCodec.boolean.described("If true, unfinished points are left out.")
    let fields: [JSONField<Document>] = [
      .constant("format", format),
      .computed("title", .string) { $0.table.title },
      .computed("answer", .list(.string)) { $0.table.summary },
      .computed("limit", limit) { $0.table.limit },
      .computed("paths", .list(.string)) { $0.report.paths },
      .computed("points", .list(.object(pointFields))) { document in
        zip(document.report.points, document.table.rows).map { ($0, $1, document) }
      },
      .tool,
      .computed("interrupted", interrupted, .optional) { $0.report.isInterrupted },
      .computed("notes", .list(.string), .optional) { $0.table.notes },
    ]
    return .object(fields + figureFields)
  }

  /// The fields that describe the designs, and the figures of the chart and the table.
  private static var figureFields: [JSONField<Document>] {
    let designs = JSONCodec<[String]>.list(.string).described("The short names of the scenarios.")
    let movesIn = JSONCodec<[Int64]?>.nullable(.list(.integer)).described(
      "The indexes of the designs in which a scorecard's row clearly moves; null for a metric.")
    let column: [JSONField<SweepData.Column>] = [
      .computed("id", .string.described("A scorecard's row, or a metric and its statistic.")) {
        $0.id
      },
      .computed("title", .string) { $0.title }, .computed("name", .string) { $0.noun },
      .computed("unit", .string) { $0.quantity.unitName },
      .computed("movesIn", movesIn) { $0.movesIn?.map(Int64.init) },
    ]
    let line: [JSONField<(design: String, figure: String)>] = [
      .computed("design", .string) { $0.design }, .computed("figure", .string) { $0.figure },
    ]
    return [
      .computed("designs", designs, .optional) { $0.table.designs },
      .computed("figures", .list(.object(column)), .optional) { $0.table.columns },
      .computed("chartTitle", .string, .optional) { $0.table.subjectOfChart },
      .computed("charted", .list(.object(line)), .optional) { document in
        let table = document.table
        return table.charted.map { (table.designs[$0.design], table.columns[$0.column].id) }
      },
    ]
  }

  private static var pointFields: [JSONField<Point>] {
    let number: [JSONField<(measure: Measure, values: MetricValues)>] = [
      .computed("metric", .enumeration("metric")) { $0.measure.metric },
      .computed("statistic", .enumeration("statistic")) { $0.measure.statistic },
      .computed("title", .string) { $0.measure.title },
      .computed("unit", .string) { $0.measure.metric.entry.unit.rawValue },
      .computed("value", .nullable(.integer)) { $0.values.merged },
      .computed("perSeed", .list(.nullable(.integer))) { $0.values.perSeed.map(\.value) },
    ]
    let values = "The values of the varied settings in scenario syntax, in the order of \"paths\"."
    let note = JSONCodec.string.described("\"overloaded\", \"etcd refuses\" or empty.")
    let failure = JSONCodec.string.described(
      "How the design fails at this point; empty if it works.")
    let figure: [JSONField<(id: String, cell: SweepData.Cell)>] = [
      .computed("id", .string) { $0.id }, .computed("value", .nullable(.integer)) { $0.cell.value },
      .computed("text", .string) { $0.cell.text },
    ]
    return [
      .computed("values", .list(.string).described(values)) { $0.point.values },
      .computed("seeds", .list(.seed)) { $0.point.outcome.runs.map(\.seed) },
      .computed("numbers", .list(.object(number))) { point, _, document in
        zip(document.measures, Measure.values(of: point.outcome, document.measures)).map {
          ($0, $1)
        }
      },
      .computed("note", note, .optional) { $0.point.note },
      .computed("design", .string, .optional) { $0.document.table.designs[$0.point.design] },
      .computed("failure", failure, .optional) { $0.row.failure },
      .computed("figures", .list(.object(figure)), .optional) { _, row, document in
        zip(document.table.columns, row.cells).map { ($0.id, $1) }
      },
    ]
  }
}

extension Quantity {
  /// The name in a sweep's JSON of the unit in which its numbers are stored.
  var unitName: String {
    Metric.Unit.allCases.first { Quantity($0) == self }?.rawValue ?? "bytes/s"
  }
}
