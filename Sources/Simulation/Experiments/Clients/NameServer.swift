import Federation
import Workloads

/// A cluster that clients outside of all clusters can ask for names.
struct NameServer: Sendable {
  let group: ClusterID
  let endpoints: Endpoints<MemberPlace>
}

extension Clients {
  /// A lookup of load `l` came to nothing: where its cluster cannot be reached, its clients turn to
  /// the nearest that can, as resolvers do with the name servers of a zone.
  mutating func askAnotherCluster(_ l: LoadPlace, _ engine: inout Engine) {
    let servers = loads[l].nameServers
    let next = servers.first { server in
      engine.groups[server.group].members.contains { canReach($0, l, &engine) }
    }
    guard let next, next.group != loads[l].group else { return }
    loads[l].group = next.group
    loads[l].endpoints = next.endpoints
  }
}
