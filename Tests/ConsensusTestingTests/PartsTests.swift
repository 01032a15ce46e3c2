import FedsimTestSupport
import Foundation
import XCTest

@testable import ConsensusTesting

/// The parts that campaigns are made of.
final class PartsTests: XCTestCase {
  func testSeedsFollowFromTheNameAndTheEnvironmentIsRead() throws {
    // Seeds follow from the name and are exact in every language.
    let seeds = SweepSeeds(test: "Module/File.swift.testSafe")
    let all = (0..<10_000).map { seeds.seed($0) }
    XCTAssertEqual(Set(all).count, all.count)
    XCTAssertTrue(all.allSatisfy { $0 < 1 << 53 })
    XCTAssertEqual(
      all, (0..<10_000).map { SweepSeeds(test: "Module/File.swift.testSafe").seed($0) })
    XCTAssertNotEqual(SweepSeeds(test: "Module/File.swift.testOther").seed(0), all[0])
    XCTAssertNotEqual(SweepSeeds(test: "Module/File.swift.testSafe", fresh: 1).seed(0), all[0])

    do {
      let all = try Surroundings([
        "FEDSIM_SEED": "12", "FEDSIM_RUNS": "7", "FEDSIM_SHARD": "2/5", "FEDSIM_FRESH": "1",
        "FEDSIM_ANNOUNCE": "1",
      ])
      XCTAssertEqual(all.seed, 12)
      XCTAssertEqual(all.runs, 7)
      XCTAssertEqual(all.shard.index, 2)
      XCTAssertEqual(all.shard.count, 5)
      XCTAssertNotNil(all.fresh)
      XCTAssertTrue(all.announces)
      XCTAssertEqual(try Surroundings(["FEDSIM_SEED": "0x10"]).seed, 16)
      XCTAssertNil(try Surroundings([:]).fresh)
      let mistakes = [
        ("FEDSIM_SHARD", ["5/5", "-1/2", "1/0", "x", "1", "1/2/3"]), ("FEDSIM_SEED", ["x", "-1"]),
        ("FEDSIM_RUNS", ["0", "-1", "many"]), ("FEDSIM_FRESH", ["yes"]),
      ]
      for (name, texts) in mistakes {
        for text in texts {
          XCTAssertThrowsError(try Surroundings([name: text]), text) {
            XCTAssertTrue("\($0)".hasPrefix("\(name) is '\(text)'; it must be "), "\($0)")
          }
        }
      }
    }
  }

  func testWhatASubjectDoesNotTellIsSaidInFoldedLines() {
    // What a subject does not tell is said not to be checked.
    var summary = SimulationSummary()
    XCTAssertTrue(summary.unchecked.contains([.elections, .logs, .exactlyOnce]))
    XCTAssertFalse(summary.unchecked.contains(.linearizable))
    summary.counts.probedRuns = 1
    XCTAssertFalse(summary.unchecked.contains(.elections))
    assertSummary(summary, mentions: "logs, durability, reads, exactlyOnce, failed writes")
    // One note buys its own check and no other.
    summary.counts.noteKinds = 1 << UInt64(NoteKind.writeApplied.rawValue)
    XCTAssertFalse(summary.unchecked.contains(.exactlyOnce))
    XCTAssertTrue(summary.unchecked.isSuperset(of: [.logs, .durability, .reads, .membership]))
    summary.counts.noteKinds = .max
    XCTAssertEqual(summary.unchecked, [])
    XCTAssertTrue(summary.unseen.contains("crashes"), "\(summary)")

    // Lines are folded under their text.
    XCTAssertEqual(Fold.lines("trial   short", most: 3), ["trial   short"])
    let words = "trial   " + Array(repeating: "word", count: 40).joined(separator: " ")
    let folded = Fold.lines(words, most: 5)
    XCTAssertEqual(folded.count, 3)
    XCTAssertTrue(folded.allSatisfy { $0.count <= 80 })
    XCTAssertEqual(
      folded.joined(separator: " ").split(separator: " "), words.split(separator: " "))
    let deep = Fold.lines(words.replacing("trial   ", with: "          "), most: 5)
    XCTAssertTrue(deep.allSatisfy { $0.hasPrefix("          word") }, "\(deep)")
    let long = Fold.lines("x " + String(repeating: "y", count: 400), most: 2)
    XCTAssertEqual(long.count, 2)
    XCTAssertTrue(long[1].hasSuffix(" ...") && long.allSatisfy { $0.count <= 80 })
  }

