import FedsimKeyValue
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// One client and the lease that it holds or is asking for.
struct LeaseHolder: Sendable {
  enum Stage: Sendable { case idle, granting, attaching, holding }

  let load: LoadIndex
  let client: ClientIndex
  /// The number of the holder within its load.
  let number: Int
  var stage: Stage = .idle
  /// A counter that changes with each lease, so that responses about earlier ones are ignored.
  var generation: UInt32 = 0
  var lease: KeyLeaseID = .none
  /// The time of the next round of its loop. Events for other times are outdated.
  var nextRound: SimTime
  var nextKeepAlive: SimTime = .zero
  /// The time after which the client considers the lease lost, and that of its next look at it.
  var deadline: SimTime = .zero
  var nextDeadlineCheck: SimTime = .zero
  /// The time at which the newest keepalive that has been answered was due.
  var lastAnswered: SimTime = .zero
  /// Whether no keepalive of its current lease has been answered yet.
  var isLeaseNew: Bool = true
  /// What has held up the renewal in each round since the last response.
  var obstacles: [RenewalObstacle] = []

  /// The stream that carries all of its keepalives. It outlives a lease, and stays with one member
  /// until it fails (etcd client/v3/lease.go, recvKeepAliveLoop).
  var stream: ClientStream?
  /// The number of streams that have ended, which identifies the current one.
  var streamNumber: UInt32 = 0
  /// Whether the current stream has carried no keepalive yet.
  var isStreamNew: Bool = true

  /// Returns the obstacle that has lasted longest.
  func causeOfLoss(at now: SimTime) -> RenewalObstacle {
    guard obstacles.contains(where: { $0 != .slowResponse }) else {
      return now < deadline && obstacles.count == 1 ? .unseenRenewals : .slowResponse
    }
    func rounds(_ obstacle: RenewalObstacle) -> Int { obstacles.count { $0 == obstacle } }
    return RenewalObstacle.allCases.max { rounds($0) < rounds($1) } ?? .slowResponse
  }

  /// Returns whether the client finds the lease expired. It looks once a second (deadlineLoop).
  mutating func checkDeadline(at now: SimTime) -> Bool {
    guard now >= nextDeadlineCheck else { return false }
    nextDeadlineCheck = now + .seconds(1)
    return now >= deadline
  }

  /// Leaves the lease to expire, because the holder has died.
  mutating func abandonLease(_ context: inout ClientContext) {
    if stage != .idle { context.emit(.lease(.abandoned(lease))) }
    stage = .idle
  }

  mutating func closeStream(_ context: inout ClientContext) {
    guard let stream = stream.take() else { return }
    context.clients.close(stream)
    (streamNumber, isStreamNew) = (streamNumber + 1, true)
  }
}
