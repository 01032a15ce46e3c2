import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

/// A client's request as a member knows it, and as the log entry that carries it names it.
@frozen public struct MemberRequestID: Hashable, Sendable {
  public var rawValue: UInt64
  @inlinable public init(_ rawValue: UInt64) { self.rawValue = rawValue }
  /// A request nobody waits for.
  @inlinable public static var none: MemberRequestID { MemberRequestID(.max) }
  /// A member makes itself known; nobody waits.
  static var publish: MemberRequestID { MemberRequestID(.max - 1) }
  /// The leader revokes an expired lease; nobody waits.
  static var revoke: MemberRequestID { MemberRequestID(.max - 2) }
  /// The leader has its office confirmed, by a read that nobody waits for.
  static var leadership: MemberRequestID { MemberRequestID(.max - 3) }

  /// Whether this is one of the four requests above, for which no client waits.
  @inlinable public var isReserved: Bool { rawValue >= .max - 3 }
  /// An entry stands for writes that the run has skipped; nobody waits.
  static var skipped: MemberRequestID { MemberRequestID(.max - 4) }
}

/// The head of every log entry a member proposes: who asked, and which life of which member
/// answers. The mutations follow (`CommandCoding`).
enum EntryHead {
  static let size = 16
  /// The offset of the byte that marks a NOSPACE alarm which stands in for a refused request.
  private static let refusalOffset: Int = 11

  static func encode(
    _ request: MemberRequestID, server: MemberID, incarnation: UInt32, capacity: Int
  ) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(size + capacity)
    bytes.append(word: request.rawValue, count: 8)
    precondition(server.rawValue < 1 << 24, "a member ID must leave room for the refusal mark")
    bytes.append(word: server.rawValue, count: 4)
    bytes.append(word: UInt64(incarnation), count: 4)
    return bytes
  }

  static func request(in bytes: [UInt8]) -> MemberRequestID {
    MemberRequestID(bytes.word(at: 0, count: 8))
  }

  static func server(in bytes: [UInt8]) -> MemberID {
    MemberID(bytes.word(at: 8, count: 3))
  }

  static func markAsRefusal(_ bytes: inout [UInt8]) { bytes[refusalOffset] = 1 }
  static func isRefusal(_ bytes: [UInt8]) -> Bool { bytes[refusalOffset] == 1 }

  /// Whether this life of this member answers the entry's request.
  static func isAnswered(by server: MemberID, _ incarnation: UInt32, _ bytes: [UInt8]) -> Bool {
    Self.server(in: bytes) == server
      && bytes.word(at: 12, count: 4) == UInt64(incarnation)
  }
}
