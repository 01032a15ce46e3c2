/// The version numbers that fedsim writes into saved files.
package enum Release {
  package static let version: String = "0.9.0"
  /// The version of the simulation's behavior. Raise it whenever the same scenario and seed give a
  /// different run than before.
  package static let traceFormat: Int = 11
}
