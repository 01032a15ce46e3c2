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

/// Finds what has recently held up a link or a member, and for how long.
struct DelayFinder: Sendable {
  typealias Delay = (wait: RequestWait, length: SimDuration)

  /// The time from which an fsync or a queue at a member is unusual.
  static let notableDelay: SimDuration = .milliseconds(10)

  var slowdowns: Slowdowns = Slowdowns()
  /// The notable fsyncs of each member, and those of them that queued behind other writes.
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
    guard engine.members[member].disk.backlog(at: now) * 2 >= time else { return }
    fsyncs[member].queued.record(time, until: now + time, at: now)
  }

  mutating func record(_ obstacle: RenewalObstacle, of load: LoadIndex, at now: SimTime) {
    if obstacle != .slowResponse { renewals[load] = (obstacle, now) }
  }

  /// Returns what has held up the keepalives of `load` since `start`; nil if nothing has.
  func obstacle(toRenewalsOf load: LoadIndex, since start: SimTime) -> RequestWait? {
    renewals[load].flatMap { $0.at >= start ? RequestWait(.renewal($0.obstacle)) : nil }
  }

  /// Returns the delays since `start` on the link from one region to another.
  func delays(from: Int, to: Int, since start: SimTime, _ engine: Engine) -> [Delay] {
    let link = from * engine.network.regionCount + to
    let added: (WaitKind, SimDuration) = (
      .queue(.linkDelay), slowdowns.delay(ofLink: link, since: start)
    )
    return ([added] + engine.network.congestion.delays(on: link, since: start)).map {
      (RequestWait($0, between: from, and: to), $1)
    }
  }

  /// Returns the delays since `start` in the Raft loop of `member`.
  func delays(inLoopOf member: MemberIndex, since start: SimTime, _ engine: Engine) -> [Delay] {
    let added = slowdowns.delay(ofDiskAt: member, since: start)
    let fsync = fsyncs[member].all.longest(since: start)
    // A fault explains an fsync if it has added most of its time.
    let isSlowedDown = added * 2 >= fsync
    let all: [(WaitKind, SimDuration)] = [
      (.queue(.diskThroughput), fsyncs[member].queued.longest(since: start)),
      isSlowedDown ? (.queue(.slowDisk), added) : (.fsync, fsync),
      (.queue(.processor), engine.runtimes[member].processor.backlog(at: engine.now)),
    ]
    return all.map { (RequestWait($0, between: engine.region(of: member)), $1) }
  }

  /// Returns the queues in which `member` now applies entries and builds responses.
  func delays(inBackendOf member: MemberIndex, _ context: ClientContext) -> [Delay] {
    let (now, cluster) = (context.now, context.engine.cluster(of: member))
    let unapplied =
      Int64(context.engine.members[member].committedIndex.rawValue)
      - Int64(context.engine.members[member].appliedIndex.rawValue)
    let all: [(WaitKind, SimDuration)] = [
      (.manyKeys, context.engine.members[member].changesDoneAt - now),
      (.part(.apply), context.engine.plan.groups[cluster].machine.apply * unapplied),
      (.queue(.largeValues), context.servers[member].copying.backlog(at: now)),
    ]
    return all.map { (RequestWait($0, between: context.engine.region(of: member)), $1) }
  }

  /// Returns what holds up `request` most, in a cluster that works; nil if nothing is saturated.
  func longestWait(of request: RequestSnapshot, since start: SimTime, _ context: ClientContext)
    -> RequestWait?
  {
    if request.kind == .lease, let found = obstacle(toRenewalsOf: request.load, since: start) {
      return found
    }
    func between(_ one: Int, _ other: Int) -> [Delay] {
      delays(from: one, to: other, since: start, context.engine)
        + delays(from: other, to: one, since: start, context.engine)
    }
    func onWay(to member: MemberIndex, from region: Int) -> [Delay] {
      between(region, context.engine.region(of: member))
        + delays(inLoopOf: member, since: start, context.engine)
    }
    let (member, client) = (request.member, context.loads[request.load].plan.region)
    var all = onWay(to: member, from: client) + delays(inBackendOf: member, context)
    let cluster = context.engine.cluster(of: member)
    if request.kind.isSerializableRead {
      all.removeAll { [.fsync, .queue(.slowDisk), .queue(.diskThroughput)].contains($0.wait.kind) }
    } else if let leader = context.engine.groups[cluster].reachableLeader {
      if leader != member { all += onWay(to: leader, from: context.engine.region(of: member)) }
      // The quorum is complete when the faster half of the followers has answered.
      let members = context.engine.groups[cluster].members
      let followers = members.filter { $0 != leader && context.engine.reaches($0, from: leader) }
        .compactMap { Self.longest(of: onWay(to: $0, from: context.engine.region(of: leader))) }
      all += followers.ordered { $0.length < $1.length }.prefix(members.count / 2).suffix(1)
    }
    return Self.longest(of: all).flatMap {
      $0.length >= OverloadMeter.saturatedWait ? $0.wait : nil
    }
  }

  /// Returns the longest of `delays`, or the first of several.
  static func longest(of delays: [Delay]) -> Delay? { delays.max { $0.length < $1.length } }
}
