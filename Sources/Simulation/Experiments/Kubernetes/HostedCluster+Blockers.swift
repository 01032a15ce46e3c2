import FedsimControlPlane
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// What keeps the control plane of a cluster from working at one moment.
struct ControlPlaneState: Sendable {
  /// The first thing that is missing, from etcd up to the managers; nil if everything works.
  var blocker: Blocker?
  var hasSlowDisk: Bool = false
  /// The kubectl users who cannot reach any API server that is ready.
  var cutOffUsers: [Int] = []

  /// Returns why a command of `user` has failed; nil if this state does not explain it.
  func cause(ofFailureFor user: Int) -> Blocker? {
    if let blocker, blocker.stopsAPI { return blocker }
    return cutOffUsers.contains(user) ? .partition : hasSlowDisk ? .slowDisk : nil
  }
}

extension HostedCluster {
  func controlPlaneState(_ engine: Engine) -> ControlPlaneState {
    let users = layout.userLocations
    return ControlPlaneState(
      blocker: blocker(engine), hasSlowDisk: hasSlowDisk(engine),
      cutOffUsers: (0..<users.count).filter { !isReachable(from: users.lowerBound + $0, engine) })
  }

  /// Returns what keeps the cluster from carrying out a change; nil if nothing does.
  func blocker(_ engine: Engine) -> Blocker? {
    let (members, now) = (engine.groups[group].members, engine.now)
    let found: Blocker
    if engine.groups[group].reachableLeader == nil {
      guard members.contains(where: { engine.reachesQuorum($0) }) else {
        return members.contains { engine.isRunning($0) } ? .noQuorum : .controlPlaneDown
      }
      found = .etcdElection
    } else if !loads.indices.contains(where: { model.isServerReady(on: $0, at: now) }) {
      found = .apiServers
    } else if !model.runsControllers(of: .controllerManager, at: now) {
      found = .manager
    } else if !model.runsControllers(of: .scheduler, at: now) {
      found = .scheduler
    } else {
      return nil
    }
    return hasSlowDisk(engine) ? .slowDisk : found
  }

  /// Returns whether the leader, or every quorum, has a disk that is slow enough for elections.
  private func hasSlowDisk(_ engine: Engine) -> Bool {
    let (members, leader) = (engine.groups[group].members, engine.groups[group].leader)
    let limit = engine.groups[group].plan.electionTimeout / 2
    let slow = members.filter { engine.members[$0].disk.extra >= limit && engine.isRunning($0) }
    guard !slow.isEmpty else { return false }
    return slow.contains { $0 == leader }
      || members.count { engine.isRunning($0) } - slow.count <= members.count / 2
  }
}
