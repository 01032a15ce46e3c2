import FedsimFederation
import FedsimSimEngine

extension TrafficKind {
  /// Requests that one cluster forwards to another, and their responses.
  public static var forward: TrafficKind { TrafficKind(index: 2) }

  static func federation(_ cause: TrafficCause) -> TrafficKind {
    TrafficKind(index: 3 + Int(cause.rawValue))
  }

  /// The label of each kind in the traffic metrics, by index.
  public static let names: [String] =
    ["raft", "client", "forward"] + TrafficCause.allCases.map { "\($0)" }
}
