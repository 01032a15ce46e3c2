import Results
import SimKernel

/// The periods in which requests were offered in a region and none succeeded.
struct OutageMeter: Sendable {
  /// The shortest time without success that counts as an outage; anything shorter is latency.
  static let least = SimDuration.seconds(1)

  private var lastSuccess: SimTime
  /// First offer since the last success.
  private var firstOffer: SimTime?
  /// The usual latency of a request: an estimate of the median that moves in small steps.
  private var usual = SimDuration.zero
  private(set) var longest = SimDuration.zero
  /// The sum of all periods that were long for this service.
  private(set) var unserved = SimDuration.zero
  /// The stages of `unserved`.
  private(set) var stages = DowntimeTally()
  /// The request that was offered last.
  private(set) var newest: RequestSnapshot?

  init(from start: SimTime) { lastSuccess = start }

  /// The time without an answer that counts as an outage.
  var patience: SimDuration { max(Self.least, usual * 3) }

  /// The time since which clients have been waiting for a success; nil if they are not waiting.
  var gapStart: SimTime? { firstOffer.map { max($0, lastSuccess) } }

  mutating func offered(_ request: RequestSnapshot, at time: SimTime) {
    if firstOffer == nil { firstOffer = time }
    newest = request
  }

  mutating func failed(_ id: OperationID, _ operation: Operation, call: ServiceCall?) {
    if newest?.id == id { newest?.update(from: operation, call: call) }
  }

  /// Attributes the current gap to `wait` from `now` on.
  mutating func enter(_ wait: DowntimeTally.Wait, at now: SimTime) {
    if let gapStart { stages.enter(wait, at: now, gapStart: gapStart) }
  }

  mutating func succeeded(at time: SimTime, after latency: SimDuration) {
    if usual == .zero { usual = latency }
    close(at: time)
    lastSuccess = time
    if latency != usual {
      let step = SimDuration(nanoseconds: usual.nanoseconds / 32 + 1)
      usual = latency > usual ? usual + step : usual - step
    }
  }

  /// Nobody asks any more.
  mutating func abandon(at time: SimTime) { close(at: time) }

  mutating func finish(at end: SimTime) { close(at: end) }

  private mutating func close(at time: SimTime) {
    guard let gapStart else { return }
    let gap = time - gapStart
    longest = max(longest, gap)
    firstOffer = nil
    guard gap >= patience, let member = newest?.member else { return stages.discard() }
    unserved += gap
    stages.count(from: gapStart, to: time, fallback: .init(stage: .slowRequests, member: member))
  }
}

/// The outages of a region's clients: of reads, of writes, and of all that they ask for.
struct RegionOutages: Sendable {
  enum Scope: CaseIterable { case reads, writes, all }

  private(set) var reads: OutageMeter
  private(set) var writes: OutageMeter
  private(set) var all: OutageMeter

  init(from start: SimTime) {
    (reads, writes) = (OutageMeter(from: start), OutageMeter(from: start))
    all = OutageMeter(from: start)
  }

  subscript(scope: Scope) -> OutageMeter {
    _read {
      switch scope {
      case .reads: yield reads
      case .writes: yield writes
      case .all: yield all
      }
    }
    _modify {
      switch scope {
      case .reads: yield &reads
      case .writes: yield &writes
      case .all: yield &all
      }
    }
  }

  mutating func offered(_ request: RequestSnapshot, at time: SimTime) {
    self[request.kind.isRead ? .reads : .writes].offered(request, at: time)
    all.offered(request, at: time)
  }

  mutating func failed(_ id: OperationID, _ operation: Operation, call: ServiceCall?) {
    self[operation.kind.isRead ? .reads : .writes].failed(id, operation, call: call)
    all.failed(id, operation, call: call)
  }

  mutating func succeeded(isRead: Bool, at time: SimTime, after latency: SimDuration) {
    if isRead {
      reads.succeeded(at: time, after: latency)
    } else {
      writes.succeeded(at: time, after: latency)
    }
    all.succeeded(at: time, after: latency)
  }

  mutating func abandon(at time: SimTime) {
    reads.abandon(at: time)
    writes.abandon(at: time)
    all.abandon(at: time)
  }

  mutating func finish(at end: SimTime) {
    reads.finish(at: end)
    writes.finish(at: end)
    all.finish(at: end)
  }
}
