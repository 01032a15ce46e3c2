import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands

/// `fedsim sweep`: grids of values, and the search for a limit.
final class SweepCommandTests: XCTestCase {
  private let scenario = ["sweep", "builtin:three-regions", "--set", "expect=[]"]

  /// Any limit is found to within 2% in a few rounds.
  func testLimitsAreFoundForEachSeed() throws {
    let range = try XCTUnwrap(QuantityRange(from: "1ms", to: "300ms"))
    var draws = SplitMix(state: 7)
    for _ in 0..<100 {
      let limits = (0..<3).map { _ in 1_000_000 + Int64(draws.next() % 298_000_000) }
      var search = LimitSearch(range)
      var wanted = range.points.map { (value: $0, seeds: Array(UInt64(0)..<3)) }
      var rounds = 0
      while !wanted.isEmpty {
        for (value, seeds) in wanted {
          for seed in seeds { search.record(value, seed: seed, holds: value <= limits[Int(seed)]) }
        }
        wanted = search.nextProbes
        rounds += 1
      }
      XCTAssertLessThan(rounds, 9)
      for (seed, limit) in limits.enumerated() {
        guard case .upTo(let found)? = search.limit(forSeed: UInt64(seed)) else {
          return XCTFail("\(limit)")
        }
        XCTAssertTrue(found <= limit && limit * 97 / 100 <= found, "\(found) for \(limit)")
      }
    }
  }

  func testTheLimitIsPrintedFirst() throws {
    try LongRun.require()
    let rows: [(vary: [String], find: String, answer: String, line: UInt)] = [
      (
        ["duration=20s..100s"], "client.failed <= 60",
        "client.failed <= 60 holds up to duration=45.7s", #line
      ),
      (
        ["duration=20s..100s"], "client.failed > 3", "holds everywhere from duration=20s to 100s.",
        #line
      ),
      (
        ["duration=20s..100s"], "client.failed <= 3", "holds nowhere from duration=20s to 100s.",
        #line
      ),
      (
        ["duration=20s..100s", "warmup=1s,2s"], "client.failed >= 60",
        "With warmup=2s, client.failed >= 60 holds from duration=55s upward", #line
      ),
    ]
    for row in rows {
      let stage = Stage(simulator: RunLog().simulator)
      let words = scenario + row.vary.flatMap { ["--vary", $0] } + ["--find", row.find]
      XCTAssertEqual(stage.run(words), .done, stage.complained, line: row.line)
      let start = stage.printed.prefix(300).replacing("\n", with: " ")
      XCTAssertTrue(start.contains(row.answer), stage.printed, line: row.line)
    }
    let stage = Stage(simulator: RunLog().simulator)
    let words = ["--vary", "duration=20s,40s", "--metric", "client.failed"]
    XCTAssertEqual(stage.run(scenario + words), .done)
    XCTAssertTrue(
      stage.printed.contains("failed requests rises from 30 with duration=20s to 50 with"),
      stage.printed)
  }

  /// The HTML page takes the limit from the search's summary sentence.
  func testThePageMarksTheLimit() throws {
    try withFolder { folder in
      let words = ["--vary", "duration=20s..100s", "--find", "client.failed <= 60"]
      Stage(simulator: RunLog().simulator).run(
        scenario + words + ["--html", "\(folder)/page.html"])
      XCTAssertTrue(try read("\(folder)/page.html").contains("Limit: 45.7 s"))
    }
  }

  /// Cached runs are not simulated again, and the output does not depend on the number of threads.
  func testASweepResumesFromItsCache() throws {
    try LongRun.require()
    try withFolder { folder in
      var words = scenario + ["--vary", "duration=20s,60s,100s", "--keep", "\(folder)/runs"]
      words += ["--seeds", "1..2"]
      for format in ["json", "csv", "markdown"] {
        var printed: Set<String> = []
        for jobs in ["1", "8"] {
          let runs = RunLog()
          let stage = Stage(simulator: runs.simulator)
          XCTAssertEqual(
            stage.run(words + ["--jobs", jobs, "--format", format]), .done, stage.complained)
          printed.insert(stage.printed)
          let isFirst = format == "json" && jobs == "1"
          XCTAssertEqual(runs.runs.count, isFirst ? 6 : 0)
        }
        XCTAssertEqual(printed.count, 1, format)
      }
    }
  }

