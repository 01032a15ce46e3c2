import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// One candidate's part in a leader election (client-go, tools/leaderelection).
struct LeaderElector: Sendable {
  enum Role: Sendable {
    case candidate, leader
    /// The process has stopped leading, and tries once to release the Lease before it exits.
    case releasing
    case exited
  }

  /// The manager under whose name the election is reported; nil for an add-on.
  private let kind: ManagerKind?
  private let leaseID: ObjectID
  private let timers: KubernetesSettings.Election
  /// The holder that the Lease names while this process leads.
  private let identity: Int
  private(set) var role: Role = .candidate
  private var draws: Draws
  /// The Lease as last read or written, and the time at which this process first saw that version.
  private var lease: StoredObject = StoredObject()
  private var observedAt: SimTime = .zero
  private var nextAttempt: SimTime
  private var attemptBegan: SimTime = .zero
  /// The time at which a leader gives up; the distant future between two renewals.
  private var renewBy: SimTime = .distantFuture
  /// The number of the call whose response counts, and whether it is an update without a read.
  private var call: Int = 0
  private var isBlind: Bool = false

  /// Creates a candidate, or the leader if `lease` is given. It first acts at `time`.
  init(
    _ kind: ManagerKind?, leaseID: ObjectID, _ timers: KubernetesSettings.Election, identity: Int,
    holding lease: StoredObject?, at time: SimTime, draws: Draws
  ) {
    (self.kind, self.identity, self.draws, nextAttempt) = (kind, identity, draws, time)
    (self.leaseID, self.timers) = (leaseID, timers)
    if let lease { (role, self.lease) = (.leader, lease) }
  }

  var nextDeadline: SimTime { min(nextAttempt, renewBy) }

  mutating func advance(_ client: inout APIClient, _ context: inout ClusterContext) {
    let now = context.now
    if now >= renewBy {
      if let kind { context.report(.leaseLost(kind)) }
      (renewBy, nextAttempt, role) = (.distantFuture, .distantFuture, .exited)
      guard kind == .scheduler else { return }
      role = .releasing
      return send(.get, &client, &context)
    }
    guard now >= nextAttempt else { return }
    (nextAttempt, attemptBegan) = (.distantFuture, now)
    if role == .leader {
      renewBy = min(renewBy, now + timers.renewDeadline)
    }
    isBlind = role == .leader && context.settings.version.renewsWithoutReading
    send(isBlind ? update(holder: identity) : .get, &client, &context)
  }

  private func update(holder: Int?) -> APIRequest.Verb {
    .write(.renew(.lease(holder: holder)), expected: lease.revision)
  }

  /// Sends a call, which times out after half of the renew deadline.
  private mutating func send(
    _ verb: APIRequest.Verb, _ client: inout APIClient, _ context: inout ClusterContext
  ) {
    call += 1
    let timeout = max(.seconds(1), timers.renewDeadline / 2)
    client.send(APIRequest(verb, leaseID, by: .election, key: call, timeout: timeout), &context)
  }

  mutating func complete(
    _ request: APIRequest, _ response: APIResponse, _ client: inout APIClient,
    _ context: inout ClusterContext
  ) {
    let now = context.now
    guard request.key == call, now < renewBy else { return }
    if response.isOK, response.version != lease { (lease, observedAt) = (response.version, now) }
    let (isRead, isOwn) = (!request.verb.isMutating, lease.object == .lease(holder: identity))
    let isFree =
      lease.object == .lease(holder: nil) || observedAt + timers.leaseDuration <= attemptBegan
    if role == .releasing {
      guard isRead, response.isOK, isOwn else {
        role = .exited
        return
      }
      send(update(holder: nil), &client, &context)
    } else if response.isOK, !isRead {
      if let kind { context.report(role == .leader ? .leaseRenewed(kind) : .leaseAcquired(kind)) }
      nextAttempt = role == .leader ? now + timers.retryPeriod : now
      (role, renewBy) = (.leader, .distantFuture)
    } else if isBlind {
      isBlind = false
      send(.get, &client, &context)
    } else if response.isOK, isOwn || isFree {
      send(update(holder: identity), &client, &context)
    } else if role == .leader {
      nextAttempt = max(now, attemptBegan + timers.retryPeriod)
    } else {
      nextAttempt = now + draws.jittered(timers.retryPeriod, perMille: 1_200)
    }
  }
}
