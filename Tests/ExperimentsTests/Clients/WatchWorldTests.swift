import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimObservers
@testable import FedsimSimSystem

/// Watches as clients live with them.
final class WatchWorldTests: XCTestCase {
  /// Members in three regions, a writer in the first, which leads, and watchers in `region`.
  private func builder(
    watchers region: Int, count: Int = 2, gap: SimDuration = .milliseconds(200)
  ) -> PlanBuilder {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 40, 90], [40, 0, 70], [90, 70, 0]])
    let disks = Array(repeating: SimDuration.milliseconds(1), count: 3)
    builder.groups = [PlanBuilder.group(regions: [0, 1, 2], disks: disks, leader: 0)]
    builder.loads = [PlanBuilder.load("writers", region: 0, .fixed(gap: gap), .put)]
    for operation in [LoadPlan.Operation.delete, .txn] {
      builder.loads[0].mix.append(.init(operation: operation, weight: 1))
    }
    builder.loads[0].shape.puts = 3
    var load = PlanBuilder.load(
      "watchers", region: region, .closed(clients: count, think: .zero), .watch)
    load.ownership = .any
    load.shape.wantsPrevious = true
    load.shape.progressEvery = .seconds(2)
    builder.loads.append(load)
    return builder
  }

  private func count(_ result: SeedResult, _ metric: Metric) -> Int64 {
    result.records.reduce(0) { sum, record in
      guard record.metric == metric, case .scalar(let value) = record.value else { return sum }
      return sum + value
    }
  }

  func testAnEventComesOneWayAfterTheCommit() throws {
    try LongRun.require()
    for (region, oneWay) in [(0, Int64(0)), (1, 20_000_000), (2, 45_000_000)] {
      let result = try Experiment(plan: builder(watchers: region).plan).run(seed: 2)
      XCTAssertEqual(result.violations, [])
      let found = result.histogram(.watchCommitDelay)
      XCTAssertGreaterThan(found.count, 100)
      XCTAssertEqual([found.min, found.max], [oneWay, oneWay], "region \(region)")
      let split = try XCTUnwrap(result.attributions.first { $0.operation == .watch })
      XCTAssertEqual(split.meanParts.reduce(0, +), split.meanLatency)
      XCTAssertEqual(split.meanLatency, split.floor.total, "region \(region)")
    }
  }

  func testAWatchGoesOnAtAnotherMemberWithoutAGap() throws {
    try LongRun.require()
    var builder = builder(watchers: 1, gap: .milliseconds(30))
    builder.faults = [
      ScenarioFault(
        kind: .crash(.member(group: 0, member: 1)), start: .at(.seconds(6)),
        duration: .seconds(5), text: "crash")
    ]
    let result = try Experiment(plan: builder.plan).run(seed: 1)
    XCTAssertEqual(result.violations, [])
    XCTAssertEqual(count(result, .watchResumes), 2)
    XCTAssertEqual(count(result, .watchRelists), 0)
    XCTAssertGreaterThan(count(result, .watchEvents), 2 * 600)
  }

  /// A watcher to whom nothing is told finds out by its pings that nobody is there any more.
  func testAQuietWatchLeavesAMemberThatIsCutOff() throws {
    let patience = SimDuration.seconds(8)
    let rows: [(cut: SimDuration, end: SimDuration, hasLeft: Bool)] = [
      (.seconds(60), .seconds(11), false), (.seconds(60), .seconds(19), true),
      (.seconds(1), .seconds(30), false),
    ]
    for row in rows {
      var builder = builder(watchers: 1, count: 1, gap: .seconds(1_000))
      builder.duration = row.end
      builder.loads[1].shape.progressEvery = nil
      builder.loads[1].keepAlive = patience
      builder.faults = [
        ScenarioFault(
          kind: .partition(
            from: [.member(group: 0, member: 1)], to: [.region(0), .region(1), .region(2)],
            bothWays: true),
          start: .at(.seconds(10)), duration: row.cut, text: "cut")
      ]
      var world = try Simulation(plan: builder.plan, seed: 1)
      world.start()
      world.run()
      let watches = try XCTUnwrap(world.system.kinds.first as? WatchClients)
      XCTAssertEqual(watches.clients[0].member != MemberIndex(1), row.hasLeft, "\(row)")
    }
  }

  func testAWatcherBehindACompactionListsAndGoesOn() throws {
    try LongRun.require()
    var builder = builder(watchers: 1, count: 1)
    builder.duration = .seconds(90)
    builder.groups[0].compactEvery = .seconds(5)
    // In this release, peers reconnect as soon as the partition ends.
    builder.groups[0].version = EtcdVersion(minor: 4, patch: 36)
    builder.loads[1].member = 0
    builder.faults = [
      ScenarioFault(
        kind: .partition(from: [.region(1)], to: [.region(0), .region(2)], bothWays: true),
        start: .at(.seconds(10)), duration: .seconds(45), text: "cut")
    ]
    let result = try Experiment(plan: builder.plan).run(seed: 2)
    XCTAssertEqual(result.violations, [])
    XCTAssertEqual(count(result, .watchRelists), 1)
    // To the member it is bound to and back, a round to prove that it leads, and one more round
    // trip for the slow start of the new connection.
    let found = result.histogram(.watchRelistTime)
    XCTAssertEqual(found.count, 1)
    XCTAssertEqual(Double(found.max) / 1_000_000, 120, accuracy: 0.2)
  }

  func testProgressIsToldWhenNothingHappens() throws {
    var builder = builder(watchers: 2, gap: .seconds(5))
    builder.duration = .seconds(21)
    let result = try Experiment(plan: builder.plan).run(seed: 2)
    XCTAssertEqual(result.violations, [])
    // Ten looks each; none before the first event, nor where an event came since the last.
    XCTAssertTrue(4...10 ~= count(result, .watchProgress), "\(count(result, .watchProgress))")
  }

  func testASlowWatcherIsToldEverythingInOrder() throws {
    try LongRun.require()
    var builder = builder(watchers: 1, gap: .milliseconds(20))
    builder.loads[0].valueSize = 20_000
    builder.loads[1].shape.processing = .milliseconds(60)
    let result = try Experiment(plan: builder.plan).run(seed: 2)
    XCTAssertEqual(result.violations, [])
    XCTAssertGreaterThan(result.histogram(.watchDelay).max, 5_000_000_000)
  }

  func testAKeyThatWasThereIsNotNew() throws {
    var builder = builder(watchers: 0)
    builder.loads[0].keysExist = true
    let result = try Experiment(plan: builder.plan).run(seed: 2)
    XCTAssertEqual(result.violations, [])
    XCTAssertGreaterThan(count(result, .watchEvents), 100)
  }

  // MARK: The observers

  /// A log with puts of key 0 at revisions 2 to 5, the last together with a put of key 1.
  private var log: ChangeLog {
    var log = ChangeLog(memberCount: 3)
    for raw in Int64(2)...5 {
      let revision = Revision(raw)
      var events = [WatchEvent(revision: revision, key: KeyID(0), value: value(raw))]
      if raw == 5 { events.append(WatchEvent(revision: revision, key: KeyID(1), value: value(9))) }
      log.append(ChangeLog.Origin(revision: revision), events)
    }
    return log
  }

  private var checker: WatchChecker {
    WatchChecker(KeyRange(KeyID(0), to: KeyID(10)), from: Revision(2), wantsPrevious: true, in: log)
  }

  private func value(_ identity: Int64) -> Value {
    Value(identity: UInt64(identity), sizeInBytes: 1)
  }

  private func event(
    _ revision: Int64, key: UInt32 = 0, identity: Int64? = nil, created: Int64 = 2
  ) -> KeyEvent {
    var record = Store.KeyRecord()
    record.value = value(identity ?? revision)
    record.modRevision = Revision(revision)
    record.createRevision = Revision(created)
    let previous = key == 0 && revision > 2 ? Store.KeyRecord(value: value(revision - 1)) : nil
    return KeyEvent(KeyID(key), isDelete: false, record, previous: previous)
  }

  func testEveryBreachOfTheContractIsSeen() throws {
    let second = event(5, key: 1, identity: 9, created: 5)
    var silent = event(3)
    silent.previous = nil
    let rows: [(responses: [[KeyEvent]], expected: [String], line: UInt)] = [
      ([[event(2)], [event(3), event(4)], [event(5), second]], [], #line),
      ([[event(2)], [event(4)]], ["watch.complete"], #line),
      ([[event(2)], [event(3)], [event(2)]], ["watch.unique"], #line),
      ([[event(2), event(3), event(2)]], ["watch.unique"], #line),
      ([[event(2), event(4), event(3)]], ["watch.complete", "watch.ordered"], #line),
      ([[event(2), silent]], ["watch.previous"], #line),
      ([[event(2), event(3), event(4), event(5)]], ["watch.atomic"], #line),
      ([[event(2), event(3, key: 9_999)]], ["watch.filtered", "watch.atomic"], #line),
      ([[event(2, identity: 77)]], ["watch.content"], #line),
      ([[event(2, created: 1)]], ["watch.content"], #line),
      (
        [[event(2), event(3), event(4), event(5), second], [event(6)]],
        ["watch.not-from-the-future"], #line
      ),
    ]
    for row in rows {
      var checker = checker
      let violations = row.responses.flatMap { checker.check($0, in: log) }
      XCTAssertEqual(violations.map(\.invariant), row.expected, line: row.line)
    }
    var checker = checker
    let violations =
      checker.checkProgress(to: Revision(3), in: log) + checker.checkCompaction(to: Revision(2))
    XCTAssertEqual(violations.map(\.invariant), ["watch.bookmark", "watch.resumable"])
  }
}
