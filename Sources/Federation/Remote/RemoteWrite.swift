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
  }

  /// Names the call at its caller.
  public var number: UInt64
  public var content: Content
  /// Of a copy the revision, at the caller, that it is from; of a report the revision, at the
  /// receiver, up to which all work is done.
  public var stamp: Revision

  var object: KeyID {
    switch content {
    case .copy(let key, _), .tombstone(let key), .report(let key), .readiness(let key, _): key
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
      case .report, .readiness: Int(Self.reportBytes)
      case .tombstone: 0
      }
    return FederationMessage.requestBytes + FederationMessage.keyBytes + payload
  }
}
