import Foundation
import XCTest

/// A third-party program with which a test validates fedsim's output. A test that uses one is a
/// long test, so that the default tests do not depend on what is installed.
public struct ExternalTool {
  public let path: String

  /// Finds the first of `names` on the path. Skips the test if none is installed, or if this is
  /// not a long run.
  public init(_ names: String...) throws {
    try LongRun.require()
    let folders = ProcessInfo.processInfo.environment["PATH"]?.split(separator: ":") ?? []
    let paths = names.flatMap { name in folders.map { "\($0)/\(name)" } }
    guard let path = paths.first(where: FileManager.default.isExecutableFile) else {
      throw missing("\(names.joined(separator: " or ")) is not installed")
    }
    self.path = path
  }

  /// Returns Python, and skips the test unless `module` is installed.
  public static func python(with module: String) throws -> ExternalTool {
    let python = try ExternalTool("python3")
    guard try python.run(["-c", "import \(module)"]).status == 0 else {
      throw missing("the Python module \(module) is not installed")
    }
    return python
  }

  /// Runs the program for at most a minute with `input` on standard input. Returns its exit status,
  /// and its standard output and standard error together.
  public func run(
    _ arguments: [String], input: String = "", in folder: String? = nil,
    environment: [String: String] = [:]
  ) throws -> (status: Int32, output: String) {
    let source = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).in")
    try input.write(to: source, atomically: false, encoding: .utf8)
    defer { try? FileManager.default.removeItem(at: source) }
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = URL(filePath: path)
    process.arguments = arguments
    process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
    if let folder { process.currentDirectoryURL = URL(filePath: folder) }
    process.standardInput = try FileHandle(forReadingFrom: source)
    (process.standardOutput, process.standardError) = (pipe, pipe)
    try process.run()
    let identifier = process.processIdentifier
    let watch = DispatchWorkItem { kill(identifier, SIGKILL) }
    DispatchQueue.global().asyncAfter(deadline: .now() + 60, execute: watch)
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    watch.cancel()
    return (process.terminationStatus, String(decoding: output, as: UTF8.self))
  }
}
