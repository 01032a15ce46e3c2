import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// A finished run, with the names and words that the traces of the layers above Raft share.
struct SystemStory {
  let plan: Plan
  let outcome: Outcome
  let account: OutageAccount
  let disruptions: [DisruptionLog.Disruption]

  init(_ plan: Plan, _ result: SeedResult, _ log: DisruptionLog, region: Int?) {
    (self.plan, outcome, disruptions) = (plan, plan.outcome(of: [result]), log.all)
    account = OutageAccount(outcome, region: region.map { plan.regions[$0].name })
  }

  var end: SimTime { .zero + plan.duration }

  /// Returns the lane of `cluster`, which is dotted while its region is lost.
  func lane(of cluster: ClusterID, role: String, rank: Int) -> Diagram.Lane {
    let outages = disruptions.filter {
      guard $0.fault >= 0, case .regionLoss(let region) = plan.faults[$0.fault].kind else {
        return false
      }
      return plan.groups[cluster].members.allSatisfy { $0.region == region }
    }
    return Diagram.Lane(
      id: cluster.number, name: plan.shortName(of: cluster),
      role: role == plan.shortName(of: cluster) ? "" : role, rank: rank,
      outages: outages.map { $0.start.nanoseconds..<($0.end?.nanoseconds ?? .max) })
  }

  /// Returns a report of `steps` from `origin` on, with the faults that are in force meanwhile.
  func report(
    on subject: TraceSubject, in cluster: ClusterID?, lanes: [Diagram.Lane], steps: [Diagram.Step],
    from origin: SimTime, until end: SimTime? = nil
  ) -> TraceReport {
    let last = SimTime(nanoseconds: steps.reduce((end ?? origin).nanoseconds) { max($0, $1.end) })
    var banners: [Diagram.Step] = []
    for fault in disruptions where fault.start <= last && fault.end ?? .distantFuture >= origin {
      if fault.end != origin || fault.start == origin {
        let age = fault.start < origin ? " (began \((origin - fault.start).plainText) earlier)" : ""
        banners.append(
          .init(.fault, fault.clause + age, .banner, at: max(fault.start, origin)).asHarm)
      }
      guard let end = fault.end, end > fault.start, end <= last else { continue }
      banners.append(.init(.faultEnd, fault.ending, .banner, at: end))
    }
    for index in banners.indices.dropFirst(6).dropLast(2) {
      banners[index].importance = .supporting
    }
    let diagram = Diagram(
      lanes: lanes, steps: (banners + steps).sorted { $0.end < $1.end }, origin: origin.nanoseconds)
    var report = TraceReport(
      scenario: plan.name, seed: outcome.runs[0].seed, subject: subject.rawValue,
      cluster: cluster.map { plan.groups[$0].name } ?? "", diagram: diagram)
    report.details = ["start": .number(origin.nanoseconds), "end": .number(last.nanoseconds)]
    report.notes = ["Times count from \(origin.secondsText) of the run with seed \(report.seed)."]
    return report
  }
}

/// The times after which a change has reached each of its clusters.
struct Arrivals {
  typealias Arrival = (cluster: ClusterID, lag: SimDuration?)

  /// The clusters from the first to the last. The lag of one that never gets the change is nil.
  let all: [Arrival]
  /// Those that are drawn: the first, a typical one or the one that was asked for, and the last.
  let shown: [Arrival]
  private let plan: Plan

  init(_ arrivals: [Arrival], wanted: Int?, _ plan: Plan) {
    let all = arrivals.sorted { $0.lag?.nanoseconds ?? .max < $1.lag?.nanoseconds ?? .max }
    let middle =
      all.indices.dropFirst().dropLast().first { all[$0].cluster.number == wanted } ?? all.count / 2
    (self.all, self.plan) = (all, plan)
    shown = all.indices.filter { [0, middle, all.count - 1].contains($0) }.map { all[$0] }
  }

  /// Returns the drawn clusters that get the change, each as in "eu-west-1 after 36 ms".
  func reached(where isIncluded: (ClusterID) -> Bool = { _ in true }) -> [String] {
    shown.filter { isIncluded($0.cluster) }.compactMap { own in
      own.lag.map { "\(plan.shortName(of: own.cluster)) after \($0.plainText)" }
    }
  }

  /// The names of the clusters that never get it; nil if all do.
  var missing: String? {
    let names = all.filter { $0.lag == nil }.map { plan.shortName(of: $0.cluster) }
    return names.isEmpty ? nil : names.brieflyListed
  }

  /// Returns the words under the name of a cluster, which say why it is one of many that is drawn.
  func role(of cluster: ClusterID) -> String {
    guard all.count > shown.count, let rank = all.firstIndex(where: { $0.cluster == cluster })
    else { return "" }
    return rank == 0
      ? "first of \(all.count)"
      : rank == all.count - 1 ? "last" : rank == all.count / 2 ? "typical" : ""
  }

  var json: JSONNode {
    let list = all.map {
      ["cluster": .string(plan.groups[$0.cluster].name), "lag": .number($0.lag?.nanoseconds)]
        as JSONNode
    }
    return ["arrivals": .array(list)]
  }
}

/// The time that something has waited for each cause, and when each wait ended.
struct SampledWaits<Cause: Equatable> {
  private(set) var all: [(cause: Cause, total: SimDuration, end: SimTime)] = []

  mutating func add(_ time: SimDuration, to cause: Cause, at now: SimTime) {
    guard let index = all.firstIndex(where: { $0.cause == cause }) else {
      return all.append((cause, time, now))
    }
    all[index] = (cause, all[index].total + time, now)
  }
}

extension Diagram.Step {
  /// Creates a step that is always drawn.
  init(
    _ kind: StepKind, _ label: String, _ shape: Diagram.Shape, since start: SimTime? = nil,
    at end: SimTime
  ) {
    self.init(kind, label, shape, start: min(start ?? end, end).nanoseconds, end: end.nanoseconds)
    importance = .key
  }

  var asHarm: Self { changing(\.isHarm, to: true) }
  var asAwaited: Self { changing(\.isAwaited, to: true) }
  var asSupporting: Self { changing(\.importance, to: .supporting) }

  private func changing<Value>(_ path: WritableKeyPath<Self, Value>, to value: Value) -> Self {
    var step = self
    step[keyPath: path] = value
    return step
  }
}

extension Plan {
  /// Returns the name of `cluster`, without the provider if all regions have the same.
  package func shortName(of cluster: ClusterID) -> String { withoutProvider(groups[cluster].name) }

  package func withoutProvider(_ name: String) -> String {
    String(name.trimmingPrefix(regions.map(\.name).commonProvider))
  }
}

extension SimDuration {
  package var plainText: String { self == .zero ? "0 ms" : PlainNumber.duration(nanoseconds) }
}

extension SimTime {
  /// The option that selects what happens at this time.
  var option: String {
    let seconds = NumberText.fixed(nanoseconds / 1_000_000, per: 1_000, decimals: 3)
    return "--at \(NumberText.trimmed(seconds))s"
  }
}

extension [String] {
  var brieflyListed: String { count > 3 ? abbreviated(to: 2) : listed }
}
