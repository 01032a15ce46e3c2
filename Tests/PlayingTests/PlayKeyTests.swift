import FedsimPlans
import FedsimPlaying
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Checks what keys do against Raft's rules and the round trips of the scenarios.
final class PlayKeyTests: XCTestCase {
  private let right: String = "\u{1B}[C"

  private func assertShows(_ player: Player, _ parts: String..., line: UInt = #line) {
    let screen = player.screen()
    for part in parts { XCTAssertTrue(screen.contains(part), "\(part):\n\(screen)", line: line) }
  }

  /// Returns the latest latency of each region of the only design, in milliseconds.
  private func latencies(_ player: Player) -> [Double] {
    let row = player.screen().split(separator: "\n").first { $0.hasPrefix("  writes") } ?? ""
    return row.split(separator: " ").compactMap { Double($0) }
  }

  func testACutStopsTheMinorityOfAClusterAndMakesAFederationsReadStale() throws {
    try LongRun.require()
    let player = try Player.paused(
      [PlayedDesign.stretched, PlayedDesign.federated()], at: .seconds(3))
    try player.type("p")
    try player.go(to: 4)
    try player.type("3c1p")
    try player.go(to: 7)
    try player.type("3gn")
    assertShows(
      player, "You cut c off.", "c has been cut off for 3 s", "pre-candidate",
      "one: writes in c get no answer: they cannot reach the leader.", "v1, no quorum",
      "v2, owner", "v1, stale for 3 s",
      "other: the get of flags from c returns v1, which is stale because of the partition.")
    XCTAssertFalse(player.screen().contains("other: writes"))
  }

  func testKillingTheLeaderElectsAnotherAndTheSameKeyRestartsIt() throws {
    let player = try Player.paused([PlayedDesign.stretched], at: .seconds(2))
    try player.type("k")
    assertShows(player, "You kill the leader a-a.", "× down, term 1", "needs an election")
    try player.type(right)
    assertShows(player, "gets no heartbeat", "leads etcd.", "★ leader, term ")
    try player.type("K")
    assertShows(player, "Refused: the scenario has no running member in a.")
    try player.type("k" + right)
    XCTAssertEqual(player.screen().ranges(of: "● follower").count, 2, player.screen())
  }

  func testWriteLatenciesFollowTheDistances() throws {
    let player = try Player.paused([PlayedDesign.stretched], at: .seconds(2))
    // A write takes the round trip to the leader, the leader's to b, and a few ms for the disks.
    for (keys, factor) in [("", 1.0), ("d", 2), ("DD", 0.5)] {
      try player.type(keys)
      try player.go(to: Double(player.now.nanoseconds) / 1e9 + 3)
      let measured = latencies(player)
      XCTAssertEqual(measured.count, 3, player.screen())
      for (latency, trips) in zip(measured, [40.0, 80, 140]) {
        XCTAssertEqual(latency, trips * factor + 5, accuracy: 12, player.screen())
      }
    }
  }

  func testAMessageMovesFromItsSenderToItsReceiver() throws {
    let quiet = PlayedDesign.federated().replacing(PlayedDesign.load, with: "")
    let player = try Player.paused([quiet], at: .seconds(3))
    try player.type("3pn")
    let committed = Double(player.now.nanoseconds) / 1e9
    // The change reaches a after 50 ms, and b after 80 ms.
    var positions: [Int] = []
    for delay in [0.055, 0.065, 0.075] {
      try player.go(to: committed + delay)
      let row = try XCTUnwrap(
        player.screen().split(separator: "\n").first { $0.contains("◀─flags") })
      positions.append(row.prefix { $0 != "f" }.count)
    }
    XCTAssertEqual(positions, Set(positions).sorted(by: >))
    try player.go(to: committed + 0.1)
    XCTAssertFalse(player.screen().contains("◀─flags"))
    assertShows(player, "b syncs after 8", "and now has flags = v1")
  }

  func testGoingBackShowsTheSameFrameAndAChangeDiscardsTheLaterOnes() throws {
    let player = try Player.paused([PlayedDesign.stretched], at: .seconds(1))
    func designs() -> [Substring] { Array(player.screen().split(separator: "\n").dropLast(3)) }
    let earlier = designs()
    try player.go(to: 3)
    try player.type("cp")
    try player.go(to: 1)
    XCTAssertEqual(designs(), earlier)
    try player.type("2k")
    assertShows(player, "That discards 2 later changes.")
    XCTAssertEqual(
      player.scenarios[0].plan.faults.map(\.kind), [.crash(.member(group: 0, member: 1))])
    XCTAssertEqual(player.scenarios[0].plan.steps, [])
  }

  func testAKeyThatOneDesignCannotTakeChangesNeither() throws {
    let player = try Player.paused(
      [PlayedDesign.stretched, PlayedDesign.federated()], at: .seconds(1))
    try player.type("g")
    assertShows(player, "there is nothing to read yet")
    try player.type("p")
    let texts = player.scenarios.map(\.text)
    try player.type("2p")
    assertShows(player, "Refused by other: only the cluster \"a\" may write \"flags\".")
    XCTAssertEqual(player.scenarios.map(\.text), texts)
  }

