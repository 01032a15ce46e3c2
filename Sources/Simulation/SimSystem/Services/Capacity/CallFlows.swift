import FedsimSimClients

/// The expected rates of calls from the users through their routes to each server, at one moment.
///
/// It is a graph without cycles, in which a flow refers only to flows that were added before it.
struct CallFlows {
  /// A part of a flow that reaches one server of `ServerQueues`.
  struct Target {
    let server: Int
    let share: Double
    /// The calls per second that the server can take; infinite without `podRate`.
    let capacity: Double
    /// The flows into which it sends each call, one after the other; nil if it answers with errors.
    let dependencies: [Int]?

    func scaled(by factor: Double) -> Target {
      Target(server: server, share: share * factor, capacity: capacity, dependencies: dependencies)
    }
  }

  /// The flow in which a proxy repeats the calls that the targets of another flow reject.
  struct Retry {
    let flow: Int
    /// Whether it also repeats the calls that reach no target.
    let includesLostCalls: Bool
  }

  /// A part of a flow that continues as another flow.
  typealias Branch = (flow: Int, share: Double)

  /// Calls that are routed alike. Its shares add up to at most 1, and the remaining calls fail.
  private struct Flow {
    let targets: [Target]
    let branches: [Branch]
    let retry: Retry?

    /// Returns the flow of the retries and its share of the calls; nil if there are no retries.
    func retries(admitting admitted: [Double]) -> Branch? {
      guard let retry else { return nil }
      let reached = retry.includesLostCalls ? 1 : targets.reduce(0) { $0 + $1.share }
      return (retry.flow, max(0, targets.reduce(reached) { $0 - $1.share * admitted[$1.server] }))
    }
  }

  private struct Source {
    let flow: Int
    let rate: Double
    let retries: Int
  }

  /// Rejected calls are retried and spare the dependencies, which changes what is rejected. These
  /// are the limits of the iteration that finds the balance.
  private static let mostRounds: Int = 50
  private static let tolerance: Double = 1e-4

  private var flows: [Flow] = []
  private var sources: [Source] = []

  /// Adds a flow, and returns its number.
  mutating func add(targets: [Target] = [], branches: [Branch] = [], retry: Retry? = nil) -> Int {
    precondition(branches.allSatisfy { $0.flow < flows.count }, "a flow leads to a later one")
    flows.append(Flow(targets: targets, branches: branches, retry: retry))
    return flows.count - 1
  }

  /// Lets users start `rate` calls per second in `flow`. They repeat each up to `retries` times.
  mutating func addSource(_ flow: Int, rate: Double, retries: Int) {
    sources.append(Source(flow: flow, rate: rate, retries: retries))
  }

  /// Returns the servers that the calls of `branches` reach first, with their shares of all calls.
  func firstTargets(of branches: [Branch]) -> [(server: Int, share: Double)] {
    branches.flatMap { flow, share in
      (flows[flow].targets.map { ($0.server, $0.share) } + firstTargets(of: flows[flow].branches))
        .map { ($0, $1 * share) }
    }
  }

  /// Returns the demand on each of `serverCount` servers as a share of its capacity.
  func utilizations(serverCount: Int, _ queues: ServerQueues) -> [Double] {
    var admitted = (0..<serverCount).map { queues.admittedShare(of: $0) }
    var utilizations: [Double] = []
    for _ in 0..<Self.mostRounds {
      utilizations = self.utilizations(admitting: admitted)
      let next = utilizations.indices.map { queues.admittedShare(of: $0, at: utilizations[$0]) }
      if zip(admitted, next).allSatisfy({ abs($0 - $1) < Self.tolerance }) { break }
      admitted = next
    }
    return utilizations
  }

  /// Returns the utilizations that result if each server takes its `admitted` share of the calls.
  private func utilizations(admitting admitted: [Double]) -> [Double] {
    var successes: [Double] = []
    for flow in flows {
      var success = flow.branches.reduce(0) { $0 + $1.share * successes[$1.flow] }
      for target in flow.targets {
        let own = target.share * admitted[target.server]
        success += target.dependencies?.reduce(own) { $0 * successes[$1] } ?? 0
      }
      if let (next, share) = flow.retries(admitting: admitted) {
        success += share * successes[next]
      }
      successes.append(success)
    }
    var rates = flows.map { _ in 0.0 }
    for source in sources {
      var rate = source.rate
      for _ in 0...source.retries {
        rates[source.flow] += rate
        rate *= max(0, 1 - successes[source.flow])
      }
    }
    var utilizations = admitted.map { _ in 0.0 }
    for number in flows.indices.reversed() where rates[number] > 0 {
      for (flow, share) in flows[number].branches { rates[flow] += rates[number] * share }
      if let (flow, share) = flows[number].retries(admitting: admitted) {
        rates[flow] += rates[number] * share
      }
      for target in flows[number].targets {
        guard let dependencies = target.dependencies else { continue }
        var rate = rates[number] * target.share
        utilizations[target.server] += rate / target.capacity
        rate *= admitted[target.server]
        for flow in dependencies {
          rates[flow] += rate
          rate *= successes[flow]
        }
      }
    }
    return utilizations
  }
}
