import FedsimControlPlane
import FedsimPlans
import FedsimRegions
import FedsimResults

extension Plan {
  /// Returns the machines of `clusters`, which are among the plan's Kubernetes clusters.
  package func machines(of clusters: [KubernetesPlan]) -> MachineInventory {
    var inventory = MachineInventory()
    for region in regions {
      // A site of one's own is its own provider.
      let cloud = try? RegionCatalogue.builtIn.region(named: region.name)
      inventory.providers[region.name] = cloud?.provider.title ?? region.name
    }
    for cluster in clusters {
      let etcd = groups[cluster.group]
      let nodes = cluster.podNodeCount(of: etcd)
      inventory.workers += nodes
      if cluster.settings.isManaged {
        inventory.managedControlPlanes += 1
      } else {
        let machinesWithPods = nodes - cluster.workerCount
        inventory.controlPlaneMachines += etcd.members.count { !$0.joinsLater } - machinesWithPods
      }
    }
    return inventory
  }
}
