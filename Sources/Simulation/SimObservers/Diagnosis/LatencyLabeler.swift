import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Time within a part of a latency that has a more specific wait than that part.
struct Relabeling: Equatable, Sendable {
  let part: LatencyPart
  let wait: RequestWait
}

/// The regions and the members that a write, a read or a watch event has passed.
struct RequestPath {
  /// The region of the client that sent the request, and that of the member it sent it to.
  let sender: Int, entry: Int
  let server: MemberIndex, leader: MemberIndex
  /// The member that completed the quorum; the leader if none had to.
  let decider: MemberIndex
  /// The member that responded or served the watch, and the region of its client.
  var responder: MemberIndex, recipient: Int

  init(
    from sender: Int, through entry: MemberIndex, to server: MemberIndex, leader: MemberID,
    decider: MemberID, _ engine: Engine
  ) {
    let cluster = engine.cluster(of: server)
    func member(_ id: MemberID) -> MemberIndex? {
      guard id != .none, id.position < engine.groups[cluster].members.count else { return nil }
      return engine.groups[cluster].member(of: id)
    }
    (self.sender, self.entry, self.server) = (sender, engine.region(of: entry), server)
    self.leader = member(leader) ?? server
    self.decider = member(decider) ?? self.leader
    (responder, recipient) = (server, sender)
  }
}

/// Finds what one finished request has waited for where it took longer than distance explains.
/// No part gives more time to other waits than it has.
struct LatencyLabeler {
  private let path: RequestPath
  private let start: SimTime
  /// The notable time in each part, beyond the median delay of its trip, that has no label yet.
  private var excess: PartTimes = PartTimes()
  private(set) var labeled: TimeByCause<Relabeling> = TimeByCause()

  /// Takes the `parts` of a request that was due at `start`. Fails if none of them is notable.
  @inline(__always) init?(
    _ parts: PartTimes, since start: SimTime, _ path: RequestPath, _ engine: Engine
  ) {
    (self.path, self.start) = (path, start)
    var isNotable = false
    for index in parts.indices where parts[index] > Self.jitter.nanoseconds {
      guard let part = LatencyPart(rawValue: index) else { continue }
      var (median, isTrip) = (SimDuration.zero, false)
      forEachHop(of: part, engine) { from, to in
        median +=
          from == to
          ? engine.plan.regions[from].interZone / 2
          : engine.plan.links[from * engine.network.regionCount + to].oneWay
        isTrip = true
      }
      let rest = SimDuration(nanoseconds: parts[index]) - median
      guard rest > (isTrip ? max(Self.jitter, median / 5) : DelayFinder.notableDelay) else {
        continue
      }
      (excess[index], isNotable) = (rest.nanoseconds, true)
    }
    guard isNotable else { return nil }
  }

  /// The time by which a trip is often late. So is a fifth of its median.
  private static var jitter: SimDuration { .milliseconds(2) }

  private func excess(in part: LatencyPart) -> SimDuration {
    SimDuration(nanoseconds: excess[part.rawValue])
  }

  /// Calls `visit` with the regions of each link that `part` crosses.
  @inline(__always) private func forEachHop(
    of part: LatencyPart, _ engine: Engine, _ visit: (Int, Int) -> Void
  ) {
    func hop(_ from: MemberIndex, _ to: MemberIndex) {
      visit(engine.region(of: from), engine.region(of: to))
    }
    switch part {
    case .clientLink:
      visit(path.sender, path.entry)
      visit(path.entry, engine.region(of: path.server))
    case .reply:
      visit(engine.region(of: path.server), path.entry)
      visit(path.entry, path.sender)
    case .eventLink: visit(engine.region(of: path.responder), path.recipient)
    case .forwarding: hop(path.server, path.leader)
    case .commitNotice: hop(path.leader, path.responder)
    case .replication, .readBatch:
      hop(path.leader, path.decider)
      hop(path.decider, path.leader)
      // A read can wait for a whole earlier round.
      guard part == .readBatch else { return }
      hop(path.server, path.leader)
      hop(path.leader, path.server)
    default: break
    }
  }

  /// Gives `wait` up to `time` of the excess in `part`.
  mutating func assign(_ time: SimDuration, of part: LatencyPart, to wait: RequestWait) {
    let time = min(time, excess(in: part))
    guard time > .zero else { return }
    excess[part.rawValue] -= time.nanoseconds
    labeled.add(time, to: Relabeling(part: part, wait: wait))
  }

  /// Gives `wait`, which has stopped the request wherever it was, `time` of the longest parts.
  mutating func assign(_ time: SimDuration, to wait: RequestWait) {
    var rest = time
    for part in LatencyPart.allCases.ordered(by: { excess(in: $0) > excess(in: $1) }) {
      let own = min(rest, excess(in: part))
      assign(own, of: part, to: wait)
      rest = rest - own
    }
  }

  /// Labels the time in which the responding member could not serve, as `failures` has recorded it.
  mutating func assignTroubles(_ failures: FailureDiagnosis, _ engine: Engine) {
    let blocked = min(engine.members[path.responder].backendHeldUntil, engine.now) - start
    if blocked > .zero { assign(blocked, to: RequestWait(.stage(.backendBlocked))) }
    // The other states are sampled, and say nothing about a request between two samples.
    guard engine.now - start >= Observers.sampleInterval else { return }
    for (stage, time) in failures.troubles(of: path.responder, from: start, to: engine.now).parts
    where stage != .backendBlocked {
      assign(time, to: RequestWait(.stage(stage)))
    }
  }

