import ConsensusTesting
import FedsimTestSupport
import Foundation
import XCTest

/// A subject that traps, rejects small groups or never finishes still produces a report.
final class TrapTests: XCTestCase {
  /// Answers from one node's memory until something goes wrong.
  struct Fragile: SimulatedNode {
    struct Options: Sendable {
      var trapsAtIndex = false
      var needsThree = false
      var talksToItself = false
    }

    struct Payload: SimPayload {
      var kindName: String { "hello" }
      func combine(into digest: inout RunDigest) {}
    }

    let options: Options
    var values: [Int: Int64] = [:]
    var writes = 0

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage,
      io: inout NodeIO<Payload>
    ) {
      precondition(!options.needsThree || io.members.count >= 3, "too few")
      self.options = options
      if options.talksToItself { io.send(Payload(), to: id) }
    }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      guard case .client(let request) = event else {
        if case .message = event { io.send(Payload(), to: io.id) }
        return
      }
      guard io.id.index == 0 else { return io.reply(.notLeader(hint: NodeID(0)), to: request.id) }
      switch request.command {
      case .get(let key): io.reply(.value(values[key]), to: request.id)
      case .put(let key, let value):
        writes += 1
        let list = [Int](repeating: 0, count: 6)
        if options.trapsAtIndex { values[key] = value + Int64(list[writes]) }
        // Forgets every sixth write.
        if !options.needsThree || writes % 6 > 0 { values[key] = value }
        io.reply(.done, to: request.id)
      default: io.reply(.unsupported, to: request.id)
      }
    }
  }

  private func error(
    _ options: Fragile.Options, runs: Int = 10,
    _ configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws -> any Error {
    var found: (any Error)?
    XCTAssertThrowsError(
      try simulate(Fragile.self, options: options, runs: runs) {
        $0.fixtures = .none
        $0.faultKinds = [.delay]
        $0.load = ClientLoad(operations: 12, swapWeight: 0)
        $0.systemClockPause = nil
        configure(&$0)
      }
    ) { found = $0 }
    return try XCTUnwrap(found)
  }

  #if os(Linux)
    func testATrapIsACounterexampleWithATrace() throws {
      let error = try error(.init(trapsAtIndex: true)) { $0.shrinkLimit = 60 }
      let example = try XCTUnwrap(error as? Counterexample, "\(error)")
      XCTAssertEqual(example.finding.signature, "crash/Trap/client")
      XCTAssertEqual(example.finding.nodes, [NodeID(0)])
      XCTAssertNotNil(example.shrunk)
      XCTAssertLessThanOrEqual(example.trial.clients.reduce(0) { $0 + $1.operations.count }, 8)
      XCTAssertTrue(
        example.finding.message.hasPrefix("n1 trapped on the client request put"), "\(example)")
      XCTAssertTrue(example.description.contains("FEDSIM_TRAPS=0"), "\(example)")
      // The caller is a helper and not a test, so the report names its file.
      XCTAssertTrue(example.description.contains("--filter TrapTests"), "\(example)")
      XCTAssertGreaterThan(example.result.trace.count, 10)
    }

    /// This is a long test, because a sandbox may deny every way to redirect one thread's output.
    func testTheReportOfATrapQuotesTheRuntime() throws {
      try LongRun.require()
      let error = try error(.init(trapsAtIndex: true)) { $0.shrinkLimit = 0 }
      let example = try XCTUnwrap(error as? Counterexample, "\(error)")
      XCTAssertTrue(example.finding.message.contains("Index out of range"), "\(example)")
    }
  #endif

  func testShrinkingRespectsTheConfiguredMemberCount() throws {
    let error = try error(.init(needsThree: true)) { $0.shrinkLimit = 100 }
    let example = try XCTUnwrap(error as? Counterexample, "\(error)")
    XCTAssertEqual(example.finding.invariant, "Linearizability", "\(example)")
    XCTAssertEqual(example.trial.members, 3)
  }

  func testACampaignOfEndlessRunsStopsAndNamesTheirFrequentEvents() throws {
    let error = try error(.init(talksToItself: true), runs: 50) { $0.eventLimit = 2_000 }
    let undecided = try XCTUnwrap(error as? UndecidedRuns, "\(error)")
    XCTAssertEqual(undecided.runs.count, 3)
    XCTAssertTrue("\(undecided)".contains("receives hello"), "\(undecided)")
  }
}
