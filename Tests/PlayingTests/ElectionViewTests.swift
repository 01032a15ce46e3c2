import FedsimPlaying
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// Checks the timers, the votes and the reasons of failed elections against Raft's rules.
final class ElectionViewTests: XCTestCase {
  /// Returns a cluster without a load, whose members are all `roundTrip` apart.
  private func cluster(roundTrip: String, _ keys: String = "") -> String {
    """
    duration: 30s
    regions: [a, b, c]
    links:
      - { between: [a, b], rtt: \(roundTrip) }
      - { between: [a, c], rtt: \(roundTrip) }
      - { between: [b, c], rtt: \(roundTrip) }
    groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, electionTimeout: 1s, \(keys) }]

    """
  }

  private func electionRow(of player: Player) -> String {
    String(player.screen().split(separator: "\n").first { $0.hasPrefix("  election") } ?? "")
  }

  /// Returns the time that each timer with a figure has left, in milliseconds.
  private func timers(of player: Player) -> [Int] {
    electionRow(of: player).matches(of: /([\d.]+) (m?)s/).map {
      Int(((Double($0.1) ?? 0) * ($0.2.isEmpty ? 1_000 : 1)).rounded())
    }
  }

  func testTimersRunDownWithoutHeartbeatsAndTheFirstToExpireCollectsVotes() throws {
    let player = try Player.paused([cluster(roundTrip: "40ms", "leader: a")], at: .seconds(3))
    XCTAssertEqual(timers(of: player).map { $0 >= 900 }, [true, true], player.screen())
    try player.type("k")
    try player.go(to: 3.1)
    let before = timers(of: player)
    try player.go(to: 3.6)
    XCTAssertEqual(timers(of: player), before.map { $0 - 500 })

    var rows: [String] = []
    let expiry = 3_100 + (before.min() ?? 0)
    for time in stride(from: expiry - 100, through: expiry + 100, by: 5) {
      try player.go(to: Double(time) / 1_000)
      rows.append(electionRow(of: player))
    }
    let stages = try ["1 of 2 pre-votes", "1 of 2 votes", "voted for "].map { stage in
      try XCTUnwrap(rows.firstIndex { $0.contains(stage) }, rows.joined(separator: "\n"))
    }
    XCTAssertEqual(stages, stages.sorted())
    try player.go(to: 7)
    XCTAssertEqual(timers(of: player).map { $0 >= 900 }, [true], player.screen())
  }

  func testEveryTimeoutBeyondTheRoundTripIsExplainedByIt() throws {
    let player = try Player.paused([cluster(roundTrip: "2500ms")], at: .seconds(12))
    let screen = player.screen()
    let waits = screen.matches(of: /because it waits ([\d.]+) s but votes take 2.5 s/)
    XCTAssertGreaterThan(waits.count, 5, screen)
    for wait in waits { XCTAssertTrue((1..<2).contains(Double(wait.1) ?? 0), screen) }
    XCTAssertTrue(screen.contains(/loses term \d/), screen)
  }

  func testAMemberThatIsCutOffHasOneLineForAllOfItsCampaigns() throws {
    let player = try Player.paused([cluster(roundTrip: "40ms", "leader: a")], at: .seconds(2))
    try player.type("3c")
    try player.go(to: 14)
    let lines = player.screen().matches(of: /(\S+) loses a pre-vote, because (.*) \((\d+) times/)
    XCTAssertEqual(lines.map { "\($0.1): \($0.2)" }, ["c-a: it cannot reach a majority"])
    // The first timeout begins a campaign, and each further one of 1 to 1.9 s ends one.
    XCTAssertTrue((5...11).contains(Int(lines.first?.3 ?? "") ?? 0), player.screen())
  }

  func testAVoterThatStillHasItsLeaderIsNamedAsTheReason() throws {
    let cut = "faults: [{ at: 2s, kind: partition, from: a, to: c }]"
    let player = try Player.paused(
      [cluster(roundTrip: "40ms", "leader: a") + cut], at: .seconds(8))
    let reason = "c-a loses a pre-vote, because voters that still follow the leader ignore"
    XCTAssertTrue(player.screen().contains(reason), player.screen())
  }

  func testASlowDiskIsNamedAsTheReason() throws {
    let faults = """
      faults:
        - { at: 2s, kind: slowDisk, target: b, extra: 2500ms }
        - { at: 2s, kind: slowDisk, target: c, extra: 2500ms }
        - { at: 3s, kind: crash, target: a }
      """
    let player = try Player.paused(
      [cluster(roundTrip: "40ms", "leader: a") + faults], at: .seconds(20))
    XCTAssertTrue(player.screen().contains("wait for their disks"), player.screen())
  }

  /// Without pre-votes, distant followers often campaign for the same term.
  func testATermThatHasAWinnerIsNeverCalledASplitVote() throws {
    var losses = 0
    for seed in 1...LongRun.choose(quick: 3, sample: 3, long: 30) {
      let five = cluster(roundTrip: "400ms", "leader: a, preVote: false")
        .replacing("b: 1, c: 1", with: "b: 2, c: 2")
      let player = try Player.paused([five + "seed: \(seed)"], at: .seconds(3))
      try player.type("k")
      try player.go(to: 10)
      let screen = player.screen()
      let won = screen.matches(of: /loses term (\d+), because \S+ has won it/).map(\.1)
      let split = screen.matches(of: /loses term (\d+), because of a split vote/).map(\.1)
      let leading = screen.firstMatch(of: /★\S* term (\d+)/)?.1
      XCTAssertFalse(split.contains { won.contains($0) || $0 == leading }, screen)
      losses += won.count + split.count
    }
    XCTAssertGreaterThan(losses, 0)
  }

  func testALargerTerminalGivesEachMemberOfALocalClusterItsOwnRows() throws {
    let local = PlayedDesign.federated().replacing("perRegion: 1", with: "perRegion: 3")
    let player = try Player.paused([PlayedDesign.stretched, local], at: .seconds(4))
    // The stretched cluster has two followers, and so has each of the three local ones.
    for (columns, rows, timerCount) in [(80, 24, 2 + 3), (140, 45, 2 + 6)] {
      let screen = player.screen(columns: columns, rows: rows)
      let members = screen.split(separator: "\n").filter { !$0.hasPrefix("  writes") }
      XCTAssertEqual(members.joined().matches(of: /█░* [\d.]+ m?s/).count, timerCount, screen)
      XCTAssertFalse(screen.contains("scroll"), screen)
    }
  }
}
