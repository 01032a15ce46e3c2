import Foundation
import Synchronization

/// Whether the user asked to stop.
package struct Interrupt: Sendable {
  /// Called when there is something that can be stopped half-way.
  package var listen: @Sendable () -> Void
  package var isRaised: @Sendable () -> Bool

  /// Raised by Ctrl-C or a request to terminate once it listens; a second one ends the process.
  package static let onSignals = Interrupt(
    listen: {
      if raised.load(ordering: .relaxed) { return }
      for number in [SIGINT, SIGTERM] {
        signal(number) { number in
          raised.store(true, ordering: .relaxed)
          signal(number, SIG_DFL)
        }
      }
    },
    isRaised: { raised.load(ordering: .relaxed) })
}

private let raised = Atomic<Bool>(false)
