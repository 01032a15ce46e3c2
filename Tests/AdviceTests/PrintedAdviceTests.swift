import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// The changes that `--advise` prints.
final class PrintedAdviceTests: XCTestCase {
  private let sites: TwoSites = TwoSites()

  override func setUpWithError() throws { try LongRun.require() }

  private func advice(for text: String) throws -> String {
    let arguments = ["run", "-", "--seeds", "1", "--advise"]
    return String(
      decoding: try Programs.fastest().output(of: arguments, input: text), as: UTF8.self)
  }

  func testAdviceCoversCapacityAndEachHarmThatHasNotEnded() throws {
    let expected = [
      (sites.cappedAutoscaler, ["maxReplicas="]), (sites.fullNodes, ["nodeStart=", "maxPods="]),
      (sites.lostArgoPod, ["gitops.perCluster=true"]),
      (
        sites.cappedAutoscaler.replacing("podsPerNode: 0", with: "podsPerNode: 0, maxPods: 1")
          .replacing("duration: 90s", with: "duration: 150s"), ["maxReplicas=", "maxPods="]
      ),
    ]
    for (text, keys) in LongRun.sample(expected, every: 2) {
      let screen = try advice(for: text)
      XCTAssertTrue(keys.allSatisfy(screen.contains), screen)
    }
  }

  /// Followers that wait longer than a stall lasts elect nobody, and so nobody serves meanwhile.
  func testATimeoutThatEndsTheElectionsIsListedWithItsLongerDowntime() throws {
    let yaml = """
      duration: 100s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc }]
      load: [{ from: dc, members: roundRobin, arrivals: { poisson: 20/s } }]
      faults: [{ at: 10s, every: 20s, times: 4, for: 6s, kind: pause, target: leader }]
      """
    let text = try advice(for: yaml).replacing(/\s+/, with: " ")
    XCTAssert(text.contains("The leader of etcd changes 4 times"), text)
    let trade = try XCTUnwrap(text.firstMatch(of: /ends? the leader changes.*/), text).output
    XCTAssert(trade.contains("electionTimeout=10s") && !trade.contains("electionTimeout=4s"), text)
    XCTAssert(trade.contains("The API downtime rises"), text)

    let crash = yaml.replacing(/every.*pause/, with: "kind: crash")
    XCTAssertFalse(try advice(for: crash).contains("the leader changes"))
  }

  /// Half of the calls are remote, so their median is local in some seeds and remote in others.
  func testAdviceNamesTheSettingOfThePresetsSystem() throws {
    let names = ["clustermesh": "service.cilium.io/affinity", "istio": "localityLbSetting"]
    for (preset, name) in names {
      let yaml = """
        duration: 10s
        regions: [eu-west-1, us-east-1]
        groups: [{ name: local, perRegion: 1 }]
        federation: { preset: \(preset) }
        services: [{ name: shop, endpoints: { eu-west-1: 2, us-east-1: 2 } }]
        load: { from: eu-west-1, operation: call, arrivals: { poisson: 20/s } }
        """
      let text = try advice(for: yaml)
      XCTAssert(text.contains(name) && text.contains("endpointChoice=local"), text)
    }
  }

  func testAdviceScalesBothTimersAndMovesALeaderBeforeItsRemoval() throws {
    let yaml = """
      duration: 40s
      regions: [dc]
      groups: [{ name: etcd, members: { dc: 3 }, leader: dc-a, heartbeat: 500ms,
        electionTimeout: 5s }]
      load: [{ from: dc, member: dc-b, arrivals: { poisson: 20/s } }]
      steps: [{ at: 20s, do: removeMember, target: leader }]
      """
    let text = try advice(for: yaml).replacing(/[\s\\]+/, with: " ")
    XCTAssertTrue(text.contains("move-leader") && text.contains("groups.heartbeat="), text)
    XCTAssertFalse(text.contains("Nothing clearly"), text)
  }
}
