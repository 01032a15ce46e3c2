/// A warning about a scenario's configuration.
public struct ScenarioWarning: Equatable, Sendable {
  /// The code of the warning that a timer expires although nothing has failed.
  public static let timersMustFail: String = "W214"
  /// The codes of the warnings that a limit is met only without `strictLimits`, and that the seeds
  /// cannot tell whether a change is beyond the limit of a rule.
  package static let lenientPass: String = "W216"
  package static let doubtfulChange: String = "W217"
  /// The code of the warning that a load has sent no request.
  package static let idleLoad: String = "W219"
  /// The code of the warning that a short cut has destroyed calls of users.
  package static let unrepeatedCalls: String = "W221"

  /// The code that `fedsim list codes` explains, such as "W202"; empty if it has none.
  public var code: String
  public var text: String

  public init(_ text: String, code: String = "") {
    self.text = text
    self.code = code
  }
}
