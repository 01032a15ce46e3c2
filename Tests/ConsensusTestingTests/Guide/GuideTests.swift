import ConsensusTesting
import FedsimTestSupport
import XCTest

/// The examples of the guide, from the first test to adapting an existing implementation.
final class GuideTests: XCTestCase {
  func testStore() throws {
    let summary = try simulate(BlockingStorageAdapter<Store>.self, options: .init(), runs: 10) {
      $0.members = 1...1
    }
    print(summary)
  }

  func testTheGuideQuotesTheSummaryOfTheStore() throws {
    let summary = try simulate(
      BlockingStorageAdapter<Store>.self, options: .init(), runs: 10, function: "testStore()"
    ) { $0.members = 1...1 }
    let lines = summary.description.split(separator: "\n").prefix(4)
    let path = "Sources/Testing/Guide/README.md"
    let page = try Repository.text(of: path)
    let current = page.replacing(
      /```text\n[^`]*```/, with: "```text\n\(lines.joined(separator: "\n"))\n...\n```",
      maxReplacements: 1)
    if Pinned.isUpdating { return try Pinned.write(current, to: path) }
    XCTAssertTrue(page == current, "\(path) is out of date. Run .ci/update.")
  }

  func testTheStoreLosesWritesWithoutItsSync() {
    XCTAssertThrowsError(
      try simulate(BlockingStorageAdapter<Store>.self, options: .init(syncs: false)) {
        ($0.members, $0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (1...1, .none, 0, nil)
      }
    ) { XCTAssertEqual(($0 as? Counterexample)?.finding.invariant, "Linearizability", "\($0)") }
  }

  func testACoreWithCallbacks() throws {
    try simulate(BlockingStorageAdapter<CallbackAdapter>.self, options: .init(), runs: 10) {
      $0.members = 1...1
    }
  }

  func testRegisters() throws {
    let summary = try simulate(QuorumRegister.self, options: .init(), runs: 10) {
      $0.load.swapWeight = 0
    }
    print(summary)
  }

  func testPaxos() throws {
    let agreement = ClusterInvariant<Paxos>.always("agreement", showing: \.decided) { nodes in
      nodes.allPairs { a, b in a.decided.allSatisfy { b.decided[$0] ?? $1 == $1 } }
    }
    try simulate(Paxos.self, options: .init(), runs: 10, invariants: [agreement]) {
      $0.load = ClientLoad(keys: 20, putWeight: 0)
      $0.load.writesOnce = true
    }
  }

  func testRegistersInPowerFailures() throws {
    try simulate(QuorumRegister.self, options: .init(), runs: 10) {
      $0.load.swapWeight = 0
      $0.faultKinds = [.crash, .crashAtStep]
    }
  }

  func testRegistersInCoursesThatBrokeOthers() throws {
    var profile = SwarmProfile(name: "registers")
    profile.members = 3...5
    profile.timescale = .milliseconds(100)...(.milliseconds(300))
    profile.operationKinds = [.get, .put]
    profile.recipes = [.partialLink, .swizzle, .majoritiesRing, .rollingRestart, .lateMail]
    profile.weights.recipe = 50
    try simulate(QuorumRegister.self, options: .init(), runs: 10) {
      $0.source = SwarmSource(profile)
    }
  }

  func testRegistersWithSessions() throws {
    try simulate(SessionRegister.self, options: .init(), runs: 10) {
      $0.load.hasSessions = true
      $0.load.timeout = .milliseconds(200)
      $0.faultKinds = [.delay, .pause]
    }
  }

  func testRegistersAnswerInTime() throws {
    try simulate(QuorumRegister.self, options: .init(), runs: 10) {
      $0.load.swapWeight = 0
      $0.steadyStateLimits = { _ in
        var limits = SteadyStateLimits()
        limits.requestLatency = .milliseconds(500)
        return limits
      }
    }
  }

  func testRaftAnswersInTime() throws {
    let summary = try simulate(BlockingStorageAdapter<SmallRaft>.self, options: .init(), runs: 2) {
      $0.regions = .roundTrips(in: .milliseconds(10) ... .milliseconds(40))
      $0.steadyStateLimits = { _ in
        var limits = SteadyStateLimits()
        limits.requestLatency = .milliseconds(400)
        return limits
      }
      $0.electionDeadline = { trial in
        let oneWay = trial.network.oneWay.joined().max() ?? .zero
        return ElectionDeadline(
          timeout: .milliseconds(300), range: .milliseconds(300), roundTrip: oneWay * 2,
          drain: .seconds(3))
      }
    }
    XCTAssertGreaterThan(summary.judgedRequests, 0)
  }

  func testCounter() throws {
    try simulate(Counter.self, options: .init(), runs: 10) {
      $0.load = ClientLoad(getWeight: 0, putWeight: 0, swapWeight: 0)
      $0.load.customWeight = 1
      $0.faultKinds = [.delay, .duplicate]
      $0.historyCheck = linearizable(by: CounterModel()) { command in
        if case .custom(_, let amount) = command { amount % 100 } else { nil }
      } output: { reply in
        if case .custom(let sum) = reply { sum } else { nil }
      }
    }
  }

  func testReplica() throws {
    try simulate(AsyncNodeAdapter<Replica>.self, options: .init(), runs: 10) {
      $0.load.swapWeight = 0
    }
  }

  func testRaft() throws {
    try simulate(BlockingStorageAdapter<SmallRaft>.self, options: .init(), runs: 10)
  }

  func testMembershipChanges() throws {
    try LongRun.require()
    let summary = try simulate(BlockingStorageAdapter<SmallRaft>.self, options: .init(), runs: 10) {
      $0.commands = [CommandChoice("add", .addVoter), CommandChoice("remove", .remove)]
    }
    XCTAssertGreaterThan(summary.counts.configurationChanges, 0)
    XCTAssertGreaterThan(summary.counts.snapshotsInstalled, 0)
  }

  func testALeaderIsCutOffAsSoonAsItIsElected() throws {
    struct Isolation: TrialSource {
      func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
        var trial = DefaultTrialSource().trial(seed: seed, configuration)
        let cut = Fault(id: 1, .cut, .leader, at: .when(.leaderElected(1)), for: .seconds(2))
        trial.faults = FaultPlan([cut])
        return trial
      }
    }
    let summary = try simulate(BlockingStorageAdapter<SmallRaft>.self, options: .init(), runs: 2) {
      $0.source = Isolation()
    }
    XCTAssertGreaterThanOrEqual(summary.counts.leaderChanges, 4)
  }

  func testTheAdaptersHideNoEarlyAcknowledgment() throws {
    try LongRun.require()
    XCTAssertThrowsError(
      try simulate(AsyncNodeAdapter<Replica>.self, options: .init(confirmsEarly: true), runs: 100) {
        ($0.load.swapWeight, $0.fixtures, $0.shrinkLimit) = (0, .none, 0)
        $0.systemClockPause = nil
      }
    ) { XCTAssertTrue("\($0)".contains("Linearizability"), "\($0)") }
    // Without its adapter, the syncs of `SmallRaft` do not block.
    XCTAssertThrowsError(
      try simulate(SmallRaft.self, options: .init(), runs: 100) {
        ($0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (.none, 0, nil)
      }
    ) { XCTAssertTrue("\($0)".contains("S1"), "\($0)") }
  }

  func testPlantedMistakesAreFound() throws {
    try LongRun.require()
    XCTAssertThrowsError(
      try simulate(QuorumRegister.self, options: .init(confirmsEarly: true), runs: 100) {
        $0.load.swapWeight = 0
        $0.fixtures = .none
        $0.shrinkLimit = 0
        $0.systemClockPause = nil
      }
    ) { XCTAssertTrue($0 is Counterexample, "\($0)") }
    XCTAssertThrowsError(
      try simulate(Counter.self, options: .init(forgets: true), runs: 10) {
        $0.load = ClientLoad(getWeight: 0, putWeight: 0, swapWeight: 0)
        $0.load.customWeight = 1
        $0.faultKinds = [.delay, .duplicate]
        $0.fixtures = .none
        $0.shrinkLimit = 0
        $0.systemClockPause = nil
        $0.historyCheck = linearizable(by: CounterModel()) { command in
          if case .custom(_, let amount) = command { amount % 100 } else { nil }
        } output: { reply in
          if case .custom(let sum) = reply { sum } else { nil }
        }
      }
    ) { XCTAssertTrue($0 is Counterexample, "\($0)") }
  }

  func testHistoryOfAnotherSystem() {
    var recorder = HistoryRecorder<RegisterModel<Int>>()
    let write = recorder.call(client: 0, .write(7), at: 10)
    let read = recorder.call(client: 1, .read, at: 15)
    recorder.complete(read, with: .value(7), at: 18)
    recorder.complete(write, with: .written, at: 20)
    let result = checkLinearizable(recorder.history, model: RegisterModel<Int>())
    XCTAssertTrue(result.isSound, "\(result)")
  }
}
