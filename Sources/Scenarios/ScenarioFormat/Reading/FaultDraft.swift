import JSON
import Plans

/// A fault of the plan, and where in the file its parts stand.
struct FaultDraft {
  var plan: ScenarioFault
  var span: SourceSpan
  /// The instant as written, or where the fault begins.
  var startSpan: SourceSpan
  /// The duration as written, or where the fault begins.
  var endSpan: SourceSpan
  var id: String?
}
