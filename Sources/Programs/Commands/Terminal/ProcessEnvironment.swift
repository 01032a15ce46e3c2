/// The environment in which the process was started: its variables, and what its streams are.
///
/// A value, so that every decision taken from it is a pure function and can be tested as a table.
package struct ProcessEnvironment: Sendable {
  package struct Stream: Sendable, Equatable {
    package var isTerminal: Bool
    /// Columns of the terminal's window; nil when unknown.
    package var columns: Int?
    /// Rows of the terminal's window; nil when unknown.
    package var rows: Int? = nil

    package static let pipe = Stream(isTerminal: false, columns: nil)
  }

  package var variables: [String: String] = [:]
  package var output = Stream.pipe
  package var error = Stream.pipe

  /// The variable's value when it is set and not empty.
  package func filled(_ name: String) -> String? {
    guard let value = variables[name], !value.isEmpty else { return nil }
    return value
  }
}

/// The words of `--color`.
package enum When: String, CaseIterable, Sendable { case auto, always, never }
/// The words of `--charset`.
package enum CharsetChoice: String, CaseIterable, Sendable { case auto, braille, block, ascii }
/// The words of `--progress`.
package enum ProgressChoice: String, CaseIterable, Sendable { case auto, never, plain, json }
