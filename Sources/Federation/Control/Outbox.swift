import Controllers
import KeyValue
import SimKernel

/// Transactions of a hub's controllers that wait for their turn: all of them together may write
/// only so often.
struct Outbox: Sendable {
  private var bucket: TokenBucket?
  private var waiting: ContiguousArray<(token: CommitToken, mutations: [Mutation])> = []
  /// Those before it have gone.
  private var head = 0

  /// Without a `limit` nothing waits.
  init(_ limit: RateLimit? = nil) { bucket = limit.map { TokenBucket($0) } }

  mutating func add(_ token: CommitToken, _ mutations: [Mutation]) {
    waiting.append((token, mutations))
  }

  /// The next one that may go at `now`. Each of its mutations is a call.
  mutating func next(at now: SimTime) -> (token: CommitToken, mutations: [Mutation])? {
    guard head < waiting.count, bucket.map({ $0.nextToken <= now }) ?? true else { return nil }
    let first = waiting[head]
    bucket?.take(first.mutations.count, at: now)
    head += 1
    // The front is given back once it outweighs the rest: O(1) amortised.
    if head > waiting.count / 2 {
      waiting.removeFirst(head)
      head = 0
    }
    return first
  }

  /// The instant at which something may go; never if nothing waits.
  var nextTurn: SimTime {
    head < waiting.count ? bucket?.nextToken ?? .zero : .distantFuture
  }

  mutating func removeAll() {
    waiting.removeAll()
    head = 0
  }
}
