import SimKernel

/// Models how a long-lived peer connection recovers after a network partition (etcd rafthttp,
/// stream.go and transport.go).
///
/// After a short partition, TCP's next retransmission gets through. After a longer one, the
/// connection has timed out and is dialed repeatedly. Each attempt resends its SYN after 1, 2 and 4
/// seconds (RFC 6298).
struct Redial: Sendable {
  /// The time without data after which a connection is closed (rafthttp, ConnReadTimeout).
  static let patience = SimDuration.seconds(5)

  /// The timeout of one dial attempt.
  let attempt: SimDuration

  /// Returns the time from the end of a partition of `length` until packets pass again. `phase` is
  /// how long before the read timeout the first dial attempt began.
  func delay(
    afterCut length: SimDuration, roundTrip: SimDuration, phase: SimDuration
  ) -> SimDuration {
    if length < Self.patience {
      var (wait, next) = (max(.milliseconds(200), roundTrip), SimDuration.zero)
      while next < length {
        next += wait
        wait = wait * 2
      }
      return next - length
    }
    let since = (length - Self.patience + phase).nanoseconds % max(1, attempt.nanoseconds)
    var (wait, next) = (SimDuration.seconds(1), SimDuration.zero)
    while next.nanoseconds < since {
      next = min(next + wait, attempt)
      wait = wait * 2
    }
    return next - SimDuration(nanoseconds: since) + roundTrip * 3 / 2
  }
}
