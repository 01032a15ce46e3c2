import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Samples which endpoints of each exported service the lookups of each cluster return, and whether
/// those endpoints still exist. The strips of a service that steps name have all endpoints that the
/// cluster knows, and follow each change at once. No strip has more than `maxPeriods`.
package struct DiscoveryObserver: Sendable {
  /// What one cluster knows of one service at one time.
  private struct View: Equatable, Sendable {
    var listed: [ServiceBackend] = []
    var condition: ObjectHistory.Condition = .current
    var affected: [ClusterID] = []
    /// The listed clusters that have further pods.
    var incomplete: [ServiceBackend] = []
  }

  private struct Track: Sendable {
    let service: ServiceID
    let cluster: ClusterID
    let isOfSteps: Bool
    var strip: ObjectHistory.Strip
    /// The latest sample; nil before the first.
    var view: View?
  }

  private static let maxClusters: Int = 8
  private static let maxStrips: Int = 120
  private static let maxPeriods: Int = 500
  /// The number of exports that are read for each 100 ms of simulated time, which bounds the cost.
  private static let exportsPerSample: Int = 40

  private var tracks: [Track] = []
  /// The lookups of steps, by the index of their step. Never iterated.
  private var lookups: [Int: ObjectHistory.Request] = [:]
  /// The revision at which the strips of steps have last read each cluster's store.
  private var revisions: IndexedTable<ClusterID, Revision>
  /// The indexes in the plan of the services that have strips.
  package let services: [Int]
  /// The number of clusters that could have a strip.
  private let importerCount: Int
  private let names: IndexedTable<ClusterID, String>
  private let regions: IndexedTable<ClusterID, [Int]>
  private let interval: SimDuration
  private(set) var nextSample: SimTime = .zero

  /// Returns nil if no cluster synchronizes the endpoints of a service.
  init?(_ context: ClientContext) {
    let plan = context.engine.plan
    guard let federation = plan.federation, federation.exportsServices,
      !federation.system.forwardsLookups, let directory = context.federation?.directory
    else { return nil }
    names = IndexedTable(plan.groups.map(\.name))
    regions = IndexedTable(plan.groups.map { Set($0.members.map(\.region)).ordered() })
    let callers = ServiceCallers(context, directory)
    let importers = names.indices.filter { $0 != federation.authority || callers.all.contains($0) }
    let clusters = importers.first(Self.maxClusters, preferring: callers.all.contains)
    let requests = plan.steps.compactMap(\.request)
    revisions = IndexedTable(repeating: Revision(0), count: plan.groups.count)
    // Calls to a database go to its primary, whatever has been discovered.
    let exported = plan.services.indices.filter {
      !directory.clusters(of: ServiceID($0)).isEmpty && plan.services[$0].replication == nil
    }
    importerCount = importers.count
    let sampled = exported.first(Self.maxStrips / max(1, clusters.count)) {
      !callers.byService[$0].isEmpty
    }
    services = plan.services.indices.filter {
      sampled.contains($0) || plan.services[$0].isNamedBySteps
    }
    for service in services {
      let named = requests.filter { $0.service == service }.map { ClusterID($0.group) }
      for cluster in Set(clusters + named).ordered() {
        var strip = ObjectHistory.Strip(place: names[cluster])
        if callers.byService[service].contains(cluster) {
          strip.role = ObjectHistory.Strip.callerRole
        }
        tracks.append(
          Track(
            service: ServiceID(service), cluster: cluster, isOfSteps: !named.isEmpty, strip: strip))
      }
    }
    let exportCount = tracks.reduce(0) { $0 + directory.clusters(of: $1.service).count }
    interval = .milliseconds(100) * Int64(min(10, 1 + exportCount / Self.exportsPerSample))
  }

  @inline(never) mutating func sample(_ context: ClientContext) {
    nextSample = context.now + interval
    update(context) { _ in true }
  }

  @inline(never) mutating func consume(
    _ observation: NamedObjectObservation, _ context: ClientContext
  ) {
    switch observation {
    case .memberChanged(let member):
      let cluster = context.engine.cluster(of: member)
      let revision = context.engine.members[member].store.revision
      guard context.federation?.transport.localMembers[cluster] == member,
        revision != revisions[cluster]
      else { return }
      revisions[cluster] = revision
      // A change of a cluster's own export makes the others stale.
      let hasChanged = update(context) { $0.isOfSteps && $0.cluster == cluster }
      if hasChanged { update(context, where: \.isOfSteps) }
    case .faultChanged: update(context, where: \.isOfSteps)
    case .resolved(let step):
      update(context, where: \.isOfSteps)
      lookups[step] = lookUp(for: step, context)
    case .requestSent, .updatesAccepted, .clusterRebuilt: break
    }
  }

  /// Brings the chosen strips up to date, and returns whether any has changed.
  @discardableResult
  private mutating func update(_ context: ClientContext, where isChosen: (Track) -> Bool) -> Bool {
    guard let federation = context.federation else { return false }
    let now = context.now
    var hasChanged = false
    for index in tracks.indices where isChosen(tracks[index]) {
      let view = view(of: tracks[index], federation, context)
      guard view != tracks[index].view else { continue }
      let period = period(of: view, from: tracks[index].view == nil ? .zero : now)
      tracks[index].view = view
      tracks[index].strip.record(period, limit: Self.maxPeriods)
      hasChanged = true
    }
    return hasChanged
  }

  private func period(of view: View, from start: SimTime) -> ObjectHistory.Period {
    var period = ObjectHistory.Period(
      start: start.nanoseconds,
      value: view.condition == .down ? nil : label(of: view.listed.map(\.cluster)),
      condition: view.condition)
    period.affected = label(of: view.affected)
    return period
  }

  /// Returns what `cluster` knows of `service` at this instant, whether or not it has a strip.
  package func currentPeriod(of service: Int, in cluster: ClusterID, _ context: ClientContext)
    -> ObjectHistory.Period?
  {
    guard let federation = context.federation else { return nil }
    let recorded = tracks.first { $0.service.number == service && $0.cluster == cluster }
    let track =
      recorded
      ?? Track(
        service: ServiceID(service), cluster: cluster, isOfSteps: false,
        strip: ObjectHistory.Strip(place: names[cluster]))
    return period(of: view(of: track, federation, context), from: context.now)
  }

  /// The clusters that each strip listed at its latest sample.
  package var listings: [(service: Int, cluster: ClusterID, listed: [ClusterID])] {
    tracks.map { ($0.service.number, $0.cluster, $0.view?.listed.map(\.cluster) ?? []) }
  }

  /// Returns the result of the `resolve` of `step`. The strips must be up to date.
  private func lookUp(for step: Int, _ context: ClientContext) -> ObjectHistory.Request {
    let engine = context.engine
    guard let request = engine.plan.steps[step].request, let federation = context.federation,
      let track = tracks.first(where: {
        $0.service.number == request.service && $0.cluster.number == request.group
      }), let view = track.view
    else { preconditionFailure("the lookup of a step has no strip") }
    var result = ObjectHistory.Request(
      step: step, action: .resolve, origin: request.origin, value: nil)
    (result.sent, result.ended) = (context.now.nanoseconds, context.now.nanoseconds)
    result.place = track.strip.place
    let isCut = regions[track.cluster].allSatisfy {
      $0 != request.region && engine.isPartitioned(request.region, from: $0)
    }
    guard view.condition != .down, !isCut else {
      result.condition = view.condition == .down ? .down : .unreachable
      result.error = RequestFailure.unanswered.text
      return result
    }
    result.value = label(of: view.listed.map(\.cluster), limit: .max)
    if view.condition == .unreachable {
      result.condition = .unreachable
    } else if let wrong = view.affected.first {
      result.condition = .stale
      result.cause = federation.causeOfWrongAnswer(
        about: wrong, of: track.service, at: federation.transport.localMembers[track.cluster],
        engine)
    } else if federation.exporters(of: track.service, engine).count > view.listed.count {
      result.condition = .notShared
    }
    return result
  }

  /// Returns the history of each service, with those of the steps' `requests` that name it.
  func histories(_ plan: Plan, requests: [ObjectHistory.Request]) -> [ObjectHistory] {
    services.map { service in
      let own = plan.services[service]
      // Reports tell the objects and services of steps apart by their names.
      let allNames = plan.services.map(\.name) + plan.namedObjects.map(\.text)
      let hasNamesake = own.isNamedBySteps && allNames.count { $0 == own.name } > 1
      var history = ObjectHistory(name: hasNamesake ? "\(own.namespace)/\(own.name)" : own.name)
      history.requests = requests.filter { plan.steps[$0.step].request?.service == service }
        .map { lookups[$0.step] ?? $0 }
      history.placeCount = importerCount
      history.strips = tracks.filter { $0.service.number == service }.map(\.strip)
      return history
    }
  }

  /// Returns the names of `clusters`, or their number if they are many; nil if there are none.
  private func label(of clusters: [ClusterID], limit: Int = maxClusters) -> String? {
    guard clusters.count <= limit else { return "\(clusters.count) clusters" }
    let text = clusters.map { names[$0] }.joined(separator: ObjectHistory.siblingSeparator)
    return clusters.isEmpty ? nil : text
  }

  private func view(of track: Track, _ federation: FederationState, _ context: ClientContext)
    -> View
  {
    // The nodes of a cluster keep their routes while its control plane is down.
    var view = View(listed: track.view?.listed ?? [])
    if regions[track.cluster].allSatisfy({ context.engine.lostRegions[$0] }) {
      view.condition = .down
      return view
    }
    let member = federation.transport.localMembers[track.cluster]
    if context.engine.members[member].isUp {
      view.listed =
        federation.shownEndpoints(of: track.service, at: member, context.engine).backends
    }
    if !context.looksUpEndpoints { applyOwnRoutes(to: &view.listed, of: track, context) }
    let conditions = view.listed.map { condition(of: $0, in: track, federation, context) }
    let worstFirst: [ObjectHistory.Condition] = [.gone, .podsGone, .unreachable]
    view.incomplete = view.listed.filter { backend in
      guard let asOf = backend.podsAsOf else { return false }
      return context.endpoints.hasPod(
        of: track.service.number, in: backend.cluster, missingFromExport: asOf)
    }
    let missing = track.isOfSteps ? missingExporters(in: view, of: track, federation, context) : []
    if !missing.isEmpty, !conditions.contains(.gone) {
      (view.condition, view.affected) = (.missing, missing)
    } else if let worst = worstFirst.first(where: conditions.contains) {
      view.condition = worst
      view.affected = zip(view.listed, conditions).filter { $1 == worst }.map(\.0.cluster)
    } else if let earlier = track.view?.incomplete {
      // Every new pod is unknown for a moment, so only an export that outlasts a sample counts.
      view.affected = view.incomplete.filter(earlier.contains).map(\.cluster)
      if !view.affected.isEmpty { view.condition = .podsUnknown }
    }
    return view
  }

  /// Returns the clusters whose endpoints `view` should list, but does not.
  private func missingExporters(
    in view: View, of track: Track, _ federation: FederationState, _ context: ClientContext
  ) -> [ClusterID] {
    federation.exporters(of: track.service, context.engine).filter { exporter in
      !view.listed.contains { $0.cluster == exporter }
        && federation.sharesExport(
          of: track.service, from: exporter, with: track.cluster, context.engine)
    }
  }

  /// Corrects the entry of the callers' own cluster, whose pods kube-proxy knows without an export.
  private func applyOwnRoutes(
    to listed: inout [ServiceBackend], of track: Track, _ context: ClientContext
  ) {
    let table = context.endpoints
    if !table.hasPod(of: track.service.number, in: track.cluster, where: { table.pods[$0].isReady })
    {
      listed.removeAll { $0.cluster == track.cluster }
    } else if listed.isEmpty {
      listed = [ServiceBackend(cluster: track.cluster, readyEndpoints: 1)]
    }
  }

  /// Returns what has become of the endpoints of `backend`, which the cluster of `track` lists.
  private func condition(
    of backend: ServiceBackend, in track: Track, _ federation: FederationState,
    _ context: ClientContext
  ) -> ObjectHistory.Condition {
    let (service, target) = (track.service.number, backend.cluster)
    if federation.transport.isFull[target], !context.looksUpEndpoints {
      let (table, now) = (context.endpoints, context.now)
      func answers(_ pod: PodIndex) -> Bool { table.answers(pod, at: now) }
      guard table.hasPod(of: service, in: target, where: answers) else { return .gone }
      let pods = backend.podsAsOf.map { table.exportedPods(of: service, in: target, asOf: $0) }
      if pods?.allSatisfy(answers) == false { return .podsGone }
    } else if context.readyEndpoints(of: track.service, at: target.number) == 0 {
      return .gone
    }
    let isCut = regions[track.cluster].allSatisfy { own in
      regions[target].allSatisfy { context.engine.isPartitioned(own, from: $0) }
    }
    return isCut ? .unreachable : .current
  }
}

extension Array {
  /// Returns at most `limit` elements in their order, and leaves out the preferred ones last.
  fileprivate func first(_ limit: Int, preferring isPreferred: (Element) -> Bool) -> [Element] {
    let ranked =
      indices.filter { isPreferred(self[$0]) } + indices.filter { !isPreferred(self[$0]) }
    return ranked.prefix(limit).ordered().map { self[$0] }
  }
}
