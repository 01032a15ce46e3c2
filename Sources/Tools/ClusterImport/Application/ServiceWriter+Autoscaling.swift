import FedsimJSON
import FedsimText

// The autoscaler of a service, and the capacity that makes its pods as busy as that aims at.
extension ServiceWriter {
  func addAutoscaler(of index: Int, routing: String?, to entry: inout Entry) {
    let service = services[index]
    let autoscalers = service.present.flatMap(\.autoscalers)
    entry.ignored += autoscalers.flatMap(\.ignored)
    guard let first = autoscalers.first(where: \.followsCalls) else { return }
    guard let most = service.present.compactMap(\.maxReplicas).max(), !service.isStateful,
      rates[index] > 0
    else {
      return entry.ignored.append(
        "the scaling of its autoscaler, which is simulated only for a service with maxReplicas, "
          + "without volumes, and with calls from users"
      )
    }
    let (target, origin) = self.target(of: first, in: service, &entry)
    let podRate = max(
      highestRate(at: index, routing: nil) / (Double(target) / 100 * 0.9),
      highestRate(at: index, routing: routing) / 0.95)
    entry.add("maxReplicas", .number(service.replicas.reduce(most, max)), .read("its autoscaler"))
    entry.add("targetUtilization", .string("\(target)%"), origin)
    entry.add(
      "podRate", .string((podRate + 0.000_5).fixed(3).filter { $0 != "," } + "/s"),
      .assumed("just below the autoscaler's target"))
    entry.assumptions.append(
      "The busiest autoscaled pods are now a tenth below their target utilization (podRate).")
    let settings = service.present.compactMap(\.autoscalers.first).map {
      [$0.maxReplicas, $0.utilization]
    }
    if settings.distinct.count > 1 {
      entry.ignored.append("the differences between its autoscalers in several clusters")
    }
  }

  /// Returns the target in percent of a pod's capacity. An autoscaler gives it in percent of the
  /// requested CPU, which a pod can exceed up to its limit.
  private func target(
    of autoscaler: AutoscalerObject, in service: ImportedService, _ entry: inout Entry
  ) -> (
    Int, Origin
  ) {
    guard let percent = autoscaler.utilization else {
      return (80, .assumed("in place of its metric"))
    }
    guard let burst = service.main.configuration.burst else {
      guard percent > 80 else { return (percent, .read("its autoscaler")) }
      entry.assumptions.append(
        "Pods without a CPU limit find enough spare CPU that an autoscaler's target above 80% of "
          + "the request is 80% of their capacity (targetUtilization).")
      return (80, .assumed("\(percent)% of the CPU request, without a limit"))
    }
    let share = max(1, min(99, Int(Double(percent) / burst)))
    // An autoscaler ignores a utilization that is within a tenth of its target.
    if share > 90 {
      entry.assumptions.append(
        "The autoscaler of \(service.name) never adds a pod, because its target of \(percent)% is "
          + "too close to the CPU limit (targetUtilization).")
    }
    return share == percent
      ? (percent, .read("its autoscaler"))
      : (share, .estimated("\(percent)% of the CPU request, as a share of the limit"))
  }

  /// Returns the most calls per second that a pod of the service gets without a fault, in the
  /// cluster where that is highest. The users of every region call at the same rate, whatever its
  /// replicas.
  private func highestRate(at index: Int, routing: String?) -> Double {
    let service = services[index]
    let all = clusters.flatMap(\.layout.ownRegions).distinct
    // The users of a region in which an entry does not run may come to any cluster.
    let served = all.filter { region in
      graph.entries.allSatisfy { entry in
        services[entry.target].homes.contains {
          clusters[$0].layout.workers.contains { $0.region == region }
        }
      }
    }
    return service.homes.map { cluster in
      let layout = clusters[cluster].layout
      let visitors = all.count { !layout.ownRegions.contains($0) && !served.contains($0) }
      let regions = Double(max(1, layout.ownRegions.distinct.count + visitors))
      let share = busiestShare(
        of: index, in: cluster, routing: routing, ofRegion: Double(1 + visitors) / regions)
      return rates[index] * regions * share
    }.max() ?? 0
  }

  /// Returns a bound on the share of a cluster's calls that one pod of the service gets. Calls that
  /// stay in their zone or on their node may find fewer pods there than elsewhere. `ofRegion` is
  /// the highest share that enters in one region.
  private func busiestShare(of index: Int, in cluster: Int, routing: String?, ofRegion: Double)
    -> Double
  {
    let (replicas, workers) = (services[index].replicas[cluster], clusters[cluster].layout.workers)
    guard routing != nil, !workers.isEmpty else { return 1 / Double(replicas) }
    let zones = Dictionary(grouping: workers) { "\($0.region) \($0.zone ?? "")" }.values
    let regions = Dictionary(grouping: workers, by: \.region).mapValues(\.count)
    /// The scheduler spreads pods both over zones and over nodes, so a zone gets a number between
    /// its share of either.
    func pods(of count: Int, on nodes: Int) -> (least: Int, most: Int) {
      (
        min(count / zones.count, count * nodes / workers.count),
        max((count - 1) / zones.count, (count * nodes - 1) / workers.count) + 1
      )
    }
    let callers = graph.calls.indices.filter { graph.calls[$0].contains { $0.target == index } }
      .map { max(1, services[$0].replicas[cluster]) }
    // The calls of a zone without pods go to the other zones, and its users to another region.
    let hasGaps = zones.contains { pods(of: replicas, on: $0.count).least == 0 }
    let shares = zones.map { zone -> Double in
      let least = max(1, pods(of: replicas, on: zone.count).least)
      let inRegion = regions[zone[0].region] ?? 1
      let ofRegion = hasGaps ? 1 : max(ofRegion, 1 / Double(regions.count))
      guard routing != "local" else {
        let own = zones.filter { $0[0].region == zone[0].region }
        let nodes = own.reduce(0) { $0 + min($1.count, pods(of: replicas, on: $1.count).least) }
        return ofRegion / Double(max(1, nodes))
      }
      let passed = callers.map { Double(pods(of: $0, on: zone.count).most) / Double($0) }
      return passed.reduce(ofRegion * Double(zone.count) / Double(inRegion), max) / Double(least)
    }
    return min(1, (shares.max() ?? 1) + (hasGaps ? 1 / Double(replicas) : 0))
  }
}
