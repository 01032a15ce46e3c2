/// The group in which the help lists a command. The groups appear in this order.
package enum CommandPurpose: CaseIterable, Sendable {
  case start, decision, insight, protocolTest, evidence, program

  /// The heading in the help.
  package var title: String {
    switch self {
    case .start: "START HERE"
    case .decision: "SCENARIOS AND PLANS"
    case .insight: "INSPECTION COMMANDS"
    case .protocolTest: "PROTOCOL TESTING COMMANDS"
    case .evidence: "MODEL VALIDATION COMMANDS"
    case .program: "OTHER COMMANDS"
    }
  }
}
