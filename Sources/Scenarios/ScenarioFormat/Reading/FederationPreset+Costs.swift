import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimSimKernel

// The API calls of each system, counted in the source files that its card names.
extension FederationPreset {
  var copyCosts: CopyCosts {
    var costs = CopyCosts()
    if self == .fedsim || self == .serf { return costs }
    (costs.unchanged, costs.merges) = (0, true)
    switch self {
    case .karmadaPush, .karmadaPull:
      // A new template is claimed. Aggregation reads the template and writes its status too.
      (costs.newObjectCalls, costs.aggregationCalls) = (1, 2)
      (costs.workers, costs.writesWorksInSequence) = (5, true)
      // The status of a Work spends the hub's limit only if the hub pushes.
      if self == .karmadaPush { (costs.newWorkWrites, costs.workStatusWrites) = (2, 1) }
    case .karmada111, .karmada111Operator:
      // Each write builds a new client, and is not compared with the copy first.
      (costs.workers, costs.writesWorksInSequence) = (5, true)
      (costs.unchanged, costs.isLimited) = (1, false)
    case .ocm:
      (costs.changed, costs.unchanged, costs.workers) = (2, 1, 10)
      costs.writesWorksInSequence = true
    case .clusternet:
      // The agent tries to create the object first, and reads it when that fails.
      (costs.changed, costs.unchanged, costs.workers) = (3, 2, 2)
    case .argocd:
      // An automatic sync makes eight calls with the client for Applications:
      // - A status processor reads the Application and updates it with an operation
      //   (SetAppOperation), and patches its status to OutOfSync (persistAppStatus).
      // - An operation processor reads it again (processAppOperationQueueItem), and patches it for
      //   the start, the history and the end (setOperationState, persistRevisionHistory).
      // - A status processor patches the status to Synced.
      // The four Events of a sync use another client, which has a limit of its own. In the member
      // cluster, the dry run and the apply each read the object before the patch.
      costs.sync = CopyCosts.SyncCalls(hub: 8, memberReads: 2)
      costs.limitsHubRecords = false
    case .fleet:
      // Only the agent's read of the Content is limited. The hub's clients have no limit.
      (costs.workers, costs.writesWorksInSequence, costs.limitsHubRecords) = (50, true, false)
    case .lighthouse:
      (costs.changed, costs.unchanged, costs.workers) = (2, 1, 1)
      costs.linkCalls = CopyCosts.LinkCalls(changed: 4, unchanged: 3)
      // Every event waits in its queue for the shortest backoff.
      costs.debounce = .milliseconds(50) ... .milliseconds(50)
    case .clustermesh:
      costs.workers = 1
      costs.linkCalls = CopyCosts.LinkCalls(changed: 1, unchanged: 0)
    case .linkerd:
      (costs.changed, costs.workers, costs.merges, costs.skipsEndpoints) = (2, 1, false, true)
      costs.linkCalls = CopyCosts.LinkCalls(changed: 2, unchanged: 0)
      costs.repairEvery = .seconds(60)
    case .istio: (costs.changed, costs.debounce) = (0, .milliseconds(100) ... .seconds(10))
    case .consulPeering, .consulWAN: costs.workers = 1
    case .makeMirror:
      (costs.unchanged, costs.workers, costs.isByRevision, costs.merges) = (1, 1, true, false)
    case .kubefed, .federationV1, .nomad, .serf, .fedsim: break
    }
    if writesThroughAPIServer {
      (costs.writeTime, costs.readTime) = (APIServerCosts.write, APIServerCosts.read)
    }
    return costs
  }

  var writesThroughAPIServer: Bool {
    ![.clustermesh, .istio, .consulPeering, .consulWAN, .nomad, .makeMirror].contains(self)
  }
}
