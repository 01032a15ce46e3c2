import FedsimTestSupport
import FedsimValidation
import Foundation
import XCTest

/// The core's elections against published ones, few of each: bands are at least four standard
/// errors wide.
final class PublishedElectionTests: XCTestCase {
  private static let elections = 50

  func testFiguresLieInTheirBands() throws {
    try LongRun.require()
    let verdicts = try PublishedElections.run(elections: Self.elections, seed: 1)
    // Too few elections tell nothing of one in a thousand.
    let judged = verdicts.filter { $0.statistic != "p99.9" }
    XCTAssertEqual(judged.count, verdicts.count - 1)
    for verdict in judged { XCTAssertTrue(verdict.isInside, "\(verdict)") }
    XCTAssertEqual(Set(judged.map(\.id)), ["V1", "V2", "V3", "V4", "V5", "V6", "V7", "V9"])
  }

  /// Whole distributions beside those of Raft's Figure 16, wherever its points are at hand.
  func testCurvesLieBesideThePublishedOnes() throws {
    let text = try String(
      contentsOf: SharedFolder.item(at: "conformance/raft-elections/logcabin-figure16.csv"),
      encoding: .utf8)
    var published: [String: [Double]] = [:]
    for line in text.split(whereSeparator: \.isNewline).dropFirst() {
      let cells = line.split(separator: ",")
      guard cells.count == 3, let time = Double(cells[2]) else { continue }
      published[String(cells[0]), default: []].append(time)
    }
    XCTAssertGreaterThan(published.count, 4)
    for (range, times) in published.sorted(by: { $0.key < $1.key }) {
      let ends = range.split(separator: "-").compactMap { Int64($0) }
      guard ends.count == 2, ends[0] < ends[1] else { continue }
      let sample = try ElectionSample(
        PublishedElections.logCabin(ends[0]...ends[1]), elections: 150, seed: 1)
      // The curves of neighbouring ranges are 0.3 and more apart.
      XCTAssertLessThan(TwoSample(sample.elapsed, times)?.distance ?? 1, 0.15, range)
    }
  }

  func testSetupsAreReadAsTheyAreWritten() throws {
    for text in [
      "servers=5 live=4 timeout=150-300 delay=1-3", "servers=3,timeout=10-20,delay=1",
      "servers=5 timeout=12-24 delay=0.1-0.3 step=1 write=2-5 timers=keep logs=distinct",
    ] {
      let setup = try ElectionSetup(text)
      XCTAssertEqual(try ElectionSetup(setup.text), setup, text)
    }
    for text in ["servers=5", "servers=0 timeout=1-2 delay=1", "nonsense", "live=9 servers=3"] {
      XCTAssertThrowsError(try ElectionSetup(text), text)
    }
  }
}
