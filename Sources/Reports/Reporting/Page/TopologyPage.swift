import Pages
import Plans
import Results
import SimKernel
import Text
import Topologies

extension TopologyReport {
  /// The report as one page.
  public func page(_ options: ReportOptions) -> String {
    let users = CompareAnswer.list(request.users.map { request.shortName($0.site) })
    let outcomes = layouts.map(\.impacts[0].outcome)
    let key = layouts.map { layout in
      var name = self.name(layout)
      (name.text, name.detail) = (
        layout.topology.title(for: request).capitalizedFirst, "(\(layout.name))"
      )
      return name
    }
    let sources = outcomes.flatMap(\.sources).distinct
    var answer = answer.withLeadSentence
    if result.recommended != nil { answer[0] = "Recommendation: " + answer[0].uncapitalizedFirst }
    return Page(
      title: "Where to run the control plane",
      question: "\(counted(layouts.count, "layout")) of etcd for users in \(users), simulated "
        + "during the loss of a \(request.survives.rawValue)",
      answer: answer, tiles: tiles,
      sections: [
        PageSection("Trade-off between latency and recovery", tradeOff),
        PageSection("Map of layout A", [.map(map(of: layouts[0]))]),
        PageSection("All layouts", [.key(key), .table(table)]),
      ] + sections.map { PageSection($0, [.list($1)]) }
        + [PageSection("Sources of the round trips", sources.isEmpty ? [] : [.list(sources)])],
      footer: PageParts.footer(outcomes)
    ).html()
  }

  /// Returns a short name for `layout`, with its verdict as the detail.
  private func name(_ layout: Assessment) -> Name {
    let topology = layout.topology
    let learners =
      topology.learners.isEmpty ? "" : " and \(counted(topology.learners.count, "learner"))"
    let text =
      switch topology.shape {
      case .zones: "Single-region cluster"
      case .stretched: "Stretched cluster, \(topology.sites.count) voters\(learners)"
      case .federated: "Federation without client failover"
      case .failover: "Federation with client failover"
      case .current: "Today's layout"
      }
    let (isChosen, failures) = (isRecommended(layout), layout.failures.count)
    return Name(
      text, letter: label(layout), tone: isChosen ? .good : failures > 0 ? .bad : .neutral,
      detail: isChosen
        ? "✓ Recommended"
        : failures > 0 ? "✗ Fails \(counted(failures, "requirement"))" : "Meets all requirements")
  }

  // MARK: - Figures

  private func range(_ times: [Int64?]) -> ClosedRange<Int64>? {
    let known = times.compactMap(\.self).sorted()
    return known.count < times.count ? nil : known[0]...known[known.count - 1]
  }

  private func text(_ time: Int64?, unbounded: String) -> String {
    time.map { $0 == 0 ? "none" : PlainNumber.duration($0) } ?? unbounded
  }

  private var downtimeScope: String {
    request.allowsWaiting ? "users outside the lost region" : "all users"
  }

  /// The figures of layout A.
  private var tiles: [Tile] {
    let (layout, prices) = (layouts[0], request.prices)
    let (writes, whose) = (range(layout.writes), isRecommended(layout) ? "" : " of A")
    return [
      Tile(
        "Write latency\(whose)", writes.map(PlainNumber.span) ?? "times out",
        note: writes.map(PlainNumber.differs) == true
          ? "Median, from the fastest to the slowest region" : "Median in normal operation"),
      Tile(
        "Downtime (RTO)\(whose)", text(layout.downtime, unbounded: "no recovery"),
        note: "Until \(downtimeScope) are served again in the worst outage"),
      Tile(
        "Data loss (RPO)\(whose)", text(layout.dataLoss, unbounded: "unlimited"),
        note: "Window of acknowledged writes that an outage can lose"),
      Tile(
        "Monthly cost\(whose)", Self.dollars(layout.price),
        note: prices.member == 0 && prices.cluster == 0
          ? "Traffic between regions only; machines are not priced"
          : "Traffic between regions, members and clusters"),
    ]
  }

