import ConsensusTesting
import XCTest

/// A scripted fault counts only if it takes effect, and is otherwise reported as not checked.
final class ScriptedFaultTests: XCTestCase {
  private static let second: FaultStart = .at(.zero + .seconds(1))
  private static let follower: FaultTarget = .nodes([NodeID(1)])

  /// Faults with the ID 1 that find no target in a cluster of `Copier`s.
  private static let misses: [Fault] = [
    Fault(id: 1, .cut, .leader, at: .at(.zero)),
    Fault(id: 1, .cut, follower, at: .at(.zero + .seconds(11))),
    Fault(id: 1, .cut, follower, at: .at(.zero + .seconds(10))),
    Fault(id: 1, .cut, follower, at: .when(.snapshotSending)),
    Fault(id: 1, .cut, follower, at: second, for: .zero),
    Fault(id: 1, .cut, .groups([[NodeID(0), NodeID(1), NodeID(2)]]), at: second),
    Fault(id: 1, .pause, .trigger, at: second),
    Fault(id: 1, .delay, .all, at: second), Fault(id: 1, .clockDrift, .all, at: second),
    Fault(id: 1, .restart, follower, at: second),
    Fault(id: 1, .filter, .all, at: second, words: ["misspelled"]),
    Fault(id: 1, .upgrade, .all, at: second, words: ["unknown"]),
    Fault(id: 1, .cut, follower, at: second).waiting(for: "nowhere"),
    .crashAtStep(id: 1, follower, .before(.sync), armedAt: second),
  ]

  private func run(_ faults: [Fault]) throws -> SimulationSummary {
    try simulate(Copier.self, options: .init(), runs: 2) {
      ($0.members, $0.fixtures, $0.load.operations) = (3...3, .none, 8)
      $0.source = EditedSource { $0.faults = FaultPlan(faults) }
    }
  }

  func testATestWhoseFaultsAllMissFails() {
    for fault in Self.misses {
      XCTAssertThrowsError(try run([fault]), "\(fault)") { error in
        assertMentions(error, "not checked: the scripted fault '\(fault)'")
        XCTAssertEqual((error as? UntestedSubject)?.summary.counts.faultsBegun, 0, "\(fault)")
      }
    }
  }

  func testAFaultThatMissesBesideOneThatHitsIsNamed() throws {
    let hits: [Fault] = [
      Fault(id: 2, .cut, Self.follower, at: Self.second),
      Fault(id: 2, .filter, .all, at: Self.second, words: ["message"]),
      .crash(id: 2, Self.follower, at: Self.second),
    ]
    for hit in hits {
      let summary = try run([Self.misses[0], hit])
      XCTAssertEqual(summary.counts.faultsBegun, 2, "\(hit)")
      assertSummary(summary, mentions: "fault '\(Self.misses[0])', which took effect in no trial")
    }
  }

  func testDrawnFaultsAreNotScripted() throws {
    let summary = try simulate(Copier.self, options: .init(), runs: 10) {
      ($0.faultKinds, $0.fixtures, $0.source) = ([.cut, .pause], .none, EditedSource())
    }
    XCTAssertFalse(summary.description.contains("scripted"), "\(summary)")
  }
}
