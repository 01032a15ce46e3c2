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
  private var excess: [SimDuration]
  private(set) var labeled: TimeByCause<Relabeling> = TimeByCause()

  /// Takes the `parts` of a request that was due at `start`. Fails if none of them is notable.
  @inline(__always) init?(
    _ parts: [Int64], since start: SimTime, _ path: RequestPath, _ engine: Engine
  ) {
    (self.path, self.start, excess) = (path, start, [])
    for index in parts.indices where parts[index] > Self.jitter.nanoseconds {
      guard let part = LatencyPart(rawValue: index) else { continue }
      var (median, isTrip) = (SimDuration.zero, false)
      forEachHop(of: part, engine) { from, to in
        median += engine.plan.links[from * engine.network.regionCount + to].oneWay
        isTrip = true
      }
      let rest = SimDuration(nanoseconds: parts[index]) - median
      guard rest > (isTrip ? max(Self.jitter, median / 5) : DelayFinder.notableDelay) else {
        continue
      }
      if excess.isEmpty { excess = parts.map { _ in .zero } }
      excess[index] = rest
    }
    if excess.isEmpty { return nil }
  }

  /// The time by which a trip is often late. So is a fifth of its median.
  private static var jitter: SimDuration { .milliseconds(2) }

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
    let time = min(time, excess[part.rawValue])
    guard time > .zero else { return }
    excess[part.rawValue] = excess[part.rawValue] - time
    labeled.add(time, to: Relabeling(part: part, wait: wait))
  }

  /// Gives `wait`, which has stopped the request wherever it was, `time` of the longest parts.
  mutating func assign(_ time: SimDuration, to wait: RequestWait) {
    var rest = time
    for part in LatencyPart.allCases.ordered(by: { excess[$0.rawValue] > excess[$1.rawValue] }) {
      let own = min(rest, excess[part.rawValue])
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
    for part in LatencyPart.allCases where excess[part.rawValue] > .zero {
      var delays: [DelayFinder.Delay] = []
      forEachHop(of: part, context.engine) { from, to in
        delays += finder.delays(from: from, to: to, since: start, context.engine)
      }
      for (wait, added) in delays where wait.kind == .queue(.linkDelay) {
        assign(added + added / 5, of: part, to: wait)
      }
      let (rest, isTrip) = (excess[part.rawValue], !delays.isEmpty)
      delays += delaysAtMembers(in: part, finder, context)
      if let longest = DelayFinder.longest(of: delays), longest.length.explains(rest) {
        // These only repeat what the part says.
        let isUsual = longest.wait.kind == .part(.apply) || !isTrip && longest.wait.kind == .fsync
        if !isUsual { assign(rest, of: part, to: longest.wait) }
      } else if isTrip || part.isOfDisk && rest > DelayFinder.notableDelay * 2 {
        assign(rest, of: part, to: RequestWait(.unexplained))
      }
    }
  }

  /// Returns the delays that can hold up `part`, apart from those on the links that it crosses.
  private func delaysAtMembers(
    in part: LatencyPart, _ finder: DelayFinder, _ context: ClientContext
  )
    -> [DelayFinder.Delay]
  {
    func loop(_ member: MemberIndex) -> [DelayFinder.Delay] {
      finder.delays(inLoopOf: member, since: start, context.engine)
    }
    func link(from member: MemberIndex, to region: Int) -> [DelayFinder.Delay] {
      // A sender keeps the backlog of a slow link, but not that of a single late packet.
      finder.delays(
        from: context.engine.region(of: member), to: region, since: start, context.engine
      ).filter { $0.wait.kind != .networkDelay }
    }
    let backend = finder.delays(inBackendOf: path.responder, context)
    switch part {
    case .clientWait, .noLeader, .clientLink, .reply, .eventLink: return []
    case .serving:
      return (loop(path.server) + backend).filter {
        [.queue(.processor), .queue(.largeValues)].contains($0.wait.kind)
      }
    case .forwarding: return loop(path.leader)
    case .replication, .readBatch: return loop(path.leader) + loop(path.decider) + loop(path.server)
    case .commitNotice: return loop(path.leader) + loop(path.responder) + backend
    case .leaderQueueAndDisk:
      return loop(path.leader)
        + link(from: path.leader, to: context.engine.region(of: path.decider))
    case .followerDisk: return loop(path.decider)
    case .memberDisk: return loop(path.server) + backend
    case .apply:
      let manyKeys = min(context.engine.members[path.responder].changesDoneAt, context.now) - start
      let region = context.engine.region(of: path.responder)
      return loop(path.responder) + backend + [(RequestWait(.manyKeys, between: region), manyKeys)]
    case .fanOut:
      return link(from: path.responder, to: path.recipient)
        + backend.filter { $0.wait.kind == .queue(.largeValues) }
    }
  }
}

extension LatencyPart {
  fileprivate var isOfDisk: Bool {
    self == .leaderQueueAndDisk || self == .followerDisk || self == .memberDisk
  }
}
