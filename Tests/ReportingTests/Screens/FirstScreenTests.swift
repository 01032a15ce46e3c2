import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimExperiments
@testable import FedsimFindings
@testable import FedsimReporting

/// What the first screen says of a run is what somebody would count who saw every request.
final class FirstScreenTests: XCTestCase {
  private static let regions = ["aws:eu-central-1", "aws:us-east-1", "aws:ap-southeast-1"]
  private static let topologies = [
    """
    "groups": [{ "name": "etcd", "members":
      { "aws:eu-central-1": 1, "aws:us-east-1": 1, "aws:ap-southeast-1": 1 } }]
    """,
    "\"groups\": [{ \"name\": \"etcd\", \"members\": { \"aws:eu-central-1\": 3 } }]",
    """
    "groups": [{ "name": "local", "perRegion": 1 }], "federation": { "strategy": "peerWatch" }
    """,
  ]
  /// What is measured, in seconds.
  private static let (start, end) = (3.0, 30.0)
  private static let faults = [
    "\"kind\": \"regionLoss\", \"region\": \"aws:eu-central-1\"",
    "\"kind\": \"regionLoss\", \"region\": \"aws:us-east-1\"",
    "\"kind\": \"partition\", \"isolate\": \"aws:eu-central-1\"",
    "\"kind\": \"crash\", \"target\": \"aws:eu-central-1\"",
  ]

  /// What one region's users met, from the list of all their requests.
  private struct Met {
    /// Before the fault, in seconds.
    var median: Double
    /// A request that is in flight at the end has failed if it has waited for a second, or for
    /// three times the usual latency, which stays below 1.6 s here.
    var failedShare: ClosedRange<Double>
    /// Seconds in stretches of a second or more without any success; what lies near a second may
    /// count or not.
    var least: Double
    var most: Double
  }

