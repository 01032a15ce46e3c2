/// A runtime trap, such as an index out of range, a forced unwrap of nil or a failed precondition.
struct Trap: Sendable {
  /// The runtime's last line on standard error, or else a description of the signal.
  var message: String
  var isStackOverflow: Bool
  /// Whether the thread did not trap, but was stopped because it made no progress.
  var isHang: Bool = false
}

/// The error for a run that was abandoned because it exceeded its time limit.
struct RunTimeout: Error {
  /// Whether its thread is still running or blocked.
  var isStuck: Bool
}

#if canImport(Glibc)
  import Glibc

  /// Runs code that may trap on a thread of its own. A trap parks that thread forever, with any
  /// locks and memory that it holds, instead of ending the process.
  enum TrapGuard {
    /// The number of threads in this process that have trapped or were abandoned.
    static var parked: Int {
      var count: Int32 = 0
      unsafe sem_getvalue(parkings, &count)
      return Int(count)
    }

    /// Whether `run` uses a thread of its own and catches traps.
    static let isSupported = true

    nonisolated(unsafe) private static let parkings = unsafe GuardedThreadJob.semaphore()

    /// Runs `work`, and returns its trap; nil if it finished. `isQuiet` hides its standard error.
    /// Both other closures are called every second. `isHanging` receives the thread's CPU time, and
    /// returns true to park the thread. `shouldWaitForWorker` returns false to abandon the work.
    /// Once `most` threads are parked, `work` runs on the calling thread, where a trap ends the
    /// process.
    static func run(
      isQuiet: Bool, most: Int = 600, isHanging: (Duration) -> Bool = { _ in false },
      _ work: @escaping () -> Void, shouldWaitForWorker: () -> Bool
    ) throws(RunTimeout) -> Trap? {
      installSignalHandlers()
      let job = unsafe GuardedThreadJob(work, log: isQuiet ? tmpfile() : nil)
      guard parked < most, let thread = startThread(job) else {
        work()
        return job.finishAndTakeTrap()
      }
      defer { pthread_detach(thread) }
      while !job.hasEnded(within: 1_000) {
        if let time = cpuTime(of: thread), isHanging(time), interrupt(job, on: thread) { break }
        if shouldWaitForWorker() { continue }
        unsafe sem_post(parkings)
        throw RunTimeout(isStuck: true)
      }
      let trap = job.finishAndTakeTrap()
      if trap != nil { unsafe sem_post(parkings) }
      return trap
    }

    /// Parks the thread of `job`, and returns whether the job has ended. The thread ignores the
    /// signal while it may hold a lock of the C library, so this may take several attempts.
    private static func interrupt(_ job: GuardedThreadJob, on thread: pthread_t) -> Bool {
      job.setInterrupted(true)
      defer { job.setInterrupted(false) }
      return (0..<200).contains { _ in
        pthread_kill(thread, SIGURG)
        return job.hasEnded(within: 5)
      }
    }

    private static func cpuTime(of thread: pthread_t) -> Duration? {
      var (clock, time) = (clockid_t(), timespec())
      guard unsafe pthread_getcpuclockid(thread, &clock) == 0,
        unsafe clock_gettime(clock, &time) == 0
      else { return nil }
      return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }

    private static func startThread(_ job: GuardedThreadJob) -> pthread_t? {
      var thread = pthread_t()
      let attributes = UnsafeMutablePointer<pthread_attr_t>.allocate(capacity: 1)
      unsafe pthread_attr_init(attributes)
      defer {
        unsafe pthread_attr_destroy(attributes)
        unsafe attributes.deallocate()
      }
      unsafe pthread_attr_setguardsize(attributes, 2 * GuardedThreadJob.reserve)
      unsafe pthread_attr_getstacksize(attributes, &job.stackSize)
      let reference = unsafe Unmanaged.passRetained(job)
      let error = unsafe pthread_create(
        &thread, attributes,
        { argument in
          guard let argument = unsafe argument else { return nil }
          let job = unsafe Unmanaged<GuardedThreadJob>.fromOpaque(argument).takeRetainedValue()
          withExtendedLifetime(job) { job.run() }
          return nil
        }, reference.toOpaque())
      if error != 0 { unsafe reference.release() }
      return error == 0 ? thread : nil
    }

    /// Installs the signal handlers once. Signals on other threads go to the previous handlers.
    private static func installSignalHandlers() {
      _ = installed
    }

    private static let signals = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT, SIGURG]

    /// The previous handler of each signal, indexed by signal number.
    nonisolated(unsafe) private static let previousHandlers = {
      let previousHandlers = UnsafeMutablePointer<sigaction>.allocate(capacity: 32)
      unsafe previousHandlers.initialize(repeating: sigaction(), count: 32)
      return unsafe previousHandlers
    }()

    private static let installed: Void = {
      _ = unsafe (GuardedThreadJob.key, previousHandlers, allocator)
      for signal in signals {
        var action = sigaction()
        unsafe action.__sigaction_handler.sa_sigaction = {
          unsafe TrapGuard.handleSignal($0, $1, $2)
        }
        // After a stack overflow, the handler needs a separate stack.
        action.sa_flags = Int32(SA_ONSTACK | SA_SIGINFO | SA_RESTART)
        unsafe sigaction(signal, &action, previousHandlers + Int(signal))
      }
    }()

    /// Parks a guarded thread that received `signal`. It must not allocate.
    private static func handleSignal(
      _ signal: Int32, _ info: UnsafeMutablePointer<siginfo_t>?, _ context: UnsafeMutableRawPointer?
    ) {
      if let exitState = unsafe pthread_getspecific(GuardedThreadJob.key)?.assumingMemoryBound(
        to: GuardedThreadJob.ExitState.self)
      {
        if signal == SIGURG, unsafe !exitState.pointee.isInterrupted || isInAllocator(context) {
          return
        }
        let address = unsafe Int(bitPattern: info?.pointee._sifields._sigfault.si_addr)
        if signal == SIGSEGV, unsafe exitState.pointee.stack.contains(address) {
          unsafe exitState.pointee.isStackOverflow = true
          let page = unsafe UnsafeMutableRawPointer(bitPattern: address & -Int(getpagesize()))
          if unsafe mprotect(page, 1, PROT_READ | PROT_WRITE) == 0,
            unsafe singleStepsInAllocator(context)
          {
            return
          }
        }
        if signal == SIGTRAP, unsafe exitState.pointee.isStackOverflow,
          unsafe singleStepsInAllocator(context)
        {
          return
        }
        unsafe exitState.pointee.signal = signal
        unsafe sem_post(exitState.pointee.semaphore)
        while true { pause() }
      }
      if signal == SIGURG { return }
      // Once this returns, the instruction traps again.
      unsafe sigaction(signal, previousHandlers + Int(signal), nil)
      if signal == SIGABRT { raise(signal) }
    }

    /// Enables single-stepping and returns true if the thread is inside the allocator's library. A
    /// stack usually overflows in `malloc`, whose lock other threads need, so the thread continues
    /// one instruction and one SIGTRAP at a time until it has left that library.
    private static func singleStepsInAllocator(_ context: UnsafeMutableRawPointer?) -> Bool {
      // The word offset of EFLAGS in `ucontext_t`, and the trap flag.
      let (flags, step) = (22, 0x100)
      guard unsafe isInAllocator(context) else { return false }
      unsafe context?.assumingMemoryBound(to: Int.self)[flags] |= step
      return true
    }

    /// Whether the interrupted thread is inside the allocator's library; false if that is unknown.
    private static func isInAllocator(_ context: UnsafeMutableRawPointer?) -> Bool {
      #if arch(x86_64)
        // RIP is word 21 of `ucontext_t`.
        guard let words = unsafe context?.assumingMemoryBound(to: Int.self) else { return false }
        return libraryBaseAddress(at: unsafe words[21]) == allocator
      #else
        return false
      #endif
    }

    private static let allocator = libraryBaseAddress(
      at: unsafe Int(bitPattern: dlsym(nil, "malloc")))

    private static func libraryBaseAddress(at address: Int) -> Int {
      var info = (0, 0, 0, 0)
      _ = unsafe dladdr(address, &info)
      return info.1
    }
  }

  /// A closure that runs on its own thread.
  @safe private final class GuardedThreadJob {
    @safe struct ExitState {
      var semaphore: UnsafeMutablePointer<sem_t>
      var signal: Int32 = 0
      /// The addresses of the stack and of the reserve below it.
      var stack = 0..<0
      var isStackOverflow = false
      /// Whether SIGURG parks the thread.
      var isInterrupted = false
    }

    /// The number of bytes by which a stack may overflow.
    static var reserve: Int { 1 << 17 }

    static func semaphore() -> UnsafeMutablePointer<sem_t> {
      let semaphore = UnsafeMutablePointer<sem_t>.allocate(capacity: 1)
      unsafe sem_init(semaphore, 0, 0)
      return unsafe semaphore
    }

    /// The key of the thread-local pointer to the job's `ExitState`.
    static let key = {
      var key = pthread_key_t()
      unsafe pthread_key_create(&key, nil)
      return key
    }()

    var stackSize = 0
    private let work: () -> Void
    private let exitState: UnsafeMutablePointer<ExitState>
    private let log: UnsafeMutablePointer<FILE>?

    init(_ work: @escaping () -> Void, log: UnsafeMutablePointer<FILE>?) {
      self.work = work
      unsafe self.log = unsafe log
      unsafe exitState = UnsafeMutablePointer<ExitState>.allocate(capacity: 1)
      unsafe exitState.initialize(to: ExitState(semaphore: Self.semaphore()))
    }

    func run() {
      let size = 1 << 16
      let stack = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
      var spare = (start: Int(bitPattern: stack), flags: 0, size: size)
      _ = unsafe setSignalStack(&spare, nil)
      let top = unsafe withUnsafePointer(to: &spare) { Int(bitPattern: $0) }
      unsafe exitState.pointee.stack = top - stackSize - Self.reserve..<top
      // Unsharing the file table redirects standard error for this thread only.
      if let log = unsafe log, Self.unshareFileTable() { unsafe dup2(fileno(log), 2) }
      unsafe pthread_setspecific(Self.key, exitState)
      work()
      pthread_setspecific(Self.key, nil)
      spare.flags = Int(SS_DISABLE)
      _ = unsafe setSignalStack(&spare, nil)
      unsafe stack.deallocate()
      unsafe sem_post(exitState.pointee.semaphore)
    }

    /// Gives this thread its own copy of the file table, and returns whether that succeeded.
    ///
    /// Docker's default seccomp profile denies `unshare`. It allows `close_range`, which can
    /// unshare the table from Linux 5.9 on, and closes nothing if no descriptor is in its range.
    private static func unshareFileTable() -> Bool {
      let closeRange = 436  // SYS_close_range
      let closeRangeUnshare = 2  // CLOSE_RANGE_UNSHARE
      let cloneFiles: Int32 = 0x400  // CLONE_FILES
      let unused = Int(Int32.max)
      if systemCall(closeRange, unused, unused, closeRangeUnshare) == 0 { return true }
      return unshare(cloneFiles) == 0
    }

    func setInterrupted(_ flag: Bool) { unsafe exitState.pointee.isInterrupted = flag }

    /// Waits up to `milliseconds`, and returns whether the job has finished or trapped.
    func hasEnded(within milliseconds: Int) -> Bool {
      var time = timespec()
      unsafe clock_gettime(CLOCK_REALTIME, &time)
      let nanoseconds = time.tv_nsec + milliseconds * 1_000_000
      time.tv_sec += nanoseconds / 1_000_000_000
      time.tv_nsec = nanoseconds % 1_000_000_000
      while unsafe sem_timedwait(exitState.pointee.semaphore, &time) != 0 {
        if errno != EINTR { return false }
      }
      return true
    }

    /// Releases the resources of a job that has ended, and returns its trap, if any.
    func finishAndTakeTrap() -> Trap? {
      let signal = unsafe exitState.pointee.signal
      let text = unsafe log.map { unsafe Self.lastLine(of: $0) } ?? ""
      if let log = unsafe log { unsafe fclose(log) }
      // A parked thread still refers to its `ExitState`, so that must not be freed.
      guard signal == 0 else {
        if signal == SIGURG {
          return Trap(
            message: "a handler or task does not stop. Simulated time advances only when all tasks "
              + "wait, so a loop that polls must sleep on io.clock. Raise eventTimeLimit if the "
              + "work is only slow.", isStackOverflow: false, isHang: true)
        }
        if unsafe exitState.pointee.isStackOverflow {
          return Trap(
            message: "stack overflow, possibly from infinite recursion", isStackOverflow: true)
        }
        return Trap(
          message: text.isEmpty ? Self.likelyCause(of: signal) : text, isStackOverflow: false)
      }
      unsafe sem_destroy(exitState.pointee.semaphore)
      unsafe exitState.pointee.semaphore.deallocate()
      unsafe exitState.deallocate()
      return nil
    }

    #if DEBUG
      private static let debugBuildHint = ""
    #else
      private static let debugBuildHint = "; a debug build gives details"
    #endif

    private static func likelyCause(of signal: Int32) -> String {
      switch signal {
      case SIGILL, SIGTRAP:
        "a failed precondition, bounds check, force unwrap or arithmetic check (signal \(signal))"
          + debugBuildHint
      case SIGABRT: "a call to abort (signal \(signal))"
      case SIGFPE: "a division by zero (signal \(signal))"
      default: "an invalid memory access (signal \(signal))"
      }
    }

    private static func lastLine(of file: UnsafeMutablePointer<FILE>) -> String {
      let size = unsafe lseek(fileno(file), 0, SEEK_END)
      var bytes = [UInt8](repeating: 0, count: min(max(0, size), 4_096))
      let count = unsafe pread(fileno(file), &bytes, bytes.count, size - bytes.count)
      let lines = String(decoding: bytes.prefix(max(0, count)), as: UTF8.self).split(
        separator: "\n")
      return lines.last.map(String.init) ?? ""
    }
  }

  // Functions that the Glibc module omits, or whose types can conflict with those of Dispatch.
  @_silgen_name("sigaltstack")
  private func setSignalStack(_ new: UnsafeRawPointer, _ old: UnsafeRawPointer?) -> Int32
  @_silgen_name("unshare") private func unshare(_ flags: Int32) -> Int32
  @_silgen_name("syscall")
  private func systemCall(_ number: Int, _ first: Int, _ second: Int, _ third: Int) -> Int
  @_silgen_name("dladdr") private func dladdr(_ address: Int, _ info: UnsafeMutableRawPointer)
    -> Int32
#else
  /// The fallback for platforms without Glibc, where a trap ends the process.
  enum TrapGuard {
    static let parked = 0
    static let isSupported = false

    static func run(
      isQuiet: Bool, isHanging: (Duration) -> Bool = { _ in false }, _ work: @escaping () -> Void,
      shouldWaitForWorker: () -> Bool
    ) throws(RunTimeout) -> Trap? {
      work()
      return nil
    }
  }
#endif

extension TrapGuard {
  /// Whether few enough threads are parked to allow optional reruns.
  static var hasSpareThreads: Bool { parked < 500 }
}
