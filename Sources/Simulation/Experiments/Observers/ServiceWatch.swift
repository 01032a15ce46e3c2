import Results
import SimKernel

/// Divides a run into the time before the first fault, the time that faults take, and the time
/// after them.
///
/// A fault takes until, with none in force, five seconds in a row went well for every load: all
/// that began in them was answered, but for the share that always fails, and latencies fall no
/// more. They may be others than before, where another member leads now.
struct ServiceWatch: Sendable {
  /// Seconds that must go well.
  static let needed = 5
  /// Seconds that are remembered: an operation may last so much longer than that before its second
  /// can be judged.
  private static let span = 64

  /// The operations of one load that began in one second, or in all normal time.
  private struct Sum: Sendable {
    var open = 0
    var answered: Int64 = 0
    var failed: Int64 = 0
    /// Nanoseconds, of those that were answered.
    var latency: Int64 = 0

    mutating func end(after latency: Int64, succeeded: Bool) {
      if succeeded {
        answered += 1
        self.latency += latency
      } else {
        failed += 1
      }
    }

    /// Whether no larger share failed than twice that of `before`.
    func failsNoMore(than before: Sum) -> Bool {
      let shares = (
        now: Int128(failed) * Int128(before.answered + before.failed),
        before: Int128(before.failed) * Int128(answered + failed)
      )
      return failed == 0 || before.failed > 0 && shares.now <= 2 * shares.before
    }

    /// Whether `later` is not much faster: a backlog would show so.
    func isAsFast(as later: Sum) -> Bool {
      guard answered > 0, later.answered > 0 else { return true }
      return latency / answered <= 2 * (later.latency / later.answered) + 5_000_000
    }

    mutating func add(_ other: Sum) {
      answered += other.answered
      failed += other.failed
      latency += other.latency
    }
  }

  private(set) var phase = RunPhase.normal
  /// The time at which the last fault began.
  private var began: SimTime?
  private var inForce = 0
  /// The first second of the run that may go well again; nil while a fault is in force.
  private var first: Int64?
  private var judged: Int64 = -1
  private var usual: PlaceTable<LoadPlace, Sum>
  /// By second, in a ring.
  private var recent: [PlaceTable<LoadPlace, Sum>] = []
  private(set) var disturbances: [ExpectRule.Window] = []

  init(loads: Int) { usual = PlaceTable(repeating: Sum(), count: loads) }

  /// A fault begins, or something that an operator does; `lasts` until `faultEnded`.
  mutating func faultBegan(at now: SimTime, lasts: Bool) {
    began = now
    if phase != .fault {
      phase = .fault
      disturbances.append(.init(from: now.nanoseconds, to: now.nanoseconds))
    }
    if lasts { inForce += 1 }
    first = nil
    if inForce == 0 { wait(from: now) }
  }

  mutating func faultEnded(at now: SimTime) {
    inForce -= 1
    if inForce == 0 { wait(from: now) }
  }

  private mutating func wait(from now: SimTime) {
    first = now.nanoseconds / 1_000_000_000 + 1
    judged = first ?? 0
    recent = Array(
      repeating: PlaceTable(repeating: Sum(), count: usual.count), count: Self.span)
  }

  /// An operation of `load` begins; the phase that it belongs to unless a fault begins meanwhile.
  mutating func offered(_ load: LoadPlace, at now: SimTime) -> RunPhase {
    guard phase == .fault, let first else { return phase }
    let second = now.nanoseconds / 1_000_000_000
    if second > judged { judge(until: second, from: first) }
    guard phase == .fault, second >= first else { return phase }
    recent[Int(second) % Self.span][load].open += 1
    return .fault
  }

  /// Returns the phase of an operation that was offered in `own` and has lasted until now.
  func phase(ofOperationAt intended: SimTime, offeredIn own: RunPhase) -> RunPhase {
    began.map { intended < $0 } == true ? .fault : own
  }

  /// The phase of an operation that ends: its own, or that of a fault that began before its end.
  mutating func ended(
    _ load: LoadPlace, intended: SimTime, in own: RunPhase, latency: Int64, succeeded: Bool
  ) -> RunPhase {
    if let began, own != .fault, intended < began { return .fault }
    guard own == .fault else {
      if own == .normal { usual[load].end(after: latency, succeeded: succeeded) }
      return own
    }
    let second = intended.nanoseconds / 1_000_000_000
    if isJudged(second) {
      recent[Int(second) % Self.span][load].open -= 1
      recent[Int(second) % Self.span][load].end(after: latency, succeeded: succeeded)
    }
    return .fault
  }

  /// An operation is forgotten because its client is lost.
  mutating func withdrawn(_ load: LoadPlace, intended: SimTime, in own: RunPhase) {
    let second = intended.nanoseconds / 1_000_000_000
    guard own == .fault, isJudged(second) else { return }
    recent[Int(second) % Self.span][load].open -= 1
  }

  /// Whether `second` may be among those that go well again.
  private func isJudged(_ second: Int64) -> Bool {
    guard phase == .fault, let first else { return false }
    return second >= first && second > judged - Int64(Self.span)
  }

  /// Looks at the seconds before `second`, and makes room for it.
  private mutating func judge(until second: Int64, from first: Int64) {
    let oldest = max(first, second - Int64(Self.span) + 1)
    let starts = stride(from: oldest, through: second - Int64(Self.needed), by: 1)
    if let start = starts.first(where: { isGood($0..<$0 + Int64(Self.needed)) }) {
      phase = .after
      disturbances[disturbances.count - 1].to = start * 1_000_000_000
      recent = []
      return
    }
    for reused in max(judged + 1, second - Int64(Self.span) + 1)...second {
      recent[Int(reused) % Self.span] = PlaceTable(repeating: Sum(), count: usual.count)
    }
    judged = second
  }

  /// Whether something began in these seconds, and went well for every load.
  private func isGood(_ seconds: Range<Int64>) -> Bool {
    let middle = (seconds.lowerBound + seconds.upperBound) / 2
    var halves = Array(repeating: (early: Sum(), late: Sum()), count: usual.count)
    for second in seconds {
      for (load, one) in recent[Int(second) % Self.span].enumerated() {
        if one.open > 0 { return false }
        if second < middle { halves[load].early.add(one) } else { halves[load].late.add(one) }
      }
    }
    return halves.contains { $0.early.answered + $0.late.answered > 0 }
      && zip(halves, usual).allSatisfy { now, before in
        now.early.isAsFast(as: now.late) && now.early.failsNoMore(than: before)
          && now.late.failsNoMore(than: before)
      }
  }

  mutating func finish(at end: SimTime) {
    guard phase == .fault, !disturbances.isEmpty else { return }
    disturbances[disturbances.count - 1].to = end.nanoseconds
  }
}
