/// The group in which the help lists a command. The groups appear in this order.
package enum CommandPurpose: CaseIterable, Sendable {
  case decision, insight, protocolTest, evidence, program

  /// The heading in the help.
  package var title: String {
    switch self {
    case .decision: "SIMULATION COMMANDS"
    case .insight: "INSPECTION COMMANDS"
    case .protocolTest: "PROTOCOL TESTING COMMANDS"
    case .evidence: "MODEL VALIDATION COMMANDS"
    case .program: "OTHER COMMANDS"
    }
  }
}
