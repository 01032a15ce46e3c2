import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Chooses the version to trace: one with the median lag of the slowest cluster before the first
/// fault, or the next one after a given time.
final class ObjectSurvey {
  typealias Copy = (sample: LagSample, dueAt: SimTime)

  /// An evenly thinned sample of the copies that one cluster gets.
  private struct Sample {
    private var copies: [Copy] = []
    private(set) var seen: Int = 0
    private var step: Int = 1

    var median: Copy? {
      copies.sorted { $0.sample.lag < $1.sample.lag }.dropFirst(copies.count / 2).first
    }

    mutating func add(_ copy: Copy) {
      if seen % step == 0 { copies.append(copy) }
      seen += 1
      guard copies.count == 512 else { return }
      (copies, step) = (stride(from: 0, to: 512, by: 2).map { copies[$0] }, step * 2)
    }
  }

  private let run: TracedRun
  private let query: TraceQuery
  private let named: KeyID?
  private var samples: [Sample] = []
  /// How little the copies in `samples` say about the scenario. Only the best kind is kept.
  private var rank: Int = .max
  private var isDisrupted: Bool = false
  private var earliest: Copy?
  private(set) var slowest: Copy?

  init(_ run: TracedRun, _ query: TraceQuery) throws(TraceError) {
    (self.run, self.query) = (run, query)
    named = try query.object.map(run.existingObject)
  }

  var choice: Copy? {
    query.time == nil
      ? samples.compactMap(\.median).max { $0.sample.lag < $1.sample.lag } : earliest
  }

  /// Whether the choice is the median of enough undisturbed copies to stand for them.
  var isTypical: Bool { query.time == nil && rank == 0 && samples.contains { $0.seen >= 10 } }

  func consume(_ event: RunEvent) {
    if case .timeline(let event) = event, event.kind == .faultStarted { isDisrupted = true }
    guard case .system(.replicated(let sample, let dueAt)) = event else { return }
    let (service, receiver) = (run.service(of: sample.key), Int(sample.replica.index))
    let source = ClusterID(Int(sample.source.index))
    // Under `conflicts`, each cluster writes the object under a key of its own.
    let choosesWriter = query.region != nil && run.engine.plan.federation?.conflicts != nil
    let wanted = named.map { choosesWriter ? run.engine.keys.key($0, writtenIn: source) : $0 }
    guard service != nil || run.engine.keys.writerRegion(of: sample.key) != nil,
      wanted.map({ $0 == sample.key || service != nil && run.service(of: $0) == service }) ?? true,
      query.region.map({ $0 == run.engine.region(of: source) }) ?? true,
      query.group ?? receiver == receiver, dueAt >= query.time ?? .zero
    else { return }
    let isSlice = service.map { run.slice(of: $0, in: source) == sample.key } ?? false
    let isWarmingUp = dueAt < run.engine.measuredFrom
    if dueAt < earliest?.dueAt ?? .distantFuture { earliest = (sample, dueAt) }
    if !isWarmingUp, sample.lag > slowest?.sample.lag ?? .zero { slowest = (sample, dueAt) }
    let own = (isSlice ? 4 : 0) + (isWarmingUp ? 2 : 0) + (isDisrupted ? 1 : 0)
    if own < rank { (rank, samples) = (own, run.engine.plan.groups.map { _ in Sample() }) }
    if own == rank { samples[receiver].add((sample, dueAt)) }
  }
}
