import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel
import XCTest

@testable import FedsimFederation

final class MirrorTimingTests: XCTestCase {
  private func deaths(_ harness: MirrorHarness) -> Int {
    harness.observed.count { $0 == .streamDead }
  }

  func testAMirrorThatHearsNothingGivesItsStreamUp() {
    // A silent stream is pinged after 30 s and dead after 45 s.
    var harness = MirrorHarness()
    harness.beginWatch([], revision: 1)
    harness.sent.removeAll()
    harness.runTimers(until: .milliseconds(29_999))
    XCTAssertTrue(harness.sent.isEmpty)
    harness.runTimers(until: .milliseconds(44_999))
    XCTAssertEqual(harness.sent, [.ping(.attempt(2))])
    XCTAssertEqual(deaths(harness), 0)
    harness.runTimers(until: .seconds(45))
    XCTAssertEqual(deaths(harness), 1)
    XCTAssertNotEqual(harness.mirror.reflector.phase, .watching)

    // Any message keeps a stream alive.
    harness = MirrorHarness()
    harness.beginWatch([], revision: 1)
    for round in 1...5 {
      harness.runTimers(until: .seconds(Int64(round) * 44))
      harness.receive(.pong(harness.stream))
    }
    XCTAssertEqual(deaths(harness), 0)
  }

  func testAPartOfAMessageKeepsAStreamAliveAtBothEnds() {
    var harness = MirrorHarness()
    harness.start()
    harness.runTimers(until: .seconds(44))
    harness.step(.dataArrived(at: .seconds(40)))
    XCTAssertEqual(harness.sent.last, .ping(.attempt(1)))
    harness.runTimers(until: .seconds(84))
    XCTAssertEqual(deaths(harness), 0)
    harness.step(.dataArrived(at: .seconds(40)))
    harness.runTimers(until: .seconds(85))
    XCTAssertEqual(deaths(harness), 1)
  }

  /// defaultBackoffReset of client-go's reflector: 2 min.
  func testAnInformerRemembersItsWaitsForTwoMinutes() {
    var settings = PeerWatchSettings(backoff: PeerWatchSettings.informerBackoff)
    settings.actAsInformers()
    var harness = MirrorHarness(settings)
    harness.beginWatch([], revision: 5)
    func nextWait() -> SimDuration? {
      harness.receive(.closed(harness.stream, .refused))
      guard case .backingOff(let until) = harness.observed.last else { return nil }
      defer {
        harness.runTimers(until: until)
        harness.receive(.opened(harness.stream, at: Revision(5)))
      }
      return until - harness.now
    }
    let waits = (0..<8).compactMap { _ in nextWait() }
    XCTAssertTrue(.milliseconds(800)...SimDuration.milliseconds(1_600) ~= waits[0])
    XCTAssertTrue(.seconds(30)...SimDuration.seconds(60) ~= waits[7], "though watches ran")
    for _ in 0..<4 {
      harness.runTimers(until: harness.now + .seconds(31))
      harness.receive(.pong(harness.stream))
    }
    XCTAssertLessThan(nextWait() ?? .seconds(60), .seconds(2))
  }

  /// client-go's reflector resumes a watch whose connection was refused, and lists after any other
  /// error (tools/cache/reflector.go, isWatchErrorRetriable).
  func testAnInformerListsAfterSilenceAndAtItsStart() {
    var settings = PeerWatchSettings()
    settings.actAsInformers()
    var harness = MirrorHarness(settings)
    harness.beginWatch([(harness.own[0], stored(version: 1))], revision: 5)
    harness.receive(.closed(harness.stream, .refused))
    harness.runTimers(until: .seconds(3))
    XCTAssertEqual(harness.observed.count { $0 == .listing(.silent) }, 0, "refused")
    harness.receive(.opened(harness.stream, at: Revision(5)))
    harness.runTimers(until: .seconds(60))
    XCTAssertEqual(harness.observed.count { $0 == .listing(.silent) }, 1)

    harness.receivePage([(harness.own[0], stored(version: 1))], revision: 5)
    harness.commitAll()
    harness.start(epoch: 2)
    XCTAssertEqual(harness.observed.last, .listing(.restarted))
    harness.step(
      .started(cursor: harness.store.record(of: harness.cursorKey), epoch: 3, isSettled: true))
    XCTAssertEqual(harness.observed.last, .listing(.restarted), "one that has run for long watches")
  }