  func testACachedRunIsReusedOnlyForTheSameInputs() throws {
    try withFolder { folder in
      let variants = [[], ["warmup=0s"], ["warmup=5s"]]
      let file = """
        { "duration": "20s", "regions": ["a"], "groups": [{ "name": "etcd", "perRegion": 3 }],
          "load": [{ "from": "a", "arrivals": { "fixed": "5/s" } }] }
        """
      try write(file, to: "\(folder)/a.json")
      for expected in [2, 0] {
        for variant in variants {
          let runs = RunLog()
          let stage = Stage(simulator: runs.simulator)
          let words = ["sweep", "\(folder)/a.json", "--vary", "duration=20s,30s", "--seeds", "1"]
          stage.run(words + ["--keep", "\(folder)/runs"] + variant.flatMap { ["--set", $0] })
          XCTAssertEqual(runs.runs.count, expected, "\(variant) \(stage.complained)")
        }
      }
      let keys = try ["8s", "9s"].map { end in
        let rule = #"[{ "metric": "client.failed", "atMost": 9, "during": ["6s", "\#(end)"] }]"#
        let read = ScenarioReader.read(
          bytes: Array(file.utf8), name: "a", overrides: ["expect=\(rule)"])
        return KeptRun<SeedResult>.inputs(of: try XCTUnwrap(read.plan))
      }
      XCTAssertNotEqual(keys[0], keys[1])

      for name in try FileManager.default.contentsOfDirectory(atPath: "\(folder)/runs") {
        let path = "\(folder)/runs/\(name)"
        try write(try read(path).replacing("\"\(Tool.version)\"", with: "\"0.0.1\""), to: path)
      }
      let runs = RunLog()
      let again = ["--vary", "duration=20s,30s", "--seeds", "1", "--keep", "\(folder)/runs"]
      Stage(simulator: runs.simulator).run(["sweep", "\(folder)/a.json"] + again)
      XCTAssertEqual(runs.runs.count, 2)

      let stage = Stage(simulator: RunLog().simulator)
      let words = ["--vary", "duration=20s,30s", "--keep", "\(folder)/a.json/runs"]
      XCTAssertEqual(stage.run(scenario + words).rawValue, 73, stage.complained)
    }
  }

  func testASweepOfTheKubeletsLoadSkipsNoRenewalsAndReusesNoRunThatDid() throws {
    try LongRun.require()
    let rows: [(words: [String], skips: Bool)] = [
      (["--vary", "toleration=1m..2m"], true),
      (["--vary", "toleration=1m..2m", "--find", "client.failed < 1"], false),
      (["--vary", "toleration=1m..2m", "--metric", "client.failed"], false),
      (["--vary", "nodes=200,400"], false),
      (["--vary", "nodes=200,400", "--set", "skipIdleHeartbeats=true"], true),
    ]
    try withFolder { folder in
      try write("kubernetes: {controlPlane: aws:us-east-1, nodes: 300}", to: "\(folder)/a.yaml")
      for row in rows {
        let decisions = Mutex<Set<Bool>>([])
        let simulator = Simulator(
          run: { plan, seed, _ throws(SimulatorBug) in
            _ = decisions.withLock { $0.insert(plan.maySkipRenewals(of: plan.kubernetes[0])) }
            return SeedResult.made(seed: seed, isComplete: true, plan: plan)
          }, outcome: Simulator.quick.outcome)
        let stage = Stage(simulator: simulator)
        stage.run(["sweep", "\(folder)/a.yaml", "--keep", "\(folder)/runs"] + row.words)
        XCTAssertEqual(decisions.withLock(\.self), [row.skips], "\(row) \(stage.complained)")
      }
    }
  }

