import FedsimExperiments
import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands

/// What `--keep`, `--shard` and `--require-kept` do when something is missing or wrong.
final class KeepFolderTests: XCTestCase {
  private let command = arguments("run builtin:three-zones --seeds 1..4 --expect none --jobs 1")

  private func run(
    _ options: String, keep folder: String
  ) -> (code: ExitCode, stage: Stage, seeds: String) {
    let log = RunLog()
    let stage = Stage(simulator: log.simulator)
    let code = stage.run(command + arguments(options) + ["--keep", folder])
    return (code, stage, String(log.runs.compactMap(\.last)))
  }

  private func assert(_ stage: Stage, says parts: String..., line: UInt = #line) {
    for part in parts {
      XCTAssertTrue(stage.complained.contains(part), stage.complained, line: line)
    }
  }

  func testTheMergeCountsMissingRunsAndSimulatesThemUnlessTheyAreRequired() throws {
    try withFolder { folder in
      XCTAssertEqual(run("--shard 1/3", keep: folder).seeds, "2")
      XCTAssertEqual(run("--shard 1/3", keep: folder).seeds, "")

      let strict = run("--require-kept", keep: folder)
      XCTAssertEqual(strict.code, .noInput)
      XCTAssertEqual(strict.seeds + strict.stage.printed, "")
      assert(strict.stage, says: "1 run reused", "3 missing", "three-zones, seed 4")

      let merge = run("", keep: folder)
      XCTAssertEqual(merge.seeds, "134")
      assert(merge.stage, says: "1 run reused", "3 missing and simulated")
      XCTAssertEqual(run("--require-kept", keep: folder).stage.printed, merge.stage.printed)

      XCTAssertEqual(run("--require-kept", keep: "\(folder)/absent").code, .noInput)
      XCTAssertEqual(try fileNames(in: folder).count, 4)
    }
  }

  func testDamagedAndMisplacedFilesAreReportedAndReplaced() throws {
    try withFolder { folder in
      let expected = run("", keep: folder).stage.printed
      let paths = try fileNames(in: folder).map { "\(folder)/\($0)" }
      let text = try read(paths[0])
      XCTAssertTrue(text.contains("abab"))
      let damage = [
        "", String(text.dropLast(text.count / 2)), text.replacing("abab", with: "abac"),
        text.replacing("\"\(Tool.version)\"", with: "\"0.0.1\""), try read(paths[1]),
      ]
      for content in damage {
        try write(content, to: paths[0])
        let strict = run("--require-kept", keep: folder)
        XCTAssertEqual(strict.code, .noInput)
        assert(strict.stage, says: "ignored 1 file", "-1.result.json", "1 missing")
        let merge = run("", keep: folder)
        XCTAssertEqual(merge.seeds, "1")
        XCTAssertEqual(merge.stage.printed, expected)
        XCTAssertEqual(try read(paths[0]), text)
      }
    }
  }

  func testFilesOfOtherVersionsAreReportedAndLeftAlone() throws {
    try withFolder { folder in
      _ = run("", keep: folder)
      // The released `sweep --keep` named its files by scenario digest and seed.
      for (index, name) in try fileNames(in: folder).enumerated() {
        let other = (index < 2 ? "" : "v0.0.1-t1-") + name.dropFirst(RunCache.namePrefix.count)
        try FileManager.default.moveItem(atPath: "\(folder)/\(name)", toPath: "\(folder)/\(other)")
      }
      try write("{", to: "\(folder)/.fedsim-1.part")
      let merge = run("", keep: folder)
      XCTAssertEqual(merge.code, .done)
      XCTAssertEqual(merge.seeds, "1234")
      assert(merge.stage, says: "ignored 4 files", "this version of fedsim did not write")
      XCTAssertEqual(try fileNames(in: folder).count, 9)
    }
  }

  func testAnInterruptedShardKeepsItsFinishedRuns() throws {
    let isRaised = Mutex(false)
    let simulator = Simulator(
      run: { plan, seed, control throws(SimulatorBug) in
        if seed == 3 {
          isRaised.withLock { $0 = true }
          while !control.isStopped { Thread.sleep(forTimeInterval: 0.001) }
        }
        return SeedResult.made(seed: seed, isComplete: !control.isStopped, plan: plan)
      }, outcome: Simulator.quick.outcome)
    let stage = Stage(
      simulator: simulator,
      interrupt: Interrupt(listen: {}, isRaised: { isRaised.withLock(\.self) }))
    try withFolder { folder in
      XCTAssertEqual(stage.run(command + ["--keep", folder, "--shard", "0/2"]), .interrupted)
      XCTAssertEqual(stage.printed, "")
      XCTAssertEqual(run("--shard 0/2", keep: folder).seeds, "3")
    }
  }

