import FedsimSimKernel

/// The dial of a new TCP connection. The caller calls `advance` at `deadline`.
struct Handshake: Sendable {
  enum Outcome: Sendable { case connected, failed }

  private let givesUpAt: SimTime
  private var isAnswered: Bool = false
  private(set) var deadline: SimTime

  /// Creates a dial whose first SYN is due `now`. Without a `timeout`, it never fails.
  init(timeout: SimDuration?, at now: SimTime) {
    (givesUpAt, deadline) = (timeout.map { now + $0 } ?? .distantFuture, now)
  }

  /// Returns nil while the dial goes on. Linux repeats its first SYNs every second
  /// (tcp_syn_linear_timeouts), and etcd dials again before those have run out.
  mutating func advance(over paths: RoundTripPath, _ network: inout Network, at now: SimTime)
    -> Outcome?
  {
    precondition(deadline == now, "a dial's timer fired at the wrong time")
    if isAnswered, network.passesPackets(paths) { return .connected }
    guard now < givesUpAt else { return .failed }
    isAnswered =
      network.countPassing(of: 1, on: paths.out) == 1
      && network.passesAcknowledgment(of: 1, on: paths)
    deadline =
      isAnswered
      ? now + network.roundTrip(of: paths.out) : min(now + KernelTimers.synTimeout, givesUpAt)
    return nil
  }
}
