import FedsimJSON

/// An Ingress, a route of a Gateway, or the like of Istio, OpenShift, Traefik or Contour.
struct RouteObject {
  /// The Services among which one rule divides its calls, as between a version and its canary.
  struct Split {
    /// The host and path of an Ingress, by which a canary Ingress refers to it; otherwise nil.
    var match: String?
    /// The Services as hosts, such as "web.shop.svc".
    var hosts: [String]
  }

  let id: ObjectName
  let kind: String
  var namespace: String { id.namespace }
  /// The ingress classes or gateways that it names; empty for the cluster's default.
  private(set) var classes: [String] = []
  /// Whether it applies to calls from outside, and not only to those within a mesh.
  private(set) var isExternal: Bool = true
  /// Whether it diverts a part of the calls of another Ingress.
  private(set) var isCanary: Bool = false
  private(set) var splits: [Split] = []

  /// Fails for an object of another kind.
  init?(_ object: JSONNode, _ id: ObjectName) {
    (self.id, kind) = (id, object["kind"]?.string ?? "")
    let spec = object["spec"] ?? [:]
    func list(_ node: JSONNode?) -> [JSONNode] { node?.elements ?? [] }
    switch kind {
    case "Ingress": readIngress(spec, annotations: object["metadata"]?["annotations"])
    case "HTTPRoute", "GRPCRoute":
      let parents = list(spec["parentRefs"])
      classes = parents.compactMap { $0["name"]?.text }
      isExternal = parents.isEmpty || parents.contains { $0["kind"]?.text != "Service" }
      splits = list(spec["rules"]).map { split(list($0["backendRefs"])) }
    case "VirtualService":
      classes = ["istio"]
      isExternal = list(spec["gateways"]).contains { $0.text != "mesh" }
      splits = list(spec["http"]).map { rule in
        let used = list(rule["route"]).filter { $0["weight"]?.text != "0" }
        return Split(hosts: used.compactMap { $0["destination"]?["host"]?.text })
      }
    case "Route" where spec["to"] != nil:
      classes = ["router"]
      splits = [split([spec["to"]].compactMap(\.self) + list(spec["alternateBackends"]))]
    case "IngressRoute", "HTTPProxy":
      classes = [object["kind"]?.string == "HTTPProxy" ? "envoy" : "traefik"]
      splits = list(spec["routes"]).map { split(list($0["services"])) }
    default: return nil
    }
  }

  private func split(_ references: [JSONNode]) -> Split {
    let hosts = references.filter { $0["weight"]?.text != "0" }.compactMap { reference in
      reference["name"]?.text.map { name in
        reference["namespace"]?.text.map { "\(name).\($0).svc" } ?? name
      }
    }
    return Split(hosts: hosts)
  }

  private mutating func readIngress(_ spec: JSONNode, annotations: JSONNode?) {
    classes = [(spec["ingressClassName"] ?? annotations?["kubernetes.io/ingress.class"])?.text]
      .compactMap(\.self)
    isCanary = annotations?["nginx.ingress.kubernetes.io/canary"]?.text == "true"
    let paths = (spec["rules"]?.elements ?? []).flatMap { rule in
      (rule["http"]?["paths"]?.elements ?? []).map {
        ("\(rule["host"]?.text ?? "") \($0["path"]?.text ?? "/")", $0["backend"])
      }
    }
    splits = (paths + [("", spec["defaultBackend"] ?? spec["backend"])]).compactMap {
      match, backend in
      (backend?["service"]?["name"] ?? backend?["serviceName"])?.text.map {
        Split(match: match, hosts: [$0])
      }
    }
  }
}
