import FedsimControlPlane
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Follows the only pod of a GitOps controller, which works while it runs and reaches its own API.
struct ControllerPod: Sendable {
  /// The time for which it keeps running without its API, and the wait of a new process for the
  /// Lease of the old one. Argo CD has no Lease.
  private let patience: SimDuration
  private let startDelay: SimDuration
  /// The location of the process, and its node unless it runs on a control-plane machine.
  private struct Host: Equatable, Sendable {
    let location: Int
    let node: Int?
  }

  /// The host of the process, and the time from which it works; nil if there is no process.
  private var process: (host: Host, worksFrom: SimTime)?
  private var lastContact: SimTime = .zero
  /// The control-plane machine of the pod in a cluster without workers; nil in any other.
  private var machine: Int?
  /// The time at which the pod is removed from that machine; nil unless it is going to be.
  private var removedAt: SimTime?
  /// Whether the pod is on a node that has lost power, or is being replaced.
  private(set) var isLost: Bool = false

  init(_ settings: GitOpsSettings, in cluster: HostedCluster) {
    patience = settings.election.renewDeadline
    startDelay = settings.tool == .flux ? settings.election.leaseDuration : .zero
    machine = cluster.model.addOnNode == nil ? cluster.agentMachine : nil
    process = findHost(in: cluster).map { ($0, .zero) }
  }

  /// Looks at the pod in `cluster`, and returns its location; nil if the controller does not work.
  mutating func update(in cluster: HostedCluster, _ context: ClientContext) -> Int? {
    let now = context.now
    moveBetweenMachines(in: cluster, context)
    let host = findHost(in: cluster)
    isLost = host == nil
    guard let host, cluster.agentFaults.isEmpty else {
      process = nil
      return nil
    }
    if host.node.map(cluster.model.isCutOff) != true,
      cluster.isReachable(from: host.location, context.engine),
      cluster.blocker(context.engine)?.stopsAPI != true
    {
      lastContact = now
      if process?.host != host { process = (host, now + startDelay) }
    } else if process?.host != host || now - lastContact > patience {
      process = nil
    }
    return process.flatMap { $0.worksFrom <= now ? host.location : nil }
  }

  /// Returns where the pod runs; nil if it does not.
  private func findHost(in cluster: HostedCluster) -> Host? {
    if let machine {
      return cluster.model.hasPower(machine: machine) ? Host(location: machine, node: nil) : nil
    }
    guard let node = cluster.model.addOnNode, !cluster.stoppedNodes.contains(node) else {
      return nil
    }
    return Host(location: cluster.layout.nodes[node], node: node)
  }

  /// Replaces the pod of a control-plane machine once Kubernetes has removed it.
  private mutating func moveBetweenMachines(in cluster: HostedCluster, _ context: ClientContext) {
    guard let current = machine, cluster.blocker(context.engine) == nil,
      let delay = cluster.model.podRemovalDelay(onMachine: current)
    else {
      removedAt = nil
      return
    }
    let time = removedAt ?? context.now + delay
    removedAt = time
    guard time <= context.now else { return }
    machine = cluster.machines.indices.first(where: cluster.model.hasPower) ?? current
  }
}