  /// Gives the rest of each part to the longest delay on its links and at its members.
  mutating func assignDelays(_ finder: DelayFinder, _ context: ClientContext) {
    for part in LatencyPart.allCases where excess(in: part) > .zero {
      if !finder.slowdowns.isEmpty { assignAddedDelays(of: part, finder, context.engine) }
      var (longest, isTrip) = (LongestDelay(), false)
      forEachHop(of: part, context.engine) { from, to in
        longest.include(finder.delay(from: from, to: to, since: start, context.engine))
        isTrip = true
      }
      longest.include(delayAtMembers(in: part, finder, context))
      let rest = excess(in: part)
      if longest.length.explains(rest) {
        // The first two only repeat what the part says.
        switch longest.wait.kind {
        case .part(.apply): break
        case .fsync where !isTrip: break
        default: assign(rest, of: part, to: longest.wait)
        }
      } else if part == .forwarding, context.engine.runtimes[path.leader].electedAt ?? .zero > start
      {
        assign(rest, of: part, to: RequestWait(.formerLeader))
      } else if isTrip || memberWithDisk(in: part) != nil && rest > DelayFinder.notableDelay * 2 {
        assign(rest, of: part, to: RequestWait(.unexplained))
      }
    }
  }

  /// Labels the time that faults have added to the links or the disk of `part`.
  private mutating func assignAddedDelays(
    of part: LatencyPart, _ finder: DelayFinder, _ engine: Engine
  ) {
    let slowdowns = finder.slowdowns
    if let member = memberWithDisk(in: part) {
      let region = engine.region(of: member)
      let added = slowdowns.delay(ofDiskAt: member, since: start)
      assign(added, of: part, to: RequestWait(.queue(.slowDisk), between: region))
      // However slow the disk has become, the values take their own time to write.
      let writing = added > .zero ? finder.timeOfWriting(at: member, since: start) : .zero
      assign(writing, of: part, to: RequestWait(.queue(.diskThroughput), between: region))
    }
    var hops: [(from: Int, to: Int)] = []
    forEachHop(of: part, engine) { hops.append(($0, $1)) }
    for (from, to) in hops {
      let added = slowdowns.delay(ofLink: from * engine.network.regionCount + to, since: start)
      assign(
        added + added / 5, of: part, to: RequestWait(.queue(.linkDelay), between: from, and: to))
    }
  }

  /// Returns the member whose WAL `part` waits for; nil if it is not a wait for a disk.
  private func memberWithDisk(in part: LatencyPart) -> MemberIndex? {
    switch part {
    case .leaderQueueAndDisk: path.leader
    case .followerDisk: path.decider
    case .memberDisk: path.server
    default: nil
    }
  }

  /// Returns the longest delay that can hold up `part`, apart from the links that it crosses.
  private func delayAtMembers(in part: LatencyPart, _ finder: DelayFinder, _ context: ClientContext)
    -> LongestDelay
  {
    var longest = LongestDelay()
    func includeLoop(of member: MemberIndex) {
      longest.include(finder.delay(inLoopOf: member, since: start, context.engine))
    }
    func includeBackend() { longest.include(finder.delay(inBackendOf: path.responder, context)) }
    func includeLink(from member: MemberIndex, to region: Int) {
      // A sender keeps the backlog of a slow link, but not that of a single late packet.
      let own = context.engine.region(of: member)
      longest.include(
        finder.delay(from: own, to: region, since: start, countsLatePackets: false, context.engine))
    }
    switch part {
    case .clientWait, .noLeader, .clientLink, .reply, .eventLink: break
    case .serving:
      longest.include(finder.processorQueue(of: path.server, context.engine))
      longest.include(finder.responseQueue(of: path.responder, context))
    case .forwarding:
      includeLoop(of: path.leader)
      includeLoop(of: path.server)
    case .replication, .readBatch:
      includeLoop(of: path.leader)
      includeLoop(of: path.decider)
      includeLoop(of: path.server)
    case .commitNotice:
      includeLoop(of: path.leader)
      includeLoop(of: path.responder)
      includeBackend()
    case .leaderQueueAndDisk:
      includeLoop(of: path.leader)
      includeLink(from: path.leader, to: context.engine.region(of: path.decider))
    case .followerDisk: includeLoop(of: path.decider)
    case .memberDisk:
      includeLoop(of: path.server)
      includeBackend()
    case .apply:
      includeLoop(of: path.responder)
      includeBackend()
      let began = max(context.engine.members[path.responder].changesBeganAt, start)
      let manyKeys = min(context.engine.members[path.responder].changesDoneAt, context.now) - began
      let region = context.engine.region(of: path.responder)
      longest.include(manyKeys, of: RequestWait(.manyKeys, between: region))
    case .fanOut:
      includeLink(from: path.responder, to: path.recipient)
      longest.include(finder.responseQueue(of: path.responder, context))
    }
    return longest
  }
}
