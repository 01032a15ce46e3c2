import FedsimStatistics

/// Reads a metric of one run as an SLO means it: for each region, load and kind of request, and
/// with the work that failed or had not ended.
struct StrictReader {
  let run: SeedResult
  let subject: ExpectRule.Operand

  /// The latencies of requests to etcd, each with the kind of request that it measures.
  private static let requestLatencies: [(metric: Metric, kind: RequestClass)] = [
    (.writeLatency, .write), (.updateLatency, .write), (.readLatency, .read),
    (.staleReadLatency, .serializableRead), (.resolveLatency, .lookup),
    (.keepAliveLatency, .keepAlive),
  ]

  private var metric: Metric { subject.metric }

  /// Returns whether `strictLimits` changes the meaning of a limit on `subject`. It does for an
  /// upper limit on a harm, and for a lower limit on a share of successes.
  static func applies(to subject: ExpectRule.Operand, asUpperLimit isUpperLimit: Bool) -> Bool {
    let entry = subject.metric.entry
    // A count is a total, and a minimum asks only for the best case.
    if entry.kind == .distribution, [.count, .min].contains(subject.statistic) { return false }
    return isUpperLimit ? entry.better != .higher : entry.better == .higher && entry.unit == .ratio
  }

  /// The figure of everything that the subject covers, followed by those of ever smaller groups.
  var figures: [LimitFigure] {
    guard metric.entry.kind == .scalar else { return latencyFigures }
    let byKind: [LimitFigure] =
      switch metric {
      case .unserved, .outage, .kindDowntime: downtimesByKind
      case .regionDowntime where run.sourcesOfRegionDowntime.contains(.kindDowntime):
        downtimesByKind
      case .okRatio: successRatesByKind
      default: []
      }
    return scalarFigures + byKind
  }

  /// Returns the names by which `all` are divided: none, those of regions, and all that differ.
  private static func divisions(of all: [Labels]) -> [[LabelName]] {
    // A kind is a cause or a stage, and a load has only one cluster.
    let hasLoads = all.contains { $0[.load] != nil }
    let differing = LabelName.allCases.filter { name in
      name != .kind && !(name == .cluster && hasLoads)
        && all.contains { $0[name] != all[0][name] }
    }
    let regions = differing.filter { $0 == .region || $0 == .to }
    return [[]] + (regions.isEmpty ? [] : [regions]) + (differing == regions ? [] : [differing])
  }

  // MARK: - Distributions

  private var latencyFigures: [LimitFigure] {
    let samples = samples(of: metric)
    return Self.divisions(of: samples.map(\.labels)).flatMap { names in
      var groups: [Labels: WorkSamples] = [:]
      for (labels, work) in samples {
        groups[labels.keeping(names), default: WorkSamples()].merge(work)
      }
      return groups.keys.sorted().compactMap { groups[$0]?.figure(of: subject.statistic, at: $0) }
    }
  }

  /// The number of the subject's requests that have failed.
  var unansweredCount: Int64 {
    let samples = Dictionary(samples(of: metric).map { ($0, $1) }) { first, _ in first }
    return unansweredCounts(of: metric, beside: samples).reduce(0) { $0 &+ $1.1 }
  }

  /// Returns the samples of `latency` that the subject's filter and window select.
  private func samples(of latency: Metric) -> [(labels: Labels, work: WorkSamples)] {
    var samples: [Labels: WorkSamples] = [:]
    // These records are also among the samples, with their age at the end of the run.
    let cutShort = run.cutShort.filter { $0.metric == latency && $0.window == subject.window }
    let unfinished = Dictionary(grouping: cutShort, by: \.labels)
    for record in run.records(latency, filter: subject.filter, window: subject.window) {
      guard let all = record.value.histogram else { continue }
      let open = latency.isContinuousWork ? unfinished[record.labels] ?? [] : []
      var work = WorkSamples(finished: open.isEmpty ? all : all.removing(open))
      for part in open { work.inFlight.merge(part.value.histogram ?? Histogram()) }
      samples[record.labels] = work
    }
    for (labels, value) in companions(.inFlight, of: latency) {
      samples[labels, default: WorkSamples()].inFlight.merge(value.histogram ?? Histogram())
    }
    for (labels, count) in unansweredCounts(of: latency, beside: samples) {
      var work = samples[labels] ?? WorkSamples()
      work.unanswered += count
      // A change that is lost has not arrived either, and must not count twice.
      if latency.isContinuousWork { work.inFlight = work.inFlight.removingLargest(count) }
      samples[labels] = work
    }
    for (labels, work) in samples where latency == .resolveLatency {
      let count = min(emptyLookups(labels), work.finished.count)
      guard count > 0 else { continue }
      samples[labels]?.finished = work.finished.removingLargest(count)
      samples[labels]?.unanswered += count
    }
    return samples.keys.sorted().map { ($0, samples[$0] ?? WorkSamples()) }
  }

  /// Returns how many lookups of the clients with `labels` have found nothing, which is no success.
  private func emptyLookups(_ labels: Labels) -> Int64 {
    let clients = labels.keeping([.region, .load])
    return run.scalar(.resolveEmpty, filter: clients, window: subject.window)?.value ?? 0
  }

  /// Returns the records of `companion` that belong to `latency`, with the labels of that latency.
  private func companions(_ companion: Metric, of latency: Metric) -> [(Labels, MetricRecord.Value)]
  {
    let filter = subject.filter.with(kind: latency.rawValue)
    return run.records(of: companion)
      .filter { $0.window == subject.window && $0.labels.matches(filter) }
      .map { (Labels($0.labels.pairs.filter { $0.name != .kind }), $0.value) }
  }

