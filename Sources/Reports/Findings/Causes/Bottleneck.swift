import FedsimResults
import FedsimSimKernel
import FedsimStatistics

/// The resource, such as a CPU, disk or link, in whose queue work waited longest.
struct Bottleneck {
  let kind: QueueKind
  let cause: RootCause
  let meanWait: Int64

  /// Finds the queue in `scope` with the largest total wait, among those that pass `isWanted`, have
  /// a mean wait of at least `minWait` ns, and were backed up for at least `lasting` ns per run.
  /// Unless `homes` is empty, the queue must have an end in one of those regions.
  init?(
    in outcome: Outcome, _ scope: CauseScope, waitingAtLeast minWait: Int64,
    lasting: Int64 = 500_000_000, touching homes: [String] = [],
    where isWanted: (QueueKind) -> Bool = { _ in true }
  ) {
    // Queues are sampled every 100 ms.
    let leastSamples = lasting / 100_000_000 * Int64(outcome.runs.count)
    var queues = Self.queues(in: outcome, scope).filter {
      $0.waits.count >= leastSamples && $0.waits.mean >= minWait && isWanted($0.kind)
        && (homes.isEmpty || $0.ends.contains(where: homes.contains))
    }
    let slowLinks = queues.filter { $0.kind == .linkDelay }.map { $0.ends.sorted() }.distinct
    // TCP's window fills because the round trip has grown.
    queues.removeAll {
      [.window, .slowStart].contains($0.kind) && slowLinks.contains($0.ends.sorted())
    }
    guard let longest = queues.max(by: { $0.waits.sum < $1.waits.sum }) else { return nil }
    kind = longest.kind
    meanWait = longest.waits.mean
    let alike = queues.filter { $0.kind == longest.kind }.map { $0.ends.sorted() }.distinct
    let isOneOfSeveral =
      [.linkDelay, .slowDisk, .window, .slowStart].contains(kind) && alike.count > 1
    cause = kind.cause(between: isOneOfSeveral ? [] : longest.ends, in: outcome)
  }

  /// The samples of one queue, with the region of a member or the two regions of a link.
  private typealias Queue = (kind: QueueKind, ends: [String], waits: Histogram)

  private static func queues(in outcome: Outcome, _ scope: CauseScope) -> [Queue] {
    var waits: [Labels: Histogram] = [:]
    for run in outcome.runs {
      for record in scope.records(of: .queueWait, in: run) + scope.records(of: .addedDelay, in: run)
      {
        if let samples = record.samples {
          waits[record.labels, default: Histogram()].merge(samples)
        }
      }
    }
    return waits.sorted { $0.key < $1.key }.compactMap { labels, samples in
      // A slowed-down disk delays nothing unless the clients' cluster writes to it.
      if labels[.kind] == QueueKind.slowDisk.rawValue {
        let disks = scope.servingClusters.map { $0.adding(.region, labels[.from] ?? "") }
        let fsyncs = disks.map { outcome.histogram(.walFsync, filter: $0).max }
        if fsyncs.allSatisfy({ $0 < samples.min }) { return nil }
      }
      let ends = [labels[.from], labels[.to]].map { outcome.withoutProvider($0 ?? "") }
      return labels[.kind].flatMap(QueueKind.init).map { ($0, ends.distinct, samples) }
    }
  }
}

extension Outcome {
  /// Whether the CPU time of the clients' requests alone would keep a processor half busy.
  fileprivate var areRequestsCostly: Bool {
    let peak = wholeRunRecords(.overloadOffered).filter(\.isRequestOverload).map(\.scalar).max()
    let seconds = Double(runs.count) * Double(duration &- warmup) / 1e9
    let rate = max(Double(peak ?? 0) / 1_000, Double(total(.operationsOffered)) / max(1, seconds))
    return rate * Double(configuration.duration(of: .requestCPU) ?? 0) / 1e9 >= 0.5
  }
}

extension QueueKind {
  /// Returns the cause that the queue stands for. `ends` has up to two regions.
  package func cause(between ends: [String] = [], isBothWays: Bool = false, in outcome: Outcome)
    -> RootCause
  {
    let place = WaitPlace(ends: ends, isBothWays: isBothWays)
    func named(_ detail: CauseDetail? = nil, key: Setting? = nil) -> RootCause {
      RootCause(.queue(self), detail ?? .queue(self, place), key: key, naming: ends)
    }
    let configuration = outcome.configuration
    return switch self {
    case .linkDelay: RootCause(.blocker(.linkDelay), .queue(self, place), key: .faultRTT)
    case .processor: named(key: outcome.areRequestsCostly ? .requestCPU : nil)
    case .largeValues where outcome.total(.watchEvents) > outcome.total(.operationsSucceeded):
      named(.watchEvents(place))
    case .largeValues where configuration.has(.keyWalk): named(.rangeKeys(place))
    case .largeValues: named(key: .valueSize)
    case .apply where !configuration.has(.applyTime) && configuration.has(.keyWrite):
      named(.manyKeys(place))
    case .apply: named(key: .applyTime)
    case .diskThroughput: named(key: .diskThroughput)
    case .slowDisk: named(key: .faultDiskDelay)
    case .bandwidth: named(key: .bandwidth)
    case .window: named(key: .window)
    case .slowStart: named()
    case .packetLoss: named(key: configuration.has(.faultLoss) ? .faultLoss : .loss)
    }
  }
}
