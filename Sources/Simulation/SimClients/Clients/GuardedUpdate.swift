import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

/// A read-modify-write in flight: transactions that put the key if it is unchanged, and read it
/// otherwise. The first one expects the version in the client's watch cache (Kubernetes etcd3
/// store, GuaranteedUpdate).
public struct GuardedUpdate: Sendable {
  /// The key's `modRevision` that the next transaction expects, which is 0 if the key did not
  /// exist; nil before the first.
  var expected: Revision?
  /// Whether the latest transaction found that the key had changed.
  var foundConflict: Bool = false
  /// The time at which the current request was due.
  public var since: SimTime
  /// The latency of the finished requests, by `LatencyPart.rawValue`; empty before the first.
  public private(set) var latency: [Int64] = []

  init(since: SimTime) { self.since = since }

  /// Adds the latency of the current request, which `server` served and which ended at `end`.
  public mutating func addLatency(of times: RequestTimes, server: MemberID, until end: SimTime) {
    let parts = LatencySplit.parts(times, isRead: false, from: since, server: server, until: end)
    latency = latency.isEmpty ? Array(parts) : zip(latency, parts).map(+)
  }
}
