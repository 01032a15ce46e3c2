import Foundation

/// Files and passages that record what fedsim produces. `.ci/update` regenerates all of them.
public enum Pinned {
  /// Whether tests rewrite what they would otherwise compare with.
  public static var isUpdating: Bool {
    ProcessInfo.processInfo.environment["FEDSIM_UPDATE_GOLDEN"] == "1"
  }

  /// The trace format of the latest release. Its digests must never change.
  public static let releasedTraceFormat: Int = 10

  /// Replaces the file at `path`, which is relative to the repository's root, if `text` differs.
  public static func write(_ text: String, to path: String) throws {
    guard (try? Repository.text(of: path)) != text else { return }
    try text.write(to: Repository.root.appending(path: path), atomically: true, encoding: .utf8)
  }
}
