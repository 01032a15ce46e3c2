import FedsimDocuments
import FedsimExperiments
import FedsimPlans
import FedsimPlaying
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import FedsimText
import XCTest

/// Draws sequences of keys and terminal sizes.
final class PlayPropertyTests: XCTestCase {
  /// A scenario with many regions, whose names are wide or long, and with a fault of its own.
  private static let manyRegions: String = """
    duration: 20s
    regions: [東京, a-very-long-name-of-a-region-that-fits-no-cell, c, d, e]
    network: { jitter: 1ms }
    groups: [{ name: etcd, members: { 東京: 2, c: 1 } }, { name: second, members: { c: 1, d: 1 } }]
    load: { from: [c, e], operation: put, arrivals: { poisson: 2/s } }
    faults: [{ at: 2s, kind: crash, target: etcd/leader, restartAfter: 2s }]
    """

  private static let services: String = "services: [{ name: shop, endpoints: { b: 2 } }]"

  /// The designs of each trial.
  private static let trials: [[String]] = [
    [PlayedDesign.stretched, PlayedDesign.federated("strategy: peerWatch, \(services)")],
    // Both of these would take shortcuts that depend on later faults and steps.
    [PlayedDesign.federated("preset: karmada-pull")],
    [
      PlayedDesign.federated().replacing(
        "perRegion: 1", with: "perRegion: 2, skipIdleHeartbeats: true")
    ],
    [manyRegions + "\nlinks: [\(allLinks)]"],
    [PlayedDesign.federated("strategy: gossip, conflicts: lastWriter, \(services)")],
    [PlayedDesign.world + "kubernetes: { controlPlane: { a: 1, b: 1, c: 1 }, nodes: { a: 2 } }"],
  ]

  private static var allLinks: String {
    let names = ["東京", "a-very-long-name-of-a-region-that-fits-no-cell", "c", "d", "e"]
    let links = names.indices.flatMap { one in
      (0..<one).map { "{ between: [\(names[one]), \(names[$0])], rtt: \(10 * (one + $0))ms }" }
    }
    return links.joined(separator: ", ")
  }

  private static let otherKeys: [PlayKey] = [
    .nextRegion, .nextRegion, .previousRegion, .region(2), .region(8), .scrollUp, .scrollDown,
    .nextEvent, .back, .slower, .faster, .help, .allEvents, .escape, .pause, .unknown,
  ]

  func testNoKeyChangesThePastEveryFrameFitsAndASavedScenarioRepeatsTheRun() throws {
    let duration = "duration: \(LongRun.choose(quick: 3, sample: 4, long: 8))s"
    try forEverySeed(LongRun.choose(quick: 1, sample: 6, long: 48)) { seed in
      var draws = Draws(seed: seed, .operations, 0)
      let designs = Self.trials[Int(seed % UInt64(Self.trials.count))]
      let player = try Player.paused(
        designs.map { $0.replacing("duration: 20s", with: duration) }, at: .seconds(1))
      for _ in 0..<LongRun.choose(quick: 2, sample: 3, long: 10) {
        for _ in 0..<draws.int(in: 0...3) {
          player.press(draws.pick(Self.otherKeys))
          // Frames are also drawn while the runs are still on their way.
          try player.work { draws.oneIn(2) }
          checkFrame(of: player, &draws)
        }
        try player.work()
        let pause = SimDuration.microseconds(Int64(draws.int(in: 0...1_000_000)))
        player.pause(at: min(player.now + pause, player.end - .milliseconds(500)))
        try player.work()
        try checkThePast(of: player, after: .world(draws.pick(WorldAction.allCases)))
        checkFrame(of: player, &draws)
      }
      try checkSavedScenarios(of: player)
    }
  }

  private func checkFrame(of player: Player, _ draws: inout Draws) {
    for (columns, rows) in [(80, 24), (draws.int(in: 0...200), draws.int(in: 0...50))] {
      let charset = draws.pick(DisplayOptions.Charset.allCases)
      let lines = player.frame(columns: columns, rows: rows, charset: charset)
      XCTAssertLessThanOrEqual(lines.count, rows)
      for line in lines {
        let text = line.spans.map(\.text).joined()
        XCTAssertLessThanOrEqual(text.columns, columns, text)
        XCTAssertEqual(text, terminalSafe(text))
        guard charset == .ascii else { continue }
        XCTAssertTrue(text.allSatisfy { $0.isASCII || "東京".contains($0) }, text)
      }
    }
  }

  /// Compares the events of runs that the player has no part in, before and after `key`.
  private func checkThePast(of player: Player, after key: PlayKey) throws {
    let (now, before) = (player.now, player.scenarios.map(\.plan))
    player.press(key)
    try player.work()
    // The player refuses an edit that it finds to change the past, which none of these may need.
    XCTAssertFalse(player.screen().contains("already happened"), player.screen())
    for (earlier, edited) in zip(before, player.scenarios.map(\.plan))
    where earlier.document != edited.document {
      XCTAssertEqual(try events(of: earlier, until: now), try events(of: edited, until: now))
    }
  }

  private func events(of plan: Plan, until end: SimTime) throws -> [String] {
    let run = try TracedRun(plan: plan, seed: plan.seed)
    var events: [String] = []
    let goesOn: () -> Bool = { true }
    _ = run.run(until: end, progress: goesOn) { event in
      if case .requestEnded(let request) = event {
        events.append(
          "\(request.due.nanoseconds) \(request.ended.nanoseconds) \(request.error ?? "")")
      } else if case .timeline(let event) = event {
        events.append("\(event.time) \(event.kind.rawValue) \(event.subject)")
      }
      return true
    }
    return events + ["\(run.engine.eventCount) events"]
  }

  private func checkSavedScenarios(of player: Player) throws {
    var saved: [String] = []
    player.save = { scenarios in
      saved = scenarios.map(\.text)
      return "Saved."
    }
    player.pause(at: player.end)
    try player.type("s")
    XCTAssertEqual(saved.count, player.past.count)
    XCTAssertEqual(try Player.paused(saved, at: player.end - .zero).past, player.past)
    for (text, past) in zip(saved, player.past) {
      let plan = try XCTUnwrap(ScenarioReader.read(bytes: Array(text.utf8), name: "x.json").plan)
      let result = try plan.simulated(seed: plan.seed).runs[0]
      XCTAssertEqual(result.events, past.eventCount)
      XCTAssertEqual(result.violations, [])
    }
  }
}
