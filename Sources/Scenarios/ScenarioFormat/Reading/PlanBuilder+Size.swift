import Federation
import JSON
import Plans
import SimKernel
import Text

/// Checks the products that `SizeLimit` bounds. Counts are `Int128`, which no product overflows.
extension PlanBuilder {
  /// One object's part of a count, and the span to report if it is the largest part.
  private typealias Share = (count: Int128, span: SourceSpan)

  /// The maximum number of occurrences of one fault.
  static let mostRepetitions: Int = 10_000

  /// Returns whether the shorthands of the file can be expanded. It counts what they stand for
  /// without building anything, so that a scenario that is too large is refused at once.
  mutating func checkExpansion() -> Bool {
    let regionCount = root.elements("regions").count
    var (clusters, members): ([Share], [Share]) = ([], [])
    for view in root.views("groups") {
      let regions = view.node("regions") == nil ? regionCount : view.elements("regions").count
      let each = view.integer("perRegion")
      let count = Int128(each == nil ? 1 : regions * (view.integer("clusters") ?? 1))
      let span = view.node("clusters")?.caret ?? view.nameSpan
      clusters.append((count, span))
      members.append((count * Int128(each ?? Self.memberCount(view)), span))
    }
    let streams: [Share] = root.views("load").map { view in
      let isEverywhere = view.text("from")?.lowercased() == "everywhere"
      let count = isEverywhere ? regionCount : max(1, view.elements("from").count)
      return (Int128(count), view.caret("from"))
    }
    let faults: [Share] = root.views("faults").map {
      (Int128(occurrences(of: $0)), $0.node("times")?.caret ?? $0.caret("every"))
    }
    let total = members.reduce(0) { $0 + $1.count }
    let services = root.view("federation")?.elements("services").count
    return fits(clusters, .clusters) && fits(members, .members) && fits(faults, .faults)
      && fits(clusters.map { ($0.count * Int128(services ?? 0), $0.span) }, .serviceImports)
      && fits(streams, .streams)
      && fits(streams.map { ($0.count * total, $0.span) }, .routes)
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
  func occurrences(of view: ObjectView) -> Int {
    guard let first = view.baseUnits("at"), let every = view.baseUnits("every"), every > 0,
      first < duration
    else { return 1 }
    let possible = Int((duration - first - 1) / every) + 1
    return min(possible, view.integer("times") ?? Self.mostRepetitions)
  }

  /// Checks the counts that depend on defaults and presets, once loads and federation are read.
  mutating func checkWorkload() {
    if let strategy = federation?.strategy {
      let share = (Int128(groups.count), root.caret("groups"))
      _ = fits([share], strategy.mirrorsPeers ? .peerClusters : .federatedClusters)
      let endpoints = (federation?.services ?? []).flatMap(\.backends).map(\.endpoints)
      _ = fits([(Int128(endpoints.reduce(0, +)), root.caret("federation"))], .endpoints)
    }
    let views = root.views("load")
    let viewsByName = Dictionary(zip(loadNames, views), uniquingKeysWith: { first, _ in first })
    func span(_ load: LoadPlan, _ keys: String...) -> SourceSpan {
      keys.lazy.compactMap { viewsByName[load.name]?.node($0)?.caret }.first ?? root.caret("load")
    }
    let defaultTimeout =
      groups.map(\.plan.defaultClientTimeout).max() ?? EtcdTiming.clientTimeoutMargin
    let requests: [Share] = loads.map { load in
      (inFlight(load, timeout: load.timeout ?? defaultTimeout), span(load, "arrivals", "clients"))
    }
    _ = fits(requests, .requestsInFlight)
    let skewed = loads.filter { $0.keyChoice == .zipf }
    _ = fits(skewed.map { (Int128($0.keyCount), span($0, "keys")) }, .zipfKeys)

    let failsOver = keyLoads.contains(where: \.failsOver)
    let regionCount = failsOver ? regions.count : Set(keyLoads.map(\.region)).count
    func keys(of loads: [LoadPlan], copies: Int) -> [Share] {
      largestPerKeySpace(loads).map {
        (Int128($0.keyCount) * Int128(regionCount * copies), span($0, "keys", "lease", "from"))
      }
    }
    let placed = federation?.strategy.hasHub == true ? federation?.placement.clusters : nil
    let copies = federation == nil ? 1 : min(placed ?? .max, groups.count)
    if fits(keys(of: keyLoads, copies: 1), .keys) {
      _ = fits(keys(of: keyLoads.filter(\.keysExist), copies: copies), .existingCopies)
    }
  }

  /// The loads that use keys, rather than only services.
  private var keyLoads: [LoadPlan] { loads.filter { !$0.mix.allSatisfy(\.operation.namesService) } }

  /// Returns the load with the most keys for each resource in each namespace. Loads share these
  /// keys, so that load determines how many each region has.
  private func largestPerKeySpace(_ loads: [LoadPlan]) -> [LoadPlan] {
    var seen: Set<[String]> = []
    return loads.sorted { $0.keyCount > $1.keyCount }
      .filter { seen.insert([$0.resource.rawValue, $0.namespace]).inserted }
  }

  /// Reports a hub whose keys a run could not number. A run has 2^30 keys, and a hub derives eight
  /// from each object, plus two for each cluster.
  mutating func checkHubKeys() {
    guard let federation, federation.strategy.hasHub else { return }
    let clusters = groups.count
    let perRegion = largestPerKeySpace(keyLoads).map(\.keyCount).reduce(0, +)
    let objects =
      perRegion * Set(keyLoads.map(\.region)).count + federation.services.count * clusters
    let maximum = (1 << 30) / (8 + 2 * clusters) - clusters
    guard objects > maximum else { return }
    findings.add(
      .outOfRange, "there are too many objects to simulate a hub with \(clusters) clusters",
      at: root.caret("federation"), label: "\(objects) objects, at most \(maximum)",
      help: "reduce \"keys\" in the loads, or the number of clusters")
  }

  /// Returns the number of requests that a load has in flight when none is answered.
  private func inFlight(_ load: LoadPlan, timeout: SimDuration) -> Int128 {
    switch load.arrivals {
    case .closed(let clients, _): return Int128(clients)
    case .poisson(let gap), .fixed(let gap):
      let end = min(duration, load.during?.end.nanoseconds ?? duration)
      let active = max(0, end - (load.during?.start.nanoseconds ?? 0))
      return Int128(min(timeout.nanoseconds, active) / max(1, gap.nanoseconds))
    }
  }

  /// Returns whether the shares add up to no more than `limit`, and reports them otherwise.
  private mutating func fits(_ shares: [Share], _ limit: SizeLimit) -> Bool {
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
