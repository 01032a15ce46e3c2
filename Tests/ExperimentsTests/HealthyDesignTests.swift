import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimTestSupport
import XCTest

@testable import FedsimScenarioFormat

/// Without a fault and under a light load, no design loses anything, whatever its clients do.
final class HealthyDesignTests: XCTestCase {
  private typealias Operation = LoadPlan.Operation

  /// A way to run etcd in three regions, as the keys of a scenario.
  private struct Design {
    /// The keys of `federation`; nil for one stretched cluster.
    var federation: String?
    var etcdPreset: String = "etcd-3.6"

    var name: String { federation ?? etcdPreset }
    var copiesObjects: Bool { federation.map { $0 != "strategy: none" } ?? false }
    var hasConflictRule: Bool { federation?.contains("conflicts") ?? false }
    /// Consul's WAN federation and Nomad forward each lookup, and copy no service.
    var copiesServices: Bool {
      copiesObjects && !["consul-wan", "nomad"].contains(where: name.contains)
    }

    func accepts(_ operation: Operation) -> Bool {
      if operation.namesService { return copiesObjects }
      return !hasConflictRule || !operation.isWrite || [.put, .delete].contains(operation)
    }
  }

  /// The first region is the hub, the broker or the primary.
  private static let regions: [String] = ["us-east-1", "us-east-2", "eu-west-1"]

  private static var designs: [Design] {
    var federations = FederationPreset.allCases.map { "preset: \($0.rawValue)" }
    federations += FederationStrategy.allCases.map { "strategy: \($0.rawValue)" }
    federations += ["strategy: none", "strategy: snapshotDiff, hub: us-east-1"]
    federations += zip(
      ["peerWatch", "broker", "gossip"], ["lastWriter", "fieldMerge", "keepBoth"]
    )
    .map { "strategy: \($0), conflicts: \($1)" }
    return federations.map { Design(federation: $0) }
      + GroupPreset.all.map { Design(etcdPreset: $0.name) }
  }

  func testAllOperationsTogether() throws {
    try LongRun.require()
    for design in Self.designs {
      try check(design, with: Operation.allCases.filter(design.accepts), voters: 1)
    }
  }

  func testEachOperationAlone() throws {
    try LongRun.requireFull()
    for design in Self.designs {
      // A watcher needs a writer.
      for operation in Operation.allCases.filter(design.accepts) {
        try check(design, with: operation == .watch ? [.put, .watch] : [operation], voters: 3)
      }
    }
  }

  /// A design that began to accept another operation would otherwise go untested.
  func testTheOtherOperationsAreRefused() {
    for design in Self.designs {
      for operation in Operation.allCases where !design.accepts(operation) {
        let yaml = scenario(design, [operation], voters: 1)
        XCTAssertNil(ScenarioReader.read(bytes: Array(yaml.utf8), name: "a.yaml").plan, yaml)
      }
    }
  }

  func testLeaseHoldersUseTheClusterThatOwnsTheirKeys() throws {
    let yaml = """
      duration: 8s
      regions: [us-east-1, us-east-2]
      groups: [{ name: local, perRegion: 1 }]
      federation: { strategy: hubPull }
      load: { from: us-east-2, operation: lease, clients: 1, lease: { ttl: 2s } }
      """
    for overrides in [[], ["load.to=us-east-2"]] {
      let outcome = try simulate(yaml: yaml, overrides)
      XCTAssertEqual(outcome.sum(.leasesLost), 0)
      XCTAssertEqual(outcome.labelValues(.cluster, of: .keepAliveLatency), ["aws:us-east-1"])
      XCTAssertEqual(outcome.warnings.map(\.code), overrides.map { _ in "W208" })
    }
  }

