import FedsimControlPlane
import FedsimFederation
import FedsimPlans

// The nodes of the Kubernetes clusters, by region and by purpose.
extension Plan {
  /// The number of nodes that run pods in each region.
  package var workersByRegion: [Int] {
    regions.indices.map { region in
      kubernetes.reduce(0) { $0 + workerCount(of: $1, in: region) }
    }
  }

  /// The clusters that neither run the application nor are a hub. Every design keeps them.
  var otherClusters: [KubernetesPlan] {
    kubernetes.filter { cluster in
      !cluster.services.isEmpty && cluster.services.allSatisfy { $0.replicas == 0 }
        && !isHub(cluster)
    }
  }

  /// The site of a federation's hub; nil without one.
  var federationHub: Site? {
    guard let federation, federation.strategy.hasHub else { return nil }
    return sites[groups[federation.center].members[0].region]
  }

  private func isHub(_ cluster: KubernetesPlan) -> Bool {
    cluster.services.allSatisfy { $0.replicas == 0 } && kubernetes.count > 1
      && (federation?.strategy.hasHub == true && federation?.center ?? 0 == cluster.group
        || managementCluster == cluster.group)
  }

  /// The number of nodes in each region that belong to the clusters of the application.
  package var applicationWorkers: [Int] {
    let own = kubernetes.filter { !isHub($0) && !otherClusters.contains($0) }
    guard own.contains(where: { $0.podNodeCount(of: groups[$0.group]) > 0 }) else {
      return workersByRegion
    }
    return regions.indices.map { region in own.reduce(0) { $0 + workerCount(of: $1, in: region) } }
  }

  func workerCount(of cluster: KubernetesPlan, in region: Int) -> Int {
    let etcd = groups[cluster.group]
    let machines =
      cluster.podNodeCount(of: etcd) > cluster.workerCount ? cluster.machines(of: etcd) : []
    return cluster.pools.filter { $0.region == region }.reduce(0) { $0 + $1.count }
      + machines.count { etcd.members[$0].region == region }
  }
}
