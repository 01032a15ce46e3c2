import FedsimTestSupport
import Foundation
import XCTest

@testable import ConsensusTesting

/// A user's invariants over all nodes, and what the reports of a protocol other than Raft show.
final class ClusterInvariantTests: XCTestCase {
  private var agreement: ClusterInvariant<Paxos> {
    .always("agreement", showing: \.decided) { nodes in
      nodes.allPairs { a, b in a.decided.allSatisfy { b.decided[$0] ?? $1 == $1 } }
    }
  }

  private func failure(
    _ options: Paxos.Options, runs: Int = 20, function: String = #function,
    _ configure: (inout SimulationConfiguration) -> Void = { _ in }
  ) throws -> Counterexample {
    var found: (any Error)?
    XCTAssertThrowsError(
      try simulate(
        Paxos.self, options: options, runs: runs, invariants: [agreement], function: function
      ) {
        $0.load = ClientLoad(keys: 40, putWeight: 0)
        ($0.load.writesOnce, $0.fixtures, $0.systemClockPause) = (true, .none, nil)
        configure(&$0)
      }
    ) { found = $0 }
    return try XCTUnwrap(found as? Counterexample, "\(found as Any)")
  }

  func testAFailureShrinksIsDrawnInFullAndReplays() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let options = Paxos.Options(adoptsAnyValue: true)
    let example = try failure(options) { $0.fixtures = .folder(folder.path) }
    XCTAssertEqual(example.finding.signature, "safety/Invariant/agreement")
    XCTAssertLessThanOrEqual(example.trial.clients.flatMap(\.operations).count, 3)
    for part in ["\"agreement\" does not hold", "\nn1: [", "prepare key=", "promise key="] {
      assertMentions(example, part)
    }
    XCTAssertFalse(example.description.contains("omitted"), "\(example)")
    XCTAssertNil(example.tracePath)
    let fixture = try XCTUnwrap(example.fixture)
    XCTAssertThrowsError(
      try replay(Paxos.self, options: options, fixture: fixture, invariants: [agreement]) {
        $0.systemClockPause = nil
      }
    ) { XCTAssertEqual(($0 as? Counterexample)?.result.digest, example.result.digest) }
    try replay(Paxos.self, options: .init(), fixture: fixture, invariants: [agreement])
  }

  /// The two decisions on key 0 are hundreds of messages apart.
  func testALongTrialKeepsTheStepsOfBothDecisionsAndNamesItsTrace() throws {
    try LongRun.require()
    struct Source: TrialSource {
      func trial(seed: UInt64, _ configuration: SimulationConfiguration) -> Trial {
        func swap(_ key: Int, _ value: Int64, at time: Int64) -> PlannedOperation {
          .init(.compareAndSwap(key: key, expected: nil, value: value), .at(.zero + .seconds(time)))
        }
        let first = (0..<40).map { swap($0, 100 + Int64($0), at: 1) }
        return Trial(
          seed: seed,
          clients: [
            ClientScript(id: 0, operations: first),
            ClientScript(id: 1, first: NodeID(1), operations: [swap(0, 777, at: 5)]),
          ])
      }
    }
    for hasInvariant in [true, false] {
      var found: Counterexample?
      XCTAssertThrowsError(
        try simulate(
          Paxos.self, options: .init(adoptsAnyValue: true), runs: 1,
          invariants: hasInvariant ? [agreement] : []
        ) {
          ($0.source, $0.fixtures, $0.shrinkLimit, $0.systemClockPause) = (Source(), .none, 0, nil)
        }
      ) { found = $0 as? Counterexample }
      let example = try XCTUnwrap(found)
      let path = try XCTUnwrap(example.tracePath)
      defer { try? FileManager.default.removeItem(atPath: path) }
      for part in ["accept key=0 ballot=64 value=100", "value=777", "steps omitted", path] {
        assertMentions(example, part)
      }
      let lines = try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n")
      XCTAssertGreaterThanOrEqual(lines.count, example.result.trace.count)
    }
  }

  func testAMemoryStartsAnewInEachTrial() throws {
    let timeAdvances = ClusterInvariant<Paxos>.always("time", remembering: SimTime.zero) {
      nodes, last in
      defer { last = nodes.now }
      return nodes.now >= last
    }
    let fewSteps = ClusterInvariant<Paxos>.always("few steps", remembering: 0) { _, steps in
      steps += 1
      return steps < 20
    }
    func run(_ invariant: ClusterInvariant<Paxos>) throws {
      try simulate(Paxos.self, options: .init(), runs: 3, invariants: [invariant]) {
        $0.load = ClientLoad(putWeight: 0)
        ($0.load.writesOnce, $0.fixtures, $0.shrinkLimit) = (true, .none, 0)
        $0.systemClockPause = nil
      }
    }
    try run(timeAdvances)
    XCTAssertThrowsError(try run(fewSteps)) {
      XCTAssertEqual(($0 as? Counterexample)?.finding.site, "few steps")
    }
  }

  func testNoNodeIsSeenInTheMiddleOfABlockingSync() throws {
    typealias Raft = BlockingStorageAdapter<SmallRaft>
    let probes = ClusterInvariant<Raft>.always("probes") { $0.allSatisfy { $0.probe != nil } }
    try simulate(Raft.self, options: .init(), runs: 1, invariants: [probes]) { $0.fixtures = .none }
  }

  func testMessagesAreNamedAfterTheirEnumCase() {
    indirect enum Message: SimPayload, CustomStringConvertible {
      case ping, pong
      case vote(term: Int, granted: Bool)
      case forward(Message)

      var description: String { self.isPing ? "ping" : kindName }
      private var isPing: Bool { if case .ping = self { true } else { false } }
      func combine(into digest: inout RunDigest) {}
    }
    struct Envelope: SimPayload {
      var term: Int?
      var body: Message
      func combine(into digest: inout RunDigest) {}
    }
    let messages: [Message] = [.ping, .vote(term: 1, granted: true), .forward(.ping), .pong]
    XCTAssertEqual(messages.map(\.kindName), ["ping", "vote", "forward", "message"])
    XCTAssertEqual(Envelope(term: 1, body: messages[1]).kindName, "vote")
    XCTAssertEqual(Quirky.Payload().kindName, "message")
  }
}
