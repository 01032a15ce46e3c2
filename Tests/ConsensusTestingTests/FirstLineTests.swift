import XCTest

@testable import ConsensusTesting

/// The first line of a report says in plain words what is wrong.
final class FirstLineTests: XCTestCase {
  private typealias Call = ClientOperation<ClientCommand, ClientReply>

  private func line(_ history: [Call], line: UInt = #line) throws -> String {
    let check = checkLinearizable(history, model: KeyedRegisters())
    return Judge.explainViolation(try XCTUnwrap(check.verdict.violation, line: line), history)
  }

  private func put(_ value: Int64, _ span: ClosedRange<Int64>) -> Call {
    Call(
      client: 0, .put(key: 1, value: value), calledAt: span.lowerBound,
      .returned(.done, at: span.upperBound))
  }

  private func get(_ value: Int64?, _ span: ClosedRange<Int64>) -> Call {
    Call(
      client: 2, .get(key: 1), calledAt: span.lowerBound,
      .returned(.value(value), at: span.upperBound))
  }

  func testImpossibleResponsesAreExplainedInOneSentence() throws {
    XCTAssertEqual(
      try line([put(7, 0...1), get(nil, 2...3)]),
      "client 2 read no value from k1, although a write of 7 had completed before the read began")
    XCTAssertEqual(
      try line([put(7, 0...1), put(8, 2...3), get(7, 4...5)]),
      "client 2 read 7 from k1, although a write of 8 had completed before the read began")
    XCTAssertEqual(
      try line([put(7, 0...1), get(9, 2...3)]),
      "client 2 read 9 from k1, but no client wrote that value"
    )
    XCTAssertEqual(
      try line([get(7, 0...1), put(7, 2...3)]),
      "client 2 read 7 from k1, which no valid order of the operations explains")
    let swap = Call(
      client: 3, .compareAndSwap(key: 1, expected: 5, value: 6), calledAt: 2,
      .returned(.swapped(true), at: 3))
    XCTAssertEqual(
      try line([put(7, 0...1), swap]),
      "client 3 got 'swapped' for 'cas k1 5 to 6', which no valid order of the operations explains")
  }

  /// A nondeterministic node: it sends a value that persists between runs.
  struct Nondeterministic: SimulatedNode {
    struct Options: Sendable {}
    struct Payload: SimPayload {
      var number: UInt64
      var kindName: String { "hello" }
      func combine(into digest: inout RunDigest) { digest.combine(number) }
    }

    nonisolated(unsafe) static var count: UInt64 = 0

    init(
      id: NodeID, peers: [NodeID], options: Options, image: DurableImage,
      io: inout NodeIO<Payload>
    ) {
      unsafe Self.count += 1
      for peer in peers { io.send(Payload(number: unsafe Self.count), to: peer) }
    }

    mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
      if case .client(let request) = event { io.reply(.refused, to: request.id) }
    }
  }

  func testAMessageThatDiffersFromRunToRunIsNamed() {
    XCTAssertThrowsError(
      try simulate(Nondeterministic.self, options: .init(), runs: 1) {
        $0.fixtures = .none
        $0.faultKinds = []
        $0.checks = .deterministic
      }
    ) {
      XCTAssertTrue("\($0)".contains("in the content of hello from n"), "\($0)")
    }
  }

  func testAWriteThatWasRefusedIsNamed() throws {
    let history = [get(9, 2...3)]
    let violation = checkLinearizable(history, model: KeyedRegisters()).verdict.violation
    var refused = OperationRecord(
      id: RequestID(process: 0, sequence: 0), client: 0, command: .put(key: 1, value: 9),
      calledAt: .zero)
    refused.ending = .refused(at: .zero)
    XCTAssertEqual(
      Judge.explainViolation(try XCTUnwrap(violation), history, records: [refused]),
      "client 2 read 9 from k1, although 'put k1 9' from client 0 was rejected")
  }
}
