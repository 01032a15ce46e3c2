import FedsimResults
import FedsimTestSupport
import XCTest

/// `etcdctl make-mirror` beside its source and beside its destination.
final class MakeMirrorTests: XCTestCase {
  private func run(
    _ keys: String, roundTrip: Int = 70, rate: Int = 2, cut: Int = 0, compacts: Bool = false,
    moreLoad: String = ""
  ) throws -> Outcome {
    try simulate(
      yaml: """
        duration: 90s
        warmup: 4s
        regions: [{ name: a, zones: 1 }, { name: b, zones: 1, rtt: { a: \(roundTrip)ms } }]
        network: { jitter: none }
        groups: [{ name: l, perRegion: 1, disk: 0s, heartbeat: 400ms, electionTimeout: 2s,
          compactEvery: \(compacts ? "3s" : "never") }]
        federation: { preset: make-mirror, \(keys) }
        load: [{ name: puts, from: a, arrivals: { fixed: \(rate)/s }, during: [5s, 25s],
          keys: { count: 10, choice: sequential, exist: true } }\(moreLoad)]
        faults: [\(cut > 0 ? "{ at: 10s, for: \(cut)s, kind: partition, isolate: b }" : "")]
        """)
  }

  private func exits(_ outcome: Outcome) -> Int64 { outcome.sum(.agentExits, [.region: "b"]) }

  func testBesideTheSourceItCopiesOneRevisionPerRoundTrip() throws {
    try LongRun.require()
    for roundTrip in [100, 160] {
      let source = try run("mirrorBeside: source", roundTrip: roundTrip, rate: 20)
      XCTAssertEqual(source.seconds(.syncLag), 0.4 * Double(roundTrip) - 20, accuracy: 1)
      XCTAssertGreaterThan(source.sum(.lagShare, [.kind: "writeRoundTrips"]), 900_000)
      let destination = try run("mirrorBeside: destination", roundTrip: roundTrip, rate: 20)
      XCTAssertEqual(destination.seconds(.syncLag), Double(roundTrip) / 2_000, accuracy: 0.005)
    }
  }

  func testWhichCutsEndIt() throws {
    try LongRun.require()
    for (place, cut, compacts, ends) in [
      ("source", 3, true, false), ("source", 10, false, true), ("destination", 3, true, false),
      ("destination", 40, false, false), ("destination", 10, true, true),
    ] {
      let outcome = try run("mirrorBeside: \(place)", cut: cut, compacts: compacts)
      XCTAssertEqual(exits(outcome), ends ? 1 : 0, "\(place), \(cut) s")
      XCTAssertEqual(outcome.sum(.changesLost) > 0, ends, "\(place), \(cut) s")
    }
  }

  func testARestartRepairsValuesAndLeavesDeletedKeys() throws {
    let deletions = """
      , { name: deletes, from: a, operation: delete, namespace: old, arrivals: { every: 1s },
          during: [11s, 14.5s], keys: { count: 3, choice: sequential, exist: true } }
      """
    for place in ["source", "destination"] {
      let outcome = try run(
        "mirrorBeside: \(place), restartAfter: 5s", cut: 20, compacts: true, moreLoad: deletions)
      XCTAssertEqual(exits(outcome), 1, place)
      XCTAssertEqual(outcome.sum(.federationUnseen), 3, place)
      XCTAssertEqual(outcome.sum(.changesLost), 3, place)
    }
  }
}
