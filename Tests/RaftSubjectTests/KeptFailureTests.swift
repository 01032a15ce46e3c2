import ConsensusTesting
import FedsimRaftSubject
import FedsimTestSupport
import XCTest

/// Trials that failed once, of our own mistakes: they pass since.
final class KeptFailureTests: XCTestCase {
  func testWhatFailedOncePasses() throws {
    try LongRun.require()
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
    try LongRun.require()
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
    XCTAssertEqual(try check.runner.run(trial("first-entry-lost")).verdict, .pass)
  }

  /// With asynchronous storage, membership changes that preceded a snapshot were applied after it.
  func testChangesBeforeASnapshotDoNotCountAfterIt() throws {
    try LongRun.require()
    for name in ["changes-before-a-snapshot-1", "changes-before-a-snapshot-2"] {
      XCTAssertEqual(try RaftCheck().runner.run(trial(name)).verdict, .pass, name)
    }
  }

  private func trial(_ name: String) throws -> Trial {
    let path = "Tests/RaftSubjectTests/Fixtures/KeptFailureTests/\(name).json"
    return try FailureFile(json: Repository.text(of: path)).trial
  }

  /// Checks how a trial ends, without comparing each step with the reference Raft.
  private var outcomeCheck: RaftCheck {
    var check = RaftCheck()
    check.options.isJudged = false
    return check
  }

  /// Overloads leave more behind than a slow member applies in the usual time.
  func testABacklogHasItsTime() throws {
    try LongRun.require()
    XCTAssertEqual(try outcomeCheck.runner.run(trial("backlog-after-overloads")).verdict, .pass)
  }

  /// Voters that have not heard that the removal of others was committed need their votes, and
  /// those that have heard lack entries. Raft can do no better, as configurations are in force once
  /// applied (etcd#12359).
  func testVotersThatKnowOfNoRemovalAreStuckByDesign() throws {
    for name in ["removal-not-known", "removal-forgotten-in-a-crash"] {
      let result = try outcomeCheck.runner.run(trial(name))
      guard case .unavailableByDesign(let reason) = result.verdict else {
        return XCTFail("\(result.verdict)")
      }
      XCTAssertTrue(reason.contains("need votes from removed members"), reason)
    }
  }
}
