import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// An event at a mirror, for counters and checkers.
public enum MirrorObservation: Equatable, Sendable {
  /// A watch is established, and delivers the changes after this revision.
  case watching(after: Revision)
  /// A listing begins, because nothing was copied yet, the history was compacted, or an earlier
  /// listing did not finish.
  case listing(ListReason)
  /// A list is committed: `objects` were listed, and `swept` copies missing from it were deleted.
  case listed(objects: Int, swept: Int, revision: Revision)
  /// A list from a lagging server was rejected, because it is older than the local copies
  /// (`floor`).
  case oldListRefused(revision: Revision, floor: Revision)
  /// A source revision had too many operations for one transaction.
  case torn(revision: Revision, operations: Int)
  /// The watch stream timed out: nothing was received for `streamDeadAfter`.
  case streamDead
  case streamClosed(CloseReason)
  /// The stream is opened again at the given instant.
  case backingOff(until: SimTime)
  /// The mirror's transaction failed because another writer changed its replication cursor; the
  /// mirror continues from the stored cursor.
  case commitRejected
  /// The mirror's process has exited with an error.
  case exited
  /// A write of the make-mirror that runs beside this source has failed. The cluster of this
  /// observation is the destination.
  case remoteWriteFailed

}
