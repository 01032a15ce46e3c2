import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimCommands

/// The options and names that people try before they have read the manual.
final class FirstAttemptTests: XCTestCase {
  private static let scenario: String = """
    duration: 5s
    regions: [a, b]
    links: [{ between: [a, b], rtt: 100ms }]
    groups: [{ name: etcd, members: { a: 1 } }]
    load: { from: b, operation: serializableGet, arrivals: { fixed: 10/s } }
    """

  private func run(_ words: [String], expecting code: ExitCode = .done) -> Stage {
    let stage = Stage(input: Self.scenario, simulator: .experiments)
    XCTAssertEqual(stage.runFastest(words), code, stage.complained)
    return stage
  }

  func testTheFormatHTMLGivesThePageOfTheOption() throws {
    for command in [["run", "-"], ["trace", "-", "--follow", "read"]] {
      try withFolder { folder in
        let printed = run(command + ["--format", "html", "--html", folder + "/a.html"]).printed
        XCTAssertEqual(printed, try read(folder + "/a.html"))
        let plain = run(command + ["-o", folder + "/b.html"])
        XCTAssertTrue(plain.complained.contains("add --format html"), plain.complained)
      }
    }
    _ = run(["list", "faults", "--format", "html"], expecting: .usage)
  }

  func testEveryTopicHasAValidExampleAndNamesExistingEntries() {
    for topic in ReferenceTopic.all {
      XCTAssertTrue(run(["explain", topic.words[1]]).printed.contains(topic.example))
      let stage = Stage(input: topic.example)
      XCTAssertEqual(stage.run("validate", "--strict", "-"), .done, stage.complained)
      XCTAssertEqual(topic.entries.filter { ReferenceManual.entries(named: $0).isEmpty }, [])
    }
  }

  func testAMistypedKeyOfASweepGetsASuggestion() {
    for (typed, meant) in [("rrt", "rtt"), ("latency", "rtt"), ("hartbeat", "heartbeat")] {
      let stage = run(["sweep", "-", "--vary", "\(typed)=20ms,40ms"], expecting: .badInput)
      XCTAssertTrue(stage.complained.contains("did you mean \"\(meant)\"?"), stage.complained)
    }
  }

  func testJitterAsADurationVariesEachDirectionUniformlyWhateverTheDelay() throws {
    let slower = "\nfaults: [{ at: 0s, kind: linkDelay, between: [a, b], rtt: 200ms }]"
    for (faults, median) in [("", 100.0), (slower, 200.0)] {
      let outcome = try simulate(yaml: Self.scenario + faults, ["jitter=10ms", "duration=150s"])
      let quantiles = outcome.histogram(.staleReadLatency)
        .quantiles(partsPerMillion: [20_000, 125_000, 500_000, 875_000])
      // The sum of two uniform delays has a triangular distribution from -20 ms to 20 ms.
      for (found, offset) in zip(quantiles, [-16.0, -10, 0, 10]) {
        XCTAssertEqual(Double(found) / 1e6, median + offset, accuracy: 2)
      }
    }
  }
}
