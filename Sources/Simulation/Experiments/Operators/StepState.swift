import RaftHost
import SimKernel

/// The progress of one step of an operator.
struct StepState: Sendable {
  enum Phase: Sendable { case waiting, running, ended }

  var phase = Phase.waiting
  var began = SimTime.zero
  /// The part of it that is under way, and the time at which that part began.
  var stage = 0
  var stageBegan = SimTime.zero
  /// The members that it goes through, and the position of the present one.
  var targets: [MemberPlace] = []
  var cursor = 0
  /// The number of its current wait; events of earlier waits are void.
  var token: UInt32 = 0
  /// Whether a request for a change of the membership is open.
  var isAsking = false
  /// The reason why the last request was refused.
  var problem: MembershipError?

  mutating func enter(_ next: Int, at now: SimTime) {
    stage = next
    stageBegan = now
  }
}

/// A request of an operator's step, as a member knows it.
struct StepRequest: Sendable {
  var step: Int
  var token: UInt32

  private static let mark: UInt64 = 1 << 62

  init(step: Int, token: UInt32) {
    self.step = step
    self.token = token
  }

  init(_ id: MemberRequestID) {
    step = Int((id.rawValue & ~Self.mark) >> 32)
    token = UInt32(truncatingIfNeeded: id.rawValue)
  }

  var id: MemberRequestID { MemberRequestID(Self.mark | UInt64(step) << 32 | UInt64(token)) }
}
