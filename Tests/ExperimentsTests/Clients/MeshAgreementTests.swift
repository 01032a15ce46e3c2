import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import XCTest

/// Discovery gives one answer, whether a client of light clusters calls, a client in a Kubernetes
/// cluster, or a pod.
final class MeshAgreementTests: XCTestCase {
  private enum Form: CaseIterable { case light, inCluster, pod }
  private enum Event: CaseIterable { case clusterLost, partition, noPods }

  /// Returns a scenario in which the callers in `a` use a service in `b` and `c`. The event begins
  /// after 20 s, and lasts to the end.
  private func scenario(
    _ form: Form, _ event: Event?, _ federation: String, seconds: Int = 150, load: String = "",
    web: String = "endpoints: { b: 2, c: 2 }"
  ) -> String {
    let keys = (form == .light ? "" : ", inCluster: true") + load
    var text = """
      duration: \(seconds)s
      regions:
        - { name: a, zones: 1 }
        - { name: b, zones: 1, rtt: { a: 10ms } }
        - { name: c, zones: 1, rtt: { a: 60ms, b: 50ms } }
      federation: { \(federation) }
      load: [{ from: a, operation: call, arrivals: { poisson: 20/s }\(keys) }]
      services:
        - { name: web, \(web) }

      """
    if form == .pod { text += "  - { name: front, endpoints: { a: 2 }, dependsOn: web }\n" }
    let clusters = ["a", "b", "c"].map {
      "{ name: \($0), controlPlane: { \($0): 1 }, nodes: 2, podsPerNode: 0 }"
    }
    text +=
      form == .light
      ? "groups: [{ name: mesh, perRegion: 1 }]\n"
      : "kubernetes: [\(clusters.joined(separator: ", "))]\n"
    switch event {
    case nil: return text
    case .clusterLost: return text + "faults: [{ at: 20s, kind: regionLoss, region: b }]"
    case .partition: return text + "faults: [{ at: 20s, kind: partition, isolate: b }]"
    case .noPods where form == .light:
      let faults = ["b", "c"].map {
        "{ at: 20s, kind: endpoints, service: web, group: \($0), ready: 0 }"
      }
      return text + "faults: [\(faults.joined(separator: ", "))]"
    case .noPods: return text + "steps: [{ at: 20s, do: scaleDeployment, name: web, replicas: 0 }]"
    }
  }

  /// Returns the cause of most of the users' downtime; nil if they have none.
  private func cause(_ outcome: Outcome) -> Blocker? {
    let longest = Blocker.allCases.map { ($0, outcome.sum(.callDowntimeBy, [.kind: $0.rawValue])) }
      .max { $0.1 < $1.1 }
    return longest.flatMap { $1 > 0 ? $0 : nil }
  }

  func testEveryMeshGivesTheSameDowntimeAndCauseInEveryForm() throws {
    try LongRun.require()
    let meshes: [(settings: String, cause: Blocker?)] = [
      ("preset: clustermesh", .keptEndpoints), ("preset: istio", .keptEndpoints),
      ("preset: linkerd", .peerProbes), ("preset: lighthouse", .peerProbes),
      ("preset: clustermesh, staleEndpoints: withdraw", .watchTimeout),
      ("preset: istio, endpointChoice: ambassador", nil),
    ]
    let seeds = 1...UInt64(LongRun.choose(quick: 4, sample: 4, long: 12))
    let pairs = meshes.flatMap { mesh in Event.allCases.map { (mesh: mesh, event: $0) } }
    // The sample has each event, each time under another mesh.
    for ((mesh, expected), event) in LongRun.sample(pairs, every: 8) {
      let spreads = try Form.allCases.map { form in
        let times = try seeds.map { seed in
          let outcome = try simulate(yaml: scenario(form, event, mesh), seed: seed)
          XCTAssertEqual(outcome.runs[0].violations, [], "\(mesh) \(event) \(form)")
          XCTAssertEqual(
            cause(outcome), event == .noPods ? .noPods : expected, "\(mesh) \(event) \(form)")
          return outcome.seconds(.callDowntime, .value)
        }
        return (least: times.min() ?? .nan, most: times.max() ?? .nan)
      }
      // Kubernetes needs up to a second to remove the pods and to export that.
      for (form, spread) in zip(Form.allCases, spreads) {
        XCTAssertTrue(
          spread.least <= spreads[0].most + 1 && spreads[0].least <= spread.most + 1,
          "\(mesh) \(event) \(form): \(spreads)")
      }
    }
  }

