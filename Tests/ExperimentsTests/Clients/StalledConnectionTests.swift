import FedsimResults
import FedsimTestSupport
import XCTest

/// What a cut does to requests and watches. The round trip is 100 ms, so TCP retransmits 0.3, 0.6,
/// 1.2, 2.4, 4.8 and 9.6 s after the first message that it has to hold.
final class StalledConnectionTests: XCTestCase {
  /// The clients are in "far", which has a follower or no member.
  private static let layouts: [String] = ["home: 2, far: 1", "home: 1"]
  private static let writes: String =
    "from: far, members: nearestOnly, operation: put, arrivals: { fixed: 10/s }"
  private static let watcher: String = "operation: watch, clients: 1, objects: any"
  private static let cut: String = "at: 4s, kind: partition, isolate: far"

  private func run(
    _ members: String, loads: [String], faults: [String], mode: String = "tcp", seconds: Int = 12,
    seed: UInt64 = 1
  ) throws -> Outcome {
    func list(_ items: [String]) -> String { items.map { "{ \($0) }" }.joined(separator: ", ") }
    return try simulate(
      yaml: """
        duration: \(seconds)s
        warmup: 3s
        regions: [home, { name: far, rtt: { home: 100ms } }]
        network: { jitter: none, mode: \(mode) }
        groups: [{ name: etcd, members: { \(members) }, leader: home }]
        load: [\(list(loads))]
        faults: [\(list(faults))]
        """, seed: seed)
  }

  func testAShortCutOfEitherDirectionOnlyDelaysRequests() throws {
    let faults = [
      Self.cut, "\(Self.cut), oneWay: true", "at: 4s, kind: partition, isolate: home, oneWay: true",
      "at: 4s, kind: linkLoss, between: [home, far], loss: 100%",
    ]
    for members in Self.layouts {
      for fault in faults {
        let outcome = try run(members, loads: [Self.writes], faults: ["\(fault), for: 2s"])
        XCTAssertEqual(outcome.sum(.operationsFailed), 0, "\(members), \(fault)")
        // A probe or a timeout follows within a second of the cut's end.
        XCTAssertEqual(outcome.seconds(.writeLatency), 2.5, accuracy: 0.5, "\(members), \(fault)")
      }
    }
  }

  func testDatagramsAreLostInACut() throws {
    let outcome = try run(
      "home: 1", loads: ["\(Self.writes), timeout: 3s"], faults: ["\(Self.cut), for: 2s"],
      mode: "datagram")
    XCTAssertEqual(outcome.sum(.operationsFailed), 20, accuracy: 1)
  }

  /// Returns how many of five writes that fail in a cut a watcher beside the leader sees.
  private func lateCommits(_ members: String, client: String = "", crash: String? = nil) throws
    -> Int64
  {
    let loads = [
      "\(Self.writes), timeout: 1s, during: [4010ms, 4560ms]\(client)",
      "name: watch, from: home, \(Self.watcher)",
    ]
    let crashes = crash.map { ["at: 5s, for: 500ms, kind: crash, target: etcd/\($0)"] } ?? []
    let outcome = try run(members, loads: loads, faults: ["\(Self.cut), for: 3s"] + crashes)
    XCTAssertEqual(outcome.sum(.operationsFailed), 5)
    return outcome.sum(.watchEvents)
  }

  func testAWriteCommitsAfterItsClientHasGivenUp() throws {
    for members in Self.layouts { XCTAssertEqual(try lateCommits(members), 5, members) }
  }

  func testAHeldWriteIsLostWithItsConnection() throws {
    XCTAssertEqual(try lateCommits("home: 1", client: ", keepAlive: 2s"), 0)
    XCTAssertEqual(try lateCommits("home: 1", crash: "home-a"), 0)
    XCTAssertEqual(try lateCommits("home: 2, far: 1", crash: "far-a"), 0)
  }

  func testEachRecoveryRestartsTheKeepalive() throws {
    let outcome = try run(
      "home: 1", loads: ["\(Self.writes), keepAlive: 2500ms"],
      faults: ["\(Self.cut), for: 1s, every: 2s, times: 3"])
    XCTAssertEqual(outcome.sum(.keepAliveTimeouts), 0)
    XCTAssertEqual(outcome.sum(.operationsFailed), 0)
  }

  func testRequestsBeyondTheConnectionsCapacityWaitInTheClient() throws {
    let burst = "from: far, valueSize: 10B, arrivals: { fixed: 5000/s }, during: [4s, 5s]"
    let outcome = try run(
      "home: 1", loads: ["\(burst), operation: serializableGet"], faults: ["\(Self.cut), for: 1s"],
      seconds: 15)
    XCTAssertEqual(outcome.sum(.operationsSucceeded), 5_000, accuracy: 1)
  }

  func testAWatchStallsWithoutItsAcknowledgmentsAndMissesNothing() throws {
    let loads = [
      "from: home, operation: put, arrivals: { fixed: 10/s }, during: [3s, 10s]",
      "name: watch, from: far, \(Self.watcher)",
    ]
    let outcome = try run("home: 1", loads: loads, faults: ["\(Self.cut), for: 3s, oneWay: true"])
    // Ten events and a probe pass in 1.1 s. The timeouts follow after 0.3, 0.9 and 2.1 s.
    XCTAssertEqual(outcome.seconds(.watchDelay), 2.3, accuracy: 0.3)
    XCTAssertEqual(outcome.sum(.watchEvents), 70, accuracy: 1)
  }

  /// Real members served 0.5 to 0.7 s after their region had returned. The client dials then.
  func testARestartedMemberDoesNotWaitForItsOldConnections() throws {
    for seed: UInt64 in 1...8 {
      let outcome = try run(
        "home: 2, far: 1", loads: ["\(Self.writes), timeout: 1s, keepAlive: 3s"],
        faults: ["at: 4s, for: 6s, kind: regionLoss, region: far"], seconds: 13, seed: seed)
      XCTAssertEqual(outcome.seconds(.unserved, .value), 6.6, accuracy: 0.5, "seed \(seed)")
    }
  }

  func testTheLaterLossAppliesWhetherItNamesMembersOrRegions() throws {
    let names = ["[home, far]", "[home-a, far-a]"]
    var downtimes: Set<Double> = []
    for first in names {
      for second in names {
        let faults = [
          "at: 4s, kind: linkLoss, between: \(first), loss: 100%",
          "at: 6s, kind: linkLoss, between: \(second), loss: 0.1%",
        ]
        let outcome = try run("home: 1, far: 1", loads: [Self.writes], faults: faults, seconds: 20)
        downtimes.insert(outcome.seconds(.unserved, .value))
      }
    }
    XCTAssertEqual(downtimes.count, 1)
    XCTAssertLessThan(downtimes.max() ?? .infinity, 8)
  }
}
