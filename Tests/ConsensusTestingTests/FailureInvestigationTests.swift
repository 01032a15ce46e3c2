import Foundation
import XCTest

@testable import ConsensusTesting

/// A failure is reported whatever goes wrong while it is rerun and shrunk.
final class FailureInvestigationTests: XCTestCase {
  func testShrinkingRespectsTheMemberCountOfAProfile() throws {
    var profile = SwarmProfile(name: "five")
    (profile.members, profile.operations) = (5...5, 8...8)
    var campaign = QuirkyCampaign(Quirky.lies)
    campaign.configuration.source = SwarmSource(profile)
    campaign.configuration.shrinkLimit = 100
    XCTAssertEqual(try campaign.failure().trial.members, 5)
  }

  func testATraceThatCannotBeWrittenLosesNoCounterexample() throws {
    var campaign = QuirkyCampaign(Quirky.lies)
    campaign.environment = ["FEDSIM_TRACE": #filePath + "/trace", "FEDSIM_SEED": "1"]
    XCTAssertEqual(try campaign.failure().finding.kind, .client)
  }

  func testARunEndsAtItsDeadline() {
    let runner = TrialRunner.of(
      TrapTests.Fragile.self, options: .init(talksToItself: true), .init())
    let guarded = GuardedRunner(runner: runner, catchesTraps: false, progress: .init(""))
    XCTAssertThrowsError(
      try guarded.run([1], within: .milliseconds(10)) { Trial(seed: $0, eventLimit: .max) }
    ) { XCTAssertEqual(($0 as? RunTimeout)?.isStuck, false) }
  }

  #if os(Linux)
    func testTrapsAreCountedAndKeepTheirLastLines() throws {
      let example = try QuirkyCampaign { _, _, io in
        io.log("last words")
        abort()
      }.failure()
      assertMentions(example, "\"last words\"")
      assertMentions(example.finding.message, "a call to abort")
      XCTAssertEqual(example.remarks, ["5 of 5 runs trapped"])
    }

    func testTrapsInSourcesAndChecksAreNotBlamedOnTheSubject() throws {
      var campaign = QuirkyCampaign()
      let second = SweepSeeds(test: campaign.site.key).seed(1)
      campaign.configuration.source = EditedSource { if $0.seed == second { abort() } }
      assertMentions(try campaign.failure(InvalidTrial.self), "trapped on seed \(second)")
      campaign.configuration.historyCheck = { _ in abort() }
      XCTAssertEqual(try campaign.failure().finding.signature, "crash/Trap/check")
    }

    func testNoThreadIsStartedBeyondTheLimit() throws {
      let (caller, most) = (pthread_self(), TrapGuard.parked + 1)
      func work() { if pthread_self() != caller { abort() } }
      XCTAssertNotNil(try TrapGuard.run(isQuiet: true, most: most, work) { true })
      XCTAssertNil(try TrapGuard.run(isQuiet: true, most: most, work) { true })
    }

    func testATrapThatHoldsALockIsReportedAndKept() throws {
      let lock = NSLock()
      var campaign = QuirkyCampaign { _, _, _ in
        lock.lock()
        abort()
      }
      campaign.keepFixtures(during: self)
      campaign.configuration.shrinkTimeLimit = .seconds(1)
      let example = try campaign.failure()
      assertMentions(example.remarks, "a trapped thread may still hold a lock")
      XCTAssertEqual(try FixtureStore.read(XCTUnwrap(example.fixture)).trial, example.trial)
    }
  #endif

  /// A handler that sleeps loses time as it would on a busy machine.
  func testTimeWithoutTheCPUDoesNotCountAgainstShrinking() throws {
    var campaign = QuirkyCampaign { calls, command, io in
      if calls == 1 { Stopwatch.wait(for: .milliseconds(150)) }
      return Quirky.lies(calls, command, &io)
    }
    (campaign.configuration.shrinkLimit, campaign.configuration.shrinkTimeLimit) = (10, .seconds(1))
    XCTAssertEqual(try campaign.failure().remarks, [])
    campaign.quirk = Quirky.lies
    campaign.configuration.shrinkTimeLimit = .microseconds(1)
    XCTAssertEqual(try campaign.failure().remarks, ["shrinkTimeLimit was reached"])
  }

  #if os(Linux) && arch(x86_64)
    private static func deep(_ bytes: [UInt8]) -> Int {
      bytes.isEmpty ? 0 : deep(bytes.dropLast() + [1]) ^ bytes.hashValue
    }

    func testAStackOverflowIsNotRunAgain() throws {
      let parked = TrapGuard.parked
      let example = try QuirkyCampaign { _, _, _ in
        .custom(Int64(Self.deep(Array(repeating: 0, count: 200))))
      }.failure()
      assertMentions(example.finding.message, "stack overflow")
      XCTAssertEqual(TrapGuard.parked, parked + 1)
    }
  #endif
}
