import Federation
import KeyValue
import Plans
import Results
import SimKernel

/// A measurement that the federation reports. Regions are given by their index in the plan.
enum FederationMeasurement {
  case sent(TrafficCause, from: Int, to: Int, bytes: Int, messages: Int)
  /// The number of objects that wait for the hub's controllers.
  case hubBacklog(Int)
  /// A cluster in `region` requested `count` objects that are not shared with it.
  case refused(region: Int, count: Int)
  case replicated(from: Int, to: Int, lag: SimDuration, acknowledgedAt: SimTime)
  /// The duration of a foreground deletion.
  case deleted(after: SimDuration)
  /// A copy differed from the hub's desired state for this long.
  case drifted(region: Int, for: SimDuration)
  /// An object ran in its old cluster for this long after another cluster had taken it over.
  case ranTwice(SimDuration)
  case failover(FailoverMonitor.Stage, after: SimDuration)
  /// Impact without a fault of its own is attributed to this fault from now on.
  case faultBegan(Aftermath.Strike)
  /// An impact of this kind and duration; a nil fault stands for the latest one.
  case impact(String, SimDuration, of: Aftermath.Strike?)
  /// The same, with the time since the fault as its duration.
  case impactSince(String, Aftermath.Strike?)
  /// The final counts of updates to shared objects, and of conflicting exports, by region.
  case updates([SharedObjects.Counts?])
  case exportConflicts([Int64?])
  /// The final counts by pair of regions, and the time to converge after the last fault.
  case totals(unseen: [Int64], resyncs: [Int64], convergence: SimDuration?)
}

// The federation reaches the recorder, the object timeline and the ledger only through these.
extension Engine {
  /// The staleness ledger, which every federated run has.
  var copyLedger: StalenessLedger {
    mutating _read { yield ledger! }
    _modify { yield &ledger! }
  }

  /// Adds `measurement` to the run's metrics.
  mutating func record(_ measurement: FederationMeasurement) {
    let now = now
    switch measurement {
    case .sent(let cause, let from, let to, let bytes, let messages):
      recorder.sent(
        .federation(cause), from: from, to: to, bytes: bytes, messages: messages, at: now)
    case .hubBacklog(let count): recorder.federation.waited(count)
    case .refused(let region, let count): recorder.federation.refused(region: region, count: count)
    case .replicated(let from, let to, let lag, let time):
      recorder.federation.synchronized(from: from, to: to, lag: lag, acknowledgedAt: time)
    case .deleted(let time): recorder.federation.deleted(after: time)
    case .drifted(let region, let time): recorder.federation.drifted(region: region, for: time)
    case .ranTwice(let time): recorder.federation.ranTwice(time)
    case .failover(let stage, let time): recorder.federation.failedOver(stage, after: time)
    case .faultBegan(let fault): recorder.federation.aftermath.begin(fault)
    case .impact(let kind, let time, let fault):
      recorder.federation.aftermath.record(kind, time, after: fault)
    case .impactSince(let kind, let fault):
      guard let fault = fault ?? recorder.federation.aftermath.strike else { return }
      recorder.federation.aftermath.record(kind, now - fault.at, after: fault)
    case .updates(let counts): recorder.federation.updates = counts
    case .exportConflicts(let counts): recorder.federation.exportConflicts = counts
    case .totals(let unseen, let resyncs, let convergence):
      (recorder.federation.unseen, recorder.federation.resyncs) = (unseen, resyncs)
      recorder.federation.convergence = convergence
    }
  }

  /// Records that the run has reached a situation in which `invariant` could be violated.
  mutating func markTested(_ invariant: FederationPromise) { recorder.promises.test(invariant) }

  /// Records a violation of `invariant` at `time`, which defaults to now.
  mutating func reportViolation(
    _ invariant: FederationPromise, at time: SimTime? = nil, _ text: String
  ) {
    recorder.broken(invariant, at: time ?? agenda.now, text)
  }

  /// Whether the run records the timeline of an object.
  var isTracing: Bool { mutating get { story != nil } }
  /// The object whose timeline the run records; nil if there is none.
  var tracedObject: KeyID? { mutating get { story?.key } }

  /// Returns the number that the timeline gives the next version of `key`; nil if it is not traced.
  mutating func nextTracedVersion(of key: KeyID) -> Int? {
    story.flatMap { $0.follows(key) ? $0.versions + 1 : nil }
  }

  /// Adds an event in `cluster` to the timeline.
  mutating func trace(_ event: ObjectStory.Event, in cluster: ClusterID) {
    let (name, now) = (clusterName(cluster), now)
    story?.add(event, in: name, at: now)
  }

  /// Adds to the timeline whether a lookup in `cluster` omitted the traced endpoints.
  mutating func traceLookup(omitsObject: Bool, in cluster: ClusterID) {
    let (name, now) = (clusterName(cluster), now)
    story?.noteLookup(leavesOut: omitsObject, in: name, at: now)
  }

  /// Adds to the timeline the versions of the traced object that a cluster has just received.
  mutating func traceReplication(_ samples: [LagSample]) { if story != nil { tell(samples) } }
}
