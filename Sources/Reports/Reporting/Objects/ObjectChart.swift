import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Shows what each place holds over time of the objects and services that steps name.
struct ObjectChart {
  /// The most strips of a panel in a chart that is not complete.
  private static let maxStrips: Int = 8

  private let runs: [ObjectRun]
  private let frame: ReportFrame
  /// The names of the objects in the order of their first steps, and then those of the services.
  let objects: [String]

  init(_ runs: [ObjectRun], _ frame: ReportFrame) {
    (self.runs, self.frame) = (runs, frame)
    objects = runs.flatMap { $0.run.historiesOfSteps.map(\.name) }.distinct
  }

  /// Returns the chart of the first `count` objects, or the complete chart.
  func blocks(ofFirst count: Int? = nil) -> [ReportBlock] {
    let shown = objects.prefix(count ?? .max)
    let panels = shown.flatMap { self.panels(of: $0, isComplete: count == nil) }
    let named = runs.flatMap(\.run.services).filter { !$0.requests.isEmpty }.map(\.name)
    let services = shown.filter(named.contains).flatMap { service in
      runs.compactMap { $0.panel(ofService: service) }
    }
    return StripChart(subject: .objects, runs: runs, frame: frame).blocks(of: panels)
      + StripChart(subject: .services, runs: runs, frame: frame).blocks(of: services)
  }

  private func panels(of object: String, isComplete: Bool) -> [StripChart.Panel] {
    runs.compactMap { source in
      guard let history = source.run.objects.first(where: { $0.name == object }) else { return nil }
      var strips = history.strips
      while !isComplete, strips.count > Self.maxStrips,
        let extra = strips.lastIndex(where: \.role.isEmpty)
      { strips.remove(at: extra) }
      return StripChart.Panel(strips, of: history, in: source)
    }
  }
}
