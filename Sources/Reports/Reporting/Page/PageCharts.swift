import Pages
import Results
import Statistics
import Text

/// The charts of latency and downtime, from the same figures as those on a terminal.
struct PageCharts {
  let parts: PageParts

  private var outcomes: [Outcome] { parts.outcomes }

  /// The percentiles of writes, or of reads where nothing was written.
  var percentiles: [PagePart] {
    let metrics = ServiceKind.allCases.map(\.metric)
    guard
      let metric = metrics.first(where: { metric in
        outcomes.contains { $0.histogram(metric).count > 0 }
      })
    else { return [] }
    let histograms = outcomes.map { $0.histogram(metric) }
    let ranks = NinesAxis(for: histograms)
    let places = ranks.ranks(201)
    let values = histograms.map { $0.count > 0 ? $0.quantiles(partsPerMillion: places) : [] }
    let axis = PageAxis(covering: Array(values.joined()), .duration, isLogarithmic: true)
    let curves = zip(parts.names, values).map { name, values in
      LineChart.Curve(
        name, points: values.enumerated().map { .init(Double($0) / 200, axis.place($1)) },
        end: values.last.map { "\(name.letter) \(PlainNumber.duration($0))" } ?? "")
    }
    var chart = LineChart(
      "\(metric.entry.title.capitalizedFirst), all regions and the whole run\(axis.suffix)",
      x: ranks.marks.filter { $0.nines > 0 }.map { Tick($0.nines / Double(ranks.nines), $0.text) },
      y: axis.ticks(height: 240), curves: curves, height: 240)
    chart.xTitle = "Share of successful requests that are faster (log scale)"
    return [.lines(chart)]
  }

  /// The downtime by stage, and the mean latency of each kind of request by cause.
  var breakdowns: [PagePart] {
    let latencies = Attribution.Operation.allCases.compactMap(latency)
    return [[downtime].compactMap(\.self), latencies].filter { !$0.isEmpty }.map { .waterfalls($0) }
  }

  /// A duration and its consecutive parts, in nanoseconds.
  private typealias Split = (name: Name, total: Int64, parts: [(String, Int64)], note: String)

  /// The regions of one scenario, or the worst region of each of several.
  private var downtime: Waterfall? {
    let splits = zip(outcomes, parts.names).flatMap { outcome, name -> [Split] in
      let facts = ServiceFacts(outcome: outcome)
      return facts.gaps.prefix(outcomes.count == 1 ? 4 : 1).compactMap { gap in
        var name = name
        let place = "Clients in \(facts.plain(gap.users.name))"
        if outcomes.count == 1 { name.text = place } else { name.detail = place.uncapitalizedFirst }
        return DowntimeSplit(gap, of: facts).map { split in
          (name, gap.time, split.stages.map { ($0.stage.title, $0.time) }, "")
        }
      }
    }
    return waterfall("Downtime by stage", splits)
  }

  private func latency(_ operation: Attribution.Operation) -> Waterfall? {
    func split(_ name: Name, _ source: WhySplit, note: String = "") -> Split {
      let causes = WhyCause.allCases.map { cause in
        (cause.shortName, cause.parts.reduce(0) { $0 + source.mean[$1.rawValue] })
      }
      return (name, source.meanTotal, Array(causes.sorted { $0.1 > $1.1 }.prefix(4)), note)
    }
    let isBefore = outcomes.contains { ServiceFacts(outcome: $0).isBeforeFaults }
    let title =
      "Mean \(operation.noun)\(operation == .watch ? "" : " latency")"
      + (isBefore ? " before the fault" : "")
    guard outcomes.count == 1 else {
      let splits = zip(outcomes, parts.names).compactMap { outcome, name in
        WhySplit.whole(of: outcome, operation).map { split(name, $0) }
      }
      return waterfall("\(title), all regions", splits)
    }
    let sources = WhySplit.all(of: outcomes[0], operation)
    let names = PlaceNames(outcomes[0], sources)
    let splits = sources.map {
      let place = names.sentencePlace($0)
      return split(
        Name(place, tone: .series(0)), $0,
        note: $0.sentence(operation, from: place, near: names.region($0)))
    }
    return waterfall("\(title), by \(operation == .watch ? "watcher" : "client") region", splits)
  }

  /// Draws `splits` on one scale. Parts under 3% of their total are summed up as "other".
  private func waterfall(_ title: String, _ splits: [Split]) -> Waterfall? {
    guard let longest = splits.map(\.total).max(), longest > 0 else { return nil }
    let totals = splits.map { split in
      var shown = split.parts.filter { $0.1 > split.total / 33 }
      let rest = split.total - shown.reduce(0) { $0 + $1.1 }
      if rest > split.total / 200 { shown.append(("other", rest)) }
      if shown.count == 1 { shown[0].1 = split.total }
      return Waterfall.Total(
        split.name, value: PlainNumber.duration(split.total),
        parts: shown.map {
          .init($0, value: PlainNumber.duration($1), share: Double($1) / Double(longest))
        }, note: split.note)
    }
    return Waterfall(title, totals: totals)
  }
}
