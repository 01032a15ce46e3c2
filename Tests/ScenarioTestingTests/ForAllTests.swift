import FedsimTestSupport
import Foundation
import ScenarioTesting
import XCTest

/// `forAll` finds a failing case, shrinks it, and leaves what is needed to repeat it.
final class ForAllTests: XCTestCase {
  func testEachKindOfValueShrinksToTheSmallestThatFails() throws {
    let failure = try propertyFailure {
      try forAll(runs: 200) { draw in
        let regions = draw.regions(2)
        let number = draw.int(-50...1_000)
        let time = draw.duration(.milliseconds(1) ... .seconds(60))
        let word = try draw.choice(["plain", "odd", "odder"])
        _ = draw.int(.min ... .max)
        XCTAssertEqual(Set(regions).count, 2)
        try require(number < 123 || time.value < .milliseconds(4_567) || word == "plain")
      }
    }
    let regions = #"["us-east-1", "us-east-2"]"#
    XCTAssertEqual(failure.values, [regions, "123", "4.567s", "odd", "\(Int.min)"])
    XCTAssertTrue("\(failure)".contains("FEDSIM_SEED=\(failure.seed) swift test"), "\(failure)")
  }

  func testShrinkingDoesNotTurnAFailureIntoAnother() throws {
    struct Other: Error {}
    let failure = try propertyFailure {
      try forAll(runs: 50) { draw in
        let number = draw.int(0...1_000)
        if number == 1 || number == 2 { throw Other() }
        try require(number == 0)
      }
    }
    XCTAssertEqual(failure.values, ["3"])
  }

  func testCasesDifferAndRepeat() throws {
    var seeds: [[UInt64]] = [[], []]
    for round in seeds.indices { try forAll(runs: 20) { seeds[round].append($0.seed) } }
    XCTAssertEqual(seeds[0], seeds[1])
    XCTAssertEqual(Set(seeds[0]).count, seeds[0].count)
  }

  func testAPropertyWithoutCasesOrValuesFails() {
    XCTAssertThrowsError(try forAll(runs: 0) { _ in })
    XCTAssertThrowsError(try forAll { _ = $0.regions(0) })
    XCTAssertThrowsError(try forAll { _ = try $0.choice([Int]()) })
  }

  func testTheSavedFileFailsInTheCommandAsItDidInTheTest() throws {
    let properties: [(status: Int32, (PropertyDraws) throws -> Void)] = [
      (
        1,
        { draw in
          let scenario = try Scenario(yaml: smallScenario, set: ["rtt=\(draw.int(20...23))ms"])
          try scenario.run(seed: draw.seed).expect("write.max{region=us-east-2} < 5ms")
        }
      ),
      (65, { draw in try Scenario(yaml: smallScenario, set: ["rtt=-\(draw.int(1...2))ms"]).run() }),
    ]
    for (status, property) in properties {
      try withFolder { folder in
        let failure = try propertyFailure { try forAll(savingIn: folder + "/a b", property) }
        let command = try XCTUnwrap("\(failure)".firstMatch(of: /\nrun +(fedsim .*)/)?.1)
        let run = try Programs.fastest().run(String(command), in: folder)
        XCTAssertEqual(run.status, status, "\(failure)\n\(run.output)")
      }
    }
  }
}
