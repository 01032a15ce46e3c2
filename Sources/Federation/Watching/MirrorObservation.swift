import Controllers
import KeyValue
import SimKernel

/// An event at a mirror, for counters and checkers.
public enum MirrorObservation: Hashable, Sendable {
  /// A watch runs.
  case watching(after: Revision)
  /// A listing begins, because nothing was copied yet, the history was compacted, or an earlier
  /// listing did not finish.
  case listing(ListReason)
  /// A listing is committed: this many objects, this many copies swept.
  case listed(objects: Int, swept: Int, revision: Revision)
  /// A list from before what the copies show was refused (a lagging server).
  case oldListRefused(revision: Revision, floor: Revision)
  /// A source revision had too many operations for one transaction.
  case torn(revision: Revision, operations: Int)
  /// Nothing was heard for `streamDeadAfter`.
  case streamDead
  case streamClosed(CloseReason)
  /// The stream is opened again at the given instant.
  case backingOff(until: SimTime)
  /// Someone else moved the cursor since; the mirror goes on from there.
  case commitRejected

}
