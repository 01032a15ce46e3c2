import FedsimSimKernel
import FedsimTestSupport
import Foundation
import XCTest

/// The users' downtime and the time of blocked deployments do not depend on the simulated rate, on
/// names, on an idle service, on a timer that never fires, or on the skipping of quiet nodes.
final class IrrelevantChangeTests: XCTestCase {
  private struct Saved: Decodable {
    struct Value: Decodable { var value: Double? }
    struct Row: Decodable {
      var id: String
      var perSeed: [Value]?
    }

    var metrics: [Row]
  }

  private static let seedCount: Int = LongRun.isSample ? 3 : 11
  private static let metrics: [String] = ["client.call.downtime", "kubernetes.deploy.blocked"]

  // The full form tries 16 scenarios, in two parts that can run in parallel.
  func testRandomScenariosPart1() throws { try checkScenarios(part: 0) }
  func testRandomScenariosPart2() throws {
    try LongRun.requireFull()
    try checkScenarios(part: 1)
  }

  private func checkScenarios(part: UInt64) throws {
    let programs = try Programs.release()
    let designs = RandomApplication.Design.allCases
    for number in Seeds.range(LongRun.choose(quick: 1, sample: 1, long: 8)) {
      var draws = Draws(seed: number, .operations, part)
      let base = RandomApplication(designs[Int(number + 4 * part) % designs.count], &draws)
      func variant(_ change: (inout RandomApplication) -> Void) -> RandomApplication {
        var application = base
        change(&application)
        return application
      }
      let names = ["Shop", "web_shop", "api.v2", "-x-", "Größe", String(repeating: "n", count: 64)]
      let first = draws.int(in: 0...names.count - 1)
      let renamed = variant {
        $0.serviceNames = [names[first], names[(first + 1) % names.count]]
        $0.clusterNames = ["Zeta_1", "eu.west", "A"]
      }
      let variants = [
        variant { $0.scale = 20 }, renamed, variant { $0.hasIdleService = true },
        variant { $0.hasLateTimers = true },
      ]
      try check(variants, against: base, programs, number)
      try check(
        [variant { $0.skipsRenewals = true }], against: variant { $0.skipsRenewals = false },
        programs, number)
    }
  }

  /// Asserts that each median of each variant is within 15% or 5 s of that of `base`.
  private func check(
    _ variants: [RandomApplication], against base: RandomApplication, _ programs: Programs,
    _ number: UInt64
  ) throws {
    let expected = try medians(of: base, programs)
    for variant in variants {
      for (metric, (found, expected)) in zip(
        Self.metrics, zip(try medians(of: variant, programs), expected))
      {
        XCTAssertEqual(
          found, expected, accuracy: max(5, expected * 0.15),
          "\(metric); FEDSIM_SEED=\(number) repeats it.\n\(base.text)\nbecame\n\(variant.text)"
        )
      }
    }
  }

  /// Returns the median of each of `metrics` in seconds, in the worst region of each seed. An
  /// outage without recovery counts until the end of the run.
  private func medians(of application: RandomApplication, _ programs: Programs) throws -> [Double] {
    let seeds = ["--seeds", "1..\(Self.seedCount)", "--jobs", "1"]
    let output = try programs.output(
      of: ["run", "-", "--format", "json"] + seeds, input: application.text)
    let saved = try JSONDecoder().decode(Saved.self, from: Data(output))
    return try Self.metrics.map { metric in
      let regions = saved.metrics.filter { $0.id == metric }.compactMap(\.perSeed)
      let seconds = try (0..<Self.seedCount).map { seed in
        try XCTUnwrap(regions.compactMap { $0[seed].value }.max(), metric) / 1e9
      }
      return seconds.sorted()[Self.seedCount / 2]
    }
  }
}
