import FedsimResults
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// Random requests for `fedsim plan`, judged by whole trials of every design on a fresh seed.
final class PlanPropertyTests: XCTestCase {
  private typealias Object = [String: Any]

  private struct Request {
    var users: [String]
    var options: String
    var rto: Double?
    /// The name of the service in today's file; nil for a request without one.
    var service: String?

    init(_ draws: inout Draws) {
      let regions = ["us-east-1", "us-west-2", "eu-west-1", "eu-central-1", "ap-southeast-1"]
      users = Set((0..<2).map { _ in draws.pick(regions) }).sorted()
      service = draws.int(in: 0...2) == 0 ? "shop" : nil
      let choices = [
        "--survive zone", "--balancer anycast", "--control-plane managed", "--utilization 40%",
        "--clients pool",
      ]
      let databases = ["quorum", "primary", "lock", "managed --rpo 1m"].map { "--database \($0)" }
      options =
        "--nodes \(draws.int(in: 3...9)) --outage 8m "
        + draws.pick(choices + (service == nil ? databases : []))
      rto = draws.pick([nil, 180, 3_600])
      if let rto { options += " --rto \(Int(rto))s" }
    }

    /// Writes today's file if there is one, and returns the options of the plan.
    func prepare(seed: Int, in folder: String) throws -> String {
      if service != nil { try write(file, to: "\(folder)/today.yaml") }
      return "--users \(users.joined(separator: ",")) \(options) --seeds \(seed)..\(seed)"
        + (service == nil ? "" : " --current today.yaml")
    }

    var file: String {
      """
      kubernetes: { controlPlane: 'aws:\(users.min() ?? "")', nodes: 6, podsPerNode: 2 }
      services: [{ name: \(service ?? ""), replicas: 6, podRate: 4/s }]
      load: [{ from: 'aws:\(users.min() ?? "")', operation: call, arrivals: { poisson: 12/s } }]
      """
    }
  }

  private static let outage: Double = 480

  func testTheRecommendationIsTheBestInWholeTrialsPart1() throws { try checkRequests(part: 0) }

  func testTheRecommendationIsTheBestInWholeTrialsPart2() throws {
    try LongRun.requireFull()
    try checkRequests(part: 1)
  }

  private func checkRequests(part: UInt64) throws {
    _ = try Programs.release()
    for seed in Seeds.range(LongRun.choose(quick: 1, sample: 1, long: 2)) {
      var draws = Draws(seed: seed, .operations, part)
      var request = Request(&draws)
      if LongRun.isSample {
        // Today's cluster and one with three zones are the fewest designs that need a ranking.
        (request.users, request.service, request.rto) = (["eu-west-1"], "shop", 180)
        request.options = "--nodes 3 --outage 8m --survive zone --rto 180s"
      }
      try withFolder { try check(request, in: $0) }
    }
  }

  private func document(_ command: String, in folder: String) throws -> Object {
    let result = try Programs.release().run(
      "fedsim \(command) --keep runs --format json -o out.json -q", in: folder)
    XCTAssertLessThanOrEqual(result.status, 3, result.output)
    return try XCTUnwrap(
      JSONSerialization.jsonObject(with: Data(read("\(folder)/out.json").utf8)) as? Object)
  }

  /// Returns the designs of a plan, and the names of the winner and of its declared ties.
  private func plan(_ request: Request, seed: Int, saving: String, in folder: String) throws
    -> (designs: [Object], leaders: [String])
  {
    let options = try request.prepare(seed: seed, in: folder) + (LongRun.isSample ? " --quick" : "")
    let plan = try document("plan \(options) --save \(saving)", in: folder)
    let designs = try XCTUnwrap(plan["topologies"] as? [Object])
    let winner = designs.filter { $0["recommended"] as? Bool == true }.compactMap {
      $0["name"] as? String
    }
    return (designs, winner + (plan["tooCloseToCall"] as? [String] ?? []))
  }

