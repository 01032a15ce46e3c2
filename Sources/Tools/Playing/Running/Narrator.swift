import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimText
import FedsimTracing

/// Describes the events of a run. It adds campaigns, requests, copies and discoveries to what the
/// trace of an outage says.
final class Narrator {
  typealias Remark = RunCommentary.Remark

  /// A clause in which a list of places stands between `head` and `tail`.
  private struct Entry {
    let time: SimTime
    let topic: Remark.Topic
    let head: String
    var places: [String]
    /// The word that stands for the places if they are many.
    let plural: String
    let tail: String
  }

  private static let keptEntries: Int = 200
  /// The time within which the same event in several places shares one clause.
  private static let sharingTime: SimDuration = .seconds(1)
  /// The age from which a load's stale read is reported, and the pause between such reports.
  private static let notableStaleness: SimDuration = .seconds(1)
  private static let staleReadInterval: SimDuration = .seconds(30)

  private let run: TracedRun
  private let outcome: Outcome
  private let commentary: RunCommentary
  private let regionNames: [String]
  let clusterNames: [String]
  private let namedKeys: [KeyID]
  private let isClientOfSteps: [Bool]

  private var entries: [Entry] = []
  private var entryCount: Int = 0
  private var violationCount: Int = 0
  /// The members whose campaign has been reported, until they know a leader again.
  private var campaigners: [MemberIndex] = []
  /// The steps whose requests have not ended yet.
  private var openRequests: [Int]
  /// The puts that have failed, and whose values have not appeared yet.
  private var failedPuts: [ObjectRequest] = []
  /// The latest copy that has been reported.
  private var lastCopy: (key: KeyID, cluster: Int, time: SimTime)?
  private var lastStaleRead: [SimTime?]
  /// The clusters that each strip of a service has listed; empty before the first sample.
  private var listings: [[ClusterID]] = []

  init(_ run: TracedRun) {
    let plan = run.engine.plan
    let outcome = plan.outcome(of: [])
    (self.run, self.outcome, commentary) = (run, outcome, RunCommentary(run))
    let provider = plan.regions.map(\.name).commonProvider
    regionNames = plan.regions.map { String($0.name.trimmingPrefix(provider)) }
    clusterNames = plan.groups.map { String($0.name.trimmingPrefix(provider)) }
    namedKeys = run.engine.keys.namedKeys
    isClientOfSteps = plan.loads.map(\.isClientOfSteps)
    openRequests = plan.steps.indices.filter { plan.steps[$0].request != nil }
    lastStaleRead = plan.regions.map { _ in nil }
  }

  /// A number that grows with every new remark.
  var revision: Int { entryCount + commentary.revision }

  /// The latest remarks, which are not in the order of their times.
  var remarks: [Remark] {
    let own = entries.map { entry -> Remark in
      let places =
        entry.places.count > 2 ? "\(entry.places.count) \(entry.plural)" : entry.places.listed
      return Remark(entry.head + places + entry.tail, at: entry.time, entry.topic)
    }
    return commentary.remarks + own
  }

  /// Returns `text` without the provider, if all regions have the same one.
  func withoutProvider(_ text: String) -> String { outcome.withoutProvider(text) }

  private func add(
    _ head: String, in place: String? = nil, _ tail: String = "", plural: String = "regions",
    isHarm: Bool = false, at time: SimTime? = nil
  ) {
    let time = time ?? run.engine.now
    let alike = entries.lastIndex { $0.head == head && $0.tail == tail }
    if let place, let alike, time - entries[alike].time <= Self.sharingTime {
      if !entries[alike].places.contains(place) { entries[alike].places.append(place) }
      return
    }
    if entries.count == Self.keptEntries { entries.removeFirst() }
    let places = place.map { [$0] } ?? []
    entries.append(
      Entry(
        time: time, topic: isHarm ? .harm : .other, head: head, places: places, plural: plural,
        tail: tail))
    entryCount += 1
  }

  func consume(_ event: RunEvent) {
    switch event {
    case .requestEnded(let request):
      if isClientOfSteps[request.load] { reportEndedRequests() }
    case .roleChanged(let member, let change):
      report(change, of: member)
      commentary.consume(event)
    case .system(.replicated(let sample, _)):
      if namedKeys.contains(sample.key) { reportCopy(sample) }
    case .system(.staleRead(let key, let staleness, _, let region)):
      if !namedKeys.contains(key) { reportStaleRead(staleness.age, in: region) }
    // These are frequent, and the trace of an outage has no words for them.
    case .system(.sampled), .system(.lookedUp), .system(.siteCalled), .system(.callFailed): break
    default: commentary.consume(event)
    }
  }

  /// Examines the state for the changes that have no event of their own.
  func sample(at time: SimTime) {
    campaigners.removeAll { run.engine.members[$0].knownLeader != .none }
    reportLateCommits(at: time)
    reportDiscoveries(at: time)
    for violation in run.violations.dropFirst(violationCount) {
      let text =
        "the invariant \(violation.invariant) is violated: \(withoutProvider(violation.text))"
      add(text, isHarm: true, at: time)
      violationCount += 1
    }
  }

  // MARK: Raft

