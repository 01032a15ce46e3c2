import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The outcome of a scenario for one combination of the varied settings.
package struct SweepPoint: Sendable {
  /// The value of each varied setting, as a scenario file writes it.
  package var values: [String]
  @CopyOnWrite package var outcome: Outcome
  /// Whether a real etcd would refuse to start with these values.
  package var isRefusedByEtcd: Bool

  package init(values: [String], outcome: Outcome, isRefusedByEtcd: Bool = false) {
    (self.values, self.outcome, self.isRefusedByEtcd) = (values, outcome, isRefusedByEtcd)
  }

  var overload: Overload? { Overload(ofRequestsIn: outcome) ?? Overload(ofChangesIn: outcome) }

  /// The reason why the numbers of this point are not representative; usually empty.
  var note: String { isRefusedByEtcd ? "etcd refuses" : overload == nil ? "" : "overloaded" }
}

/// The report of `fedsim sweep`: the results of a scenario as one or two of its settings vary.
package struct SweepReport: Exportable, Sendable {
  /// The name and version of the JSON document.
  package static let format = "fedsim.sweep/1"

  /// The varied settings, as `--set` names them.
  package var paths: [String]
  package var points: [SweepPoint]
  /// The sentences that report the result of a search. If there are none, the report gives the
  /// range of the first measure.
  package var answer: [String] = []
  /// The expectation that a search tested, whose metric becomes the first measure; nil without a
  /// search.
  package var rule: ExpectRule?
  package private(set) var isInterrupted: Bool = false

  package init(paths: [String], points: [SweepPoint], rule: ExpectRule? = nil) {
    (self.paths, self.points, self.rule) = (paths, points, rule)
  }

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

  package func report(in frame: ReportFrame) -> Report {
    sweepData(frame.options).report(in: frame)
  }

  /// Returns one row for each point and measure. The value is empty where there is no data.
  package func csv(_ options: ReportOptions) -> String {
    let head =
      paths.map(csvField) + ["metric,statistic,value,unit,display_value,display_unit,note"]
    let measures = measures(options)
    let rows = points.flatMap { point in
      let note = [isInterrupted ? "sweep interrupted" : "", point.note].filter { !$0.isEmpty }
      return zip(measures, Measure.values(of: point.outcome, measures)).map { measure, values in
        point.values.map(csvField) + [
          measure.metric.rawValue, measure.statistic.rawValue,
          MetricCSV.valueAndUnitCells(values.merged, measure.metric.entry.unit),
          csvField(note.joined(separator: "; ")),
        ]
      }
    }
    return ([head] + rows).map { $0.joined(separator: ",") + "\n" }.joined()
  }

  /// Returns a progress line with the first point's settings and its main result: "heartbeat=50ms:
  /// write p50 2.40 ms".
  package func progressLine(_ options: ReportOptions) -> String {
    guard let point = points.first, let measure = measures(options).first else { return "" }
    let settings = terminalSafe(settingAssignments(paths, point.values).joined(separator: ", "))
    return "\(settings): \(measure.title) \(measure.text(measure.values(of: point.outcome).merged))"
  }

  /// Returns the measures to show. The first is that of the search, or the one that the settings
  /// affect most.
  private func measures(_ options: ReportOptions) -> [Measure] {
    let outcomes = points.map(\.outcome)
    var columns = Measure.columns(options.metrics, outcomes)
    guard let rule, case .metric(let metric, let statistic) = rule.subject else {
      if options.metrics == nil, let most = indexOfMostAffected(columns) {
        columns.insert(columns.remove(at: most), at: 0)
      }
      // The distance shows in a federation's lag, because its writes stay local.
      let lags = [Metric.syncLag, .discoveryLag].filter { lag in
        options.metrics == nil && outcomes.common(\.roundTrips) == nil
          && outcomes.contains { $0.hasData(lag) }
      }
      return lags.map { Measure.number($0, .p50, .none) } + columns
    }
    columns.removeAll {
      $0.metric == metric && $0.statistic == statistic && rule.filter.pairs.isEmpty
    }
    return [Measure.number(metric, statistic, rule.filter)] + columns
  }

  /// Returns the index of a measure that varies much more than the first: the downtime if it does,
  /// and else the one with the largest ratio of highest to lowest value. Returns nil if none does.
  private func indexOfMostAffected(_ measures: [Measure]) -> Int? {
    let spreads = measures.map { measure in
      let values = points.compactMap { measure.values(of: $0.outcome).merged }.map(Double.init)
      guard let low = values.min(), let high = values.max(), high > 0 else { return 1.0 }
      return high / Swift.max(low, high / 100)
    }
    let outage = measures.firstIndex { $0.metric == .outage }
    let most = spreads.indices.max { spreads[$0] < spreads[$1] }
    return [outage, most].compactMap(\.self).first { spreads[$0] > spreads[0] * 1.5 }
  }

  /// Returns the numbers and sentences that the report shows.
  func sweepData(_ options: ReportOptions) -> SweepData {
    let measures = measures(options)
    let rows = points.map { point in
      SweepData.Row(
        values: point.values, numbers: Measure.values(of: point.outcome, measures).map(\.merged),
        note: point.note)
    }
    var limit: Int64?
    if let rule, !rule.isRatio, rule.limit > 0, case .metric = rule.subject { limit = rule.limit }
    return SweepData(
      title: points.first?.outcome.titleOrName ?? "", paths: paths, measures: measures, rows: rows,
      searchResults: answer, limit: limit, notes: notes(on: measures),
      footer: points.map(\.outcome).pageFooter)
  }

  /// Sentences on what grows with the round trip and where the timers break; empty unless the
  /// points differ in their round trips.
  private var effectOfRoundTrip: [String] {
    guard points.common(\.outcome.roundTrips) == nil, let first = points.first else { return [] }
    func trip(_ point: SweepPoint) -> Int64 { point.outcome.roundTrips.joined().max() ?? 0 }
    func place(_ point: SweepPoint) -> String { settingAssignments(paths, point.values).listed }
    let ordered = points.sorted { trip($0) < trip($1) }
    let stable = ordered.filter { $0.outcome.failingElections == nil }
    let write = stable.reversed().lazy.compactMap {
      AverageWrite($0.outcome, Scorecard($0.outcome))
    }
    let lag =
      first.outcome.hasData(.syncLag)
      ? " The replication lag does, because each change crosses regions." : ""
    let growth =
      write.first.map { "Latency grows because \($0.subject) waits for \($0.trips)." }
      ?? (stable.isEmpty || !first.outcome.hasData(.writeLatency)
        ? "" : "Most of a write's time does not depend on the round trip.\(lag)")
    guard let broken = ordered.first(where: { $0.outcome.failingElections != nil }),
      let cause = broken.outcome.failingElections
    else {
      let last = ordered[ordered.count - 1]
      let limit = RootCause("the election timeout", .electionTimeout).textWithSetting(
        in: last.outcome)
      let outlook =
        write.first?.isStretched == true ? ", and would break as the round trip nears \(limit)" : ""
      return [growth, "etcd's timers hold up to \(place(last))\(outlook)."]
    }
    let last = paths.count == 1 ? stable.last { trip($0) < trip(broken) } : nil
    return [
      growth,
      "etcd's timers \(last.map { "hold up to \(place($0)), and " } ?? "")"
        + "break at \(place(broken)), with \(cause.textWithSetting(in: broken.outcome)).",
    ]
  }

  /// Returns a sentence about the first overloaded point, and warnings about the measurement.
  private func notes(on measures: [Measure]) -> [String] {
    var notes: [String] = []
    if let point = points.first(where: { $0.overload != nil }), let overload = point.overload {
      let settings = settingAssignments(paths, point.values).joined(separator: ", ")
      notes.append("With \(settings), \(overload.sentence.uncapitalizedFirst)")
    }
    notes += effectOfRoundTrip.filter { !$0.isEmpty }
    if measures.contains(where: { $0.statistic != .value }),
      points.contains(where: { ClientExperience(outcome: $0.outcome).users.count > 1 })
    {
      notes.append("Latencies are over all client regions and the whole run.")
    }
    let stuck = points.filter { $0.outcome.total(.rolloutsUnfinished) > 0 }
    if let point = stuck.first, measures.contains(where: { $0.metric == .rolloutTime }) {
      let settings = settingAssignments(paths, point.values).joined(separator: ", ")
      let others = stuck.count > 1 ? " and in \(counted(stuck.count - 1, "other row"))" : ""
      notes.append(
        "With \(settings)\(others), a rollout does not finish, which counts as at least 10 min.")
    }
    let variesLoad = paths.contains { path in
      ["poisson", "fixed", "rate", "clients"].contains(where: path.hasSuffix)
    }
    let capacity = points.compactMap {
      ReportCaveats.capacityWarning(of: $0.outcome, variesLoad: variesLoad)
    }
    if points.contains(where: \.isRefusedByEtcd) {
      notes.append(
        "etcd would not start with the values marked \"etcd refuses\": it needs an election "
          + "timeout of 5 heartbeats to 50 s.")
    }
    let caveats = points.map { ReportCaveats(facts: [ClientExperience(outcome: $0.outcome)]) }
    let election = caveats.lazy.compactMap(\.firstElectionWarning).first
    let samples = zip(points, caveats).lazy.filter(\.0.note.isEmpty).compactMap(\.1.sampleWarning)
      .first
    return notes + [capacity.first, election, samples].compactMap(\.self)
  }
}
