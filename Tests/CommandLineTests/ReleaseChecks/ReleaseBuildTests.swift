import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// Checks the README's claims with the release build that users run.
final class ReleaseBuildTests: XCTestCase {
  /// Counts of instructions repeat, unlike times, if the seed of Swift's hashing is fixed. The
  /// difference between two lengths of a run leaves out its setup and its report.
  func testAnEventTakesABoundedNumberOfInstructions() throws {
    let (programs, _) = try (Programs.release(), ExternalTool("valgrind"))
    func counts(_ scenario: String, seconds: Int) throws -> (instructions: Int, events: Int) {
      let output = try programs.run(
        "env SWIFT_DETERMINISTIC_HASHING=1 "
          + "valgrind --tool=cachegrind --cache-sim=no --cachegrind-out-file=/dev/null fedsim run "
          + "scenarios/\(scenario).json --set duration=\(seconds)s --set warmup=1s --format json"
      ).output.replacing(",", with: "")
      let instructions = try XCTUnwrap(output.firstMatch(of: /I +refs: +(\d+)/)).output.1
      let events = try XCTUnwrap(output.firstMatch(of: /"events": (\d+)/)).output.1
      return try (XCTUnwrap(Int(instructions)), XCTUnwrap(Int(events)))
    }
    // These are 5% above the counts of the installed program. Do not raise them.
    let limits = [("stretched-three-regions", 3_990), ("federated-three-regions", 4_440)]
    for (scenario, limit) in limits {
      let (short, long) = try (counts(scenario, seconds: 8), counts(scenario, seconds: 16))
      XCTAssertLessThan(
        (long.instructions - short.instructions) / (long.events - short.events), limit, scenario)
    }
  }

  func testTheInstalledProgramsNeedNoToolchainAndUseEachOther() throws {
    let programs = try Programs.release()
    guard FileManager.default.fileExists(atPath: "\(programs.folder)/../share/man") else {
      throw missing("this test needs the programs of .ci/install, and not a build folder")
    }
    try withFolder { folder in
      let script = """
        set -e; mkdir bin; cp "\(programs.folder)"/fedsim{,-evidence} bin
        if command -v ldd >/dev/null && ldd bin/* | grep -i -E 'swift|foundation'; then exit 1; fi
        env PATH=/nonexistent bin/fedsim run builtin:three-zones --set duration=45s
        env PATH=/nonexistent bin/fedsim check --runs 2
        printf '#!/bin/sh\\necho the neighbor\\n' > bin/fedsim-evidence
        env PATH=/nonexistent bin/fedsim check
        rm bin/fedsim-evidence; env PATH=/nonexistent bin/fedsim check --help
        """
      let result = try programs.run(script, in: folder)
      XCTAssertEqual(result.status, 0, result.output)
      XCTAssertTrue(result.output.contains("the neighbor\n"), result.output)
      XCTAssertFalse(result.output.contains("building"), result.output)
    }
  }
}
