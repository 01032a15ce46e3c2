import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// Shows whose endpoints each cluster has discovered over time, and for how long it keeps those
/// that are gone.
struct ServiceChart {
  /// The most strips of one scenario on the first screen, and the most services on a page.
  private static let excerptSize: Int = 4
  /// The shortest stale time that gets a label, in nanoseconds. Sampling blurs shorter ones.
  fileprivate static let leastStaleTime: Int64 = 1_000_000_000

  /// For each scenario that records services, the run that pictures show.
  private let runs: [ObjectRun]
  private let frame: ReportFrame
  /// The names of the other scenarios.
  private let unrecorded: [String]
  /// The services that steps name, which `ObjectChart` shows.
  private let named: [String]
  /// The other service whose discovery causes the worst harm of a scenario, or else one that is
  /// looked up in no time; nil if there is none.
  private let featured: String?

  init(_ summary: ReportSummary, _ frame: ReportFrame) {
    let outcomes = summary.outcomes
    self.frame = frame
    runs = outcomes.indices.compactMap { index in
      let shown = summary.shownRuns[index]
      guard let run = outcomes[index].runs.dropFirst(shown).first, !run.services.isEmpty else {
        return nil
      }
      let name = outcomes.count > 1 ? outcomes.shortNames[index] : ""
      return ObjectRun(outcome: outcomes[index], run: run, name: name, expectations: [])
    }
    unrecorded = zip(outcomes, outcomes.shortNames).filter {
      $0.0.runs.allSatisfy(\.services.isEmpty)
    }.map(\.1)
    let worstHarms = summary.causes.compactMap(\.allBreakdowns.first)
    let histories = runs.flatMap(\.run.services)
    let named = histories.filter { !$0.requests.isEmpty }.map(\.name)
    var candidates = worstHarms.compactMap { $0.parts[$0.main].staleService }
    if summary.table.hasOnlyInstantLookups {
      let called = histories.filter { $0.strips.contains { !$0.role.isEmpty } }
      candidates += called.map(\.name)
    }
    (self.named, featured) = (named, candidates.first { !named.contains($0) })
  }

  static func hasData(_ summary: ReportSummary) -> Bool {
    summary.outcomes.contains { $0.runs.first?.services.isEmpty == false }
  }

  /// The complete chart for a terminal.
  var blocks: [ReportBlock] {
    let title = frame.wrapped("Endpoints that each cluster has discovered", .title)
    return [.group([.lines(title)] + allStrips + ReportBlock.paragraphs(notes))]
  }

  /// The strips of all services.
  var allStrips: [ReportBlock] { chart.blocks(of: services.flatMap { panels(of: $0) }) }

  /// The legend, and what the strips cannot show.
  private var notes: [String] {
    let legend =
      "A strip names the clusters that lookups return. It is stale while listed endpoints are "
      + "gone (shaded), or unreachable or behind (dashed)."
    let isProxied = { (run: ObjectRun) in run.outcome.configuration.usesAmbassador }
    let proxies = runs.filter(isProxied).map { source in
      let place = source.name.isEmpty ? "" : " in \(source.name)"
      return "The callers' proxies\(place) eject failing endpoints that stay listed."
    }
    let missing = unrecorded.map { "The result of \($0) records no discovered endpoints." }
    let ofSteps =
      "For a service that steps name, it names all known clusters, and shades missing ones."
    return (frame.draws ? [named.isEmpty ? legend : "\(legend) \(ofSteps)"] : []) + proxies
      + missing
  }

  /// The chart of a few services for a web page, besides that of the `excerpt`.
  var pageBlocks: [ReportBlock] {
    let shown = services.filter { $0 != featured && !named.contains($0) }.prefix(Self.excerptSize)
    return chart.blocks(of: shown.flatMap { panels(of: $0) })
  }

  /// The strips of the featured service. A comparison on a terminal has one for each scenario.
  var excerpt: [ReportBlock] { chart.blocks(of: excerptPanels) }

  var excerptPanels: [StripChart.Panel] {
    guard let featured, frame.format != .terminal || frame.draws else { return [] }
    guard frame.format == .terminal else { return panels(of: featured) }
    let isComparison = runs.contains { !$0.name.isEmpty }
    var panels = panels(of: featured, callerLimit: isComparison ? 1 : Self.excerptSize)
    let title = "Endpoints of \(featured) that its callers have discovered"
    for (index, panel) in panels.enumerated() {
      panels[index].title = index == 0 ? title : ""
      for row in panel.strips.indices {
        panels[index].strips[row].role = ""
        if !panel.source.name.isEmpty { panels[index].strips[row].place = panel.source.name }
      }
    }
    return panels
  }

  private var chart: StripChart { StripChart(subject: .services, runs: runs, frame: frame) }

  /// The names of the services. Those that are stale somewhere come first.
  private var services: [String] {
    let stale = runs.flatMap { source in
      source.run.services.filter { history in
        history.strips.contains { source.staleTime(of: $0) >= Self.leastStaleTime }
      }
    }
    return (stale + runs.flatMap(\.run.services)).map(\.name).distinct
  }

  private func panels(of service: String, callerLimit: Int? = nil) -> [StripChart.Panel] {
    runs.compactMap { $0.panel(ofService: service, callerLimit: callerLimit) }
  }
}

extension ObjectRun {
  /// Returns the strips of `service`. With `callerLimit`, they are only that many of the clusters
  /// that call the service, the stalest first.
  func panel(ofService service: String, callerLimit: Int? = nil) -> StripChart.Panel? {
    guard let history = run.services.first(where: { $0.name == service }) else {
      return nil
    }
    var strips = history.strips
    if let callerLimit {
      strips.removeAll { $0.role != ObjectHistory.Strip.callerRole }
      strips.sort { staleTime(of: $0) > staleTime(of: $1) }
      strips = Array(strips.prefix(callerLimit))
    }
    guard !strips.isEmpty else { return nil }
    var panel = StripChart.Panel(strips.map { labeled($0) }, of: history, in: self)
    let values = panel.strips.flatMap(\.periods).compactMap(\.value).distinct
    let exporters = values.flatMap { $0.split(separator: ObjectHistory.siblingSeparator) }
    // A narrow period has room only for the number of its clusters.
    if exporters.count > 1 {
      panel.title += ", exported by \(exporters.map(String.init).distinct.listed)"
    }
    return panel
  }

  /// Returns `strip` with short names of clusters, and with its stale time in place of its role.
  private func labeled(_ strip: ObjectHistory.Strip) -> ObjectHistory.Strip {
    var result = strip
    for (index, period) in strip.periods.enumerated() {
      result.periods[index].value = period.value.map(shortName)
      result.periods[index].affected = period.affected.map(shortName)
    }
    let (time, last) = (staleTime(of: strip), strip.periods.last)
    let isOpen = last?.affected != nil || last?.condition == .notRecorded
    let label = "stale \(isOpen ? ">" : "")\(Quantity.duration.plainText(time))"
    result.role = time >= ServiceChart.leastStaleTime ? label : ""
    return result
  }

  /// Returns the nanoseconds for which `strip` lists endpoints that are outdated or unreachable.
  fileprivate func staleTime(of strip: ObjectHistory.Strip) -> Int64 {
    let spans = strip.spans(until: run.endTime).filter { $0.period.affected != nil }
    return spans.reduce(0) { $0 + max(0, $1.end - $1.period.start) }
  }
}
