import FedsimTestSupport
import Foundation
import XCTest

/// What a library must not mention: clocks, threads, the outside, foreign randomness, inexact
/// mathematics, ways to crash on input (simulation testing: D1 to D5 and T9).
final class BannedNameTests: XCTestCase {
  private struct Ban {
    var names: [String]
    var reason: String
    /// Files and folders that may, relative to the package.
    var exempt: [String] = []
  }

  /// The adapters run users' async code, on the simulator's thread.
  private static let adapters: String = "Sources/Testing/ConsensusTesting/Adapters/"

  /// A library for tests reads files, and runs each scenario on a thread with a large stack.
  private static let outside: String = "Sources/Libraries/ScenarioTesting/Outside.swift"

  /// Whole words; "name(" is a call of a free function, ".name(" one of a method, "name!" forced.
  private static let bans = [
    Ban(
      names: [
        "Date", "DateFormatter", "ContinuousClock", "SuspendingClock", "DispatchTime",
        "CFAbsoluteTimeGetCurrent", "clock_gettime", "gettimeofday", "mach_absolute_time",
      ], reason: "time is the agenda's",
      // It says what takes long, and how long a report may take.
      exempt: [
        "Sources/Testing/ConsensusTesting/Surroundings.swift",
        "Sources/Testing/ConsensusTesting/Traps/TrapGuard.swift",
      ]),
    Ban(
      names: [
        "Task", "TaskGroup", "async", "await", "Thread", "DispatchQueue", "DispatchGroup",
        "DispatchSemaphore", "OperationQueue", "NSLock", "pthread_create", "Mutex", "MainActor",
      ], reason: "a run is synchronous; runs are parallel only to each other",
      // A trap stops a thread and not the test.
      exempt: [
        "Sources/Testing/ConsensusTesting/Traps/TrapGuard.swift", adapters, outside,
        "Sources/Libraries/ScenarioTesting/Properties/PropertyCase.swift",
      ]),
    Ban(
      names: ["Atomic"], reason: "a run is synchronous",
      exempt: [
        "Sources/Simulation/Experiments/RunControl.swift", adapters + "AsyncNodeExecutor.swift",
      ]),
    Ban(
      names: [
        "SystemRandomNumberGenerator", "RandomNumberGenerator", ".random(", ".randomElement(",
        ".shuffled(", ".shuffle(", "arc4random", "drand48", "UUID",
      ], reason: "randomness comes from keyed draws",
      // Fresh seeds, when the environment asks for them.
      exempt: [
        "Sources/Testing/ConsensusTesting/Surroundings.swift", adapters + "AsyncNodeIO.swift",
      ]),
    Ban(
      names: ["hashValue", "Hasher", "ObjectIdentifier"],
      reason: "hashes and addresses differ between processes"),
    Ban(
      names: [
        "exp", "exp2", "exp10", "expm1", "log2", "log10", "log1p", "pow", "sin", "cos", "tan",
        "asin", "acos", "atan", "atan2", "cbrt", "hypot", "tgamma", "lgamma", "erf", "fma",
      ].map { $0 + "(" } + [".addingProduct("],
      reason: "the last bit differs between platforms",
      // It draws the marks of an axis, and decides nothing.
      exempt: ["Sources/Reports/Documents/Plots/LogAxis.swift"]),
    Ban(
      names: [
        "Foundation", "Glibc", "Darwin", "FileManager", "FileHandle", "ProcessInfo", "getenv",
        "URL", "Bundle", "Process", "stdout", "stderr", "print(", "debugPrint(", "dump(",
        "readLine", "CommandLine",
      ], reason: "only the executable touches the outside",
      // A library for tests reads what the environment asks for, and keeps failing trials.
      exempt: [
        "Sources/Testing/ConsensusTesting/Surroundings.swift",
        "Sources/Testing/ConsensusTesting/Fixture.swift",
        "Sources/Testing/ConsensusTesting/TestCallGraph.swift",
        adapters + "AsyncNodeExecutor.swift", outside,
        "Sources/Testing/ConsensusTesting/Traps/TrapGuard.swift",
      ]),
    Ban(
      names: ["fatalError", "try!", "as!", "unsafeBitCast", "unsafeDowncast"],
      reason: "nothing that input can reach may crash"),
  ]

