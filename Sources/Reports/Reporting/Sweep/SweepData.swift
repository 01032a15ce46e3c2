import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The figures and findings of a sweep, computed from its runs or read from its JSON document.
struct SweepData {
  /// A figure that the sweep shows at every point.
  struct Column {
    /// The id of a scorecard's row, or a metric with its statistic.
    var id: String
    /// The names in a table, at the end of a line, and in a sentence.
    var title: String
    var noun: String
    var phrase: String
    var quantity: Quantity
    /// The row of the scorecard; nil for a metric.
    var row: ScoreRow?
    /// The metric over all regions and the whole run; nil if the figure is not one of its
    /// statistics.
    var measure: Measure?
    /// The indexes of the designs in which a row of the scorecard moves by more than noise; nil for
    /// a metric.
    var movesIn: [Int]?
  }

  struct Cell {
    /// The number; nil without data, and if it has no bound.
    var value: Int64?
    /// The number with its unit, or words such as "no answer".
    var text: String
  }

  /// The results of one design for one combination of the varied settings.
  struct Row {
    var design: Int = 0
    /// The value of each varied setting, as a scenario file writes it.
    var values: [String]
    /// A cell for each column.
    var cells: [Cell]
    /// How the design fails here, such as "overloaded"; usually empty.
    var failure: String = ""
  }

  /// One column of one design, both by their indexes.
  struct Figure: Hashable {
    var design: Int
    var column: Int
  }

  /// A line of the chart.
  struct Curve {
    let figure: Figure
    /// The assignment of the varied setting that is not on the x axis; nil if there is none.
    let condition: String?
    /// The design and the condition, as far as other curves have different ones.
    var owner: String = ""
    /// The name among the other curves; empty for the only one.
    var name: String = ""
    /// Its points, from left to right.
    let rows: [Row]

    var hasValue: Bool { rows.contains { $0.cells[figure.column].value != nil } }
    var alwaysFails: Bool { rows.allSatisfy { !$0.failure.isEmpty } }
  }

  /// The title of the scenario, or the names of several.
  var title: String
  /// The varied settings, as `--set` names them.
  var paths: [String]
  /// The names of the designs. That of a single one is not shown.
  var designs: [String] = [""]
  var columns: [Column]
  var rows: [Row]
  /// The verdict, or the sentences that report a search or an interruption.
  var summary: [String]
  /// The figures that the chart shows, all in one unit, and the words for them.
  var charted: [Figure] = [Figure(design: 0, column: 0)]
  var chartSubject: String?
  /// The limit on the first column that a search tested; nil if there was none.
  var limit: Int64?
  /// Further sentences, and those about the measurement.
  var notes: [String] = []
  /// The small print of the HTML page.
  var footer: [String] = SavedReport.footer

  /// Whether the sweep was a `--find` search, detected by a comparison sign in its first sentence.
  var isSearch: Bool { summary.first?.contains(where: "<>≤≥".contains) == true }

  /// The index of the setting on the x axis: the one that was searched, or that has more values.
  var xSetting: Int {
    guard paths.count == 2 else { return 0 }
    let named = isSearch ? summary.first?.split(separator: " ").last(where: isAssignment) : nil
    let counts = [0, 1].map { index in Set(rows.map { $0.values[index] }).count }
    return paths.firstIndex { named?.hasPrefix($0 + "=") == true }
      ?? (counts[1] > max(4, counts[0]) ? 1 : 0)
  }

  /// The varied settings as a terminal names them. A long path has only its last key, or its last
  /// two if that is as short as "max" or a name such as "eu-west-1".
  var shortPaths: [String] {
    paths.map { path in
      let keys = path.split(separator: ".")
      guard path.columns > 16, let last = keys.last else { return path }
      let isTelling = last.count > 4 && last.allSatisfy(\.isLetter)
      return keys.suffix(isTelling ? 1 : 2).joined(separator: ".")
    }
  }

  /// Returns whether `word` sets a varied setting, as "rtt=20ms" does.
  func isAssignment(_ word: Substring) -> Bool { paths.contains { word.hasPrefix($0 + "=") } }

  /// The values on the x axis. They ascend if all are numbers, and then `sizes` has those.
  var xValues: (texts: [String], sizes: [Double]?) {
    let index = xSetting
    let texts = rows.compactMap { $0.values.dropFirst(index).first }.distinct
    let sizes = texts.compactMap { ParsedQuantity($0)?.value }
    guard sizes.count == texts.count else { return (texts, nil) }
    let ascending = zip(texts, sizes).sorted { $0.1 < $1.1 }
    return (ascending.map(\.0), ascending.map(\.1))
  }