  func testItAgreesWithTheRequestsThemselves() throws {
    try LongRun.require()
    var draws = Draws(seed: 17, .operations, 0)
    for number in 0..<LongRun.choose(quick: 1, sample: 1, long: 4) {
      let topology = Self.topologies[draws.int(in: 0...2)]
      let fault = Self.faults[draws.int(in: 0...3)]
      let (start, lasts) = (draws.int(in: 8...12), draws.int(in: 5...8))
      let text = """
        { "duration": "\(Int(Self.end))s", "warmup": "\(Int(Self.start))s", \(topology),
          "regions": [\(Self.regions.map { "\"\($0)\"" }.joined(separator: ","))],
          "load": [{ "from": "everywhere", "arrivals": { "fixed": "10/s" }, "operation": "put" }],
          "faults": [{ "at": "\(start)s", "for": "\(lasts)s", \(fault) }] }
        """
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: "random")
      let experiment = Experiment(plan: try XCTUnwrap(read.plan, "\(read.diagnostics)"))
      let (result, probe, inFlight) = try run(experiment.plan, seed: UInt64(number))
      let outcome = experiment.plan.outcome(of: [result])
      let screen = ScenarioReport([outcome], [Judgement(outcome)]).rendered(
        as: .terminal, ReportOptions(display: DisplayOptions(width: 120)))
      let met = Self.met(probe, inFlight, fault: Double(start))
      try check(outcome, screen, met, "\(fault)\n\(topology)\n\(screen)")
    }
  }

  private typealias InFlight = (load: Int, due: SimTime)

  /// The result of a run, and the lists of the requests that have ended and that have not.
  private func run(_ plan: Plan, seed: UInt64) throws -> (SeedResult, Probe, [InFlight]) {
    var world = try Simulation(plan: plan, seed: seed)
    world.observers.probe = Probe(loadCount: plan.loads.count)
    world.start()
    world.run()
    let probe = try XCTUnwrap(world.observers.probe)
    var inFlight: [InFlight] = []
    world.system.context.operations.forEachInFlight {
      inFlight.append(($0.load.number, $0.intended))
    }
    return (world.result(isComplete: true), probe, inFlight)
  }

  /// An outage says nothing of what a normal day costs, and users outlive their region.
  func testANormalDayAndAnOutageAreToldApart() throws {
    try LongRun.require()
    let outcomes = try [0, 1].map { number in
      let text = """
        { "duration": "45s", "warmup": "5s", \(Self.topologies[1 - number]),
          "regions": [\(Self.regions.map { "\"\($0)\"" }.joined(separator: ","))],
          "load": [{ "from": "everywhere", "arrivals": { "fixed": "10/s" }, "operation": "put" }],
          "faults": [{ "at": "10s", "for": "30s", \(Self.faults[0]) }] }
        """
      let read = ScenarioReader.read(bytes: Array(text.utf8), name: ["today", "stretched"][number])
      return try XCTUnwrap(read.plan, "\(read.diagnostics)").simulated()
    }
    let story = ReportSummary(outcomes).verdict().sentences.joined(separator: "\n")
    let medians = outcomes.map {
      ClientExperience(outcome: $0).baselineLatency(.write)?.median ?? 0
    }
    XCTAssertTrue((1.5...2.5).contains(Double(medians[1]) / Double(medians[0])), story)
    XCTAssertTrue(
      story.contains(/price is that before the fault, the median write .* in stretched/), story)
    XCTAssertTrue(
      story.hasPrefix("Stretched does better on the API downtime"), story)
  }

  private func check(_ outcome: Outcome, _ screen: String, _ met: [Met], _ story: String) throws {
    for (region, met) in zip(Self.regions, met) {
      let card = Scorecard(outcome, region: region)
      func value(_ row: ScoreRow) throws -> Double {
        Double(try XCTUnwrap(card[row]?.value, story))
      }
      XCTAssertEqual(
        try value(.writeMedian) / 1e9, met.median, accuracy: 0.07 * met.median + 0.0005, story)
      XCTAssertTrue(
        (met.least * 0.97 - 0.1...met.most * 1.03 + 0.1).contains(try value(.apiDowntime) / 1e9),
        "\(region) went without service for \(met.least) to \(met.most) s\n\(story)")
      let failed = try value(.requestsFailed) / 1e6
      XCTAssertEqual(
        failed, min(max(failed, met.failedShare.lowerBound), met.failedShare.upperBound),
        accuracy: 0.01, story)
    }
    let isFelt = met.contains { $0.least > 0 }
    let says = screen.replacing("\n", with: " ").contains("No write succeeds for")
    if isFelt || met.allSatisfy({ $0.most == 0 && $0.failedShare == 0...0 }) {
      XCTAssertEqual(says, isFelt, story)
    }
  }

  private static func met(_ probe: Probe, _ inFlight: [InFlight], fault: Double) -> [Met] {
    func seconds(_ time: SimTime) -> Double { Double(time.nanoseconds) / 1e9 }
    return regions.indices.map { region in
      let all = probe.finished.filter { $0.load == region && seconds($0.intended) >= start }
      let answered = all.filter(\.succeeded)
      let quick = answered.filter { seconds($0.ended) < fault }
        .map { Double($0.latency.nanoseconds) / 1e9 }.sorted()
      let ends = [start] + answered.map { seconds($0.ended) }.sorted() + [end]
      let gaps = zip(ends.dropFirst(), ends).map { $0 - $1 }
      let waits = inFlight.filter { $0.load == region }.map { end - seconds($0.due) }
      func failedShare(after limit: Double) -> Double {
        let failed = all.count - answered.count + waits.count { $0 > limit }
        return Double(failed) / Double(all.count + waits.count)
      }
      return Met(
        median: quick[quick.count / 2],
        failedShare: failedShare(after: 1.6)...failedShare(after: 1),
        least: gaps.filter { $0 > 1.15 }.reduce(0, +), most: gaps.filter { $0 > 0.9 }.reduce(0, +))
    }
  }
}
