/// Builds scenarios in two regions, whose Kubernetes clusters have short timers.
package struct TwoSites {
  package init() {}

  package let timers: String =
    "podsPerNode: 0, nodeGrace: 20s, toleration: 10s, rollout: false, "
    + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms }"

  package func scenario(_ seconds: Int, _ lines: String...) -> String {
    (["duration: \(seconds)s", "regions: [{ name: a, rtt: { b: 10ms } }, b]"] + lines)
      .joined(separator: "\n")
  }

  package func twoClusters(nodes: Int = 2, _ keys: String = "") -> String {
    let all = ["a", "b"].map {
      "{ name: c\($0), controlPlane: { \($0): 1 }, nodes: \(nodes), \(keys)\(timers) }"
    }
    return "kubernetes: [\(all.joined(separator: ", "))]"
  }

  package func users(_ rate: Int, from regions: String = "[a, b]") -> String {
    "load: [{ from: \(regions), operation: call, arrivals: { poisson: \(rate)/s } }]"
  }

  package var lostArgoPod: String {
    scenario(
      90, twoClusters(nodes: 3), "gitops: { tool: argocd, webhook: true }",
      "services: [{ name: shop, replicas: 6 }]", users(5),
      "steps: [{ at: 60s, do: updateDeployment, name: shop }]",
      "faults: [{ at: 5s, kind: nodeLoss, region: a, zone: 0 }]")
  }

  package var cappedAutoscaler: String {
    scenario(
      90, twoClusters(),
      "services: [{ name: shop, replicas: 4, podRate: 5/s, maxReplicas: 2, globalBalancer: "
        + "anycast }]",
      users(7), "faults: [{ at: 5s, kind: regionLoss, region: b }]")
  }

  package var fullNodes: String {
    scenario(
      170, twoClusters("maxPods: 1, autoscaler: true, "),
      "services: [{ name: shop, replicas: 4, podRate: 5/s, maxReplicas: 8, globalBalancer: "
        + "anycast }]",
      users(7), "faults: [{ at: 5s, kind: regionLoss, region: b }]")
  }
}
