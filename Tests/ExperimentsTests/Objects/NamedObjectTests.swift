import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

/// What the steps `put`, `get` and `delete` do in particular designs.
final class NamedObjectTests: XCTestCase {
  private func run(_ keys: String, steps: [String], members: String = "perRegion: 1") throws
    -> SeedResult
  {
    let text = """
      duration: 20s
      regions: [us-east-1, us-west-2, eu-west-1]
      groups: [{ name: local, \(members) }]
      \(keys)
      steps: [\(steps.map { "{ \($0) }" }.joined(separator: ", "))]
      """
    let run = try simulate(yaml: text).runs[0]
    XCTAssertEqual(run.violations, [])
    return run
  }

  func testASecretReachesOnlyTheClustersThatARuleNames() throws {
    let result = try run(
      "federation: { strategy: peerWatch, share: [{ resource: Secret, with: [us-west-2] }] }",
      steps: [
        "at: 4s, do: put, object: Secret/db, from: us-east-1",
        "at: 6s, do: get, object: Secret/db, from: us-west-2",
        "at: 6s, do: get, object: Secret/db, from: eu-west-1",
      ])
    let reads = result.objects[0].requests.dropFirst()
    XCTAssertEqual(reads.map(\.answer), ["v1", "absent"])
    XCTAssertEqual(reads.map(\.condition), [.current, .notShared])
    XCTAssertEqual(
      result.objects[0].strips.map(\.periods.last?.condition), [.current, .current, .notShared])
  }

  func testWritesGoToTheHubFromEverywhereAndAStepCanWaitForOne() throws {
    let result = try run(
      "federation: { strategy: hubPull, hub: us-east-1 }",
      steps: [
        "id: write, at: 4s, do: put, object: x, from: eu-west-1",
        "when: { afterStep: write }, do: get, object: x, from: us-east-1",
        "at: 9s, do: delete, object: x, from: us-west-2",
      ])
    let requests = result.objects[0].requests
    XCTAssertEqual(Set(requests.map(\.place)).count, 1)
    XCTAssertEqual(requests[1].sent, requests[0].ended)
    XCTAssertEqual(requests[1].answer, "v1")
    for strip in result.objects[0].strips {
      XCTAssertTrue(strip.periods.contains { $0.value == "v1" }, strip.place)
      XCTAssertNil(strip.periods.last?.value, strip.place)
    }
  }

  func testDeletingAnObjectThatAClusterDoesNotShowDefeatsNoWrite() throws {
    let result = try run(
      """
      federation: { strategy: peerWatch, conflicts: lastWriter }
      faults: [{ at: 4s, for: 3s, kind: partition, isolate: eu-west-1 }]
      """,
      steps: [
        "at: 5s, do: put, object: x, from: us-east-1",
        "at: 6s, do: delete, object: x, from: eu-west-1",
      ])
    XCTAssertEqual(result.objects[0].strips.map(\.periods.last?.value), ["v1", "v1", "v1"])
  }

  func testAnUpdateFromAClockThatIsAheadIsShownOnceTheOtherClocksAllowIt() throws {
    let result = try run(
      "federation: { strategy: peerWatch, conflicts: lastWriter, clocksAhead: { us-east-1: 2s } }",
      steps: ["at: 5s, do: put, object: x, from: us-east-1"])
    let ends = result.objects[0].strips.compactMap(\.periods.last)
    XCTAssertEqual(ends.map(\.value), ["v1", "v1", "v1"])
    // The others tolerate a timestamp that is 500 ms ahead.
    XCTAssertEqual(ends.map { $0.start / 500_000_000 }, [10, 13, 13])
  }

  func testARequestIsNotRepeatedAndCountsInNoMetricOfALoad() throws {
    let result = try run(
      "faults: [{ at: 5s, for: 10s, kind: partition, isolate: eu-west-1 }]",
      steps: [
        "at: 4s, do: put, object: x, from: us-east-1",
        "at: 6s, do: get, object: x, from: eu-west-1, timeout: 13s",
      ], members: "members: { us-east-1: 1, us-west-2: 1, eu-west-1: 1 }, leader: us-east-1")
    let read = result.objects[0].requests[1]
    XCTAssertNil(read.answer, "a second attempt would have been answered after the partition")
    XCTAssertEqual(read.condition, .noQuorum)
    XCTAssertTrue(result.records(of: .operationsOffered).isEmpty)
    XCTAssertTrue(result.records(of: .stepsFailed).isEmpty)
  }

  func testAResponseThatIsMerelyLateIsNotBlamedOnAPartition() throws {
    let result = try run(
      "",
      steps: [
        "at: 4s, do: put, object: x, from: us-east-1",
        "at: 6s, do: get, object: x, from: eu-west-1, timeout: 50ms",
      ], members: "members: { us-east-1: 3 }")
    let read = result.objects[0].requests[1]
    XCTAssertEqual(read.error, "context deadline exceeded")
    XCTAssertEqual(read.condition, .current)
    XCTAssertNil(read.value)
  }

  func testOfManyClustersTheOwnerTheFirstATypicalOneAndTheLastAreKept() throws {
    let result = try run(
      "federation: { strategy: peerWatch }",
      steps: ["at: 4s, do: put, object: x, from: us-east-1"], members: "perRegion: 1, clusters: 4")
    let history = result.objects[0]
    XCTAssertEqual(history.placeCount, 12)
    let arrivals = ["owner", "first", "typical", "last"].compactMap { role in
      history.strips.first { $0.role == role }?.periods.last?.start
    }
    XCTAssertEqual(history.strips.count, 4)
    XCTAssertEqual(arrivals, Set(arrivals).sorted())
    XCTAssertEqual(arrivals.count, 4)
  }

  func testInKubernetesClustersTheStepsAddressEtcd() throws {
    try LongRun.require()
    let text = """
      duration: 40s
      kubernetes:
        - { name: us, controlPlane: us-east-1, nodes: 2 }
        - { name: eu, controlPlane: eu-west-1, nodes: 2 }
      federation: { strategy: peerWatch }
      steps:
        - { at: 20s, do: put, object: Deployment/web, from: us }
        - { at: 25s, do: get, object: Deployment/web, from: eu }
      """
    let (with, without) = try (simulate(yaml: text), simulate(yaml: text, ["steps=[]"]))
    XCTAssertEqual(with.runs[0].violations, [])
    XCTAssertEqual(with.runs[0].objects[0].requests[1].answer, "v1")
    XCTAssertEqual(
      with.value(.podsTotal, .value).present, without.value(.podsTotal, .value).present)
  }
}
