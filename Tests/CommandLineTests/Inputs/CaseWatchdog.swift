import Foundation
import Synchronization

/// Prints the seed of a random test case that traps or hangs, since the test itself cannot report
/// it.
final class CaseWatchdog: Sendable {
  private static let seed = Atomic<UInt64>(0)
  private static let began = Atomic<UInt64>(0)
  private let isOver = Atomic<Bool>(false)

  /// Creates a watchdog that treats a case as hanging after `limit` seconds.
  init(limit: UInt64) {
    for number in [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE] {
      signal(number) { number in
        CaseWatchdog.printSeed(" trapped\n")
        signal(number, SIG_DFL)
      }
    }
    Thread.detachNewThread { [self] in
      while !isOver.load(ordering: .relaxed) {
        Thread.sleep(forTimeInterval: 0.5)
        let began = Self.began.load(ordering: .relaxed)
        guard began > 0, Self.now > began + limit * 1_000_000_000 else { continue }
        Self.printSeed(" does not end\n")
        abort()
      }
    }
  }

  deinit { end() }

  func end() { isOver.store(true, ordering: .relaxed) }

  func watch(_ seed: UInt64) {
    Self.seed.store(seed, ordering: .relaxed)
    Self.began.store(Self.now, ordering: .relaxed)
  }

  private static var now: UInt64 { DispatchTime.now().uptimeNanoseconds }

  /// Prints the current seed and `ending` without allocating, as a signal handler requires.
  private static func printSeed(_ ending: StaticString) {
    put("FEDSIM_SEED=")
    let seed = seed.load(ordering: .relaxed)
    var unit: UInt64 = 1
    while seed / unit >= 10 { unit *= 10 }
    while unit > 0 {
      var byte = UInt8(48 + seed / unit % 10)
      _ = unsafe write(STDERR_FILENO, &byte, 1)
      unit /= 10
    }
    put(ending)
  }

  private static func put(_ text: StaticString) {
    _ = unsafe write(STDERR_FILENO, text.utf8Start, text.utf8CodeUnitCount)
  }
}