  /// A curve for each charted figure, and for each value of a second setting.
  var curves: [Curve] {
    let (x, order) = (xSetting, xValues.texts)
    func condition(of row: Row) -> String? {
      paths.count == 2 ? "\(paths[1 - x])=\(row.values[1 - x])" : nil
    }
    let namesColumn = charted.map(\.column).distinct.count > 1
    return charted.filter { columns.indices ~= $0.column && !paths.isEmpty }.flatMap { figure in
      let own = rows.filter { $0.design == figure.design }
      return own.map(condition).distinct.map { setting in
        let parts = [
          designs.count > 1 ? designs[figure.design] : nil,
          setting.map { shortPaths[1 - x] + $0.dropFirst(paths[1 - x].count) },
        ].compactMap(\.self)
        let noun = namesColumn ? [columns[figure.column].noun] : []
        let points = order.flatMap { value in
          own.filter { condition(of: $0) == setting && $0.values[x] == value }
        }
        return Curve(
          figure: figure, condition: setting, owner: parts.joined(separator: ": "),
          name: (parts + noun).joined(separator: ": "), rows: points)
      }
    }
  }

  /// The curves in groups of one design under one value of a second setting.
  var curvesByDesign: [[Curve]] {
    curves.reduce(into: []) { groups, curve in
      let known = groups.firstIndex {
        $0[0].figure.design == curve.figure.design && $0[0].condition == curve.condition
      }
      if let known { groups[known].append(curve) } else { groups.append([curve]) }
    }
  }

  /// Returns an axis for the charted figures and the limit; nil if they have no values.
  var valueAxis: ValueAxis? {
    let values = curves.flatMap { curve in
      curve.rows.compactMap { $0.cells[curve.figure.column].value }
    }
    guard let range = values.range, let column = charted.first?.column else { return nil }
    let isWide = range.lowerBound > 0 && range.upperBound / 20 > range.lowerBound
    return ValueAxis(
      covering: values + [limit].compactMap(\.self), columns[column].quantity, isLogarithmic: isWide
    )
  }

  /// Returns whether the figure in `column` clearly differs between some of `rows` of one design.
  func moves(_ column: Int, in rows: [Row]) -> Bool {
    guard let span = rows.compactMap({ $0.cells[column].value }).range,
      columns[column].movesIn?.contains(rows[0].design) != false
    else { return false }
    return columns[column].exceeds(span.upperBound, span.lowerBound)
  }

  var subjectOfChart: String { chartSubject ?? columns.first?.title ?? "" }
}

extension SweepData.Column {
  /// Returns whether `high` is clearly above `low`, by the margin of a comparison, or for a metric
  /// by a fifth.
  func exceeds(_ high: Int64, _ low: Int64) -> Bool {
    row?.isClearlyWorse(high, than: low) ?? (high &- low > low / 5)
  }

  init(_ measure: Measure) {
    self.init(
      id: "\(measure.metric.rawValue).\(measure.statistic.rawValue)", title: measure.title,
      noun: measure.title, phrase: measure.title, quantity: measure.quantity, measure: measure)
  }

  /// Creates the column of `row`, of which `source` is any figure.
  init(_ row: ScoreRow, title: String, source: ScoreFigure?) {
    let quantity: Quantity =
      switch row.unit {
      case .nanoseconds: .duration
      case .partsPerMillion: .ratio
      case .bytesPerSecond: .byteRate
      case .count, .microdollars: .count
      }
    let name = row.measured?.quantity.noun ?? String(row.title.prefix { $0 != "," })
    self.init(
      id: row.rawValue, title: title.replacing(", total", with: ""),
      noun: row == .lagMedian ? "sync" : name, phrase: row.subject, quantity: quantity, row: row)
    guard let source, let metric = source.metric, Quantity(metric.entry.unit) == quantity,
      source.statistic.applies(to: metric.entry.kind)
    else { return }
    measure = .number(metric, source.statistic, .none)
  }
}

extension SweepData.Cell {
  init(_ value: Int64?, _ quantity: Quantity) {
    self.init(value: value, text: value.map { quantity.text($0) } ?? "-")
  }
}

/// Returns "path=value" for each varied setting of a sweep.
func settingAssignments(_ paths: [String], _ values: [String]) -> [String] {
  zip(paths, values).map { "\($0)=\($1)" }
}
