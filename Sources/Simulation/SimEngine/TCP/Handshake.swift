import FedsimSimKernel

/// The dial of a new TCP connection. The caller calls `advance` at `deadline`.
struct Handshake: Sendable {
  enum Outcome: Sendable { case connected, failed }

  /// The number of SYNs that Linux repeats after a second each, before the wait begins to double
  /// (tcp_syn_linear_timeouts).
  private static let linearRepeats: Int = 4

  private let givesUpAt: SimTime
  private var synCount: Int = 0
  private(set) var isAnswered: Bool = false
  private(set) var deadline: SimTime

  /// Creates a dial whose first SYN is due `now`. Without a `timeout`, it stands for a process that
  /// dials again every second, and never fails.
  init(timeout: SimDuration?, at now: SimTime) {
    (givesUpAt, deadline) = (timeout.map { now + $0 } ?? .distantFuture, now)
  }

  /// Returns nil while the dial goes on.
  mutating func advance(over paths: RoundTripPath, _ network: inout Network, at now: SimTime)
    -> Outcome?
  {
    precondition(deadline == now, "a dial's timer fired at the wrong time")
    if isAnswered, network.passesPackets(paths) { return .connected }
    guard now < givesUpAt else { return .failed }
    isAnswered =
      network.countPassing(of: 1, on: paths.out) == 1
      && network.passesAcknowledgment(of: 1, on: paths)
    let doublings = givesUpAt == .distantFuture ? 0 : max(0, synCount - Self.linearRepeats)
    let wait = KernelTimers.synTimeout * (1 << min(doublings, 6))
    deadline = isAnswered ? now + network.roundTrip(of: paths.out) : min(now + wait, givesUpAt)
    synCount += 1
    return nil
  }
}
