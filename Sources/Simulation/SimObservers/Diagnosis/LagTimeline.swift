import FedsimSimFederation
import FedsimSimKernel

/// What the copies on one link, the changes at a hub, or one object have waited for over time.
///
/// The spans ascend and do not overlap. The time between them had the `usual` wait. To bound the
/// memory, old spans are joined, which keeps their totals and loses only their order.
struct LagTimeline: Sendable {
  private struct Span: Sendable {
    let from: SimTime
    var to: SimTime
    var waits: TimeByCause<LagWait>
  }

  private static let maxSpans: Int = 32

  private let usual: LagWait
  private var spans: [Span] = []
  /// The wait at the latest sample, which also counts for the time since then.
  private var current: LagWait

  init(usual: LagWait) { (self.usual, current) = (usual, usual) }

  /// Records that the sample at `now` has found `wait`. It counts since the `previous` sample.
  mutating func record(_ wait: LagWait, since previous: SimTime, at now: SimTime) {
    defer { current = wait }
    guard wait != usual, previous < now else { return }
    if wait != current || spans.last?.to != previous {
      if spans.count == Self.maxSpans { joinTwoSpans(at: now) }
      spans.append(Span(from: previous, to: now, waits: TimeByCause()))
    }
    spans[spans.count - 1].to = now
    spans[spans.count - 1].waits.add(now - previous, to: wait)
  }

  /// Joins the two neighbors that are shortest for their age. Only a change with a long lag can
  /// begin in an old span, so its error stays a small share of that lag.
  private mutating func joinTwoSpans(at now: SimTime) {
    func cost(_ index: Int) -> Double {
      let (start, end) = (spans[index].from, spans[index + 1].to)
      return Double((end - start).nanoseconds) / Double((now - start).nanoseconds)
    }
    guard let first = spans.indices.dropLast().min(by: { cost($0) < cost($1) }) else { return }
    let second = spans.remove(at: first + 1)
    spans[first].waits.add(second.from - spans[first].to, to: usual)
    spans[first].waits.add(second.waits)
    spans[first].to = second.to
  }

  /// Returns the times at which a span begins or ends, ascending.
  func changes(after start: SimTime, before end: SimTime) -> [SimTime] {
    spans.flatMap { [$0.from, $0.to] }.filter { start < $0 && $0 < end }
  }

  func waits(from start: SimTime, to end: SimTime) -> TimeByCause<LagWait> {
    var waits = TimeByCause<LagWait>()
    addWaits(from: start, to: end, to: &waits)
    return waits
  }

  /// Adds the waits from `start` to `end` to `waits`, which thereby grow by exactly that time.
  func addWaits(from start: SimTime, to end: SimTime, to waits: inout TimeByCause<LagWait>) {
    guard start < end else { return }
    var rest = end - start
    for index in spans.partitionIndex(where: { $0.to > start })..<spans.count {
      guard spans[index].from < end else { break }
      let overlap = min(spans[index].to, end) - max(spans[index].from, start)
      waits.add(spans[index].waits.scaled(to: overlap))
      rest = rest - overlap
    }
    if current != usual, let sampled = spans.last?.to, sampled < end {
      waits.add(end - max(sampled, start), to: current)
      rest = rest - (end - max(sampled, start))
    }
    if rest > .zero { waits.add(rest, to: usual) }
  }
}
