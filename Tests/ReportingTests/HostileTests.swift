import FedsimResults
import FedsimSimulationSupport
import FedsimStatistics
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimReporting

/// Whatever an outcome holds, a report is text of the width asked for and controls no terminal.
final class HostileTests: XCTestCase {
  private static let names = [
    "", "a", "\u{1B}[31mred\u{1B}[0m", "東京リージョン", "tab\tand\nline",
    String(repeating: "x", count: 300),
    "e\u{301}e\u{301}", "🦑🦑", "a b  c", "\u{2028}",
  ]

  private func name(_ random: inout SplitMix) -> String { Self.names[random.below(10)] }

  private func outcome(_ random: inout SplitMix) -> Outcome {
    let clusters = (0..<random.below(6)).map { _ in
      Outcome.ClusterSummary(
        name: name(&random), members: (0..<random.below(4)).map { _ in name(&random) })
    }
    let regions = (0..<random.below(7)).map { _ in name(&random) }
    let runs = (0..<random.below(8)).map { index in run(UInt64(index), &random) }
    var outcome = Outcome(name: name(&random))
    outcome.title = name(&random)
    outcome.question = name(&random)
    outcome.summary = name(&random)
    outcome.loadSignature = name(&random)
    outcome.duration = [0, 1, 90_000_000_000, 1 << 56][random.below(4)]
    outcome.warmup = [0, 1 << 56][random.below(2)]
    outcome.regions = regions
    outcome.clusters = clusters
    outcome.roundTrips = regions.map { _ in regions.map { _ in random.anySize() >> 8 } }
    outcome.estimatedLinks = regions
    outcome.sources = regions
    outcome.hasFederation = true
    outcome.faults = regions.map { .init(text: $0, start: 5, end: 4) }
    outcome.rules = rules(&random)
    outcome.warnings = regions.map { ScenarioWarning($0) }
    outcome.runs = runs
    return outcome
  }

  private func rules(_ random: inout SplitMix) -> [ExpectRule] {
    (0..<random.below(4)).map { _ in
      let metric = Metric.allCases[random.below(Metric.allCases.count)]
      return ExpectRule(
        subject: random.below(4) == 0
          ? .invariant(name(&random))
          : .metric(metric, metric.entry.kind == .scalar ? .value : .p99),
        filter: Labels([.init(.region, name(&random))]),
        comparison: .allCases[random.below(4)], limit: random.anySize(),
        window: random.below(2) == 0 ? nil : .init(from: 0, to: random.anySize()),
        hold: .percent(random.below(101)), versus: random.below(3) == 0 ? name(&random) : nil)
    }
  }

  private func run(_ seed: UInt64, _ random: inout SplitMix) -> SeedResult {
    let records = (0..<random.below(12)).map { _ -> MetricRecord in
      let metric = Metric.allCases[random.below(Metric.allCases.count)]
      let labels = Labels([.init(.region, name(&random)), .init(.to, name(&random))])
      guard metric.entry.kind == .distribution else {
        return MetricRecord(metric: metric, labels: labels, value: .scalar(random.anySize()))
      }
      var histogram = Histogram()
      for _ in 0..<random.below(5) {
        histogram.record(random.anySize() >> Int64(20 + random.below(20)))
      }
      return MetricRecord(metric: metric, labels: labels, value: .distribution(histogram))
    }
    let events = (0..<random.below(12)).map { _ in
      TimelineEvent(
        time: random.anySize() >> 8, kind: .allCases[random.below(7)], cluster: name(&random),
        subject: name(&random), term: random.next(), fault: random.below(3) - 1,
        text: "cut " + name(&random))
    }
    let series = [Metric.writeLatency, .okRate, .staleness].map { metric in
      SeriesRecord(
        metric: metric, labels: .none, statistic: metric == .okRate ? .value : .p99,
        step: 1 + random.anySize() >> 8,
        values: (0..<random.below(40)).map { _ in
          random.below(3) == 0 ? nil : random.anySize() >> 8
        })
    }
    let found = SampleOutcome.attribution(
      name(&random), name(&random), total: 3_000_000 + random.anySize() >> 12)
    return SeedResult(
      seed: seed, digest: "", isComplete: random.below(4) > 0, events: 0, endTime: 0,
      records: records, attributions: [found], timeline: events, series: series,
      violations: (0..<random.below(2)).map { _ in
        SafetyViolation(invariant: name(&random), time: 5, text: name(&random))
      })
  }

