import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The network paths that calls take. A place is a site of a federation, or a zone of a Kubernetes
/// cluster.
struct CallNetwork: Sendable {
  let places: [Station]
  /// The paths from the clients of each load to each place; empty for a load without calls.
  private var clientPaths: IndexedTable<LoadIndex, [RoundTripPath]> = IndexedTable()
  /// The paths between places, by `from * places.count + to`; nil or missing where no call goes.
  private var innerPaths: [PathID?] = []

  init(_ context: inout ClientContext) {
    let (services, table) = (context.engine.plan.services, context.endpoints)
    let places = context.looksUpEndpoints ? context.engine.siteStations : table.places
    self.places = places
    for load in context.loads {
      let targets = load.plan.mix.contains { $0.operation == .call } ? places : []
      clientPaths.append(targets.map { context.engine.openPaths(between: load.station, and: $0) })
    }
    guard !context.looksUpEndpoints || services.contains(where: { !$0.routes.isEmpty }) else {
      return
    }
    // Only ingresses and the callers of a replicated or exported service leave their cluster.
    let leavesCluster =
      context.looksUpEndpoints || services.contains { $0.replication != nil }
      || context.engine.plan.federation?.exportsServices == true
    let clusters = table.siteOfPlace.map { table.sites[$0].cluster }
    for from in places.indices {
      for to in places.indices {
        innerPaths.append(
          leavesCluster || clusters[from] == clusters[to]
            ? context.engine.openPath(from: places[from], to: places[to]) : nil)
      }
    }
  }

  func paths(of load: LoadIndex, to place: Int) -> RoundTripPath { clientPaths[load][place] }

  func path(from source: Int, to target: Int) -> PathID {
    guard let path = innerPaths[source * places.count + target] else {
      preconditionFailure("a call was routed out of its cluster")
    }
    return path
  }

  func paths(between one: Int, and other: Int) -> RoundTripPath {
    (path(from: one, to: other), path(from: other, to: one))
  }

  /// Returns whether packets pass between two places in both directions.
  func connects(_ one: Int, _ other: Int, _ engine: Engine) -> Bool {
    !engine.isCut(paths(between: one, and: other))
  }
}
