import Controllers
import Federation
import JSON
import Plans
import SimKernel

extension ResolvedPlan {
  func federation(_ federation: FederationPlan) -> JSONNode {
    let (health, watches) = (federation.health, federation.watches)
    return [
      "preset": .string(federation.system.name),
      "strategy": .string(federation.strategy.rawValue),
      "hub": federation.strategy.hasCenter
        ? groupName(federation.hub ?? 0) : federation.hub.map(groupName) ?? .null,
      "placement": federation.strategy.hasHub ? placement(federation.placement) : .null,
      "controllers": federation.strategy.hasHub ? controllers(federation.controllers) : .null,
      "health": health.preset == .none ? .null : .string(health.preset.rawValue),
      "evictAfter": time(health.evictAfter, orElse: "never"),
      "evictUnreadyAfter": time(health.evictUnreadyAfter ?? health.evictAfter, orElse: "never"),
      "failbackAfter": time(health.failbackAfter, orElse: "never"),
      "fenceAfter": time(health.fenceAfter, orElse: "never"),
      "conflicts": .string(federation.conflicts?.rawValue),
      "clocksAhead": .object(
        federation.clocksAhead.map { (plan.groups[$0.group].name, time($0.by)) }),
      "share": .array(federation.shares.map(share)),
      "watchers": .number(federation.watchers), "batchLimit": .number(watches.batchLimit),
      "copiesPerSecond": watches.writes.map { .verbatim($0.perSecondText) } ?? "unlimited",
      "backoff": waits(watches.backoff),
      "streamDeadAfter": time(watches.streamDeadAfter),
      "bookmarkEvery": time(watches.bookmarkEvery),
      "listEvery": federation.strategy == .snapshotDiff || watches.listEvery != .seconds(1)
        ? time(watches.listEvery) : .null,
      "compareEvery": time(watches.compareEvery, orElse: "never"),
      "endpointChoice": .string(federation.endpointChoice.rawValue),
      "headlessChoice": .string(federation.headlessChoice.rawValue),
      "staleEndpoints": .string(federation.staleEndpoints.rawValue),
      "nameTTL": time(federation.nameTTL),
      "services": .array(federation.services.map { service($0, federation) }),
    ]
  }

  private func groupName(_ number: Int) -> JSONNode { .string(plan.groups[number].name) }

  private func waits(_ range: ClosedRange<SimDuration>) -> JSONNode {
    .array([time(range.lowerBound), time(range.upperBound)])
  }

  private func byGroup(_ numbers: [Int: Int]) -> JSONNode {
    .object(
      numbers.sorted { $0.key < $1.key }.map { (plan.groups[$0.key].name, .number($0.value)) })
  }

  func placement(_ placement: FederationPlan.Placement) -> JSONNode {
    [
      "clusters": placement.clusters.map { .number($0) } ?? "all",
      "regions": .number(placement.regions),
      "only": .array(placement.allowed.map(groupName)),
      "prefer": .array(placement.preferred.map(groupName)),
      "division": .string(placement.division.rawValue),
      "weights": byGroup(placement.weights), "room": byGroup(placement.room),
      "wave": placement.wave.map { .number($0) } ?? "all", "soak": time(placement.soak),
      "deletion": .string(placement.deletion.rawValue),
      "deletionGrace": time(placement.deletionGrace, orElse: "for ever"),
      "correctDrift": .bool(placement.correctsDrift), "addedBytes": byGroup(placement.addedBytes),
    ]
  }

  private func controllers(_ controllers: ControllerSettings) -> JSONNode {
    [
      "workers": .number(controllers.workers),
      "callsPerSecond": controllers.limit.map { .verbatim($0.perSecondText) } ?? "unlimited",
      "burst": .number(controllers.limit?.burst),
      "writesPerSecond": controllers.ownWrites.map { .verbatim($0.perSecondText) } ?? "unlimited",
      "reportEvery": time(controllers.reportEvery, orElse: "at once"),
      "retry": .array([time(controllers.retry.base), time(controllers.retry.longest)]),
      "forgetFailures": .bool(controllers.retry.resetsOnReconnect),
    ]
  }

  private func share(_ share: FederationPlan.Share) -> JSONNode {
    [
      "resource": share.resource.map { .string($0.rawValue) } ?? "all",
      "namespace": share.namespace.map { .string($0) } ?? "all",
      "with": .array(share.groups.map(groupName)),
    ]
  }

  private func service(_ service: ServicePlan, _ federation: FederationPlan) -> JSONNode {
    [
      "name": .string(service.name), "namespace": .string(service.namespace),
      "backends": .object(
        service.backends.map { (plan.groups[$0.group].name, .number($0.endpoints)) }),
      "replicas": .number(service.replicas), "startTime": time(service.startTime),
      "volumes": .bool(service.hasVolumes), "headless": .bool(service.isHeadless),
      "outside": .array(service.outside.map { .string(regionName($0)) }),
      "externalName": service.alias.map { .string(federation.services[$0].name) } ?? .null,
      "ports": byGroup(service.ports),
      "exportedAt": .object(
        service.exportedAt.sorted { $0.key < $1.key }
          .map { (plan.groups[$0.key].name, time($0.value)) }),
      "routes": .array(
        service.routes.map { route in
          [
            "host": .string(route.host), "path": .string(route.path),
            "service": .string(federation.services[route.service].name),
          ]
        }),
      "affinity": time(service.affinity, orElse: "none"),
    ]
  }
}
