import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftHost
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimExperiments
@testable import FedsimFindings
@testable import FedsimReporting

/// Every request and every change is counted, also under overload and when a run ends mid-fault.
final class AccountingTests: XCTestCase {
  private static let regions: [String] = ["aws:us-east-1", "aws:eu-west-1", "aws:us-west-2"]

  /// Returns a random scenario of writes, and whether its capacity is far below its load.
  private func scenario(_ draws: inout Draws) -> (text: String, isOverloaded: Bool) {
    let isOverloaded = draws.oneIn(3)
    let strategy = draws.pick([nil, nil, "hubPush", "hubPull", "peerWatch", "snapshotDiff"])
    var layout = #""groups": [{ "name": "local", "perRegion": 1 }], "#
    if let strategy, strategy.hasPrefix("hub") {
      layout += """
        "federation": { "strategy": "\(strategy)", "hub": "aws:us-east-1",
          "controllers": { "writes": "\(isOverloaded ? 3 : 900)/s", "calls": "900/s" } }
        """
    } else if let strategy, !isOverloaded {
      layout += #""federation": { "strategy": "\#(strategy)" }"#
    } else {
      layout = """
        "groups": [{ "name": "etcd", "processing": { "request": "\(isOverloaded ? 900 : 1)ms" },
          "members": { \(Self.regions.map { "\"\($0)\": 1" }.joined(separator: ", ")) } }]
        """
    }
    let region = draws.pick(Self.regions)
    let fault = draws.pick([
      #""kind": "partition", "isolate": "\#(region)""#, #""kind": "crash", "target": "\#(region)""#,
    ])
    // A fault of 60 s outlasts the run.
    let faults =
      #"{ "at": "\#(draws.int(in: 10...16))s", "for": "\#(draws.pick([2, 60]))s", \#(fault) }"#
    let text = """
      { "duration": "20s", "warmup": "4s", "regions": \(Self.regions), \(layout),
        "load": [{ "from": "everywhere", "arrivals": { "poisson": "10/s" }, "operation": "put",
          "during": ["4s", "20s"], "keys": { "count": \(draws.pick([20, 2_000])) } }],
        "faults": [\(draws.oneIn(4) ? "" : faults)] }
      """
    return (text, isOverloaded)
  }

  func testRequestsAndChangesAddUpAndAgreeWithTheEvents() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 3, sample: 3, long: 24)) { draws in
      let (text, isOverloaded) = scenario(&draws)
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "random")
      let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)")
      var world = try Simulation(plan: plan, seed: draws.next())
      world.observers.probe = Probe(loadCount: plan.loads.count)
      world.start()
      var arrivals: Int64 = 0
      while let delivery = world.system.engine.advance(until: .zero + plan.duration) {
        if case .owner(let event) = delivery, case .arrival? = event.payload(as: RequestEvent.self)
        {
          arrivals += 1
        }
        world.handle(delivery)
      }
      let finished = try XCTUnwrap(world.observers.probe).finished
      let answered = Int64(finished.count(where: \.succeeded))
      let outdated = outdatedObjects(in: world)
      let outcome = plan.outcome(of: [world.result(isComplete: true)])
      let report = ScenarioReport([outcome], [Judgement(outcome)]).rendered(
        as: .terminal, ReportOptions(display: DisplayOptions(width: 120), charts: [.answer]))
      let first = ScenarioReport([outcome], [Judgement(outcome)]).rendered(
        as: .terminal, ReportOptions())
      XCTAssertLessThanOrEqual(first.count { $0 == "\n" }, 40, first)
      XCTAssertTrue(first.contains(/log scale|Successful/), first)
      let (screen, context) = (report.replacing("\n", with: " "), "\(text)\n\(report)")
      func count(_ metric: Metric) -> Int64 { outcome.value(metric, .value).merged ?? 0 }

      let (failed, pending) = (count(.operationsFailed), count(.operationsPending))
      XCTAssertEqual(count(.operationsOffered), arrivals, context)
      XCTAssertEqual(count(.operationsSucceeded), answered, context)
      XCTAssertEqual(answered + failed + pending, arrivals, context)
      XCTAssertGreaterThanOrEqual(failed, Int64(finished.count) - answered, context)
      if pending * 20 > arrivals {
        let sum = "\(arrivals) offered = \(answered) answered + \(failed) failed"
        XCTAssertTrue(screen.contains(sum), context)
      }
      XCTAssertEqual(screen.contains("is overloaded"), isOverloaded, context)
      if plan.faults.isEmpty, !isOverloaded { XCTAssertEqual(count(.outage), 0, context) }
      try checkStages(of: outcome, context)

      guard plan.federation != nil else { return }
      let (made, missing) = (count(.changesMade), count(.changesLost) + count(.changesPending))
      XCTAssertEqual(count(.changesDelivered) + missing, made, context)
      // A write that failed or is still in flight may have been committed.
      XCTAssertTrue((answered...arrivals).contains(made), context)
      if let outdated {
        XCTAssertGreaterThanOrEqual(missing, outdated, context)
        XCTAssertEqual(missing == 0, outdated == 0, context)
      }
      if isOverloaded {
        XCTAssertTrue(
          screen.contains("Changes: \(made) made = \(made - missing) delivered"), context)
      }
    }
  }

  /// Counts the objects of which some cluster has another version than the owner, by comparing the
  /// stores. Returns nil if a member is down, or if there is no federation.
  private func outdatedObjects(in world: Simulation) -> Int64? {
    let (groups, members) = (world.system.engine.groups, world.system.engine.members)
    let firsts = groups.map(\.members[0])
    guard world.system.context.federation != nil, firsts.allSatisfy({ members[$0].isUp }) else {
      return nil
    }
    let objects = groups.indices.flatMap(world.system.engine.keys.catalogue.keys(ownedBy:))
    return Int64(
      objects.count { object in
        Set(firsts.map { members[$0].store.record(of: object)?.value.identity }).count > 1
      })
  }

  private func checkStages(of outcome: Outcome, _ context: String) throws {
    let card = Scorecard(outcome)
    guard let downtime = card[.apiDowntime]?.value, downtime > 0 else { return }
    let stages = MeasuredCauses(outcome, card).breakdowns.first { $0.row == .apiDowntime }
    XCTAssertEqual(try XCTUnwrap(stages, context).total, downtime, context)
  }
}
