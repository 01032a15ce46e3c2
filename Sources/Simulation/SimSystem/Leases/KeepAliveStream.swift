import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The gRPC stream on which one client sends all of its keepalives. It outlives a lease, and stays
/// with one member until it fails (etcd client/v3/lease.go, recvKeepAliveLoop).
struct KeepAliveStream: Sendable {
  /// The number of streams that the client has opened, which identifies the current one.
  private(set) var number: UInt32 = 0
  /// The member at the other end; nil if no stream is open.
  private var member: MemberIndex?
  /// The time at which the oldest unanswered keepalive was sent; nil if all have been answered.
  private var waitingSince: SimTime?

  /// Returns the member that gets the next keepalive, and whether that opens a new stream.
  mutating func route(of load: LoadIndex, _ context: inout ClientContext) -> (
    member: MemberIndex, isNew: Bool
  ) {
    if let member, isOpen(to: member, of: load, &context) {
      waitingSince = waitingSince ?? context.now
      return (member, false)
    }
    let next = context.nextEndpoint(of: load)
    number &+= 1
    (member, waitingSince) = (next, context.now)
    return (next, true)
  }

  /// Handles the end of a keepalive that was sent on the stream with the number `stream`.
  mutating func complete(_ keepAlive: Operation, _ outcome: OperationOutcome, on stream: UInt32) {
    guard stream == number else { return }
    if outcome == .succeeded {
      // A refused connection has moved the keepalive, and with it the stream, to another member.
      (member, waitingSince) = (keepAlive.member, nil)
    } else if keepAlive.failure != .deadline {
      // Every error ends the stream, but the stream itself has no deadline.
      member = nil
    }
  }

  private func isOpen(to member: MemberIndex, of load: LoadIndex, _ context: inout ClientContext)
    -> Bool
  {
    if context.loads[load].plan.memberChoice == .leader {
      return context.nextEndpoint(of: load) == member
    }
    guard context.loads[load].endpoints.isInUse(member, at: context.now) else { return false }
    guard let waitingSince, !context.isUnresponsive(member, for: load) else { return true }
    // The member's request timeout ends the stream, even if the load's own timeout was shorter.
    let timeout = context.engine.groups[context.engine.cluster(of: member)].plan.requestTimeout
    return context.now - waitingSince < timeout
  }
}
