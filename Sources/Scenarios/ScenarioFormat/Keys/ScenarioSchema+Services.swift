import FedsimJSON
import FedsimPlans

extension ServicePlan: ScenarioSection {
  static let defaults = ServicePlan(name: "", namespace: LoadPlan.defaultNamespace, backends: [])
}

extension IngressRoute: ScenarioSection {
  static let defaults = IngressRoute(host: nil, path: "/", service: 0)
}

extension ScenarioSchema {
  static let serviceKeys: KeyTable<ServicePlan> = KeyTable(
    "service", "a service",
    "A Service. It takes exactly one of `endpoints`, `replicas`, `externalEndpoints` and "
      + "`externalName`, and in Kubernetes clusters one of the first two. A managed database takes "
      + "none of them, and a service that steps export needs none.",
    refusals: [
      "retries": "set the clients' \"retries\" in \"load\"",
      "ttl": "write \"globalBalancer\": { \"preset\": \"dns\", \"ttl\": \"30s\" }",
      "rpo": "limit the metric \"database.lostSpan\" in \"expect\"",
      "lag": "use \"replicationLag\"",
      "stateful": "use \"volumes\": true, or \"replication\" for a database",
    ],
    [
      Key.stored(
        "name", \.name, .name, required: true,
        "The name of the service, unique within its namespace."),
      Key.stored("namespace", \.namespace, .name, "The namespace of the service."),
      Key.manual(
        "endpoints", .perCluster(.integer(0...100_000)),
        "The clusters that run the service, each with its initial number of ready pods. It can "
          + "also name regions of a Kubernetes cluster, which then keep their pods as if "
          + "each had a Deployment of its own."),
      Key.stored(
        "replicas", \.replicas, .optional(.integer(1...10_000)),
        flag: "Kubernetes Deployment spec.replicas",
        "The number of pods behind the service. Kubernetes clusters share them in proportion to "
          + "their workers. A hub places them by `federation.placement`."
      )
      .tuned("3", times: 3, for: .calls, risk: moreNodes),
      Key.stored(
        "startTime", \.startTime, .duration(.wait),
        "The maximum time from creating a pod until it is ready. Each pod takes between 20% and "
          + "100% of this time. Requires `replicas`."),
      Key.stored(
        "ports", \.ports, .perCluster(1...65_535),
        fallback: "\(ServicePlan.defaultPort) in every cluster",
        "The port on which each cluster exports the service. If the ports conflict, the oldest "
          + "export wins (KEP-1645), and clusters with a different port receive no traffic. "
          + "Requires `endpoints`."),
      Key.stored(
        "exportedAt", \.exportedAt, .instantPerCluster, fallback: "the start of the run",
        "The time at which each cluster exports the service. Requires `endpoints`."),
      Key.stored(
        "volumes", \.hasVolumes, .boolean,
        "Whether the pods form a StatefulSet with persistent volumes. In Kubernetes, such a pod "
          + "stays in its zone and is not replaced while its node is unreachable. In a federation, "
          + "it cannot move to another cluster."),
      Key.stored(
        "headless", \.isHeadless, .boolean, flag: "Kubernetes Service spec.clusterIP: None",
        "Whether the service name resolves to pod addresses, which clients cache for "
          + "`federation.nameTTL`. Otherwise it resolves to a virtual IP that routes to the "
          + "endpoints known to the client's cluster."),
      Key.stored(
        "externalEndpoints", \.outside, .regions, formerly: ["outside"],
        "The regions in which the service has a static endpoint outside of any cluster. These "
          + "endpoints are not health-checked."),
      Key.manual(
        "externalName", .service, flag: "Kubernetes Service spec.externalName",
        "Another service for which this service is a DNS alias."),
      Key.manual(
        "routes", .list(.object(routeKeys.object), 1...1_000),
        flag: "Kubernetes Ingress spec.rules",
        "Makes the service an Ingress, whose endpoints forward requests to other services by these "
          + "rules. Requires `endpoints`."),
      Key.stored(
        "affinity", \.affinity, .optional(.duration(.wait), nilAs: "none"),
        fallback: "no session affinity",
        flag: "Kubernetes Service spec.sessionAffinityConfig.clientIP.timeoutSeconds",
        "The session affinity timeout. For this long after its last call, a client IP address "
          + "keeps using the same cluster, provided that the service still resolves to it."),
    ] + trafficKeys + workloadKeys + databaseKeys,
    resolvedOrder: [
      "name", "namespace", "backends", "replicas", "startTime", "volumes", "headless", "outside",
      "externalName", "ports", "exportedAt", "routes",
    ],
    derived: { service, resolved in
      [
        "backends": .object(
          service.backends.filter(\.isDeclared).map {
            (resolved.plan.groups[$0.group].name, .number($0.endpoints))
          }),
        "externalName": service.alias.map(resolved.service) ?? .null,
        "routes": resolved.list(routeKeys, service.routes),
      ] + resolved.trafficValues(of: service)
    })

  static let routeKeys: KeyTable<IngressRoute> = KeyTable(
    "route", "a route",
    "An Ingress rule. A request uses the rule with the most specific matching host, and then the "
      + "longest matching path.",
    [
      Key.stored(
        "host", \.host, .optional(.text), fallback: "any host",
        "The host that the Ingress rule matches, such as \"shop.example\". In \"*.example\", the "
          + "wildcard matches one DNS label."),
      Key.stored(
        "path", \.path, .text,
        "The path prefix that the Ingress rule matches, compared by whole path segments."),
      Key.manual(
        "service", .service, required: true, "The service that receives the matching requests."),
    ],
    resolvedOrder: ["host", "path"],
    derived: { route, resolved in ["service": resolved.service(route.service)] })
}
