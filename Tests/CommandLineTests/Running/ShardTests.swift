import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands

/// A command that is divided with `--shard` and then merged gives the output of one machine.
final class ShardTests: XCTestCase {
  /// Runs a command. `check` does not use the stage's simulator, and is slow in a debug build.
  private func run(_ words: [String], on stage: Stage) -> ExitCode {
    words.first == "check" ? stage.runFastest(words) : stage.run(words)
  }

  /// Runs the `count` shards of `words`, each into a folder of its own, and copies their files into
  /// `folder`. Returns the runs that each shard simulated.
  @discardableResult
  private func runShards(
    _ words: [String], count: Int, into folder: String, line: UInt = #line
  ) throws -> [[String]] {
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    return try (0..<count).map { index in
      let (log, own) = (RunLog(), "\(folder)-\(index)")
      let stage = Stage(simulator: log.simulator)
      let code = run(words + ["--keep", own, "--shard", "\(index)/\(count)"], on: stage)
      XCTAssertEqual(code, .done, stage.complained, line: line)
      XCTAssertEqual(stage.printed, "", line: line)
      for name in try fileNames(in: own) {
        try write(try read("\(own)/\(name)"), to: "\(folder)/\(name)")
      }
      return log.runs
    }
  }

  /// Checks that the merge needs no simulation and equals a run without `--keep`. Returns the runs
  /// that the command needs.
  @discardableResult
  private func assertMerge(_ words: [String], from folder: String, line: UInt = #line) -> [String] {
    let log = RunLog()
    let (alone, merge) = (Stage(simulator: log.simulator), Stage(simulator: RunLog().simulator))
    let expected = run(words, on: alone)
    let code = run(words + ["--keep", folder, "--require-kept"], on: merge)
    XCTAssertEqual(code, expected, merge.complained, line: line)
    XCTAssertFalse(alone.printed.isEmpty, alone.complained, line: line)
    XCTAssertEqual(merge.printed, alone.printed, line: line)
    XCTAssertTrue(merge.complained.contains("', 0 missing\n"), merge.complained, line: line)
    return log.runs
  }

  func testShardsDivideTheRunsEvenlyAndMergeToTheSameOutput() throws {
    try LongRun.require()
    let commands = [
      "run builtin:three-zones builtin:three-regions --seeds 1..5",
      "compare builtin:three-zones --vary heartbeat=50ms,80ms --seeds 1..5 --format json",
      "sweep builtin:three-zones --vary duration=20s,30s --seeds 1..5 --format csv",
    ]
    for words in commands.map(arguments) {
      for count in LongRun.sample([2, 3, 11], first: 1) {
        try withFolder { folder in
          let shards = try runShards(words + ["--jobs", "3"], count: count, into: "\(folder)/all")
          let needed = assertMerge(words, from: "\(folder)/all")
          XCTAssertEqual(shards.joined().sorted(), needed, "\(words)")
          XCTAssertEqual(shards.map(\.count).max(), (10 + count - 1) / count)
          XCTAssertEqual(shards.map(\.count).min(), 10 / count)
          guard count == 2 else { return }
          let scenarios = Set(shards[0].map { $0.dropLast(2) })
          XCTAssertEqual(scenarios.count, 2, "each shard has runs of both scenarios")
          XCTAssertEqual(
            try runShards(words + ["--jobs", "1"], count: 2, into: "\(folder)/again"), shards)
        }
      }
    }
  }

  func testAShardOfASearchFollowsItsSeedsToTheEnd() throws {
    try LongRun.require()
    let words =
      arguments("sweep builtin:three-zones --vary heartbeat=50ms,80ms --vary duration=20s..100s")
      + ["--seeds", "4..5", "--find", "client.failed <= 60"]
    try withFolder { folder in
      let shards = try runShards(words, count: 3, into: "\(folder)/all")
      let needed = assertMerge(words, from: "\(folder)/all")
      XCTAssertEqual(shards.joined().sorted(), needed)
      XCTAssertEqual(shards.map { Set($0.map(\.last)) }, [["4", "5"], ["5"], ["4"]])
    }
  }

  func testFailFastNeedsOnlyTheRunsUpToTheFirstFailure() throws {
    let words =
      arguments("run builtin:three-zones --seeds 1..12 --fail-fast --set duration=20s")
      + ["--expect", "none", "--expect", "client.failed <= 40", "--jobs", "1"]
    try withFolder { folder in
      let shards = try runShards(words, count: 3, into: "\(folder)/all")
      XCTAssertEqual(shards.map(\.count), [3, 2, 2])
      assertMerge(words + ["--jobs", "8"], from: "\(folder)/all")
    }
  }

