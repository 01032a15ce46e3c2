import FedsimRaftHost
import FedsimSimFederation

/// The owner of a request to a member, which is encoded in the top two bits of the request's ID.
public enum RequestOwner {
  case client(OperationID)
  case federation(CommitNumber)
  case operatorStep(Int, token: UInt32)
  /// Nothing waits for the response, as with a compaction.
  case nobody

  public init(_ request: MemberRequestID) {
    let (high, low) = (UInt32(request.rawValue >> 32), UInt32(truncatingIfNeeded: request.rawValue))
    switch high >> 30 {
    case _ where request.isReserved: self = .nobody
    case 0: self = .client(OperationID(slot: low, generation: high))
    case 1: self = .operatorStep(Int(high & 0x3FFF_FFFF), token: low)
    default: self = .federation(CommitNumber(slot: low, generation: high & 0x7FFF_FFFF))
    }
  }

  public var request: MemberRequestID {
    switch self {
    case .client(let id): id.request
    case .federation(let commit): commit.request
    case .operatorStep(let step, let token):
      MemberRequestID(1 << 62 | UInt64(step) << 32 | UInt64(token))
    case .nobody: .none
    }
  }
}
