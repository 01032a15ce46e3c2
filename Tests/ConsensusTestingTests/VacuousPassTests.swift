import ConsensusTesting
import Foundation
import XCTest

/// A campaign passes only if it tested something, and a correct subject passes.
final class VacuousPassTests: XCTestCase {
  /// A node that supports no operation.
  struct NoOperations: SimulatedNode {
    struct Options: Sendable {}
    struct Payload: SimPayload { func combine(into digest: inout RunDigest) {} }

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage,
      io: inout NodeIO<Payload>
    ) {}

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      if case .client(let request) = event { io.reply(.unsupported, to: request.id) }
    }
  }

  private func attempt(
    runs: Int = 2, _ configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws {
    try simulate(NoOperations.self, options: .init(), runs: runs) {
      $0.fixtures = .none
      configure(&$0)
    }
  }

  func testACampaignThatTestsNothingFails() {
    XCTAssertThrowsError(try attempt()) {
      XCTAssertTrue("\($0)".contains("operations had an effect"), "\($0)")
    }
    XCTAssertThrowsError(try attempt(runs: 0)) {
      XCTAssertTrue("\($0)".hasSuffix("no trials were run"), "\($0)")
    }
    XCTAssertThrowsError(try attempt { $0.clients = 0...0 }) {
      XCTAssertTrue("\($0)".hasSuffix("no client sent a request"), "\($0)")
    }
    // A campaign that checks only elections needs no clients.
    XCTAssertNoThrow(try attempt { ($0.checks, $0.clients) = (.elections, 0...0) })
    XCTAssertThrowsError(try attempt { $0.checks = .raftSafety })
  }

  func testInvalidConfigurationsAreRejected() {
    let mistakes: [(String, (inout SimulationConfiguration) -> Void)] = [
      ("members is 0...3", { $0.members = 0...3 }), ("members is 70", { $0.members = 70...70 }),
      ("spares is -1", { $0.spares = -1 }), ("clients is 500", { $0.clients = 500...500 }),
      ("load.operations is -1", { $0.load.operations = -1 }),
      ("load.keys is 0", { $0.load.keys = 0 }), ("each weight", { $0.load.getWeight = -5 }),
      ("timescale is 0 ns", { $0.timescale = .zero }),
      ("duration is -1 s", { $0.duration = .seconds(-1) }),
      ("maximumFaults is -1", { $0.maximumFaults = -1 }),
    ]
    for (text, mistake) in mistakes {
      XCTAssertThrowsError(try attempt(mistake), text) {
        XCTAssertTrue("\($0)".contains(text), "\($0)")
      }
    }
    XCTAssertThrowsError(try attempt(runs: -1)) {
      XCTAssertTrue("\($0)".contains("runs is -1"), "\($0)")
    }
  }

  func testCustomTrialSourcesAreValidatedToo() {
    XCTAssertThrowsError(try attempt { ($0.source, $0.load.keys) = (EditedSource(), 0) }) {
      assertMentions($0, "load.keys is 0")
    }
    var profile = SwarmProfile(name: "empty")
    profile.operationKinds = []
    XCTAssertThrowsError(try attempt { $0.source = SwarmSource(profile) }) {
      assertMentions($0, "no operationKinds")
    }
  }

  func testCustomOperationsNeedAnEffectAndAModel() throws {
    var campaign = QuirkyCampaign()
    campaign.configuration.load = ClientLoad(
      operations: 5, getWeight: 0, putWeight: 0, swapWeight: 0)
    campaign.configuration.load.customWeight = 1
    campaign.configuration.load.hasSessions = true
    assertMentions(try campaign.failure(UntestedSubject.self), "operations had an effect")
    campaign.quirk = { calls, _, _ in .custom(Int64(calls)) }
    campaign.configuration.load.hasSessions = false
    assertMentions(try campaign.run(), "custom operations (no model checked them)")
    for (amount, budget, isJudged) in [
      (1 as Int64?, 9_999, true), (nil, 9_999, false), (1, 1, false),
    ] {
      campaign.configuration.historyCheck = linearizable(by: CounterModel(), budget: budget) { _ in
        amount
      } output: {
        if case .custom(let sum) = $0 { sum } else { nil }
      }
      XCTAssertEqual(try campaign.run().uncheckedOperations == 0, isJudged)
    }
  }

  func testDisabledAndInapplicableChecksAreListed() throws {
    var campaign = QuirkyCampaign { _, _, io in
      io.note(.writeApplied(request: RequestID(process: 0, sequence: 0), index: 1))
      return nil
    }
    campaign.configuration.checks = .timeLimits
    XCTAssertEqual(try campaign.run().unchecked, .all)
    campaign.configuration.checks = [.exactlyOnce, .linearizable]
    campaign.configuration.budget = .beyond
    XCTAssertEqual(try campaign.run().unchecked, Checks.all.subtracting(.linearizable))
  }

  func testTimeLimitsCanBeTheOnlyCheck() throws {
    var campaign = QuirkyCampaign()
    campaign.configuration.checks = .timeLimits
    campaign.configuration.steadyStateLimits = { _ in
      var limits = SteadyStateLimits()
      (limits.requestLatency, limits.settlingTime) = (.microseconds(1), .zero)
      return limits
    }
    XCTAssertEqual(try campaign.failure().finding.invariant, "L7")
  }

  func testTheSummaryListsOnlyChecksThatCanApply() throws {
    let silent = try QuirkyCampaign().run().description
    XCTAssertTrue(silent.contains("its state (it has no probe or notes)\n"), silent)
    XCTAssertTrue(silent.contains("not checked: failed writes"), silent)
    let noting = try QuirkyCampaign { _, _, io in
      io.note(.voted(term: 1, candidate: io.id, isPreVote: false))
      return nil
    }.run().description
    XCTAssertTrue(noting.contains("not checked: logs, durability, reads, exactlyOnce,"), noting)
  }
}
