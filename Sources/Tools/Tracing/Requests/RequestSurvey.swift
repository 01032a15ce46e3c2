import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Chooses the request to trace: one of median latency from the slowest region, or with a time the
/// slowest of the regions' next requests. A request that fails counts as the slowest.
final class RequestSurvey {
  struct Choice {
    let request: EndedRequest
    /// The number of requests of which it is the median; nil if it was chosen by its time.
    let count: Int?
    /// The number of regions among which it was chosen.
    let regionCount: Int
    /// Whether only the requests before the first fault or step were considered.
    let isBeforeDisruption: Bool
    /// Whether it was chosen by its object.
    let isNamed: Bool
  }

  /// The requests of one kind from one region to one cluster.
  private struct Population {
    let key: [Int]
    /// The number of requests and the first of them, by `bucket(of:)`.
    var buckets: [Int64: (count: Int, first: EndedRequest)] = [:]
    var earliest: EndedRequest

    var count: Int { buckets.values.reduce(0) { $0 + $1.count } }

    var median: EndedRequest {
      var remaining = (count + 1) / 2
      for (_, bucket) in buckets.sorted(by: { $0.key < $1.key }) {
        remaining -= bucket.count
        if remaining <= 0 { return bucket.first }
      }
      return earliest
    }
  }

  /// The requests that each region must have before the first fault to stand for its usual ones.
  private static let leastSample: Int = 10
  /// How much later than the first region's request that of another may be due, to compete with it.
  private static let window: SimDuration = .seconds(3)

  private let plan: Plan
  private let query: TraceQuery
  private let wantedKey: KeyID?
  private var populations: [Population] = []
  private var indexes: [[Int]: Int] = [:]
  private var seen: Set<TraceSubject> = []
  private var isDisrupted: Bool = false
  private var hasStoppedAtDisruption: Bool = false
  /// The time by which all requests that compete for `query.time` have ended.
  private var deadline: SimTime = .distantFuture

  init(_ plan: Plan, _ query: TraceQuery, key: KeyID?) {
    (self.plan, self.query, wantedKey) = (plan, query, key)
  }

  /// The kinds of request that the run has.
  var subjects: [TraceSubject] { TraceSubject.allCases.filter(seen.contains) }

  /// Records `event`, and returns whether later events can still change the choice.
  func consume(_ event: RunEvent, at now: SimTime) -> Bool {
    switch event {
    case .requestEnded(let request): record(request)
    case .timeline(let event) where event.kind == .faultStarted || event.kind == .stepStarted:
      guard query.time == nil, !isDisrupted else { break }
      isDisrupted = true
      hasStoppedAtDisruption = populations.contains { $0.count >= Self.leastSample }
    default: break
    }
    return !hasStoppedAtDisruption && now <= deadline
  }

  private func record(_ request: EndedRequest) {
    let kind = request.kind
    // A keepalive does not go through Raft.
    guard kind.isWrite && kind != .lease || kind.isLinearizableRead || kind.isSerializableRead
    else { return }
    let (subject, region) = (
      kind.isWrite ? TraceSubject.write : .read, plan.loads[request.load].region
    )
    guard request.isMeasured || query.time != nil else { return }
    seen.insert(subject)
    guard subject == query.subject, region == query.region ?? region,
      request.key == wantedKey ?? request.key,
      request.cluster.number == query.group ?? request.cluster.number,
      request.due >= query.time ?? .zero, !hasStoppedAtDisruption
    else { return }
    let key = [request.cluster.number, region, kind == .update || kind.isSerializableRead ? 1 : 0]
    if indexes[key] == nil {
      indexes[key] = populations.count
      populations.append(Population(key: key, earliest: request))
    }
    let index = indexes[key] ?? 0
    guard query.time != nil else {
      populations[index].buckets[Self.bucket(of: request), default: (0, request)].count += 1
      return
    }
    if request.due < populations[index].earliest.due { populations[index].earliest = request }
    guard deadline == .distantFuture else { return }
    let timeouts = plan.loads.compactMap(\.timeout) + plan.groups.map(\.defaultClientTimeout)
    deadline = request.due + Self.window + (timeouts.max() ?? .zero)
  }

  /// Returns the latency of `request`, rounded down to 8 binary digits; the maximum if it failed.
  private static func bucket(of request: EndedRequest) -> Int64 {
    guard request.error == nil else { return .max }
    let latency = (request.ended - request.due).nanoseconds
    let shift = max(0, Int64.bitWidth - latency.leadingZeroBitCount - 8)
    return (latency >> shift) << shift
  }

  /// The request to trace; nil if none matches the query.
  var choice: Choice? {
    guard let first = populations.map(\.earliest.due).min() else { return nil }
    let candidates = populations.filter {
      query.time == nil || $0.earliest.due <= first + Self.window
    }
    let ranked = candidates.map { (population: $0, request: $0.median) }
    guard
      let slowest = ranked.max(by: { Self.bucket(of: $0.request) < Self.bucket(of: $1.request) })
    else { return nil }
    return Choice(
      request: slowest.request, count: query.time == nil ? slowest.population.count : nil,
      regionCount: Set(candidates.map { $0.key[1] }).count,
      isBeforeDisruption: hasStoppedAtDisruption, isNamed: wantedKey != nil)
  }
}