  func testOnlyTheMergeWritesOutputFiles() throws {
    try LongRun.require()
    try withFolder { folder in
      let out = "\(folder)/out"
      let files = ["-o", "\(out)/o", "--html", "\(out)/h", "--export", "csv=\(out)/c"]
      let commands = [
        arguments("run builtin:three-zones --save") + ["\(out)/s", "--save-scenario", "\(out)/y"],
        arguments("compare builtin:three-zones --vary heartbeat=50ms,80ms --save") + ["\(out)/f"],
      ]
      for words in commands.map({ $0 + files + ["--seeds", "1..2"] }) {
        try runShards(words, count: 2, into: "\(folder)/all")
        let written = try [[], ["--keep", "\(folder)/all", "--require-kept"]].map { options in
          // This fails if a shard has created the folder.
          try FileManager.default.createDirectory(atPath: out, withIntermediateDirectories: false)
          defer { try? FileManager.default.removeItem(atPath: out) }
          Stage(simulator: RunLog().simulator).run(words + options)
          return try FileManager.default.subpathsOfDirectory(atPath: out).sorted()
            .compactMap { try? read("\(out)/\($0)") }
        }
        XCTAssertEqual(written[0].count, 5)
        XCTAssertEqual(written[0], written[1])
      }
    }
  }

  /// Real results have many metrics, whose order shows in some formats.
  func testRealRunsMergeToTheSameBytesInEveryFormat() throws {
    try LongRun.require()
    let scenario = Repository.root.path + "/Tests/CommandLineTests/Releases/0f295fa7/outage.json"
    try withFolder { folder in
      func output(_ options: [String]) throws -> [String] {
        let formats = Export.formats
        let stage = Stage(simulator: .experiments)
        let code = stage.run(
          ["run", scenario, "--seeds", "1..2", "--chart", "all", "--html", "\(folder)/page"]
            + formats.flatMap { ["--export", "\($0)=\(folder)/\($0)"] } + options)
        XCTAssertEqual(code, .done, stage.complained)
        return try [stage.printed] + (["page"] + formats).map { try read("\(folder)/\($0)") }
      }
      let alone = try output([])
      for shard in ["0/2", "1/2"] { _ = try output(["--keep", "\(folder)/k", "--shard", shard]) }
      let merged = try output(["--keep", "\(folder)/k", "--require-kept"])
      XCTAssertEqual(alone.indices.filter { alone[$0] != merged[$0] }, [])
      // A kept run is also an ordinary result file.
      let name = try XCTUnwrap(fileNames(in: "\(folder)/k").first)
      XCTAssertEqual(Stage().run("report", "\(folder)/k/\(name)"), .done)
    }
  }

  func testPlanReusesItsRuns() throws {
    try LongRun.require()
    try withFolder { folder in
      let words = arguments("plan --users aws:us-east-1 --survive zone --seeds 1 --save") + [folder]
      Stage(simulator: RunLog().simulator).run(words + ["--keep", "\(folder)/k"])
      XCTAssertFalse(assertMerge(words, from: "\(folder)/k").isEmpty)
    }
  }

  func testTrialsMergeToTheSameReport() throws {
    try LongRun.require()
    let commands = [
      "check --runs 3 --federation peerWatch --format json",
      "check --runs 4 --mutant ignoreEarlierVote --shrink 0",
      "check --mutants --mutant ignoreEarlierVote --mutant checksAlwaysPass --runs 2 --campaigns 2 "
        + "--shrink 0",
    ]
    try withFolder { folder in
      for (index, words) in commands.map(arguments).enumerated() {
        try runShards(words, count: 2, into: "\(folder)/\(index)")
        assertMerge(words, from: "\(folder)/\(index)")
      }
      XCTAssertEqual(try ["0", "1"].map { try fileNames(in: "\(folder)/1-\($0)").count }, [2, 2])
      // A trial with the same seed is another run under other options.
      for other in ["", "--mutant ignoreEarlierVote --budget beyond", "--federation peerWatch"] {
        let stage = Stage()
        let words = arguments("check --runs 4 --require-kept \(other)") + ["--keep", "\(folder)/1"]
        XCTAssertEqual(stage.run(words), .noInput, other)
        XCTAssertTrue(stage.complained.contains("', 4 missing."), stage.complained)
      }
    }
  }
}

/// A quick simulator that lists its runs. One operation fails per simulated second, plus five per
/// seed number.
final class RunLog: Sendable {
  private let entries = Mutex<[String]>([])

  /// The scenario's name and the seed of each run, sorted.
  var runs: [String] { entries.withLock { $0.sorted() } }

  var simulator: Simulator {
    Simulator(
      run: { [self] plan, seed, _ throws(SimulatorBug) in
        entries.withLock { $0.append("\(plan.name) \(seed)") }
        var result = SeedResult.made(seed: seed, isComplete: true, plan: plan)
        let failed = plan.duration.nanoseconds / 1_000_000_000 + 5 * Int64(seed)
        result.records = [
          MetricRecord(metric: .operationsFailed, labels: .none, value: .scalar(failed))
        ]
        return result
      }, outcome: Simulator.quick.outcome)
  }
}

func arguments(_ line: String) -> [String] { line.split(separator: " ").map(String.init) }

func fileNames(in folder: String) throws -> [String] {
  try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
}
