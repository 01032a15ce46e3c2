import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel
import XCTest

/// The overrides that change the size of a cluster, or the distance of one site.
final class LayoutOverrideTests: XCTestCase {
  private func sites(_ members: String, leader: String = "dc1") -> String {
    """
    duration: 1m
    regions: [dc1, dc2, witness]
    links:
      - { between: [dc1, dc2], rtt: 4ms }
      - { from: dc1, to: witness, oneWay: 7ms, loss: 1% }
      - { from: witness, to: dc1, oneWay: 9ms }
      - { between: [witness, dc2], rtt: 16ms }
    groups: [{ name: etcd, members: \(members), leader: \(leader) }]
    load: { from: dc1, arrivals: { poisson: 5/s }, members: roundRobin }
    """
  }

  private func plan(_ text: String, _ overrides: String...) throws -> Plan {
    let result = read(text, name: "test.yaml", set: overrides)
    return try XCTUnwrap(result.plan, Diagnostic.render(result.diagnostics, of: "test.yaml"))
  }

  private func sizes(_ plan: Plan, group: Int = 0) -> [Int] {
    plan.regions.indices.map { region in plan.groups[group].members.count { $0.region == region } }
  }

  private func complaint(_ text: String, _ override: String) -> String {
    let result = read(text, name: "test.yaml", set: [override])
    XCTAssertNil(result.plan, override)
    return Diagnostic.render(result.diagnostics, of: "test.yaml")
  }

  func testANumberOfMembersIsSpreadEvenlyOverTheRegionsOfTheGroup() throws {
    let forms = [
      "{ witness: 1, dc1: 2, dc2: 2 }", "[witness, dc1, dc2, dc1, dc2]", "[dc1, dc2, witness]",
    ]
    let expected = [1: [1, 0, 0], 3: [1, 1, 1], 4: [2, 1, 1], 5: [2, 2, 1], 7: [3, 2, 2]]
    for members in forms {
      for (count, spread) in expected {
        for path in ["groups.members", "members", "groups.etcd.members", "groups.*.members"] {
          XCTAssertEqual(sizes(try plan(sites(members), "\(path)=\(count)")), spread, members)
        }
      }
    }
    XCTAssertEqual(sizes(try plan(sites("{ dc1: 1, dc2: 2 }"), "members=5")), [2, 3, 0])
    XCTAssertEqual(sizes(try plan(sites(forms[2], leader: "dc2"), "members=1")), [0, 1, 0])
  }

  func testMembersKeepTheirOwnSettings() throws {
    let members = "[dc1, dc2, { region: witness, electionTimeout: 5s }]"
    let written = "[dc1, dc1, dc2, dc2, { region: witness, electionTimeout: 5s }]"
    XCTAssertEqual(try plan(sites(members), "members=5").groups, try plan(sites(written)).groups)
  }

  func testAControlPlaneTakesANumberToo() throws {
    let text = "kubernetes: { controlPlane: { us-east-1: 2, us-east-2: 1 }, nodes: 3 }"
    XCTAssertEqual(sizes(try plan(text, "controlPlane=5")), [3, 2])
    let single = "kubernetes: { controlPlane: us-east-1, nodes: 3 }"
    XCTAssertEqual(sizes(try plan(single, "kubernetes.controlPlane=5")), [5])
  }

  func testASizeThatCannotBeSpreadIsRefused() {
    for count in ["0", "52", "2.5", "-3", "1000000000000"] {
      XCTAssert(complaint(sites("[dc1]"), "groups.members=\(count)").contains("from 1 to 51"))
    }
    let local = "duration: 1m\nregions: [us-east-1]\ngroups: [{ name: local, perRegion: 3 }]"
    XCTAssert(complaint(local, "groups.members=5").contains("groups.perRegion"))
  }

  func testTheRoundTripOfASiteSetsAllOfItsLinksAndNoOthers() throws {
    let links = try plan(sites("[dc1, dc2, witness]"), "rtt.witness=90ms").links
    for (from, to, milliseconds) in [(0, 1, 2), (0, 2, 45), (1, 2, 45)] as [(Int, Int, Int64)] {
      XCTAssertEqual(links[from * 3 + to].oneWay, .milliseconds(milliseconds))
      XCTAssertEqual(links[to * 3 + from].oneWay, .milliseconds(milliseconds))
    }
    XCTAssertEqual(links[2].lossPartsPerMillion, 10_000)
  }

  func testACloudRegionIsASiteUnderAnyOfItsNames() throws {
    let text = """
      duration: 1m
      regions: [us-east-1, eu-west-1, eu-central-1]
      links: [{ between: ["aws:us-east-1", "aws:eu-central-1"], rtt: 70ms }]
      groups: [{ name: etcd, members: [us-east-1, eu-west-1, eu-central-1] }]
      """
    let measured = try plan(text).links[1].oneWay
    for name in ["eu-central-1", "aws:eu-central-1", "Frankfurt"] {
      let moved = try plan(text, "rtt.\(name)=40ms")
      let links = moved.links
      XCTAssertEqual(moved.regions.map(\.name), try plan(text).regions.map(\.name))
      XCTAssertEqual(
        [1, 2, 5].map { links[$0].oneWay }, [measured] + [20, 20].map { .milliseconds($0) })
    }
  }

  func testAWrongSiteOrPathGetsTheRightOne() {
    let text = sites("[dc1, dc2, witness]")
    XCTAssert(complaint(text, "rtt.witnes=9ms").contains("did you mean \"witness\""))
    for path in ["witness.rtt", "links.witness.rtt"] {
      XCTAssert(complaint(text, "\(path)=9ms").contains("did you mean \"rtt.witness\""), path)
    }
  }
}
