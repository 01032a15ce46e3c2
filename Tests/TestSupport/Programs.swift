import Foundation
import XCTest

/// A folder that holds the programs `fedsim` and `fedsim-evidence`.
public struct Programs {
  public let folder: String

  /// The release build that `FEDSIM_PROGRAMS` names.
  public static func release() throws -> Programs {
    guard let folder = ProcessInfo.processInfo.environment["FEDSIM_PROGRAMS"] else {
      throw missing("this test needs a release build; FEDSIM_PROGRAMS names its folder")
    }
    let url = URL(filePath: folder, relativeTo: Repository.root.appending(path: "/"))
    return Programs(folder: url.resolvingSymlinksInPath().path)
  }

  /// The build that the running tests belong to.
  public static func debug() throws -> Programs {
    let bundle = Bundle(for: Marker.self).bundleURL
    let folders = [bundle, bundle.deletingLastPathComponent()].map(\.path)
    guard
      let folder = folders.first(where: {
        FileManager.default.isExecutableFile(atPath: "\($0)/fedsim")
      })
    else { throw missing("there is no fedsim beside the test bundle; build the whole package") }
    return Programs(folder: folder)
  }

  /// Whether there is a release build, as in CI's long tests.
  public static var hasRelease: Bool {
    ProcessInfo.processInfo.environment["FEDSIM_PROGRAMS"] != nil
  }

  /// The release build if there is one, and otherwise the debug build.
  public static func fastest() throws -> Programs { try hasRelease ? release() : debug() }

  /// Runs a bash command in `directory`, with these programs first on the path. Returns its exit
  /// status, and its standard output and standard error together.
  public func run(_ command: String, in directory: String = Repository.root.path) throws -> (
    status: Int32, output: String
  ) {
    let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
    let (process, pipe) = (Process(), Pipe())
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = ["bash", "-c", "cd \"$0\" || exit 99\n\(command)", directory]
    process.environment = ["PATH": "\(folder):\(path)", "HOME": directory]
    process.environment?["FEDSIM_PROGRAMS"] = try Self.hasRelease ? Self.release().folder : nil
    process.standardInput = FileHandle.nullDevice
    (process.standardOutput, process.standardError) = (pipe, pipe)
    try process.run()
    let output = pipe.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return (process.terminationStatus, String(decoding: output, as: UTF8.self))
  }

  /// Runs `fedsim` with `arguments` and `input` on standard input, and returns its standard output.
  /// Throws unless the exit status is a verdict, such as a failed expectation.
  public func output(of arguments: [String], input: String = "") throws -> [UInt8] {
    struct Failure: Error { let arguments: [String], message: String }
    let result = try run(arguments: arguments, input: Array(input.utf8))
    guard (0...4).contains(result.status) else {
      throw Failure(arguments: arguments, message: result.errors)
    }
    return result.output
  }

  /// Runs `fedsim` with `arguments` and `input` on standard input, in a temporary folder. Returns
  /// its exit status, its standard output and its standard error.
  public func run(arguments: [String], input: [UInt8]) throws -> (
    status: Int32, output: [UInt8], errors: String
  ) {
    let base = FileManager.default.temporaryDirectory.appending(path: "fedsim-\(UUID())")
    try FileManager.default.createDirectory(at: base, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: base) }
    try Data(input).write(to: base.appending(path: "in"))
    let words = arguments.map { "'" + $0.replacing("'", with: #"'\''"#) + "'" }
    let result = try run("fedsim \(words.joined(separator: " ")) <in >out", in: base.path)
    let output = try Data(contentsOf: base.appending(path: "out"))
    return (result.status, Array(output), result.output)
  }

  private final class Marker {}
}
