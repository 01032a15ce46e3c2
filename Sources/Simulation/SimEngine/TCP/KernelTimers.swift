import FedsimSimKernel

/// The retransmission timers of one Linux host.
public struct KernelTimers: Sendable {
  /// The wait for the answer to a first SYN, and the limit of the backoff (include/net/tcp.h,
  /// TCP_TIMEOUT_INIT and TCP_RTO_MAX).
  public static let synTimeout: SimDuration = .seconds(1)
  static let longestTimeout: SimDuration = .seconds(120)

  /// The time for which the host had been up when the run began.
  let uptime: SimDuration
  /// The period of the kernel's clock (kernel/Kconfig.hz, whose default is 250 Hz).
  private static let jiffy: SimDuration = .milliseconds(4)

  /// Returns the timeout of a connection whose round trip is steady. Linux adds at least
  /// TCP_RTO_MIN for the variance (net/ipv4/tcp_input.c, tcp_rtt_estimator).
  public static func retransmissionTimeout(roundTrip: SimDuration) -> SimDuration {
    roundTrip + .milliseconds(200)
  }

  /// Returns when a timer for `wait` fires. Each level of the timer wheel is eight times as coarse
  /// as the one before, so a timer is up to an eighth late (kernel/time/timer.c, calc_wheel_index).
  func expiry(after wait: SimDuration, at now: SimTime) -> SimTime {
    var granularity = Self.jiffy.nanoseconds
    while wait.nanoseconds / granularity >= 63 { granularity *= 8 }
    let due = now + wait
    let intoSlot = (due + uptime).nanoseconds % granularity
    return due + SimDuration(nanoseconds: granularity - intoSlot)
  }
}
