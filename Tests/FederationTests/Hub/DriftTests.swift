import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel
import XCTest

/// What becomes of copies that somebody changes where they are, past the hub.
final class DriftTests: XCTestCase {
  /// A hub with two members and one object that all have.
  private func world(pushes: Bool, corrects: Bool = true) -> PlaneWorld {
    let members = (1...2).map {
      ClusterProfile(id: ClusterID($0), name: "c\($0)", region: 0)
    }
    var hub = HubSettings(members: members, pushes: pushes)
    hub.correctsDrift = corrects
    let strategy: FederationStrategy = pushes ? .hubPush : .hubPull
    let world = PlaneWorld(FederationSetup(strategy, clusterCount: 3, placement: hub), objects: 1)
    world.write(0, 7, in: 0)
    world.run(for: .seconds(5))
    XCTAssertEqual((0...2).map { world.value(of: 0, in: $0) }, [7, 7, 7])
    return world
  }

  func testANewLeaderRevertsAnEditWhoseHistoryIsCompacted() {
    for pushes in [false, true] {
      for edit in [66, nil] as [UInt64?] {
        let world = world(pushes: pushes)
        world.send(.controllersStopped, to: 1)
        world.edit(0, edit, in: 1)
        world.run(for: .seconds(5))
        XCTAssertEqual(world.value(of: 0, in: 1), edit, "Only a leader reverts edits.")
        world.compact(1)
        world.send(.controllersStarted(epoch: 2), to: 1)
        world.run(for: .seconds(60))
        XCTAssertEqual(world.value(of: 0, in: 1), 7, "pushes: \(pushes)")
      }
    }
  }

  func testWhatWasChangedByHandIsUndoneByWhoeverHearsOfIt() {
    // Changes and deletions are undone.
    for pushes in [false, true] {
      let world = world(pushes: pushes)
      for edits in [[66], [66, 67, 68], [nil], [66, nil], [nil, nil, 69]] as [[UInt64?]] {
        for edit in edits { world.edit(0, edit, in: 1) }
        world.run(for: .milliseconds(2))
        XCTAssertEqual(world.value(of: 0, in: 1), edits.last ?? 7, "\(edits)")
        world.run(for: .seconds(1))
        XCTAssertEqual(world.value(of: 0, in: 1), 7, "pushes \(pushes), \(edits)")
      }
      let commits = world.commits[1]
      world.run(for: .seconds(300))
      // Mirrors note now and then how far they are.
      XCTAssertLessThan(world.commits[1] - commits, 5, "it comes to rest")
    }

    // What happened while the agent was away is found.
    for pushes in [false, true] {
      let world = world(pushes: pushes)
      world.edit(0, 66, in: 1, isSeen: false)
      world.run(for: .seconds(1))
      XCTAssertEqual(world.value(of: 0, in: 1), 66)
      world.restart(1, epoch: 2)
      world.run(for: .seconds(60))
      XCTAssertEqual(world.value(of: 0, in: 1), 7, "pushes \(pushes)")
    }

    // An agent that fetches has what was ordered; one that is written to has to wait.
    for pushes in [false, true] {
      let world = world(pushes: pushes)
      world.isCut[1] = true
      world.edit(0, 66, in: 1)
      world.run(for: .seconds(60))
      XCTAssertEqual(world.value(of: 0, in: 1), pushes ? 66 : 7)
      world.isCut[1] = false
      world.run(for: .seconds(60))
      XCTAssertEqual(world.value(of: 0, in: 1), 7)
    }
  }

  func testWakesDoNotMultiply() {
    let world = world(pushes: true)
    world.isCut[1] = true
    for edit in 0..<50 {
      world.edit(0, UInt64(100 + edit), in: 1)
      world.run(for: .seconds(6))
    }
    XCTAssertLessThan(world.driftWakes, 20, "one for each timeout of a call")
  }

  func testWhatTheHubDeletesMeanwhileIsNotBroughtBack() {
    for (pushes, delay) in [false, true].flatMap({ p in (0..<60).map { (p, Int64($0) * 2) } }) {
      let world = world(pushes: pushes)
      world.write(0, nil, in: 0)
      world.run(for: .milliseconds(delay))
      world.edit(0, nil, in: 1)
      world.run(for: .seconds(100))
      XCTAssertNil(world.value(of: 0, in: 1), "pushes \(pushes), after \(delay) ms")
      XCTAssertLessThan(world.driftWakes, 3)
    }
  }

  func testTheNewestOrderWinsAndWithoutCorrectionNobodyComes() {
    for pushes in [false, true] {
      let world = world(pushes: pushes)
      world.write(0, 8, in: 0)
      for edit in 0..<40 {
        world.edit(0, UInt64(100 + edit), in: 1)
        world.run(for: .milliseconds(7))
      }
      world.run(for: .seconds(60))
      XCTAssertEqual((0...2).map { world.value(of: 0, in: $0) }, [8, 8, 8], "pushes \(pushes)")
    }

    // Without correction it stays until the next change.
    for pushes in [false, true] {
      let world = world(pushes: pushes, corrects: false)
      world.edit(0, 66, in: 1)
      world.run(for: .seconds(300))
      XCTAssertEqual(world.value(of: 0, in: 1), 66)
      world.write(0, 8, in: 0)
      world.run(for: .seconds(5))
      XCTAssertEqual(world.value(of: 0, in: 1), 8)
    }
  }
}
