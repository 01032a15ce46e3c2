import FedsimResults
import FedsimText
import Foundation

/// Another program of this package, which lies in the same folder as the running one. It is built
/// on demand only if that folder is one of SwiftPM's build folders.
struct SiblingBuild {
  let name: String
  /// The subcommand that needs the program, for messages.
  let purpose: String
  /// The path of the running program.
  private let own: String = Bundle.main.executablePath ?? CommandLine.arguments[0]

  private var folder: String { (own as NSString).resolvingSymlinksInPath.folderName }
  private var beside: String { "\(folder)/\(name)" }

  init(_ name: String, forWhom purpose: String) { (self.name, self.purpose) = (name, purpose) }

  /// Says that the program is missing, and how to get it.
  var installationAdvice: String {
    "'fedsim \(purpose)' needs the program \(name), which is not installed. To install both "
      + "programs, run '.ci/install PREFIX' in fedsim's source folder."
  }

  /// Returns the path of the program if it exists, however old it is. Never builds it.
  func existingExecutable() -> String? {
    FileManager.default.isExecutableFile(atPath: beside) ? beside : nil
  }

  /// Returns the path of the program. In a build folder, first builds it if it is missing or older
  /// than its sources.
  func executable(_ terminal: Terminal) throws(CommandFailure) -> String {
    if let origin = BuildFolder(folder), let package, !isCurrent(beside, package) {
      try build(in: package, into: origin, terminal)
    }
    guard let path = existingExecutable() else {
      throw CommandFailure(.noInput, installationAdvice)
    }
    return path
  }

  /// The source folder of the running program, which need not contain its build folder; nil if it
  /// is missing or must not be built.
  private var package: String? {
    let files = FileManager.default
    // `swift test` locks the build folder, so a build that a test starts would wait forever.
    guard ProcessInfo.processInfo.environment["FEDSIM_PROGRAMS"] != folder else { return nil }
    let source = (0..<5).reduce(#filePath) { path, _ in path.folderName }
    let candidates = sequence(first: folder) { $0.count > 1 ? $0.folderName : nil } + [source]
    return candidates.first { files.fileExists(atPath: "\($0)/Sources/Programs/\(name)") }
  }

  /// Whether the program is there, and this one was built from no source that it lacks.
  private func isCurrent(_ path: String, _ package: String) -> Bool {
    guard let built = date(of: path), let ownBuilt = date(of: own) else { return false }
    guard built < ownBuilt else { return true }
    let files =
      FileManager.default.enumerator(atPath: "\(package)/Sources")?
      .compactMap { $0 as? String } ?? []
    let sources = files.filter { $0.hasSuffix(".swift") }.map { "\(package)/Sources/\($0)" }
    return (sources + ["\(package)/Package.swift"]).allSatisfy { file in
      date(of: file).map { $0 <= built || $0 > ownBuilt } ?? true
    }
  }

  private func date(of path: String) -> Date? {
    try? FileManager.default.attributesOfItem(atPath: path)[.modificationDate] as? Date
  }

  /// Runs `swift build` for this build folder, with its output on standard error.
  private func build(in package: String, into origin: BuildFolder, _ terminal: Terminal)
    throws(CommandFailure)
  {
    let note =
      "note: building \(name) for 'fedsim \(purpose)'; the first build takes several minutes\n"
    _ = terminal.writeError(Array(note.utf8))
    let words = ["swift", "build", "--package-path", package, "--product", name] + origin.options
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = words
    process.standardOutput = FileHandle.standardError
    do { try process.run() } catch {
      throw CommandFailure(.noInput, "Cannot start 'swift build': \(error.localizedDescription).")
    }
    process.waitUntilExit()
    guard process.terminationStatus == 0 else {
      throw CommandFailure(
        .noInput,
        "\(name) could not be built. This command failed: "
          + words.map { shellQuoted($0) }.joined(separator: " "))
    }
  }
}
