import FedsimDocuments
import FedsimFindings
import FedsimResults

// Latency over time as vector graphics, for a web page or an SVG picture.
extension TimelineChart {
  /// The plots of each panel, followed by the failures of the same clients if there are any.
  var graphics: [ReportBlock] {
    panels.flatMap { clients, plots -> [ReportBlock] in
      let latencies = plots.map { plot in
        lineChart(
          "\(plot.title.capitalizedFirst) (log scale\(seedSuffix))", plot.curves,
          ticks: axis.ticks.spaced(atLeast: 0.12), height: 180, position: axis.position)
      }
      let failing: [Curve] = clients.sources.compactMap { source in
        failures(of: source).map { ($0, source.pen, source.name) }
      }
      guard !failing.isEmpty else { return latencies }
      // The legend of several curves names them, and the title a single one.
      let owner = failing.count == 1 && !failing[0].name.isEmpty ? " in \(failing[0].name)" : ""
      let shares = lineChart(
        "Failed requests\(clients.titleSuffix)\(owner), or 100% during downtime", failing,
        ticks: [AxisTick(0, "0%"), AxisTick(1, "100%")], height: 100
      ) { Double($0) / 1e6 }
      return latencies + [shares]
    }
  }

  private func lineChart(
    _ title: String, _ curves: [Curve], ticks: [AxisTick], height: Int, position: (Int64) -> Double
  ) -> ReportBlock {
    let duration = Double(max(1, outcomes.longestDuration))
    let lines = curves.map { series, pen, name in
      let points = series.values.enumerated().map { index, value in
        let time = (Double(index) + 0.5) * Double(series.step)
        return value.map { LineChart.Point(x: time / duration, y: position($0)) }
      }
      return LineChart.Curve(name: BadgedName(name, style: pen.style), points: points)
    }
    let faultRuns =
      outcomes.haveSameTimeline ? [("", runs[0])] : Array(zip(outcomes.shortNames, runs))
    let lanes = faultRuns.flatMap { name, run in
      ReplayView.Lane.packing(run.disruptionIntervals(of: duration), title: name)
    }
    return .lineChart(
      LineChart(
        title: title, xTicks: TimeAxis(duration: outcomes.longestDuration, columns: 40).ticks,
        yTicks: ticks, curves: lines, height: height, lanes: lanes))
  }
}
