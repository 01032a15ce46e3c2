import FedsimResults
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimScenarioFormat

/// A fault or step that names one cluster leaves an independent cluster in its region as it was.
final class IndependentClusterTests: XCTestCase {
  private static let etcdClusters: String = """
    duration: 5s
    regions: [site]
    groups:
      - { name: hit, members: { site: 3 } }
      - { name: spared, members: { site: 3 } }
    load:
      - { name: a, from: site, to: hit, arrivals: { poisson: 5/s } }
      - { name: b, from: site, to: spared, arrivals: { poisson: 5/s } }

    """

  private static let kubernetesClusters: String = """
    duration: 5s
    regions: [site]
    kubernetes:
      - { name: hit, controlPlane: site, nodes: 1, podsPerNode: 1, rollout: false }
      - { name: spared, controlPlane: site, nodes: 1, podsPerNode: 1, rollout: false }

    """

  /// The kinds that exist only in a federation, whose clusters are not independent.
  private static let federated: Set<String> = [
    "endpoints", "unauthorized", "drainCluster", "uncordonCluster",
  ]

  /// The values of the keys that a kind needs besides `target`.
  private static let values: [String: String] = [
    "extra": "1s", "region": "site", "version": "\"3.6\"", "name": "app-1", "replicas": "2",
    "savedEvery": "500ms", "takes": "500ms",
  ]

  /// Returns one line of a scenario for each kind of fault and step that can name a cluster, with
  /// each form of target and each process.
  private func events(forKubernetes: Bool) -> [String] {
    let sections = [
      ("faults", ScenarioSchema.faultKeys.object), ("steps", ScenarioSchema.stepKeys.object),
    ]
    return sections.flatMap { section, object in
      (object.variants?.cases ?? []).flatMap { kind -> [String] in
        let keys = kind.fields.map(\.key)
        let needsKubernetes = kind.value.hasPrefix("node") || kind.value.hasSuffix("Deployment")
        guard keys.contains("group"), !Self.federated.contains(kind.value),
          forKubernetes ? needsKubernetes || keys.contains("process") : !needsKubernetes
        else { return [] }
        let fixed = keys.compactMap { key in Self.values[key].map { ", \(key): \($0)" } }.joined()
        let head = "\(section): [{ at: 2s, \(object.variants?.key ?? ""): \(kind.value), group: hit"
        let targets =
          keys.contains("target") ? ["site", "leader", "site-b"].map { ", target: \($0)" } : [""]
        let processes =
          forKubernetes && keys.contains("process")
          ? ["apiServer", "controllerManager", "scheduler", "machine"].map { ", process: \($0)" }
          : [""]
        return targets.flatMap { target in processes.map { head + fixed + target + $0 + " }]" } }
      }.map {
        $0.replacing(
          "createDeployment, group: hit, name: app-1",
          with: "createDeployment, group: hit, name: new")
      }
    }
  }

  private func check(_ base: String, _ events: [String], atLeast count: Int) throws {
    func records(_ outcome: Outcome, of cluster: String) -> [String] {
      outcome.runs[0].records.filter { $0.labels[.cluster] == cluster }.map { record in
        let samples = record.value.histogram.map { [$0.count, $0.mean, $0.max] }
        return "\(record.metric.rawValue) \(samples ?? [record.value.scalar ?? 0])"
      }
    }
    let undisturbed = try simulate(yaml: base)
    XCTAssertGreaterThan(undisturbed.sum(.commits, [.cluster: "spared"]), 5)
    // A kind that does not accept a form of target must refuse it.
    let valid = events.filter {
      ScenarioReader.read(bytes: Array((base + $0).utf8), name: "test.yaml").plan != nil
    }
    XCTAssertGreaterThanOrEqual(valid.count, count)
    for event in valid {
      let outcome = try simulate(yaml: base + event)
      let (found, expected) = (records(outcome, of: "spared"), records(undisturbed, of: "spared"))
      XCTAssertEqual(found.difference(from: expected).map { "\($0)" }, [], event)
    }
  }

  func testAnEtcdClusterThatIsNotNamedIsUnaffected() throws {
    try LongRun.require()
    try check(Self.etcdClusters, events(forKubernetes: false), atLeast: 30)
  }

  func testAKubernetesClusterThatIsNotNamedIsUnaffected() throws {
    try LongRun.require()
    try check(Self.kubernetesClusters, events(forKubernetes: true), atLeast: 25)
  }

  func testTheNamedClusterIsHitAndAllAreWithoutAName() throws {
    let fault = "faults: [{ at: 1s, kind: crash, target: site"
    let named = try simulate(yaml: Self.etcdClusters + fault + ", group: hit }]")
    XCTAssertGreaterThan(named.sum(.leaderless, [.cluster: "hit"]), 2_000_000_000)
    let unnamed = try simulate(yaml: Self.etcdClusters + fault + " }]")
    XCTAssertGreaterThan(unnamed.sum(.leaderless, [.cluster: "spared"]), 2_000_000_000)
  }

  func testATargetInAnotherClusterIsAnError() {
    for target in ["spared/leader", "spared/site-a"] {
      let text =
        Self.etcdClusters + "faults: [{ at: 1s, kind: crash, target: \(target), group: hit }]"
      XCTAssertEqual(
        ScenarioReader.read(bytes: Array(text.utf8), name: "test.yaml").diagnostics.map(\.message),
        ["\"target\" and \"group\" name different clusters"])
    }
  }
}
