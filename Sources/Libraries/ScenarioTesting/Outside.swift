internal import FedsimJSON
internal import FedsimScenarioFormat
import Foundation
import Synchronization

/// The library's access to files, the environment and threads.
enum Outside {
  /// Returns the absolute form of `path`, which begins at the folder of `file` if it is relative.
  /// The system resolves "..", because only it knows about symbolic links.
  static func path(_ path: String, besides file: String) -> String {
    guard !path.hasPrefix("/") else { return path }
    return URL(fileURLWithPath: file).deletingLastPathComponent().path + "/" + path
  }

  /// Returns the content of a file, up to a byte more than any reader accepts.
  static func bytes(of path: String) -> Result<[UInt8], FileProblem> {
    var isFolder: ObjCBool = false
    guard unsafe FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else {
      return .failure(FileProblem("there is no such file"))
    }
    guard !isFolder.boolValue else { return .failure(FileProblem("it is a folder")) }
    return Result {
      let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
      defer { try? file.close() }
      return Array(try file.read(upToCount: JSONParser.sizeLimit + 1) ?? Data())
    }.mapError { FileProblem($0.localizedDescription) }
  }

  /// Writes the whole file or nothing, and creates its folder.
  static func write(_ bytes: [UInt8], to path: String) throws {
    let file = URL(fileURLWithPath: path)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(bytes).write(to: file, options: .atomic)
  }

  static var environment: [String: String] { ProcessInfo.processInfo.environment }

  /// Prints a line to standard error.
  static func announce(_ line: String) {
    try? FileHandle.standardError.write(contentsOf: Data((line + "\n").utf8))
  }

  /// Runs `work` on a thread of its own, and waits for it. Reading and simulating need a larger
  /// stack than the 512 KiB that the caller's thread may have.
  static func withLargeStack<Value: Sendable>(_ work: @escaping @Sendable () -> Value) -> Value {
    let result = Mutex<Value?>(nil)
    let finished = DispatchSemaphore(value: 0)
    let thread = Thread {
      let value = work()
      result.withLock { $0 = value }
      finished.signal()
    }
    thread.stackSize = 16 << 20
    thread.start()
    finished.wait()
    guard let value = result.withLock({ $0 }) else { preconditionFailure("the work has ended") }
    return value
  }
}
