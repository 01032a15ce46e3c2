import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimObservers

extension String: WaitCause {
  public var kind: String { self }

  public func isSameWait(as other: String) -> Bool { self == other }
}

/// The measured downtime is that of the outages, at any rate of calls.
final class ObjectiveMeterTests: XCTestCase {
  /// Returns the mean downtime in seconds over 20 runs of 300 s. `failing` gives the percentage of
  /// the calls that fail in each second.
  private func downtime(atRate rate: Int64, failing: (_ second: Int64) -> UInt64) -> Double {
    let results = (UInt64(1)...20).map { seed in
      var draws = Draws(seed: seed, .operations, 0)
      var meter = ObjectiveMeter<String>(objective: 990_000)
      for _ in 0..<300 * rate {
        let time = SimTime.zero + draws.duration(below: .seconds(300))
        let succeeded = draws.below(100) >= failing(time.nanoseconds / 1_000_000_000)
        meter.record(began: time, failure: succeeded ? nil : "a")
      }
      return Double(meter.finish().downtime.nanoseconds) / 1e9
    }
    return results.reduce(0, +) / 20
  }

  func testOutagesThatAreCloseTogetherDoNotMerge() {
    for rate: Int64 in [8, 40] {
      let found = downtime(atRate: rate) { $0 < 200 && $0 % 25 >= 20 ? 100 : 0 }
      XCTAssertEqual(found, 40, accuracy: 3, "\(rate)/s")
    }
  }

  func testEveryCallOfATotalOutageFailsWhereverInASecondItBeginsAndEnds() {
    for offset: Int64 in [0, 10, 250, 990] {
      var meter = ObjectiveMeter<String>(objective: 990_000)
      let outages = [10_000 + offset..<13_400 + offset, 16_700 + offset..<21_150 + offset]
      // Calls are recorded when they end, which need not be the order in which they began.
      for time in stride(from: Int64(0), to: 60_000, by: 50).reversed() {
        let fails = outages.contains { $0.contains(time) }
        meter.record(began: .zero + .milliseconds(time), failure: fails ? "a" : nil)
      }
      let result = meter.finish()
      XCTAssertEqual([result.calls, result.failed], [157, 157], "\(offset) ms")
    }
  }

  func testTheDowntimeIsDividedByTimeAndNotByFailedCalls() {
    var meter = ObjectiveMeter<String>(objective: 990_000)
    for call in Int64(0)..<7_000 {
      let failure = call < 1_000 ? "short and total" : call % 10 == 0 ? "long and slight" : nil
      meter.record(began: .zero + .milliseconds(10 * call), failure: failure)
    }
    let result = meter.finish()
    XCTAssertEqual(
      result.causes.parts.map { ($0.time.nanoseconds + 500_000_000) / 1_000_000_000 }, [10, 60])
    XCTAssertEqual(result.causes.parts.reduce(.zero) { $0 + $1.time }, result.downtime)
    XCTAssertEqual(result.remainingCauses, ["long and slight"])
    XCTAssertEqual(result.overlaps.parts.count, 0)
  }

  func testOfTwoWaitsOnlyTheLongerHasTimeOfItsOwn() {
    for isHidden in [false, true] {
      var meter = ObjectiveMeter<String>(objective: 990_000)
      for call in Int64(0)..<1_000 {
        let time = SimTime.zero + .milliseconds(100 * call)
        let meetsShort = call < 350 && (isHidden || call % 17 > 0)
        meter.record(began: time, failure: meetsShort ? "short" : call < 500 ? "long" : nil)
        if isHidden, meetsShort { meter.recordWait(for: "long", at: time) }
      }
      let result = meter.finish()
      let gains = ["short", "long"].map { result.causes[$0] - result.overlaps[$0] }
      XCTAssertEqual(gains.map { ($0.nanoseconds + 500_000_000) / 1_000_000_000 }, [0, 15])
    }
  }

  func testAPartialOutageIsNotShortenedOrSplit() {
    for rate: Int64 in [4, 40] {
      let found = downtime(atRate: rate) {
        (50..<70).contains($0) ? 100 : (70..<200).contains($0) ? 10 : 0
      }
      XCTAssertEqual(found, 150, accuracy: 8, "\(rate)/s")
    }
  }
}
