import KeyValue
import SimKernel

/// No lease expires before its time to live has passed since it was granted or renewed (L1). It
/// watches only.
struct LeaseWatch: Sendable {
  struct Life: Sendable {
    var ttl: SimDuration
    var renewed: SimTime
  }
  /// Looked up only.
  private var lives: [KeyLeaseID: Life] = [:]

  /// A lessor gave `lease` so many seconds.
  mutating func renewed(_ lease: KeyLeaseID, ttl: Int64, at now: SimTime) {
    lives[lease] = Life(ttl: .seconds(ttl), renewed: now)
  }

  /// Returns the TTL and the last renewal of `lease`; nil if it has ended.
  func life(of lease: KeyLeaseID) -> Life? { lives[lease] }

  /// Returns the leases whose TTL has passed at `now`, in ascending order.
  func expiredLeases(at now: SimTime) -> [KeyLeaseID] {
    lives.filter { $0.value.renewed + $0.value.ttl < now }.keys.sorted { $0.rawValue < $1.rawValue }
  }

  mutating func ended(_ lease: KeyLeaseID) { lives[lease] = nil }

  /// The end of `lease` was applied; the text says what is broken.
  func expired(_ lease: KeyLeaseID, at now: SimTime) -> String? {
    guard let life = lives[lease], now - life.renewed < life.ttl else { return nil }
    return
      "lease \(lease.rawValue) expired \((now - life.renewed).nanoseconds) ns after its last "
      + "renewal, although its TTL is \(life.ttl.nanoseconds) ns"
  }
}
