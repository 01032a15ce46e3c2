import FedsimLayoutSearch
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

// The web page of a plan for Kubernetes: the recommendation first, and then the evidence.
extension DesignReport {
  var cover: PageCover {
    PageCover(
      title: "Stretch or federate?",
      subtitle:
        "\(counted(designs.count, "design")) for \(counted(request.nodes, "node")) and "
        + "users in \(names(request.base.users.map(\.site)))",
      summary: summary.withLeadSentence, isLeadEmphasized: true,
      pictures: ranking.recommended.map { [.memberMap(diagram(of: $0))] } ?? [],
      footer: designs.map(\.trials[0].outcome).pageFooter)
  }

  func pageSections(in frame: ReportFrame) -> [ReportSection] {
    let leading = designs.indices.filter { $0 < 3 || featured.contains($0) }.prefix(4).map(\.self)
    let lists = details.filter { !$0.items.isEmpty }.enumerated().map { index, list in
      ReportSection(list.title, isCollapsed: index > 0, [.list(list.items)])
    }
    return [
      ReportSection("The worst outage", callChart(of: leading).map { [.lineChart($0)] } ?? []),
      ReportSection(
        "Cost against downtime", [.lineChart(costChart), .legend(legend(isShort: false))]),
      ReportSection(
        "Where the leading designs differ", table(of: leading).blocks(.major, in: frame)),
    ] + lists + [
      ReportSection(
        "All figures", isCollapsed: true, table(of: Array(designs.indices)).blocks(in: frame))
    ]
  }

  /// Returns the sites of a design with their control-plane machines, workers and round trips.
  private func diagram(of design: DesignAssessment) -> MemberMap {
    let (plan, sites) = (design.trials[0].trial.plan, design.design.sites)
    let members = sites.map { site in
      plan.groups.flatMap { group in
        let first = group.members.firstIndex { $0.region == group.preferredLeaderRegion } ?? 0
        return group.members.indices.filter { plan.sites[group.members[$0].region] == site }
          .map { (name: "\(group.name)/\(group.members[$0].name)", leads: $0 == first) }
      }
    }
    let captions = sites.map { site -> String in
      let isHub = design.design.kind.hasHub && design.design.controlSites.contains(site)
      guard let region = design.regions.first(where: { $0.site == site }) else {
        return isHub ? "hub" : "no workers"
      }
      return (isHub ? "hub\n" : "") + counted(region.nodes, "worker")
        + (region.replicas.map { "\n" + counted($0, "replica") } ?? "")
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
      linkLegend: "Symbols are control-plane machines, and arcs are round trips.")
  }

  /// Returns the successful calls of the designs at `indexes`, each in its own worst outage.
  private func callChart(of indexes: [Int]) -> LineChart? {
    let results = indexes.map { designs[$0].worstOutage }
    guard let duration = results.map(\.outcome.duration).max(), duration > 0 else { return nil }
    let curves = zip(indexes, results).enumerated().map { position, pair -> LineChart.Curve in
      let (design, result) = (designs[pair.0], pair.1)
      let run = result.outcome.runs[result.card[.callDowntime]?.worstRun ?? 0]
      let series = StoryChart.successes(in: run, ofCalls: true).first
      let values = series?.values ?? []
      // Few calls arrive in one step, so each point is the mean of several.
      let size = max(1, Int(duration / 60 / max(1, series?.step ?? 1)))
      let points = stride(from: 0, to: values.count, by: size).compactMap {
        start -> LineChart.Point? in
        let known = values[start...].prefix(size).compactMap(\.self)
        guard let series, !known.isEmpty else { return nil }
        return LineChart.Point(
          x: (Double(start) + Double(size) / 2) * Double(series.step) / Double(duration),
          y: Double(known.reduce(0, +)) / Double(known.count) / 1e6)
      }
      let name = BadgedName(
        design.design.kind.rawValue, letter: letter(of: design), style: .series(position),
        detail: result.trial.title)
      return LineChart.Curve(name: name, points: points)
    }
    return LineChart(
      title: "Successful calls in the worst region. A curve ends once its design is steady.",
      xTicks: TimeAxis(duration: duration, columns: 40).ticks,
      yTicks: [0, 50, 100].map { AxisTick(Double($0) / 100, "\($0)%") }, curves: curves, height: 190
    )
  }

  private var costChart: LineChart {
    let (costs, times) = (designs.map(\.cost.total), designs.map { $0.card[.callDowntime]?.value })
    let (low, high) = (Double(costs.min() ?? 0) * 0.9, Double(costs.max() ?? 0) * 1.08 + 1)
    let step =
      [10, 30, 60, 120, 300, 600, 1_200].map { Int64($0) * 1_000_000_000 }
      .first { $0 * 4 >= times.compactMap(\.self).max() ?? 0 } ?? 1_200_000_000_000
    var points: [LineChart.Point] = []
    for (design, _) in zip(designs, times).sorted(by: { $0.1 ?? .max > $1.1 ?? .max }) {
      let time = design.card[.callDowntime]
      var point = LineChart.Point(
        x: (Double(design.cost.total) - low) / (high - low),
        y: time?.value.map { Double($0) / Double(step * 5) } ?? 1,
        mark: design.passes(request.limits) ? .dot : .ring)
      point.label = letter(of: design) + (design.isComplete || !design.survives ? "" : "+")
      // Designs that nearly coincide share a label, which lists them from the top down.
      if let near = points.firstIndex(where: {
        !$0.label.isEmpty && abs($0.x - point.x) < 0.05 && abs($0.y - point.y) < 0.13
      }) {
        (points[near].label, point.label) = (points[near].label + " " + point.label, "")
      }
      points.append(point)
    }
    return LineChart(
      title: "Users' downtime in the worst outage. A filled dot meets the requirements."
        + (points.contains { $0.label.contains("+") }
          ? " With +, the downtime may be longer." : ""),
      xTicks: [0.1, 0.5, 0.9].map {
        AxisTick($0, PlainNumber.dollars(Int64(low + $0 * (high - low))))
      },
      yTicks: (0...4).map {
        AxisTick(Double($0) / 5, $0 == 0 ? "0" : PlainNumber.duration(step * $0))
      } + [AxisTick(1, "endless")],
      curves: [
        .init(name: BadgedName("", style: .series(0)), points: points.flatMap { [$0, nil] })
      ],
      height: 230, xTitle: "cost per month")
  }
}
