import FedsimResults
import FedsimTestSupport
import XCTest

/// A cluster may never see the versions of an object that came and went during an outage. They have
/// arrived once it reflects the last deletion, and no sooner.
final class RepeatedDeletionTests: XCTestCase {
  private static let designs: [String] = [
    "strategy: broker", "strategy: gossip", "strategy: peerWatch", "strategy: snapshotDiff",
    "strategy: hubPull", "strategy: hubPush", "preset: lighthouse", "preset: clusternet",
  ]

  /// Returns a scenario that cuts off `region` from 4 s to 14 s, with `steps` from 5 s on.
  private func scenario(_ federation: String, cutting region: String, steps: [String]) -> String {
    """
    duration: 5m
    regions: [us-east-1, us-east-2, us-west-2]
    groups: [{ name: local, perRegion: 1, skipIdleHeartbeats: true }]
    federation: { \(federation) }
    faults: [{ at: 4s, for: 10s, kind: partition, isolate: \(region) }]
    steps:
    \(steps.map { "  - { \($0), from: us-west-2 }" }.joined(separator: "\n"))
    """
  }

  /// Returns steps that create and remove `subject` twice in the cut, and create it again later.
  private func steps(_ creation: String, _ removal: String, of subject: String) -> [String] {
    zip([5, 6, 7, 8, 280], [creation, removal, creation, removal, creation]).map {
      "at: \($0)s, do: \($1), \(subject)"
    }
  }

  /// A version that stayed in the ledger would arrive with the last one, after 275 s.
  func testVersionsThatWereSkippedArriveWhenTheOutageEnds() throws {
    try LongRun.require()
    let subjects = [
      steps("put", "delete", of: "object: flags"), steps("export", "withdraw", of: "service: pay"),
    ]
    // After a compaction, a watch cannot resume, and a list has no trace of the object.
    let compacting = ["groups.0.compactEvery=1s", "federation.streamDeadAfter=3s"]
    for design in Self.designs {
      for steps in subjects {
        for region in ["us-west-2", "us-east-2"] {
          for overrides in [[], compacting] {
            let yaml = scenario(design, cutting: region, steps: steps)
            let outcome = try simulate(yaml: yaml, overrides)
            // Gossip's full exchange comes once a minute.
            XCTAssertLessThan(outcome.seconds(.syncLag), 150, "\(overrides)\n\(yaml)")
            XCTAssertEqual(outcome.sum(.changesPending), 0, "\(overrides)\n\(yaml)")
          }
        }
      }
    }
  }

  /// make-mirror keeps the copies that its list omits, but here the destination never had one.
  func testAMirrorThatListsAgainLacksNothingOfAnObjectThatCameAndWent() throws {
    try LongRun.require()
    let steps = Array(steps("put", "delete", of: "object: flags").dropLast())
    let mirror = "preset: make-mirror, restartAfter: 2s, streamDeadAfter: 3s"
    let yaml = scenario(mirror, cutting: "us-west-2", steps: steps)
    let outcome = try simulate(yaml: yaml, ["groups.0.compactEvery=1s", "duration=90s"])
    XCTAssertGreaterThan(outcome.sum(.agentExits), 0)
    XCTAssertEqual(outcome.sum(.changesDelivered), 4)
  }

  func testNoVersionArrivesBeforeTheOwnerIsReachable() throws {
    let steps = Array(steps("put", "delete", of: "object: flags").dropLast())
    for design in LongRun.cases(["strategy: broker", "strategy: peerWatch"]) {
      let yaml = scenario(design, cutting: "us-west-2", steps: steps)
      let outcome = try simulate(yaml: yaml, ["duration=40s"])
      // Four versions go to two clusters. The last is made 6 s before the cut ends.
      XCTAssertEqual(outcome.value(.syncLag, .count).merged, 8, design)
      XCTAssertGreaterThan(outcome.seconds(.syncLag, .min), 5.9, design)
      XCTAssertEqual(outcome.sum(.changesPending), 0, design)
    }
  }

  /// A hub places only its own objects, and a sharing rule restricts only the kinds that it names.
  func testAnExportOfAStepIsFollowedWhereOtherObjectsArePlaced() throws {
    try LongRun.require()
    let designs = [
      "strategy: hubPull", "strategy: hubPush", "preset: clusternet",
      "strategy: peerWatch, share: [{ resource: Secret, with: [us-east-2] }]",
    ]
    let steps = ["at: 2s, do: export", "at: 3s, do: withdraw", "at: 5s, do: export"]
    for design in designs {
      let yaml = scenario(design, cutting: "us-west-2", steps: steps.map { $0 + ", service: pay" })
      XCTAssertGreaterThan(
        try simulate(yaml: yaml, ["duration=60s"]).seconds(.discoveryLag), 8.9, design)
    }
  }

  func testAHubThatOrphansItsObjectsStillRelaysAWithdrawal() throws {
    try LongRun.require()
    let yaml = """
      duration: 30s
      regions: [us-east-1, us-east-2, us-west-2]
      groups: [{ name: local, perRegion: 1 }]
      federation: { preset: clusternet, placement: { deletion: orphan } }
      steps:
        - { at: 3s, do: export, service: pay, from: us-west-2 }
        - { at: 10s, do: resolve, service: pay, from: us-east-2, returns: us-west-2 }
        - { at: 15s, do: withdraw, service: pay, from: us-west-2 }
        - { at: 25s, do: resolve, service: pay, from: us-east-2, returns: absent }
      """
    XCTAssertEqual(Judgement(try simulate(yaml: yaml)).items.map(\.verdict), [.met, .met])
  }
}