  func testAnEditThatWouldChangeThePastIsRefused() throws {
    // Somebody changes the file of round trips while its scenario is being played.
    var roundTrip = 30
    let design = """
      duration: 9s
      matrix: trips.csv
      regions: [a, b]
      groups: [{ name: etcd, members: { a: 1, b: 2 }, leader: a }]

      """
    let player = try Player.paused([design + PlayedDesign.load], at: .seconds(1)) {
      ",a,b\na,0,\(roundTrip)\nb,\(roundTrip),0\n"
    }
    roundTrip = 31
    let past = player.past
    try player.type("p")
    assertShows(player, "that would change what has already happened")
    XCTAssertEqual(player.past, past)
    XCTAssertEqual(player.scenarios[0].plan.steps, [])
  }

  func testKeysEndAScenariosOwnFaultsUnlessTheyRepeat() throws {
    let faults = """
      faults:
        - { at: 1s, for: 1s, every: 3s, kind: partition, isolate: b }
        - { at: 1s, restartAfter: 9s, kind: crash, target: c }
      expect: [write p99 < 1s]
      """
    let player = try Player.paused([PlayedDesign.stretched + faults], at: .milliseconds(1_500))
    try player.type("2c")
    assertShows(player, "cannot end a fault among those that repeat")
    try player.type("3k")
    XCTAssertEqual(player.scenarios[0].plan.faults.last?.duration, .milliseconds(501))
    XCTAssertEqual(player.scenarios[0].plan.rules, [])
  }

  func testPlayPausesAtTheEndAndCanBeExtendedToFiveMinutes() throws {
    let player = try Player.paused([PlayedDesign.stretched.replacing("20s", with: "1s")])
    try player.type(" --")
    player.elapse(.milliseconds(100))
    XCTAssertEqual(player.now, .zero + .milliseconds(2))
    try player.work()
    try player.type("++" + right + "c")
    XCTAssertEqual(player.now, .zero + .seconds(1))
    XCTAssertTrue(player.isStill)
    assertShows(player, "Press e to extend it.")
    try player.type("eeeeee")
    XCTAssertEqual(player.end, .zero + .seconds(300))
    XCTAssertFalse(player.isStill)
    assertShows(player, "cannot be extended beyond 5 min")
  }

  func testABusyPlayerShowsProgressAndTakesKeysInOrder() throws {
    let player = try Player.paused([PlayedDesign.stretched])
    player.press(.forward)
    var calls = 0
    try player.work {
      calls += 1
      return calls < 26
    }
    assertShows(player, "Simulating up to 5 s: 5")
    for key in [.region(2), .world(.cutOrHeal), .region(1), PlayKey.back] { player.press(key) }
    assertShows(player, "[2 b]")
    try player.work()
    XCTAssertEqual(player.scenarios[0].plan.faults.map(\.text), ["cut c"])
    XCTAssertEqual(player.now, .zero + .milliseconds(1))
  }

  func testAnAgentsLeaseRenewalsDoNotDependOnLaterSteps() throws {
    try LongRun.require()
    let player = try Player.paused(
      [PlayedDesign.federated("preset: karmada-pull")], at: .seconds(3))
    try player.type("2cc" + right + right + "p")
    assertShows(player, "You put flags = v1 from b.")
  }

  func testAFailedPutThatCommitsLaterIsReported() throws {
    try LongRun.require()
    let player = try Player.paused([PlayedDesign.stretched], at: .seconds(1))
    // The leader's entry reaches b, but the leader is cut off before it hears that.
    try player.type("p")
    try player.go(to: 1.015)
    try player.type("c")
    try player.go(to: 9)
    assertShows(
      player, "from a fails after", "the put of flags = v1 from a had failed, but commits")
  }

  func testWritesThatWaitForACutOffHubNameIt() throws {
    try LongRun.require()
    let player = try Player.paused([PlayedDesign.federated("strategy: hubPull")], at: .seconds(2))
    try player.type("c")
    try player.go(to: 4)
    assertShows(player, "★ leader, term 1, hub", "they cannot reach the hub")
  }

  func testAReplacedMemberLeavesTheScreen() throws {
    let step = "steps: [{ at: 1s, do: replaceMember, target: c-a }]\n"
    let player = try Player.paused([PlayedDesign.stretched + step], at: .seconds(5))
    assertShows(player, "▲ learner, term 1")
    XCTAssertFalse(player.screen().contains("×"), player.screen())
  }

  func testEscapeSequencesMayArriveInPieces() {
    var bytes = Array("\u{1B}".utf8)
    XCTAssertNil(PlayKey.take(from: &bytes, mayContinue: true))
    bytes += "[1;5".utf8
    XCTAssertNil(PlayKey.take(from: &bytes, mayContinue: true))
    bytes += "D\u{1B}OC\u{1B}[3~\u{1B}".utf8
    let keys = (0..<5).map { _ in PlayKey.take(from: &bytes, mayContinue: false) }
    XCTAssertEqual(keys, [.back, .forward, .unknown, .escape, nil])
  }
}
