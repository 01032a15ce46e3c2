import Foundation
import Synchronization

/// Runs numbered tasks on several threads. The results are in the order of the tasks, and do not
/// depend on the number of threads.
package final class WorkerPool<Value: Sendable>: Sendable {
  private let count: Int
  private let work: @Sendable (Int) throws(SimulatorBug) -> Value
  private let isLast: @Sendable (Int, Value) -> Bool
  private let cancel: @Sendable (Int) -> Void
  private let results: Mutex<[Result<Value, SimulatorBug>?]>
  /// The index of the next task to start.
  private let next = Atomic<Int>(0)
  /// The index from which tasks are cancelled.
  private let end: Atomic<Int>
  private let finished = Atomic<Int>(0)

  /// - Parameters:
  ///   - isLast: whether the value of a task makes all later tasks unnecessary.
  ///   - cancel: called for each task that is cancelled, whether it has started or not.
  package init(
    count: Int, work: @escaping @Sendable (Int) throws(SimulatorBug) -> Value,
    isLast: @escaping @Sendable (Int, Value) -> Bool = { _, _ in false },
    cancel: @escaping @Sendable (Int) -> Void = { _ in }
  ) {
    (self.count, self.work, self.isLast, self.cancel) = (count, work, isLast, cancel)
    results = Mutex(Array(repeating: nil, count: count))
    end = Atomic(count)
  }

  /// Runs the tasks and returns their values. If `observe` stops the work, tasks that have not
  /// started are left out, and their values are nil.
  package func run(
    threads: Int, observe: ProgressObserver
  ) throws(SimulatorBug) -> (values: [Value?], isStopped: Bool) {
    let start = DispatchTime.now()
    let group = startThreads(count: threads)
    var isStopped = false
    repeat {
      let elapsed = Double(DispatchTime.now().uptimeNanoseconds - start.uptimeNanoseconds) / 1e9
      if !observe(progress, elapsed), !isStopped {
        isStopped = true
        cancelTasks(from: 0)
      }
    } while group.wait(timeout: .now() + .milliseconds(50)) == .timedOut
    let wanted = isStopped ? count : end.load(ordering: .acquiring)
    var values: [Value?] = []
    for result in results.withLock({ $0 }).prefix(wanted) { values.append(try result?.get()) }
    return (values, isStopped)
  }

  /// The number of tasks that have ended so far.
  package var progress: ProgressState {
    let done = finished.load(ordering: .relaxed)
    return ProgressState(
      finished: done, total: count, share: Double(done) / Double(max(1, count)), events: 0)
  }

  private func startThreads(count threads: Int) -> DispatchGroup {
    let group = DispatchGroup()
    for number in 0..<min(threads, count) {
      group.enter()
      let thread = Thread {
        self.runPendingTasks()
        group.leave()
      }
      thread.name = "worker \(number)"
      thread.stackSize = 16 << 20
      thread.start()
    }
    return group
  }

  private func runPendingTasks() {
    while true {
      let number = next.wrappingAdd(1, ordering: .relaxed).oldValue
      guard number < end.load(ordering: .acquiring) else { return }
      let result: Result<Value, SimulatorBug>
      let endsWork: Bool
      do throws(SimulatorBug) {
        let value = try work(number)
        (result, endsWork) = (.success(value), isLast(number, value))
      } catch {
        (result, endsWork) = (.failure(error), true)
      }
      results.withLock { $0[number] = result }
      finished.wrappingAdd(1, ordering: .relaxed)
      if endsWork { cancelTasks(from: number + 1) }
    }
  }

  private func cancelTasks(from number: Int) {
    _ = end.min(number, ordering: .acquiringAndReleasing)
    for number in min(number, count)..<count { cancel(number) }
  }
}
