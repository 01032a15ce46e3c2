import FedsimResults
import XCTest

/// What clientv3 does when its members fail. It dials about 1, 2.6, 5.2, 9.3 and 15.8 s after it
/// has lost a connection. `Benchmarks/real` has measurements of each situation.
final class ClientConnectionTests: XCTestCase {
  private static let puts: String = "operation: put, arrivals: { fixed: 6/s }"
  private static let watcher: String = "operation: watch, clients: 1, objects: any"

  func testRequestsAndWatchesWaitForTheNextDial() throws {
    let outcome = try ClientScenario(
      seconds: 22, loads: ["member: dc-b, \(Self.puts)"],
      faults: ["at: 2s, for: 11s, kind: crash, target: dc-b"]
    ).run()
    let downtime = outcome.seconds(.unserved, .value)
    XCTAssertEqual(downtime, 15.8, accuracy: 3)
    let backoff = outcome.sum(.downtimeStage, [.kind: "clientBackoff", .operation: "write"])
    XCTAssertEqual(Double(backoff) / 1e9, downtime - 11, accuracy: 0.5)

    let watched = try ClientScenario(
      seconds: 22, loads: [Self.puts, "member: dc-b, \(Self.watcher)"],
      faults: ["at: 2s, for: 11s, kind: crash, target: dc-b"]
    ).run()
    XCTAssertEqual(watched.seconds(.watchDelay), 15.8, accuracy: 3)
  }

  func testAHealthCheckNeedsNoBackoff() throws {
    for policy in ["nearest", "leader"] {
      let outcome = try ClientScenario(
        seconds: 24, loads: ["members: \(policy), \(Self.puts)"],
        faults: ["at: 2s, for: 19s, kind: crash, target: dc"]
      ).run()
      XCTAssertEqual(outcome.seconds(.unserved, .value), 20, accuracy: 1, policy)
    }
  }

  func testADestroyedMemberGetsItsShareUntilTheClientGivesUp() throws {
    // With pings, unacknowledged data ends the connection after 10 s.
    for (client, seconds) in [("keepAlive: 15m", 18), ("keepAlive: 40s", 10), ("timeout: 3s", 3)] {
      let outcome = try ClientScenario(
        seconds: 22, loads: ["members: roundRobin, \(client), during: [0s, 20s], \(Self.puts)"],
        steps: ["at: 2s, do: destroy, target: dc-b"]
      ).run()
      XCTAssertEqual(outcome.sum(.operationsFailed), Int64(seconds * 2), accuracy: 1, client)
    }
  }

  func testAClientCannotLeaveAPausedMemberBeforeItsFirstPing() throws {
    // gRPC pings after 10 s at the earliest, and then waits for the other half of `keepAlive`.
    for (keepAlive, seconds) in [(2, 11), (12, 16), (20, 20)] {
      let client = "members: roundRobin, keepAlive: \(keepAlive)s, timeout: 1s"
      let outcome = try ClientScenario(
        seconds: 26, loads: ["\(client), during: [0s, 24s], \(Self.puts)"],
        faults: ["at: 2s, for: 23s, kind: pause, target: dc-b"]
      ).run()
      XCTAssertEqual(outcome.sum(.operationsFailed), Int64(seconds * 2), accuracy: 2, client)
    }
  }

  func testAWriteWithoutALeaderIsRepeatedUntilItsDeadlineAndAppliedOnce() throws {
    for (timeout, applied) in [("30s", 12), ("8s", 0), ("1s", 0)] {
      let outcome = try ClientScenario(
        seconds: 22,
        loads: [
          "member: dc-a, timeout: \(timeout), during: [5050ms, 7100ms], \(Self.puts)",
          "member: dc-a, \(Self.watcher)",
        ],
        faults: ["dc-b", "dc-c"].map { "at: 2s, for: 14s, kind: crash, target: \($0)" }
      ).run()
      XCTAssertEqual(outcome.sum(.operationsSucceeded), Int64(applied), timeout)
      XCTAssertEqual(outcome.sum(.watchEvents), Int64(applied), timeout)
    }
  }

  func testWritesThatWaitedAtAPausedLeaderCommitLateAndCountInTheWatchDelay() throws {
    for member in ["dc-a", "dc-b"] {
      let outcome = try ClientScenario(
        seconds: 10,
        loads: [
          "member: \(member), timeout: 1s, during: [2050ms, 2600ms], \(Self.puts)",
          "member: dc-c, \(Self.watcher)",
        ], faults: ["at: 2s, for: 6s, kind: pause, target: dc-a"]
      ).run()
      XCTAssertEqual(outcome.sum(.operationsFailed), 3, member)
      XCTAssertEqual(outcome.sum(.watchEvents), 3, member)
      XCTAssertEqual(outcome.seconds(.watchDelay), 5.9, accuracy: 0.2, member)
    }
  }

  func testAPausedMemberCannotTimeOutTheWritesThatItHasAccepted() throws {
    /// Counts the writes that the client gives up, of three that have lost their quorum at `time`.
    func countGivenUp(at time: Int, faults: [String]) throws -> Int64 {
      let period = "[\(time)050ms, \(time)600ms]"
      let outcome = try ClientScenario(
        seconds: time + 14, loads: ["member: dc-a, timeout: 12s, during: \(period), \(Self.puts)"],
        faults: faults + ["dc-b", "dc-c"].map { "at: \(time)s, kind: pause, target: \($0)" }
      ).run()
      XCTAssertEqual(outcome.sum(.operationsFailed), 3)
      return outcome.sum(.errors, [.kind: "context deadline exceeded"])
    }
    // etcd's own timeout is 7 s. It expires late if the member resumes before the client's does.
    XCTAssertEqual(try countGivenUp(at: 2, faults: []), 0)
    XCTAssertEqual(try countGivenUp(at: 2, faults: ["at: 3s, kind: pause, target: dc-a"]), 3)
    XCTAssertEqual(
      try countGivenUp(at: 2, faults: ["at: 3s, for: 8s, kind: pause, target: dc-a"]), 0)
  }

  func testAMemberThatCrashesWhilePausedTimesOutWritesAfterItsRestart() throws {
    let outcome = try ClientScenario(
      seconds: 36,
      loads: ["[1s, 2s]", "[22050ms, 22600ms]"].map {
        "member: dc-a, timeout: 12s, during: \($0), \(Self.puts)"
      },
      faults: [
        "at: 3s, for: 8s, kind: pause, target: dc-a", "at: 10s, for: 2s, kind: crash, target: dc-a",
        "at: 22s, kind: pause, target: dc-b", "at: 22s, kind: pause, target: dc-c",
      ]
    ).run()
    XCTAssertEqual(outcome.sum(.operationsFailed), 3)
    XCTAssertEqual(outcome.sum(.errors, [.kind: "context deadline exceeded"]), 0)
  }

  func testASlowWatcherKeepsWhatItHasBufferedThroughCompactionsAndACrash() throws {
    let outcome = try ClientScenario(
      seconds: 14, cluster: "compactEvery: 500ms",
      loads: [
        "operation: put, valueSize: 20kB, arrivals: { fixed: 200/s }, during: [1s, 3s]",
        "members: roundRobin, \(Self.watcher), watch: { processing: 30ms }",
      ], faults: ["at: 5s, kind: crash, target: dc-a"]
    ).run()
    XCTAssertEqual(outcome.sum(.watchRelists), 0)
    XCTAssertEqual(outcome.sum(.watchEvents), outcome.sum(.operationsSucceeded))
    XCTAssertEqual(outcome.seconds(.watchDelay), 400 * 0.025, accuracy: 0.2)
  }
}
