/// The progress of a batch of tasks.
package struct ProgressState: Sendable, Hashable {
  /// The number of tasks that have ended.
  package var finished: Int
  package var total: Int
  /// The completed fraction of the work, from 0 to 1.
  package var share: Double
  /// The number of events that simulations have processed.
  package var events: UInt64

  package init(finished: Int, total: Int, share: Double, events: UInt64) {
    (self.finished, self.total, self.share, self.events) = (finished, total, share, events)
  }
}

/// Receives the progress and the elapsed seconds about every 50 ms, on the thread that started the
/// work. Returns false to stop the work.
package typealias ProgressObserver = (ProgressState, _ elapsed: Double) -> Bool
