import FedsimTestSupport
import Foundation
import Synchronization
import XCTest

@testable import ConsensusTesting

/// A node that waits before it serves, in a way that its options choose.
private actor SlowStarter: AsyncSimulatedNode {
  typealias Message = Quirky.Payload
  typealias Options = @Sendable (AsyncNodeIO<Message>) async throws -> Void

  private let waitForStart: Options
  private let io: AsyncNodeIO<Message>
  private var isReady = false

  init(options: @escaping Options, image: DurableImage, io: AsyncNodeIO<Message>) {
    (waitForStart, self.io) = (options, io)
  }

  func run() async throws {
    try await waitForStart(io)
    isReady = true
  }

  func receive(_ message: Message, from node: NodeID) -> Message? { nil }
  func handle(_ request: ClientRequest) -> ClientReply? { isReady ? .value(nil) : .refused }
}

/// Mistakes in adapting code to the simulation are reported as such, and not as protocol bugs.
final class MisleadingFailureTests: XCTestCase {
  private func failure(_ wait: @escaping SlowStarter.Options) throws -> Counterexample {
    var found: (any Error)?
    XCTAssertThrowsError(
      try simulate(AsyncNodeAdapter<SlowStarter>.self, options: wait, runs: 1) {
        ($0.members, $0.clients, $0.faultKinds, $0.fixtures) = (1...1, 1...1, [], .none)
        $0.load = ClientLoad(operations: 1, putWeight: 0, swapWeight: 0)
        ($0.duration, $0.recoveryLimit, $0.shrinkLimit) = (.seconds(1), .seconds(1), 0)
        ($0.systemClockPause, $0.eventTimeLimit) = (.seconds(1), .milliseconds(200))
      }
    ) { found = $0 }
    return try XCTUnwrap(found as? Counterexample, "\(found as Any)")
  }

  /// A slow machine reaches the timeouts without the pause, so either kind of rerun may differ.
  func testTheSystemClockIsReportedInsteadOfAStall() throws {
    let reading = try failure { io in
      let start = Date()
      while Date() < start + 0.9 { try await io.clock.sleep(for: .milliseconds(50)) }
      io.panic("late", "waited in real time")
    }
    let sleeping = try failure { _ in try await Task.sleep(for: .milliseconds(500)) }
    for example in [reading, sleeping] {
      XCTAssertEqual(example.finding.kind, .nondeterminism, "\(example)")
      assertMentions(example.finding.message, "system clock")
    }
  }

  func testARealStallSurvivesThePause() throws {
    let example = try failure { try await $0.clock.sleep(for: .seconds(3_600)) }
    XCTAssertEqual(example.finding.signature, "liveness/L2/client")
  }

  func testSystemRandomnessIsReportedBesideABug() throws {
    var campaign = QuirkyCampaign { _, _, _ in .value(.random(in: 1_000...(.max))) }
    let example = try campaign.failure()
    XCTAssertEqual(example.finding.kind, .nondeterminism)
    assertMentions(example.remarks, "one run failed with client/Linearizability")
    campaign.configuration.checks = .linearizable
    assertMentions(try campaign.failure().remarks, "not deterministic")
  }

  #if os(Linux)
    /// An optimized loop that polls an actor never returns to the executor either. In a debug build
    /// it does, and reaches the limit of jobs, which `AdapterTests` covers.
    func testATaskThatPollsWithoutSuspendingFailsAndNamesItsNode() throws {
      try LongRun.require()
      let example = try failure { io in
        try await io.clock.sleep(for: .milliseconds(1))
        let isSet = Atomic<Bool>(false)
        while !isSet.load(ordering: .relaxed) {}
      }
      XCTAssertEqual(example.finding.nodes, [NodeID(0)])
      assertMentions(example.finding.message, "n1 hung on timer")
      assertMentions(example.finding.message, "must sleep on io.clock")
    }
  #endif
}
