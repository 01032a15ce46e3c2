import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// A random design with one load, two faults that are far apart, and a harmless one.
package struct TwoFaultDesign {
  package enum Shape: CaseIterable { case stretched, peers, hub, services, kubernetes }

  package struct Fault {
    /// The start and the length in seconds.
    package var start: Int
    package var length: Int
    package let keys: String

    package init(start: Int, length: Int, keys: String) {
      self.start = start
      self.length = length
      self.keys = keys
    }

    package var text: String { "{ at: \(start)s, for: \(length)s, \(keys) }" }
    package var isSlow: Bool { keys.contains(/linkDelay|slowDisk/) }
    package var window: ExpectRule.Window {
      .init(from: Int64(start) * 1_000_000_000, to: Int64(start + length) * 1_000_000_000)
    }
  }

  package static let regions: [String] = ["ams", "dub", "hel"]

  package let shape: Shape
  package let seed: UInt64
  /// The region of the clients.
  package let users: String
  package let first: Fault
  package let second: Fault
  /// A disk delay of 10 us, at the time of the second fault.
  package let harmless: Fault
  package var duration: Int
  package var loads: [String]
  package var leader: String = "ams"
  private let links: [String]
  private let federation: String

  package init(_ shape: Shape, seed: UInt64) {
    var draws = Draws(seed: seed, .operations, 139)
    let users = draws.pick(Self.regions)
    (self.shape, self.seed, self.users) = (shape, seed, users)
    let reach = Self.regions.map { _ in draws.int(in: 4...45) }
    links = [(0, 1), (0, 2), (1, 2)].map {
      "{ between: [\(Self.regions[$0]), \(Self.regions[$1])], rtt: \(reach[$0] + reach[$1])ms }"
    }
    federation = Self.drawFederation(shape, &draws)
    let pace = draws.oneIn(3) ? "clients: 2, think: 150ms" : "arrivals: { poisson: 12/s }"
    let policy = draws.pick(["nearest", "nearestOnly"])
    let hasCalls = shape == .services || shape == .kubernetes
    loads = [
      hasCalls
        ? "{ name: app, from: \(users), operation: call, arrivals: { poisson: 12/s } }"
        : "{ name: app, from: \(users), members: \(policy), \(pace) }"
    ]
    // Kubernetes and service discovery need longer to recover.
    let spacing = hasCalls ? 80 : 40
    duration = 10 + 2 * spacing
    first = Self.drawFault(at: 10, near: users, &draws)
    second = Self.drawFault(at: 10 + spacing, near: users, &draws)
    let disk = "kind: slowDisk, extra: 10us, target: \(draws.pick(Self.regions))"
    harmless = Fault(start: second.start, length: 25, keys: disk)
  }

  private static func drawFederation(_ shape: Shape, _ draws: inout Draws) -> String {
    let keys: String
    switch shape {
    case .stretched, .kubernetes: return ""
    case .peers: keys = draws.pick(["strategy: peerWatch", "strategy: broker, hub: ams"])
    case .hub: keys = "strategy: \(draws.pick(["hubPull", "hubPush"])), hub: ams"
    case .services:
      keys =
        "preset: \(draws.pick(["clustermesh", "linkerd"])), "
        + "services: [{ name: web, endpoints: { ams: 2, dub: 2 } }]"
    }
    return "groups: [{ name: local, perRegion: \(draws.pick([1, 3])) }]\nfederation: { \(keys) }"
  }

  private static func drawFault(at start: Int, near users: String, _ draws: inout Draws) -> Fault {
    let here = draws.pick([users, "ams"])
    let there = draws.pick(regions.filter { $0 != here })
    let kinds = [
      "kind: linkDelay, between: [\(here), \(there)], rtt: \(draws.pick([250, 400, 700]))ms",
      "kind: slowDisk, target: \(here), extra: \(draws.pick([40, 100, 200]))ms",
      "kind: partition, isolate: \(here)",
      draws.pick(["kind: regionLoss, region: \(here)", "kind: crash, target: \(here)"]),
    ]
    return Fault(start: start, length: draws.pick([4, 8, 12]), keys: draws.pick(kinds))
  }

  private var clusters: String {
    let members = "{ ams: 1, dub: 1, hel: 1 }"
    return switch shape {
    case .stretched: "groups: [{ name: etcd, members: \(members), leader: \(leader) }]"
    case .kubernetes:
      "kubernetes: { controlPlane: \(members), nodes: 3, podsPerNode: 0 }\n"
        + "services: [{ name: web, replicas: 3 }]"
    case .peers, .hub, .services: federation
    }
  }

  /// The latency of the load.
  package var latency: Metric {
    shape == .services || shape == .kubernetes ? .callLatency : .writeLatency
  }

  /// Returns the scenario. Its expectations only measure the latency at the times of both faults.
  package func text(_ faults: [Fault]) -> String {
    let probes = [first, second].filter { $0.start < duration }.map {
      "{ metric: \(latency), stat: p50, below: 1h, "
        + "during: [\($0.start)s, \($0.start + $0.length)s] }"
    }
    return """
      duration: \(duration)s
      seed: \(seed)
      regions: \(Self.regions)
      links: [\(links.joined(separator: ", "))]
      \(clusters)
      load: [\(loads.joined(separator: ", "))]
      faults: [\(faults.map(\.text).joined(separator: ", "))]
      expect: [\(probes.joined(separator: ", "))]
      """
  }

  package func outcome(_ faults: [Fault]) throws -> Outcome {
    let read = ScenarioReader.read(
      bytes: Array(text(faults).utf8), name: "\(leader).yaml", overrides: [])
    return try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(text(faults))").simulated(seed: seed)
  }
}
