import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

/// Reads a `Scene` from a run, without changing the run. It is a class so that its closures do not
/// copy the context.
final class SceneBuilder {
  private static let maxLanes: Int = 12
  /// The most objects, and the most services, that have a row.
  private static let maxNames: Int = 8

  private let run: LiveRun
  private let columnCount: Int
  private let context: ClientContext
  private let objects: [NamedObject]
  private let services: [Int]
  private let links: [RegionLink]
  private let words: MessageWords
  private var engine: Engine { _read { yield context.engine } }

  init(_ run: LiveRun, columnCount: Int) {
    (self.run, self.columnCount, context) = (run, columnCount, run.traced.context)
    (links, words) = (context.engine.network.links, MessageWords(keys: context.engine.keys))
    // An object appears with its first request, so that a later key leaves earlier frames alone.
    let sent = (run.traced.objects?.requests ?? []).filter { $0?.sent != nil }.compactMap { $0 }
    let named = sent.compactMap { run.plan.steps[$0.step].request }.filter { $0.service == nil }
    objects = Array(
      run.plan.namedObjects.filter { object in named.contains { $0.object == object } }
        .prefix(Self.maxNames))
    services = Array((run.traced.discovery?.services ?? []).prefix(Self.maxNames))
  }

  var scene: Scene {
    var scene = Scene(time: run.time)
    addPlaces(to: &scene)
    scene.objectNames = objects.map(\.text)
    scene.serviceNames = services.map { run.plan.services[$0].name }
    scene.isExported = services.map(isExported)
    scene.messages = run.traced.messagesInFlight.map(message)
    scene.requestNoun = run.clients.noun
    scene.clients = Array(repeating: nil, count: columnCount)
    for (column, state) in zip(run.columns, run.clients.regions) { scene.clients[column] = state }
    scene.disconnections = run.columns.indices.compactMap(disconnection)
    (scene.faults, scene.roundTrips) = (run.faults, roundTrips)
    scene.remarks = run.narrator.remarks
    return scene
  }

  // MARK: Places

  /// Puts each cluster into the first lane in which all of its regions are free.
  private func addPlaces(to scene: inout Scene) {
    for cluster in engine.groups.indices {
      let members = currentMembers(of: cluster)
      let regions = Set(members.map { engine.region(of: $0) }).ordered()
      let free = scene.lanes.firstIndex { lane in
        regions.allSatisfy { lane[run.columns[$0]] == nil }
      }
      let lane = free ?? scene.lanes.count
      guard lane < Self.maxLanes else {
        scene.hiddenClusterCount += 1
        continue
      }
      if free == nil { scene.lanes.append(Array(repeating: nil, count: columnCount)) }
      let states = members.map(state)
      for region in regions {
        let local = members.indices.filter { engine.region(of: members[$0]) == region }
        scene.lanes[lane][run.columns[region]] = Scene.Place(
          cluster: run.narrator.clusterNames[cluster.number],
          isHub: cluster == run.plan.federation?.authority,
          members: local.map { states[$0] },
          hasLeader: engine.groups[cluster].reachableLeader != nil,
          highestIndex: states.map(\.lastIndex).reduce(0, max),
          objects: objects.map { holding(of: $0, at: members[local[0]]) },
          services: services.map { listing(of: $0, in: cluster) },
          owns: objects.map { owner(of: $0) == cluster })
      }
    }
  }

  /// Returns the members that have joined, without those that are gone and no longer have a vote.
  private func currentMembers(of cluster: ClusterID) -> [MemberIndex] {
    let joined = engine.groups[cluster].members.filter { engine.runtimes[$0].hasEverRun }
    guard let witness = engine.groups[cluster].leader ?? joined.first(where: engine.isRunning)
    else {
      return joined
    }
    let voters = engine.members[witness].node.configuration.voters.all.members
    return joined.filter {
      !engine.runtimes[$0].isRetired || voters.contains(engine.members[$0].id)
    }
  }

  private func state(of member: MemberIndex) -> Scene.Member {
    let (node, isUp) = (engine.members[member].node, engine.members[member].isUp)
    let last = isUp ? node.lastIndex : node.lastDurable.index
    let campaigns = isUp && !node.isLeader && !node.isLearner
    return Scene.Member(
      shortName: shortName(of: member), role: role(of: member), term: node.term.rawValue,
      timer: campaigns ? timer(of: member) : nil, ballot: campaigns ? ballot(of: member) : nil,
      lastIndex: Int64(last.rawValue), commitIndex: Int64(min(node.commit, last).rawValue))
  }

  /// Returns "b" for the members "london-b" and "us-east-1b".
  private func shortName(of member: MemberIndex) -> String {
    let ending = engine.runtimes[member].name.split(separator: "-").last ?? ""
    let letters = ending.drop(while: \.isNumber)
    return String(letters.isEmpty ? ending : letters)
  }

