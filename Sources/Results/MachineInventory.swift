/// The machines that a scenario of Kubernetes clusters pays for when its run begins.
package struct MachineInventory: Equatable, Sendable {
  /// The nodes that run pods, including control-plane machines that do.
  package var workers: Int = 0
  /// The self-run machines that hold only a control plane or an etcd member.
  package var controlPlaneMachines: Int = 0
  package var managedControlPlanes: Int = 0
  /// The provider of each region, by the region's name.
  package var providers: [String: String] = [:]

  package init() {}
}
