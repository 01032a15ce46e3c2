import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The worst harms over time: what works during an outage, or how slow requests and changes become.
package struct StoryChart {
  private let outcomes: [Outcome]
  private let runs: [SeedResult]
  /// The words after a title that say which of several seeds is shown.
  private let seedNote: String
  /// One or two panels, of which the first shows the worst harm that has a series.
  private var panels: [StoryPanel] = []

  var topic: StoryPanel.Topic { panels[0].topic }

  /// Fails if nothing was harmed or put at risk by a partition, or if all designs fare alike.
  package init?(_ summary: ReportSummary) {
    let causes = summary.headline.causes
    outcomes = causes.map(\.outcome)
    guard !outcomes.contains(where: \.runs.isEmpty) else { return nil }
    runs = zip(outcomes, summary.shownRuns).map { $0.runs[$1] }
    let seeds = runs.map(\.seed).distinct.map(String.init)
    let failed = "seed\(seeds.count > 1 ? "s" : "") \(seeds.listed)"
    seedNote =
      outcomes[0].runs.count == 1
      ? "" : ", in \(summary.showsFailedSeed ? failed : "a typical seed")"
    for (topic, row) in Self.topics(of: causes.map(\.card)) where panels.count < 2 {
      let regionLimit = outcomes.count > 1 || !panels.isEmpty ? 1 : 3
      guard let panel = StoryPanel(topic, row: row, causes, runs, regionLimit: regionLimit) else {
        continue
      }
      panels.append(panel)
    }
    if summary.headline.survivesPartition, let row = summary.table.leadingLatency,
      let panel = StoryPanel(unharmed: row, causes[0], runs[0])
    {
      panels = [panel]
    }
    if panels.isEmpty { return nil }
  }

  /// Returns the topics of the harms, each with its most severe row, the worst first.
  private static func topics(of cards: [Scorecard]) -> [(StoryPanel.Topic, ScoreRow)] {
    let harms = Scorecard.rankedRows.filter { row in cards.contains { $0.showsHarm(row) } }
    // The scorecard leaves out the API of a lost cluster, which would dwarf a few failed requests.
    let hasLostCluster = cards.contains { !$0.lostClusters.isEmpty }
    func severity(of row: ScoreRow) -> Double { cards.map { $0.severity(of: row) }.max() ?? 0 }
    var found: [(topic: StoryPanel.Topic, row: ScoreRow)] = []
    for row in Scorecard.ordered(harms, by: severity) {
      guard let topic = StoryPanel.Topic(of: row), !found.contains(where: { $0.topic == topic }),
        row != .requestsFailed || !hasLostCluster
      else { continue }
      // Deployments are blocked in most outages of the API, whose strip then shows that too.
      if topic == .deployments, found.contains(where: { $0.topic == .requests }) { continue }
      // Beside an outage, late changes and a few slow requests are only its effects.
      if !topic.isOutage, let outage = found.first(where: \.topic.isOutage) {
        guard topic == .latency, row.measured?.isTail == false,
          severity(of: row) > severity(of: outage.row) / 20
        else { continue }
      }
      found.append((topic, row))
    }
    return found
  }

  /// One run for each different set of faults, with the title of its lanes.
  private var faultRuns: [(title: String, run: SeedResult)] {
    if outcomes.haveSameTimeline { return [("faults", runs[0])] }
    return runs.enumerated().map { (outcomes.shortNames[$0], $1) }
  }

  /// Returns the chart for a terminal, with a strip for each curve. The lowest bar means zero,
  /// and the highest leaves a gap to the next strip. The strips of `services` share its axis.
  func lines(ofFirst count: Int, above services: [StripChart.Panel] = [], in frame: ReportFrame)
    -> [Line]
  {
    let panels = panels.prefix(count)
    guard frame.draws, count > 0 else { return [] }
    let all = panels.flatMap { panel in panel.curves.map { labels(of: $0, in: panel) } }
    let names: [String] = all.map(\.left) + services.flatMap(\.names)
    let plot = TerminalPlot(frame, left: names, right: all.map(\.right))
    let time = TimeAxis(duration: outcomes.longestDuration, columns: plot.columns)
    let strips = panels.flatMap { panel in
      frame.titleLines(panel.title + seedNote)
        + panel.curves.map { curve in
          let cells = panel.heights(of: curve.series, count: plot.columns, on: panel.stripAxis).map
          {
            frame.charset.verticalBar(eighths: $0.map { 1 + Int($0 * 6) } ?? 0)
          }
          let (left, right) = labels(of: curve, in: panel)
          return plot.labeledRow(left, String(cells), right, style: .series(curve.design))
        }
    }
    let faults = faultRuns.flatMap { title, run in
      FaultLanes(axis: time, run: run).lanes().map { plot.labeledRow(title, $0) }
    }
    let discovered = services.flatMap { $0.rows(of: .services, on: plot, time) }
    let axis =
      outcomes.count > 1 ? [plot.compactXAxisLine(time.ticks)] : plot.xAxisLines(time.ticks)
    return strips + discovered + faults + axis
  }

  private func labels(of curve: StoryPanel.Curve, in panel: StoryPanel) -> (
    left: String, right: String
  ) {
    let peak =
      panel.topic.isOutage ? nil : "up to \(Quantity.duration.plainText(curve.series.highest))"
    return curve.owner.isEmpty ? (curve.region, peak ?? "") : (curve.owner, peak ?? curve.region)
  }

  /// The charts for a web page: one of the first panel for each design, or one of each panel for a
  /// single scenario.
  package var pageCharts: [ReportBlock] {
    guard outcomes.count > 1 else { return panels.map { pageChart($0.title, $0.curves, of: $0) } }
    return panels[0].curves.map { curve in
      let place = curve.region.isEmpty ? "" : " in \(curve.region)"
      return pageChart("\(panels[0].title)\(place): \(curve.owner)", [curve], of: panels[0])
    }
  }

  private func pageChart(_ title: String, _ curves: [StoryPanel.Curve], of panel: StoryPanel)
    -> ReportBlock
  {
    let (duration, axis) = (Double(max(1, outcomes.longestDuration)), panel.axis)
    let ticks =
      panel.topic.isOutage
      ? [0, 100].map { AxisTick(Double($0) / 100, "\($0)%") }
      : (axis.powersOfTen.count > 1 ? axis.powersOfTen : [axis.high, axis.low]).map {
        AxisTick(axis.position($0), Quantity.duration.shortText($0))
      }
    let lines = curves.enumerated().map { number, curve in
      let heights = panel.heights(of: curve.series, count: 240, on: axis)
      let points = heights.enumerated().map { index, height in
        height.map { LineChart.Point(x: Double(index) / 239, y: $0) }
      }
      let name = curve.owner.isEmpty ? curve.region : curve.owner
      return LineChart.Curve(
        name: BadgedName(name, style: .series(curve.design + number)), points: points)
    }
    let faults = runs[curves[0].design].disruptionIntervals(of: duration)
    return .lineChart(
      LineChart(
        title: title + seedNote,
        xTicks: TimeAxis(duration: outcomes.longestDuration, columns: 40).ticks,
        yTicks: ticks, curves: lines, height: 100,
        lanes: ReplayView.Lane.packing(faults, title: "")))
  }
}
