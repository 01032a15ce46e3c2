import HostileWorld
import SimKernel

/// L1: a lessor keeps its word. It renews the leases that live, for their whole time, and no
/// others; it overlooks none that has run out; and a revocation that it orders reaches its log.
struct LessorChecks: Sendable {
  /// A lease from its grant to its revocation, by indexes of the log.
  private struct Life: Sendable {
    var lease: Int64
    var ttl: Int64
    var indexes: Range<UInt64>
    var checkpoints: [(index: UInt64, remaining: Int64)] = []
  }

  /// What one lessor has said of one lease.
  private struct Word: Sendable {
    var node: NodeID
    var lease: Int64
    var renewedUntil = SimTime.zero
    /// The instant from which it must order the revocation; nil for a lease as it took it over.
    var due: SimTime?
    var hasRunOut = false
    /// Of a revocation that is not applied yet: how often the lessor has applied all that its log
    /// held, and the index that ends the next such round.
    var waiting: (rounds: Int, end: UInt64)?
  }

  /// A revocation may wait for the write under way, is written, and is applied; one round more,
  /// as the first is counted from any moment.
  private static let rounds = 4
  /// What clocks within the bound may lose in the life of a lease.
  private static let slack = SimDuration.milliseconds(100)

  private var lives: [Life] = []
  private var words: [Word] = []
  private var offices: [(node: NodeID, index: UInt64, graceEnd: SimTime)] = []
  private let clockBound: Int64

  init(clockBound: Int64) { self.clockBound = clockBound }

  mutating func granted(_ lease: Int64, ttl: Int64, index: UInt64) {
    lives.append(Life(lease: lease, ttl: ttl, indexes: index..<UInt64.max))
  }

  mutating func revoked(_ lease: Int64, index: UInt64) {
    guard let i = lives.lastIndex(where: { $0.lease == lease }) else { return }
    lives[i].indexes = lives[i].indexes.lowerBound..<index
  }

  /// The seconds of `lease` for who has applied all up to `index`; nil if it is not there.
  func ttl(of lease: Int64, at index: UInt64) -> Int64? {
    lives.last { $0.lease == lease && $0.indexes.contains(index) }?.ttl
  }

  /// The least seconds that `lease` may be given by who has applied all up to `index`, or more.
  func leastTTL(of lease: Int64, from index: UInt64) -> Int64? {
    lives.filter { $0.lease == lease && index < $0.indexes.upperBound }
      .flatMap { [$0.ttl] + $0.checkpoints.map(\.remaining).filter { $0 > 0 } }.min()
  }

  /// `node` takes the leases over anew, or looks after them no more.
  mutating func forget(_ node: NodeID) {
    words.removeAll { $0.node == node }
    offices.removeAll { $0.node == node }
  }

  mutating func tookOver(_ node: NodeID, index: UInt64, graceEnd: SimTime) {
    offices.append((node, index, graceEnd))
  }

  mutating func checkpoint(_ lease: Int64, remaining: Int64, index: UInt64) {
    guard let i = lives.lastIndex(where: { $0.lease == lease }) else { return }
    lives[i].checkpoints.append((index, remaining))
  }

  mutating func applied(grantOf lease: Int64, ttl: Int64, _ node: NodeID, at time: SimTime) {
    guard offices.contains(where: { $0.node == node }) else { return }
    words.removeAll { $0.node == node && $0.lease == lease }
    words.append(Word(node: node, lease: lease, due: time + .seconds(min(ttl, 1_000_000))))
  }

  /// `node` found nothing to revoke among the leases that there are at `index`.
  func foundNone(_ node: NodeID, index: UInt64, at time: SimTime, _ found: inout FirstFinding) {
    guard let office = offices.last(where: { $0.node == node }) else { return }
    for life in lives where life.indexes.contains(index) {
      let left = life.checkpoints.last { $0.index <= office.index }?.remaining ?? 0
      let due =
        words.first { $0.node == node && $0.lease == life.lease }?.due
        ?? office.graceEnd + .seconds(min(left > 0 ? left : life.ttl, 1_000_000))
      guard time > due + Self.slack else { continue }
      found.report(.l1, "late", at: time, [node]) {
        "\(node) missed lease \(life.lease), which was due to be revoked \((time - due).text) ago"
      }
    }
  }

  /// `node` applied a revocation, for which its others may have waited.
  mutating func applied(revocationOf lease: Int64, isDone: Bool, _ node: NodeID) {
    if isDone { words.removeAll { $0.node == node && $0.lease == lease } }
    for i in words.indices where words[i].node == node && words[i].waiting != nil {
      words[i].waiting = words[i].lease == lease ? nil : (0, 0)
    }
  }

  mutating func probed(
    _ node: NodeID, _ probe: ConsensusProbe, at time: SimTime, _ found: inout FirstFinding
  ) {
    for i in words.indices where words[i].node == node && probe.role == .leader {
      guard let (rounds, end) = words[i].waiting, probe.applied >= end else { continue }
      words[i].waiting = (rounds + 1, probe.lastIndex + 1)
      guard rounds >= Self.rounds else { continue }
      found.report(.l1, "dropped", at: time, [node]) {
        "\(node) found that lease \(words[i].lease) had expired, but the revocation never reached "
          + "its log"
      }
    }
  }

  mutating func noted(
    _ step: LessorStep, of lease: Int64, by node: NodeID, trustsClocks: Bool, at time: SimTime,
    _ found: inout FirstFinding
  ) {
    let i = words.firstIndex { $0.node == node && $0.lease == lease } ?? words.count
    if i == words.count { words.append(Word(node: node, lease: lease)) }
    let word = words[i]
    switch step {
    case .returned: break
    case .refused: words[i].waiting = nil
    case .ordered, .answered(0, _):
      if step == .ordered {
        (words[i].hasRunOut, words[i].waiting) = (true, (0, 0))
        words[i].due = time + LeaseChecks.repetition
      }
      guard trustsClocks, time < word.renewedUntil else { return }
      found.report(.l1, "shortened", at: time, [node]) {
        "\(node) expired lease \(lease) \((word.renewedUntil - time).text) before the end of its "
          + "renewed TTL"
      }
    case .answered(let told, let index):
      let right = word.hasRunOut ? nil : ttl(of: lease, at: index)
      guard told == right else {
        return found.report(.l1, "renewed", at: time, [node]) {
          "\(node) renewed lease \(lease) for \(told) s, but the lease "
            + (right.map { "was granted for \($0) s" } ?? "had expired")
        }
      }
      let second = SimDuration(nanoseconds: 1_000_000_000 - clockBound * 1_000)
      words[i].due = time + .seconds(min(told, 1_000_000))
      words[i].renewedUntil = time + second * min(told, 1_000_000)
    }
  }
}
