import FedsimResults
import FedsimScenarioFormat
import FedsimTestSupport
import XCTest

/// A key either changes what it is documented to change, or gets a warning.
final class KeyEffectTests: XCTestCase {
  /// Asserts that setting `key` raises a figure, or lowers it if `lowers` is set.
  private func check(
    _ yaml: String, _ key: String, _ metric: Metric, _ statistic: Statistic = .value,
    lowers: Bool = false, line: UInt = #line
  ) throws {
    let values = try [[], [key]].map {
      try simulate(yaml: yaml, $0).value(metric, statistic).merged ?? 0
    }
    XCTAssertTrue(
      lowers ? values[1] < values[0] : values[1] > values[0], "\(key): \(values)", line: line)
  }

  private func kubernetes(_ seconds: Int, _ keys: String, _ rest: String = "") -> String {
    """
    duration: \(seconds)s
    regions: [{ name: site, zones: 1 }]
    kubernetes: { etcd: { heartbeat: 500ms, electionTimeout: 2500ms }, probes: false, \(keys) }
    \(rest)
    """
  }

  func testTheKeysOfKubernetes() throws {
    try LongRun.require()
    let one = "controlPlane: { site: 1 }, nodes: 4, podsPerNode: 5"
    let rolling = kubernetes(12, one + ", nodeStatusEvery: 1s")
    try check(rolling, "podsPerDeployment=3", .rolloutPods, .max, lowers: true)
    try check(rolling, "nodeSize=90kB", .objectBytes)
    let created = kubernetes(
      20, one, "steps: [{ at: 1s, do: createDeployment, name: a, replicas: 20 }]")
    try check(created, "kubeletCalls=2/s", .rolloutTime, .max)
    let slow = kubernetes(
      12, one, "faults: [{ at: 1s, kind: slowDisk, target: site, extra: 2s }]")
    try check(slow, "seats=1", .apiRejected)
    let twoLost = kubernetes(
      40, one + ", rollout: false, nodeGrace: 12s", "faults: [{ at: 1s, kind: nodeLoss, count: 2 }]"
    )
    try check(twoLost, "taintEvery=1s", .nodesTaintDelay, .max, lowers: true)
    let silent = kubernetes(
      40, "controlPlane: site, nodes: 9, podsPerNode: 0",
      "faults: [{ at: 1s, kind: pause, process: apiServer, target: site-b }]")
    try check(silent, "connectionTimeout=5s", .nodesUnmanaged, lowers: true)
  }

  private func etcd(_ load: String, _ rest: String = "") -> String {
    """
    duration: 4s
    regions: [{ name: a, rtt: { b: 10ms } }, b]
    groups: [{ name: etcd, members: { a: 1 } }]
    load:
      - { from: b, arrivals: { poisson: 20/s }, valueSize: 50kB, keys: { count: 50, exist: true } }
    \(load.isEmpty ? "" : "  - { from: b, \(load) }")
    \(rest)
    """
  }

  func testTheProcessingTimesOfEtcd() throws {
    try LongRun.require()
    try check(etcd(""), "groups.0.processing.requestMegabyte=200ms", .writeLatency, .p50)
    try check(
      etcd(""), "groups.0.processing.walWrite=10ms", .writeLatency, .p50)
    let watched = etcd("operation: watch, clients: 2")
    for key in ["watchEvent=5ms", "watchMegabyte=100ms"] {
      try check(watched, "groups.0.processing." + key, .watchDelay, .p50)
    }
    try check(watched, "load.1.watch.previousValue=true", .wanBytes)
    let ranged = etcd(
      "operation: serializableRange, arrivals: { poisson: 5/s }, keys: { count: 50 }")
    try check(ranged, "groups.0.processing.keyRead=1ms", .staleReadLatency, .p50)
  }

  func testClientsThatAreLostWithTheirRegionStopSending() throws {
    let lost = etcd("", "faults: [{ at: 2s, kind: regionLoss, region: b }]")
    try check(lost, "load.0.lostWithRegion=true", .operationsOffered, lowers: true)
  }

  func testDriftStaysUnlessItIsCorrected() throws {
    let edited = """
      duration: 8s
      regions: [{ name: a, rtt: { b: 10ms } }, b]
      groups: [{ name: c, perRegion: 1 }]
      federation: { strategy: hubPull, hub: a }
      load:
        - { name: w, from: b, arrivals: { poisson: 1/s }, keys: { count: 5, exist: true } }
        - { name: e, from: b, arrivals: { poisson: 3/s }, keys: { count: 5 }, manualEdit: true }
      """
    try check(edited, "federation.placement.correctDrift=false", .commits, lowers: true)
  }

  func testAKeyThatCannotHaveAnEffectGetsAWarning() {
    let noPods = [
      "podsPerNode=20", "podsPerDeployment=5", "podStart=1s", "toleration=1s", "taintEvery=1s",
      "largeZoneAbove=3", "kubeletCalls=9/s", "rollout=true",
    ]
    let rows: [(yaml: String, keys: [String])] = [
      (kubernetes(9, "controlPlane: site, nodes: 0"), noPods + ["zoneLabels=false"]),
      (kubernetes(9, "controlPlane: site, nodes: 2, podsPerNode: 0"), Array(noPods.dropFirst())),
      (
        kubernetes(9, "controlPlane: { site: 1 }, nodes: 2"),
        ["balancer=any", "localAPIServer=false"]
      ),
      (
        "kubernetes: { controlPlane: \"managed:us-east-1\", nodes: 0 }",
        ["nodeSize=1kB", "nodeStatusEvery=9s"]
      ),
      (
        etcd(""),
        ["load.0.lostWithRegion=true"]
          + ["keyRead", "watchEvent"].map { "groups.0.processing.\($0)=1ms" }
      ),
    ]
    for (yaml, keys) in rows {
      func warnings(_ overrides: [String]) -> [String] {
        ScenarioReader.read(bytes: Array(yaml.utf8), name: "test.yaml", overrides: overrides)
          .diagnostics.filter { $0.code == .withoutEffect }.map(\.message)
      }
      XCTAssertEqual(warnings([]), [], yaml)
      for key in keys {
        let name = key.prefix { $0 != "=" }.split(separator: ".").last ?? ""
        XCTAssertEqual(
          warnings([key]).map { $0.hasPrefix("\"\(name)\" has no effect") }, [true], key)
      }
    }
  }
}
