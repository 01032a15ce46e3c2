import FedsimFederation
import FedsimSimKernel
import XCTest

/// Updates of objects that all clusters write, and how many of them are lost.
final class SharedObjectsTests: XCTestCase {
  private let (a, b) = (ClusterID(0), ClusterID(1))

  private func time(_ milliseconds: Int64) -> SimTime { .zero + .milliseconds(milliseconds) }

  private func shared(
    _ rule: ConflictRule, ahead: SimDuration = .zero
  ) -> SharedObjects { SharedObjects(rule, offsets: [.zero, ahead]) }

  private func lost(_ objects: SharedObjects) -> [Int] { objects.counts.map(\.lost) }

  func testOnlyUpdatesThatCrossAreLost() {
    var objects = shared(.lastWriter)
    objects.update(0, at: a, identity: 1, now: time(1))
    objects.deliver(0, identity: 1, from: a, at: b, now: time(2))
    objects.update(0, at: b, identity: 2, now: time(3))
    XCTAssertEqual(lost(objects), [0, 0], "one after the other")
    objects.update(0, at: a, identity: 3, now: time(4))
    XCTAssertEqual(lost(objects), [0, 1], "the later wins")
    objects.deliver(0, identity: 2, from: b, at: a, now: time(5))
    objects.deliver(0, identity: 3, from: a, at: b, now: time(5))
    objects.update(0, at: b, identity: 4, now: time(6))
    XCTAssertEqual(lost(objects), [0, 1])
    XCTAssertEqual(objects.counts.map(\.accepted), [2, 2])

    // A deletion takes what its author had not seen, too; who creates the object anew has seen it.
    objects = shared(.lastWriter)
    objects.expectDeletion(1)
    objects.update(0, at: a, identity: 1, now: time(1))
    objects.update(0, at: b, identity: 2, now: time(2))
    objects.deliver(0, identity: 1, from: a, at: b, now: time(3))
    objects.deliver(0, identity: 2, from: b, at: a, now: time(3))
    XCTAssertEqual(lost(objects), [0, 1], "the update came later, and the object is gone")
    objects.update(0, at: b, identity: 3, now: time(4))
    objects.update(0, at: a, identity: 4, now: time(9))
    XCTAssertEqual(lost(objects), [1, 1], "two were created; the older shows")
    objects.deliver(0, identity: 3, from: b, at: a, now: time(10))
    objects.deliver(0, identity: 4, from: a, at: b, now: time(10))
    XCTAssertEqual(lost(objects), [1, 1])
    XCTAssertEqual(objects.counts.map(\.accepted), [2, 2])
    XCTAssertEqual(objects.unlawfulMerges, 0)

    // A clock that is ahead wins.
    for (ahead, expected) in [(SimDuration.zero, [0, 1]), (.milliseconds(100), [1, 0])] {
      var objects = shared(.lastWriter, ahead: ahead)
      objects.update(0, at: b, identity: 1, now: time(1))
      objects.update(0, at: a, identity: 2, now: time(2))
      XCTAssertEqual(lost(objects), expected, "\(ahead)")
    }
  }

  func testOthersReportWhatTheyKeepAndForgettingChangesNoCount() {
    // Others report what they keep or overwrite.
    for (policy, conflicts) in [(ConflictRule.keepBoth, [1, 1]), (.fieldMerge, [0, 1])] {
      var objects = shared(policy)
      objects.update(0, at: b, identity: 1, now: time(1))
      objects.update(0, at: a, identity: 2, now: time(2))
      objects.deliver(0, identity: 1, from: b, at: a, now: time(3))
      objects.deliver(0, identity: 2, from: a, at: b, now: time(3))
      XCTAssertEqual(lost(objects), [0, 0], "\(policy)")
      XCTAssertEqual(objects.counts.map(\.conflicts), conflicts, "\(policy)")
    }
    // Updates of different fields do not conflict.
    var objects = shared(.fieldMerge)
    objects.update(0, at: b, identity: 0 << 8, now: time(1))
    objects.update(0, at: a, identity: 1 << 8, now: time(2))
    objects.deliver(0, identity: 0, from: b, at: a, now: time(3))
    XCTAssertEqual(objects.counts.map(\.conflicts), [0, 0])

    // What was counted and forgotten on the way is what one count in the end gives.
    var (whole, parts) = (shared(.lastWriter), shared(.lastWriter))
    var expected = 0
    for round in 0..<200 {
      let (start, id) = (Int64(round) * 10, UInt64(round) * 2)
      for i in [0, 1] {
        // In one of them news always arrives before the next round, in the other only in the end.
        parts.update(0, at: ClusterID(i), identity: id + UInt64(i), now: time(start + Int64(i)))
        whole.update(round, at: ClusterID(i), identity: id + UInt64(i), now: time(start + Int64(i)))
      }
      parts.deliver(0, identity: id, from: a, at: b, now: time(start + 5))
      parts.deliver(0, identity: id + 1, from: b, at: a, now: time(start + 5))
      expected += 1
    }
    XCTAssertEqual(lost(parts).reduce(0, +), expected)
    XCTAssertEqual(lost(whole), lost(parts))
    XCTAssertEqual(parts.counts.map(\.accepted), [200, 200])
  }
}

extension SharedObjects {
  /// Lets `reader` store an update, and accept it if its clock allows that.
  fileprivate mutating func deliver(
    _ number: Int, identity: UInt64, from writer: ClusterID, at reader: ClusterID, now: SimTime
  ) {
    _ = arrive(number, identity: identity, from: writer, at: reader)
    _ = acceptUpdates(of: number, in: reader, now: now)
  }
}
