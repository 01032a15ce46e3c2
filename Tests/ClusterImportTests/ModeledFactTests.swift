import FedsimClusterImport
import XCTest

/// Every fact that fedsim models is applied or named, and users' calls reach the application.
final class ModeledFactTests: XCTestCase {
  private typealias Files = ClusterFiles

  private func node(
    _ index: Int, zone: String, region: String = "us-east-1", role: String = "worker"
  ) -> String {
    let place = region.isEmpty ? "" : #""topology.kubernetes.io/region": "\#(region)", "#
    return Files.node(
      index,
      labels: place
        + #""topology.kubernetes.io/zone": "\#(zone)", "node-role.kubernetes.io/\#(role)": """#)
  }

  private func nodes(in region: String = "us-east-1", from first: Int = 0) -> String {
    Files.list(
      (first..<first + 3).map { node($0, zone: region + ["a", "b", "c"][$0 % 3], region: region) })
  }

  private func service(_ name: String, type: String = "ClusterIP") -> String {
    #"{"kind": "Service", "metadata": {"name": "secret-\#(name)", "namespace": "shop"}, "#
      + #""spec": {"type": "\#(type)", "selector": {"app": "\#(name)"}}}"#
  }

  private func object(_ kind: String, _ spec: String) -> String {
    #"{"kind": "\#(kind)", "metadata": {"name": "secret", "namespace": "shop"}, "spec": \#(spec)}"#
  }

  private func application(pod: String = "", _ others: String...) -> String {
    Files.list(
      [Pastes.workload("front", replicas: 6, pod: pod), service("front", type: "LoadBalancer")]
        + others)
  }

  private let spread: String =
    #""topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone"}], "#
  private let toleration: String =
    #""tolerations": [{"key": "node.kubernetes.io/unreachable", "tolerationSeconds": 20}], "#
  private let taint: String = #""spec": {"taints": [{"key": "secret", "effect": "NoSchedule"}], "#

  private var autoscaler: String {
    object(
      "HorizontalPodAutoscaler",
      #"{"scaleTargetRef": {"name": "front"}, "maxReplicas": 20, "#
        + #""targetCPUUtilizationPercentage": 60}"#
    )
  }

  func testChangingOneModeledFieldChangesTheScenarioOrTheWarnings() throws {
    let (nodes, hard) = (nodes(), application(pod: spread))
    let inNodes: [(String, String)] = [
      (#""spec": {"#, taint), (#""spec": {"#, #""spec": {"unschedulable": true, "#),
      ("us-east-1a", "us-east-1b"),
      (#""status": {"#, #""status": {"allocatable": {"pods": "17"}, "#), ("v1.31.4", "v1.32.1"),
      ("/worker", "/control-plane"),
    ]
    let inApplication: [(String, String)] =
      [
        (#""replicas": 6"#, #""replicas": 7"#), ("Deployment", "StatefulSet"),
        ("LoadBalancer", "ClusterIP"),
        (spread, ""), (spread, spread + toleration),
        (spread, spread + #""nodeSelector": {"secret": "a"}, "#),
        (spread, spread + #""volumes": [{"persistentVolumeClaim": {}}], "#),
        (#"{"topologyKey""#, #"{"nodeTaintsPolicy": "Honor", "topologyKey""#),
        (#"{"topologyKey""#, #"{"maxSkew": 2, "topologyKey""#),
        (#"{"topologyKey""#, #"{"minDomains": 3, "topologyKey""#),
        (#""type""#, #""externalTrafficPolicy": "Local", "type""#),
        (#""type""#, #""trafficDistribution": "PreferSameZone", "type""#),
        ("\n], ", ",\(autoscaler)], "),
      ]
      + ["cluster-autoscaler", "karpenter", "kustomize-controller"].map {
        ("\n], ", ",\(Pastes.workload($0, replicas: 1, in: "kube-system"))], ")
      }
    let west = self.nodes(in: "us-west-2", from: 10)
    func result(_ files: [String]) throws -> [String] {
      let scenario = try imported(files.map { Array($0.utf8) })
      try tree(scenario.text)
      XCTAssertFalse(
        (scenario.text + scenario.assumptions.joined()).contains("secret"), scenario.text)
      return [scenario.text] + scenario.warnings
    }
    for (old, new) in inNodes {
      XCTAssertNotEqual(
        try result([nodes.replacing(old, with: new, maxReplacements: 1), hard]),
        try result([nodes, hard]), new)
    }
    for (old, new) in inApplication {
      let changed = hard.replacing(old, with: new, maxReplacements: 1)
      XCTAssertNotEqual(try result([nodes, changed]), try result([nodes, hard]), new)
      // The first cluster's Service is exposed in any case.
      guard old != "LoadBalancer" else { continue }
      XCTAssertNotEqual(
        try result([nodes, hard, west, changed]), try result([nodes, hard, west, hard]), new)
    }
  }

  func testTaintsTolerationsAndAutoscalersAreApplied() throws {
    let tainted = nodes().replacing(#""spec": {"#, with: taint, maxReplacements: 2)
    try assertValues(
      imported(tainted, application()), ["kubernetes.nodes": "{aws:us-east-1:[0,0,1]}"])
    try assertValues(
      imported(tainted, application(pod: #""tolerations": [{"key": "secret"}], "#)),
      ["kubernetes.nodes": "{aws:us-east-1:3}"])
    let honoring = spread.replacing("{", with: #"{"nodeTaintsPolicy": "Honor", "#)
    let result = try imported(nodes(), application(pod: toleration + honoring, autoscaler))
    try assertValues(
      result,
      [
        "kubernetes.toleration": "20s", "services.0.spread": "soft", "services.0.maxReplicas": "20",
        "services.0.targetUtilization": "60%",
      ])
    XCTAssertEqual(result.warnings, [])
  }

  func testCallsReachTheApplicationBehindAnIngressController() throws {
    let objects = [
      Pastes.workload("ingress-nginx", replicas: 3), service("ingress-nginx", type: "LoadBalancer"),
      Pastes.workload("front", replicas: 1), service("front"),
      Pastes.workload("db", kind: "StatefulSet", replicas: 1), service("db"),
    ]
    let assumed = try imported(nodes(), Files.list(objects))
    try assertValues(assumed, ["services.0.dependsOn": "[front]", "services.1.dependsOn": "[db]"])
    XCTAssertTrue(assumed.assumptions[0].contains("leads to front"))
    let routes = [
      object(
        "Ingress",
        #"{"rules": [{"host": "secret", "http": {"paths": ["#
          + #"{"backend": {"service": {"name": "secret-api"}}}]}}]}"#
      ),
      object(
        "HTTPRoute",
        #"{"hostnames": ["secret"], "rules": [{"backendRefs": [{"name": "secret-api"}]}]}"#),
    ]
    for route in routes {
      let routed = try imported(
        nodes(), Files.list(objects + [Pastes.workload("api", replicas: 2), service("api"), route]))
      try assertValues(routed, ["services.0.dependsOn": "[api]", "services.api.dependsOn": "[db]"])
      assertWarns(routed, "no call of a user reaches front")
      XCTAssertFalse(routed.text.contains("secret"))
    }
  }

  func testAFleetGetsAnAssumedBalancerAndNoNeedlessWarning() throws {
    let fleet = try imported(
      nodes(), application(), nodes(in: "us-west-2", from: 10), application())
    try assertValues(fleet, ["services.0.globalBalancer": "dns"])
    XCTAssertTrue(fleet.assumptions.contains { $0.contains("globalBalancer") })
    XCTAssertEqual(fleet.warnings, [])
  }

  func testZonesWithoutARegionAndAnExternalEtcdAreKept() throws {
    let machines = Files.list(
      (0..<7).map {
        node(
          $0, zone: $0 == 2 || $0 == 6 ? "dc2" : "dc1", region: "",
          role: $0 < 3 ? "control-plane" : "worker")
      })
    try assertValues(
      imported(machines), ["regions.0.zones": "2", "kubernetes.nodes": "{site-1:[3,1]}"])
    let endpoints = (1...5).map { "https://10.9.1.\($0):2379" }.joined(separator: ", ")
    let external = try imported(
      machines, "kind: ClusterConfiguration\netcd: {external: {endpoints: [\(endpoints)]}}\n")
    try assertValues(external, ["kubernetes.controlPlane": "{site-1:5}"])
    assertWarns(external, "etcd runs outside of the nodes")
  }

  func testAGuessedNumberOfClustersOrMembersGetsAWarning() throws {
    func table(_ version: String) -> String {
      "NAME STATUS ROLES AGE VERSION\na Ready master 1d v1.\(version)\n"
    }
    let two = try imported(table("31.4"), table("33.2"))
    try assertValues(two, ["kubernetes.1.version": "1.33"])
    assertWarns(two, "taken for another cluster")
    assertWarns(try imported(table("31.4"), table("31.4")), "taken for one cluster")
    assertWarns(
      try imported("etcd --initial-cluster=a=https://10.9.0.1:2380\n"), "kubeadm's first machine")
    assertWarns(try imported("etcd --heartbeat-interval=50\n"), "three are assumed")
  }

  func testTheFormatsOfTalosAndTheKubeletsReportFrequencyAreRead() throws {
    try assertValues(
      imported("kind: KubeAPIServerConfig\nimage: registry.k8s.io/kube-apiserver:v1.31.4\n"),
      ["kubernetes.version": "1.31"])
    let rows = (1...3).map {
      "10.9.0.1 a\($0) secret-\($0) https://10.9.0.\($0):2380 https://10.9.0.\($0):2379 false\n"
    }
    let members = try imported("NODE ID HOSTNAME PEER URLS CLIENT URLS LEARNER\n" + rows.joined())
    try assertValues(members, ["groups.0.members": "{site-1:3}"])
    XCTAssertEqual(members.warnings, [])
    try assertValues(
      imported("kind: KubeletConfiguration\nnodeStatusUpdateFrequency: 10s\n"),
      ["kubernetes.nodeStatusEvery": "10s"])
    XCTAssertThrowsError(try imported("| Round trip (ms) | a | b |\n")) {
      XCTAssertTrue("\($0)".contains("matrix"), "\($0)")
    }
  }
}
