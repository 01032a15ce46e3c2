import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimTracing

/// A fault of the plan that has begun.
struct BegunFault: Equatable {
  /// The index of the fault in the plan.
  let index: Int
  let start: SimTime
  /// The time at which it ended; nil if it has not.
  var end: SimTime?
  /// The regions in which it has killed a member, if it is a crash.
  var crashedRegions: [Int] = []
}

/// A summary of all that has happened in a run. Two runs with the same past have equal ones.
package struct PastDigest: Equatable, Sendable {
  package let eventCount: UInt64
  /// A hash of every latency, replication lag and change of a role.
  let observations: String
}

/// The run of one design, which is simulated piece by piece. Its state depends only on its plan and
/// on the time that it has reached, and not on the size of the pieces.
final class LiveRun {
  /// The interval at which waiting requests and discovered services are examined.
  private static let sampleInterval: SimDuration = .milliseconds(100)

  let traced: TracedRun
  /// The plan as it is simulated, which includes the clients of steps.
  let plan: Plan
  /// The column of each region of the plan.
  let columns: [Int]
  /// The time up to which all events have been handled.
  private(set) var time: SimTime = SimTime(nanoseconds: -1)
  /// The faults that have begun, in that order.
  private(set) var faults: [BegunFault] = []
  let clients: ClientMonitor
  let narrator: Narrator
  private var observations: RunDigest = RunDigest()
  private var nextSample: SimTime = .zero

  /// `regions` has the name of the region of each column.
  init(_ plan: Plan, regions: [String]) throws(ExperimentError) {
    traced = try TracedRun(plan: plan, seed: plan.seed, tracesSystem: true)
    self.plan = traced.engine.plan
    columns = plan.regions.compactMap { regions.firstIndex(of: $0.name) }
    clients = ClientMonitor(self.plan)
    narrator = Narrator(traced)
  }

  /// The time of the latest event, or `time` if that is later. The run cannot return to before it.
  var reached: SimTime { max(time, traced.engine.now) }

  var past: PastDigest {
    PastDigest(eventCount: traced.engine.eventCount, observations: observations.description)
  }

  /// Simulates up to `target`. Returns false if `goesOn` has stopped it before that.
  func advance(to target: SimTime, while goesOn: () -> Bool) -> Bool {
    precondition(reached <= target, "a run cannot go back")
    while time < target {
      let stop = min(target, nextSample)
      let isComplete = traced.run(until: stop, progress: goesOn) { event in
        consume(event)
        return true
      }
      guard isComplete else { return false }
      time = stop
      if time == nextSample { sample() }
      if time < target, !goesOn() { return false }
    }
    return true
  }

  private func sample() {
    nextSample = time + Self.sampleInterval
    for change in clients.sample(traced, at: time) {
      narrator.report(change, of: clients.subject, at: time)
    }
    narrator.sample(at: time)
  }

  private func consume(_ event: RunEvent) {
    switch event {
    case .requestEnded(let request):
      observations.combine(request.due.nanoseconds)
      observations.combine(request.error == nil ? request.ended.nanoseconds : -1)
      clients.record(request)
    case .roleChanged(let member, _):
      observations.combine(traced.engine.now.nanoseconds)
      observations.combine(member.number)
    case .system(.replicated(let sample, _)): observations.combine(sample.lag.nanoseconds)
    case .timeline(let event): recordFault(event)
    default: break
    }
    narrator.consume(event)
  }

  private func recordFault(_ event: TimelineEvent) {
    let now = SimTime(nanoseconds: event.time)
    switch event.kind {
    case .faultStarted: faults.append(BegunFault(index: event.fault, start: now))
    case .faultEnded:
      if let position = faults.lastIndex(where: { $0.index == event.fault }) {
        faults[position].end = now
      }
    case .crash:
      guard let fault = faults.last, fault.start == now, case .crash = plan.faults[fault.index].kind
      else { return }
      let members = plan.groups.first { $0.name == event.cluster }?.members ?? []
      let victims = members.filter { $0.name == event.subject }
      faults[faults.count - 1].crashedRegions += victims.map(\.region)
    default: break
    }
  }
}