  private func timer(of member: MemberIndex) -> Scene.Member.Timer {
    let node = engine.members[member].node
    let tick = run.plan.groups[engine.cluster(of: member)].heartbeat
    let ticksLeft = max(0, node.electionTimeout - node.electionElapsed)
    return Scene.Member.Timer(
      remaining: tick * Int64(ticksLeft), timeout: tick * Int64(node.electionTimeout))
  }

  /// A vote for a member in another region is named by the number of that region's column.
  private func ballot(of member: MemberIndex) -> Scene.Member.Ballot? {
    let node = engine.members[member].node
    guard node.role == .follower else {
      let quorum = node.configuration.voters.all.members.count / 2 + 1
      return .counting(granted: node.grantedVoteCount, quorum: quorum)
    }
    guard node.lead == .none, node.vote != .none, node.vote != node.id else { return nil }
    let candidate = engine.groups[engine.cluster(of: member)].member(of: node.vote)
    let region = engine.region(of: candidate)
    let isLocal = region == engine.region(of: member)
    return .cast(candidate: isLocal ? shortName(of: candidate) : "\(run.columns[region] + 1)")
  }

  private func role(of member: MemberIndex) -> Scene.Member.Role {
    guard engine.members[member].isUp else {
      return engine.runtimes[member].startsAt == nil ? .down : .starting
    }
    if engine.runtimes[member].isPaused { return .paused }
    switch engine.members[member].node.role {
    case .leader: return .leader
    case .candidate: return .candidate
    case .preCandidate: return .preCandidate
    case .follower: return engine.members[member].node.isLearner ? .learner : .follower
    }
  }

  /// Returns the state of `object` at `member`. A stale one starts with the oldest missing change.
  private func holding(of object: NamedObject, at member: MemberIndex) -> ObjectHistory.Period? {
    guard var period = run.traced.objects?.currentPeriod(of: object, at: member) else { return nil }
    guard period.condition == .stale, let key = engine.keys.namedKey(object),
      let ledger = context.federation?.replication.ledger
    else { return period }
    let replica = ReplicaID(engine.cluster(of: member))
    let missed = engine.keys.keysOfSameObject(as: key).compactMap {
      ledger.oldestMissingVersion(of: $0, at: replica)?.acknowledgedAt
    }
    period.start = missed.min()?.nanoseconds ?? period.start
    return period
  }

  /// Returns the only cluster of a federation that may write `object`; nil if there is none.
  private func owner(of object: NamedObject) -> ClusterID? {
    guard let federation = run.plan.federation, federation.conflicts == nil else { return nil }
    return engine.keys.namedKey(object).flatMap { engine.keys.catalogue.owner(of: $0) }
  }

  private func isExported(_ service: Int) -> Bool {
    context.federation?.exporters(of: ServiceID(service), engine).isEmpty == false
  }

  private func listing(of service: Int, in cluster: ClusterID) -> ObjectHistory.Period? {
    guard var period = run.traced.discovery?.currentPeriod(of: service, in: cluster, context) else {
      return nil
    }
    period.value = period.value.map(run.narrator.withoutProvider)
    period.affected = period.affected.map(run.narrator.withoutProvider)
    return period
  }

  // MARK: The network

  private func disconnection(of region: Int) -> Scene.Disconnection? {
    let isLost = engine.lostRegions[region]
    guard isLost || engine.isIsolated(region) else { return nil }
    let fault = run.faults.first { $0.end == nil && run.plan.faults[$0.index].disconnects(region) }
    return Scene.Disconnection(
      column: run.columns[region], since: fault?.start ?? run.time, isLost: isLost)
  }

  private func delay(from: Int, to: Int) -> SimDuration {
    links[from * run.columns.count + to].oneWay
  }

  private var roundTrips: ClosedRange<SimDuration>? {
    let all = run.columns.indices.flatMap { one in
      (0..<one).map { delay(from: one, to: $0) + delay(from: $0, to: one) }
    }
    guard let shortest = all.min(), let longest = all.max() else { return nil }
    return shortest...longest
  }

  private func message(_ message: MessageInFlight) -> Scene.Message {
    // One that has waited in a stalled connection is drawn at its sender until it has left.
    let usual = delay(from: message.from, to: message.to)
    let flight = min(message.sent.map { message.arrival - $0 } ?? usual, usual * 2)
    let remaining = Double((message.arrival - run.time).nanoseconds)
    let (label, interest) = words.words(for: message.content)
    return Scene.Message(
      label: label, interest: interest, from: run.columns[message.from],
      to: run.columns[message.to],
      progress: max(0, 1 - remaining / Double(max(1, flight.nanoseconds))))
  }
}
