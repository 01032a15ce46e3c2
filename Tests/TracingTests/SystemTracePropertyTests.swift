import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimEngine
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting

/// The traces of objects and outages must agree with what an ordinary run measures.
final class SystemTracePropertyTests: XCTestCase {
  private static let strategies: [String] = [
    "peerWatch", "broker", "hubPush", "hubPull", "gossip", "snapshotDiff", "naiveMirror",
  ]

  private func federation(_ draws: inout Draws) -> String {
    let regions = ["us-east-1", "eu-west-1", "us-west-2", "ap-south-1", "sa-east-1"].prefix(
      draws.int(in: 3...5)
    ).map { "aws:" + $0 }
    let fault = draws.pick([
      "regionLoss, region", "partition, isolate", "slowDisk, extra: 90ms, target",
    ])
    return """
      duration: 30s
      warmup: 2s
      seed: \(draws.int(in: 1...1_000))
      regions: \(regions)
      groups: [{ name: local, perRegion: \(draws.pick([1, 3])) }]
      federation: { strategy: \(draws.pick(Self.strategies)) }
      load: [{ from: everywhere, arrivals: { poisson: 1/s },
               keys: { count: \(draws.pick([2, 50])) },
               mix: { put: 5, delete: 1 } }]
      faults: [{ at: 8s, for: \(draws.pick([2, 9, 60]))s,
                 kind: \(fault): '\(draws.pick(regions))' }]
      """
  }

