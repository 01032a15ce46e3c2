import Foundation
import Synchronization

/// The executor of one simulated node. It runs jobs in the order in which they were enqueued, on
/// the simulator's thread, and only while the node is handling an event.
///
/// Ordinary actors and tasks run on it without naming it. An actor that has a custom executor can
/// return `io.executor.asUnownedSerialExecutor()` from `unownedExecutor`.
public final class AsyncNodeExecutor: SerialExecutor, TaskExecutor, @unchecked Sendable {
  /// Only the thread that is inside `run` accesses the jobs.
  private var jobs: ArraySlice<UnownedJob> = []
  private let usedFromOutside = Atomic<Bool>(false)

  /// The number of jobs in one event after which tasks are assumed to spin forever.
  static let jobLimit: Int = 100_000

  init() { _ = Self.hookIsInstalled }

  /// Whether another thread, or another node, has used this node.
  var wasUsedFromOutside: Bool { usedFromOutside.load(ordering: .relaxed) }

  public func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    if checkAccess() { jobs.append(job) }
  }

  public func checkIsolated() {
    precondition(Self.current === self, "this code is not running on its node's executor")
  }

  /// Returns whether the caller runs as part of this node's event, and remembers if it does not.
  func checkAccess() -> Bool {
    if Self.current === self { return true }
    usedFromOutside.store(true, ordering: .relaxed)
    return false
  }

  /// Runs `body`, then jobs until none is left. Returns false if `jobLimit` was reached first.
  func run(_ body: () -> Void) -> Bool {
    let outer = unsafe pthread_getspecific(Self.key)
    unsafe pthread_setspecific(Self.key, Unmanaged.passUnretained(self).toOpaque())
    defer { unsafe pthread_setspecific(Self.key, outer) }
    body()
    for _ in 0..<Self.jobLimit {
      guard let job = jobs.popFirst() else { return true }
      unsafe job.runSynchronously(
        isolatedTo: asUnownedSerialExecutor(), taskExecutor: asUnownedTaskExecutor())
    }
    return false
  }

  /// The executor that is running on this thread.
  private static var current: AsyncNodeExecutor? {
    guard let pointer = unsafe pthread_getspecific(key) else { return nil }
    return unsafe Unmanaged<AsyncNodeExecutor>.fromOpaque(pointer).takeUnretainedValue()
  }

  private static let key: pthread_key_t = {
    var key = pthread_key_t()
    unsafe pthread_key_create(&key, nil)
    return key
  }()

  // MARK: Unstructured tasks

  private typealias Enqueue = @convention(thin) (UnownedJob) -> Void
  private typealias Hook = @convention(thin) (UnownedJob, Enqueue) -> Void

  nonisolated(unsafe) private static var previousHook: Hook?

  /// Unstructured tasks do not inherit an executor preference, so they would run on the global
  /// thread pool. The Swift runtime has a hook for that pool's jobs. It redirects those that a node
  /// enqueues, and passes on all others. It is missing where the runtime is linked statically.
  private static let hookIsInstalled: Bool = {
    guard let symbol = unsafe dlsym(dlopen(nil, RTLD_LAZY), "swift_task_enqueueGlobal_hook") else {
      return false
    }
    let hook = unsafe symbol.assumingMemoryBound(to: Hook?.self)
    unsafe previousHook = hook.pointee
    unsafe hook.pointee = { job, enqueue in
      if let executor = AsyncNodeExecutor.current {
        executor.jobs.append(job)
      } else if let previous = unsafe AsyncNodeExecutor.previousHook {
        previous(job, enqueue)
      } else {
        enqueue(job)
      }
    }
    return true
  }()
}
