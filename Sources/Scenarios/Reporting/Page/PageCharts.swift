import Pages
import Results
import Statistics
import Text

/// The charts of a page, from the figures and scales of those on a terminal.
struct PageCharts {
  let frame: Frame

  /// Places along a logarithmic axis, from the bottom.
  static func place(_ value: Int64, _ axis: LogAxis) -> Double {
    1 - Double(axis.row(value, of: 10_001)) / 10_000
  }

  /// The marks of an axis that have room for their labels; its ends go first.
  static func ticks(_ axis: LogAxis, _ quantity: Quantity, height: Int) -> [Tick] {
    let ends = [axis.low, axis.high]
    var ticks: [Tick] = []
    for value in ends + axis.ticks.filter({ !ends.contains($0) }) {
      let place = place(value, axis)
      guard !ticks.contains(where: { abs($0.place - place) * Double(height) < 20 }) else {
        continue
      }
      ticks.append(Tick(place, LogAxis.label(value, quantity)))
    }
    return ticks.sorted { $0.place < $1.place }
  }

  // MARK: - Percentiles

  /// Writes, or reads where nothing was written.
  func percentiles(_ outcomes: [Outcome]) -> PagePart? {
    let metrics = [Metric.writeLatency, .readLatency, .staleReadLatency, .resolveLatency]
    guard
      let metric = metrics.first(where: { metric in
        outcomes.contains { $0.histogram(metric).count > 0 }
      })
    else { return nil }
    let histograms = outcomes.map { $0.histogram(metric) }
    let ranks = NinesAxis(for: histograms)
    let places = ranks.ranks(201)
    let values = histograms.map { $0.count > 0 ? $0.quantiles(partsPerMillion: places) : [] }
    let axis = LogAxis(covering: values.joined().map { max($0, 1) }, isTight: true)
    let quantity = Quantity(metric.entry.unit)
    let curves = outcomes.enumerated().map { index, outcome in
      LineChart.Curve(
        Self.name(outcome, index, of: outcomes),
        end: values[index].last.map {
          (outcomes.count > 1 ? "\(letter(index)) " : "") + quantity.text($0)
        } ?? "",
        points: values[index].enumerated().map { place, value in
          .init(Double(place) / 200, Self.place(value, axis))
        })
    }
    return .lines(
      LineChart(
        "\(metric.entry.title) by percentile, all regions and the whole run (log scale)",
        x: ranks.marks.filter { $0.nines > 0 }.map {
          Tick($0.nines / Double(ranks.nines), $0.text)
        }, y: Self.ticks(axis, quantity, height: 220), curves: curves, height: 220))
  }

  static func name(_ outcome: Outcome, _ index: Int, of outcomes: [Outcome]) -> String {
    outcomes.count > 1 ? "\(letter(index)) \(outcome.name)" : outcome.name
  }

  // MARK: - Against time

  /// Labels that have room on a phone.
  static func axis(_ outcome: Outcome) -> [Tick] {
    let axis = TimeAxis(duration: outcome.duration, columns: 40)
    let unit = axis.scale.unit
    return axis.ticks.map { time in
      Tick(Double(time) / Double(axis.duration), "\(time / unit.size) \(unit.name)")
    }
  }

  static func points(
    _ series: SeriesRecord, _ duration: Int64, _ place: (Int64) -> Double
  ) -> [LineChart.Point?] {
    series.values.enumerated().map { index, value in
      value.map {
        .init((Double(index) + 0.5) * Double(series.step) / Double(max(1, duration)), place($0))
      }
    }
  }

  /// Curves of durations on one axis.
  func durations(
    _ title: String, _ curves: [SeriesRecord], names: [String], _ outcome: Outcome,
    limit: Int64? = nil, height: Int = 160
  ) -> LineChart {
    let values = curves.flatMap(\.values).compactMap(\.self) + [limit].compactMap(\.self)
    let axis = LogAxis(covering: values, isTight: true)
    return LineChart(
      title, x: Self.axis(outcome), y: Self.ticks(axis, .duration, height: height),
      curves: zip(curves, names).map { curve, name in
        .init(name, points: Self.points(curve, outcome.duration) { Self.place($0, axis) })
      },
      limit: limit.map {
        Tick(Self.place($0, axis), "promised: \(LogAxis.label($0, .duration))")
      }, height: height)
  }

