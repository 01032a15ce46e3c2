import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimKernel
import FedsimText

// The trace of one write of an object that steps name.
extension Tracer {
  /// A step that has sent a put or a delete.
  private struct Write {
    let request: ObjectRequest
    let sent: SimTime
    let hasSucceeded: Bool
    /// Its slowest copy; nil if no other cluster is to copy it.
    let copy: ObjectSurvey.Copy?

    var lag: SimDuration { copy?.sample.lag ?? .zero }
  }

  /// The most writes that a note lists.
  private static let maxListedWrites: Int = 6

  /// Returns the named object that `query` asks for, which by default is the first; nil for none.
  func namedObject(of query: TraceQuery) -> NamedObject? {
    guard let name = query.object else { return plan.gitOps == nil ? plan.namedObjects.first : nil }
    return plan.namedObjects.first { $0 == NamedObject(name) }
  }

  /// Follows the next write after the query's time, or else the one with the longest lag. A write
  /// that no cluster copies is followed through Raft.
  func trace(_ object: NamedObject, _ query: TraceQuery) throws(TraceError) -> TraceReport {
    let first = try makeRun(tracesSystem: true)
    var copies: [ObjectSurvey.Copy] = []
    let story = try finish(first) { event in
      guard case .system(.replicated(let sample, let dueAt)) = event,
        first.engine.keys.namedObject(of: sample.key) == object,
        query.group.map({ $0 == Int(sample.replica.index) }) ?? true
      else { return }
      copies.append((sample, dueAt))
    }
    let writes = writes(of: object, story, copies)
    let matching = writes.filter {
      $0.sent >= query.time ?? .zero && $0.request.region == query.region ?? $0.request.region
    }
    guard let write = query.time == nil ? matching.max(by: { $0.lag < $1.lag }) : matching.first
    else {
      throw .lacks("put or delete of '\(object.text)'" + query.advice("Lengthen its duration."))
    }
    var report =
      if let copy = write.copy { try follow(copy).report(story, query) } else {
        try traceInRaft(write, of: first)
      }
    let others = writes.filter { ($0.sent, $0.request) != (write.sent, write.request) }
    let options = others.prefix(Self.maxListedWrites).map { option(for: $0, among: writes) }
    if !options.isEmpty { report.notes.append("For its other writes, use \(options.listed).") }
    return report
  }

  /// Returns the writes of `object` in the order in which they were sent.
  private func writes(of object: NamedObject, _ story: SystemStory, _ copies: [ObjectSurvey.Copy])
    -> [Write]
  {
    let history = story.outcome.runs[0].objects.first { $0.name == object.text }
    let writes = (history?.requests ?? []).compactMap { result -> Write? in
      guard result.action != .get, let sent = result.sent,
        let request = plan.steps[result.step].request
      else { return nil }
      let own = copies.filter {
        Int($0.sample.source.index) == request.group
          && sent...(result.ended ?? .max) ~= $0.sample.acknowledgedAt.nanoseconds
      }
      return Write(
        request: request, sent: SimTime(nanoseconds: sent), hasSucceeded: result.isAnswered,
        copy: own.max { $0.sample.lag < $1.sample.lag })
    }
    return writes.sorted { $0.sent < $1.sent }
  }

  private func traceInRaft(_ write: Write, of run: TracedRun) throws(TraceError) -> TraceReport {
    let (request, name) = (write.request, write.request.object.text)
    var query = TraceQuery(subject: .write)
    (query.time, query.region) = (write.sent, request.region)
    let key = run.engine.keys.namedKey(request.object).map {
      run.engine.keys.key($0, writtenIn: ClusterID(request.group))
    }
    var report = try traceRaft(query, key: key)
    report.conclusion.append(
      request.value.map { "It is the put of \($0) into \(name)." }
        ?? "It is the deletion of \(name).")
    if plan.federation != nil, write.hasSucceeded {
      report.conclusion.append(
        "No other cluster copies this write; 'fedsim explain' lists what follows from it.")
    }
    return report
  }

  /// Returns the options that select `write`, with what it writes.
  private func option(for write: Write, among all: [Write]) -> String {
    var option = write.sent.option
    if all.contains(where: { $0.sent.option == option && $0.request != write.request }) {
      option += " --from \(plan.shortName(ofRegion: write.request.region))"
    }
    let content = write.request.value.map { "\"\($0)\"" } ?? "its deletion"
    return "'\(option)' for \(content)"
  }
}
