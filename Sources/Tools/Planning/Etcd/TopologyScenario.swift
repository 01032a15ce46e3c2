import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// A scenario that `fedsim plan` generated, but that the scenario reader rejects.
public struct PlanningError: Error, Sendable {
  public let message: String
}

/// The scenario that shows one layout in normal operation and during one outage.
public struct TopologyScenario: Sendable {
  public let topology: Topology
  public let outage: Outage
  @Indirect private(set) var root: JSONNode
  @Indirect public private(set) var plan: Plan
  /// The time at which the outage begins.
  let start: SimDuration
  /// The part of the run, before the outage, from which latency and replication lag are taken.
  let steadyState: ExpectRule.Window

  /// Creates the scenario. Only with `measuresSteadyState` does it run long enough before the
  /// outage to give percentiles.
  init(
    of topology: Topology, losing outage: Outage, for request: PlanningRequest,
    measuresSteadyState: Bool
  ) throws(PlanningError) {
    // Long enough for 600 requests from the smallest region, within 15 to 60 s.
    let steady = min(60, max(15, 600_000 / (request.rates.min() ?? 1)))
    let start = SimDuration.seconds(measuresSteadyState ? Int64(steady) + 7 : 10)
    let steadyState = ExpectRule.Window(
      from: LayoutScenarioWriter.warmup.nanoseconds, to: (start - PlannedOutage.margin).nanoseconds)
    let body = LayoutScenarioWriter(topology: topology, request: request).scenario(
      asking: "Does this layout meet the requirements when \(outage.title) is lost?",
      duration: start + request.outage + .seconds(15), declaringSiteOf: outage)
    let healthy = try topology.plan(of: body)
    let times: JSONNode = ["at": .time(start), "for": .time(request.outage)]
    let rules =
      Self.downtimeExpectations(outage, request)
      + (measuresSteadyState ? Self.steadyStateExpectations(steadyState, healthy, request) : [])
    let root =
      body + [
        "faults": .array(outage.faults(in: healthy).map { times + $0 }), "expect": .array(rules),
        "suppressWarnings": .strings(["W202"]),
      ]
    (self.topology, self.outage, self.start) = (topology, outage, start)
    (self.steadyState, self.root, plan) = (steadyState, root, try topology.plan(of: root))
  }

  private static func downtimeExpectations(_ outage: Outage, _ request: PlanningRequest)
    -> [JSONNode]
  {
    request.users.filter { !request.excusesLostUsers || !outage.destroys($0.site) }.flatMap {
      users in
      ["write", "read"].map { operation -> JSONNode in
        [
          "metric": .string(Metric.unserved.rawValue),
          "where": ["region": .string(users.site.name), "operation": .string(operation)],
          "atMost": .time(request.downtimeLimit),
        ]
      }
    }
  }

  /// Returns the expectations on p99 write latency and replication lag. They exist even if the user
  /// set no limit, because a run records metrics for `window` only if an expectation uses it.
  private static func steadyStateExpectations(
    _ window: ExpectRule.Window, _ plan: Plan, _ request: PlanningRequest
  ) -> [JSONNode] {
    let lag: JSONNode = [
      "metric": .string(Metric.syncLag.rawValue), "stat": "p99", "during": .interval(window),
      "atMost": .time(request.clientTimeout),
    ]
    return request.writeLatencyExpectations(during: window) + (plan.federation == nil ? [] : [lag])
  }
}

extension Topology {
  /// Reads a scenario that was generated for this layout.
  func plan(of root: JSONNode) throws(PlanningError) -> Plan {
    let result = ScenarioReader.read(bytes: Array(root.text(.document).utf8), name: "\(name).json")
    guard let plan = result.plan else {
      let reason =
        result.diagnostics.first { $0.severity == .error }?.message ?? "it is not a scenario"
      throw PlanningError(message: "The layout '\(name)' cannot be simulated: \(reason).")
    }
    return plan
  }
}

extension PlanningRequest {
  /// The longest downtime that still counts as a recovery during the outage.
  public var longestRecovery: SimDuration { outage * 9 / 10 }

  /// The longest downtime in one outage that meets the requirements.
  var downtimeLimit: SimDuration { min(rto ?? outage, longestRecovery) }

  /// Returns an expectation on the p99 write latency of each region with users.
  func writeLatencyExpectations(during window: ExpectRule.Window) -> [JSONNode] {
    users.map { users in
      [
        "metric": .string(Metric.writeLatency.rawValue), "stat": "p99",
        "where": ["region": .string(users.site.name)], "during": .interval(window),
        "atMost": .time(maxWriteP99 ?? clientTimeout),
      ]
    }
  }
}

extension JSONNode {
  static func time(_ duration: SimDuration) -> JSONNode {
    .string(durationText(duration.nanoseconds))
  }

  fileprivate static func interval(_ window: ExpectRule.Window) -> JSONNode {
    .array([window.from, window.to].map { .time(SimDuration(nanoseconds: $0)) })
  }
}
