import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// The scenarios that `fedsim plan` saves, run with the release build as saved and after edits.
final class SavedPlanTests: XCTestCase {
  private static let quick: String =
    "--client-timeout 2s --outage 20s --seeds \(LongRun.isSample ? "1" : "1..2") --save plan"
  private static let users: String = "--users aws:us-east-1=2,aws:eu-west-1"

  /// Plans with `options`, and returns the JSON document that the command prints.
  private func plan(_ options: String, in folder: String) throws -> [String: Any] {
    _ = try Programs.release().run(
      "fedsim plan \(options) \(Self.quick) --format json -o report.json", in: folder)
    let text = try read("\(folder)/report.json")
    return try XCTUnwrap(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any])
  }

  /// Returns the exit status of a saved scenario after `edit` has changed its cluster.
  private func status(
    of name: String, addingRegions added: [String] = [], in folder: String,
    edit: (inout [String: Any]) -> Void
  ) throws -> Int32 {
    let saved = Data(try read("\(folder)/plan/\(name).json").utf8)
    var scenario = try XCTUnwrap(try JSONSerialization.jsonObject(with: saved) as? [String: Any])
    var group = try XCTUnwrap((scenario["groups"] as? [[String: Any]])?.first)
    edit(&group)
    scenario["groups"] = [group]
    let regions: [String] = try XCTUnwrap(scenario["regions"] as? [String]) + added
    scenario["regions"] = regions
    try JSONSerialization.data(withJSONObject: scenario)
      .write(to: URL(filePath: "\(folder)/edited.json"))
    return try Programs.release().run("fedsim run edited.json -q", in: folder).status
  }

  func testEverySavedFileExitsAsItsLayoutWasJudged() throws {
    let programs = try Programs.release()
    let requirements = [
      "--rto 5s --rpo 0", "--rto 2200ms", "--survive zone --rto 3s", "--survive provider",
      "--allow-wait --rpo 10ms", "--max-write-p99 50ms", "--reads linearizable",
      "--budget 50 --price-per-member 10",
    ]
    for options in requirements.prefix(LongRun.choose(quick: 2, sample: 1, long: .max)) {
      try withFolder { folder in
        let report = try plan("\(Self.users) \(options)", in: folder)
        for layout in try XCTUnwrap(report["topologies"] as? [[String: Any]]) {
          let name = try XCTUnwrap(layout["name"] as? String)
          let run = try programs.run("fedsim run plan/\(name).json", in: folder)
          let expected: Int32 = layout["meetsRequirements"] as? Bool == true ? 0 : 1
          XCTAssertEqual(run.status, expected, "\(options): \(name)\n\(run.output)")
        }
      }
    }
  }

  func testAnEditedLayoutLosesTheRegionsThatItHasAfterTheEdit() throws {
    try withFolder { folder in
      let regions = "--regions aws:us-east-1,aws:us-east-2,aws:eu-west-1"
      _ = try plan("\(Self.users) \(regions) --rpo 100ms", in: folder)
      let rows: [(members: [String: Int], status: Int32)] = [
        (["aws:us-east-1": 1], 1), (["aws:us-east-1": 1, "aws:ca-central-1": 2], 1),
        (["aws:us-east-1": 1, "aws:ca-central-1": 1, "aws:eu-west-1": 1], 0),
      ]
      for row in rows {
        let found = try status(of: "stretched-3", addingRegions: ["aws:ca-central-1"], in: folder) {
          $0["members"] = row.members
          $0["leader"] = "aws:us-east-1"
        }
        XCTAssertEqual(found, row.status, "\(row.members)")
      }
      // A copy in Sydney is too far away for the RPO, and one in Canada is not.
      for (region, expected) in [("aws:ap-southeast-2", Int32(1)), ("aws:ca-central-1", 0)] {
        let found = try status(of: "federated-failover", addingRegions: [region], in: folder) {
          $0["regions"] = ["aws:eu-west-1", region]
        }
        XCTAssertEqual(found, expected, region)
      }
    }
  }

  func testSeveralLearnersNeedEtcd36AndItsFlag() throws {
    let programs = try Programs.release()
    let users =
      "--users aws:us-east-1=5,aws:eu-central-1=2,aws:ap-southeast-1=2,aws:sa-east-1=1,"
      + "aws:ap-southeast-2=1 --rpo 0"
    let candidates =
      "--regions us-east-1,us-east-2,ca-central-1,eu-central-1,ap-southeast-1,sa-east-1,"
      + "ap-southeast-2"
    let options = LongRun.isSample ? "\(users) \(candidates)" : users
    try withFolder { folder in
      let flags = try XCTUnwrap(try plan(options, in: folder)["etcdFlags"] as? [String])
      XCTAssertTrue(flags.contains { $0.hasPrefix("--max-learners=") }, "\(flags)")
      let check = try programs.run("fedsim validate plan/*.json --strict", in: folder)
      XCTAssertEqual(check.status, 0, check.output)
    }
  }
}