  private func columns(_ line: Substring) -> Int {
    line.reduce(0) { sum, character in
      guard let scalar = character.unicodeScalars.first else { return sum }
      return sum + (0x1100...0x1FAFF ~= scalar.value && !(0x2000...0x2BFF ~= scalar.value) ? 2 : 1)
    }
  }

  func testNoLineIsWiderThanAskedAndNothingControlsTheTerminal() throws {
    try LongRun.require()
    for seed in LongRun.sample(UInt64(0)..<8, first: 2) {
      var random = SplitMix(state: seed)
      let outcomes = (0..<(2 + random.below(3))).map { _ in outcome(&random) }
      var display = DisplayOptions(
        width: 40 + random.below(161), charset: .allCases[random.below(3)],
        timeUnit: .allCases[random.below(4)])
      display.accessible = random.below(4) == 0
      let options = ReportOptions(
        display: display, charts: ChartKind.allCases, by: random.below(2) == 0 ? .region : nil,
        noisePercent: random.below(30))
      let texts = [
        ScenarioReport([outcomes[0]], [Judgement(outcomes[0])]).rendered(as: .terminal, options),
        ScenarioReport(outcomes, Judgement.comparing(outcomes)).rendered(as: .terminal, options),
      ]
      for text in texts {
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
          XCTAssertLessThanOrEqual(columns(line), options.display.width, "seed \(seed): \(line)")
          XCTAssertFalse(line.hasSuffix(" "), "seed \(seed): \(line)")
        }
        let controls = text.unicodeScalars.filter {
          $0.value < 0x20 && $0 != "\n" || 0x7F...0x9F ~= $0.value || $0.value == 0x2028
        }
        XCTAssertTrue(controls.isEmpty, "seed \(seed)")
      }
      _ = ScenarioReport(outcomes, Judgement.comparing(outcomes)).rendered(as: .markdown, options)
      _ = ScenarioReport([outcomes[0]], []).csv(options)
      let pages = [
        ScenarioReport([outcomes[0]], [Judgement(outcomes[0])]).rendered(as: .html, options),
        ScenarioListReport(outcomes, outcomes.map { Judgement($0) }).rendered(as: .html, options),
        ScenarioReport(outcomes, Judgement.comparing(outcomes)).rendered(as: .html, options),
      ]
      for page in pages {
        XCTAssertLessThan(page.utf8.count, 2_000_000, "seed \(seed)")
        XCTAssertFalse(page.contains("\u{1B}"), "seed \(seed)")
        XCTAssertFalse(page.contains("nan"), "seed \(seed)")
      }
    }
  }

  func testEverythingCanBeWrittenAndReadBack() throws {
    for seed in 0..<10 as Range<UInt64> {
      var random = SplitMix(state: seed)
      var outcome = outcome(&random)
      for index in outcome.runs.indices { outcome.runs[index].records.removeAll() }
      let bytes = ResultFile.encode(outcome)
      XCTAssertEqual(ResultFile.encode(try ResultFile.decode(bytes)), bytes, "seed \(seed)")
    }
  }

  func testColourAddsOnlySequencesAroundTheSameText() throws {
    try LongRun.require()
    let outcomes = [
      SampleOutcome.stretched(seeds: 1..<2), SampleOutcome.federated(seeds: 1..<2),
    ]
    let judgements = Judgement.comparing(outcomes)
    var options = ReportOptions(display: DisplayOptions(charset: .braille))
    options.charts = ChartKind.allCases
    // Without color, curves are dashed so that they can be told apart.
    func withoutCurves(_ text: String) -> String {
      text.replacing(/[\u{2800}-\u{28FF}]/, with: " ").replacing(/\ +\n/, with: "\n")
    }
    let plain = ScenarioReport(outcomes, judgements).rendered(as: .terminal, options)
    options.display.color = true
    for theme in DisplayOptions.Theme.allCases {
      for has256 in [true, false] {
        (options.display.theme, options.display.has256Colors) = (theme, has256)
        let colored = ScenarioReport(outcomes, judgements).rendered(as: .terminal, options)
        let stripped = colored.split(separator: "\u{1B}", omittingEmptySubsequences: false)
          .enumerated().map { index, piece in
            index == 0 ? String(piece) : String(piece.drop { $0 != "m" }.dropFirst())
          }.joined()
        XCTAssertEqual(withoutCurves(stripped), withoutCurves(plain))
        XCTAssertNotEqual(colored, plain)
        XCTAssertEqual(colored.contains("38;5;"), has256 && theme != .mono)
        XCTAssertFalse(colored.contains("\u{1B}[32m"), "no green")
      }
    }
  }
}