  func testLibrariesMentionNothingThatIsBanned() throws {
    let files = try SwiftFile.ofLibraries()
    XCTAssertGreaterThan(files.count, 80, "the libraries were not found")
    var bans: [String: Ban] = [:]
    for ban in Self.bans { for name in ban.names { bans[name] = ban } }
    for file in files {
      // Few files hold one, if only in a comment, and to read all code takes long.
      let text = try Repository.text(of: file.path)
      guard bans.keys.contains(where: { unsafe strstr(text, $0) != nil }) else { continue }
      for (line, name) in Self.mentions(of: Set(bans.keys), in: file) {
        guard let ban = bans[name], !ban.exempt.contains(where: file.path.hasPrefix) else {
          continue
        }
        XCTFail("\(file.path):\(line): \(name): \(ban.reason)")
      }
    }
  }

  /// A new toolchain may rename a private option, so each option needs a reason to be listed here.
  func testTheManifestPassesOnlyKnownOptions() throws {
    let documented = [
      "-O", "-Onone", "-static-stdlib", "-whole-module-optimization", "-num-threads",
    ]
    // Only the compiler versions that the manifest names get these. The first withdraws SwiftPM's
    // own `-enable-batch-mode`, which would cause a warning for each whole module.
    let pinned = [
      "-disable-batch-mode", "-Xfrontend", "-enable-single-module-llvm-emission",
      "-gline-tables-only",
    ]
    let onlyInCI = ["-solver-scope-threshold=5000"]
    let options = try Repository.text(of: "Package.swift").matches(of: /"(-[^"]+)"/)
    XCTAssertEqual(Set(options.map { String($0.output.1) }), Set(documented + pinned + onlyInCI))
  }

  /// macOS 15 lacks the newest library types, and `Table` explains the condition on `Span`.
  func testNothingUsesAPIsNewerThanTheDeclaredPlatform() throws {
    for file in try SwiftFile.all() where !file.path.hasPrefix("Tests/TidyTests") {
      let text = try Repository.text(of: file.path)
      for name in ["@_optimize", "InlineArray", "UTF8Span", "utf8Span", "utf8.span"]
      where unsafe strstr(text, name) != nil {
        XCTFail("\(file.path) uses \(name)")
      }
      if unsafe strstr(text, ".span[") != nil {
        XCTAssertTrue(text.contains("#if os(macOS) && !compiler(>=6.2.1)"), file.path)
      }
    }
  }

  func testFindsWhatIsBannedAndNothingElse() {
    let file = SwiftFile(
      path: "Sources/X/Y/Z.swift",
      text: """
        // Date in a comment, and "print(" too
        let a = "Date(), \\(b("Task")) and exp("
        let b = Date ()
        let c = exp(1), d = x.exp(2), e = regexp(3)
        let f = try! g()
        let Dates = 3, myTask = 4
        let h = [1].shuffled(using: &i)
        """)
    let names = Set(Self.bans.flatMap(\.names))
    XCTAssertEqual(
      Self.mentions(of: names, in: file).map { "\($0.line) \($0.name)" },
      ["3 Date", "4 exp(", "5 try!", "7 .shuffled("])
  }

  /// Where the code of `file` says one of `names`, in the order of lines.
  private static func mentions(
    of names: Set<String>, in file: SwiftFile
  ) -> [(line: Int, name: String)] {
    var found: [(line: Int, name: String)] = []
    for (n, line) in file.code().enumerated() {
      for word in line.words {
        let before = word.startIndex > line.startIndex ? line[word.startIndex - 1] : 32
        let after = word.endIndex < line.endIndex ? line[word.endIndex] : 32
        let isMember = before == UInt8(ascii: ".")
        let name = word.text
        var forms = isMember ? [] : [name]
        if after == UInt8(ascii: "(") { forms.append((isMember ? "." : "") + name + "(") }
        if after == UInt8(ascii: "!") { forms.append(name + "!") }
        found += forms.filter(names.contains).map { (n + 1, $0) }
      }
    }
    return found
  }
}
