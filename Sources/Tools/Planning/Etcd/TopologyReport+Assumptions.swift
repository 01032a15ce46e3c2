import FedsimDocuments
import FedsimFindings
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimKernel
import FedsimText

extension TopologyReport {

  /// The etcd flags of the recommended layout; empty without one.
  var etcdFlags: [String] {
    guard let group = result.recommended?.plan.groups.first else { return [] }
    return [
      "--heartbeat-interval=\(group.heartbeat.nanoseconds / 1_000_000)",
      "--election-timeout=\(group.electionTimeout.nanoseconds / 1_000_000)",
      "--pre-vote=\(group.preVote)",
    ] + (needsMaxLearners ? ["--max-learners=\(learnerCount)"] : [])
  }

  /// The most learners that a cluster of the recommended layout has; 0 without such a layout.
  private var learnerCount: Int {
    result.recommended?.plan.groups.map { $0.members.count(where: \.isLearner) }.max() ?? 0
  }

  /// Whether the recommended layout has more learners than etcd allows by default, and a version
  /// that can raise the limit.
  private var needsMaxLearners: Bool {
    learnerCount > 1
      && result.recommended?.plan.groups.allSatisfy(\.version.allowsSeveralLearners) == true
  }

  /// The instructions on the learners of the recommended layout; empty if it has none.
  private var learnerSteps: [String] {
    guard learnerCount > 0 else { return [] }
    let use =
      "Add each learner with etcdctl member add --learner. A learner serves only serializable "
      + "reads. It refuses writes, watches and linearizable reads, so no Kubernetes API server can "
      + "use one."
    let version =
      "Run etcd 3.6 or later. Older versions allow only one learner and have no --max-learners."
    return learnerCount > 1 ? [version, use] : [use]
  }

  /// The instructions for deploying the recommended layout; empty without one.
  var setupSteps: [String] {
    guard let topology = result.recommended?.topology else { return [] }
    var items = ["etcd flags on every member: \(etcdFlags.joined(separator: " "))"]
    switch topology.shape {
    case .stretched:
      items.append(
        "Keep the leader in \(request.shortName(topology.sites[0])). etcd has no setting for this, "
          + "so run etcdctl move-leader after each election.")
    case .failover:
      items.append(
        "The clusters replicate asynchronously and accept writes to every object; the last writer "
          + "wins. Clients must switch to the next cluster when theirs times out. Neither etcd nor "
          + "Kubernetes does this by itself.")
    case .federated:
      items.append("The clusters replicate asynchronously, and each object has one owner.")
    case .zones, .current: break
    }
    return items + learnerSteps
  }

  /// The assumptions behind the numbers, as sentences that name the option that changes each.
  var assumptions: [String] {
    let timers = layouts.map { layout -> String? in
      layout.plan.groups.first.map {
        "\(durationText($0.heartbeat.nanoseconds)) / "
          + "\(durationText($0.electionTimeout.nanoseconds))"
      }
    }
    let leaders = layouts.map { layout -> String? in
      guard layout.plan.groups.count == 1, layout.topology.sites.count > 1 else { return nil }
      return layout.plan.groups[0].preferredLeaderRegion.map {
        request.shortName(layout.plan.sites[$0])
      } ?? "whichever member wins"
    }
    let rate = Overload.rateText(Int64(request.rates.reduce(0, +)))
    let remote =
      request.users.count > 1
      ? ". On top of that rate come 20% more requests that read another region's objects" : ""
    let minimum =
      request.rates.contains(PlanningRequest.leastRate * 1_000)
      ? " The total is raised so that each region has at least \(PlanningRequest.leastRate) "
        + "per second."
      : ""
    let (prices, seeds) = (request.prices, counted(outcomes[0].runs.count, "seed"))
    return [
      request.needsLinearizableReads
        ? "Reads are linearizable: every read is confirmed by a quorum."
        : "Reads are serializable: the nearest member answers, possibly with stale data. For "
          + "etcd's default, use --reads linearizable.",
      leaders.contains { $0 != nil }
        ? "The leader is \(leaders.listedByScenario); another leader changes the latencies."
        : "Each cluster has its leader in its own region.",
      "Heartbeat / election timeout: \(timers.listedByScenario).",
      "Clients use the nearest member and time out after "
        + "\(durationText(request.clientTimeout.nanoseconds)) (--client-timeout)."
        + (request.keepAlive.map {
          " Like today's, they keep a silent connection for \(durationText($0.nanoseconds))."
        } ?? ""),
      "Load: \(rate) requests per second (--rate), \(PlanningRequest.writePercent)% of them writes "
        + "of 256 bytes\(remote).\(minimum)",
      request.current == nil
        ? "Disks are cloud SSDs."
        : "All layouts have today's disks, machines and etcd version. Today's layout gets the load "
          + "above instead of its own.",
      "Each outage lasts \(durationText(request.outage.nanoseconds)) (--outage), and is simulated "
        + "both alone and in turn with the others. Users outlive their region. Downtime, p99 and "
        + "RPO are the worst of \(seeds)\(downtimeRange). "
        + "RPO is the p99 replication lag to the nearest surviving cluster.",
      "Prices: \(PlainNumber.dollars(prices.gigabyte)) per GB between regions, "
        + "\(PlainNumber.dollars(prices.member)) per member and "
        + "\(PlainNumber.dollars(prices.cluster)) per cluster per month of 30 days "
        + "(--price-per-gb, --price-per-member, --price-per-cluster).",
      estimatedRoundTrips,
    ]
  }

  /// The range of the first layout's downtime over the seeds, in parentheses; empty if it has none.
  private var downtimeRange: String {
    let times = layouts[0].worstImpact.downtimeBySeed
    guard times.count > 1, layouts[0].survives(), let low = times.min(), let high = times.max()
    else { return "" }
    return " (the first layout's downtime is \(PlainNumber.range(low, high)))"
  }

  /// A sentence that lists the round trips of each layout that are estimated from distance.
  private var estimatedRoundTrips: String {
    let pairs = layouts.map { layout -> [String] in
      var sites = layout.topology.sites + layout.topology.learners
      let count = sites.count
      sites += request.users.map(\.site).filter { !sites.contains($0) }
      return sites.prefix(count).enumerated().flatMap { index, a in
        sites[(index + 1)...].filter {
          request.map.roundTrip(between: a, and: $0)?.isEstimated == true
        }
        .map { "\(request.shortName(a)) to \(request.shortName($0))" }
      }
    }
    let texts = pairs.indices.filter { !pairs[$0].isEmpty }.map {
      "in \(layouts[$0].name), \(pairs[$0].abbreviated(to: 3))"
    }
    return texts.isEmpty
      ? "No round trip is estimated; all are published measurements or your own."
      : "These round trips are estimated from distance, so measure them first (--matrix): "
        + "\(texts.joined(separator: "; "))."
  }
}
