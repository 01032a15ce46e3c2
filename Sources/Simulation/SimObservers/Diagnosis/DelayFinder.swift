import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// What a request waits for, and where.
struct RequestWait: Hashable, Sendable {
  var kind: WaitKind
  /// The regions of its link in ascending order, or twice that of its member; nil without a place.
  var from: Int?, to: Int?

  init(_ kind: WaitKind, between one: Int? = nil, and other: Int? = nil) {
    self.kind = kind
    if let one { (from, to) = (min(one, other ?? one), max(one, other ?? one)) }
  }
}

/// The longest of some delays, or the first of several.
struct LongestDelay {
  private(set) var wait: RequestWait = RequestWait(.unexplained)
  private(set) var length: SimDuration = .zero

  mutating func include(_ length: SimDuration, of wait: @autoclosure () -> RequestWait) {
    if length > self.length { (self.wait, self.length) = (wait(), length) }
  }

  mutating func include(_ other: LongestDelay) { include(other.length, of: other.wait) }
}

/// Finds what has recently held up a link or a member, and for how long.
struct DelayFinder: Sendable {
  /// The time from which an fsync or a queue at a member is unusual.
  static let notableDelay: SimDuration = .milliseconds(10)

  var slowdowns: Slowdowns = Slowdowns()
  /// The notable fsyncs of each member, and those of them that queued behind other writes. The
  /// latter are without the time that a fault has added.
  private var fsyncs: IndexedTable<MemberIndex, (all: RecentDelay, queued: RecentDelay)>
  /// What the keepalives of each load have waited for last. Never iterated.
  private var renewals: [LoadIndex: (obstacle: RenewalObstacle, at: SimTime)] = [:]

  init(memberCount: Int) {
    fsyncs = IndexedTable(repeating: (RecentDelay(), RecentDelay()), count: memberCount)
  }

  /// Records that `member` begins an fsync that takes a notable `time`.
  @inline(never) mutating func recordFsync(
    of member: MemberIndex, taking time: SimDuration, _ engine: Engine
  ) {
    let now = engine.now
    fsyncs[member].all.record(time, until: now + time, at: now)
    let ownTime = time - engine.members[member].disk.extra
    guard ownTime > .zero, engine.members[member].disk.backlog(at: now) * 2 >= ownTime else {
      return
    }
    fsyncs[member].queued.record(ownTime, until: now + time, at: now)
  }

  mutating func record(_ obstacle: RenewalObstacle, of load: LoadIndex, at now: SimTime) {
    if obstacle != .slowResponse { renewals[load] = (obstacle, now) }
  }

  /// Returns what has held up the keepalives of `load` since `start`; nil if nothing has.
  func obstacle(toRenewalsOf load: LoadIndex, since start: SimTime) -> RequestWait? {
    renewals[load].flatMap { $0.at >= start ? RequestWait(.renewal($0.obstacle)) : nil }
  }

  /// Returns the longest delay since `start` on the link from one region to another.
  func delay(
    from: Int, to: Int, since start: SimTime, countsLatePackets: Bool = true, _ engine: Engine
  ) -> LongestDelay {
    let link = from * engine.network.regionCount + to
    var longest = LongestDelay()
    func include(_ length: SimDuration, of kind: WaitKind) {
      longest.include(length, of: RequestWait(kind, between: from, and: to))
    }
    let added = slowdowns.delay(ofLink: link, since: start)
    include(added, of: .queue(.linkDelay))
    for cause in Congestion.DelayCause.allCases {
      // Slow start consists of round trips, which the fault has made long.
      let isDueToFault = cause == .slowStart && added >= OverloadMeter.saturatedWait
      include(
        engine.network.congestion.delay(by: cause, on: link, since: start),
        of: .queue(isDueToFault ? .linkDelay : cause.queue))
    }
    if countsLatePackets {
      include(engine.network.congestion.lateness(on: link, since: start), of: .networkDelay)
    }
    include(engine.network.congestion.stall(on: link, since: start), of: .heldByTCP)
    return longest
  }

  /// Returns the longest time since `start` for which the throughput has held up `member`'s WAL.
  func timeOfWriting(at member: MemberIndex, since start: SimTime) -> SimDuration {
    fsyncs[member].queued.longest(since: start)
  }