  private func check(_ design: Design, with operations: [Operation], voters: Int) throws {
    let yaml = scenario(design, operations, voters: voters)
    let outcome = try simulate(yaml: yaml)
    for operation in operations {
      for region in Self.regions {
        let name = "aws:\(region)"
        let clients = Labels(
          operation == .watch
            ? [.init(.to, name)] : [.init(.load, operation.rawValue), .init(.region, name)])
        let answered = outcome.value(latency(of: operation), .count, filter: clients).merged ?? 0
        XCTAssertGreaterThan(answered, 0, "\(design.name): \(operation) from \(region)")
      }
    }
    let harms: [Metric] = [
      .idleLoad, .operationsFailed, .callsFailed, .resolveEmpty, .leasesLost, .leaseKeysExpired,
      .agentExits, .changesLost, .changesPending, .changesNotCopied, .federationUnseen,
    ]
    for metric in harms { XCTAssertEqual(outcome.sum(metric), 0, "\(metric) in\n\(yaml)") }
    // The steps read the stores, so they also notice a change that the metrics do not follow.
    XCTAssertEqual(Judgement(outcome).items.filter { $0.verdict != .met }.map(\.index), [], yaml)
    guard design.copiesObjects else { return }
    XCTAssertGreaterThan(outcome.sum(.changesDelivered), 0, yaml)
    XCTAssertEqual(outcome.hasData(.discoveryLag), design.copiesServices, yaml)
  }

  private func latency(of operation: Operation) -> Metric {
    switch operation {
    case .put, .delete, .compareAndSwap, .txn, .deleteRange: .writeLatency
    case .update: .updateLatency
    case .linearizableGet, .linearizableRange: .readLatency
    case .serializableGet, .serializableRange: .staleReadLatency
    case .resolve: .resolveLatency
    case .call: .callLatency
    case .lease: .keepAliveLatency
    case .watch: .watchDelay
    }
  }

  private func scenario(_ design: Design, _ operations: [Operation], voters: Int) -> String {
    var lines = ["duration: 90s", "regions: [\(Self.regions.joined(separator: ", "))]"]
    if let federation = design.federation {
      let services = ", services: [{ name: shop, endpoints: { us-east-2: 1, eu-west-1: 1 } }]"
      lines.append("groups: [{ name: local, perRegion: \(voters) }]")
      lines.append("federation: { \(federation)\(design.copiesObjects ? services : "") }")
    } else {
      let members = Self.regions.map { "\($0): 1" }.joined(separator: ", ")
      lines.append(
        "groups: [{ name: etcd, preset: \(design.etcdPreset), members: { \(members) } }]")
    }
    let loads = operations.map { operation in
      "name: \(operation.rawValue), from: everywhere, operation: \(operation.rawValue), "
        + keys(of: operation)
    }
    for (key, entries) in [("load", loads), ("steps", steps(of: design))] where !entries.isEmpty {
      lines += ["\(key):"] + entries.map { "  - { \($0) }" }
    }
    return lines.joined(separator: "\n")
  }

  /// Returns the keys of a load that sends three requests, or holds one lease or watch.
  private func keys(of operation: Operation) -> String {
    let pace = "arrivals: { every: 8s }, during: [20s, 50s]"
    let objects = "keys: { count: 2, exist: true }"
    return switch operation {
    case .resolve, .call: "service: shop, \(pace)"
    case .lease: "clients: 1, namespace: lease, lease: { ttl: 10s }"
    case .watch: "clients: 1, namespace: put, \(objects)"
    default: "namespace: \(operation.rawValue.lowercased()), \(objects), \(pace)"
    }
  }

  /// Returns steps that change objects and exports in one member cluster, and read them in another.
  private func steps(of design: Design) -> [String] {
    let reader = design.federation == nil || design.copiesObjects ? "eu-west-1" : "us-east-2"
    let objects = [
      "at: 20s, do: put, object: kept, value: blue, from: us-east-2",
      "at: 21s, do: put, object: dropped, from: us-east-2",
      "at: 40s, do: delete, object: dropped, from: us-east-2",
      "at: 85s, do: get, object: kept, from: \(reader), returns: blue",
      "at: 85s, do: get, object: dropped, from: \(reader), returns: absent",
    ]
    guard design.copiesServices else { return objects }
    return objects + [
      "at: 22s, do: export, service: kept, from: us-east-2",
      "at: 23s, do: export, service: dropped, from: us-east-2",
      "at: 41s, do: withdraw, service: dropped, from: us-east-2",
      "at: 85s, do: resolve, service: kept, from: eu-west-1, returns: us-east-2",
      "at: 85s, do: resolve, service: dropped, from: eu-west-1, returns: absent",
    ]
  }
}
