import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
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

  private func answer(_ options: String, in folder: String) throws -> String {
    try PrintedPlan(options, in: folder).verdict
  }

  func testAManagedDatabaseGetsTwoClustersAndAPromotionThatMayBeAsLateAsItSays() throws {
    try withFolder { folder in
      let request =
        "--users us-east-2,us-west-2 --nodes 6 --control-plane managed --database managed --rto 5m "
        + "--rpo 1m --seeds 1" + (LongRun.isSample ? " --outage 6m --rate 4" : "")
      let verdict = try answer(request, in: folder)
      for words in ["Federate: ", "within the RTO of 5 min", "up to 1 s of writes", "split brain"] {
        XCTAssertTrue(verdict.contains(words), verdict)
      }
      let latest = try XCTUnwrap(verdict.firstMatch(of: /the RTO allows (\d+) (s|min)/)).output
      let time = "\(latest.1)\(latest.2.prefix(1))"
      let late = try Programs.release().run(
        "fedsim run plan/flux/lose-us-east-2.json --set services.1.promoteAfter=\(time)", in: folder
      )
      XCTAssertEqual(late.status, 0, late.output)
      let lossless = try PrintedPlan(request + " --rpo 0", in: folder)
      XCTAssertNil(lossless.winner)
      XCTAssertTrue(lossless.verdict.contains("--database quorum"), lossless.verdict)
    }
  }

  func testAPromotionOrARoutingThatWouldMeetTheRTOIsNamed() throws {
    try withFolder { folder in
      let small = "--nodes 6 --seeds 1 --outage 4m --users eu-west-1"
      let smaller = LongRun.isSample ? "--nodes 3 --rate 2 --control-plane managed" : ""
      let late = try answer(
        "\(small) \(smaller) --regions eu-west-1,eu-west-2 --database managed --rto 2m", in: folder)
      XCTAssertTrue(late.contains("flux would pass with a promotion within 90 s"), late)
      let routed = try PrintedPlan("\(small) --survive zone --rto 40s", in: folder)
      XCTAssertEqual(routed.winner, "one-region")
      for words in ["`routing: local`", "no database"] {
        XCTAssertTrue(routed.verdict.contains(words), routed.verdict)
      }
    }
  }

  func testAVerdictNamesWhatItReliesOnAndWhatADatabaseLacks() throws {
    try withFolder { folder in
      let small = "--survive zone --rto 3m --seeds 1 --outage 4m"
      let zoned = try answer("--users eu-west-1 --nodes 3 \(small)", in: folder)
      XCTAssertTrue(zoned.contains("rely on `routing: zone`"), zoned)
      let file = """
        kubernetes: { controlPlane: 'aws:eu-west-1', nodes: 3, podsPerNode: 0 }
        services: [{ name: shop, replicas: 3, dependsOn: db },
                   { name: db, replicas: 1, replication: primary }]
        """
      try write(file, to: "\(folder)/today.yaml")
      let single = try answer("--current today.yaml \(small)", in: folder)
      XCTAssertTrue(single.contains("Raise `replicas` of db"), single)
    }
  }

  func testADesignDoesNotPassBecauseItsHarmBeginsLate() throws {
    try withFolder { folder in
      let file = """
        kubernetes: { controlPlane: 'aws:eu-west-1', nodes: 3, podsPerNode: 0 }
        gitops: { tool: flux, interval: 8m }
        services: [{ name: shop, replicas: 3 }]
        """
      try write(file, to: "\(folder)/today.yaml")
      let all = try designs(
        "--current today.yaml --survive zone --max-blast-radius 10% --outage 4m --seeds 2..2 "
          + "--quick",
        in: folder)
      let today = try XCTUnwrap(all.first { $0["name"] as? String == "current" })
      XCTAssertEqual(today["status"] as? String, "fails")
      XCTAssertEqual(today["complete"] as? Bool, true)
    }
  }

  func testCostsTheRankingAndTheNearestLimit() throws {
    try withFolder { folder in
      let request =
        "--users eu-west-1 --nodes 6 --seeds 1 --control-plane managed --price-per-node 100 "
        + "--outage 8m --price-per-cluster 10 --price-per-gb 0 --price-per-zone-gb 0"
      let all = try designs(request + (LongRun.isSample ? " --quick" : ""), in: folder)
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
      // In CI's sample, `QuickPlanTests` finishes the designs of a smaller plan.
      guard !LongRun.isSample else { return }
      XCTAssertEqual(try PrintedPlan("\(request) --rto 4h", in: folder).winner, "standby")
      let zoned = try answer("\(request) --survive zone --budget 700", in: folder)
      XCTAssertTrue(
        zoned.contains("one-region passes if you raise --budget from 700 to 910"), zoned)
      let refusal = try answer("\(request) --budget 700", in: folder)
      XCTAssertTrue(
        refusal.contains("standby passes if you raise --budget from 700 to 920"), refusal)
      for design in all {
        let fails = design["name"] as? String == "one-region"
        XCTAssertEqual(design["survives"] as? Bool, !fails)
        XCTAssertEqual(design["meetsRequirements"] as? Bool, !fails)
        XCTAssertEqual(design["complete"] as? Bool, !fails)
      }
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
      let zone = (today["outages"] as? [Object])?.first {
        $0["lost"] as? String == "the loss of a zone of eu-west-1"
      }
      XCTAssertEqual(
        try XCTUnwrap(zone?["unservedElsewhere"] as? Double), downtime, accuracy: downtime / 10)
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
}