  /// Returns the longest delay since `start` in the Raft loop of `member`.
  func delay(inLoopOf member: MemberIndex, since start: SimTime, _ engine: Engine) -> LongestDelay {
    let region = engine.region(of: member)
    let added = slowdowns.delay(ofDiskAt: member, since: start)
    let fsync = fsyncs[member].all.longest(since: start)
    let queued = timeOfWriting(at: member, since: start)
    var longest = LongestDelay()
    longest.include(queued, of: RequestWait(.queue(.diskThroughput), between: region))
    // A fault explains an fsync if it has added most of its time.
    if added * 2 >= fsync {
      longest.include(added, of: RequestWait(.queue(.slowDisk), between: region))
    } else {
      let kind: WaitKind = queued + added >= fsync ? .queue(.diskThroughput) : .fsync
      longest.include(fsync, of: RequestWait(kind, between: region))
    }
    longest.include(processorQueue(of: member, engine))
    return longest
  }

  func processorQueue(of member: MemberIndex, _ engine: Engine) -> LongestDelay {
    var queue = LongestDelay()
    let backlog = engine.runtimes[member].processor.backlog(at: engine.now)
    queue.include(backlog, of: RequestWait(.queue(.processor), between: engine.region(of: member)))
    return queue
  }

  /// Returns the queue in which `member` now builds its responses.
  func responseQueue(of member: MemberIndex, _ context: ClientContext) -> LongestDelay {
    var queue = LongestDelay()
    queue.include(
      context.servers[member].copying.backlog(at: context.now),
      of: RequestWait(.queue(.largeValues), between: context.engine.region(of: member)))
    return queue
  }

  /// Returns the longest of the queues in which `member` now applies entries and builds responses.
  func delay(inBackendOf member: MemberIndex, _ context: ClientContext) -> LongestDelay {
    let region = context.engine.region(of: member)
    let perEntry = context.engine.plan.groups[context.engine.cluster(of: member)].machine.apply
    let unapplied =
      Int64(context.engine.members[member].committedIndex.rawValue)
      - Int64(context.engine.members[member].appliedIndex.rawValue)
    let manyKeys = context.engine.members[member].changesDoneAt - context.now
    var longest = LongestDelay()
    longest.include(manyKeys, of: RequestWait(.manyKeys, between: region))
    longest.include(perEntry * unapplied, of: RequestWait(.part(.apply), between: region))
    longest.include(responseQueue(of: member, context))
    return longest
  }

  /// Returns what holds up `request` most, in a cluster that works; nil if nothing is saturated.
  func longestWait(of request: RequestSnapshot, since start: SimTime, _ context: ClientContext)
    -> RequestWait?
  {
    if request.kind == .lease, let found = obstacle(toRenewalsOf: request.load, since: start) {
      return found
    }
    let usesRaft = !request.kind.isSerializableRead
    func onWay(to member: MemberIndex, from region: Int) -> LongestDelay {
      let destination = context.engine.region(of: member)
      var longest = delay(from: region, to: destination, since: start, context.engine)
      longest.include(delay(from: destination, to: region, since: start, context.engine))
      longest.include(
        usesRaft
          ? delay(inLoopOf: member, since: start, context.engine)
          : processorQueue(of: member, context.engine))
      return longest
    }
    let member = request.member
    var longest = onWay(to: member, from: context.loads[request.load].plan.region)
    longest.include(delay(inBackendOf: member, context))
    let cluster = context.engine.cluster(of: member)
    if usesRaft, let leader = context.engine.groups[cluster].reachableLeader {
      if leader != member {
        longest.include(onWay(to: leader, from: context.engine.region(of: member)))
      }
      // The quorum is complete when the faster half of the followers has answered.
      let members = context.engine.groups[cluster].members
      let followers = members.filter { $0 != leader && context.engine.reaches($0, from: leader) }
        .map { onWay(to: $0, from: context.engine.region(of: leader)) }
      let fasterHalf = followers.ordered { $0.length < $1.length }.prefix(members.count / 2)
      if let decider = fasterHalf.last { longest.include(decider) }
    }
    if longest.length >= OverloadMeter.saturatedWait { return longest.wait }
    return hasShortTimeout(request, context) ? RequestWait(.shortTimeout) : nil
  }

  /// Returns whether `request` can time out although no queue on its way is saturated.
  private func hasShortTimeout(_ request: RequestSnapshot, _ context: ClientContext) -> Bool {
    let (load, group) = (
      context.loads[request.load].plan, context.engine.cluster(of: request.member)
    )
    guard let timeout = load.timeout, request.kind != .lease else { return false }
    let server = context.engine.region(of: request.member)
    let leader =
      context.engine.groups[group].reachableLeader.map { context.engine.region(of: $0) } ?? server
    let followers = context.engine.groups[group].members.map {
      context.engine.plan.roundTrip(leader, context.engine.region(of: $0))
    }
    let toLeader =
      context.engine.plan.roundTrip(load.region, server)
      + context.engine.plan.roundTrip(server, leader)
    return timeout < toLeader + (followers.max() ?? .zero) + OverloadMeter.saturatedWait
  }
}
