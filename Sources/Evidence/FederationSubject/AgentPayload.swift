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
}
