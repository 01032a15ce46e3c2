import FedsimResults
import Foundation
import Synchronization

/// The terminal of this process while it shows a live view: on the alternate screen, without a
/// cursor, and with keys that arrive at once and are not echoed. Every way out restores it.
enum LiveTerminal {
  struct Size: Equatable {
    let columns: Int
    let rows: Int
  }

  /// These switch to the alternate screen, hide the cursor and turn off line wrapping, and back.
  private static let enterSequence: String = "\u{1B}[?1049h\u{1B}[?25l\u{1B}[?7l"
  private static let leaveSequence: StaticString = "\u{1B}[0m\u{1B}[?7h\u{1B}[?25h\u{1B}[?1049l"

  /// The signals that end a process from outside, and those of a crash.
  private static let endingSignals: [Int32] = [
    SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGALRM, SIGUSR1, SIGUSR2, SIGXCPU, SIGXFSZ, SIGVTALRM,
    SIGSYS,
  ]
  private static let crashSignals: [Int32] = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT]

  private static let isEntered: Atomic<Bool> = Atomic(false)
  private static let isAskedToSuspend: Atomic<Bool> = Atomic(false)
  private static let hasBeenContinued: Atomic<Bool> = Atomic(false)
  // These two are written only while no handler that reads them can run.
  nonisolated(unsafe) private static var usualSettings: termios = termios()
  /// The action that follows the handler of each signal, by its number; empty until they are set.
  nonisolated(unsafe) private static var usualActions: [sigaction] = []

  static var hasKeyboard: Bool { isatty(STDIN_FILENO) == 1 }

  /// The size of the window, or 80 by 24 if the terminal does not say.
  static var size: Size {
    let stream = Terminal.stream(STDOUT_FILENO)
    let rows = stream.rows.flatMap { $0 > 0 ? $0 : nil }
    return Size(columns: stream.columns ?? TerminalWidth.standard, rows: rows ?? 24)
  }

  /// Takes over the terminal, at the start and after Ctrl-Z, for which this call waits. Returns
  /// whether it did, so that the screen must be drawn anew.
  static func enterIfNeeded() -> Bool {
    if unsafe usualActions.isEmpty { installHandlers() }
    if isAskedToSuspend.exchange(false, ordering: .relaxed) { suspend() }
    // After SIGSTOP, which cannot be caught, a shell may have changed the settings.
    let wasStopped = hasBeenContinued.exchange(false, ordering: .relaxed)
    guard wasStopped || !isEntered.load(ordering: .acquiring) else { return false }
    if !isEntered.load(ordering: .acquiring) {
      // In the background, this stops the process until the shell has handed the terminal over.
      while tcdrain(STDIN_FILENO) != 0, errno == EINTR {}
      _ = unsafe tcgetattr(STDIN_FILENO, &usualSettings)
      isEntered.store(true, ordering: .releasing)
    }
    var settings = unsafe usualSettings
    settings.c_lflag &= ~tcflag_t(ICANON | ECHO)
    unsafe withUnsafeMutableBytes(of: &settings.c_cc) { controls in
      unsafe controls[Int(VMIN)] = 1
      unsafe controls[Int(VTIME)] = 0
    }
    _ = unsafe tcsetattr(STDIN_FILENO, TCSANOW, &settings)
    _ = Terminal.write(Array(enterSequence.utf8), to: STDOUT_FILENO)
    return true
  }

  /// Restores the terminal. It may be called in a signal handler, and more than once.
  static func leave() {
    guard isEntered.load(ordering: .acquiring) else { return }
    _ = unsafe tcsetattr(STDIN_FILENO, TCSANOW, &usualSettings)
    _ = unsafe write(STDOUT_FILENO, leaveSequence.utf8Start, leaveSequence.utf8CodeUnitCount)
    isEntered.store(false, ordering: .releasing)
  }

  /// Returns the bytes that arrive within `time`; nil if the terminal has been closed.
  static func read(within time: Duration) -> [UInt8]? {
    // The `poll` of macOS does not work on all terminals. Standard input is the first bit of a set.
    var descriptors = fd_set()
    unsafe withUnsafeMutableBytes(of: &descriptors) { unsafe $0[0] = 1 }
    let microseconds = Int(time / .microseconds(1))
    var timeout = timeval(
      tv_sec: microseconds / 1_000_000, tv_usec: suseconds_t(microseconds % 1_000_000))
    guard unsafe select(STDIN_FILENO + 1, &descriptors, nil, nil, &timeout) > 0 else { return [] }
    var bytes = [UInt8](repeating: 0, count: 256)
    let count = unsafe Foundation.read(STDIN_FILENO, &bytes, bytes.count)
    if count < 0, errno == EINTR || errno == EAGAIN { return [] }
    return count > 0 ? Array(bytes.prefix(count)) : nil
  }

  // MARK: Signals

  private static func suspend() {
    leave()
    signal(SIGTSTP, SIG_DFL)
    raise(SIGTSTP)
    listenForJobControl()
  }

  private static func listenForJobControl() {
    signal(SIGTSTP) { _ in LiveTerminal.isAskedToSuspend.store(true, ordering: .relaxed) }
    signal(SIGCONT) { _ in LiveTerminal.hasBeenContinued.store(true, ordering: .relaxed) }
  }

  /// Makes each fatal signal restore the terminal first. A crash then goes to its earlier handler,
  /// which prints the notice, and any other signal gets its default action.
  private static func installHandlers() {
    let fatalSignals = endingSignals + crashSignals
    var actions = Array(repeating: sigaction(), count: Int(fatalSignals.reduce(0, max)) + 1)
    for number in crashSignals { unsafe sigaction(number, nil, &actions[Int(number)]) }
    unsafe usualActions = actions
    let handler: @convention(c) (Int32) -> Void = { number in
      let error = errno
      LiveTerminal.leave()
      if number == SIGINT { _exit(ExitCode.interrupted.rawValue) }
      var usual = unsafe LiveTerminal.usualActions[Int(number)]
      unsafe sigaction(number, &usual, nil)
      raise(number)
      errno = error
    }
    var action = sigaction()
    action.sa_flags = SA_ONSTACK
    #if canImport(Darwin)
      unsafe action.__sigaction_u.__sa_handler = handler
    #else
      unsafe action.__sigaction_handler.sa_handler = handler
    #endif
    for number in fatalSignals { unsafe sigaction(number, &action, nil) }
    listenForJobControl()
  }
}
