import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimTracing

/// What the clients of one region got in one second.
enum ClientSecond: Equatable {
  case idle
  /// Some requests succeeded, with this median latency.
  case served(SimDuration)
  /// None did, although the clients were waiting or got errors.
  case unserved
}

/// The beginning or the end of a time in which no request of a region succeeds.
enum ServiceChange {
  /// `cause` is a clause; nil if it is not known.
  case stopped(region: Int, isFailing: Bool, cause: String?)
  case resumed(region: Int)
}

/// Follows the writes of each region's clients, or all of their requests if no load writes.
final class ClientMonitor {
  struct RegionState {
    /// The latest whole seconds, oldest first.
    fileprivate(set) var seconds: [ClientSecond] = []
    /// Whether no request succeeds, and whether any has failed since the last one did.
    fileprivate(set) var isUnserved: Bool = false
    var isFailing: Bool { failure != nil }

    /// The latencies of the current second, and whether it has had a time without service.
    fileprivate var latencies: [SimDuration] = []
    fileprivate var wasUnserved: Bool = false
    /// When the newest request that has succeeded was due, and when any last succeeded.
    fileprivate var servedUpTo: SimTime = SimTime(nanoseconds: -1)
    fileprivate var lastSuccess: SimTime?
    /// The first of the later requests that has failed.
    fileprivate var failure: EndedRequest?
    /// Whether the lack of service has been reported, and the obstacle that was last named.
    fileprivate var isReported: Bool = false
    fileprivate var reportedObstacle: String?
    /// The obstacle of the latest sample, and since when it has been the same.
    fileprivate var obstacle: (clause: String?, since: SimTime) = (nil, .zero)

    /// Notes the `clause` of the current obstacle, and returns whether it is to be reported.
    fileprivate mutating func shouldReport(_ clause: String?, at now: SimTime) -> Bool {
      if clause != obstacle.clause { obstacle = (clause, now) }
      // Clients try one member after another, so a further obstacle must have lasted.
      let hasLasted = clause != nil && now - obstacle.since >= ClientMonitor.patience
      guard !isReported || hasLasted && clause != reportedObstacle else { return false }
      (isReported, reportedObstacle) = (true, clause)
      return true
    }

    /// The second that has not ended yet.
    var currentSecond: ClientSecond {
      guard !latencies.isEmpty else { return wasUnserved ? .unserved : .idle }
      return .served(latencies.ordered()[latencies.count / 2])
    }
  }

  /// The requests of one region that are in flight and newer than its last success.
  private struct Backlog {
    var oldest: SimTime
    var newest: SimTime
    /// The member that is to serve the newest.
    var member: MemberIndex
  }

  /// The time without a success after which clients count as unserved.
  private static let patience: SimDuration = .seconds(1)
  /// The time that the first election may take before it is reported as an outage.
  private static let startUp: SimDuration = .seconds(5)
  private static let keptSeconds: Int = 60

  /// The state of each region of the plan; nil for one without clients.
  private(set) var regions: [RegionState?]
  private let followsWrites: Bool
  /// The words for the requests in a sentence, which say so if only API servers send them.
  let subject: String
  /// The region of each load; nil for a load that is not followed.
  private let loadRegions: [Int?]

  init(_ plan: Plan) {
    let operations = plan.loads.map { $0.mix.map(\.operation) }
    let followsWrites = operations.contains { $0.contains(where: \.isWrite) }
    let loadRegions: [Int?] = zip(plan.loads, operations).map { load, operations in
      let isFollowed = operations.contains { Self.follows($0, onlyWrites: followsWrites) }
      return isFollowed && !plan.isEndUsers(load) ? load.region : nil
    }
    (self.followsWrites, self.loadRegions) = (followsWrites, loadRegions)
    let followed = zip(plan.loads, loadRegions).filter { $1 != nil }
    let areAPIServers = followed.allSatisfy { load, _ in load.apiServerZone != nil }
    subject = areAPIServers ? "API servers' writes" : followsWrites ? "writes" : "requests"
    regions = plan.regions.indices.map { loadRegions.contains($0) ? RegionState() : nil }
  }

  /// The same in one word.
  var noun: String { followsWrites ? "writes" : "requests" }

  private static func follows(_ operation: LoadPlan.Operation, onlyWrites: Bool) -> Bool {
    onlyWrites ? operation.isWrite : !operation.isHeld
  }

  private func region(of operation: LoadPlan.Operation, load: Int) -> Int? {
    Self.follows(operation, onlyWrites: followsWrites) ? loadRegions[load] : nil
  }

