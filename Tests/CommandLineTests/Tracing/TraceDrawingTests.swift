import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// What `fedsim trace` draws and concludes, and how its options choose an instance.
final class TraceDrawingTests: XCTestCase {
  /// Returns a scenario whose leader is 40 ms from "near" and 160 ms from "far".
  private func scenario(
    members: String = "home: 1, near: 1, far: 1", operations: String = "put: 1, linearizableGet: 1",
    faults: String = ""
  ) -> String {
    """
    duration: 9s
    regions:
      - { name: home, rtt: { near: 40ms, far: 160ms } }
      - { name: near, rtt: { far: 140ms } }
      - far
    network: { jitter: none }
    groups: [{ name: etcd, members: { \(members) }, leader: home }]
    load: [{ from: everywhere, arrivals: { poisson: 20/s }, mix: { \(operations) }, timeout: 2s }]
    faults: [\(faults)]
    """
  }

  private let loss: String = "{ at: 3s, kind: regionLoss, region: home }"

  func testAHeldMessageIsShownAsWaiting() throws {
    for members in ["home: 1, near: 1, far: 1", "home: 3"] {
      func trace(cutFor length: String) throws -> PrintedTrace {
        let cut = "{ at: 3s, for: \(length), kind: partition, isolate: far }"
        let options = ["--from", "far", "--at", "3s"]
        return try XCTUnwrap(PrintedTrace.of(scenario(members: members, faults: cut), options))
      }
      let (delayed, failed) = (try trace(cutFor: "600ms"), try trace(cutFor: "4s"))
      XCTAssertNil(delayed.error)
      XCTAssertTrue(delayed.awaited.contains { $0.kind == "retransmissionWait" }, members)
      XCTAssertTrue(delayed.conclusion.contains("TCP to retransmit"), delayed.conclusion)
      XCTAssertTrue(failed.steps.contains { $0.kind == "held" }, members)
      XCTAssertTrue(failed.conclusion.contains("can commit later"), failed.conclusion)
      XCTAssertFalse((delayed.steps + failed.steps).contains(where: \.lost), members)
    }
  }

  func testAForwardedWriteThatACutHoldsWaitsForTCP() throws {
    let text = """
      duration: 9s
      regions: [{ name: home, rtt: { far: 100ms } }, far]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: hubPull, hub: home }
      load: [{ from: far, arrivals: { poisson: 20/s }, operation: put }]
      faults: [{ at: 3s, for: 1500ms, kind: partition, isolate: far }]
      """
    let trace = try XCTUnwrap(PrintedTrace.of(text, ["--follow", "write", "--at", "3050ms"]))
    XCTAssertTrue(trace.awaited.contains { $0.kind == "retransmissionWait" })
    XCTAssertTrue(trace.conclusion.contains("TCP to retransmit"), trace.conclusion)
  }

  func testARequestWithoutAConnectionIsShownAsWaiting() throws {
    for (length, fails) in [("500ms", false), ("4s", true)] {
      let crash = "{ at: 3s, for: \(length), kind: crash, target: near }"
      let options = ["--from", "near", "--at", "3100ms", "--set", "load.members=nearestOnly"]
      let trace = try XCTUnwrap(PrintedTrace.of(scenario(faults: crash), options))
      XCTAssertEqual(trace.error != nil, fails)
      XCTAssertTrue(trace.awaited.contains { $0.kind == "connectionWait" }, trace.conclusion)
      XCTAssertTrue(trace.conclusion.contains("connect"), trace.conclusion)
    }
  }

  /// The connections to "far" are retried after about 3 and 6 s, and "near" crashes between those.
  func testAFailedWriteNamesTheBackoffThatPreventsAQuorum() throws {
    let faults = """
      { at: 2s, for: 3500ms, kind: partition, isolate: far }, \
      { at: 5500ms, kind: crash, target: near }
      """
    let options = ["--from", "home", "--at", "5600ms", "--set", "load.timeout=500ms"]
    let trace = try XCTUnwrap(PrintedTrace.of(scenario(faults: faults), options))
    XCTAssertTrue(trace.conclusion.contains("A quorum needs members that"), trace.conclusion)
  }

