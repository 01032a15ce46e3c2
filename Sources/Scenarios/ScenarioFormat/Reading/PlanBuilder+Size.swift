import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel
import FedsimText

/// Checks a scenario's total counts against `SizeLimit`, in `Int128` so that they cannot overflow.
extension PlanBuilder {
  /// One scenario object's contribution to a limited total, and its position for the diagnostic.
  typealias CountContribution = (count: Int128, span: SourceSpan)

  /// The maximum number of occurrences of one fault.
  static let mostRepetitions: Int = 10_000

  /// Returns whether the clusters, members, faults and loads that keys such as `perRegion` and
  /// `every` expand to are within the size limits, and reports them otherwise.
  mutating func checkExpandedSizeLimits() -> Bool {
    let regionCount = root.elements("regions").count
    var (clusters, members): ([CountContribution], [CountContribution]) = ([], [])
    for view in root.views("groups") {
      let regions = view.node("regions") == nil ? regionCount : view.elements("regions").count
      let each = view.integer("perRegion")
      let count = Int128(each == nil ? 1 : regions * (view.integer("clusters") ?? 1))
      let span = view.node("clusters")?.caret ?? view.nameSpan
      clusters.append((count, span))
      members.append((count * Int128(each ?? Self.memberCount(view)), span))
    }
    let streams: [CountContribution] = root.views("load").map { view in
      let isEverywhere = view.text("from")?.lowercased() == "everywhere"
      let count = isEverywhere ? regionCount : max(1, view.elements("from").count)
      return (Int128(count), view.caret("from"))
    }
    let faults: [CountContribution] = root.views("faults").map {
      (Int128(occurrenceCount(ofFault: $0)), $0.node("times")?.caret ?? $0.caret("every"))
    }
    let total = members.reduce(0) { $0 + $1.count }
    let services = root.view("federation").map {
      $0.elements("services").count + root.elements("services").count
    }
    return checkSizeLimit(clusters, .clusters) && checkSizeLimit(members, .members)
      && checkSizeLimit(faults, .faults)
      && checkSizeLimit(
        clusters.map { ($0.count * Int128(services ?? 0), $0.span) }, .serviceImports)
      && checkSizeLimit(streams, .streams)
      && checkSizeLimit(streams.map { ($0.count * total, $0.span) }, .routes)
  }

  /// Returns the number of voters and learners that a group declares.
  private static func memberCount(_ view: ObjectView) -> Int {
    ["members", "learners"].reduce(0) { sum, key in
      sum + view.elements(key).count
        + view.entries(key).reduce(0) {
          $0 + Int(SchemaType.memberCount.baseUnitsAssumingUnit($1.value) ?? 1)
        }
    }
  }

  /// Returns how often a fault begins before the end of the run, and at least 1.
  func occurrenceCount(ofFault view: ObjectView) -> Int {
    guard let first = view.baseUnits("at"), let every = view.baseUnits("every"), every > 0,
      first < duration
    else { return 1 }
    let possible = Int((duration - first - 1) / every) + 1
    return min(possible, view.integer("times") ?? Self.mostRepetitions)
  }

  /// Checks the counts that depend on defaults and presets, once loads and federation are read.
  mutating func checkWorkloadSizeLimits() {
    if let strategy = federation?.strategy {
      let share = (Int128(groups.count), root.caret("groups"))
      _ = checkSizeLimit([share], strategy.mirrorsPeers ? .peerClusters : .federatedClusters)
      let endpoints = (federation?.services ?? []).flatMap(\.backends).map(\.endpoints)
      _ = checkSizeLimit([(Int128(endpoints.reduce(0, +)), root.caret("federation"))], .endpoints)
    }
    let views = root.views("load")
    let viewsByName = Dictionary(zip(loadNames, views), uniquingKeysWith: { first, _ in first })
    func firstKeySpan(_ load: LoadPlan, _ keys: String...) -> SourceSpan {
      keys.lazy.compactMap { viewsByName[load.name]?.node($0)?.caret }.first ?? root.caret("load")
    }
    let defaultTimeout =
      groups.map(\.plan.defaultClientTimeout).max() ?? EtcdTiming.clientTimeoutMargin
    let requests: [CountContribution] = loads.map { load in
      (
        maxRequestsInFlight(
          load, timeout: (load.timeout ?? defaultTimeout) * Int64(1 + load.retries)),
        firstKeySpan(load, "arrivals", "clients")
      )
    }
    _ = checkSizeLimit(requests, .requestsInFlight)
    let skewed = loads.filter { $0.keyChoice == .zipf }
    _ = checkSizeLimit(skewed.map { (Int128($0.keyCount), firstKeySpan($0, "keys")) }, .zipfKeys)

    let failsOver = keyLoads.contains(where: \.failsOver)
    let regionCount = failsOver ? regions.count : Set(keyLoads.map(\.region)).count
    func keyCounts(of loads: [LoadPlan], copies: Int) -> [CountContribution] {
      largestLoadPerKeySpace(loads).map {
        (
          Int128($0.keyCount) * Int128(regionCount * copies),
          firstKeySpan($0, "keys", "lease", "from")
        )
      }
    }
    let placed = federation?.strategy.hasHub == true ? federation?.placement.clusters : nil
    let copies = federation == nil ? 1 : min(placed ?? .max, groups.count)
    if checkSizeLimit(keyCounts(of: keyLoads, copies: 1), .keys) {
      _ = checkSizeLimit(
        keyCounts(of: keyLoads.filter(\.keysExist), copies: copies), .existingCopies)
    }
  }

