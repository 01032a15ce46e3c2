import FedsimDocuments
import FedsimLayoutSearch
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The web page of a plan for Kubernetes: the recommendation first, and then the evidence.
extension DesignReport {
  var cover: PageCover {
    PageCover(
      title: "Stretch or federate?",
      subtitle:
        "\(counted(designs.count, "design")) for \(counted(request.nodes, "node")) and "
        + "users in \(names(request.base.users.map(\.site)))",
      summary: [summary[0]], isLeadEmphasized: true,
      pictures: [.list(Array(summary.dropFirst()))]
        + (ranking.recommended.map { [.memberMap(diagram(of: $0))] } ?? []),
      footer: designs.map(\.trials[0].outcome).pageFooter)
  }

  func pageSections(_ options: ReportOptions, in frame: ReportFrame) -> [ReportSection] {
    let lists = details.filter { !$0.items.isEmpty }.enumerated().map { index, list in
      ReportSection(
        list.title, isCollapsed: index > (verdict.others.isEmpty ? 0 : 1), [.list(list.items)])
    }
    let chart = decidingTrial.flatMap { trial in
      callChart(of: trial).map { ReportSection(trial.title.capitalizedFirst, [.lineChart($0)]) }
    }
    return [chart].compactMap(\.self) + [
      ReportSection("The best design of each topology", blocks(of: featured, in: frame)),
      ReportSection("Outages by size", [downtimeBars(in: frame)]),
      ReportSection("Cost against downtime", [.lineChart(costChart)]),
      sizingSection,
    ] + lists + [
      ReportSection(
        "All designs", isCollapsed: true,
        [legendBlock(of: designs, in: frame)] + wholeTable.blocks(in: frame)),
      PlanScreen.commandSection(options),
    ]
  }

  /// The trial by which the recommended design beats its rival, or else its worst outage.
  private var decidingTrial: DesignTrial? {
    guard let rival = ranking.rival else { return designs[0].worstTrial(of: .outage)?.trial }
    return switch losingRow(of: rival) {
    case .clusterFaultDowntime?: rival.worstTrial(of: .clusterFault)?.trial
    case .callDowntime?: rival.worstTrial(of: .outage)?.trial
    default: designs[0].worstTrial(of: .outage)?.trial
    }
  }

  /// Returns the sites of a design with their control-plane machines, workers and databases.
  private func diagram(of design: DesignAssessment) -> MemberMap {
    let (plan, sites) = (design.trials[0].trial.plan, design.design.sites)
    let managed = design.trials[0].trial.managedGroups
    let members = sites.map { site in
      plan.groups.filter { !managed.contains($0) }.flatMap { group in
        let first = group.members.firstIndex { $0.region == group.preferredLeaderRegion } ?? 0
        return group.members.indices.filter { plan.sites[group.members[$0].region] == site }
          .map { (name: "\(group.name)/\(group.members[$0].name)", leads: $0 == first) }
      }
    }
    let captions = sites.map { site -> String in
      let isHub = design.kind.hasHub && design.design.controlSites.contains(site)
      let lines = [
        managed.contains { plan.sites[$0.members[0].region] == site }
          ? "managed control plane" : nil, isHub ? "hub" : nil,
        design.regions.first { $0.site == site }.map { counted($0.nodes, "worker") }
          ?? "no workers",
        replicas(at: site, of: design).map { counted($0, "application pod") },
      ]
      return (lines.compactMap(\.self) + databaseRoles(at: site, of: design.design)).joined(
        separator: "\n")
    }
    // Beyond four sites, the arcs between all of them would hide each other.
    let pairs = sites.indices.flatMap { one in sites.indices[(one + 1)...].map { (one, $0) } }
    let links = pairs.filter { sites.count <= 4 || $1 == $0 + 1 }.compactMap { one, other in
      request.base.map.roundTrip(between: sites[one], and: sites[other]).map {
        MemberMap.Link(
          ends: (one, other), weight: 0.1, label: PlainNumber.duration($0.time.nanoseconds))
      }
    }
    return MemberMap(
      sites: zip(sites, members).map {
        .init(name: request.base.shortName($0), members: $1.map(\.name))
      },
      links: links,
      state: .init(
        sites: captions, members: members.map { $0.map { $0.leads ? .leader : .follower } },
        links: links.map { _ in .busy }),
      linkLegend: members.joined().isEmpty
        ? "Arcs are round trips." : "Symbols are control-plane machines, and arcs are round trips.")
  }

