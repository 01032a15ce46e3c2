import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimSimKernel
import FedsimText

extension TopologyReport {
  var cover: PageCover {
    let users = request.users.map { request.shortName($0.site) }.listed
    let summary = summary.withLeadSentence

    return PageCover(
      title: "Where to run the control plane",
      subtitle: "\(counted(layouts.count, "layout")) of etcd for users in \(users), simulated "
        + "during the loss of a \(request.survives.rawValue)",
      summary: summary, footer: outcomes.pageFooter)
  }

  /// Returns a short name for `layout`, with its verdict as the detail.
  private func nameWithVerdict(_ layout: Assessment) -> BadgedName {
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
    let failures = layout.failures.count
    let verdict =
      failures > 0 ? "✗ Fails \(counted(failures, "requirement"))" : "Meets all requirements"
    return badgedName(text, layout, detail: isRecommended(layout) ? "✓ Recommended" : verdict)
  }

  // MARK: - Figures

  /// Returns the range of `times`; nil if any is nil, which stands for an unbounded time.
  private func rangeIfAllBounded(_ times: [Int64?]) -> ClosedRange<Int64>? {
    times.contains(nil) ? nil : times.compactMap(\.self).range
  }

  /// The users whose downtime counts, as a noun phrase.
  private var downtimeScope: String {
    request.excusesLostUsers ? "users outside the lost region" : "all users"
  }

  /// Bar charts of each layout's latencies, downtime and data loss.
  var tradeOffChart: [ReportBlock] {
    let latencies: [Int64?] = layouts.flatMap { $0.writes + $0.reads }
    let slowest: Int64 = latencies.compactMap(\.self).max() ?? 0
    func bar(_ times: ClosedRange<Int64>?, of scale: Int64, unbounded: String) -> BarTable.Bar {
      guard let times else { return .init(text: "✗ \(unbounded)", range: nil) }
      let shares = [times.lowerBound, times.upperBound].map { Double($0) / Double(max(1, scale)) }
      return .init(
        text: times.upperBound == 0 ? "none" : PlainNumber.span(times), range: shares[0]...shares[1]
      )
    }
    // A finite data loss stays clearly shorter than the bar of an unlimited one.
    let loss = 3 * (layouts.compactMap(\.dataLoss).max() ?? 0)
    let outage = request.outage.nanoseconds
    let rows = layouts.map { layout in
      let bars = [
        bar(rangeIfAllBounded(layout.writes), of: slowest, unbounded: "times out"),
        bar(rangeIfAllBounded(layout.reads), of: slowest, unbounded: "times out"),
        bar(rangeIfAllBounded([layout.downtime]), of: outage, unbounded: "no recovery"),
        bar(rangeIfAllBounded([layout.dataLoss]), of: loss, unbounded: "unlimited"),
      ]
      return (name: nameWithVerdict(layout), bars: bars)
    }
    let note =
      "Latencies are medians in normal operation; the solid part of a bar is the fastest region "
      + "and the pale part reaches to the slowest. Downtime lasts until \(downtimeScope) are "
      + "served again in the worst outage. \"No recovery\" means that some are down until the "
      + "outage ends (\(PlainNumber.duration(outage)) here). Data loss is the window of "
      + "acknowledged writes that can be lost; \"unlimited\" means everything since the last "
      + "backup."
    let downtime = request.excusesLostUsers ? "Downtime in other regions" : "Downtime (RTO)"
    let columns = ["Write latency", "Read latency", downtime, "Data loss (RPO)"]
    let chart = BarTable(title: "Shorter bars are better.", columns: columns, rows: rows)
    return [.barTable(chart), .smallPrint(note)]
  }

  // MARK: - Map

  /// Returns the members of `layout` and the users by region. Arcs join all regions with members,
  /// or each one with the leader's region if that is fixed.
  func memberMap(of layout: Assessment) -> MemberMap {
    let (plan, users) = (layout.plan, request.users.map(\.site))
    let regions = plan.sites
    let members = plan.groups.flatMap { group -> [(MemberPlan, MemberMap.MemberState)] in
      let present = group.members.filter { !$0.joinsLater }
      let isLocal = Set(present.map(\.region)).count == 1
      let leader = present.first {
        !$0.isLearner && (isLocal || $0.region == group.preferredLeaderRegion)
      }
      return present.map { ($0, $0 == leader ? .leader : $0.isLearner ? .learner : .follower) }
    }
    let sites = (layout.topology.sites + layout.topology.learners + users).distinct
    let bySite = sites.map { site in members.filter { regions[$0.0.region] == site } }
    let hosts = sites.indices.filter { !bySite[$0].isEmpty }
    let leading = hosts.filter { bySite[$0].contains { $0.1 == .leader } }
    let links = hosts.flatMap { one in hosts.filter { $0 > one }.map { (one, $0) } }
      .filter { leading.count != 1 || leading.contains($0) || leading.contains($1) }
      .map { one, other in
        let trip = request.map.roundTrip(between: sites[one], and: sites[other])
        let label = trip.map {
          PlainNumber.duration($0.time.nanoseconds) + ($0.isEstimated ? " (estimated)" : "")
        }
        return MemberMap.Link(ends: (one, other), weight: 0.2, label: label ?? "")
      }
    let captions = zip(sites, bySite).map { site, members in
      members.isEmpty ? "users only" : users.contains(site) ? "has users" : "no users"
    }
    return MemberMap(
      sites: zip(sites, bySite).map {
        .init(name: request.shortName($0), members: $1.map(\.0.name))
      },
      links: links,
      state: .init(
        sites: captions, members: bySite.map { $0.map(\.1) }, links: links.map { _ in .busy }),
      linkLegend: "Arcs show round trips.")
  }
}
