import Foundation
import Results

/// Files that an earlier run saved.
package enum SavedResult {
  /// Whether the file says that it is a result of whatever version: a member "format" whose value
  /// begins with "fedsim.result/".
  package static func isOne(_ bytes: [UInt8]) -> Bool {
    let text = Data(bytes)
    let key = Data("\"format\"".utf8)
    let value = Data("\"fedsim.result/".utf8)
    let space = Data([0x20, 0x09, 0x0A, 0x0D])
    var rest = text.startIndex..<text.endIndex
    while let found = text.range(of: key, in: rest) {
      rest = found.upperBound..<text.endIndex
      var after = text[rest].drop { space.contains($0) }
      guard after.popFirst() == UInt8(ascii: ":") else { continue }
      if after.drop(while: { space.contains($0) }).starts(with: value) { return true }
    }
    return false
  }

  /// Refuses to write a result over a file that is something else, such as a scenario.
  static func checkReplaceable(_ path: String) throws(CommandFailure) {
    let attributes = try? FileManager.default.attributesOfItem(
      atPath: URL(fileURLWithPath: path).resolvingSymlinksInPath().path)
    guard attributes?[.type] as? FileAttributeType == .typeRegular,
      case .success(let bytes) = InputFile.bytes(of: path), !bytes.isEmpty, !isOne(bytes)
    else { return }
    throw CommandFailure(
      .cannotCreateOutput, "Cannot write '\(path)': it already exists and is not a saved result.")
  }

  /// The outcome in the file.
  package static func read(_ bytes: [UInt8], path: String) throws(CommandFailure) -> Outcome {
    try reading(path) { () throws(ResultFileError) in try ResultFile.decode(bytes) }
  }

  /// The outcomes in a file that may hold a list of them.
  static func readAll(_ bytes: [UInt8], path: String) throws(CommandFailure) -> [Outcome] {
    try reading(path) { () throws(ResultFileError) in try ResultFile.decodeAll(bytes) }
  }

  private static func reading<Found>(
    _ path: String, _ read: () throws(ResultFileError) -> Found
  ) throws(CommandFailure) -> Found {
    do throws(ResultFileError) {
      return try read()
    } catch {
      throw CommandFailure(.badInput, "\(path):\(error.description)")
    }
  }
}