  func testAProxyEjectsALostClusterAndAClientsRetryDoesNotKnowIt() throws {
    try LongRun.require()
    for form in Form.allCases {
      let ejecting = "preset: istio, endpointChoice: ambassador"
      let proxied = try simulate(yaml: scenario(form, .clusterLost, ejecting, seconds: 26))
      XCTAssertEqual(proxied.sum(.callsFailed), 0, "\(form)")
      XCTAssertEqual(proxied.seconds(.callLatency), 1.06, accuracy: 0.03, "\(form)")
      let retried = try simulate(
        yaml: scenario(
          form, .clusterLost, "preset: clustermesh", seconds: 40, load: ", retries: 1, timeout: 1s")
      )
      XCTAssertEqual(Double(retried.sum(.callOutageShare)), 250_000, accuracy: 70_000, "\(form)")
      XCTAssertEqual(cause(retried), .keptEndpoints, "\(form)")
    }
  }

  func testEveryFormBlamesABadLinkAndRecoversWithIt() throws {
    try LongRun.require()
    let link = "between: [a, b]"
    let table: [(fault: String, mesh: String, cause: Blocker?)] = [
      ("linkLoss, \(link), loss: 60%", "clustermesh", .packetLoss),
      ("linkLoss, \(link), loss: 100%", "clustermesh", .keptEndpoints),
      ("linkDelay, \(link), rtt: 8s", "clustermesh", .linkDelay),
      ("partition, isolate: b, refuse: true", "istio", nil),
    ]
    for (fault, mesh, expected) in table {
      for form in Form.allCases {
        let text = scenario(form, nil, "preset: \(mesh)", seconds: 120)
        let outcome = try simulate(yaml: text + "faults: [{ at: 20s, for: 1m, kind: \(fault) }]")
        XCTAssertEqual(cause(outcome), expected, "\(fault) \(form)")
        XCTAssertEqual(
          outcome.seconds(.callDowntime, .value), expected == nil ? 0 : 60, accuracy: 5,
          "\(fault) \(form)")
      }
    }
  }