  private func report(_ change: MemberOutput.RoleChange, of member: MemberIndex) {
    let name = run.label(of: member)
    let group = run.engine.groups[run.engine.cluster(of: member)]
    switch change {
    case .leader: break
    case .steppedDown:
      let isAlone = !run.engine.reachesQuorum(member)
      add("\(name) steps down" + (isAlone ? ", because no quorum responds" : ""))
    case .preCandidate, .candidate:
      guard !campaigners.contains(member), group.electionCount > 0 else { return }
      campaigners.append(member)
      if case .candidate(let term) = change { return add("\(name) asks for votes in term \(term)") }
      add("\(name) gets no heartbeat, and asks for pre-votes")
    }
  }

  // MARK: Clients

  func report(_ change: ServiceChange, of noun: String, at time: SimTime) {
    switch change {
    case .stopped(let region, let isFailing, let cause):
      let tail = (isFailing ? " fail" : " get no answer") + (cause.map { ": \($0)" } ?? "")
      add("\(noun) in ", in: regionNames[region], tail, isHarm: true, at: time)
    case .resumed(let region):
      add("\(noun) in ", in: regionNames[region], " succeed again", at: time)
    }
  }

  private func reportStaleRead(_ age: SimDuration, in region: Int) {
    let now = run.engine.now
    guard age >= Self.notableStaleness else { return }
    if let last = lastStaleRead[region], now - last < Self.staleReadInterval { return }
    lastStaleRead[region] = now
    add("clients in ", in: regionNames[region], " get stale reads, over 1 s old", isHarm: true)
  }

  private func reportEndedRequests() {
    guard let results = run.objects?.requests else { return }
    openRequests.removeAll { step in
      guard let result = results[step], let sent = result.sent, let ended = result.ended,
        let request = run.engine.plan.steps[step].request
      else { return false }
      if result.error != nil, request.action == .put { failedPuts.append(request) }
      let isElsewhere =
        result.place != request.origin && regionNames.contains(withoutProvider(result.place))
      let route = isElsewhere ? " via \(withoutProvider(result.place))" : ""
      let outcome = predicate(of: result, about: request.subject, took: ended - sent)
      add(
        "\(words(for: request))\(route) \(outcome)",
        isHarm: result.error != nil || result.condition == .stale)
      return true
    }
  }

  private func words(for request: ObjectRequest) -> String {
    let subject = request.value.map { "\(request.subject) = \($0)" } ?? request.subject
    return "the \(request.action.rawValue) of \(subject) from \(withoutProvider(request.origin))"
  }

  /// Returns the values of `object` at the members of `cluster`.
  private func values(of object: NamedObject, in cluster: Int) -> [String?] {
    run.engine.groups[ClusterID(cluster)].members.map {
      run.objects?.currentPeriod(of: object, at: $0)?.value
    }
  }

  /// Reports the puts that have taken effect although their clients got an error.
  private func reportLateCommits(at time: SimTime) {
    failedPuts.removeAll { put in
      guard values(of: put.object, in: put.group).contains(put.value) else { return false }
      // The value may be that of another step.
      let alike = run.engine.plan.steps.count {
        $0.request?.object == put.object && $0.request?.value == put.value
      }
      if alike == 1 {
        add("\(words(for: put)) had failed, but commits after all", isHarm: true, at: time)
      }
      return true
    }
  }

  private func predicate(of result: ObjectHistory.Request, about name: String, took time: Int64)
    -> String
  {
    let duration = SimDuration(nanoseconds: time).plainText
    if let error = result.error {
      let reason = result.condition == .current ? error : result.condition.text
      return "fails after \(duration): \(reason)"
    }
    guard result.action.isRead else { return "takes \(duration)" }
    let answer = result.value.map { "returns \($0)" } ?? "finds nothing"
    guard result.condition == .stale else { return "\(answer) in \(duration)" }
    let reason = result.cause.map { " " + outcome.reasonOfStaleAnswer($0, about: name) } ?? ""
    return "\(answer), which is stale\(reason)"
  }

  // MARK: Synchronization and discovery

  /// Reports the first of the versions that a cluster copies at once, which has the longest lag.
  private func reportCopy(_ sample: LagSample) {
    let copy = (key: sample.key, cluster: Int(sample.replica.index), time: run.engine.now)
    if let lastCopy, lastCopy == copy { return }
    lastCopy = copy
    guard let object = run.engine.keys.namedObject(of: sample.key) else { return }
    let value = values(of: object, in: copy.cluster)[0]
    let state = value.map { "\(object.text) = \($0)" } ?? "no \(object.text)"
    add("\(clusterNames[copy.cluster]) syncs after \(sample.lag.plainText), and now has \(state)")
  }

  /// Reports the endpoints that clusters have discovered or lost since the last call.
  private func reportDiscoveries(at time: SimTime) {
    guard let current = run.discovery?.listings else { return }
    for (earlier, strip) in zip(listings, current) where earlier != strip.listed {
      let (service, place) = (run.engine.plan.services[strip.service].name, strip.cluster.number)
      for origin in strip.listed where !earlier.contains(origin) && origin != strip.cluster {
        let subject = "\(service) in \(clusterNames[origin.number])"
        add("\(subject) is discovered in ", in: clusterNames[place], plural: "clusters", at: time)
      }
      for origin in earlier where !strip.listed.contains(origin) {
        let subject = "\(service) in \(clusterNames[origin.number])"
        add(
          "\(subject) is no longer listed in ", in: clusterNames[place], plural: "clusters",
          at: time)
      }
    }
    listings = current.map(\.listed)
  }
}
