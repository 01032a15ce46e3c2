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
      (costs.workers, costs.writesWorksInSequence) = (5, true)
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
    case .fleet:
      // The agent's read of the Content is limited, and stands for its calls in the member cluster.
      (costs.workers, costs.writesWorksInSequence) = (50, true)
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
    case .argocd, .kubefed, .federationV1, .nomad, .serf, .fedsim: break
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
