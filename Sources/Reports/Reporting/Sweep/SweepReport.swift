import Results
import Text

/// A scenario with other values, and what came of it.
public struct SweepPoint: Sendable {
  /// As a scenario writes them, in the order of the report's paths.
  public var values: [String]
  public var outcome: Outcome
  /// Whether a real etcd would refuse to start with these values.
  public var isRefusedByEtcd: Bool

  public init(values: [String], outcome: Outcome, isRefusedByEtcd: Bool = false) {
    (self.values, self.outcome, self.isRefusedByEtcd) = (values, outcome, isRefusedByEtcd)
  }

  var overload: Overload? { Overload(ofRequestsIn: outcome) ?? Overload(ofChangesIn: outcome) }

  /// The reason why the numbers of this point must not be taken at face value; usually empty.
  var note: String { isRefusedByEtcd ? "etcd refuses" : overload == nil ? "" : "overloaded" }
}

/// What becomes of a scenario when one or two of its values vary.
public struct SweepReport: Sendable {
  /// Name and version of the JSON document.
  public static let format = "fedsim.sweep/1"

  /// The places of the values that vary, as `--set` takes them.
  public var paths: [String]
  public var points: [SweepPoint]
  /// What a search found, a sentence each; without any the report says where the first number is
  /// lowest and highest.
  public var answer: [String]
  /// The rule that the search was about; its number comes first.
  public var rule: ExpectRule?
  public private(set) var isInterrupted: Bool = false

  public init(
    paths: [String], points: [SweepPoint], answer: [String] = [], rule: ExpectRule? = nil
  ) {
    (self.paths, self.points, self.answer, self.rule) = (paths, points, answer, rule)
  }

  /// Marks the report, and the outcome of each point, as interrupted.
  public mutating func interrupt(leaving unfinished: Int, ofPoints total: Int) {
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

  /// The answer, a table with a line for each point, and a bar for its first number.
  public func text(_ options: ReportOptions) -> String { numbers(options).text(options) }

  /// One number a row; without data its value is empty.
  public func csv(_ options: ReportOptions) -> String {
    let head =
      paths.map(csvField) + ["metric,statistic,value,unit,display_value,display_unit,note"]
    let measures = measures(options)
    let rows = points.flatMap { point in
      let note = [isInterrupted ? "sweep interrupted" : "", point.note].filter { !$0.isEmpty }
      return zip(measures, Measure.values(of: point.outcome, measures)).map { measure, values in
        point.values.map(csvField) + [
          measure.metric.rawValue, measure.statistic.rawValue,
          TidyRows.cells(values.merged, measure.metric.entry.unit),
          csvField(note.joined(separator: "; ")),
        ]
      }
    }
    return ([head] + rows).map { $0.joined(separator: ",") + "\n" }.joined()
  }

  public func markdown(_ options: ReportOptions) -> String { numbers(options).markdown }

  /// The first point and its first number: "heartbeat=50ms: write p50 2.40 ms".
  public func line(_ options: ReportOptions) -> String {
    let numbers = numbers(options)
    guard let row = numbers.rows.first, let measure = numbers.measures.first else { return "" }
    let settings = zip(paths, row.values).map { terminalSafe("\($0)=\($1)") }.joined(
      separator: ", ")
    let value = row.numbers.first.flatMap(\.self)
    return "\(settings): \(measure.title) "
      + (value.map { measure.quantity.scale(for: [$0]).text($0) } ?? "-")
  }

  // MARK: - Parts

  private func measures(_ options: ReportOptions) -> [Measure] {
    let outcomes = points.map(\.outcome)
    var usual = Measure.columns(options.metrics, outcomes)
    guard let rule, case .metric(let metric, let statistic) = rule.subject else {
      if options.metrics == nil, let most = mostChanged(usual) {
        usual.insert(usual.remove(at: most), at: 0)
      }
      return usual
    }
    usual.removeAll {
      $0.metric == metric && $0.statistic == statistic && rule.filter.pairs.isEmpty
    }
    return [Measure.number(metric, statistic, rule.filter)] + usual
  }

  /// The place of what the values change, where that is hardly the first number: the time without
  /// service, or else the number whose highest value is most times its lowest.
  private func mostChanged(_ measures: [Measure]) -> Int? {
    let spreads = measures.map { measure in
      let values = points.compactMap { measure.values(of: $0.outcome).merged }.map(Double.init)
      guard let low = values.min(), let high = values.max(), high > 0 else { return 1.0 }
      return high / Swift.max(low, high / 100)
    }
    let outage = measures.firstIndex { $0.metric == .outage }
    let most = spreads.indices.max { spreads[$0] < spreads[$1] }
    return [outage, most].compactMap(\.self).first { spreads[$0] > spreads[0] * 1.5 }
  }

  /// What is shown of it.
  func numbers(_ options: ReportOptions) -> SweepNumbers {
    let measures = measures(options)
    let rows = points.map { point in
      SweepNumbers.Row(
        values: point.values, numbers: Measure.values(of: point.outcome, measures).map(\.merged),
        note: point.note)
    }
    var limit: Int64?
    if let rule, !rule.isRatio, rule.limit > 0, case .metric = rule.subject { limit = rule.limit }
    let title = points.first.map { $0.outcome.title.isEmpty ? $0.outcome.name : $0.outcome.title }
    return SweepNumbers(
      title: title ?? "", paths: paths, measures: measures, rows: rows, found: answer, limit: limit,
      notes: notes(on: measures))
  }

  /// The first overload with its bottleneck, and warnings about the measurement.
  private func notes(on measures: [Measure]) -> [String] {
    var notes: [String] = []
    if let point = points.first(where: { $0.overload != nil }), let overload = point.overload {
      let settings = zip(paths, point.values).map { "\($0)=\($1)" }.joined(separator: ", ")
      notes.append("With \(settings), \(overload.sentence.uncapitalizedFirst)")
    }
    if measures.contains(where: { $0.statistic != .value }),
      points.contains(where: { ServiceFacts(outcome: $0.outcome).users.count > 1 })
    {
      notes.append("Latencies are over all client regions and the whole run.")
    }
    let variesLoad = paths.contains { path in
      ["poisson", "fixed", "rate", "clients"].contains(where: path.hasSuffix)
    }
    let capacity = points.lazy.compactMap {
      Caveats.assumedCapacity(of: $0.outcome, isTested: variesLoad)
    }.first
    if points.contains(where: \.isRefusedByEtcd) {
      notes.append(
        "etcd would not start with the values marked \"etcd refuses\": it needs an election "
          + "timeout of 5 heartbeats to 50 s."
      )
    }
    let warnings = points.lazy.map { Caveats([$0.outcome]).firstElectionWarning }.first {
      $0 != nil
    }
    let samples = points.filter { $0.note.isEmpty }.lazy.map { Caveats([$0.outcome]).sampleWarning }
      .first { $0 != nil }
    return notes + [capacity, warnings ?? nil, samples ?? nil].compactMap(\.self)
  }
}
