/// The kind of an event; at one instant lower classes happen first.
///
/// A fault struck at an instant acts before a disk completes, a disk before a message arrives, a
/// message before a timer fires, and all of them before clients and controllers look.
@frozen public enum EventClass: UInt8, CaseIterable, Sendable {
  case fault, disk, message, timer, client, control
}

/// The process, client or controller at which an event happens, as a dense number in its run.
@frozen public struct ActorID: Hashable, Comparable, Sendable {
  /// 0 to `ActorID.limit - 1`.
  public var index: UInt32

  @inlinable public init(_ index: Int) { self.index = UInt32(index) }

  /// One more than the largest index a run may use.
  @inlinable public static var limit: Int { 1 << 20 }
  @inlinable public static func < (a: ActorID, b: ActorID) -> Bool { a.index < b.index }
}