  func testARunThatCannotBeSavedFailsAShardButNotAMerge() throws {
    try withFolder { folder in
      _ = run("", keep: folder)
      let path = "\(folder)/\(try fileNames(in: folder)[0])"
      try FileManager.default.removeItem(atPath: path)
      try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
      XCTAssertEqual(run("--shard 0/2", keep: folder).code, .cannotCreateOutput)
      let merge = run("", keep: folder)
      XCTAssertEqual(merge.code, .done)
      assert(merge.stage, says: "could not save every run")
    }
  }

  func testAutoReadsTheSchedulersVariables() throws {
    func slurm(_ task: Int, of tasks: [Int]) -> [String: String] {
      [
        "SLURM_ARRAY_TASK_ID": "\(task)", "SLURM_ARRAY_TASK_COUNT": "\(tasks.count)",
        "SLURM_ARRAY_TASK_MIN": "\(tasks[0])", "SLURM_ARRAY_TASK_MAX": "\(tasks[tasks.count - 1])",
      ]
    }
    func shard(_ variables: [String: String]) -> String {
      do throws(BadValue) {
        return try ShardChoice.auto.shard(in: ProcessEnvironment(variables: variables)).description
      } catch {
        return error.reason
      }
    }
    for tasks in [[0, 1, 2], [1, 2, 3], [10, 15, 20], [7], [2, 5]] {
      XCTAssertEqual(
        tasks.map { shard(slurm($0, of: tasks)) }, tasks.indices.map { "\($0)/\(tasks.count)" })
    }
    for tasks in [[0, 1, 3], [0, 1, 4], [0, 1, 2, 6]] {
      XCTAssertTrue(tasks.contains { shard(slurm($0, of: tasks)).contains("not evenly spaced") })
    }
    let rows: [([String: String], String)] = [
      (["JOB_COMPLETION_INDEX": "7", "FEDSIM_SHARD_COUNT": "8"], "7/8"),
      (["JOB_COMPLETION_INDEX": "7"], "set FEDSIM_SHARD_COUNT to the Job's 'completions'"),
      (["JOB_COMPLETION_INDEX": "8", "FEDSIM_SHARD_COUNT": "8"], "is only 8"),
      (["JOB_COMPLETION_INDEX": "x", "FEDSIM_SHARD_COUNT": "8"], "JOB_COMPLETION_INDEX is 'x'"),
      (["JOB_COMPLETION_INDEX": "0", "FEDSIM_SHARD_COUNT": "0"], "FEDSIM_SHARD_COUNT is '0'"),
      (["SLURM_ARRAY_TASK_ID": "3"], "SLURM_ARRAY_TASK_COUNT is not set"),
      (slurm(9, of: [0, 1]), "from 0 to 1"), ([:], "sbatch --array"),
    ]
    for (variables, text) in rows { XCTAssertTrue(shard(variables).contains(text), text) }

    try withFolder { folder in
      let log = RunLog()
      Stage(variables: slurm(2, of: [1, 2]), simulator: log.simulator)
        .run(command + ["--keep", folder, "--shard", "auto"])
      XCTAssertEqual(log.runs, ["three-zones 2", "three-zones 4"])
    }
  }

  func testWrongOptionsAreExplained() throws {
    let rows = [
      ("run builtin:three-zones --shard 0/2", "'--shard' needs '--keep <folder>'"),
      ("run builtin:three-zones --require-kept", "'--require-kept' needs '--keep <folder>'"),
      ("run builtin:three-zones --keep k --shard 2/2", "counted from 0"),
      ("run builtin:three-zones --keep k --shard 0/0", "from 1 to"),
      ("run builtin:three-zones --keep k --shard 3", "such as 0/8"),
      ("run builtin:three-zones --keep k --shard auto", "Neither SLURM_ARRAY_TASK_ID"),
      ("run builtin:three-zones --keep k --shard 0/2 --require-kept", "is for the merge"),
      ("check --seed 1 --keep k", "cannot be combined with '--keep'"),
      ("plan --users aws:us-east-1 --keep k --shard 0/2", "cannot be divided with --shard"),
    ]
    try withFolder { folder in
      for (line, text) in rows {
        let stage = Stage()
        XCTAssertEqual(stage.run(arguments(line).map { $0 == "k" ? folder : $0 }), .usage, line)
        assert(stage, says: text)
      }
    }
  }

  func testTheManualsLineForGNUParallel() throws {
    _ = try ExternalTool("parallel")
    let page = try Repository.text(of: "Sources/Documentation/sharding.md")
    let lines = page.split(separator: "\n").drop { !$0.hasPrefix("$ parallel ") }.prefix(2)
    XCTAssertEqual(lines.count, 2)
    try withFolder { folder in
      let releases = "Tests/CommandLineTests/Releases"
      try write(try Repository.text(of: "\(releases)/0f295fa7/calm.json"), to: "\(folder)/my.json")
      let script = lines.map { $0.dropFirst(2) }.joined(separator: " && ")
      let (status, output) = try Programs.fastest().run(script, in: folder)
      XCTAssertEqual(status, 0, output)
      XCTAssertTrue(output.contains("16 runs reused from 'runs', 0 missing"), output)
    }
  }
}
