import FedsimControllers
import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel

/// Repeats the frames of one watch until the importer has acknowledged them.
///
/// It resends the first frame after a timeout that doubles, or at the third report of a gap. When
/// the importer answers after a timeout, it resends all that are still missing.
struct FrameSender: Sendable {
  let stream: StreamID
  /// The last revision of the latest frame.
  private(set) var sentThrough: Revision = Revision(0)
  /// The time at which `fireTimer` is due; nil while every frame has been acknowledged.
  private(set) var deadline: SimTime?
  private var unacknowledged: ArraySlice<EventFrame> = []
  private var wait: DoublingBackoff
  private var gapReports: Int = 0
  private var hasTimedOut: Bool = false

  init(of stream: StreamID, timeouts: ClosedRange<SimDuration>) {
    (self.stream, wait) = (stream, DoublingBackoff(timeouts))
  }

  mutating func record(_ frame: EventFrame, at now: SimTime) {
    deadline = deadline ?? now + wait.next()
    sentThrough = frame.through
    unacknowledged.append(frame)
  }

  /// Handles an acknowledgment of everything up to `revision`, and returns the frames to resend.
  mutating func acknowledge(through revision: Revision, hasGap: Bool, at now: SimTime)
    -> [EventFrame]
  {
    guard let first = unacknowledged.first else { return [] }
    guard first.through <= revision else {
      guard hasGap else { return [] }
      gapReports += 1
      return gapReports == 3 ? [first] : []
    }
    unacknowledged = unacknowledged.drop { $0.through <= revision }
    wait.reset()
    deadline = unacknowledged.isEmpty ? nil : now + wait.next()
    defer { (gapReports, hasTimedOut) = (0, false) }
    return hasTimedOut ? Array(unacknowledged) : []
  }

  /// Returns the frame to resend.
  mutating func fireTimer(at now: SimTime) -> EventFrame? {
    guard let first = unacknowledged.first else { return nil }
    (deadline, hasTimedOut) = (now + wait.next(), true)
    return first
  }
}
