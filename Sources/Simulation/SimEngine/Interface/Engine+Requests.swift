import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

// Requests to members. Each response appears in a later `output` under the ID of its request.
extension Engine {
  public mutating func propose(_ command: Command, request: MemberRequestID, at member: MemberIndex)
  {
    step(member) { $0.propose(command, request: request, at: $1, books: &$2, output: &$3) }
  }

  public mutating func propose(
    _ mutation: Mutation, request: MemberRequestID, at member: MemberIndex
  ) {
    step(member) { $0.propose([mutation], request: request, at: $1, books: &$2, output: &$3) }
  }

  public mutating func propose(
    _ change: MembershipChange, request: MemberRequestID, at member: MemberIndex
  ) {
    let times = connectionTimes(of: member)
    func connectedSince(_ id: MemberID) -> SimTime? {
      times.indices.contains(id.position) ? times[id.position] : nil
    }
    step(member) {
      $0.propose(
        change, request: request, connectedSince: connectedSince, at: $1, books: &$2, output: &$3)
    }
  }

  /// Proposes `command` in an event of its own, after `delay` and the member's time for a request.
  /// Unlike `propose`, it may be called while the output of a member is being dispatched.
  public mutating func proposeLater(
    _ command: Command, request: MemberRequestID = .none, at member: MemberIndex,
    after delay: SimDuration = .zero
  ) {
    let slot = proposals.insert((command, request))
    let work = groups[cluster(of: member)].plan.machine.request
    schedule(.proposal(slot: slot), for: member, at: now + delay + work, .client)
  }

  /// Starts a linearizable read. Serializable reads need no request: they read the member's store.
  public mutating func read(request: MemberRequestID, at member: MemberIndex) {
    step(member) { $0.readLinearizably(request, at: $1, books: &$2, output: &$3) }
  }

  /// Makes `member` start an election.
  public mutating func campaign(_ member: MemberIndex) {
    step(member) { $0.campaign(at: $1, books: &$2, output: &$3) }
  }

  public mutating func transferLeadership(from leader: MemberIndex, to id: MemberID) {
    step(leader) { $0.transferLeadership(to: id, at: $1, books: &$2, output: &$3) }
  }

  /// Makes the lessor of `member` propose the revocation of its expired leases.
  public mutating func revokeExpiredLeases(at member: MemberIndex) {
    step(member) { $0.revokeExpiredLeases(at: $1, books: &$2, output: &$3) }
  }

  /// Calls a function of `member` that does not involve Raft, such as opening a watch stream.
  @inline(__always) public mutating func withMember<Result>(
    _ member: MemberIndex, _ body: (inout Member) -> Result
  ) -> Result {
    body(&members[member])
  }

  /// Queues work of length `cost` on the processor of `member`, and returns when it will be done.
  public mutating func process(_ cost: SimDuration, at member: MemberIndex) -> SimTime {
    let (now, cluster) = (now, cluster(of: member))
    let done: SimTime
    if var pool = groups[cluster].sharedProcessors.take() {
      done = runtimes[member].processor.admit(at: now) { pool.admit(at: $0, cost: cost) }
      groups[cluster].sharedProcessors = pool
    } else {
      done = runtimes[member].processor.admit(at: now, cost: cost)
    }
    members[member].scheduler.busyUntil = done
    return done
  }

  /// Returns when `member` learned from its leader that `index` is committed, or zero if it has
  /// not. Calls for one member must be in ascending order of `index`.
  public mutating func commitNoticeTime(of index: LogIndex, at member: MemberIndex) -> SimTime {
    runtimes[member].forwarding.takeCommitNoticeTime(of: index)
  }

  /// Changes the catalog of objects, for example to give a key to a newly created object.
  public mutating func updateCatalogue<Result>(_ body: (inout ObjectCatalogue) -> Result) -> Result
  {
    body(&keys.catalogue)
  }
}
