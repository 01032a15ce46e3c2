import Plans

extension ScenarioSchema {
  static let service = SchemaObject(
    "service", "a service",
    "A multi-cluster Service. It takes exactly one of `endpoints`, `replicas`, `externalEndpoints` "
      + "and `externalName`.",
    [
      SchemaField(
        "name", .name, required: true, "The name of the service, unique within its namespace."),
      SchemaField("namespace", .name, fallback: "\"default\"", "The namespace of the service."),
      SchemaField(
        "endpoints", .map(keys: "clusters or regions", .integer(0...100_000)),
        "The clusters that export the service, each with its initial number of ready endpoints."),
      SchemaField(
        "replicas", .integer(1...255), flag: "Kubernetes Deployment spec.replicas",
        "The number of pods behind the service, which the hub schedules onto member clusters "
          + "according to `federation.placement`. Requires a hub."
      ),
      SchemaField(
        "startTime", .duration(DurationRange.wait), fallback: "\"5s\"",
        "The maximum time from creating a pod until it is ready. Each pod takes between 20% and "
          + "100% of this time. Requires `replicas`."
      ),
      SchemaField(
        "ports", .map(keys: "clusters or regions", .integer(1...65_535)),
        fallback: "80 in every cluster",
        "The port on which each cluster exports the service. If the ports conflict, the oldest "
          + "export wins (KEP-1645), and clusters with a different port receive no traffic. "
          + "Requires `endpoints`."
      ),
      SchemaField(
        "exportedAt", .map(keys: "clusters or regions", .duration(DurationRange.instant)),
        fallback: "the start of the run",
        "The time at which each cluster exports the service. Requires `endpoints`."),
      SchemaField(
        "volumes", .boolean, fallback: "false",
        "Whether the pods use persistent volumes, as in a StatefulSet, and therefore cannot move "
          + "to another cluster. Requires `replicas`."
      ),
      SchemaField(
        "headless", .boolean, fallback: "false", flag: "Kubernetes Service spec.clusterIP: None",
        "Whether the service name resolves to pod addresses, which clients cache for "
          + "`federation.nameTTL`. Otherwise it resolves to a virtual IP that routes to the "
          + "endpoints known to the client's cluster."
      ),
      SchemaField(
        "externalEndpoints", .list(region, 1...256), formerly: ["outside"],
        "The regions in which the service has a static endpoint outside of any cluster. These "
          + "endpoints are not health-checked."
      ),
      SchemaField(
        "externalName", .reference("a service"), flag: "Kubernetes Service spec.externalName",
        "Another service for which this service is a DNS alias."),
      SchemaField(
        "routes", .list(.object(route), 1...1_000), flag: "Kubernetes Ingress spec.rules",
        "Makes the service an Ingress, whose endpoints forward requests to other services by these "
          + "rules. Requires `endpoints`."
      ),
      SchemaField(
        "affinity", .duration(DurationRange.wait), fallback: "no session affinity",
        flag: "Kubernetes Service spec.sessionAffinityConfig.clientIP.timeoutSeconds",
        "The session affinity timeout. For this long after its last call, a client IP address "
          + "keeps using the same cluster, provided that the service still resolves to it."
      ),
    ])

  static let route = SchemaObject(
    "route", "a route",
    "An Ingress rule. A request uses the rule with the most specific matching host, and then the "
      + "longest matching path.",
    [
      SchemaField(
        "host", .text, fallback: "any host",
        "The host that the Ingress rule matches, such as \"shop.example\". In \"*.example\", the "
          + "wildcard matches one DNS label."
      ),
      SchemaField(
        "path", .text, fallback: "\"/\"",
        "The path prefix that the Ingress rule matches, compared by whole path segments."),
      SchemaField(
        "service", .reference("a service"), required: true,
        "The service that receives the matching requests."),
    ])
}
