import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// `--lose` hits the zone that it names, or says which one it takes.
final class ZoneLossTests: XCTestCase {
  /// Returns the faults of the scenario that `--lose place` gives, and what the command complains.
  private func lose(_ place: String, regions: String) throws -> (faults: String, stage: Stage) {
    let stage = Stage()
    var saved = ""
    try withFolder { folder in
      let text = "regions: \(regions)\nduration: 1s\ngroups: [{ name: etcd, members: { a: 1 } }]\n"
      try text.write(toFile: folder + "/in.yaml", atomically: true, encoding: .utf8)
      stage.run(
        "run", folder + "/in.yaml", "--lose", place, "--for", "1s", "-q", "--set",
        "load=[]", "--save-scenario", folder + "/out.json")
      saved = (try? String(contentsOfFile: folder + "/out.json", encoding: .utf8)) ?? ""
    }
    let kind = saved.firstMatch(of: /"kind":\s*"(\w+)",\s*"region":\s*"(\w+)"/)
    let zone = saved.firstMatch(of: /"zone":\s*(\d+)/)
    return ([kind?.1, kind?.2, zone?.1].compactMap(\.self).joined(separator: " "), stage)
  }

  func testAZoneIsFoundByItsNameAndNeverGuessedInSilence() throws {
    let named =
      "[{ name: a, zoneNames: [ac, ab, x] }, { name: b, rtt: { a: 9ms }, zoneNames: [x] }]"
    let places: KeyValuePairs<String, String> = [
      "ac": "zoneLoss a 0", "b/x": "zoneLoss b 0", "a/2": "zoneLoss a 2", "a": "regionLoss a",
    ]
    for (place, faults) in places {
      let result = try lose(place, regions: named)
      XCTAssertEqual(result.faults, faults)
      XCTAssertEqual(result.stage.complained, "")
    }
    for (place, phrase) in [("aa", "no region or zone 'aa'"), ("x", "Several regions")] {
      let result = try lose(place, regions: named)
      XCTAssertEqual(result.faults, "")
      XCTAssertTrue(result.stage.complained.contains(phrase), result.stage.complained)
    }
    let numbered = try lose("a/1", regions: #"[{ name: a, zoneNames: ["1", "2"] }]"#)
    XCTAssertEqual(numbered.faults, "zoneLoss a 0")
    XCTAssertTrue(numbered.stage.complained.contains("taken to be zone 0"))
    let guessed = try lose("ab", regions: "[a]")
    XCTAssertEqual(guessed.faults, "zoneLoss a 1")
    XCTAssertTrue(guessed.stage.complained.contains("taken to be zone 1"))
  }

  func testImportNamesTheZonesAndReadsTheManifestsOfKOps() throws {
    try withFolder { folder in
      let rows = ["d", "b"].map { "w\($0) Ready <none> 1d v1.34.1 us-east-1 us-east-1\($0)\n" }
      try ("NAME STATUS ROLES AGE VERSION REGION ZONE\n" + rows.joined()).write(
        toFile: folder + "/nodes.manifest", atomically: true, encoding: .utf8)
      let stage = Stage()
      XCTAssertEqual(stage.run("import", folder, "-o", folder + "/out.yaml"), .done)
      XCTAssertTrue(stage.printed.contains("'us-east-1b' is zone 0 and 'us-east-1d' is zone 1"))
      XCTAssertTrue(stage.printed.contains("--lose us-east-1b"), stage.printed)
    }
  }
}
