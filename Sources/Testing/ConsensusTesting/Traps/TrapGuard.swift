/// A piece of code that trapped: an index out of range, a forced unwrap, a precondition.
struct Trap: Sendable {
  /// The last line that the runtime said of it, or else what its signal means.
  var message: String
  var isStackOverflow: Bool
}

/// Work that was given up, for its time was over.
struct Overdue: Error {
  /// Whether it still goes on, or waits for something.
  var isStuck: Bool
}

#if canImport(Glibc)
  import Glibc

  /// Runs work that may trap. A trap ends a process; here the work has a thread of its own, and
  /// that thread alone stops, for good, with whatever it holds.
  enum TrapGuard {
    /// The threads of this process that have stopped for good, or were given up.
    static var parked: Int {
      var count: Int32 = 0
      unsafe sem_getvalue(parkings, &count)
      return Int(count)
    }

    nonisolated(unsafe) private static let parkings = unsafe Job.semaphore()

    /// Returns nil when `work` has come to its end, else how it trapped. What it says on stderr is
    /// kept from the terminal if it `isQuiet`. `goesOn` is asked every second whether to wait
    /// longer. Once `most` threads are parked, work gets none, and a trap ends the process.
    static func run(
      isQuiet: Bool, most: Int = 600, _ work: @escaping () -> Void, goesOn: () -> Bool
    ) throws(Overdue) -> Trap? {
      install()
      let job = unsafe Job(work, log: isQuiet ? tmpfile() : nil)
      guard parked < most, start(job) else {
        work()
        return job.close()
      }
      while !job.hasEnded(within: 1) {
        if goesOn() { continue }
        unsafe sem_post(parkings)
        throw Overdue(isStuck: true)
      }
      let trap = job.close()
      if trap != nil { unsafe sem_post(parkings) }
      return trap
    }

    private static func start(_ job: Job) -> Bool {
      var thread = pthread_t()
      let attributes = UnsafeMutablePointer<pthread_attr_t>.allocate(capacity: 1)
      unsafe pthread_attr_init(attributes)
      defer {
        unsafe pthread_attr_destroy(attributes)
        unsafe attributes.deallocate()
      }
      unsafe pthread_attr_setguardsize(attributes, 2 * Job.reserve)
      unsafe pthread_attr_getstacksize(attributes, &job.stackSize)
      let reference = unsafe Unmanaged.passRetained(job)
      let error = unsafe pthread_create(
        &thread, attributes,
        { argument in
          guard let argument = unsafe argument else { return nil }
          let job = unsafe Unmanaged<Job>.fromOpaque(argument).takeRetainedValue()
          withExtendedLifetime(job) { job.run() }
          return nil
        }, reference.toOpaque())
      if error == 0 { pthread_detach(thread) } else { unsafe reference.release() }
      return error == 0
    }

    /// Handles the signals of traps. Those of threads that are not ours go where they went before.
    private static func install() {
      _ = installed
    }

    private static let signals = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT]

    /// What handled each signal before, by its number.
    nonisolated(unsafe) private static let former = {
      let former = UnsafeMutablePointer<sigaction>.allocate(capacity: 32)
      unsafe former.initialize(repeating: sigaction(), count: 32)
      return unsafe former
    }()

    private static let installed: Void = {
      _ = unsafe (Job.key, former, allocator)
      for signal in signals {
        var action = sigaction()
        unsafe action.__sigaction_handler.sa_sigaction = { unsafe TrapGuard.handle($0, $1, $2) }
        // A stack that has run over takes no further call.
        action.sa_flags = Int32(SA_ONSTACK | SA_SIGINFO)
        unsafe sigaction(signal, &action, former + Int(signal))
      }
    }()

    /// Nothing here allocates.
    private static func handle(
      _ signal: Int32, _ info: UnsafeMutablePointer<siginfo_t>?, _ context: UnsafeMutableRawPointer?
    ) {
      if let ending = unsafe pthread_getspecific(Job.key)?.assumingMemoryBound(to: Job.Ending.self)
      {
        let address = unsafe Int(bitPattern: info?.pointee._sifields._sigfault.si_addr)
        if signal == SIGSEGV, unsafe ending.pointee.stack.contains(address) {
          unsafe ending.pointee.isStackOverflow = true
          let page = unsafe UnsafeMutableRawPointer(bitPattern: address & -Int(getpagesize()))
          if unsafe mprotect(page, 1, PROT_READ | PROT_WRITE) == 0, unsafe stepsOn(context) {
            return
          }
        }
        if signal == SIGTRAP, unsafe ending.pointee.isStackOverflow, unsafe stepsOn(context) {
          return
        }
        unsafe ending.pointee.signal = signal
        unsafe sem_post(ending.pointee.semaphore)
        while true { pause() }
      }
      // Once this returns, the instruction traps again.
      unsafe sigaction(signal, former + Int(signal), nil)
      if signal == SIGABRT { raise(signal) }
    }

    /// A stack mostly runs over within `malloc`, whose lock other threads need. There the thread
    /// goes on by single instructions, each followed by SIGTRAP, until it has left that library.
    private static func stepsOn(_ context: UnsafeMutableRawPointer?) -> Bool {
      #if arch(x86_64)
        // Words of `ucontext_t`, and the flag for single steps.
        let (instruction, flags, step) = (21, 22, 0x100)
        guard let words = unsafe context?.assumingMemoryBound(to: Int.self),
          library(at: unsafe words[instruction]) == allocator
        else { return false }
        unsafe words[flags] |= step
        return true
      #else
        return false
      #endif
    }

    private static let allocator = library(at: unsafe Int(bitPattern: dlsym(nil, "malloc")))

    private static func library(at address: Int) -> Int {
      var info = (0, 0, 0, 0)
      _ = unsafe dladdr(address, &info)
      return info.1
    }
  }

  /// Work on a thread of its own.
  @safe private final class Job {
    @safe struct Ending {
      var semaphore: UnsafeMutablePointer<sem_t>
      var signal: Int32 = 0
      /// The addresses of the stack and of the reserve below it.
      var stack = 0..<0
      var isStackOverflow = false
    }

    /// Bytes by which a stack may run over.
    static var reserve: Int { 1 << 17 }

    static func semaphore() -> UnsafeMutablePointer<sem_t> {
      let semaphore = UnsafeMutablePointer<sem_t>.allocate(capacity: 1)
      unsafe sem_init(semaphore, 0, 0)
      return unsafe semaphore
    }

    /// Under it a thread finds the ending of its job.
    static let key = {
      var key = pthread_key_t()
      unsafe pthread_key_create(&key, nil)
      return key
    }()

    var stackSize = 0
    private let work: () -> Void
    private let ending: UnsafeMutablePointer<Ending>
    private let log: UnsafeMutablePointer<FILE>?

    init(_ work: @escaping () -> Void, log: UnsafeMutablePointer<FILE>?) {
      self.work = work
      unsafe self.log = unsafe log
      unsafe ending = UnsafeMutablePointer<Ending>.allocate(capacity: 1)
      unsafe ending.initialize(to: Ending(semaphore: Self.semaphore()))
    }

    func run() {
      let size = 1 << 16
      let stack = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
      var spare = (start: Int(bitPattern: stack), flags: 0, size: size)
      _ = unsafe setSignalStack(&spare, nil)
      let top = unsafe withUnsafePointer(to: &spare) { Int(bitPattern: $0) }
      unsafe ending.pointee.stack = top - stackSize - Self.reserve..<top
      // With a table of its own the thread alone writes to another place.
      if let log = unsafe log, unshare(Self.files) == 0 { unsafe dup2(fileno(log), 2) }
      unsafe pthread_setspecific(Self.key, ending)
      work()
      pthread_setspecific(Self.key, nil)
      spare.flags = Int(SS_DISABLE)
      _ = unsafe setSignalStack(&spare, nil)
      unsafe stack.deallocate()
      unsafe sem_post(ending.pointee.semaphore)
    }

    /// `CLONE_FILES` of sched.h.
    private static let files: Int32 = 0x400

    /// Waits so many seconds at most.
    func hasEnded(within seconds: Int) -> Bool {
      var time = timespec()
      unsafe clock_gettime(CLOCK_REALTIME, &time)
      time.tv_sec += seconds
      while unsafe sem_timedwait(ending.pointee.semaphore, &time) != 0 {
        if errno != EINTR { return false }
      }
      return true
    }

    func close() -> Trap? {
      let signal = unsafe ending.pointee.signal
      let text = unsafe log.map { unsafe Self.lastLine(of: $0) } ?? ""
      if let log = unsafe log { unsafe fclose(log) }
      // A thread that trapped keeps what it has.
      guard signal == 0 else {
        if unsafe ending.pointee.isStackOverflow {
          return Trap(
            message: "stack overflow, possibly from infinite recursion", isStackOverflow: true)
        }
        return Trap(message: text.isEmpty ? Self.meaning(of: signal) : text, isStackOverflow: false)
      }
      unsafe sem_destroy(ending.pointee.semaphore)
      unsafe ending.pointee.semaphore.deallocate()
      unsafe ending.deallocate()
      return nil
    }

    private static func meaning(of signal: Int32) -> String {
      switch signal {
      case SIGILL, SIGTRAP:
        "a failed precondition, bounds check, force unwrap or arithmetic check (signal \(signal)); "
          + "a debug build gives details"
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

  // Calls that the module of glibc leaves out, or whose types Dispatch may claim as its own.
  @_silgen_name("sigaltstack")
  private func setSignalStack(_ new: UnsafeRawPointer, _ old: UnsafeRawPointer?) -> Int32
  @_silgen_name("unshare") private func unshare(_ flags: Int32) -> Int32
  @_silgen_name("dladdr") private func dladdr(_ address: Int, _ info: UnsafeMutableRawPointer)
    -> Int32
#else
  /// Runs work that may trap, and ends with it here.
  enum TrapGuard {
    static let parked = 0

    static func run(
      isQuiet: Bool, _ work: @escaping () -> Void, goesOn: () -> Bool
    ) throws(Overdue) -> Trap? {
      work()
      return nil
    }
  }
#endif

extension TrapGuard {
  /// Whether there are threads to spare for runs that a report can do without.
  static var hasRoom: Bool { parked < 500 }
}
