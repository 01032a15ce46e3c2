import FedsimPlanning
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import XCTest

/// Small simulations that all tests of pages share.
enum Samples {
  static let title: String = "A region is lost </title><script>window.isBroken = true</script>"

  /// A stretched cluster and a federation in three regions, of which one is lost.
  static let outcomes: Result<[Outcome], any Error> = Result {
    try [
      """
      "groups": [{ "name": "etcd", "members":
        { "aws:eu-central-1": 1, "aws:us-east-1": 1, "aws:ap-southeast-1": 1 } }]
      """,
      """
      "groups": [{ "name": "local", "perRegion": 1 }], "federation": { "strategy": "peerWatch" }
      """,
    ].map { groups in
      let text = """
        { "title": "\(title.replacing("/", with: "\\/"))", "duration": "30s", "warmup": "3s",
          "regions": ["aws:eu-central-1", "aws:us-east-1", "aws:ap-southeast-1"], \(groups),
          "load": [{ "from": "everywhere", "arrivals": { "fixed": "10/s" },
            "mix": { "put": 50, "linearizableGet": 50 } }],
          "faults": [
            { "at": "10s", "for": "8s", "kind": "regionLoss", "region": "aws:eu-central-1" }],
          "expect": [{ "metric": "client.write.latency", "stat": "p99", "below": "1ms" }] }
        """
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "lost")
      return try simulate(XCTUnwrap(read.plan, "\(read.diagnostics)"))
    }
  }

  /// A plan in which some layouts recover and others do not.
  static let plan: Result<TopologyReport, any Error> = Result {
    let sites = ["aws:eu-central-1", "aws:eu-west-1", "aws:eu-south-1"].map { Site(named: $0) }
    var request = PlanningRequest(
      users: sites.prefix(2).map { .init(site: $0, weight: 1) }, candidates: sites)
    (request.clientTimeout, request.givenOutage) = (.seconds(2), .seconds(10))
    request.rpo = .zero
    return TopologyReport(try Planner(request).plan { try $0.map(simulate) })
  }

  private static func simulate(_ plan: Plan) throws -> Outcome {
    return try plan.simulated()
  }
}
