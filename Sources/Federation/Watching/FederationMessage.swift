import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// One attempt of an importer to read from an origin. The host delivers the messages of a stream in
/// order, and both ends ignore those of an earlier stream.
public struct StreamID: Equatable, Comparable, Sendable {
  /// Restarts of the importer's mirror, then attempts since the restart.
  public var rawValue: UInt64

  public init(epoch: UInt32, attempt: UInt32) { rawValue = UInt64(epoch) << 32 | UInt64(attempt) }

  public static func < (a: StreamID, b: StreamID) -> Bool { a.rawValue < b.rawValue }
}

/// The request with which an importer opens a stream.
public struct OpenRequest: Equatable, Sendable {
  public enum Start: Equatable, Sendable {
    /// The first page of everything.
    case list
    /// The first page of everything, once something is newer than this revision.
    case news(since: Revision)
    /// All changes after this revision.
    case watch(after: Revision)
  }
  public var start: Start
  var isForList: Bool { if case .watch = start { false } else { true } }
  /// Whether it needs a connection of its own, or goes over the one there is.
  public var isNewConnection: Bool

  public init(start: Start, isNewConnection: Bool) {
    self.start = start
    self.isNewConnection = isNewConnection
  }
}

/// A stretch of an origin's history: all its own changes in (`after`, `through`], in order. The
/// frames of a stream join without gap or overlap.
public struct EventFrame: Equatable, Sendable {
  public var after: Revision
  public var through: Revision
  /// The instant at which the serving member had applied nothing beyond `through`; nil if it had.
  public var asOf: SimTime?
  /// Empty in a bookmark.
  public var events: [WatchEvent]
  /// In some bookmarks, what all copies come to that the importer should have by now
  /// (`WatchView.digest`).
  public var digest: UInt64?
}

/// The reason why a stream ended.
public enum CloseReason: Hashable, Sendable {
  /// The path or the process turned it away (connection refused).
  case refused
  /// The server knows no such stream: it restarted, or forgot a silent importer.
  case unknownStream
  /// The server's limit on the life of a watch.
  case expired
}

/// A message between an importer and an origin.
public enum FederationMessage: Equatable, Sendable {
  // From the importer.
  case open(StreamID, OpenRequest)
  /// The page of this index of the list under way.
  case nextPage(StreamID, index: Int)
  /// The importer has room for the frames after this revision, as in HTTP/2's flow control.
  case acknowledge(StreamID, through: Revision)
  case ping(StreamID)

  // From the origin.
  /// The watch runs; the store it reads from is at `revision`.
  case opened(StreamID, at: Revision)
  case events(StreamID, EventFrame)
  /// Nothing more happened up to the frame's end.
  case bookmark(StreamID, EventFrame)
  case page(StreamID, ListPage)
  /// The history asked for was compacted: list, then watch.
  case gone(StreamID, compacted: Revision)
  case pong(StreamID)
  case closed(StreamID, CloseReason)

  /// Creates the message that carries `frame`.
  package init(_ frame: EventFrame, of stream: StreamID) {
    self = frame.events.isEmpty ? .bookmark(stream, frame) : .events(stream, frame)
  }

  /// The frame that it carries, if any.
  package var frame: EventFrame? {
    switch self {
    case .events(_, let frame), .bookmark(_, let frame): frame
    default: nil
    }
  }

  /// The stream it belongs to.
  public var stream: StreamID {
    switch self {
    case .open(let stream, _), .nextPage(let stream, _), .acknowledge(let stream, _),
      .ping(let stream), .opened(let stream, _), .events(let stream, _),
      .bookmark(let stream, _), .page(let stream, _), .gone(let stream, _), .pong(let stream),
      .closed(let stream, _):
      stream
    }
  }

  /// True for what a `WatchServer` is to be handed, false for what a `PeerMirror` is.
  public var isForServer: Bool {
    switch self {
    case .open, .nextPage, .acknowledge, .ping: true
    case .opened, .events, .bookmark, .page, .gone, .pong, .closed: false
    }
  }
}
