import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension RemedyCatalog {
  /// The changes that could shorten the outage of a database, or prevent its loss of writes.
  var forDatabases: [Remedy] {
    plan.kubernetesServices.enumerated().flatMap { index, service -> [Remedy] in
      func occurs(_ metric: Metric, _ kinds: [String]) -> Bool {
        kinds.contains { kind in
          let filter = Labels([.init(.service, service.name), .init(.kind, kind)])
          return outcome.value(metric, .value, filter: filter).present.contains { $0 > 0 }
        }
      }
      var found: [Remedy] = []
      if occurs(.callRootCauses, [Blocker.promotion, .noPromotion].map(\.rawValue)) {
        let seconds = min(120, (service.promoteAfter?.nanoseconds ?? .max) / 2_000_000_000)
        found.append(
          Remedy(
            "services.\(index).promoteAfter=\(seconds)s",
            field: "a rehearsed promotion of a replica",
            risk: "A promotion loses the writes that the replica lacks."))
      }
      if service.replication == .lock, !service.patroni.hasFailsafeMode {
        found.append(
          Remedy(
            "services.\(index).patroni.failsafeMode=true", field: "Patroni \(Upstream.failsafeMode)"
          ))
      }
      if occurs(.callRootCauses, [Blocker.noStandby.rawValue]) {
        found.append(
          Remedy(
            "services.\(index).synchronous=false", field: "asynchronous replication",
            risk: "A failover then loses writes, which a third site would avoid."))
      }
      if !service.isSynchronous, occurs(.dataLostWrites, WriteLoss.allCases.map(\.rawValue)) {
        found.append(
          Remedy(
            "services.\(index).synchronous=true", field: "synchronous replication",
            risk: "Writes stop while no standby can be reached."))
      }
      return found
    }
  }
}
