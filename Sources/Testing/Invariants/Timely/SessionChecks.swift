import HostileWorld
import SimKernel

/// X3 by the time that the log carries, which holds whatever clocks do and however late entries
/// come.
struct SessionChecks: Sendable {
  private let timeout: SimDuration?
  private var (index, clock) = (UInt64(0), SimTime.zero)
  /// By session, the time of the log at its last use; looked up only.
  private var uses: [Int64: SimTime] = [:]

  init(timeout: SimDuration?) { self.timeout = timeout }

  /// The node that applies an entry first is judged; X2 holds the others to it.
  mutating func used(
    _ session: Int64, by node: NodeID, index: UInt64, stamp: SimTime, isOver: Bool,
    at time: SimTime, _ found: inout FirstFinding
  ) {
    guard let timeout, index > self.index else { return }
    (self.index, clock) = (index, max(clock, stamp))
    guard isOver else {
      uses[session] = clock
      return
    }
    guard let use = uses[session], clock - use < timeout else { return }
    found.report(.x3, "log", at: time, [node]) {
      "\(node) treated session \(session) as expired at index \(index), \((clock - use).text) "
        + "after its last use according to the log; the session timeout is \(timeout.text)"
    }
  }
}
