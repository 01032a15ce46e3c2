import Foundation
import XCTest

@testable import ConsensusTesting

/// Which saved trials a campaign replays, and how it reports them.
final class FixtureTests: XCTestCase {
  func testAFixtureNamesNoSeedAndASeedRunsNoFixture() throws {
    var campaign = QuirkyCampaign(Quirky.lies)
    campaign.keepFixtures(during: self)
    assertMentions(try campaign.failure(), "rerun     FEDSIM_SEED=")
    assertMentions(try campaign.failure(), "rerun     swift test")
    campaign.environment = ["FEDSIM_SEED": "7"]
    campaign.configuration.source = EditedSource { $0.seed += 1 }
    assertMentions(try campaign.failure(), "rerun     FEDSIM_SEED=7 ")
  }

  func testFixturesAreForTheSizesThatTheyName() throws {
    var campaign = QuirkyCampaign(Quirky.lies)
    campaign.keepFixtures(during: self)
    campaign.configuration.members = 4...4
    let path = try XCTUnwrap(campaign.failure().fixture)
    campaign.quirk = { _, _, _ in nil }
    XCTAssertEqual(try campaign.run().fixtures, 1)
    campaign.configuration.members = 5...5
    XCTAssertEqual(try campaign.run().fixtures, 0)
    var file = try FixtureStore.read(path)
    file.members = nil
    try file.json.write(toFile: path, atomically: false, encoding: .utf8)
    XCTAssertEqual(try campaign.run().fixtures, 1)
  }

  func testAFixtureOfAnotherSubjectIsSkippedAndKept() throws {
    var campaign = QuirkyCampaign(Quirky.lies)
    campaign.keepFixtures(during: self)
    let path = try XCTUnwrap(campaign.failure().fixture)
    var file = try FixtureStore.read(path)
    (file.subject, file.trial.options) = ("Other", [OptionWord("unknown", 1)])
    try file.json.write(toFile: path, atomically: false, encoding: .utf8)
    let own = try XCTUnwrap(campaign.failure().fixture)
    XCTAssertNotEqual(own, path)
    XCTAssertEqual(try FixtureStore.read(path), file)
    // An error about a file of the subject itself names that file.
    file.subject = "Quirky"
    try file.json.write(toFile: own, atomically: false, encoding: .utf8)
    assertMentions(try campaign.failure(InvalidTrial.self), "\(own): the protocol has no option")
  }

  func testATrialIsOnDiskWhileItRuns() throws {
    var campaign = QuirkyCampaign()
    let path = UnfinishedRun(campaign.site).path
    campaign.quirk = { calls, _, io in
      if calls == 1, (try? FixtureStore.read(path))?.trial.members != io.members.count {
        io.panic("file", "the trial is not on disk")
      }
      return nil
    }
    try campaign.run()
    XCTAssertFalse(FileManager.default.fileExists(atPath: path))
  }
}
