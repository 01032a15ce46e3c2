import FedsimText

/// Which services the users call, and which services those call. Objects show little of this, so
/// the graph says what it has assumed.
struct CallGraph {
  struct Node {
    let name: String
    let namespace: String
    let isStateful: Bool
    /// Whether a Service selects it, whether that is open to the outside, and whether a route leads
    /// there.
    let isSelected: Bool
    let isExposed: Bool
    let isRouted: Bool
    /// Whether it looks like an ingress controller or a gateway.
    let isProxy: Bool
    /// The clusters that run it.
    let homes: Set<Int>
  }

  /// The services that users call, with the reason; empty if they call all of them.
  private(set) var entries: [(index: Int, origin: Origin)] = []
  /// The services that each one calls, with the reason.
  private(set) var calls: [(indexes: [Int], origin: Origin)]
  private(set) var assumptions: [String] = []
  /// The share of all users' calls that reaches each service.
  private(set) var shares: [Double]

  /// The namespaces of common tools, which are not what an ingress controller is there for.
  private static let toolNamespaces: [String] = [
    "argocd", "cert-manager", "flux-system", "istio-system", "karpenter", "monitoring",
  ]

  /// `hasRoutes` says whether the input has any Ingress or route of a Gateway.
  init(_ nodes: [Node], hasRoutes: Bool) {
    (calls, shares) = (nodes.map { _ in ([], .assumed("")) }, nodes.map { _ in 0 })
    entries = nodes.indices.filter { nodes[$0].isExposed }.map {
      ($0, .read("its Service is exposed"))
    }
    let proxies = entries.map(\.index).filter { nodes[$0].isProxy }
    let backends = nodes.indices.filter { index in
      let node = nodes[index]
      guard !node.isExposed else { return false }
      return hasRoutes
        ? node.isRouted
        : !proxies.isEmpty && node.isSelected && !node.isStateful && !node.isProxy
          && !Self.toolNamespaces.contains(node.namespace)
    }
    let origin: Origin =
      hasRoutes ? .read("an Ingress or a route") : .assumed("it is behind the ingress controller")
    // A call in a scenario needs all dependencies, whereas a proxy passes it to one backend.
    if backends.count == 1, proxies.count == 1,
      nodes[backends[0]].homes.isSuperset(of: nodes[proxies[0]].homes)
    {
      calls[proxies[0]] = (backends, origin)
    } else {
      entries += backends.map { ($0, origin) }
      if !proxies.isEmpty, !backends.isEmpty {
        assumptions.append(
          "Users call the ingress controller and each service behind it separately.")
      }
    }
    if !hasRoutes, !backends.isEmpty {
      let names = backends.map { nodes[$0].name }.abbreviated(to: 5)
      assumptions.append(
        "The ingress controller leads to \(names). Import the Ingress or HTTPRoute objects to be "
          + "sure."
      )
    }
    addDatabases(of: (entries.map(\.index) + backends).distinct, nodes)
    for index in entries.isEmpty ? Array(nodes.indices) : entries.map(\.index) {
      add(1 / Double(entries.isEmpty ? nodes.count : entries.count), to: index)
    }
  }

  private mutating func addDatabases(of callers: [Int], _ nodes: [Node]) {
    var pairs: [String] = []
    for caller in callers where !nodes[caller].isStateful && !nodes[caller].isProxy {
      let databases = nodes.indices.filter {
        nodes[$0].isStateful && nodes[$0].isSelected
          && nodes[$0].namespace == nodes[caller].namespace
          && nodes[$0].homes.isSuperset(of: nodes[caller].homes)
      }.prefix(16)
      guard !databases.isEmpty else { continue }
      calls[caller] = (Array(databases), .assumed("the StatefulSets of its namespace"))
      pairs.append("\(nodes[caller].name) needs \(databases.map { nodes[$0].name }.listed)")
    }
    if !pairs.isEmpty {
      assumptions.append("For each call, \(pairs.abbreviated(to: 3)) (dependsOn).")
    }
  }

  private mutating func add(_ share: Double, to index: Int) {
    shares[index] += share
    for next in calls[index].indexes { add(share, to: next) }
  }
}
