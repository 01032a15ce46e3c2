/// The result of a `--fail-on` rule for one scenario of a comparison.
public struct BaselineCheck: Sendable {
  /// The rule, and the scenario that it compares with the baseline.
  let name: String
  /// Whether the scenario is within the rule's limit; nil if there is no data to decide.
  let passes: Bool?
  /// The change from the baseline in words, or the reason why it is unknown.
  let detail: String
  /// Whether a pass is doubtful, or leaves something out.
  let hasWarning: Bool

  public init(name: String, passes: Bool?, detail: String, hasWarning: Bool = false) {
    self.hasWarning = hasWarning
    (self.name, self.passes, self.detail) = (name, passes, detail)
  }
}
