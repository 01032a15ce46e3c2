import FedsimFederation
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Builds the `CallFlows` of a federation without Kubernetes clusters. Its clients choose among the
/// sites that their lookups return, so the latest lookup of each load stands for all of its calls.
struct SiteFlows: Sendable {
  private struct Key: Hashable, Sendable {
    let load: LoadIndex
    let service: Int
    /// The site of the ingress that chooses; nil if the client does.
    let ingress: Int?
  }

  /// The sites that each latest lookup returned. Never iterated.
  private var lookups: [Key: [SiteEndpoints]] = [:]

  /// Returns the number in `ServerQueues` of the endpoints of `service` at `site`.
  static func server(of service: Int, at site: Int, _ network: CallNetwork) -> Int {
    service * network.places.count + site
  }

  mutating func recordEndpoints(of hop: MeshHop, for load: LoadIndex) {
    let ingress: Int? = if case .ingress(let site) = hop.source { site } else { nil }
    lookups[Key(load: load, service: hop.service, ingress: ingress)] = hop.endpoints
  }

  /// Adds the flow of the calls from `load` to `service` to `flows`, and returns its number.
  func flow(
    of load: LoadIndex, to service: Int, from ingress: Int? = nil,
    _ clients: borrowing CallRouting, _ flows: inout CallFlows, _ context: ClientContext
  ) -> Int {
    let known = lookups[Key(load: load, service: service, ingress: ingress)] ?? []
    let source: MeshHop.Source = ingress.map { .ingress(site: $0) } ?? .client(load)
    let shares =
      ingress == nil && clients.states.services[service].globalBalancer != nil
      ? [clients.balancers.siteShares(of: service, for: load, context).map { ($0.number, $1) }]
      : clients.mesh.shares(of: service, from: source, among: known, context)
    var tries: [[CallFlows.Target]] = []
    for own in shares {
      tries.append(targets(own, of: load, to: service, from: ingress, clients, &flows, context))
    }
    return clients.mesh.addFlow(ofTries: tries, to: &flows)
  }

  /// Returns a target for each of `shares` that reaches a site with endpoints.
  private func targets(
    _ shares: [(site: Int, share: Double)], of load: LoadIndex, to service: Int, from ingress: Int?,
    _ clients: borrowing CallRouting, _ flows: inout CallFlows, _ context: ClientContext
  ) -> [CallFlows.Target] {
    let (services, network) = (clients.states.services, clients.states.network)
    var targets: [CallFlows.Target] = []
    for (site, share) in shares {
      let ready = context.readyEndpoints(of: ServiceID(service), at: site)
      let isReached =
        ingress.map { network.connects($0, site, context.engine) }
        ?? !context.engine.isCut(network.paths(of: load, to: site))
      guard ready > 0, isReached else { continue }
      var dependencies: [Int] = []
      if ingress == nil, let backend = clients.resolvers[load].backends[ServiceID(service)] {
        let target = services[backend].alias ?? backend.number
        dependencies = [flow(of: load, to: target, from: site, clients, &flows, context)]
      }
      targets.append(
        CallFlows.Target(
          server: Self.server(of: service, at: site, network), share: share,
          capacity: services[service].podCapacity * Double(ready), dependencies: dependencies))
    }
    return targets
  }
}
