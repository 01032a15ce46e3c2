import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimReporting
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// What a trace can follow.
package enum TraceSubject: String, CaseIterable, Sendable {
  case write, read, election, object, service, outage
}

/// The instance that a trace is to follow. Whatever is nil is chosen by the tracer.
package struct TraceQuery: Sendable {
  package var subject: TraceSubject
  /// The time from which to look for the subject.
  package var time: SimTime?
  /// The index of the client's region, or of the region of the leader that is lost.
  package var region: Int?
  /// The index of the etcd cluster.
  package var group: Int?
  /// The name of the object or the service.
  package var object: String?

  package init(subject: TraceSubject) { self.subject = subject }
}

package enum TraceError: Error {
  /// The run has no such instance. `subjects` are those of which it has any.
  case notFound(subjects: [TraceSubject])
  /// The scenario lacks something, which these words name after "has no".
  case lacks(String)
  case interrupted
  case failed(ExperimentError)
}

/// Traces one instance of a subject. A first run finds the instance, and a second one with the same
/// seed records it, so that memory does not grow with the simulated time.
package struct Tracer {
  let plan: Plan
  private let seed: UInt64
  /// Receives the share of the work that is done, and returns whether to go on.
  private let progress: (Double) -> Bool

  package init(plan: Plan, seed: UInt64, progress: @escaping (Double) -> Bool = { _ in true }) {
    (self.plan, self.seed, self.progress) = (plan.withClientsOfSteps, seed, progress)
  }

  package func trace(_ query: TraceQuery) throws(TraceError) -> TraceReport {
    switch query.subject {
    case .write, .read, .election: try traceRaft(query)
    case .object: try traceObject(query)
    case .service: try traceService(query)
    case .outage: try traceOutage(query)
    }
  }

  /// Traces a request or an election. With a `key`, only the requests for it are considered.
  func traceRaft(_ query: TraceQuery, key: KeyID? = nil) throws(TraceError) -> TraceReport {
    let (requests, elections) = (RequestSurvey(plan, query, key: key), ElectionSurvey(plan, query))
    var disruptions = DisruptionLog(plan)
    let first = try makeRun()
    try simulate(first, until: first.engine.end, pass: 0) { event in
      disruptions.consume(event)
      elections.consume(event, first)
      return requests.consume(event, at: first.engine.now)
    }
    if query.subject == .election, let choice = elections.choice(disruptions) {
      let log = try startLog(of: choice.election.cluster, at: choice.start, nil, disruptions)
      let tracer = ElectionTracer(choice, log)
      try simulate(log.run, until: log.run.engine.end, pass: 1, tracer.consume)
      return tracer.report()
    }
    if let choice = requests.choice {
      let request = choice.request
      let log = try startLog(of: request.cluster, at: request.due, request, disruptions)
      let tracer = RequestTracer(choice, log)
      try simulate(log.run, until: request.ended, pass: 1, tracer.consume)
      return tracer.report()
    }
    throw .notFound(subjects: requests.subjects + (elections.hasElection ? [.election] : []))
  }

  func makeRun(tracesSystem: Bool = false) throws(TraceError) -> TracedRun {
    do throws(ExperimentError) {
      return try TracedRun(plan: plan, seed: seed, tracesSystem: tracesSystem)
    } catch {
      throw .failed(error)
    }
  }

  /// Returns an empty log of a new run, which has been simulated until just before `time`.
  private func startLog(
    of cluster: ClusterID, at time: SimTime, _ request: EndedRequest?,
    _ disruptions: DisruptionLog
  ) throws(TraceError) -> StepLog {
    let run = try makeRun()
    if time > .zero {
      try simulate(run, until: time - .init(nanoseconds: 1), pass: 1) { _ in true }
    }
    run.follow(cluster, request: request)
    return StepLog(run, of: cluster, from: time, disruptions)
  }

  func simulate(
    _ run: TracedRun, until limit: SimTime, pass: Int, _ consume: (RunEvent) -> Bool
  ) throws(TraceError) {
    func report() -> Bool {
      let share = Double(run.engine.now.nanoseconds) / Double(max(1, plan.duration.nanoseconds))
      return progress((Double(pass) + share) / 2)
    }
    guard run.run(until: limit, progress: report, consume: consume) else { throw .interrupted }
  }
}

extension Plan {
  /// Returns the name of a region, without the provider if all regions have the same.
  package func shortName(ofRegion index: Int) -> String {
    withoutProvider(regions[index].name)
  }

  /// Whether a packet can be lost on a connection that is open and not cut.
  var losesPackets: Bool {
    links.contains { $0.lossPartsPerMillion > 0 }
      || faults.contains {
        switch $0.kind {
        case .linkLoss, .memberLoss: true
        case .crash, .regionLoss, .partition, .linkDelay, .pause, .slowDisk, .transferLeader,
          .endpoints, .overreach, .kubernetes:
          false
        }
      }
  }
}

extension SimTime {
  /// This time in a sentence, to the millisecond: "12.345 s".
  var secondsText: String {
    NumberText.trimmed(NumberText.fixed(nanoseconds, per: 1_000_000_000, decimals: 3)) + " s"
  }
}
