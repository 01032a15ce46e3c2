import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// A message between federation agents in a trial.
public struct AgentPayload: SimPayload {
  public var message: AgentMessage
  /// For an acknowledgment, whether a later frame than the next one has arrived.
  var reportsGap: Bool = false
  /// For the answer to a ping, the last revision of the frames that were sent before it.
  var follows: Revision = Revision(0)

  public func combine(into digest: inout RunDigest) {
    digest.combine(message.digestWord)
    digest.combine(UInt64(message.wireBytes))
  }

  public var wireBytes: Int { message.wireBytes }

  public var kindName: String {
    switch message {
    case .stream(let message):
      switch message {
      case .open: "open"
      case .nextPage, .page: "list"
      case .acknowledge: "ack"
      case .ping, .pong: "ping"
      case .opened: "opened"
      case .events: "events"
      case .bookmark: "bookmark"
      case .gone: "gone"
      case .closed: "closed"
      }
    case .write: "write"
    case .written, .unwritten: "written"
    case .rumours: "rumours"
    case .summary, .wanted: "compare"
    case .renewal, .unready, .probe, .probed, .probedHub, .refused, .unreached, .vouch, .vouched,
      .hearsay:
      "health"
    }
  }

  /// The revisions that a message of a watch stream covers, and the number of objects in others.
  public var traceDetail: String {
    switch message {
    case .stream(let message): message.traceDetail
    case .write(let write): "call=\(write.number)"
    case .written(let number): "call=\(number)"
    case .unwritten(let number): "call=\(number) refused"
    case .rumours(let writes): "writes[\(writes.count)]"
    case .summary(let objects): "versions[\(objects.count)]"
    case .wanted(let keys): "wanted[\(keys.count)]"
    case .renewal, .unready: "heartbeat"
    case .probe, .vouch: "probe"
    case .probed, .probedHub, .vouched: "probe answered"
    case .refused, .unreached: "probe refused"
    case .hearsay: "membership"
    }
  }
}

extension FederationMessage {
  fileprivate var traceDetail: String {
    switch self {
    case .open(_, let request):
      if case .watch(let after) = request.start { "watch after=\(after.rawValue)" } else { "list" }
    case .nextPage(_, let index): "request page=\(index)"
    case .page: "page"
    case .acknowledge(_, let revision), .opened(_, let revision): "revision=\(revision.rawValue)"
    case .events(_, let frame): "changes[\(frame.events.count)] revision=\(frame.through.rawValue)"
    case .bookmark(_, let frame): "revision=\(frame.through.rawValue)"
    case .gone(_, let compacted): "compacted=\(compacted.rawValue)"
    case .closed(_, let reason): "\(reason)"
    case .ping: ""
    case .pong: "answered"
    }
  }
}
