import FedsimHostileWorld
import FedsimSimKernel

/// Checks that no session expires early (X3). It uses the timestamps in the log, and is therefore
/// independent of clock faults and message delays.
struct SessionChecks: Sendable {
  private let timeout: SimDuration?
  private var (index, clock) = (UInt64(0), SimTime.zero)
  /// The log's timestamp at each session's last use. Never iterated, because the order is not
  /// deterministic.
  private var uses: [Int64: SimTime] = [:]
  /// The number of expired sessions that were compared with the timeout.
  private(set) var judged: Int = 0

  init(timeout: SimDuration?) { self.timeout = timeout }

  /// Records a use of `session`, or checks that it did not expire early. Only the first node to
  /// apply the entry at `index` is checked; invariant X2 ensures that the others agree.
  mutating func checkSessionUse(
    _ session: Int64, by node: NodeID, index: UInt64, stamp: SimTime, isOver: Bool,
    at time: SimTime, _ found: inout FirstFinding
  ) {
    guard let timeout, index > self.index else { return }
    (self.index, clock) = (index, max(clock, stamp))
    guard isOver else {
      uses[session] = clock
      return
    }
    guard let use = uses[session] else { return }
    judged += 1
    guard clock - use < timeout else { return }
    found.report(.x3, "log", at: time, [node]) {
      "\(node) treated session \(session) as expired at index \(index), \((clock - use).text) "
        + "after its last use according to the log; the session timeout is \(timeout.text)"
    }
  }
}
