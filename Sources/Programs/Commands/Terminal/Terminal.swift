/// The streams that text comes from and goes to.
package struct Terminal: Sendable {
  package var surroundings: ProcessEnvironment
  /// Writes all bytes to standard output; false when they could not be written.
  package var writeOutput: @Sendable ([UInt8]) -> WriteResult
  package var writeError: @Sendable ([UInt8]) -> WriteResult
  /// Reads standard input, as far as the limit allows.
  package var readInput: @Sendable (InputLimit) -> Result<[UInt8], CommandFailure>

  package enum WriteResult: Sendable, Hashable {
    case written
    /// Nobody reads any more.
    case closed
    case failed(String)
  }
}
