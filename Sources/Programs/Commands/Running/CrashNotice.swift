import Foundation

/// The notice that is printed when the simulator traps on a broken invariant of its own.
package enum CrashNotice {
  private static let text: StaticString = """
    Error: This is a bug in fedsim. Please report it with the scenario, the seeds and the version \
    ('fedsim --version'). To find the seed that crashes, run one at a time with --seed.

    """

  private static let trap: StaticString = """
    CRASH: the code under test hit a fatal runtime error, which ends the process.

    """

  private static let outOfMemory: StaticString = """
    Error: fedsim ran out of memory. Use fewer --jobs, or reduce the scenario's rates, clients, \
    keys or clusters.

    """

  private static func say(_ text: StaticString) {
    _ = unsafe write(STDERR_FILENO, text.utf8Start, text.utf8CodeUnitCount)
  }

  /// Ends the process with the notice and the exit code of a bug, where it would have died of a
  /// signal; leaves the backtrace to Swift when the user asked for one.
  package static func install(in surroundings: ProcessEnvironment) {
    guard surroundings.filled("SWIFT_BACKTRACE") == nil else { return }
    // A handler must not be the first to ask: what is made then takes memory.
    _ = CrashSeeds.areUnderTest
    for number in [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT] {
      signal(number) { _ in
        if errno == ENOMEM {
          CrashNotice.say(CrashNotice.outOfMemory)
          _exit(70)
        }
        // In a trial it is a finding like any other.
        let isTried = CrashSeeds.areUnderTest
        CrashNotice.say(isTried ? CrashNotice.trap : CrashNotice.text)
        CrashSeeds.tell()
        _exit(isTried ? 2 : 70)
      }
    }
  }
}
