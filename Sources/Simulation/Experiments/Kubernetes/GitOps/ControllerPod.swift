import FedsimControlPlane
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Follows the only pod of a GitOps controller, which works while it runs and reaches its own API.
struct ControllerPod: Sendable {
  /// The time for which it keeps running without its API, and the wait of a new process for the
  /// Lease of the old one. Argo CD has no Lease.
  private let patience: SimDuration
  private let startDelay: SimDuration
  /// The node of the process, and the time from which it works; nil if there is no process.
  private var process: (node: Int, worksFrom: SimTime)?
  private var lastContact: SimTime = .zero
  /// Whether the pod is on a node that has lost power, or is being replaced.
  private(set) var isLost: Bool = false

  init(_ settings: GitOpsSettings, node: Int) {
    patience = settings.election.renewDeadline
    startDelay = settings.tool == .flux ? settings.election.leaseDuration : .zero
    process = (node, .zero)
  }

  /// Looks at the pod in `cluster`, and returns its location; nil if the controller does not work.
  mutating func update(in cluster: HostedCluster, _ context: ClientContext) -> Int? {
    let now = context.now
    let node = cluster.model.addOnNode.flatMap { cluster.stoppedNodes.contains($0) ? nil : $0 }
    isLost = node == nil
    guard let node, cluster.agentFaults.isEmpty else {
      process = nil
      return nil
    }
    let location = cluster.layout.nodes[node]
    if !cluster.model.isCutOff(node), cluster.isReachable(from: location, context.engine),
      cluster.blocker(context.engine)?.stopsAPI != true
    {
      lastContact = now
      if process?.node != node { process = (node, now + startDelay) }
    } else if process?.node != node || now - lastContact > patience {
      process = nil
    }
    return process.flatMap { $0.worksFrom <= now ? location : nil }
  }
}