  private func check(_ request: Request, in folder: String) throws {
    let (designs, leaders) = try plan(request, seed: 1, saving: "plan", in: folder)
    var reworded = request
    reworded.users.reverse()
    reworded.service = request.service.map { _ in "basket" }
    func winner(of request: Request, seed: Int) throws -> String? {
      try PrintedPlan(request.prepare(seed: seed, in: folder), saving: "other", in: folder).winner
    }
    // The text skips trials that the JSON has, and must still have the same winner.
    XCTAssertEqual(try winner(of: reworded, seed: 1), leaders.first, "\(request)")
    if try winner(of: request, seed: 2) != leaders.first {
      let reseeded = try plan(request, seed: 2, saving: "other", in: folder).leaders
      XCTAssertFalse(Set(reseeded).isDisjoint(with: leaders), "\(request)")
    }
    var best: [Double]?
    if let winner = leaders.first {
      let fresh = try Programs.release().run(
        "fedsim run plan/\(winner) --seeds 101..102 --keep runs", in: folder)
      XCTAssertEqual(fresh.status, 0, "\(request)\n\(fresh.output.suffix(2_000))")
      best = try XCTUnwrap(figures(of: designs[0], request, in: folder), "\(request)")
    }
    for design in designs.dropFirst(best == nil ? 0 : 1)
    where design["status"] as? String != "failsMargin" {
      guard let other = try figures(of: design, request, in: folder) else { continue }
      XCTAssertFalse(
        best.map { beats(other, $0) } ?? true,
        "\(request): \(design["name"] ?? "") \(other) \(best ?? [])")
    }
  }

  /// Returns whether `one` is clearly lower than `other` in the first figure in which they differ.
  private func beats(_ one: [Double], _ other: [Double]) -> Bool {
    for (index, (own, theirs)) in zip(one, other).enumerated() {
      let isCost = index == one.count - 1
      let tie = isCost ? min(own, theirs) / 50 : max(own, theirs) / 5 + 5
      if abs(own - theirs) > tie { return own < theirs }
    }
    return false
  }

  /// Runs every fault of `design` whole. Returns nil if it fails, and otherwise the figures that
  /// rank it, in seconds or milliseconds and finally in dollars.
  private func figures(of design: Object, _ request: Request, in folder: String) throws -> [Double]?
  {
    let path = "plan/\(design["name"] ?? "")"
    var (outage, broken, tail): (Double, Double, Double) = (0, 0, 0)
    for file in try FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(path)").sorted()
    where file != "bad-rollout.json" {
      let isNormal = file == "normal.json"
      let length = isNormal ? "" : " --set duration=\(Int(Self.outage) + 195)s"
      let run = try document("run \(path)/\(file) --seed 101\(length)", in: folder)
      func seconds(_ row: String) -> Double {
        let cell = (run["scorecard"] as? [Object])?.first { $0["id"] as? String == row }
        return (cell?["value"] as? Double ?? 0) / 1e9
      }
      if isNormal {
        tail = seconds("callTail") * 1_000
      } else if file.hasPrefix("break-") || file == "lose-control-plane.json" {
        broken = max(broken, seconds("callDowntime"))
      } else {
        // The expectations on the downtime are those of the users who count.
        let counted = try XCTUnwrap(run["expect"] as? [Object]).filter {
          $0["metric"] as? String == Metric.callDowntime.rawValue
        }
        outage = counted.reduce(outage) { max($0, ($1["actual"] as? Double ?? 0) / 1e9) }

        if outage > min(Self.outage * 0.9, request.rto ?? .infinity) { return nil }
      }
    }
    if request.options.contains("--survive zone") { broken = 0 }
    let enough = request.rto ?? 0
    return [
      broken > Self.outage * 0.9 ? 1e6 : 0, max(outage, enough), max(broken, enough), tail,
      try XCTUnwrap(design["usdPerMonth"] as? Double),
    ]
  }
}
