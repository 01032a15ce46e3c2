/// A warning about a scenario's configuration.
public struct ScenarioWarning: Equatable, Sendable {
  /// The code of the warning that a timer expires although nothing has failed.
  public static let timersMustFail: String = "W214"

  /// The code that `fedsim list codes` explains, such as "W202"; empty if it has none.
  public var code: String
  public var text: String

  public init(_ text: String, code: String = "") {
    self.text = text
    self.code = code
  }
}
