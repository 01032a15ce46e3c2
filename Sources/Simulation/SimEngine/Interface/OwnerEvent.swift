/// The type of the events that one owner schedules, usually an enum of a few indexes.
public protocol EventPayload: BitwiseCopyable, Sendable {
  /// A constant for each kind of event, which is added to the run's digest.
  var digestCode: UInt8 { get }
}

/// Identifies an owner by the type of its events.
public struct OwnerID: Equatable, Sendable {
  @usableFromInline let type: Any.Type

  @inlinable public init(_ type: (some EventPayload).Type) { self.type = type }

  @inlinable public static func == (a: OwnerID, b: OwnerID) -> Bool { a.type == b.type }
}

/// An event of any owner. The engine queues it without knowing its type, and without allocating.
public struct OwnerEvent: Sendable {
  @usableFromInline typealias Storage = (UInt64, UInt64, UInt32)

  public let owner: OwnerID
  @usableFromInline var storage: Storage = (0, 0, 0)
  @usableFromInline let digestCode: UInt8

  /// Wraps `payload`, which must not be larger than 20 bytes.
  @inlinable public init<Payload: EventPayload>(_ payload: Payload) {
    precondition(MemoryLayout<Payload>.size <= MemoryLayout<Storage>.size, "the event is too large")
    owner = OwnerID(Payload.self)
    digestCode = payload.digestCode
    unsafe withUnsafeMutableBytes(of: &storage) {
      unsafe $0.storeBytes(of: payload, as: Payload.self)
    }
  }

  /// Returns the wrapped event, or nil if it is of another type.
  @inlinable public func payload<Payload: EventPayload>(as type: Payload.Type) -> Payload? {
    guard owner == OwnerID(type) else { return nil }
    return unsafe withUnsafeBytes(of: storage) { unsafe $0.loadUnaligned(as: type) }
  }
}
