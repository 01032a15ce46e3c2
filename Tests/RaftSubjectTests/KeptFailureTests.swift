import ConsensusTesting
import RaftSubject
import XCTest

/// Trials that failed once, of our own mistakes: they pass since.
final class KeptFailureTests: XCTestCase {
  func testWhatFailedOncePasses() throws {
    let check = RaftCheck()
    // A crash between entries and the hard state that holds their term; an acknowledgement to an
    // earlier leader of what was replaced before it was written; a commit index written before the
    // entries it speaks of; a leader that stepped down and campaigned while its disk was busy, and
    // went on to look after leases; a leader that was to hand over to a removed member; a key lease
    // that not all had seen granted anew, for longer too; a member whose store knew that it was
    // alone, while its log did not know that this was committed; and a change of members that
    // waited behind a snapshot to be applied, and was forgotten with it; a busy log that refused a
    // revocation four times.
    for fixture in [
      "entries-before-their-term.json", "answer-to-an-earlier-leader.json",
      "committed-before-its-entries.json", "lessor-of-a-former-leader.json",
      "transfer-to-a-removed-member.json", "lease-granted-anew.json",
      "removal-before-its-commit.json", "shorter-lease-of-that-number.json",
      "change-behind-a-snapshot.json", "revocation-refused-again.json",
    ] {
      try replay(RaftUnderTest.self, options: check.options, fixture: fixture) {
        $0.checks = check.configuration.checks
      }
    }
  }

  func testASoundMemberIsNotAccused() throws {
    let check = RaftCheck()
    // A holder gives its lease back while the lessor has it revoked, and it is granted anew between
    // the two; a member hands on the question of another; an operator who waits for no answer has
    // a leader hand over just before it is cut off.
    for fixture in ["lease-given-back.json", "question-of-another.json", "hasty-transfer.json"] {
      try replay(RaftUnderTest.self, options: check.options, fixture: fixture) {
        $0 = check.configuration
      }
    }
    // A crash leaves nothing of a member's first entry, nor of its files.
    XCTAssertEqual(try check.runner.run(check.trial(seed: 5_271_339_614_030_889)).verdict, .pass)
  }

  /// Trials had four regions at most when these seeds were drawn. How they end is asked, and not
  /// each step.
  private var fourRegions: RaftCheck {
    var check = RaftCheck()
    check.profile.regions = 1...4
    check.options.isJudged = false
    return check
  }

  /// Overloads leave more behind than a slow member applies in the usual time.
  func testABacklogHasItsTime() throws {
    let check = fourRegions
    var trial = check.trial(seed: 4_811_992_199_802_499)
    trial.healing?.settling = .zero
    trial.options.removeAll { $0.name == "asyncStorage" }
    XCTAssertEqual(try check.runner.run(trial).verdict, .pass)
  }

  /// Voters that have not heard that the removal of others was committed need their votes, and
  /// those that have heard lack entries. Raft can do no better, as configurations are in force once
  /// applied (etcd#12359).
  func testVotersThatKnowOfNoRemovalAreStuckByDesign() throws {
    let check = fourRegions
    // In the second, who left crashed and began again with an older configuration.
    for seed: UInt64 in [198_057_725_820_590, 1_843_170_794_860_607] {
      var trial = check.profile.trial(seed: seed)
      trial.options.removeAll { $0.name == "asyncStorage" }
      let result = try check.runner.run(trial)
      guard case .unavailableByDesign(let reason) = result.verdict else {
        return XCTFail("\(result.verdict)")
      }
      XCTAssertTrue(reason.contains("need votes from removed members"), reason)
    }
  }
}