  /// Returns the successful calls in `trial`, of the named designs that have run it.
  private func callChart(of trial: DesignTrial) -> LineChart? {
    let results = named.compactMap { design in
      design.trials.first { $0.trial.title == trial.title }.map { (design: design, result: $0) }
    }
    guard let duration = results.map(\.result.outcome.duration).max(), duration > 0 else {
      return nil
    }
    let curves = results.enumerated().map { position, pair -> LineChart.Curve in
      let figure = pair.result.card[.callDowntime]
      let run = pair.result.outcome.runs[figure?.worstRun ?? 0]
      let all = run.series.filter { $0.metric == .callOKRatio }
      let series =
        all.first { $0.labels[.region] == figure?.filter[.region] }
        ?? StoryChart.successes(in: run, ofCalls: true).first
      let values = series?.values ?? []
      // Few calls arrive in one step, so each point is the mean of several.
      let size = max(1, Int(duration / 90 / max(1, series?.step ?? 1)))
      let points = stride(from: 0, to: values.count, by: size).compactMap {
        start -> LineChart.Point? in
        let known = values[start...].prefix(size).compactMap(\.self)
        guard let series, !known.isEmpty else { return nil }
        return LineChart.Point(
          x: (Double(start) + Double(size) / 2) * Double(series.step) / Double(duration),
          y: Double(known.reduce(0, +)) / Double(known.count) / 1e6)
      }
      let name = BadgedName(
        pair.design.kind.rawValue, style: .series(position))
      return LineChart.Curve(name: name, points: points)
    }
    return LineChart(
      title: "Successful calls in the worst region. The fault is repaired after "
        + "\(time(trial.event.length(in: request).nanoseconds)).",
      xTicks: TimeAxis(duration: duration, columns: 40).ticks,
      yTicks: [0, 50, 100].map { AxisTick(Double($0) / 100, "\($0)%") }, curves: curves, height: 190
    )
  }

  /// The costs of the featured and the named designs, against their longest downtime in any trial.
  private var costChart: LineChart {
    let shown = designs.filter { own in (featured + named).contains { $0.kind == own.kind } }
    let times = shown.map { worstDowntime(of: $0)?.figure.value }
    let costStep = Self.roundStep(for: shown.map(\.cost.total).max() ?? 0, count: 3)
    let longest: Int64 = times.compactMap(\.self).max() ?? 0
    let roundSeconds: [Int64] = [5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200]
    let roundTimes = roundSeconds.map { $0 * 1_000_000_000 }
    let timeStep: Int64 = roundTimes.first { $0 * 4 >= longest } ?? 10_800_000_000_000
    var points: [LineChart.Point] = []
    for (design, time) in zip(shown, times) {
      var point = LineChart.Point(
        x: Double(design.cost.total) / (Double(costStep) * 3.4),
        y: time.map { Double($0) / Double(timeStep * 5) } ?? 1,
        mark: design.passes(request.limits) ? .dot : .ring, label: design.kind.rawValue)
      // Designs that nearly coincide share a label.
      if let near = points.firstIndex(where: {
        !$0.label.isEmpty && abs($0.x - point.x) < 0.25 && abs($0.y - point.y) < 0.11
      }) {
        points[near].label += ", " + point.label
        point.label = ""
      }
      points.append(point)
    }
    let timeTicks = (1...4).map { count -> AxisTick in
      let seconds = timeStep * Int64(count) / 1_000_000_000
      return AxisTick(
        Double(count) / 5, timeStep < 60_000_000_000 ? "\(seconds) s" : "\(seconds / 60) min")
    }
    let costTicks = (0...3).map { count -> AxisTick in
      let label = count == 0 ? "$0" : PlainNumber.dollars(costStep * Int64(count))
      return AxisTick(Double(count) / 3.4, label)
    }
    return LineChart(
      title: "The longest downtime of users in any trial. A filled dot is known to meet the "
        + "requirements.",
      xTicks: costTicks,
      yTicks: [AxisTick(0, "0")] + timeTicks + [AxisTick(1, "endless")],
      curves: [
        .init(name: BadgedName("", style: .series(0)), points: points.flatMap { [$0, nil] })
      ],
      height: 230, xTitle: "cost per month")
  }

  /// Returns the smallest round number of dollars of which `count` reach `cost`.
  private static func roundStep(for cost: Int64, count: Int64) -> Int64 {
    var power: Int64 = 10_000_000
    while power * 5 * count < cost { power *= 10 }
    return [10, 15, 20, 25, 30, 40, 50].map { power / 10 * $0 }.first { $0 * count >= cost }
      ?? power
  }
}