  /// The loads that use keys, rather than only services.
  private var keyLoads: [LoadPlan] {
    loads.filter { !$0.mix.allSatisfy(\.operation.namesService) && $0.apiServerZone == nil }
  }

  /// Returns the load with the most keys for each resource in each namespace. Loads share these
  /// keys, so that load determines how many each region has.
  private func largestLoadPerKeySpace(_ loads: [LoadPlan]) -> [LoadPlan] {
    var seen: Set<[String]> = []
    return loads.sorted { $0.keyCount > $1.keyCount }
      .filter { seen.insert([$0.resource.rawValue, $0.namespace]).inserted }
  }

  /// Reports an error if a hub would need more than the simulator's 2^30 keys. A hub uses eight
  /// keys per object, plus two per object and member cluster.
  mutating func checkHubKeyLimit() {
    guard let federation, federation.strategy.hasHub else { return }
    let clusters = groups.count
    let perRegion = largestLoadPerKeySpace(keyLoads).map(\.keyCount).reduce(0, +)
    let objects =
      perRegion * Set(keyLoads.map(\.region)).count
      + federation.services.reduce(0) { $0 + ($1.isExported ? clusters : 1) }
    // Readiness takes two more keys, and Kubernetes clusters need room after those of the hub.
    let maximum =
      (federation.tracksReadiness ? (1 << 29) / (8 + 4 * clusters) : (1 << 30) / (8 + 2 * clusters))
      - clusters
    guard objects > maximum else { return }
    findings.add(
      .outOfRange, "there are too many objects to simulate a hub with \(clusters) clusters",
      at: root.caret("federation"), label: "\(objects) objects, at most \(maximum)",
      help: "reduce \"keys\" in the loads, or the number of clusters")
  }

  /// Returns the number of requests that a load has in flight when none is answered.
  private func maxRequestsInFlight(_ load: LoadPlan, timeout: SimDuration) -> Int128 {
    switch load.arrivals {
    case .closed(let clients, _): return Int128(clients)
    case .poisson(let gap), .fixed(let gap):
      let end = min(duration, load.during?.end.nanoseconds ?? duration)
      let active = max(0, end - (load.during?.start.nanoseconds ?? 0))
      return Int128(min(timeout.nanoseconds, active) / max(1, gap.nanoseconds))
    }
  }

  /// Returns whether the counts add up to at most `limit`. Reports an error if not, and a warning
  /// if the total is merely expensive to simulate.
  mutating func checkSizeLimit(_ shares: [CountContribution], _ limit: SizeLimit) -> Bool {
    let total = shares.reduce(0) { $0 + $1.count }
    guard total > limit.warningThreshold ?? limit.maximum,
      let largest = shares.max(by: { $0.count < $1.count })
    else { return true }
    let fits = total <= limit.maximum
    findings.add(
      fits ? .costlyScenario : .inputTooLarge,
      "the scenario can have \(Int(clamping: total).grouped) \(limit.noun), "
        + (fits
          ? "so a run may need gigabytes of memory" : "but the limit is \(limit.maximum.grouped)"),
      at: largest.span, note: "this count is \(limit.formula)", help: "reduce one of these factors")
    return fits
  }
}
