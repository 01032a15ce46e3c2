import FedsimResults
import FedsimScorecards

/// A change of a scenario that `--advise` tries.
package struct Remedy: Sendable {
  /// The values of `--set` that make the change.
  package var overrides: [String]
  /// The real flag or field; for the removal of a fault, the clause that describes the fault.
  package let field: String
  /// A sentence on a cost that the scenario may not show; empty if none is known.
  package let risk: String
  /// Whether the change removes a fault, which tests a cause and is not advice.
  package var removesFault: Bool = false

  init(_ overrides: [String], field: String, risk: String = "") {
    self.overrides = overrides
    self.field = field
    self.risk = risk
  }

  /// The paths of the settings that the change sets.
  var keys: [Substring] { overrides.map { $0.prefix { $0 != "=" } } }

  /// Whether the change gives a service more pods.
  var addsPods: Bool { keys.contains { $0.contains(/([rR]eplicas|targetUtilization)$/) } }
}

/// A setting whose timer or limit was running in the time that a row of the scorecard measures.
package struct RecordedWait: Equatable, Sendable {
  package enum Role: Sendable {
    /// The verdict names the setting, or it has a notable part of the figure, or a small one.
    case named, notable, minor
  }

  let row: ScoreRow
  let setting: Setting
  /// The service to which the setting belongs; otherwise empty.
  let service: String
  let role: Role

  package init(_ setting: Setting, of service: String, in row: ScoreRow, _ role: Role) {
    (self.row, self.setting, self.service, self.role) = (row, setting, service, role)
  }
}
