import FedsimSimKernel

/// The time that a supervisor waits before it starts a process that has exited.
package struct RestartBackoff: Sendable {
  /// The time of the last restart, and the delay that preceded it; nil before the first.
  private var last: (time: SimTime, delay: SimDuration)?

  package init() {}

  /// Returns the delay for an exit at `now`.
  ///
  /// A kubelet waits 0, 10, 20, 40 s and so on up to 5 min, and begins again once the container has
  /// run for 10 min (kuberuntime_manager.go, doBackOff). k3s's systemd unit always waits 5 s.
  package mutating func next(at now: SimTime, under supervisor: KubernetesSettings.Supervisor)
    -> SimDuration
  {
    guard supervisor == .kubelet else { return .seconds(5) }
    var delay = SimDuration.zero
    if let last, now - last.time <= .seconds(600) {
      delay = min(max(last.delay * 2, .seconds(10)), .seconds(300))
    }
    last = (now + delay, delay)
    return delay
  }
}
