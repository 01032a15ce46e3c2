import Synchronization

/// The runs and warnings of one evaluation of a property.
final class PropertyCase: Sendable {
  /// The case that the calling code belongs to; nil outside of `forAll`.
  @TaskLocal static var current: PropertyCase?

  struct Warning: Sendable {
    let line: String
    /// What the same warning about a similar scenario shares with this one.
    let kind: String
  }

  private let state: Mutex<(runs: [Replay], warnings: [Warning])> = Mutex(([], []))

  var runs: [Replay] { state.withLock { $0.runs } }
  var warnings: [Warning] { state.withLock { $0.warnings } }

  func record(_ run: Replay) { state.withLock { $0.runs.append(run) } }

  func record(warning: String, kind: String) {
    state.withLock { $0.warnings.append(Warning(line: warning, kind: kind)) }
  }
}