  /// Each layout's latencies beside its downtime and data loss.
  private var tradeOff: [PagePart] {
    let slowest = layouts.flatMap { $0.writes + $0.reads }.compactMap(\.self).max() ?? 0
    func bar(_ times: ClosedRange<Int64>?, of scale: Int64, unbounded: String) -> BarTable.Bar {
      guard let times else { return .init("✗ \(unbounded)", range: nil) }
      let shares = [times.lowerBound, times.upperBound].map { Double($0) / Double(max(1, scale)) }
      return .init(
        times.upperBound == 0 ? "none" : PlainNumber.span(times), range: shares[0]...shares[1])
    }
    // A finite data loss stays clearly shorter than the bar of an unlimited one.
    let loss = 3 * (layouts.compactMap(\.dataLoss).max() ?? 0)
    let outage = request.outage.nanoseconds
    let rows = layouts.map { layout in
      let bars = [
        bar(range(layout.writes), of: slowest, unbounded: "times out"),
        bar(range(layout.reads), of: slowest, unbounded: "times out"),
        bar(range([layout.downtime]), of: outage, unbounded: "no recovery"),
        bar(range([layout.dataLoss]), of: loss, unbounded: "unlimited"),
      ]
      return (name: name(layout), bars: bars)
    }
    let note =
      "Latencies are medians in normal operation; the solid part of a bar is the fastest region "
      + "and "
      + "the pale part reaches to the slowest. Downtime lasts until \(downtimeScope) are served "
      + "again in the worst outage. \"No recovery\" means that some are down until the outage ends "
      + "(\(PlainNumber.duration(outage)) here). Data loss is the window of acknowledged writes "
      + "that can be lost; \"unlimited\" means everything since the last backup."
    let downtime = request.allowsWaiting ? "Downtime in other regions" : "Downtime (RTO)"
    let columns = ["Write latency", "Read latency", downtime, "Data loss (RPO)"]
    return [.bars(BarTable("Shorter bars are better.", columns: columns, rows: rows)), .note(note)]
  }

  /// The terminal's table, with the recommended column and each verdict marked.
  private var table: PageTable {
    var table = tables(of: layouts.count)[0].onPage()
    let requirements = layouts.flatMap(\.verdicts).map(title)
    for (index, layout) in layouts.enumerated() {
      table.columns[index + 1].name = name(layout)
      table.columns[index + 1].name.text = isRecommended(layout) ? "Recommended" : ""
      table.columns[index + 1].name.detail = ""
    }
    table.rows = table.rows.map { row in
      guard requirements.contains(String(row[0].text.drop { $0 == " " })) else { return row }
      return [.init(row[0].text.replacing("<=", with: "≤"))]
        + row.dropFirst().map {
          $0.mark == .bad ? .init("✗\u{A0}fail", .bad) : .init("✓\u{A0}pass", .good)
        }
    }
    return table
  }

  // MARK: - Map

  /// Returns the members of `layout` and the users by region. Arcs join all regions with members,
  /// or each one with the leader's region if that is fixed.
  private func map(of layout: Assessment) -> MemberMap {
    let (plan, users) = (layout.plan, request.users.map(\.site))
    let regions = plan.sites
    let members = plan.groups.flatMap { group -> [(MemberPlan, MemberMap.MemberState)] in
      let present = group.members.filter { !$0.joinsLater }
      let isLocal = Set(present.map(\.region)).count == 1
      let leader = present.first {
        !$0.isLearner && (isLocal || $0.region == group.preferredLeaderRegion)
      }
      return present.map { ($0, $0 == leader ? .leads : $0.isLearner ? .learns : .follows) }
    }
    let sites = (layout.topology.sites + layout.topology.learners + users).distinct
    let bySite = sites.map { site in members.filter { regions[$0.0.region] == site } }
    let hosts = sites.indices.filter { !bySite[$0].isEmpty }
    let leading = hosts.filter { bySite[$0].contains { $0.1 == .leads } }
    let links = hosts.flatMap { one in hosts.filter { $0 > one }.map { (one, $0) } }
      .filter { leading.count != 1 || leading.contains($0) || leading.contains($1) }
      .map { one, other in
        let trip = request.map.roundTrip(between: sites[one], and: sites[other])
        let label = trip.map {
          PlainNumber.duration($0.time.nanoseconds) + ($0.isEstimated ? " (estimated)" : "")
        }
        return MemberMap.Link(one, other, weight: 0.2, label: label ?? "")
      }
    let captions = zip(sites, bySite).map { site, members in
      members.isEmpty ? "users only" : users.contains(site) ? "has users" : "no users"
    }
    return MemberMap(
      sites: zip(sites, bySite).map { .init(request.shortName($0), members: $1.map(\.0.name)) },
      links: links,
      state: .init(
        sites: captions, members: bySite.map { $0.map(\.1) }, links: links.map { _ in .busy }),
      linkLegend: "Arcs show round trips.")
  }
}
