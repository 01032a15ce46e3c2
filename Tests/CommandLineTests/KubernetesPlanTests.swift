import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import Foundation
import XCTest

/// `fedsim plan` for Kubernetes, with the release build.
final class KubernetesPlanTests: XCTestCase {
  private typealias Object = [String: Any]

  private func document(_ command: String, in folder: String) throws -> Object {
    let result = try Programs.release().run(
      "fedsim \(command) --format json -o out.json -q", in: folder)
    XCTAssertLessThanOrEqual(result.status, 1, result.output)
    return try XCTUnwrap(
      JSONSerialization.jsonObject(with: Data(read("\(folder)/out.json").utf8)) as? Object)
  }

  private func designs(_ options: String, in folder: String) throws -> [Object] {
    let plan = try document("plan \(options) --keep runs --save plan", in: folder)
    return try XCTUnwrap(plan["topologies"] as? [Object])
  }

  private func passing(_ designs: [Object]) -> Set<String> {
    Set(
      designs.filter { $0["meetsRequirements"] as? Bool == true }.compactMap {
        $0["name"] as? String
      })
  }

  func testRecommendationsHoldOnFreshSeedsPart1() throws { try checkRandomRequests(part: 0) }
  func testRecommendationsHoldOnFreshSeedsPart2() throws {
    try LongRun.requireFull()
    try checkRandomRequests(part: 1)
  }

  /// Each part tries requests until five have a recommendation, or one in the sample. A
  /// recommendation must pass on other seeds.
  private func checkRandomRequests(part: UInt64) throws {
    let programs = try Programs.release()
    let regions = [
      "us-east-1", "us-west-2", "eu-west-1", "eu-central-1", "ap-southeast-1", "sa-east-1",
    ]
    let choices = [
      "--survive zone", "--balancer anycast", "--control-plane managed", "--utilization 40%",
      "--database quorum", "--clients pool",
    ]
    let limits = [
      "--rto 3m", "--rto 1h", "--max-deploy-outage 2m", "--max-rollout 2m", "--max-call-p99 1s",
    ]
    let wanted = LongRun.choose(quick: 1, sample: 1, long: 5)
    var checked = 0
    for seed in UInt64(1)...10 where checked < wanted {
      var draws = Draws(seed: seed, .operations, part)
      let users = Set((0..<draws.int(in: 1...2)).map { _ in draws.pick(regions) }).sorted()
      let request =
        "--users \(users.joined(separator: ",")) --nodes \(draws.int(in: 6...18)) "
        + "\(draws.pick(choices)) \(draws.pick(limits))"
      try withFolder { folder in
        let best = try designs(request, in: folder)[0]
        guard best["recommended"] as? Bool == true else { return }
        checked += 1
        let fresh = try programs.run(
          "fedsim run plan/\(best["name"] ?? "") --seeds 101..102", in: folder)
        XCTAssertEqual(fresh.status, 0, "\(request)\n\(fresh.output.suffix(2_000))")
      }
    }
    XCTAssertEqual(checked, wanted)
  }

  func testCostsTheRankingAndTheNearestLimit() throws {
    try withFolder { folder in
      let request =
        "--users eu-west-1 --nodes 6 --seeds 1 --control-plane managed --price-per-node 100 "
        + "--price-per-cluster 10 --price-per-gb 0 --price-per-zone-gb 0"
      let all = try designs(request, in: folder)
      // Six nodes in each of two regions, or three in a standby. A managed hub has three, and a
      // stretched control plane has three machines.
      let costs: KeyValuePairs<String, Double> = [
        "one-region": 610, "flux": 1_220, "standby": 920, "argocd": 1_530, "stretched": 1_500,
      ]
      for (name, cost) in costs {
        XCTAssertEqual(
          all.first { $0["name"] as? String == name }?["usdPerMonth"] as? Double, cost, name)
      }
      XCTAssertEqual(all[0]["name"] as? String, "flux")
      let loose = try designs("\(request) --rto 4h", in: folder)
      XCTAssertEqual(loose[0]["name"] as? String, "standby")
      XCTAssertTrue(
        passing(try designs("\(request) --rto 5m", in: folder)).isSubset(of: passing(loose)))
      let refusal = try document(
        "plan \(request) --budget 700 --keep runs --save plan", in: folder)["answer"]
      XCTAssertTrue(
        "\(refusal ?? "")".contains("(standby) passes if you raise --budget from 700 to 920"),
        "\(refusal ?? "")")
    }
  }

  func testAFileThatIsTheRecommendedDesignIsTooCloseToCallAndAgreesWithItsRun() throws {
    try withFolder { folder in
      let file = """
        duration: 150s
        kubernetes: { controlPlane: 'aws:eu-west-1', nodes: 9, podsPerNode: 2 }
        services:
          - { name: shop, replicas: 9, routing: zone, dependsOn: db }
          - { name: db, replicas: 3, replication: quorum }
        load: [{ from: 'aws:eu-west-1', operation: call, arrivals: { poisson: 20/s } }]
        faults: [{ at: 15s, for: 2m, kind: zoneLoss, region: 'aws:eu-west-1', zone: 0 }]
        """
      try write(file, to: "\(folder)/today.yaml")
      let plan = try document(
        "plan --current today.yaml --nodes 6 --survive zone --outage 2m --seeds 1", in: folder)
      let today = try XCTUnwrap((plan["topologies"] as? [Object])?.first)
      XCTAssertEqual(today["name"] as? String, "current")
      XCTAssertEqual(plan["tooCloseToCall"] as? [String], ["one-region"])
      let cells = try XCTUnwrap(
        document("run today.yaml --seeds 1", in: folder)["scorecard"] as? [Object])
      let downtime = try XCTUnwrap(
        cells.first { $0["id"] as? String == "callDowntime" }?["value"] as? Double)
      XCTAssertEqual(try XCTUnwrap(today["downtime"] as? Double), downtime, accuracy: downtime / 10)
    }
  }

  func testShardsAndSavedScenariosGiveTheFiguresOfAPlanForTodaysCluster() throws {
    let programs = try Programs.release()
    try withFolder { folder in
      try write(
        "kubernetes: { controlPlane: 'aws:eu-west-1', nodes: 6, podsPerNode: 2 }",
        to: "\(folder)/today.yaml")
      let options = "--current today.yaml --survive zone --outage 5m --seeds 1"
      for shard in 0..<2 {
        XCTAssertEqual(
          try programs.run(
            "fedsim plan \(options) --keep runs --shard \(shard)/2", in: folder
          ).status, 0)
      }
      let today = try XCTUnwrap(
        designs("\(options) --require-kept", in: folder).first {
          $0["name"] as? String == "current"
        })
      for trial in try XCTUnwrap(today["trials"] as? [Object]) {
        let run = try document("run plan/current/\(trial["name"] ?? "").json", in: folder)
        XCTAssertEqual(run["scorecard"] as? NSArray, try XCTUnwrap(trial["scorecard"] as? NSArray))
      }
    }
  }

  func testOptionsOfTheOtherKindOfPlanAreRefused() {
    for options in [["--nodes", "9", "--rpo", "0"], ["--max-rollout", "1m"]] {
      XCTAssertEqual(Stage().run(["plan", "--users", "us-east-1"] + options), .usage)
    }
  }
}