  func record(_ request: EndedRequest) {
    guard let region = region(of: request.kind, load: request.load),
      var state = regions[region].take()
    else { return }
    if request.error == nil {
      state.latencies.append(request.ended - request.due)
      state.servedUpTo = max(state.servedUpTo, request.due)
      (state.lastSuccess, state.failure) = (request.ended, nil)
    } else if request.due > state.servedUpTo, state.failure == nil {
      state.failure = request
    }
    regions[region] = state
  }

  /// Updates which regions are unserved, and returns the changes. It must be called at every whole
  /// second, and several times in between.
  func sample(_ run: TracedRun, at now: SimTime) -> [ServiceChange] {
    let backlogs = backlogs(in: run)
    var changes: [ServiceChange] = []
    for region in regions.indices {
      guard var state = regions[region].take() else { continue }
      let waitingSince = min(backlogs[region]?.oldest ?? now, state.failure?.due ?? now)
      let silence = now - max(waitingSince, state.lastSuccess ?? .zero)
      let isStartingUp = state.lastSuccess == nil && now < .zero + Self.startUp
      state.isUnserved = silence >= Self.patience && !isStartingUp
      if state.isUnserved {
        state.wasUnserved = true
        // The clients were already waiting in the previous second.
        if state.seconds.last == .idle { state.seconds[state.seconds.count - 1] = .unserved }
        let member = backlogs[region]?.member
        let obstacle = run.obstacle(in: region, at: member, of: state.failure?.cluster)
        if state.shouldReport(obstacle, at: now) {
          let cause = obstacle ?? state.failure?.error
          changes.append(.stopped(region: region, isFailing: state.isFailing, cause: cause))
        }
      } else if state.isReported, !state.latencies.isEmpty {
        state.isReported = false
        changes.append(.resumed(region: region))
      }
      if now > .zero, now.nanoseconds % SimDuration.seconds(1).nanoseconds == 0 {
        state.seconds = state.seconds.suffix(Self.keptSeconds - 1) + [state.currentSecond]
        (state.latencies, state.wasUnserved) = ([], false)
      }
      regions[region] = state
    }
    return changes
  }

  private func backlogs(in run: TracedRun) -> [Backlog?] {
    var backlogs: [Backlog?] = regions.map { _ in nil }
    run.context.operations.forEachInFlight { operation in
      let (due, member) = (operation.intended, operation.member)
      guard let region = region(of: operation.kind, load: operation.load.number),
        let servedUpTo = regions[region]?.servedUpTo, due > servedUpTo
      else { return }
      var backlog = backlogs[region] ?? Backlog(oldest: due, newest: due, member: member)
      backlog.oldest = min(backlog.oldest, due)
      if due > backlog.newest { (backlog.newest, backlog.member) = (due, member) }
      backlogs[region] = backlog
    }
    return backlogs
  }
}

extension TracedRun {
  /// Returns a clause on what keeps the clients in `region` from being served; nil if nothing does.
  /// They wait for `member`, or else `failing` is the cluster that has given them an error.
  fileprivate func obstacle(in region: Int, at member: MemberIndex?, of failing: ClusterID?)
    -> String?
  {
    guard let cluster = member.map({ engine.cluster(of: $0) }) ?? failing else { return nil }
    if let own = obstacle(toClientsIn: region, of: cluster, at: member) { return own }
    // A cluster forwards writes to the hub or the primary, if the federation has one.
    return engine.plan.federation?.owner.flatMap { obstacle(toClientsIn: region, of: $0, at: nil) }
  }

  private func obstacle(toClientsIn region: Int, of cluster: ClusterID, at member: MemberIndex?)
    -> String?
  {
    let isHub = cluster == engine.plan.federation?.authority
    guard let leader = engine.groups[cluster].reachableLeader else {
      let etcd = isHub ? "the hub's etcd" : "etcd"
      switch engine.obstacleToElection(in: cluster) {
      case .noQuorum: return "\(etcd) has no quorum"
      case .reconnecting: return "an election waits for TCP to retransmit or reconnect"
      case .oldLog: return "no member that reaches a majority has a recent enough log"
      default: return "\(etcd) has no leader"
      }
    }
    if engine.isPartitioned(region, from: engine.region(of: leader)) {
      return "they cannot reach the \(isHub ? "hub" : "leader")"
    }
    guard let member else { return nil }
    let subject = "their member \(label(of: member))"
    guard engine.isRunning(member) else { return "\(subject) is not running" }
    switch engine.obstacle(between: member, andLeader: leader) {
    case .memberCutOff: return "\(subject) cannot reach the leader"
    case .reconnecting: return "\(subject) waits for TCP to retransmit or reconnect"
    default: return nil
    }
  }
}
