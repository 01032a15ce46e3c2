import FedsimClusterImport
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Without a fault, no call of an imported scenario fails.
final class HealthyImportTests: XCTestCase {
  private typealias M = Manifests

  private func outcome(of scenario: ImportedScenario, _ overrides: [String] = []) throws -> Outcome
  {
    let light = [
      "duration=\(LongRun.choose(quick: 8, sample: 40, long: 60))s", "kubernetes.podsPerNode=0",
    ]
    let read = ScenarioReader.read(
      bytes: Array(scenario.text.utf8), name: "a.json", overrides: light + overrides)
    return try XCTUnwrap(read.plan, "\(read.diagnostics.map(\.message))\n\(scenario.text)")
      .simulated()
  }

  private func check(_ scenario: ImportedScenario, _ context: String = "") throws {
    let outcome = try outcome(of: scenario)
    XCTAssertGreaterThan(
      outcome.value(.callsSucceeded, .value).merged ?? 0, 0, context + scenario.text)
    XCTAssertEqual(outcome.value(.callsFailed, .value).merged, 0, context + scenario.text)
  }

  func testTheSampleApplication() throws {
    try check(imported(ClusterFiles.nodes, Pastes.application))
  }

  func testRandomApplicationsInClustersOfUnequalSize() throws {
    try LongRun.require()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 4, long: 400)) {
      var draws = Draws(seed: seed, .operations, 0)
      let regions = ["us-east-1", "eu-west-1", "ap-southeast-2"]
      let files = (0..<draws.int(in: 1...3)).flatMap { cluster in
        let own = (0..<draws.int(in: 1...2)).map { _ in draws.pick(regions) }
        let places = regions.filter(own.contains).map { region in
          (name: region, zones: (0..<draws.int(in: 1...3)).map { _ in draws.int(in: 1...3) })
        }
        return [M.nodes(places, from: 20 * cluster), application(isWhole: cluster == 0, &draws)]
      }
      try check(imported(files.map { Array($0.utf8) }), "FEDSIM_SEED=\(seed) repeats it.\n")
    }
  }

  /// Returns a random application. Unless it `isWhole`, some of its services may be missing.
  private func application(isWhole: Bool, _ draws: inout Draws) -> String {
    let policies = ["", "", "trafficDistribution: PreferClose, ", "externalTrafficPolicy: Local, "]
    let isRouted = draws.oneIn(2)
    let calls = [
      ("ingress-nginx", ""), ("web", "api:80,cart:80"), ("api", "cart:80,pg-rw:5432"),
      ("cart", "store:80"), ("store", ""),
    ]
    var text = isRouted ? M.ingress("a", to: ["web", "api"]) : ""
    for (name, hosts) in calls.dropFirst(isRouted ? 0 : 1) where isWhole || !draws.oneIn(6) {
      let isExposed = name == (isRouted ? "ingress-nginx" : "web")
      let policy = draws.pick(isExposed ? policies : Array(policies.dropLast()))
      text +=
        M.workload(
          name, draws.pick([1, 2, 4, 7, 18]), kind: name == "store" ? "StatefulSet" : "Deployment",
          container: M.env(["PEERS": hosts]))
        + M.service(name, policy + (isExposed ? "type: LoadBalancer, " : ""))
      guard draws.oneIn(2) else { continue }
      text += M.autoscaler(
        of: name, "maxReplicas: 20, targetCPUUtilizationPercentage: \(draws.pick([50, 80, 99]))")
    }
    let database =
      "spec: { instances: \(draws.int(in: 1...3)), minSyncReplicas: \(draws.int(in: 0...1)) }"
    return text + M.object("Cluster", "pg", database, api: "postgresql.cnpg.io/v1")
  }

  func testAControllerPassesEachCallToOneBackendAndAllCallsNeedIt() throws {
    try LongRun.require()
    let scenario = try M.application(
      M.served("ingress-nginx", 1, isExposed: true), M.served("web", 1), M.served("api", 1),
      M.ingress("a", to: ["web", "api"]))
    for (service, share) in [("ingress-nginx", 1.0), ("api", 0.5)] {
      let crash = #"faults=[{"at":"1ms","kind":"podCrash","service":"\#(service)"}]"#
      let outcome = try outcome(
        of: scenario, [crash, "duration=10s", "rate=40/s", "load.timeout=1s"])
      let success = try XCTUnwrap(outcome.value(.callOKRatio, .value).merged)
      XCTAssertEqual(1 - Double(success) / 1e6, share, accuracy: 0.1, service)
    }
  }
}
