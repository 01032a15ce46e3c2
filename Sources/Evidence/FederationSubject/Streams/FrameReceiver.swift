import FedsimControllers
import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel

/// The importer's end of one stream. It repeats the latest request until that is answered, and
/// keeps the frames that arrive before an earlier one.
struct FrameReceiver: Sendable {
  let stream: StreamID
  /// The revision that the importer has last acknowledged.
  var acknowledged: Revision = Revision(0)
  /// The request that has no answer yet, and the time at which it is repeated.
  var request: (message: FederationMessage, deadline: SimTime)?
  private var wait: DoublingBackoff
  /// The frames after a gap, in order.
  private var early: [EventFrame] = []

  init(of stream: StreamID, timeouts: ClosedRange<SimDuration>) {
    (self.stream, wait) = (stream, DoublingBackoff(timeouts))
  }

  var hasGap: Bool { !early.isEmpty }

  mutating func record(request message: FederationMessage, at now: SimTime) {
    wait.reset()
    request = (message, now + wait.next())
  }

  /// Returns the request to repeat.
  mutating func fireTimer(at now: SimTime) -> FederationMessage? {
    guard let message = request?.message else { return nil }
    request = (message, now + wait.next())
    return message
  }

  mutating func keep(early frame: EventFrame) {
    guard !early.contains(frame) else { return }
    let place = early.firstIndex { ($0.after, $0.through) > (frame.after, frame.through) }
    early.insert(frame, at: place ?? early.count)
  }

  /// Returns `frame` joined with the changes that have waited for it, up to `limit` events, because
  /// a reader gets them all at once.
  mutating func joiningKeptFrames(to frame: EventFrame, limit: Int) -> EventFrame {
    var joined = frame
    while let next = early.first, next.after == joined.through, !next.events.isEmpty,
      !joined.events.isEmpty, joined.events.count + next.events.count <= limit
    {
      (joined.through, joined.asOf) = (next.through, next.asOf ?? joined.asOf)
      joined.events += early.removeFirst().events
    }
    return joined
  }

  /// Removes and returns the first frame that was kept, if it follows the revision `received`.
  mutating func takeFrame(following received: Revision) -> EventFrame? {
    guard let first = early.first, first.after <= received else { return nil }
    return early.removeFirst()
  }
}
