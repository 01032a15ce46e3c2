import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The traces of the layers above Raft. Their first run also provides the figures and the causes.
extension Tracer {
  private static let noFederation: TraceError = .lacks(
    "federation and no GitOps tool, so no object travels between clusters. To add one, set "
      + "\"federation\": { \"strategy\": \"peerWatch\" }.")

  func traceObject(_ query: TraceQuery) throws(TraceError) -> TraceReport {
    if let object = namedObject(of: query) { return try trace(object, query) }
    if plan.gitOps != nil,
      plan.federation == nil || plan.steps.contains(where: { $0.route == .git })
    {
      return try traceCommit(query)
    }
    guard plan.federation != nil else { throw Self.noFederation }
    let first = try makeRun(tracesSystem: true)
    let survey = try ObjectSurvey(first, query)
    let story = try finish(first, survey.consume)
    guard let (sample, dueAt) = survey.choice else {
      throw .lacks(
        "change that is synchronized to another cluster"
          + query.advice("A load that writes would make some."))
    }
    var report = try follow((sample, dueAt)).report(story, query)
    if survey.isTypical { report.notes.append("This version has a typical lag.") }
    if let slowest = survey.slowest, slowest.sample.lag > sample.lag * 3, slowest.dueAt != dueAt {
      report.notes.append(
        "The longest lag is \(slowest.sample.lag.plainText), which "
          + "--object \(shellQuoted(first.name(of: slowest.sample.key))) "
          + "\(slowest.dueAt.option) shows.")
    }
    return report
  }

  /// Simulates the run again, and follows the version of `copy` to all of its clusters.
  func follow(_ copy: ObjectSurvey.Copy) throws(TraceError) -> CopyTracer {
    let run = try makeRun(tracesSystem: true)
    let source = ClusterID(Int(copy.sample.source.index))
    let tracer = CopyTracer(run, copy.sample.key, from: source, dueAt: copy.dueAt)
    try simulate(run, until: run.engine.end, pass: 1) {
      tracer.consume($0)
      return !tracer.hasConverged
    }
    if !tracer.hasConverged { _ = run.finish(consume: tracer.consume) }
    return tracer
  }

  private func traceCommit(_ query: TraceQuery) throws(TraceError) -> TraceReport {
    guard query.region == nil else {
      throw .lacks(
        "region from which a commit comes. Choose a cluster with --group instead of --from.")
    }
    let (run, tracer) = (try makeRun(tracesSystem: true), CommitTracer(plan, query))
    let story = try finish(run) { tracer.consume($0, at: run.engine.now) }
    guard let report = tracer.report(story) else {
      throw .lacks(
        "commit to Git" + query.advice("A step with \"do\": \"updateDeployment\" would make one."))
    }
    return report
  }

  func traceService(_ query: TraceQuery) throws(TraceError) -> TraceReport {
    let first = try makeRun(tracesSystem: true)
    let survey = try ServiceSurvey(first, query)
    let story = try finish(first, survey.consume)
    guard let change = survey.choice else {
      let requests = story.outcome.runs[0].services.flatMap(\.requests)
      if let failed = requests.first(where: { !$0.action.isRead && $0.error != nil }) {
        let step =
          "The \(failed.action.rawValue) from \(story.outcome.withoutProvider(failed.origin))"
        throw .lacks(
          "change of endpoints" + query.advice("\(step) gets no answer; 'fedsim run' says why."))
      }
      throw .lacks(
        "change of endpoints"
          + query.advice(
            "--lose or a fault of the kind \"endpoints\" would make one. If calls fail for "
              + "another reason, such as a cut link, '--follow outage' shows why."))
    }
    let run = try makeRun(tracesSystem: true)
    let tracer = ServiceTracer(run, change)
    try record(run, until: change.time - .init(nanoseconds: 1), pass: 1, tracer.consume)
    tracer.begin()
    try record(run, pass: 1, tracer.consume)
    _ = run.finish(consume: tracer.consume)
    var report = tracer.report(story, query)
    report.notes += survey.next.map { ["'\($0.option)' shows the next change."] } ?? []
    return report
  }

  func traceOutage(_ query: TraceQuery) throws(TraceError) -> TraceReport {
    let story = try finish(try makeRun(), region: query.region) { _ in }
    guard let start = OutageTracer.start(in: story, query) else {
      throw .lacks("fault and no downtime" + query.advice("--lose adds the loss of a region."))
    }
    let run = try makeRun(tracesSystem: true)
    let tracer = OutageTracer(run, query, from: start)
    try record(run, pass: 1) {
      tracer.consume($0)
      tracer.recordFailedCall($0)
    }
    _ = run.finish(consume: tracer.recordFailedCall)
    return tracer.report(story)
  }

  /// Returns at most `limit` events of the object called `name`. Without a name, they are those
  /// around the stalest read of the run, if it has one.
  package func timeline(of name: String?, limit: Int) throws(TraceError) -> String {
    guard let services = plan.federation?.services else { throw Self.noFederation }
    let first = try makeRun(tracesSystem: true)
    var stalest: (key: KeyID, age: SimDuration, time: SimTime)?
    if name == nil {
      try record(first, pass: 0) {
        guard case .system(.staleRead(let key, let read, _, _)) = $0,
          read.age > stalest?.age ?? .zero
        else { return }
        stalest = (key, read.age, first.engine.now)
      }
    }
    let keys: [KeyID?] = [
      try name.map(first.existingObject), stalest?.key, first.engine.keys.namedKeys.first,
      services.lazy.compactMap { first.object(named: $0.name) }.first,
      first.firstMovedObject, first.engine.keys.loadKeys.first { _ in true },
    ]
    guard let key = keys.compactMap(\.self).first else {
      throw .lacks("objects, and no service with endpoints or replicas.")
    }
    let run = try makeRun(tracesSystem: true)
    let timeline = ObjectTimeline(
      run, key, around: stalest.map { $0.time - $0.age...$0.time }, limit: limit)
    try simulate(run, until: run.engine.end, pass: 1, timeline.consume)
    return timeline.text
  }

  private func record(
    _ run: TracedRun, until limit: SimTime? = nil, pass: Int, _ consume: (RunEvent) -> Void
  ) throws(TraceError) {
    try simulate(run, until: limit ?? run.engine.end, pass: pass) {
      consume($0)
      return true
    }
  }

  /// Simulates the first run to its end. With a `region`, the story has only its figures.
  func finish(_ run: TracedRun, region: Int? = nil, _ consume: (RunEvent) -> Void)
    throws(TraceError) -> SystemStory
  {
    var disruptions = DisruptionLog(plan)
    try record(run, pass: 0) {
      disruptions.consume($0)
      consume($0)
    }
    return SystemStory(plan, run.finish(consume: consume), disruptions, region: region)
  }
}

extension TraceQuery {
  /// Returns the end of an error about a missing instance: the options to leave out, or `remedy`.
  func advice(_ remedy: String) -> String {
    let options = [
      ("--at", time != nil), ("--from", region != nil), ("--group", group != nil),
      ("--object", object != nil),
    ]
    let given = options.filter(\.1).map(\.0)
    return given.isEmpty
      ? ". " + remedy
      : " that matches \(given.listed). Try it with fewer options."
        + (group == nil || subject == .outage
          ? "" : " --group names a cluster that receives the change.")
  }
}