  func staleness(_ outcome: Outcome, _ run: RunResult) -> PagePart? {
    let chart = PageSeries(outcome: outcome, run: run)
    let curves = chart.staleness
    guard curves.contains(where: { $0.values.contains { $0 ?? 0 > 0 } }) else { return nil }
    let facts = ServiceFacts(outcome: outcome)
    return .lines(
      durations(
        "how old the oldest answer of each moment is, by where it was written and read", curves,
        names: curves.map { facts.plain($0.name) }, outcome,
        limit: chart.stalenessLimit, height: 180))
  }

  // MARK: - Reasons

  /// A bar for each client region with the parts of its latency, and what would change it.
  func reasons(_ outcome: Outcome, _ operation: Attribution.Operation) -> PagePart? {
    let splits = WhySplit.all(of: outcome, operation)
    let names = PlaceNames(outcome, splits)
    let bars = bars(
      splits.map { split in
        let note = split.sentence(
          operation, from: names.sentencePlace(split), near: names.region(split))
        return (names.sentencePlace(split), split, note)
      })
    return bars.map {
      .bars(BarChart("mean \(operation.noun) by \(operation.place)", bars: $0))
    }
  }

  /// The same for several scenarios, a bar each.
  func reasons(_ outcomes: [Outcome], _ operation: Attribution.Operation) -> PagePart? {
    let found = outcomes.enumerated().compactMap { index, outcome in
      WhySplit.whole(of: outcome, operation).map {
        (Self.name(outcome, index, of: outcomes), $0, "")
      }
    }
    return bars(found).map {
      .bars(BarChart("mean \(operation.noun) of all regions", bars: $0))
    }
  }

  /// The largest causes one by one, and the others together.
  private func bars(_ splits: [(name: String, split: WhySplit, note: String)]) -> [BarChart.Bar]? {
    let longest = splits.map(\.split.meanTotal).max() ?? 0
    guard longest > 0 else { return nil }
    func time(_ cause: WhyCause, _ split: WhySplit) -> Int64 {
      cause.parts.reduce(0) { $0 + split.mean[$1.rawValue] }
    }
    let sums = WhyCause.allCases.map { cause in
      (cause, splits.reduce(Int128(0)) { $0 + Int128(time(cause, $1.split)) })
    }
    let ranked = sums.enumerated().sorted {
      $0.element.1 != $1.element.1 ? $0.element.1 > $1.element.1 : $0.offset < $1.offset
    }.map(\.element.0)
    return splits.map { name, split, note in
      var parts = ranked.prefix(4).map { ($0.shortName, time($0, split), $0.kind) }
      parts.append(("other", split.meanTotal - parts.reduce(0) { $0 + $1.1 }, 4))
      return BarChart.Bar(
        name, value: PlainNumber.duration(split.meanTotal),
        // What nobody would see is left out.
        parts: parts.filter { $0.1 * 200 > longest || $0.1 * 2 > split.meanTotal }.map {
          name, time, kind in
          .init(
            "\(name) \(PlainNumber.duration(time))", share: Double(time) / Double(longest),
            kind: kind)
        }, note: note)
    }
  }
}

extension WhyCause {
  /// Its look in bars, the same in all of them; what is like it looks alike.
  fileprivate var kind: Int {
    switch self {
    case .replication: 0
    case .leaderTrip: 1
    case .readBatch: 2
    case .clientTrip: 3
    case .leaderDisk, .followerDisk, .memberDisk: 5
    case .noLeader, .clientWait, .serving, .apply, .fanOut: 4
    }
  }
}
