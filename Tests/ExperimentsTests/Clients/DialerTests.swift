import FedsimSimKernel
import XCTest

@testable import FedsimSimClients

/// The expected times follow from gRPC's connection-backoff.md and from Linux's SYN timers.
final class DialerTests: XCTestCase {
  /// Returns the times in seconds at which a dialer acts that always gets `answer`.
  private func times(_ answer: Dialer.Answer, count: Int, backsOff: Bool = true, seed: UInt64 = 1)
    throws -> [Double]
  {
    var dialer = Dialer(isReady: true, backsOff: backsOff, jitter: Draws(seed: seed, .think, 0))
    dialer.start(at: .zero)
    return try (0..<count).map { _ in
      let now = try XCTUnwrap(dialer.timer)
      dialer.fireTimer(answer: answer, roundTrip: .zero, at: now)
      return Double(now.nanoseconds) / 1e9
    }
  }

  func testTheBackoffGrowsToTwoMinutesWithJitter() throws {
    var ratios: [Double] = []
    for seed: UInt64 in 1...20 {
      let attempts = try times(.refusal, count: 20, seed: seed)
      XCTAssertEqual(attempts.prefix(2), [0, 1])
      var nominal = 1.0
      for (earlier, later) in zip(attempts, attempts.dropFirst()) {
        ratios.append((later - earlier) / nominal)
        nominal = min(120, nominal * 1.6)
      }
    }
    XCTAssertEqual(ratios.min() ?? 0, 0.8, accuracy: 0.01)
    XCTAssertEqual(ratios.max() ?? 0, 1.2, accuracy: 0.01)
  }

  func testASilentHostGetsTwentySecondsOfSYNsAndThenABackoff() throws {
    XCTAssertEqual(try times(.silence, count: 12), [0, 1, 2, 3, 4, 5, 7, 11, 19, 20, 21, 22])
  }

  func testAHealthCheckTriesEverySecond() throws {
    for answer in [Dialer.Answer.silence, .refusal] {
      XCTAssertEqual(try times(answer, count: 100, backsOff: false).last, 99)
    }
  }

  func testAConnectionResetsTheBackoff() throws {
    var dialer = Dialer(isReady: true, backsOff: true, jitter: Draws(seed: 1, .think, 0))
    dialer.start(at: .zero)
    for answer in [Dialer.Answer.refusal, .refusal, .refusal, .pending, .acceptance, .acceptance] {
      XCTAssertNotEqual(dialer.state, .ready)
      dialer.fireTimer(answer: answer, roundTrip: .zero, at: try XCTUnwrap(dialer.timer))
    }
    let later = SimTime.zero + .seconds(60)
    dialer.start(at: later)
    dialer.fireTimer(answer: .refusal, roundTrip: .zero, at: later)
    XCTAssertEqual(dialer.timer, later + .seconds(1))
  }
}