  func testSharesAndFixturesComeBackAsTheyWere() throws {
    // Shares of a campaign are the campaign.
    let configuration = SimulationConfiguration()
    var all: Set<UInt64> = []
    let recorder = SeedRecorder()
    for i in 0..<3 {
      let runner = TrialRunner(judge: Judge(configuration)) { trial, _ throws(InvalidTrial) in
        recorder.seeds.append(trial.seed)
        return RunResult.empty
      }
      var quiet = configuration
      quiet.fixtures = .none
      quiet.checks = []
      var campaign = Campaign(
        runner, quiet, TestSite(function: "f()", fileID: "M/F.swift", filePath: "", line: 1),
        try Surroundings(["FEDSIM_SHARD": "\(i)/3"]))
      try campaign.run(10)
      all.formUnion(recorder.seeds)
    }
    XCTAssertEqual(recorder.seeds.count, 10)
    let seeds = SweepSeeds(test: "M/F.swift.f")
    XCTAssertEqual(all, Set((0..<10).map { seeds.seed(ofRun: $0) }))

    // A fixture comes back as it was.
    let trial = DefaultTrialSource().trial(seed: 5, SimulationConfiguration())
    let fixture = FailureFile(test: "M.testX", signature: "safety/R1/election", trial: trial)
    XCTAssertEqual(try FailureFile(json: fixture.json), fixture)
    for (text, part) in [
      ("{}", "schema is missing"), ("[", "cannot read the fixture"),
      (
        fixture.json.replacing("fedsim.failure/1", with: "fedsim.failure/9"),
        "schema is fedsim.failure/9"
      ),
      (fixture.json.replacing("\"nodes\" :", with: "\"knots\" :"), "nodes is missing"),
    ] {
      XCTAssertThrowsError(try FailureFile(json: text), part) {
        XCTAssertTrue("\($0)".contains(part), "\($0)")
      }
    }
  }

  func testTrialsOfTheDefaultSourceAreValidAndLogUniformReachesItsEnds() {
    // Every trial of the default source is valid and within its budget.
    var configuration = SimulationConfiguration()
    configuration.faultKinds = FaultKind.defaults + [.bandwidth, .clockJump, .overload]
    configuration.members = 1...7
    let source = DefaultTrialSource()
    var kinds = Set<FaultKind>()
    var (calm, crashesAlone) = (0, 0)
    for seed in 0..<1_200 as Range<UInt64> {
      let trial = source.trial(seed: seed, configuration)
      XCTAssertEqual(trial.problems, [], "seed \(seed)")
      XCTAssertTrue(trial.isQuorumSafe)
      XCTAssertEqual(trial, source.trial(seed: seed, configuration))
      if trial.faults.faults.isEmpty { calm += 1 }
      let own = Set(trial.faults.faults.map(\.kind))
      if own.count > 1, own.isSubset(of: [.crash, .crashAtStep, .restart]) { crashesAlone += 1 }
      for fault in trial.faults.faults { kinds.insert(fault.kind) }
    }
    // Whoever lost power comes back.
    XCTAssertEqual(kinds.subtracting([.restart]), Set(configuration.faultKinds))
    XCTAssertTrue(1...30 ~= calm, "\(calm)")
    // A twentieth of the trials have only crashes.
    XCTAssertTrue(40...85 ~= crashesAlone, "\(crashesAlone)")

    // What is log-uniform stays in its range and reaches its ends.
    forEverySeed(count: LongRun.choose(quick: 30, long: 300)) { draws in
      let low = 1 + Int64(draws.below(1_000))
      let high = low + Int64(draws.below(1 << 40))
      let value = draws.logUniform(in: low...high)
      XCTAssertTrue(low...high ~= value, "\(value) of \(low)...\(high)")
    }
    var draws = Draws(seed: 1, .plan, 0)
    XCTAssertEqual(Set((0..<200).map { _ in draws.logUniform(in: 1...3) }), [1, 2, 3])
  }

  /// Registers as ours and as the library's own model must agree on random histories.
  func testKeyedRegistersAgreeWithTheRegisterModel() {
    forEverySeed(count: 150) { draws in
      var ours: [ClientOperation<ClientCommand, ClientReply>] = []
      var theirs: [ClientOperation<RegisterModel<Int64>.Input, RegisterModel<Int64>.Output>] = []
      for n in 0..<draws.int(in: 1...7) {
        let call = Int64(draws.below(20))
        let end = call + 1 + Int64(draws.below(10))
        let value = Int64(draws.below(3)) + 1
        let isUnknown = draws.oneIn(5)
        switch draws.below(3) {
        case 0:
          let found = draws.oneIn(3) ? nil : value
          ours.append(
            .init(client: n, .get(key: 0), calledAt: call, .returned(.value(found), at: end)))
          theirs.append(.init(client: n, .read, calledAt: call, .returned(.value(found), at: end)))
        case 1:
          ours.append(
            .init(
              client: n, .put(key: 0, value: value), calledAt: call,
              isUnknown ? .unknown : .returned(.done, at: end)))
          theirs.append(
            .init(
              client: n, .write(value), calledAt: call,
              isUnknown ? .unknown : .returned(.written, at: end)))
        default:
          let swapped = draws.oneIn(2)
          let other = Int64(draws.below(3)) + 1
          ours.append(
            .init(
              client: n, .compareAndSwap(key: 0, expected: other, value: value),
              calledAt: call, isUnknown ? .unknown : .returned(.swapped(swapped), at: end)))
          theirs.append(
            .init(
              client: n, .compareAndSwap(from: other, to: value), calledAt: call,
              isUnknown ? .unknown : .returned(.swapped(swapped), at: end)))
        }
      }
      XCTAssertEqual(
        checkLinearizable(ours, model: KeyedRegisters()).verdict.isLinearizable,
        checkLinearizable(theirs, model: RegisterModel()).verdict.isLinearizable, "\(ours)")
    }
  }
}

private final class SeedRecorder {
  var seeds: [UInt64] = []
}

extension RunResult {
  static var empty: RunResult {
    RunResult(
      verdict: .pass, digest: RunDigest(), events: 0, endedAt: .zero, history: [],
      recovery: .notTried, counts: RunCounts(), trace: [])
  }
}
