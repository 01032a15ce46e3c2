import ConsensusTesting
import XCTest

final class GreedyLinearizerTests: XCTestCase {
  func testItAcceptsMostLinearizableHistoriesAndNoOthers() {
    var (explained, linearizable) = (0, 0)
    for seed in 0..<2_000 as Range<UInt64> {
      var draws = Draws(seed: seed, .operations, 0)
      let history = (0..<6).map { call(of: $0, &draws) }
      let isSound = checkLinearizable(history, model: KeyedRegisters()).isSound
      if isSound { linearizable += 1 }
      guard GreedyLinearizer.findsLinearization(history, budget: 1_000) else { continue }
      explained += 1
      XCTAssertTrue(isSound, "seed \(seed)")
    }
    XCTAssertTrue(200..<1_800 ~= linearizable, "\(linearizable)")
    XCTAssertGreaterThan(explained, linearizable * 9 / 10)
  }

  private func call(of client: Int, _ draws: inout Draws) -> GreedyLinearizer.Call {
    let (key, value, start) = (Int(draws.below(2)), Int64(draws.below(2)), Int64(draws.below(8)))
    let seen = [nil, 0, 1 as Int64?][Int(draws.below(3))]
    let calls: [(ClientCommand, ClientReply)] = [
      (.get(key: key), .value(seen)), (.put(key: key, value: value), .done),
      (.compareAndSwap(key: key, expected: seen, value: value), .swapped(draws.below(2) == 0)),
    ]
    let (command, reply) = calls[Int(draws.below(3))]
    let end = start + Int64(draws.below(4))
    return ClientOperation(
      client: client, command, calledAt: start,
      draws.below(5) == 0 ? .unknown : .returned(reply, at: end))
  }
}
