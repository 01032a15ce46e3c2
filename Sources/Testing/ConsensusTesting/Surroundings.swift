import FedsimHostileWorld
import Foundation

/// The settings that the environment asks for.
struct Surroundings: Sendable {
  /// `FEDSIM_SEED`: the one seed to run.
  var seed: UInt64?
  /// `FEDSIM_RUNS`: how many runs.
  var runs: Int?
  /// `FEDSIM_FRESH=1`: seeds of this process alone instead of those of the test's name.
  var fresh: UInt64?
  /// `FEDSIM_SHARD=i/n`: of all runs those whose number leaves i when divided by n.
  var shard = (index: 0, count: 1)
  /// `FEDSIM_ANNOUNCE=1`: name each seed before its run, for subjects that crash the process.
  var announces = false
  /// `FEDSIM_SHRINK=0`: report failing trials as they were drawn.
  var shrinks = true
  /// `FEDSIM_TRAPS=0`: let a subject that traps end the process, for its stack trace or a debugger.
  var catchesTraps = true
  /// `FEDSIM_TRACE=path`: where to write every step of a failing trial; with `FEDSIM_SEED` every
  /// step of its run as it goes.
  var trace: String?

  /// Reads the environment; throws `EnvironmentVariableError` for what makes no sense there.
  static func current() throws -> Surroundings {
    try Surroundings(ProcessInfo.processInfo.environment)
  }

  init(_ environment: [String: String]) throws {
    func read<Value>(
      _ name: String, _ expected: String, _ parse: (String) -> Value?
    ) throws -> Value? {
      guard let text = environment[name], !text.isEmpty else { return nil }
      guard let value = parse(text) else {
        throw EnvironmentVariableError(name: name, text: text, expected: expected)
      }
      return value
    }
    seed = try read("FEDSIM_SEED", "a decimal or hexadecimal integer, such as 42 or 0x9f3c21") {
      $0.hasPrefix("0x") ? UInt64($0.dropFirst(2), radix: 16) : UInt64($0)
    }
    runs = try read("FEDSIM_RUNS", "a positive integer") { text in
      Int(text).flatMap { $0 > 0 ? $0 : nil }
    }
    announces = try read("FEDSIM_ANNOUNCE", "0 or 1", Self.flag) ?? false
    shrinks = try read("FEDSIM_SHRINK", "0 or 1", Self.flag) ?? true
    catchesTraps = try read("FEDSIM_TRAPS", "0 or 1", Self.flag) ?? true
    trace = try read("FEDSIM_TRACE", "a path") { $0 }
    if try read("FEDSIM_FRESH", "0 or 1", Self.flag) ?? false {
      fresh = UInt64.random(in: 0..<1 << 53)
    }
    shard =
      try read("FEDSIM_SHARD", "a shard such as 0/4 (the first of four)") { text in
        let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
        guard parts.count == 2, let index = parts[0], let count = parts[1], count > 0,
          0..<count ~= index
        else { return nil }
        return (index, count)
      } ?? (0, 1)
  }

  private static func flag(_ text: String) -> Bool? { ["0": false, "1": true][text] }

  /// Writes the trace of `example` if the user asked for it or the report omits steps. Returns its
  /// path, which is in the temporary folder by default; nil if nothing was written.
  func keepTrace(of example: Counterexample) -> String? {
    let steps = example.result.trace
    guard !steps.isEmpty, trace != nil || FailureReport(example).omitsSteps else { return nil }
    let name = "fedsim-\(example.result.digest).trace"
    let path = trace ?? FileManager.default.temporaryDirectory.appending(path: name).path
    let text = Data(steps.map { "\($0)\n" }.joined().utf8)
    return (try? traceFile(at: path)?.write(contentsOf: text)) == nil ? nil : path
  }

  /// Writes each step at once, for a run that may not come to its end; nil if nobody asked.
  func tape() -> TraceBuffer? {
    guard seed != nil, let file = trace.flatMap(traceFile) else { return nil }
    return TraceBuffer { try? file.write(contentsOf: Data("\($0)\n".utf8)) }
  }

  private func traceFile(at path: String) -> FileHandle? {
    try? Data().write(to: URL(fileURLWithPath: path))
    let file = FileHandle(forWritingAtPath: path)
    if file == nil, trace != nil {
      Self.announce("FEDSIM_TRACE is '\(path)', which cannot be written")
    }
    return file
  }

  /// Says something beside the test's own output.
  static func announce(_ line: String) {
    FileHandle.standardError.write(Data((line + "\n").utf8))
  }
}

struct Stopwatch {
  private let start = SuspendingClock.now

  var elapsed: Duration { start.duration(to: .now) }

  /// The CPU time that the calling thread has used since it started.
  static var threadCPUTime: Duration {
    var time = timespec()
    unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
    return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
  }

  /// Blocks the calling thread for `duration` of real time.
  static func wait(for duration: Duration) {
    let clock = Stopwatch()
    while clock.elapsed < duration { usleep(10_000) }
  }
}

/// Prints the progress of a test to standard error, at most once every ten seconds.
final class CampaignProgress {
  /// The number of the next run to start, from 1, and the number of runs; nil for a fixture or a
  /// single seed.
  var position: (run: Int, total: Int)?
  private let name: String
  private let clock = Stopwatch()
  private var last = Duration.zero

  init(_ name: String) { self.name = name }

  /// Prints `text` if the last line is old enough.
  func wait(_ text: @autoclosure () -> String) {
    let now = clock.elapsed
    guard now - last >= .seconds(10) else { return }
    last = now
    Surroundings.announce("\(name): \(text()); \(now.components.seconds) s since the test began")
  }

  /// Describes the run that comes `offset` runs after `position`, with details if it is slow.
  func describeRun(offset: Int, seed: UInt64, age: Duration, events: Int) -> String {
    let run = position.map { "run \($0.run + offset) of \($0.total)" } ?? "the run"
    guard age >= .seconds(5) else { return position == nil ? "running seed \(seed)" : run }
    return "\(run) (seed \(seed)) has handled \(events) events in \(age.components.seconds) s"
  }
}

/// A variable of the environment that makes no sense.
public struct EnvironmentVariableError: Error, CustomStringConvertible {
  /// The variable.
  public var name: String
  /// The text that it holds.
  public var text: String
  /// The values that it may hold.
  public var expected: String

  public var description: String { "\(name) is '\(text)'; it must be \(expected)" }
}
