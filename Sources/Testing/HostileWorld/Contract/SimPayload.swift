import FedsimSimKernel

/// A message that nodes send to each other.
public protocol SimPayload: Sendable {
  /// Folds in whatever tells one message from another, so that two runs that differ have
  /// different digests.
  func combine(into digest: inout RunDigest)

  /// Bytes on the wire, for links of limited bandwidth. 64 by default.
  var wireBytes: Int { get }

  /// The kind of the message, such as "append": diagrams show it, and faults aim at it. By
  /// default, reflection finds the name of the message's enum case, or of its first field that is
  /// an enum; other messages are called "message". Reflection is slow, so faults that wait for a
  /// rare message then see only one in four.
  var kindName: String { get }

  /// The fields that diagrams and traces show after `kindName`, such as "term=2 index=5". By
  /// default, reflection lists the message's integers, Booleans and collection sizes. Implement it
  /// if the message is encoded as bytes. It is called only in runs that record a trace.
  var traceDetail: String { get }

  /// Returns the message that arrives where damage slipped past the checksum, drawn from `bits`;
  /// nil, the default, if it no longer makes sense to anyone.
  func damaged(by bits: UInt64) -> Self?
}

extension SimPayload {
  @inlinable public var wireBytes: Int { 64 }
  public var kindName: String { MessageKind.name(of: self) }
  public var traceDetail: String { FieldSummary(of: self).text }
  @inlinable public func damaged(by bits: UInt64) -> Self? { nil }
}