  func testAnEndpointsFaultIsRefusedInKubernetesClusters() {
    let fault = "faults: [{ at: 1s, kind: endpoints, service: web, group: b, ready: 0 }]"
    let text = scenario(.inCluster, nil, "preset: istio") + fault
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "a.yaml")
    XCTAssertNil(read.plan)
    XCTAssertTrue(
      read.diagnostics.contains { $0.message.contains("needs a service in a federation") })
  }

  /// The nearer cluster can take half of the calls, and the proxy repeats the others elsewhere.
  func testAProxysRetriesLoadTheNextCluster() throws {
    try LongRun.require()
    for form in Form.allCases {
      for (pods, failed) in [(4, 0.0), (1, 0.25)] {
        let text = scenario(
          form, nil, "strategy: peerWatch, endpointChoice: ambassador", seconds: 60,
          web: "endpoints: { b: 2, c: \(pods) }, podRate: 5/s")
        let share = 1 - Double(try simulate(yaml: text).sum(.callOKRatio)) / 1e6
        XCTAssertEqual(share, failed, accuracy: 0.04, "\(form) \(pods)")
      }
    }
  }

  func testADNSCacheIsBlamedOnlyIfTheClusterKnowsBetter() throws {
    try LongRun.require()
    let gone = #"faults=[{"at":"20s","kind":"endpoints","service":"web","group":"b","ready":0}]"#
    let table: [(keys: String, overrides: [String], cause: Blocker)] = [
      ("", [gone], .nameCache), ("", [gone, "load.0.ignoreTTL=100%"], .ignoredTTL),
      ("", [], .keptEndpoints),
      (", staleEndpoints: withdraw, streamDeadAfter: 2s", [], .nameCache),
    ]
    for (keys, overrides, expected) in table {
      let text = scenario(
        .light, .clusterLost, "strategy: peerWatch, nameTTL: 30s" + keys, seconds: 60,
        web: "headless: true, endpoints: { b: 2, c: 2 }")
      XCTAssertEqual(cause(try simulate(yaml: text, overrides)), expected, "\(keys) \(overrides)")
    }
  }

  func testAKeyThatCannotTakeEffectGetsAWarning() {
    let table: [(form: Form, keys: String, overrides: [String], warned: [String])] = [
      (.light, "endpointChoice: all, staleEndpoints: withdraw", [], []),
      (.pod, "endpointChoice: all, staleEndpoints: withdraw", ["load.0.inCluster=false"], []),
      (.inCluster, "endpointChoice: all, staleEndpoints: withdraw", [], []),
      (
        .inCluster, "endpointChoice: all, staleEndpoints: withdraw", ["load.0.inCluster=false"],
        ["endpointChoice", "staleEndpoints"]
      ),
      (.light, "endpointChoice: all", ["services.0.globalBalancer=dns"], ["endpointChoice"]),
      (.light, "nameTTL: 1m", [], ["nameTTL"]), (.pod, "nameTTL: 1m", [], ["nameTTL"]),
      (.light, "nameTTL: 1m", ["services.0.headless=true"], []),
      (.light, "endpointChoice: all", ["load.0.ignoreTTL=5%"], ["ignoreTTL"]),
      (.inCluster, "endpointChoice: all", ["services.0.globalBalancer=dns"], ["globalBalancer"]),
      (.light, "nameTTL: 1m", ["services.0.globalBalancer=dns"], []),
      (.inCluster, "endpointChoice: ambassador", ["load.0.connection=http2"], ["connection"]),
      (.inCluster, "endpointChoice: all", ["load.0.connection=http2"], []),
      (.inCluster, "endpointChoice: all", [#"services.0.regions=["b", "c"]"#], ["regions"]),
      (.inCluster, "endpointChoice: all", [#"services.0.regions=["a", "b", "c"]"#], ["regions"]),
    ]
    for (form, keys, overrides, warned) in table {
      let text = scenario(form, nil, "strategy: peerWatch, " + keys)
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "a.yaml", overrides: overrides)
      XCTAssertNotNil(read.plan, "\(read.diagnostics)")
      let named = read.diagnostics.compactMap {
        $0.message.firstMatch(of: /^"(\w+)" has no effect/).map { String($0.1) }
      }
      XCTAssertEqual(named.sorted(), warned, "\(form) \(keys) \(overrides)")
    }
  }

  func testEndpointsInOneRegionStayThere() throws {
    try LongRun.require()
    let text = """
      duration: 100s
      regions: [{ name: a, zones: 1 }, { name: b, zones: 1, rtt: { a: 2ms } }]
      kubernetes:
        { controlPlane: { a: 2, b: 1 }, nodes: { a: 2, b: 2 }, podsPerNode: 0, toleration: 1s }
      services: [{ name: shop, endpoints: { b: 2 } }]
      load: [{ from: a, operation: call, arrivals: { fixed: 5/s } }]
      faults: [{ at: 5s, kind: regionLoss, region: b }]
      """
    let outcome = try simulate(yaml: text)
    XCTAssertGreaterThan(outcome.sum(.podsEvicted), 0)
    XCTAssertGreaterThan(outcome.seconds(.callDowntime, .value), 90)
    XCTAssertGreaterThan(outcome.sum(.serviceOutageStage, [.kind: "pinnedRegion"]), 0)
  }
}