  func testShortNamesAndWildcardsWork() {
    let paths = ["heartbeat=50ms,100ms", "rtt=1ms..300ms", "groups.*.electionTimeout=2s,3s"]
    for path in paths + ["load.timeout=1s,2s", "rate=5/s,9/s"] {
      let stage = Stage(simulator: RunLog().simulator)
      XCTAssertEqual(stage.run(scenario + ["--vary", path]), .done, stage.complained)
    }
    let stage = Stage()
    stage.run("validate", "builtin:three-regions", "--print-resolved", "--set", "rtt=34ms")
    XCTAssertEqual(stage.printed.ranges(of: "\"oneWay\": \"17ms\"").count, 3, stage.printed)
  }

  func testOnlyElectionTimeoutsThatEtcdAcceptsAreSearched() throws {
    let timeouts = Mutex<Set<Int64>>([])
    let simulator = Simulator(
      run: { plan, seed, _ throws(SimulatorBug) in
        let milliseconds = plan.groups[0].electionTimeout.nanoseconds / 1_000_000
        _ = timeouts.withLock { $0.insert(milliseconds) }
        var result = SeedResult.made(
          seed: milliseconds < 1_234 ? 9 : 0, isComplete: true, plan: plan)
        result.seed = seed
        return result
      }, outcome: Simulator.quick.outcome)
    let stage = Stage(simulator: simulator)
    let words = ["--set", "heartbeat=100ms", "--vary", "electionTimeout=200ms..90s"]
    stage.run(scenario + words + ["--find", "client.failed < 1"])
    for timeout in timeouts.withLock(\.self) {
      XCTAssertTrue(timeout.isMultiple(of: 100) && (500...50_000).contains(timeout), "\(timeout)")
    }
    let report = stage.printed.replacing("\n", with: " ")
    XCTAssertTrue(report.contains("from electionTimeout=1.3s"), report)
    XCTAssertTrue(report.contains("etcd's tuning guide recommends"), report)
  }

  func testUsageErrorsAreExplained() {
    let rows: [(words: [String], status: ExitCode, reason: String, line: UInt)] = [
      ([], .usage, "Specify a setting to vary", #line),
      (["--vary", "duration"], .usage, "the form <path>=<values>", #line),
      (["--vary", "duration=9s..2s"], .usage, "did you mean 'duration=2s..9s'?", #line),
      (["--vary", "duration=9s..2MB"], .usage, "with compatible units", #line),
      (["--vary", "duration=9s"], .usage, "at least two values", #line),
      (["--vary", "duration=9s,8s", "--find", "client.failed < 3"], .usage, "one range", #line),
      (
        ["--vary", "duration=9s,8s", "--vary", "duration=7s,8s"], .usage, "is varied twice", #line
      ),
      (["--vary", "duration=9s..90s", "--seeds", "1..5000"], .usage, "45000 runs", #line),
      (["--vary", "nowhere.x=1,2"], .badInput, "cannot be simulated with nowhere.x=1", #line),
      (
        ["--vary", "duration=9s..90s", "--find", "clientfailed < 3"], .usage, "client.failed", #line
      ),
    ]
    for row in rows {
      let stage = Stage()
      XCTAssertEqual(stage.run(scenario + row.words), row.status, line: row.line)
      XCTAssertTrue(stage.complained.contains(row.reason), stage.complained, line: row.line)
    }
  }

  /// The time estimate is printed for long sweeps only.
  func testLongSweepsAreAnnounced() {
    for (duration, isLong) in [("20s,30s", false), ("20m,30m", true)] {
      let stage = Stage(simulator: RunLog().simulator)
      stage.run(scenario + ["--vary", "duration=\(duration)", "--jobs", "1", "--seeds", "1..9"])
      XCTAssertEqual(
        stage.complained.contains("these 18 runs will take about"), isLong, stage.complained)
    }
  }

  /// A point's line is printed as soon as its runs have finished.
  func testPointsArePrintedAsTheyFinish() {
    let stage = Stage(simulator: RunLog().simulator)
    let words = ["--vary", "duration=20s,30s", "--metric", "client.failed", "--progress", "plain"]
    XCTAssertEqual(stage.run(scenario + words), .done)
    for line in ["duration=20s: failed requests 30", "duration=30s: failed requests 40"] {
      XCTAssertTrue(stage.complained.contains(line + "\n"), stage.complained)
    }
  }
}
