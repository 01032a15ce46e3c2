import FedsimFederation
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel

/// Builds the `CallFlows` of a federation without Kubernetes clusters. Its clients choose among the
/// sites that their lookups return, so the latest choice of each load stands for all of its calls.
struct SiteFlows: Sendable {
  private struct Key: Hashable, Sendable {
    let load: LoadIndex
    let service: Int
    /// The site of the ingress that chooses; nil if the client does.
    let ingress: Int?
  }

  /// The sites among which each latest choice was made. Never iterated.
  private var choices: [Key: [SiteEndpoints]] = [:]

  /// Returns the number in `ServerQueues` of the endpoints of `service` at `site`.
  static func server(of service: Int, at site: Int, _ network: CallNetwork) -> Int {
    service * network.places.count + site
  }

  mutating func recordChoice(
    among sites: [SiteEndpoints], of service: Int, for load: LoadIndex, from caller: ServiceCaller
  ) {
    let ingress: Int? = if case .ingress(let site) = caller { site } else { nil }
    choices[Key(load: load, service: service, ingress: ingress)] = sites
  }

  /// Adds the flow of the calls from `load` to `service` to `flows`, and returns its number.
  func flow(
    of load: LoadIndex, to service: Int, from ingress: Int? = nil,
    _ clients: borrowing CallRouting, _ flows: inout CallFlows, _ context: ClientContext
  ) -> Int {
    let (services, network) = (clients.states.services, clients.states.network)
    let chosen = choices[Key(load: load, service: service, ingress: ingress)] ?? []
    let total = Double(max(1, chosen.reduce(0) { $0 + $1.count }))
    let shares =
      ingress == nil && services[service].globalBalancer != nil
      ? clients.balancers.siteShares(of: service, for: load, context).map { ($0.number, $1) }
      : chosen.map { ($0.site, Double($0.count) / total) }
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
    return flows.add(targets: targets)
  }
}
