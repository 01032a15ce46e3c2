import FedsimControlPlane
import FedsimControllers
import FedsimFederation
import FedsimSimKernel

// The calls that each hub and its agents make to the hub. Those of Karmada 1.18 and of Open Cluster
// Management's agent are from audit logs, and the others were counted in the source.
extension FederationPreset {
  private typealias Step = HubCosts.Step
  private typealias Delivery = HubCosts.Delivery

  /// The calls of the preset's hub; nil if it has none, or stands for no real system.
  var hubCosts: HubCosts? {
    var costs = HubCosts()
    costs.callTime = APIServerCosts.write
    switch self {
    case .karmadaPush, .karmadaPull: Self.addKarmada(to: &costs)
    case .karmada111, .karmada111Operator:
      // Events have a limit of their own, and each kind of object has one too.
      (costs.newBinding, costs.scheduling) = (Step(1, other: 1), Step(other: 1))
      (costs.changedBinding, costs.work, costs.deletion) = (Step(1), Step(1), Step(1, other: 1))
      (costs.new, costs.removed) = (
        Delivery(before: 1, after: 1, statusWrites: 1), Delivery(after: 1)
      )
      costs.status = Step(1)
    case .ocm:
      // The hub adds a finalizer to a ManifestWorkReplicaSet, and removes it at the end.
      (costs.newBinding, costs.work, costs.status, costs.deletion) = (
        Step(1), Step(1), Step(1), Step(1)
      )
      costs.new = Delivery(before: 1, after: 1, statusWrites: 1)
      costs.changed = Delivery(after: 1, statusWrites: 1, conflicts: 1)
      costs.removed = Delivery(after: 2, statusWrites: 2, conflicts: 2)
      (costs.claimWorkers, costs.reportWorkers, costs.pollsOnlyPods) = (1, 10, true)
    case .clusternet:
      // The hub adds the finalizers itself, and an update changes no status.
      (costs.newBinding, costs.scheduling, costs.changedBinding) = (Step(2), Step(1), Step(1))
      (costs.work, costs.deletion) = (Step(1), Step(1))
      (costs.new, costs.removed) = (Delivery(after: 1), Delivery(after: 1))
    case .kubefed, .federationV1:
      // There are no Works. The hub adds a finalizer, writes the copies, and then the status.
      (costs.newBinding, costs.deletion) = (Step(1), Step(1))
      costs.status = Step(self == .kubefed ? 2 : 1)
      let delivery = Delivery(events: self == .kubefed ? 0 : 1)
      (costs.new, costs.changed, costs.removed) = (delivery, delivery, delivery)
    case .argocd:
      // An automatic sync makes eight calls with the client for Applications:
      // - A status processor reads the Application and updates it with an operation
      //   (SetAppOperation), and patches its status to OutOfSync (persistAppStatus).
      // - An operation processor reads it again (processAppOperationQueueItem), and patches it for
      //   the start, the history and the end (setOperationState, persistRevisionHistory).
      // - A status processor patches the status to Synced.
      // The four Events of a sync use another client, which has a limit of its own. In the member
      // cluster, the dry run and the apply each read the object before the patch.
      let sync = Delivery(before: 5, after: 3)
      (costs.new, costs.changed, costs.removed) = (sync, sync, sync)
      (costs.memberReads, costs.syncsPairs) = (2, true)
    case .fleet:
      // The hub's clients have no limit, so its capacity is fitted to two reports of 280 and 210
      // BundleDeployments per second (SUSE's blog of December 2025, and rancher/fleet issue 4599).
      costs.capacity = RateLimit(perSecond: 250, burst: 50)
      // The agent reads the Content before each deployment.
      (costs.newBinding, costs.changedBinding) = (Step(other: 2), Step(other: 1))
      (costs.work, costs.status, costs.deletion) = (
        Step(1, other: 1), Step(other: 1), Step(other: 1)
      )
      (costs.new, costs.changed) = (Delivery(before: 1, after: 1), Delivery(before: 1, after: 1))
      costs.limitsClaims = false
    default: return nil
    }
    return costs
  }

  private static func addKarmada(to costs: inout HubCosts) {
    // The detector claims the template and creates the binding, which the scheduler patches.
    (costs.newBinding, costs.scheduling) = (Step(2, events: 2), Step(other: 3, events: 2))
    (costs.changedBinding, costs.work) = (Step(1, other: 1, events: 3), Step(1))
    // The detector reads a deleted template, and the binding loses its finalizer.
    costs.deletion = Step(2)
    // An exported EndpointSlice is written as a Work, as a slice and in a binding.
    costs.relay = Step(3)
    // A new Work gets the conditions Dispatching and Applied, and the status of its copy. The last
    // two come from different controllers and conflict.
    costs.new = Delivery(before: 1, after: 1, statusWrites: 1, conflicts: 1, events: 4)
    (costs.changed, costs.restartEvents) = (Delivery(events: 3), 2)
    costs.removed = Delivery(after: 1)
    // For a workload, aggregation also reads the template and writes its status.
    costs.aggregation = HubCosts.Aggregation(
      ofObject: Step(1, events: 1), ofWorkload: Step(3, events: 2),
      statusChange: Step(1, events: 2),
      afterCreate: HubCosts.StatusChanges(4, within: .milliseconds(60)),
      afterUpdate: HubCosts.StatusChanges(7, within: .milliseconds(300)))
    // These local processing times, and the two above, are fitted to three-regions-quiet.json.
    (costs.workTime, costs.workloadWorkTime) = (.milliseconds(4), .milliseconds(12))
  }
}
