/// What identifies this release in the files that it saves.
package enum Release {
  package static let version: String = "0.2.0"
  /// Raise it whenever a scenario and a seed give a different run than before.
  package static let traceFormat: Int = 2
}
