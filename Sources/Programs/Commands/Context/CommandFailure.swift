import Results
import Text

/// The reason why a command stopped without a verdict.
package struct CommandFailure: Error {
  package let status: ExitCode
  /// One or more sentences without control characters; empty when all was already said.
  package let message: String

  /// The reason alone, without what it happened to: "permission denied".
  package let reason: String

  package init(_ status: ExitCode, _ message: String = "", reason: String = "") {
    (self.status, self.message, self.reason) = (status, terminalSafe(message), reason)
  }
}
