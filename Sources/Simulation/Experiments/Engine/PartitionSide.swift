import Federation
import Plans
import SimNetwork

/// The stations on one side of a partition.
struct PartitionSide {
  private var regions: Set<Int> = []
  private var stations: Set<UInt64> = []

  init(
    _ endpoints: [ScenarioFault.Endpoint], _ groups: PlaceTable<ClusterID, Group>,
    _ runtimes: PlaceTable<MemberPlace, MemberRuntime>
  ) {
    for endpoint in endpoints {
      switch endpoint {
      case .region(let region): regions.insert(region)
      case .member(let group, let member):
        stations.insert(runtimes[groups[ClusterID(group)].member(at: member)].station.key)
      }
    }
  }

  func contains(_ station: Station) -> Bool {
    regions.contains(station.region) || stations.contains(station.key)
  }
}