  private func plan(_ text: String) throws -> Plan {
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "random.yaml")
    return try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(text)")
  }

  /// An ordinary run measures the lag of the writes in a window that holds only the traced one.
  func testAnObjectArrivesAfterTheMeasuredLag() throws {
    try LongRun.require()
    var copies = 0
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 6, long: 250)) { draws in
      let text = federation(&draws)
      let options =
        ["--follow", "object"] + (draws.oneIn(4) ? [] : ["--at", "\(draws.int(in: 5...20))s"])
      guard let trace = try PrintedTrace.of(text, options) else { return }
      let (time, context) = (try XCTUnwrap(trace.committed), "\(options)\n\(text)")
      let rule =
        "metric: federation.syncLag, stat: max, during: [\(time)ns, \(time + 1)ns], atMost: 1h"
      let plan = try plan("\(text)\nexpect: [{ \(rule) }]")
      let outcome = try plan.simulated(seed: plan.seed)
      for arrival in try XCTUnwrap(trace.arrivals) {
        let lags = outcome.histogram(
          .syncLag, filter: Labels(.to, arrival.cluster), window: .init(from: time, to: time + 1))
        let lag = arrival.lag ?? plan.duration.nanoseconds - time
        // A batch can commit other objects at the same instant.
        XCTAssertGreaterThanOrEqual(lag, try XCTUnwrap(lags.value(of: .min), context), context)
        XCTAssertLessThanOrEqual(lag, try XCTUnwrap(lags.value(of: .max), context), context)
      }
      for copy in trace.steps where copy.kind == "copy" {
        copies += 1
        XCTAssertEqual(
          trace.arrivals?.first { $0.cluster == "aws:\(copy.to ?? "")" }?.lag, copy.end - time,
          context)
        let message = trace.awaited.first { $0.to == copy.to && $0.from != $0.to }
        // A list delivers a deletion by leaving the object out.
        if copy.text == "copy is committed" { XCTAssertNotNil(message, context) }
        XCTAssertTrue(message.map { time <= $0.start && $0.end <= copy.start } ?? true, context)
      }
    }
    XCTAssertGreaterThan(copies, 0)
  }

  func testTheCausesOfALagAddUpToIt() throws {
    try LongRun.require()
    var lateCopies = 0
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 12, long: 400)) { draws in
      let watch = "peerWatch, streamDeadAfter: \(draws.int(in: 5...60))s"
      let fault = draws.pick([
        "partition, isolate: eu-west-1", "partition, oneWay: true, from: us-east-1, to: eu-west-1",
        "regionLoss, region: eu-west-1", "regionLoss, region: us-east-1",
      ])
      let text = """
        duration: 2m
        seed: \(draws.int(in: 1...1_000))
        regions: [us-east-1, eu-west-1]
        groups: [{ name: local, perRegion: 1 }]
        federation: { strategy: \(draws.oneIn(2) ? watch : draws.pick(Self.strategies)) }
        load: [{ from: us-east-1, arrivals: { poisson: \(draws.pick([1, 20]))/s } }]
        faults: [{ at: 10s, for: \(draws.int(in: 3...40))s, kind: \(fault) }]
        """
      let trace = try XCTUnwrap(PrintedTrace.of(text, ["--follow", "object", "--at", "11s"]))
      guard let nanoseconds = trace.arrivals?.first?.lag else { return }
      let waits: [Double] = trace.steps.compactMap { step in
        step.text.firstMatch(of: /held up ([0-9.]+) s/).flatMap { Double($0.1) }
      }
      // The trace rounds each wait, and omits those below a second or a twentieth of the lag.
      let lag = Double(nanoseconds) / 1e9
      XCTAssertEqual(waits.reduce(0, +), lag, accuracy: 2 + lag / 20, text)
      if lag > 10 { lateCopies += 1 }
    }
    XCTAssertGreaterThan(lateCopies, 0)
  }

  func testAnOutageEndsWithTheDowntimeOfTheScorecard() throws {
    _ = try Programs.release()
    let rows: [ScoreRow] = [
      .callDowntime, .apiDowntime, .podsMissingFor, .deployBlocked, .deployPartlyBlocked,
    ]
    var harms = 0
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 3, long: 100)) { draws in
      let design = draws.oneIn(2) ? RandomDesign(&draws) : RandomDesign(application: &draws)
      let options = ["--follow", "outage", "--seed", "\(design.seed)"]
      let (card, context) = (Scorecard(try design.outcome()), "\(options)\n\(design.text)")
      guard let trace = try PrintedTrace.of(design.text, options) else {
        return XCTAssertFalse(rows.contains(where: card.showsHarm), context)
      }
      for row in rows where card.showsHarm(row) {
        harms += 1
        let (kind, text) = (
          card.isUnended(row) ? "waiting" : "recovered", "after \(row.text(of: card[row]?.value))"
        )
        XCTAssertTrue(
          trace.steps.contains { $0.kind == kind && $0.text.contains(text) },
          "\(row) \(text) \(context)")
        XCTAssertTrue(
          trace.downtimes?.contains { $0.row == row.rawValue && $0.value == card[row]?.value }
            == true, context)
      }
      if rows.contains(where: card.isUnended) {
        XCTAssertEqual(trace.steps.last?.kind, "waiting", context)
      }
    }
    XCTAssertGreaterThan(harms, 0)
  }

  func testTracingTheSystemDoesNotChangeTheRun() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 1, long: 4)) { draws in
      let plan = try plan(federation(&draws))
      let run = try TracedRun(plan: plan, seed: 1, tracesSystem: true)
      run.follow(try XCTUnwrap(run.object(named: "us-east-1/1")))
      _ = run.run(until: run.engine.end, progress: { true }) { _ in true }
      XCTAssertEqual(run.finish { _ in }.digest, try plan.simulated(seed: 1).runs[0].digest)
    }
  }

  func testEveryShippedScenarioGivesATraceOrSaysWhatItLacks() throws {
    let programs = try Programs.release()
    let files = Repository.files(below: "scenarios", withExtension: "json")
    let count = Seeds.range(LongRun.choose(quick: 2, sample: 2, long: 25)).count
    let step: Int = max(1, files.count / count)
    for index in stride(from: 0, to: files.count, by: step) {
      for subject in ["object", "service", "outage"] {
        let (status, output) = try programs.run("fedsim trace \(files[index]) --follow \(subject)")
        XCTAssertTrue(
          status == 0 || status == 65 && output.contains("' has no "),
          "\(files[index]) \(subject): \(output.suffix(900))")
      }
    }
  }
}
