import FedsimKeyValue

/// A request of one cluster that another store one record.
///
/// Requests may arrive twice, late and in any order: of two writes of one record the one with the
/// larger stamp stays, whichever comes last.
public struct RemoteWrite: Equatable, Sendable {
  public enum Content: Equatable, Sendable {
    /// A copy of the object, or its removal.
    case copy(KeyID, Value?)
    /// The notice that the object was deleted in the store of its owner.
    case tombstone(KeyID)
    /// The progress of the caller with its work on the object.
    case report(KeyID)
    /// The state of the caller's pods of the workload.
    case readiness(KeyID, WorkloadStatus)
    /// A call that precedes the write of a copy, such as adding a finalizer. It stores nothing.
    case claim(KeyID)
    /// A write of a Work's status that a report will follow. It stores nothing.
    case condition(KeyID)
  }

  /// Names the call at its caller.
  public var number: UInt64
  public var content: Content
  /// Of a copy the revision, at the caller, that it is from; of a report the revision, at the
  /// receiver, up to which all work is done.
  public var stamp: Revision
  /// Whether the call has spent its caller's limit. A report that only fedsim needs has not.
  public var isLimited: Bool = true

  var object: KeyID {
    switch content {
    case .copy(let key, _), .tombstone(let key), .report(let key), .readiness(let key, _),
      .claim(let key), .condition(let key):
      key
    }
  }

  /// The number by which the receiver orders the writes of one record.
  var version: UInt64 {
    if case .readiness(_, let status) = content { return status.version }
    return UInt64(bitPattern: stamp.rawValue)
  }

  /// Bytes of a report (the status of a Work, assumed).
  public static let reportBytes: UInt32 = 300

  /// Bytes it takes on the wire.
  public var wireBytes: Int {
    let payload =
      switch content {
      case .copy(_, let value): Int(value?.sizeInBytes ?? 0)
      case .report, .readiness, .claim, .condition: Int(Self.reportBytes)
      case .tombstone: 0
      }
    return FederationMessage.requestBytes + FederationMessage.keyBytes + payload
  }
}
