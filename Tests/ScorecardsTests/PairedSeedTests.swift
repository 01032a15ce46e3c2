import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The rules that compare two designs seed by seed, on outages that are written by hand.
final class PairedSeedTests: XCTestCase {
  private static let second: Int64 = 1_000_000_000

  private func outcome(_ outages: [Int64]) -> Outcome {
    tinyOutcome(
      seeds: outages.map { [MetricRecord(metric: .outage, labels: .none, value: .scalar($0))] })
  }

  private func verdict(_ outages: [Int64], against base: [Int64]) -> RegressionJudge.Verdict {
    let judge = RegressionJudge(.outage, .value, tolerance: 200_000)
    return judge.judge(outcome(outages), against: outcome(base)).pooled.verdict
  }

  private func loses(_ outages: [Int64], to other: [Int64], startsAlike: Bool = true) -> Bool {
    let figures = [outages, other].map { values in
      var figure = ScoreFigure(value: values.max())
      figure.bySeed = values
      return figure
    }
    return ScoreRow.apiDowntime.isClearlyWorse(
      figure: figures[0], than: figures[1], startsAlike: outages.map { _ in startsAlike })
  }

  private func seconds(_ groups: (count: Int, seconds: Int64)...) -> [Int64] {
    groups.flatMap { Array(repeating: $0.seconds * Self.second, count: $0.count) }
  }

  func testTheSignTestIsTheTailOfTheBinomialDistribution() {
    let rows: [(worse: Int, better: Int, chance: Double)] = [
      (0, 0, 1), (1, 0, 1 / 2), (5, 0, 1 / 32), (9, 1, 11 / 1_024), (3, 4, 99 / 128),
    ]
    for (worse, better, chance) in rows {
      let values = seconds((worse, 2), (better, 0), (3, 1))
      let pairs = values.map {
        PairedSeeds.Pair(reference: Self.second, value: $0, startsAlike: true)
      }
      XCTAssertEqual(PairedSeeds(pairs) { _ in 0 }.chanceOfLuck, chance, accuracy: 1e-12)
    }
  }

  func testSeedsThatTieNeverBlurALargeDifference() {
    for hit in 1...6 {
      for spared in [0, 1, 5, 40] {
        let (fast, slow) = (seconds((hit, 2), (spared, 0)), seconds((hit, 17), (spared, 0)))
        XCTAssertTrue(loses(slow, to: fast), "\(hit) of \(hit + spared)")
        XCTAssertFalse(loses(fast, to: slow))
        XCTAssertEqual(verdict(slow, against: fast), .beyond)
        XCTAssertEqual(verdict(fast, against: slow), .within)
      }
    }
  }

  func testGapsThatAreNoDowntimeDoNotBlurItEither() {
    let (fast, slow) = (seconds((1, 1)) + [74_000_000], seconds((1, 6)) + [60_000_000])
    XCTAssertEqual(verdict(slow + seconds((8, 0)), against: fast + seconds((8, 0))), .beyond)
  }

  func testALuckyLeaderWinsNothingInAFewSeeds() {
    let lucky = seconds((10, 0))
    XCTAssertFalse(loses(seconds((4, 9), (6, 0)), to: lucky, startsAlike: false))
    XCTAssertTrue(loses(seconds((5, 9), (5, 0)), to: lucky, startsAlike: false))
  }

  func testManySeedsDecideAlthoughTheWorstOnesTie() {
    XCTAssertTrue(loses(seconds((2, 9), (12, 6)), to: seconds((2, 9), (12, 1))))
  }

  func testAChangeThatCouldBeLuckIsDoubtful() {
    let base = seconds((10, 2))
    XCTAssertEqual(verdict(seconds((6, 4), (4, 1)), against: base), .doubtful)
    XCTAssertEqual(verdict(seconds((3, 4), (7, 2)), against: base), .doubtful)
    XCTAssertEqual(verdict(seconds((30, 4), (70, 2)), against: seconds((100, 2))), .beyond)
  }

  /// An election takes 1 to 2 s, and is needed in a third of the seeds or in all of them.
  func testEquivalentDesignsAreRarelyToldApart() {
    var (winners, failures) = (0, 0)
    for pair: UInt64 in 1...400 {
      var draws = Draws(seed: pair, .operations, 140)
      let odds: UInt64 = pair.isMultiple(of: 2) ? 3 : 1
      let designs = (0..<2).map { _ in
        (0..<10).map { _ in draws.oneIn(odds) ? Int64(draws.int(in: 1_000...2_000)) * 1_000_000 : 0
        }
      }
      if loses(designs[0], to: designs[1]) || loses(designs[1], to: designs[0]) { winners += 1 }
      if verdict(designs[0], against: designs[1]) == .beyond { failures += 1 }
    }
    XCTAssertLessThanOrEqual(winners, 8)
    XCTAssertLessThanOrEqual(failures, 8)
  }
}
