import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// The setting along which `--find` searches, with the values that etcd accepts for it.
struct SearchedSetting {
  let path: String
  /// The range that the user asked for.
  let requestedRange: QuantityRange

  /// The last component of the path if the range is of durations; otherwise empty.
  private var key: String {
    requestedRange.isDuration ? String(path.split(separator: ".").last ?? "") : ""
  }

  /// The end of the range that etcd is most likely to accept. The scenario is first parsed with
  /// this value, to learn its other settings.
  var safestValue: String {
    requestedRange.text(key == "electionTimeout" ? requestedRange.last : requestedRange.first)
  }

  /// Returns the part of the range that etcd accepts with the other settings of `plan`, in the
  /// steps that etcd uses; nil if it accepts none of it.
  func acceptedRange(in plan: Plan) -> QuantityRange? {
    switch key {
    case "electionTimeout":
      let heartbeat = plan.groups.map(\.heartbeat.nanoseconds).max() ?? 1
      let (least, most) = (
        heartbeat * EtcdTiming.minimumElectionTicks, EtcdTiming.maximumElectionTimeout.nanoseconds
      )
      return requestedRange.restricted(to: least...max(least, most), step: heartbeat)
    case "heartbeat":
      let timeout = plan.groups.map(\.electionTimeout.nanoseconds).min() ?? 0
      return requestedRange.restricted(
        to: 0...timeout / EtcdTiming.minimumElectionTicks, step: 1_000_000)
    default: return requestedRange
    }
  }

  /// A sentence on the values that etcd accepts for the setting; empty if it has no restriction.
  var restriction: String {
    switch key {
    case "electionTimeout":
      "etcd counts the election timeout in whole heartbeats and accepts 5 heartbeats to 50 s"
    case "heartbeat":
      "etcd accepts a heartbeat of whole milliseconds, up to a fifth of the election timeout"
    default: ""
    }
  }

  /// Returns what etcd's tuning guide says about the setting in `plan`; nil if it says nothing.
  func tuningAdvice(for plan: Plan) -> String? {
    let roundTrip = plan.longestVoterRoundTrip.nanoseconds
    func time(_ nanoseconds: Int64) -> String {
      durationText((nanoseconds + 999_999) / 1_000_000 * 1_000_000)
    }
    let start = "etcd's tuning guide recommends"
    switch key {
    case "electionTimeout":
      return "\(start) an election timeout of at least 10 round trips between members, which is "
        + "\(time(roundTrip * EtcdTiming.advisedRoundTrips)) here; its default is 1s."
    case "heartbeat":
      return "\(start) a heartbeat of 0.5 to 1.5 round trips between members, which is "
        + "\(time(roundTrip / 2)) to \(time(roundTrip * 3 / 2)) here; its default is 100ms."
    case "rtt" where plan.groups.contains { Set($0.members.map(\.region)).count > 1 }:
      let timeout = plan.groups.map(\.electionTimeout.nanoseconds).min() ?? 0
      return
        "\(start) an election timeout of at least 10 round trips, so the \(time(timeout)) of this "
        + "scenario suits round trips up to \(time(timeout / EtcdTiming.advisedRoundTrips))."
    default: return nil
    }
  }
}