  /// Returns the failed requests or lost changes of `latency`. A result from before 0.8 has failed
  /// requests only by region or load, and each latency then gets the same share of them.
  private func unansweredCounts(of latency: Metric, beside samples: [Labels: WorkSamples])
    -> [(Labels, Int64)]
  {
    guard run.records(of: .unanswered).isEmpty, run.records(of: .inFlight).isEmpty else {
      return companions(.unanswered, of: latency).map { ($0, $1.scalar ?? 0) }
    }
    let isCall = latency == .callLatency
    guard isCall || Self.requestLatencies.contains(where: { $0.metric == latency }) else {
      return []
    }
    return samples.keys.sorted().compactMap { labels in
      let clients = labels.keeping(isCall ? [.region, .load] : [.region])
      func count(_ metric: Metric) -> Int128 {
        Int128(run.scalar(metric, filter: clients, window: subject.window)?.value ?? 0)
      }
      let failed = count(isCall ? .callsFailed : .operationsFailed)
      let succeeded = count(isCall ? .callsSucceeded : .operationsSucceeded)
      guard failed > 0, succeeded > 0 else { return nil }
      let answered = Int128(samples[labels]?.finished.count ?? 0)
      return (labels, Int64(clamping: (failed * answered + succeeded - 1) / succeeded))
    }
  }

  // MARK: - Scalars

  private var scalarFigures: [LimitFigure] {
    // A limit on a total is no tighter for any of its parts.
    let isTotal = if case .sum = metric.entry.aggregation { true } else { false }
    let all = run.records(metric, filter: subject.filter, window: subject.window).map(\.labels)
    let places = Self.divisions(of: isTotal ? [] : all).flatMap { names in
      names.isEmpty ? [.none] : Set(all.map { $0.keeping(names) }).sorted()
    }
    return places.compactMap { place in
      let filter = Labels(subject.filter.pairs + place.pairs)
      return run.scalarOrZero(metric, filter: filter, window: subject.window).map {
        LimitFigure(place: place, value: $0.value)
      }
    }
  }

  /// The downtime or the longest gap of each kind of request and each load, which others can hide.
  private var downtimesByKind: [LimitFigure] {
    guard subject.window == nil else { return [] }
    // Results before 0.8 tell only reads from writes.
    let byKind: Metric = run.records(of: .kindDowntime).isEmpty ? .unserved : .kindDowntime
    return downtimes(in: byKind) + downtimes(in: .loadDowntime)
  }

  private func downtimes(in source: Metric) -> [LimitFigure] {
    let clients = subject.filter.keeping([.cluster, .region])
    let records = run.records(of: source).filter { record in
      guard let kind = record.labels[.operation].flatMap(RequestClass.init) else { return false }
      return record.labels.matches(clients) && covers(kind)
    }
    let names = Self.divisions(of: records.map(\.labels)).last ?? []
    return records.map { record in
      let outages = run.downtimes.filter { $0.metric == source && $0.labels == record.labels }
      // Only the metric itself has the gaps that are too short to count as downtime.
      let pooledGap = run.number(.outage, record.labels.keeping([.cluster, .region])) ?? 0
      let longest = outages.flatMap(\.periods).reduce(pooledGap) { max($0, $1.to &- $1.from) }
      return LimitFigure(
        place: record.labels.keeping(names + [.operation]),
        value: metric == .outage ? longest : record.value.scalar ?? 0,
        isOngoing: run.cutShort.contains { $0.metric == source && $0.labels == record.labels })
    }
  }

  /// Returns whether the subject's label `operation`, if it has one, covers `kind`.
  private func covers(_ kind: RequestClass) -> Bool {
    guard let operation = subject.filter[.operation] else { return true }
    guard metric != .kindDowntime, metric != .regionDowntime else {
      return operation == kind.rawValue
    }
    return switch kind {
    case .write: operation == RequestClass.write.rawValue
    case .read, .serializableRead, .lookup: operation == RequestClass.read.rawValue
    case .keepAlive: false
    }
  }

  /// The share of answered requests of each load and kind.
  private var successRatesByKind: [LimitFigure] {
    let all = Self.requestLatencies.flatMap { latency, kind in
      samples(of: latency).map { (labels: $0.adding(.operation, kind.rawValue), work: $1) }
    }
    let names = Self.divisions(of: all.map(\.labels)).last ?? []
    guard names.contains(.load) || names.contains(.operation) || emptyLookups(.none) > 0 else {
      return []
    }
    return all.compactMap { labels, work in
      let (answered, failed) = (Int128(work.finished.count), Int128(work.unanswered))
      guard answered + failed > 0 else { return nil }
      let share = Int64(answered * 1_000_000 / (answered + failed))
      return LimitFigure(place: labels.keeping(names), value: share)
    }
  }
}

extension Labels {
  /// Returns those of the labels that have one of `names`.
  fileprivate func keeping(_ names: [LabelName]) -> Labels {
    Labels(pairs.filter { names.contains($0.name) })
  }
}

extension Histogram {
  /// Returns these samples without the largest `count` of them.
  fileprivate func removingLargest(_ count: Int64) -> Histogram {
    var (rest, room) = (Histogram(), self.count - count)
    for (value, times) in nonZero where room > 0 {
      rest.record(Swift.min(value, max), times: Swift.min(times, room))
      room -= times
    }
    return rest
  }
}
