import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimTopologies

/// The designs and trials of a plan for Kubernetes, without simulating them.
final class KubernetesPlannerTests: XCTestCase {
  private static let sites: [Site] = [
    "aws:us-east-1", "aws:us-east-2", "aws:us-west-2", "aws:eu-west-1", "gcp:europe-west1",
    "azure:eastus2",
  ].map { Site(named: $0) }

  private func request(
    _ users: [Int], survives: PlanningRequest.FailureDomain = .region, isReversed: Bool = false
  ) -> KubernetesRequest {
    let all = users.map { PlanningRequest.Users(site: Self.sites[$0], weight: 1 + $0 % 2) }
    var base = PlanningRequest(
      users: isReversed ? all.reversed() : all,
      candidates: isReversed ? Self.sites.reversed() : Self.sites)
    base.survives = survives
    return KubernetesRequest(base, nodes: 30)
  }

  private func candidates(_ request: KubernetesRequest) -> [Design] {
    Design.candidates(for: request, request.application)
  }

  func testAManagedControlPlaneHasNoRemoteWorkersAndAQuorumGetsAThirdSite() throws {
    var request = request([0, 3])
    (request.isManaged, request.database) = (true, .quorum)
    let designs = candidates(request)
    XCTAssertFalse(designs.contains { $0.kind == .remoteWorkers })
    for design in designs.dropFirst() {
      let plan = try DesignTrial.all(of: design, request)[0].plan
      XCTAssertEqual(design.workers.count, 3, "\(design.kind)")
      XCTAssertEqual(plan.services.map(\.replication), [nil, .quorum])
    }
  }

  func testDesignsSkipRenewalsOnlyIfTheCurrentScenarioAllowsIt() throws {
    let text = "kubernetes: {controlPlane: aws:us-east-1, nodes: 300}"
    for (overrides, isManaged) in [([], false), (["skipIdleHeartbeats=false"], true)] {
      var base = request([0, 3]).base
      base.current =
        ScenarioReader.read(bytes: Array(text.utf8), name: "a.yaml", overrides: overrides).plan
      var request = KubernetesRequest(base, nodes: 300)
      request.isManaged = isManaged
      for plan in try KubernetesPlanner(request).plans {
        XCTAssertEqual(
          plan.kubernetes.contains(where: plan.maySkipRenewals), overrides.isEmpty, plan.name)
      }
    }
  }

  func testTheOrderOfRegionsChangesNoScenario() throws {
    try forEverySeed(count: LongRun.choose(quick: 1, long: 2)) { draws in
      let users = Array(Set((0..<3).map { _ in draws.int(in: 0...5) })).sorted()
      let survives = draws.pick(PlanningRequest.FailureDomain.allCases)
      let documents = try [false, true].map {
        try KubernetesPlanner(request(users, survives: survives, isReversed: $0)).plans.map(
          \.document)
      }
      XCTAssertEqual(documents[0], documents[1])
    }
  }

  func testOneRegionGetsAStandbyUnlessOnlyAZoneMustBeSurvived() {
    XCTAssertEqual(candidates(request([0], survives: .zone)).map(\.kind), [.oneRegion])
    for domain in [PlanningRequest.FailureDomain.region, .provider] {
      let designs = candidates(request([0], survives: domain))
      XCTAssertEqual(designs.count, 8)
      for design in designs.dropFirst() {
        XCTAssertEqual(design.workers.map(\.count), [30, design.kind == .standby ? 3 : 30])
        if domain == .provider { XCTAssertEqual(Set(design.workers.map(\.site.provider)).count, 2) }
      }
    }
  }

  func testEachDesignLosesEachOfItsRegionsAndItsHubIsApartFromTheWorkers() throws {
    let request = request([0, 2, 3])
    for design in candidates(request) {
      let trials = try DesignTrial.all(of: design, request)
      XCTAssertEqual(trials.flatMap(\.lostSites), design.sites, "\(design.kind)")
      XCTAssertEqual(trials.count { $0.name == "partition" }, design.sites.count > 1 ? 1 : 0)
      for trial in trials where trial.name == "partition" {
        let titles = design.workers.map { "the isolation of \(request.base.shortName($0.site))" }
        XCTAssertTrue(titles.contains(trial.title), "\(design.kind): \(trial.title)")
      }
      if design.kind.hasHub { XCTAssertEqual(design.sites.count, design.workers.count + 1) }
    }
  }

  func testALimitThatIsAdvisedIsMet() {
    forEverySeed(count: 200) { draws in
      let value = Int64(draws.int(in: 0...900_000_000_000))
      for (row, _) in DesignLimit.options {
        let limit = DesignLimit.justAbove(value, in: row).value
        XCTAssertTrue(
          (value...value + max(value / 10, 1_000_000)).contains(limit), "\(value) \(limit)")
      }
    }
  }
}