  func testBackoffDoublesAndAWatchThatRunsResetsIt() {
    // Waits between attempts lie in [1, 2], [2, 4], ... and from the fifth on in [15, 30] s.
    var harness = MirrorHarness()
    harness.start()
    var waits: [SimDuration] = []
    for _ in 0..<12 {
      harness.receive(.closed(harness.stream, .refused))
      guard case .backingOff(let until) = harness.observed.last else {
        return XCTFail("no backoff")
      }
      waits.append(until - harness.now)
      harness.runTimers(until: until)
    }
    let bounds: [(Int64, Int64)] = [(1, 2), (2, 4), (4, 8), (8, 16)]
    for (i, wait) in waits.enumerated() {
      let (least, most) = i < bounds.count ? bounds[i] : (15, 30)
      XCTAssertTrue(
        .seconds(least)...SimDuration.seconds(most) ~= wait,
        "wait \(i) is \(wait.nanoseconds) ns, not in \(least) to \(most) s")
    }
    XCTAssertEqual(Set(waits).count, waits.count, "waits are drawn")

    // A watch that runs resets the backoff.
    harness = MirrorHarness()
    harness.beginWatch([], revision: 1)
    for _ in 0..<4 {
      harness.receive(.closed(harness.stream, .refused))
      guard case .backingOff(let until) = harness.observed.last else {
        return XCTFail("no backoff")
      }
      XCTAssertLessThanOrEqual(until - harness.now, .seconds(2))
      harness.runTimers(until: until)
      harness.receive(.opened(harness.stream, at: Revision(1)))
    }
  }

  func testARequestIsSentOnceAndTimesOut() {
    var harness = MirrorHarness()
    harness.start()
    harness.runTimers(until: .seconds(45))
    XCTAssertEqual(deaths(harness), 1)
    XCTAssertEqual(harness.sent.count, 1)
  }

  /// History compacted faster than a list takes: at once the first time, then with waits.
  func testGoneAfterAListingBacksOff() {
    var harness = MirrorHarness()
    harness.start()
    harness.receivePage([], revision: 5)
    harness.commitAll()
    harness.receive(.gone(harness.stream, compacted: Revision(7)))
    guard case .backingOff = harness.observed.last else { return XCTFail("no backoff") }
    harness.runTimers(until: harness.now + .seconds(2))
    harness.receivePage([], revision: 9)
    harness.commitAll()
    harness.receive(.opened(harness.stream, at: Revision(9)))
    harness.receive(.gone(harness.stream, compacted: Revision(11)))
    XCTAssertEqual(harness.observed.last, .listing(.compacted))
  }

  func testReportedFreshnessAndAStalledImporter() {
    // While too many frames wait for their commit, the origin's window closes; it opens with the
    // commits.
    var harness = MirrorHarness(PeerWatchSettings(batchLimit: 1, windowFrames: 2))
    harness.beginWatch([], revision: 1)
    for i in 1...6 as ClosedRange<Int64> {
      harness.receiveEvents(
        [(i + 1, harness.own[Int(i)], stored(version: 1))], after: i, through: i + 1)
    }
    func acknowledged() -> Revision? {
      for case .acknowledge(_, let through) in harness.sent.reversed() { return through }
      return nil
    }
    XCTAssertEqual(acknowledged(), Revision(4), "one is being committed, two may wait")
    harness.commitNext()
    XCTAssertEqual(acknowledged(), Revision(5))
    harness.commitAll()
    XCTAssertEqual(acknowledged(), Revision(7))

    // The instant that a product could show is when the origin looked, once the copies are in.
    harness = MirrorHarness()
    harness.beginWatch([], revision: 1)
    XCTAssertEqual(harness.mirror.reflectsAsOf, .zero)
    harness.runTimers(until: .seconds(5))
    harness.receiveEvents([(2, harness.own[0], stored(version: 1))], after: 1, through: 2)
    XCTAssertEqual(harness.mirror.reflectsAsOf, .zero, "before the commit")
    harness.commitAll()
    XCTAssertEqual(harness.mirror.reflectsAsOf, .seconds(5))
    harness.runTimers(until: .seconds(9))
    let frame = EventFrame(after: Revision(2), through: Revision(2), asOf: .seconds(8), events: [])
    harness.receive(.bookmark(harness.stream, frame))
    XCTAssertEqual(harness.mirror.reflectsAsOf, .seconds(8))
  }
}
