import FedsimDocuments
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The report of `fedsim sweep`: the results of one or more designs as one or two settings vary.
package struct SweepReport: Exportable, Sendable {
  /// A scenario of the sweep.
  package struct Design: Sendable {
    /// The name of its file.
    let name: String
    /// The varied settings that it does not have, and that therefore leave it unchanged.
    let lackedPaths: [String]

    package init(name: String, lackedPaths: [String] = []) {
      (self.name, self.lackedPaths) = (name, lackedPaths)
    }
  }

  /// The name and version of the JSON document.
  package static let format = "fedsim.sweep/1"

  /// The varied settings, as `--set` names them.
  let paths: [String]
  let designs: [Design]
  package var points: [SweepPoint]
  /// The sentences that report the result of a search. Without any, the verdict says how the
  /// figures grow.
  package var answer: [String] = []
  /// The expectation that a search tested, whose metric becomes the first measure; nil without a
  /// search.
  let rule: ExpectRule?
  package private(set) var isInterrupted: Bool = false

  package init(
    paths: [String], designs: [Design] = [Design(name: "")], points: [SweepPoint],
    rule: ExpectRule? = nil
  ) {
    precondition(points.allSatisfy { designs.indices ~= $0.design }, "a point has no design")
    (self.paths, self.designs, self.points, self.rule) = (paths, designs, points, rule)
  }

  /// The names of the designs, without what all of them share.
  package var shortNames: [String] { designs.map { Outcome(name: $0.name) }.shortNames }

  /// Marks the report, and the outcome of each point, as interrupted.
  package mutating func interrupt(leaving unfinished: Int, ofPoints total: Int) {
    isInterrupted = true
    for index in points.indices {
      points[index].outcome = points[index].outcome.interrupted(leaving: unfinished)
    }
    answer = [
      "Interrupted: \(points.count) of \(total) points finished with all seeds"
        + (points.count < total ? ", and the others are left out" : "")
        + (rule == nil ? "." : ". The search did not finish, so no limit is given.")
    ]
  }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    sweepData(options).report(options, in: frame)
  }

  /// Returns the figures and sentences that the report shows.
  func sweepData(_ options: ReportOptions) -> SweepData {
    let figures = SweepFigures(self, requested: requestedMeasures(options))
    var data = SweepData(
      title: designs.count > 1 ? shortNames.listed : points.first?.outcome.titleOrName ?? "",
      paths: paths, designs: shortNames, columns: figures.columns, rows: figures.rows,
      summary: answer)
    (data.charted, data.chartSubject) = (figures.charted, figures.chartSubject)
    if let rule, !rule.isRatio, rule.limit > 0, case .metric = rule.subject {
      data.limit = rule.limit
    }
    let verdict = SweepVerdict(data: data, points: points, cards: figures.cards).sentences
    // The trend of a figure that leaves out failures would contradict the answer of a search.
    let isTrendMisleading = points.contains { $0.hiddenFigure != nil }
    data.notes =
      (answer.isEmpty || isTrendMisleading ? [] : verdict)
      + downtimeNotes(on: data.columns) + notes(on: figures.measures, in: data.rows)
    if answer.isEmpty { data.summary = verdict }
    data.footer = points.map(\.outcome).pageFooter
    return data
  }

  /// Returns the measures that `--find` and `--metric` ask for, that of the search first.
  private func requestedMeasures(_ options: ReportOptions) -> [Measure] {
    let named =
      Measure.requested(by: options).map { Measure.columns($0, points.map(\.outcome)) } ?? []
    guard let rule, case .metric(let metric, let statistic) = rule.subject else { return named }
    let searched = Measure.number(metric, statistic, rule.filter)
    return [searched] + named.filter { !$0.isSame(as: searched) }
  }

  /// Returns the measures of JSON and CSV, which cover all regions and the whole run. Unless
  /// `--metric` names them, they are the usual ones and those behind the `shown` columns.
  func exportedMeasures(_ options: ReportOptions, shown: [SweepData.Column]) -> [Measure] {
    var measures = requestedMeasures(options)
    guard options.metrics == nil else { return measures }
    let outcomes = points.map(\.outcome)
    // Since 0.6, a federation's sweep of the round trip begins with its lag.
    let lags = [Metric.syncLag, .discoveryLag].filter { lag in
      rule == nil && outcomes.common(\.roundTrips) == nil && outcomes.contains { $0.hasData(lag) }
    }
    var usual = designs.indices.flatMap { design in
      Measure.columns(nil, points.filter { $0.design == design }.map(\.outcome))
    }
    if rule == nil, designs.count == 1, let index = indexOfMostAffected(usual) {
      usual.insert(usual.remove(at: index), at: 0)
    }
    for measure in lags.map({ .number($0, .p50, .none) }) + usual + shown.compactMap(\.measure)
    where !measures.contains(where: measure.isSame) {
      measures.append(measure)
    }
    return measures
  }

  /// Returns the index of a measure that varies much more than the first: the downtime if it does,
  /// and else the one with the largest ratio of highest to lowest value. The files of release 0.6
  /// have that one first, and programs may rely on its position.
  private func indexOfMostAffected(_ measures: [Measure]) -> Int? {
    let spreads = measures.map { measure -> Double in
      let values = points.compactMap { measure.values(of: $0.outcome).merged }.map(Double.init)
      guard let low = values.min(), let high = values.max(), high > 0 else { return 1 }
      return high / max(low, high / 100)
    }
    let outage = measures.firstIndex { $0.metric == .outage }
    let most = spreads.indices.max { spreads[$0] < spreads[$1] }
    return [outage, most].compactMap(\.self).first { spreads[$0] > spreads[0] * 1.5 }
  }

  /// Returns one row for each point and measure. The value is empty where there is no data. With
  /// several designs, the first column names the design, and the note has every kind of failure.
  package func csv(_ options: ReportOptions) -> String {
    let figures = SweepFigures(self, requested: requestedMeasures(options))
    let (measures, names) = (exportedMeasures(options, shown: figures.columns), shortNames)
    let head =
      (designs.count > 1 ? ["design"] : []) + paths.map(csvField)
      + ["metric,statistic,value,unit,display_value,display_unit,note"]
    let rows = zip(points, figures.failures).flatMap { point, failure in
      let remark = designs.count > 1 ? failure : point.note
      let place = ((designs.count > 1 ? [names[point.design]] : []) + point.values).map(csvField)
      let note = [isInterrupted ? "sweep interrupted" : "", remark].filter { !$0.isEmpty }
      return zip(measures, Measure.values(of: point.outcome, measures)).map { measure, values in
        place + [
          measure.metric.rawValue, measure.statistic.rawValue,
          MetricCSV.valueAndUnitCells(values.merged, measure.metric.entry.unit),
          csvField(note.joined(separator: "; ")),
        ]
      }
    }
    return ([head] + rows).map { $0.joined(separator: ",") + "\n" }.joined()
  }

  /// Returns a progress line with the first point's settings and its first measure:
  /// "heartbeat=50ms: write p50 2.40 ms".
  package func progressLine(_ options: ReportOptions) -> String {
    guard let point = points.first, let measure = exportedMeasures(options, shown: []).first else {
      return ""
    }
    let place =
      (designs.count > 1 ? [shortNames[point.design]] : [])
      + settingAssignments(paths, point.values)
    let value = measure.values(of: point.outcome).merged.map { measure.quantity.text($0) }
    return "\(terminalSafe(place.joined(separator: ", "))): \(measure.title) \(value ?? "-")"
  }
}

extension Measure {
  /// Returns whether `other` is the same number, whatever its title.
  func isSame(as other: Measure) -> Bool {
    (metric, statistic, filter, phase) == (other.metric, other.statistic, other.filter, other.phase)
  }
}
