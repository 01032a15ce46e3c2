import Foundation

/// The notice that is printed when the simulator traps on a broken invariant of its own.
package enum CrashNotice {
  private static let text: StaticString = """
    Error: This is a bug in fedsim. Please report it with the scenario, the seeds and the version \
    ('fedsim --version'). To find the seed that crashes, run one at a time with --seed.

    """

  private static let outOfMemory: StaticString = """
    Error: fedsim ran out of memory. Use fewer --jobs, or reduce the scenario's rates, clients, \
    keys or clusters.

    """

  /// Called on a crash. If it occurred in the code under test, prints that and returns true.
  nonisolated(unsafe) package static var reportViolation: () -> Bool = { false }

  /// Writes `text` to standard error without allocating, as a signal handler requires.
  package static func print(_ text: StaticString) {
    _ = unsafe write(STDERR_FILENO, text.utf8Start, text.utf8CodeUnitCount)
  }

  /// Ends the process with the notice and the exit code of a bug, where it would have died of a
  /// signal; leaves the backtrace to Swift when the user asked for one.
  package static func install(in surroundings: ProcessEnvironment) {
    guard surroundings.filled("SWIFT_BACKTRACE") == nil else { return }
    for number in [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT] {
      signal(number) { _ in
        if errno == ENOMEM {
          CrashNotice.print(CrashNotice.outOfMemory)
          _exit(70)
        }
        if unsafe CrashNotice.reportViolation() { _exit(2) }
        CrashNotice.print(CrashNotice.text)
        _exit(70)
      }
    }
  }
}
