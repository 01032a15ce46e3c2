import FedsimExperiments
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// The strips of a service must agree with where its calls go.
final class DiscoveryStripTests: XCTestCase {
  private static let regions: [String] = ["us-east-1", "us-east-2", "us-west-2"]

  /// Returns a random mesh, and the time for which its callers cache an answer.
  private func mesh(ofKubernetes isFull: Bool, _ draws: inout Draws) -> (text: String, ttl: Int64) {
    let clusters = Self.regions.enumerated().map { index, region in
      isFull
        ? "{ name: c\(index), controlPlane: { \(region): 1 }, nodes: 2, podsPerNode: 0 }"
        : "{ name: c\(index), members: { \(region): 1 } }"
    }
    let ttl = !isFull && draws.oneIn(2) ? draws.int(in: 1...9) : 0
    let victim = draws.int(in: 1...2)
    let fault = draws.pick([
      "regionLoss, region: \(Self.regions[victim])",
      "partition, isolate: \(draws.pick(Self.regions))",
    ])
    let text = """
      duration: 45s
      regions: \(Self.regions)
      \(isFull ? "kubernetes" : "groups"): [\(clusters.joined(separator: ", "))]
      federation:
        preset: \(draws.pick(["clustermesh", "istio", "lighthouse", "linkerd"]))
        endpointChoice: \(draws.pick(EndpointChoice.allCases).rawValue)
        staleEndpoints: \(draws.pick(["keep", "withdraw", "withdraw"]))
        streamDeadAfter: 6s
        \(ttl > 0 ? "nameTTL: \(ttl)s" : "")
      services: [{ name: shop, endpoints: { c1: 2, c2: 1 }\(ttl > 0 ? ", headless: true" : "") }]
      load: [{ from: us-east-1, operation: call, arrivals: { poisson: 5/s }, timeout: 1s
               \(isFull ? ", inCluster: true" : "") }]
      faults: [{ at: 8s, for: \(draws.int(in: 5...25))s, kind: \(fault) }]
      """
    return (text, Int64(ttl))
  }

  /// A call on an open connection chooses no site, so only the call that opens it is checked.
  private func checkCalls(ofKubernetes isFull: Bool, _ draws: inout Draws) throws {
    let (text, ttl) = mesh(ofKubernetes: isFull, &draws)
    let read = ScenarioReader.read(bytes: Array(text.utf8), name: "mesh.yaml")
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics.map(\.message))\n\(text)")
    let run = try TracedRun(plan: plan, seed: draws.below(1_000), tracesSystem: true)
    var calls: [(time: Int64, from: Int, to: Int)] = []
    func record(_ event: RunEvent) -> Bool {
      if case .system(.siteCalled(let site, _, let caller)) = event {
        calls.append((run.engine.now.nanoseconds, caller.number, site))
      }
      return true
    }
    _ = run.run(until: run.engine.end, progress: { true }, consume: record)
    let result = run.finish { _ in }
    XCTAssertGreaterThan(calls.count, 20, text)
    let sampling: Int64 = 250_000_000
    for call in calls where call.time + sampling < result.endTime {
      let earliest = call.time - ttl * 1_000_000_000 - sampling
      let spans = result.services[0].strips[call.from].spans(until: result.endTime)
      let recent = spans.filter { $0.end >= earliest && $0.period.start <= call.time + sampling }
      let isListed = recent.contains { $0.period.value?.contains("c\(call.to)") == true }
      guard isListed else { return XCTFail("\(call) is not in \(recent)\n\(text)") }
    }
  }

  func testEveryCallGoesToAClusterThatItsStripListed() throws {
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 8, long: 200)) {
      try checkCalls(ofKubernetes: false, &$0)
    }
  }

  func testSoDoesEveryCallBetweenKubernetesClusters() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.choose(quick: 1, sample: 2, long: 40)) {
      try checkCalls(ofKubernetes: true, &$0)
    }
  }

  func testAStripThatChangesTooOftenEnds() {
    var strip = ObjectHistory.Strip(place: "a")
    for time in Int64(0)..<100 {
      strip.record(.init(start: time, value: "\(time / 2)", condition: .current), limit: 10)
    }
    XCTAssertEqual(strip.periods.map(\.start), Array(stride(from: 0, to: 20, by: 2)))
    XCTAssertEqual(strip.periods.last?.condition, .notRecorded)
  }
}
