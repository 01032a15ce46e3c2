import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimTestSupport
import XCTest

/// A small random scenario of any design, with up to two faults. Some never end.
package struct RandomDesign {
  /// A fault that is too slight to do any harm.
  package static let harmlessFault: String =
    "{ at: 8s, for: 6s, kind: slowDisk, target: '\(regions[0])', extra: 100us }"

  package let seed: UInt64
  /// The length of the run in seconds.
  package let duration: Int
  package let faults: [String]
  private var design: String

  private static let regions: [String] = ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1"]

  package init(_ draws: inout Draws) {
    seed = UInt64(draws.int(in: 1...1_000))
    let isKubernetes = !draws.oneIn(3)
    duration = isKubernetes ? 130 : 45
    design = isKubernetes ? Self.kubernetes(&draws) : Self.etcd(&draws)
    let (region, other) = (Self.regions[draws.int(in: 0...1)], Self.regions[2])
    var kinds = [
      "kind: regionLoss, region: '\(region)'", "kind: partition, isolate: '\(region)'",
      "kind: slowDisk, target: '\(Self.regions[0])', extra: 300ms",
      "kind: linkLoss, between: ['\(Self.regions[0])', '\(other)'], loss: 20%",
    ]
    let isHarmless = draws.oneIn(3)
    if isHarmless { kinds.remove(at: 2) }
    let count = draws.pick(isHarmless ? [0, 1] : [0, 1, 1, 1, 2])
    faults =
      (isHarmless ? [Self.harmlessFault] : [])
      + (0..<count).map { index in
        let length = isKubernetes ? draws.int(in: 50...65) : draws.int(in: 4...14)
        let kind = kinds.remove(at: draws.int(in: 0...kinds.count - 1))
        return "{ at: \(10 + 4 * index)s, \(draws.oneIn(4) ? "" : "for: \(length)s, ")\(kind) }"
      }
  }

  /// Draws an application: one with a database, an autoscaler or a peak, or a federated service.
  package init(application draws: inout Draws) {
    seed = UInt64(draws.int(in: 1...1_000))
    duration = 300
    let region = "'\(Self.regions[0])'"
    var kinds = ["kind: regionLoss, region: \(region)", "kind: partition, isolate: \(region)"]
    if draws.oneIn(4) {
      design = Self.mesh(&draws)
      kinds.append("kind: endpoints, service: web, group: \(region), ready: 0")
    } else {
      design = Self.application(&draws)
      let zone = "kind: zoneLoss, region: \(region), zone: \(draws.int(in: 0...2))"
      let victim = design.contains("managed") ? "cart" : "db"
      kinds += [
        zone, zone, "kind: nodeLoss, service: web", "kind: nodeLoss, service: \(victim)",
        "kind: slowDisk, target: \(region), extra: 2s",
      ]
    }
    let length = draws.oneIn(3) ? "" : "for: \(draws.int(in: 60...220))s, "
    faults = draws.oneIn(10) ? [] : ["{ at: 20s, \(length)\(draws.pick(kinds)) }"]
  }

  /// Draws an etcd cluster with a fault or a load whose cause is easy to mistake: partial and
  /// flapping partitions, slow parts, reads without writes, and overloads.
  package init(troubledEtcd draws: inout Draws) {
    seed = UInt64(draws.int(in: 1...1_000))
    duration = 45
    let names = Self.regions.map { "'\($0)'" }
    let members = ["us-east-1a", "us-west-2a", "eu-west-1a"]
    let index = draws.int(in: 0...2)
    let (one, other, third) = (members[index], members[(index + 1) % 3], members[(index + 2) % 3])
    let link = "between: [\(names[index]), \(names[(index + 1) % 3])]"
    var kinds = [
      "for: 20s, kind: partition, from: \(one), to: \(other)",
      "for: 20s, kind: partition, from: \(one), to: [\(other), \(third)]",
      "for: 4s, every: 9s, times: 3, kind: partition, isolate: \(names[index])",
      "for: 15s, kind: crash, target: \(other)",
      "for: 15s, kind: linkDelay, \(link), rtt: 600ms",
      "for: 15s, kind: slowDisk, target: \(third), extra: 300ms",
    ]
    faults = (0..<draws.pick([0, 1, 1, 1, 2])).map { number in
      "{ at: \(12 + 3 * number)s, \(kinds.remove(at: draws.int(in: 0...kinds.count - 1))) }"
    }
    let machine = draws.pick([
      "", "", "", ", preVote: false", ", processing: { request: 150ms }",
      ", processing: { message: 20ms }",
    ])
    let operation = draws.pick([
      "operation: put", "operation: put", "operation: linearizableGet",
      "operation: linearizableRange, keys: { count: 300, exist: true }",
    ])
    let policy = draws.pick(["nearest", "nearestOnly", "roundRobin", "leader"])
    design = """
      groups: [{ name: etcd, leader: \(names[0])\(machine),
        members: { \(names.map { "\($0): 1" }.joined(separator: ", ")) } }]
      load: [{ from: everywhere, members: \(policy), timeout: 3s, \(operation),
        arrivals: { poisson: 8/s } }]
      """
  }

  /// Draws lease holders beside writers, or a hub preset with a low rate, and one ordinary fault.
  package init(leasesOrHub draws: inout Draws) {
    seed = UInt64(draws.int(in: 1...1_000))
    let (home, region) = ("'\(Self.regions[0])'", "'\(draws.pick(Self.regions))'")
    let hasHub = !draws.oneIn(3)
    duration = hasHub ? 120 : 70
    let group = hasHub ? ", group: \(region)" : ""
    let kind = draws.pick([
      "crash, target: leader\(group)", "pause, target: leader\(group)",
      "slowDisk, target: \(region)\(group), extra: 300ms", "partition, isolate: \(region)",
      "regionLoss, region: \(region)",
      "linkLoss, between: [\(home), '\(Self.regions[2])'], loss: 20%",
    ])
    faults = ["{ at: 20s, for: \(draws.int(in: 5...30))s, kind: \(kind) }"]
    let preset = draws.pick(["karmada-push", "karmada-pull", "ocm", "clusternet", "kubefed"])
    let hub = """
      groups: [{ name: local, perRegion: 3 }]
      federation: { preset: \(preset) }
      load: [{ from: \(home), arrivals: { poisson: \(draws.pick(["0.5", "1", "2"]))/s } }]
      """
    let policy = draws.pick(["nearest", "roundRobin"])
    let leases = """
      groups: [{ name: etcd, members: \(Self.members(&draws)), leader: \(home) }]
      load:
        - { from: everywhere, members: \(policy), timeout: 3s, arrivals: { poisson: 5/s } }
        - { from: \(home), members: \(policy), operation: lease, clients: 10, lease: { ttl: 15s } }
      """
    design = hasHub ? hub : leases
  }

  private static func mesh(_ draws: inout Draws) -> String {
    let system = draws.pick([
      "preset: clustermesh", "preset: linkerd", "preset: lighthouse, hub: '\(regions[2])'",
      "strategy: peerWatch, staleEndpoints: withdraw",
    ])
    let isHeadless = draws.oneIn(2)
    return """
      groups: [{ name: local, perRegion: 1 }]
      federation: { \(system), \(isHeadless ? "nameTTL: 90s, " : "")services: [{ name: web,
        headless: \(isHeadless), endpoints: { '\(regions[0])': 2, '\(regions[2])': 2 } }] }
      load: [{ from: '\(regions[1])', operation: call, arrivals: { poisson: 10/s } }]
      """
  }

  private static func application(_ draws: inout Draws) -> String {
    let keys =
      "podsPerNode: 0, events: false, toleration: \(draws.pick([60, 300]))s, "
      + "etcd: { heartbeat: 500ms, electionTimeout: 2500ms }"
      + draws.pick(["", "", ", maxPods: 5, autoscaler: true"])
    let local = (0...1).map {
      "{ name: c\($0), controlPlane: '\(regions[$0])', nodes: 3, \(keys) }"
    }
    let stretched =
      "{ controlPlane: { \(regions.map { "'\($0)': 1" }.joined(separator: ", ")) }, "
      + "nodes: 9, \(keys) }"
    let provided = "{ controlPlane: 'managed:\(regions[0])', nodes: 3, podsPerNode: 0 }"
    let clusters = draws.pick([local[0], provided, stretched, "[\(local[0]), \(local[1])]"])
    let managed = "replication: managed, regions: \(Array(regions.prefix(2)))"
    let database = draws.pick([
      "replicas: 2", "replicas: 3, replication: quorum", "replicas: 3, replication: lock",
      "replicas: 3, replication: primary, volumes: true", managed, managed + ", promoteAfter: 150s",
      "replicas: \(clusters.hasPrefix("[") ? 2 : 1), volumes: true",
    ])
    let capacity = draws.pick(["", "", ", podRate: 5/s", ", podRate: 5/s, maxReplicas: 9"])
    let balancer = draws.pick(["", ", globalBalancer: anycast", ", globalBalancer: route53"])
    let users = "from: '\(regions[0])', operation: call, service: web, arrivals: { poisson:"
    let peak = draws.oneIn(3) ? ", { name: peak, \(users) 30/s }, during: [100s, 220s] }" : ""
    return """
      kubernetes: \(clusters)
      services:
        - { name: web, replicas: 6, routing: \(draws.pick(["any", "zone"]))\(capacity)\(balancer),
            dependsOn: \(draws.pick(["[cart, db]", "[db, cart]"])) }
        - { name: cart, replicas: \(draws.pick([2, 6])) }
        - { name: db, \(database) }
      load: [{ name: usual, \(users) 8/s } }\(peak)]
      """
  }

  package var isKubernetes: Bool { design.contains("kubernetes") }

  /// Returns another random design with the same faults.
  package func rival(_ draws: inout Draws) -> RandomDesign {
    var rival = self
    rival.design = isKubernetes ? Self.kubernetes(&draws) : Self.etcd(&draws)
    return rival
  }

  package var text: String {
    """
    duration: \(duration)s
    regions: \(Self.regions)
    \(design)
    faults: [\(faults.joined(separator: ", "))]
    """
  }

  private static func members(_ draws: inout Draws) -> String {
    draws.oneIn(3)
      ? "{ '\(regions[0])': 3 }" : "{ \(regions.map { "'\($0)': 1" }.joined(separator: ", ")) }"
  }

  private static func etcd(_ draws: inout Draws) -> String {
    let load =
      "load: [{ from: everywhere, arrivals: { poisson: 5/s }, mix: { put: 1, linearizableGet: "
      + "1 } }]"
    guard let strategy = draws.pick([nil, nil, "peerWatch", "hubPull", "hubPush", "snapshotDiff"])
    else {
      return
        "groups: [{ name: etcd, members: \(members(&draws)), leader: '\(regions[0])' }]\n\(load)"
    }
    return "groups: [{ name: local, perRegion: 1 }]\nfederation: { strategy: \(strategy) }\n\(load)"
  }

  private static func kubernetes(_ draws: inout Draws) -> String {
    let keys =
      "podsPerNode: 1, events: false, nodeGrace: 20s, toleration: 10s, etcd: { heartbeat: "
      + "500ms, electionTimeout: 2500ms }"
    let several =
      "kubernetes: ["
      + regions.enumerated().map {
        "{ name: c\($0), controlPlane: { '\($1)': 1 }, nodes: 1, \(keys) }"
      }.joined(separator: ", ") + "]"
    let one =
      "kubernetes: { controlPlane: \(members(&draws)), nodes: { "
      + "\(regions.map { "'\($0)': 1" }.joined(separator: ", ")) }, \(keys) }"
    let design = draws.pick([
      one, one, several, several + "\ngitops: { tool: flux, interval: 20s }",
      several + "\ngitops: { tool: argocd, webhook: true }",
      several + "\nfederation: { preset: karmada-push, hub: c2, evictAfter: 5s }",
    ])
    guard design != one && design != several || draws.oneIn(2) else { return design }
    let balancer = draws.pick([
      "", ", globalBalancer: anycast", ", globalBalancer: { interval: 5s, ttl: 20s }",
    ])
    return """
      \(design)
      services: [{ name: shop, replicas: 6, routing: \(draws.pick(["any", "region"]))\(balancer) }]
      load: [{ from: everywhere, operation: call, arrivals: { poisson: 3/s } }]
      steps: [{ at: 1s, do: updateDeployment, name: shop }]
      """
  }

  package func outcome(overrides: [String] = []) throws -> Outcome {
    let read = ScenarioReader.read(
      bytes: Array(text.utf8), name: "random.yaml", overrides: overrides)
    let plan = try XCTUnwrap(read.plan, "\(read.diagnostics)\n\(text)")
    return try plan.simulated(seed: seed)
  }
}
