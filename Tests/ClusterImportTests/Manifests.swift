import FedsimClusterImport

/// Small manifests in YAML, all in the namespace "shop".
enum Manifests {
  static func object(_ kind: String, _ name: String, _ body: String, api: String = "v1") -> String {
    "---\napiVersion: \(api)\nkind: \(kind)\nmetadata: { name: \(name), namespace: shop "
      + "}\n\(body)\n"
  }

  /// Returns a workload whose pods have the label `app`, by default its name.
  static func workload(
    _ name: String, _ replicas: Int = 2, kind: String = "Deployment", app: String? = nil,
    labels: String = "", container: String = "", pod: String = ""
  ) -> String {
    object(
      kind, name,
      "spec: { replicas: \(replicas), template: { metadata: { labels: { \(labels)app: "
        + "\(app ?? name) } }, "
        + "spec: { \(pod)containers: [{ \(container)name: main }] } } }")
  }

  static func service(_ name: String, app: String? = nil, _ keys: String = "") -> String {
    object("Service", name, "spec: { \(keys)selector: { app: \(app ?? name) } }")
  }

  /// Returns a workload and its Service.
  static func served(
    _ name: String, _ replicas: Int = 2, kind: String = "Deployment", container: String = "",
    isExposed: Bool = false
  ) -> String {
    workload(name, replicas, kind: kind, container: container)
      + service(name, isExposed ? "type: LoadBalancer, " : "")
  }

  static func env(_ variables: KeyValuePairs<String, String>) -> String {
    "env: [\(variables.map { "{ name: \($0), value: '\($1)' }" }.joined(separator: ", "))], "
  }

  static func ingress(_ name: String, to backends: [String], _ keys: String = "") -> String {
    let paths = backends.enumerated().map {
      "{ path: /\($0), backend: { service: { name: \($1) } } }"
    }
    return object(
      "Ingress", name,
      "spec: { \(keys)rules: [{ http: { paths: [\(paths.joined(separator: ", "))] } }] }")
  }

  static func autoscaler(of name: String, _ keys: String) -> String {
    object("HorizontalPodAutoscaler", name, "spec: { scaleTargetRef: { name: \(name) }, \(keys) }")
  }

  /// Returns a list with the given numbers of workers in the zones of each region.
  static func nodes(
    _ regions: [(name: String, zones: [Int])] = [("us-east-1", [1, 1, 1])], from first: Int = 0
  ) -> String {
    let places = regions.flatMap { name, zones in
      zip(zones, ["a", "b", "c"]).flatMap { Array(repeating: (name, name + $1), count: $0) }
    }
    return ClusterFiles.list(
      places.enumerated().map { index, place in
        let labels = [("region", place.0), ("zone", place.1)].map {
          #""topology.kubernetes.io/\#($0)": "\#($1)""#
        }
        return ClusterFiles.node(first + index, labels: labels.joined(separator: ", "))
      })
  }

  /// Imports each of `files` after a node list.
  static func application(_ files: String...) throws -> ImportedScenario {
    try imported(([nodes()] + files).map { Array($0.utf8) })
  }
}
