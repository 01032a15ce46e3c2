import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Records what each place holds of one named object, from the stores of its members.
struct ObjectStrips: Sendable {
  /// The most periods of a strip. Each of a scenario's 1,000 steps can cause two.
  private static let maxPeriods: Int = 2_500
  /// The most places of which a result has all strips.
  private static let maxPlaces: Int = 8

  let object: NamedObject
  let key: KeyID
  /// The identities of the versions that each place holds, of which only `keepBoth` has several.
  private var versions: [[UInt64]]
  private var values: [String?]
  /// The newest value that has been committed in the federation, or else in each cluster.
  private var newest: IndexedTable<ClusterID, String?>
  /// The clusters that are to hold the object, as the staleness ledger last listed them.
  private var audience: [ReplicaID] = []
  private(set) var strips: [ObjectHistory.Strip]
  private let isFederated: Bool

  init(_ object: NamedObject, key: KeyID, _ places: ObjectPlaces, _ plan: Plan) {
    (self.object, self.key, isFederated) = (object, key, plan.federation != nil)
    versions = places.all.map { _ in [] }
    values = places.all.map { _ in nil }
    newest = IndexedTable(repeating: nil, count: isFederated ? 1 : plan.groups.count)
    strips = places.all.map { ObjectHistory.Strip(place: $0.name) }
    for index in strips.indices {
      strips[index].periods = [ObjectHistory.Period(start: 0, value: nil, condition: .current)]
    }
  }

  func newestValue(for cluster: ClusterID) -> String? {
    newest[isFederated ? ClusterID(0) : cluster]
  }

  /// Returns the value that a read at `member` gets now.
  func value(at member: MemberIndex, _ context: ClientContext) -> String? {
    Self.value(of: visibleVersions(at: member, context), context.engine.plan)
  }

  /// Returns the label of the versions with these `identities`; nil if there are none.
  static func value(of identities: [UInt64], _ plan: Plan) -> String? {
    let labels = identities.compactMap { plan.steps[StepVersion.step(of: $0)].request?.value }
    return labels.isEmpty ? nil : labels.ordered().joined(separator: ObjectHistory.siblingSeparator)
  }

  private func visibleVersions(at member: MemberIndex, _ context: ClientContext) -> [UInt64] {
    context.federation?.servedVersions(of: key, at: member, context.engine)
      ?? context.engine.members[member].store.record(of: key).map { [$0.value.identity] } ?? []
  }

  /// Reads the store of `member`, which is the first of `place` to reach its revision and, if it
  /// `leadsCluster`, the first of its cluster. Returns whether other places may be affected.
  mutating func read(
    _ member: MemberIndex, of place: Int, leadsCluster: Bool, _ context: ClientContext
  ) -> Bool {
    let (cluster, found) = (
      context.engine.cluster(of: member), visibleVersions(at: member, context)
    )
    let listed = context.federation?.replication.ledger.audience(of: key) ?? []
    let isPlacedAnew = listed != audience
    audience = listed
    guard found != versions[place] else { return isPlacedAnew }
    (versions[place], values[place]) = (found, Self.value(of: found, context.engine.plan))
    let before = newestValue(for: cluster)
    if let latest = context.federation?.newestVersions(of: key, context.engine) {
      newest[ClusterID(0)] = Self.value(of: latest, context.engine.plan)
    } else if leadsCluster {
      newest[cluster] = values[place]
    }
    return isPlacedAnew || newestValue(for: cluster) != before
  }

  /// Returns why the federation does not copy the object to `cluster`; nil if it does.
  func exclusion(of cluster: ClusterID, _ context: ClientContext) -> ObjectHistory.Condition? {
    let catalogue = context.engine.keys.catalogue
    let keys = context.engine.keys.keysOfSameObject(as: key)
    guard context.federation?.replication.ledger.isPlaced(key, at: ReplicaID(cluster)) == false,
      !keys.contains(where: { catalogue.owner(of: $0) == cluster })
    else { return nil }
    let hasHub = context.engine.plan.federation?.authority != nil
    return hasHub && catalogue.isShared(key, with: cluster) ? .notPlaced : .notShared
  }

  /// Starts a new period of `place` if its value or its condition has changed.
  mutating func update(
    _ place: Int, in cluster: ClusterID, outage: ObjectHistory.Condition?, _ context: ClientContext
  ) {
    var condition = outage ?? .current
    if outage == nil, values[place] != newestValue(for: cluster) {
      let exclusion = values[place] == nil ? exclusion(of: cluster, context) : nil
      condition = exclusion ?? (isFederated ? .stale : .behind)
    }
    let next = ObjectHistory.Period(
      start: context.now.nanoseconds, value: values[place], condition: condition)
    strips[place].record(next, limit: Self.maxPeriods)
  }

  /// Returns all strips if they are few. Of many, it returns those of the owner, of the places that
  /// `requests` have used, and of the first, a typical and the last place to get the changes.
  func history(with requests: [ObjectHistory.Request], until end: SimTime, _ context: ClientContext)
    -> ObjectHistory
  {
    var history = ObjectHistory(name: object.text)
    (history.requests, history.placeCount, history.strips) = (requests, strips.count, strips)
    let hasOwner = isFederated && context.federation?.shared == nil
    let owner = hasOwner ? context.engine.keys.catalogue.owner(of: key)?.number : nil
    if let owner { history.strips[owner].role = "owner" }
    guard strips.count > Self.maxPlaces else { return history }
    let lags = strips.map { strip in
      strip.spans(until: end.nanoseconds).filter { $0.period.condition != .current }
        .reduce(0) { $0 + $1.end - $1.period.start }
    }
    let others = strips.indices.filter { $0 != owner }
    let holders = others.filter { index in
      strips[index].periods.contains { $0.value != nil || $0.condition == .stale }
    }
    let ranked = holders.ordered { (lags[$0], $0) < (lags[$1], $1) }
    let roles = [(ranked.count / 2, "typical"), (ranked.count - 1, "last"), (0, "first")]
    for (rank, role) in roles where !ranked.isEmpty {
      history.strips[ranked[rank]].role = role
    }
    let used = Set(requests.map(\.place))
    history.strips.removeAll { $0.role.isEmpty && !used.contains($0.place) }
    return history
  }
}
