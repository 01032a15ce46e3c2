import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// The clusters in which loads, steps, pods or ingresses look up each service. No set is iterated.
struct ServiceCallers {
  private(set) var byService: [Set<ClusterID>]
  private(set) var all: Set<ClusterID> = []

  init(_ context: ClientContext, _ directory: ServiceDirectory) {
    let plan = context.engine.plan
    byService = plan.services.map { _ in [] }
    var pending: [(service: Int, callers: [ClusterID])] = []
    for load in context.loads where load.plan.mix.contains(where: \.operation.namesService) {
      pending += plan.services(of: load.plan).map { ($0, [load.cluster]) }
    }
    for case let request? in plan.steps.map(\.request) where request.action == .resolve {
      if let service = request.service { pending.append((service, [ClusterID(request.group)])) }
    }
    while let (named, callers) = pending.popLast() {
      // A load can look up a name that no service has.
      guard named < byService.count else { continue }
      let service = plan.services[named].alias ?? named
      if byService[service].isEmpty {
        let hosts = directory.clusters(of: ServiceID(service))
        let next =
          plan.services[service].dependencies + plan.services[service].routes.map(\.service)
        pending += next.map { ($0, hosts.isEmpty ? callers : hosts) }
      }
      byService[service].formUnion(callers)
      all.formUnion(callers)
    }
  }
}