  func testAWriteShowsItsTwoRoundTripsAndItsQuorum() throws {
    let trace = try XCTUnwrap(PrintedTrace.of(scenario(faults: loss)))
    XCTAssertEqual(trace.region, "far")
    XCTAssertLessThan(trace.end, 3_000_000_000, "it is from before the fault")
    XCTAssertEqual(
      trace.awaited.filter { $0.from != $0.to }.map(\.kind),
      ["request", "forward", "append", "ack", "commitNotice", "response"])
    XCTAssertEqual(trace.quorum?.members, ["home-a", "near-a"])
    XCTAssertTrue(
      trace.conclusion.contains(
        /16\d ms for the round trip to the leader home-a and 4\d ms for the leader's round trip/),
      trace.conclusion)
  }

  func testAReadShowsItsWaitForThePreviousRound() throws {
    let trace = try XCTUnwrap(PrintedTrace.of(scenario(faults: loss), ["--follow", "read"]))
    XCTAssertEqual(
      trace.awaited.filter { $0.end - $0.start > 10_000_000 }.map(\.kind),
      ["previousRead", "readIndex", "heartbeat", "ack", "readIndexResponse"])
    XCTAssertTrue(trace.conclusion.contains("the previous ReadIndex round"), trace.conclusion)
  }

  func testOptionsChooseARequestThatFailsAndItSaysWhy() throws {
    try LongRun.require()
    let trace = try XCTUnwrap(
      PrintedTrace.of(scenario(faults: loss), ["--at", "3s", "--from", "near"]))
    XCTAssertEqual(trace.region, "near")
    XCTAssertEqual(trace.error, "context deadline exceeded")
    XCTAssertTrue(trace.steps.contains { $0.kind == "held" })
    XCTAssertTrue(trace.conclusion.contains("home-a, which never handles it"), trace.conclusion)
  }

  func testAPausedMemberOrASlowDiskIsNamedAsTheCause() throws {
    try LongRun.require()
    let pause = scenario(faults: "{ at: 3s, for: 5s, kind: pause, target: leader }")
    let failed = try XCTUnwrap(PrintedTrace.of(pause, ["--at", "3s", "--from", "near"]))
    XCTAssertTrue(failed.conclusion.contains("home-a does not run for"), failed.conclusion)
    let disk = scenario(faults: "{ at: 3s, kind: slowDisk, target: near, extra: 400ms }")
    let slow = try XCTUnwrap(PrintedTrace.of(disk, ["--at", "4s", "--from", "home"]))
    XCTAssertTrue(
      slow.conclusion.contains("needs far-a, because near-a still waits for its own fsync"),
      slow.conclusion)
  }

  func testTheTimesOfAnElectionCountFromItsFault() throws {
    try LongRun.require()
    let stall = scenario(faults: "{ at: 3s, for: 4s, kind: slowDisk, target: leader, extra: 4s }")
    let trace = try XCTUnwrap(PrintedTrace.of(stall, ["--follow", "election"]))
    XCTAssertTrue(trace.conclusion.contains("sends no heartbeats"), trace.conclusion)
    let stated = try XCTUnwrap(trace.conclusion.firstMatch(of: /serves after ([\d.]+) s/))
    XCTAssertEqual(Double(stated.1) ?? 0, Double(trace.end - 3_000_000_000) / 1e9, accuracy: 0.06)
  }

  func testARaftLoopThatIsShortOfCPUWaitsForItsProcessor() throws {
    try LongRun.require()
    for members in [1, 3] {
      let busy = """
        duration: 400ms
        warmup: 200ms
        regions: [{ name: a, zones: 1 }]
        groups:
          - { name: etcd, members: { a: \(members) }, leader: a, disk: 50us,
              processing: { request: 500us } }
        load: [{ from: a, members: leader, clients: 16, operation: put }]
        """
      let trace = try XCTUnwrap(PrintedTrace.of(busy))
      XCTAssertTrue(trace.conclusion.contains("for the processor of a-a"), trace.conclusion)
      XCTAssertTrue(trace.awaited.contains { $0.kind == "processorWait" }, trace.conclusion)
      XCTAssertFalse(trace.conclusion.contains(/flow control|applies/), trace.conclusion)
    }
  }

  func testAnElectionRunsFromTheFaultUntilTheWinnerServes() throws {
    try LongRun.require()
    let trace = try XCTUnwrap(PrintedTrace.of(scenario(faults: loss), ["--follow", "election"]))
    XCTAssertEqual(trace.steps.first?.text, "home is lost")
    XCTAssertEqual(
      trace.awaited.map(\.kind).filter { !["diskWait", "processorWait", "wait"].contains($0) },
      ["timeout", "preVote", "grant", "vote", "grant", "elected", "append", "ack", "serve"])
    XCTAssertEqual(
      trace.leaderless, trace.awaited.first { $0.kind == "elected" }.map { $0.end - trace.start })
  }

  func testAnElectionThatIsNeverWonSaysWhy() throws {
    try LongRun.require()
    let options = ["--follow", "election"]
    let minority = try XCTUnwrap(
      PrintedTrace.of(scenario(members: "home: 2, far: 1", faults: loss), options))
    XCTAssertNil(minority.winner)
    XCTAssertTrue(minority.conclusion.contains("only 1 is up"), minority.conclusion)
    let distant = try XCTUnwrap(
      PrintedTrace.of(scenario(), options + ["--set", "rtt=3s", "--set", "duration=20s"]))
    XCTAssertNil(distant.winner)
    XCTAssertGreaterThan(distant.failedCampaigns?["lateVotes"] ?? 0, 0)
    XCTAssertTrue(distant.conclusion.contains("a quorum takes 3 s"), distant.conclusion)
  }

  func testAMissingSubjectNamesThoseThatTheScenarioHas() {
    let table: [(options: [String], says: String)] = [
      (["--follow", "read"], "has no read. --follow can show: write."),
      (["--follow", "election"], "has no election after the one at its start."),
      (["--from", "fra"], "Did you mean 'far'?"), (["--at", "1m"], "the run ends at"),
    ]
    for (options, says) in table {
      let stage = Stage(input: scenario(operations: "put: 1"))
      XCTAssertEqual(stage.run(["trace", "-", "--set", "duration=2s"] + options), .badInput)
      XCTAssertTrue(stage.complained.contains(says), stage.complained)
    }
  }

  func testManyMembersFitEveryWidthAndThoseThatDecideGetLanes() throws {
    try LongRun.require()
    let many = scenario(members: "home: 3, near: 3, far: 3", faults: loss)
    for (subject, width) in LongRun.cases([
      ("write", 80), ("election", 80), ("read", 60), ("write", 120),
    ]) {
      let options = ["--follow", subject]
      let text = try XCTUnwrap(PrintedTrace.text(of: many, options + ["--width", "\(width)"]))
      let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
      XCTAssertLessThanOrEqual(lines.count, 41, text)
      XCTAssertTrue(lines.allSatisfy { $0.count <= width } && text.allSatisfy(\.isASCII), text)
      let heading = try XCTUnwrap(lines.first { $0.contains(/^ +m?s\s/) }, text)
      for step in try XCTUnwrap(PrintedTrace.of(many, options)).awaited {
        XCTAssertTrue(heading.contains(step.to ?? ""), "\(step)\n\(text)")
      }
    }
  }

  func testTheListAndThePageHaveTheSteps() throws {
    try withFolder { folder in
      let stage = Stage(input: scenario(faults: loss))
      XCTAssertEqual(stage.run("trace", "-", "--accessible", "--html", "\(folder)/t.html"), .done)
      XCTAssertTrue(stage.printed.contains("far-a to home-a: forward, 80 ms"), stage.printed)
      XCTAssertFalse(stage.printed.contains("=="), stage.printed)
      // An arrow's height is proportional to its time: 80 ms to the leader, and 20 ms from it.
      let page = try read("\(folder)/t.html")
      let heights = try ["forward", "near-a: append"].map { label in
        let pattern = try Regex("\(label)[^<]*</title><line[^>]* y1=.([0-9.]+)[^>]* y2=.([0-9.]+)")
        let ends = try XCTUnwrap(page.firstMatch(of: pattern), label).output.dropFirst()
        return ends.compactMap { $0.substring.flatMap { Double($0) } }.reduce(0) { $1 - $0 }
      }
      XCTAssertEqual(heights[0] / heights[1], 4, accuracy: 0.1)
    }
  }

  func testMembersAndLoseNeedNoFile() throws {
    let programs = try Programs.release()
    let (status, output) = try programs.run(
      "fedsim trace --members us-east-1,us-west-2,eu-west-1 --lose us-east-1 --follow election")
    XCTAssertEqual(status, 0)
    XCTAssertTrue(output.contains("Once us-east-1 is lost, etcd has no leader for"), output)
  }

  func testAnInterruptedTraceWritesNothing() {
    let stage = Stage(input: scenario(), interrupt: Interrupt(listen: {}, isRaised: { true }))
    XCTAssertEqual(stage.run("trace", "-"), .interrupted)
    XCTAssertEqual(stage.printed, "")
  }

  func testEveryGalleryScenarioHasATraceOrLacksTheSubject() throws {
    let programs = try Programs.release()
    let files = Repository.files(below: "scenarios", withExtension: "json").sorted()
    let count = Seeds.range(LongRun.choose(quick: 3, sample: 3, long: 25)).count
    for index in stride(from: 0, to: files.count, by: max(1, files.count / count)) {
      for subject in ["write", "read", "election"] {
        let command = "fedsim trace \(files[index]) --follow \(subject) 2>/dev/null"
        let (status, output) = try programs.run(command)
        guard status == 0 else {
          let error = try programs.run(command.replacing("2>/dev/null", with: "-q"))
          XCTAssertEqual(status, ExitCode.badInput.rawValue, command)
          XCTAssertTrue(error.output.contains("has no \(subject)"), command + error.output)
          continue
        }
        let lines = output.split(separator: "\n", omittingEmptySubsequences: false)
        XCTAssertTrue(lines.count <= 41 && lines.allSatisfy { $0.count <= 80 }, command + output)
      }
    }
  }
}
