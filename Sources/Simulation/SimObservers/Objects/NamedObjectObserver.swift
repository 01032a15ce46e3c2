import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Records the strips of the objects that steps name, and the results of all steps' requests.
package struct NamedObjectObserver: Sendable {
  /// A request in flight.
  private struct Pending: Sendable {
    let id: OperationID
    let step: Int
    /// The index of the object; nil for a service.
    let object: Int?
    let place: Int
    /// The values that have been the newest since it was sent. Any other answer is stale.
    var freshValues: [String?]
    var isServed: Bool = false
  }

  private let places: ObjectPlaces
  private var objects: [ObjectStrips]
  /// The highest revision that a member of each place has applied.
  private var revisions: [Revision]
  private var outages: [ObjectHistory.Condition?]
  /// Whether each place has served yet. The election at the start of a run is not an outage.
  private var hasServed: [Bool]
  /// The request of each step; nil for other kinds of step.
  package private(set) var requests: [ObjectHistory.Request?]
  private var pending: [Pending] = []
  /// The puts that may still lose a conflict, by the indexes of their steps and objects.
  private var contenders: [(step: Int, object: Int)] = []

  /// Returns nil if no step makes a request.
  init?(_ engine: Engine) {
    let (plan, named) = (engine.plan, engine.plan.namedObjects)
    guard plan.steps.contains(where: { $0.request != nil }) else { return nil }
    let places = ObjectPlaces(engine)
    self.places = places
    objects = named.compactMap { object in
      engine.keys.namedKey(object).map { ObjectStrips(object, key: $0, places, plan) }
    }
    revisions = places.all.map { _ in Revision(0) }
    outages = places.all.map { _ in nil }
    hasServed = places.all.map { _ in false }
    requests = plan.steps.enumerated().map { index, step in
      step.request.map {
        ObjectHistory.Request(step: index, action: $0.action, origin: $0.origin, value: $0.value)
      }
    }
  }

  @inline(never) mutating func consume(
    _ observation: NamedObjectObservation, _ context: ClientContext
  ) {
    switch observation {
    case .requestSent(let step, let id): recordSent(step, id, context)
    case .resolved: break
    case .memberChanged(let member):
      readStore(of: member, context)
      update(places.indices(of: context.engine.cluster(of: member)), context)
      recordAnswers(of: member, context)
    case .faultChanged: update(places.all.indices, context)
    case .updatesAccepted(let cluster):
      for place in places.indices(of: cluster) {
        read(places.all[place].members[0], of: place, leadsCluster: true, context)
      }
      update(places.indices(of: cluster), context)
    case .clusterRebuilt(let cluster):
      for place in places.indices(of: cluster) { revisions[place] = Revision(0) }
    }
  }

  // MARK: Strips

  /// Returns the current period of `object` at the place of `member`; nil if no step names it.
  package func currentPeriod(of object: NamedObject, at member: MemberIndex)
    -> ObjectHistory.Period?
  {
    objects.first { $0.object == object }?.strips[places.index(of: member)].periods.last
  }

  private mutating func readStore(of member: MemberIndex, _ context: ClientContext) {
    let (place, cluster) = (places.index(of: member), context.engine.cluster(of: member))
    let revision = context.engine.members[member].store.revision
    guard revision > revisions[place], context.engine.members[member].isUp else { return }
    let leadsCluster = places.indices(of: cluster).allSatisfy { revisions[$0] < revision }
    revisions[place] = revision
    read(member, of: place, leadsCluster: leadsCluster, context)
    recordLostConflicts(context)
  }

  private mutating func read(
    _ member: MemberIndex, of place: Int, leadsCluster: Bool, _ context: ClientContext
  ) {
    for object in objects.indices
    where objects[object].read(member, of: place, leadsCluster: leadsCluster, context) {
      for other in places.all.indices {
        objects[object].update(
          other, in: places.all[other].cluster, outage: outages[other], context)
      }
      for index in pending.indices where pending[index].object == object {
        let own = places.all[pending[index].place].cluster
        pending[index].freshValues.append(objects[object].newestValue(for: own))
      }
    }
  }

  private mutating func update(_ indices: Range<Int>, _ context: ClientContext) {
    for place in indices {
      let outage = places.outage(at: place, context.engine)
      if outage == nil { hasServed[place] = true }
      outages[place] = outage == .noLeader && !hasServed[place] ? nil : outage
      for object in objects.indices {
        objects[object].update(
          place, in: places.all[place].cluster, outage: outages[place], context)
      }
    }
  }

  private mutating func recordLostConflicts(_ context: ClientContext) {
    for (step, object) in contenders {
      let identity = StepVersion.identity(ofStep: step)
      guard let number = context.engine.keys.sharedObjectNumber(of: objects[object].key),
        case .lost(let winner)? = context.federation?.shared?.fate(
          of: identity, of: number, in: nil)
      else { continue }
      let value = ObjectStrips.value(of: winner.map { [$0] } ?? [], context.engine.plan)
      requests[step]?.lostTo = value ?? ObjectHistory.absent
      contenders.removeAll { $0.step == step }
    }
  }

  // MARK: Requests

  private mutating func recordSent(_ step: Int, _ id: OperationID, _ context: ClientContext) {
    let operation = context.operations[id]
    let (place, name) = (
      places.index(of: operation.member), context.engine.plan.steps[step].request
    )
    let object = objects.firstIndex { $0.object == name?.object && name?.service == nil }
    let isCut = context.engine.isCut(context.clients[operation.load.client][operation.member].path)
    requests[step]?.sent = context.now.nanoseconds
    requests[step]?.place = places.all[place].name
    requests[step]?.condition = outages[place] ?? (isCut ? .unreachable : .current)
    let leader = context.engine.groups[context.engine.cluster(of: operation.member)].reachableLeader
    if context.trouble(of: operation.member, under: leader) == .reconnecting {
      requests[step]?.awaitsRetransmission = true
    }
    let newest = object.flatMap { objects[$0].newestValue(for: places.all[place].cluster) }
    pending.append(Pending(id: id, step: step, object: object, place: place, freshValues: [newest]))
    if let object, operation.kind == .put, context.federation?.shared != nil {
      contenders.append((step, object))
    }
  }

  /// Records what the reads return that `member` has just answered.
  private mutating func recordAnswers(of member: MemberIndex, _ context: ClientContext) {
    for (index, read) in pending.enumerated()
    where !read.isServed && context.operations.member(serving: read.id) == member {
      let operation = context.operations[read.id]
      guard let object = read.object, operation.kind.isRead, operation.isAnswered,
        operation.failure == nil
      else { continue }
      let value = objects[object].value(at: member, context)
      let cluster = places.all[read.place].cluster
      let exclusion = value == nil ? objects[object].exclusion(of: cluster, context) : nil
      pending[index].isServed = true
      requests[read.step]?.value = value
      requests[read.step]?.condition =
        read.freshValues.contains(value) ? .current : exclusion ?? .stale
      guard requests[read.step]?.condition == .stale else { continue }
      let keys = context.engine.keys.keysOfSameObject(as: objects[object].key)
      requests[read.step]?.cause = context.federation?.causeOfStaleness(
        of: keys, in: cluster, context.engine)
    }
  }

  @inline(never) mutating func recordEnd(
    of id: OperationID, failure: RequestFailure?, at now: SimTime
  ) {
    guard let index = pending.firstIndex(where: { $0.id == id }),
      var request = requests[pending[index].step]
    else { preconditionFailure("a step's request has ended without having been sent") }
    let ended = pending.remove(at: index)
    (request.ended, request.error) = (now.nanoseconds, failure?.text)
    if failure == nil {
      precondition(ended.isServed || request.action != .get, "a read has ended without an answer")
      if request.action != .get { request.condition = .current }
    } else {
      // The client has not seen what a member may have read for it.
      if ended.isServed { request.forgetAnswer() }
      if request.condition == .current { request.condition = outages[ended.place] ?? .current }
    }
    requests[ended.step] = request
  }

  /// The requests that name services. `DiscoveryObserver` has the answers to their lookups.
  var serviceRequests: [ObjectHistory.Request] {
    requests.compactMap(\.self).filter(\.action.isOfService)
  }

  /// Returns the histories of a run that ends at `end`.
  func histories(until end: SimTime, _ context: ClientContext) -> [ObjectHistory] {
    var all = requests
    // A response that is still on its way has told the client nothing.
    for read in pending where read.isServed {
      all[read.step]?.forgetAnswer()
    }
    let steps = context.engine.plan.steps
    return objects.map { strips in
      let own = all.compactMap { $0 }.filter {
        !$0.action.isOfService && steps[$0.step].request?.object == strips.object
      }
      return strips.history(with: own, until: end, context)
    }
  }
}
