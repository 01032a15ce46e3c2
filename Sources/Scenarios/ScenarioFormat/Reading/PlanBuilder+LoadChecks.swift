import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension PlanBuilder {
  /// Reports the keys of a load that conflict with its operations or with the federation.
  mutating func check(_ load: LoadPlan, _ view: ObjectView) {
    let operations = load.mix.map(\.operation)
    let operationSpan = view.caret(view.node("mix") == nil ? "operation" : "mix")
    checkRequestMatchesRoute(of: load, view)
    if federation?.conflicts != nil,
      let other = operations.first(where: { $0.isWrite && $0 != .put && $0 != .delete })
    {
      findings.add(
        .conflictingKeys,
        "\"put\" and \"delete\" are the only writes supported in a federation with \"conflicts\"",
        at: (view.node("mix") ?? view.node("operation"))?.span ?? view.nameSpan,
        label: other.rawValue, help: "use one of those, or remove \"conflicts\"")
    }
    warnOfUnusedKeys(load, view)
    if load.isByHand { checkManualEdit(load, view) }
    if load.session != nil, federation?.conflicts != nil {
      rejectIfSet(
        "session", in: view, "requires each object to have a single owner",
        label: "the federation sets \"conflicts\"")
    }
    if load.chain > 1, let other = operations.first(where: { $0.isHeld || $0.isSeveralRequests }) {
      rejectIfSet("sequentialRequests", in: view, "cannot be used with \(quoted(other.rawValue))")
    }
    if let held = operations.first(where: \.isHeld) { checkLeaseOrWatch(held, of: load, view) }
    if let lease = view.view("lease"), load.shape.ttl.nanoseconds % 1_000_000_000 != 0 {
      findings.add(
        .outOfRange, "the TTL of a lease must be a whole number of seconds", at: lease.caret("ttl"),
        label: "etcd does not support fractions")
    }
    guard operations.contains(where: \.namesService) else { return }
    if !plan.kubernetesServices.isEmpty { checkEndUsers(load, view) }
    for key in ["connection", "connectionCount", "inCluster"] where root.node("kubernetes") == nil {
      rejectIfSet(key, in: view, "needs the nodes and pods of \"kubernetes\"")
    }
    if !plan.kubernetesServices.isEmpty, !load.isInCluster,
      services.allSatisfy({ $0.globalBalancer?.isProxy != false })
    {
      warnIfSet("ignoreTTL", in: view, "without a \"globalBalancer\" that uses DNS")
    }
    if operations.count > 1, operations.contains(.call) {
      rejectIfSet("retries", in: view, "needs a load that has only calls")
    }
    let isExplained = findings.errorCount > 0 && !root.elements("services").isEmpty
    if services.isEmpty, view.node("service") == nil, !isExplained {
      findings.add(
        .unknownReference, "\"resolve\" and \"call\" need a service", at: operationSpan,
        help: Self.servicesHelp)
    }
  }

  /// The keys that apply only to some operations.
  private static let operationsByKey: KeyValuePairs<String, [LoadPlan.Operation]> = [
    "service": [.resolve, .call], "request": [.resolve, .call],
    "connection": [.call], "connectionCount": [.call], "inCluster": [.call],
    "retries": [.call], "objective": [.call], "ignoreTTL": [.resolve, .call],
    "endpointCluster": [.resolve, .call], "txn": [.txn], "lease": [.lease], "watch": [.watch],
    "range": [.linearizableRange, .serializableRange, .deleteRange, .watch],
  ]

  private mutating func warnOfUnusedKeys(_ load: LoadPlan, _ view: ObjectView) {
    let operations = load.mix.map(\.operation)
    for (key, users) in Self.operationsByKey where !operations.contains(where: users.contains) {
      let names = alternatives(users.map { quoted($0.rawValue) })
      warnIfSet(key, in: view, "unless the load uses \(names)")
    }
    if federation?.services.contains(where: { $0.affinity != nil }) != true
      || !operations.contains(.call)
    {
      warnIfSet("addresses", in: view, "unless the load calls a service with \"affinity\"")
    }
    if federation?.system.forwardsLookups != true || !plan.kubernetesServices.isEmpty {
      warnIfSet(
        "consistency", in: view, "unless the federation forwards lookups between its \"groups\"",
        help: "only the presets \"consul-wan\" and \"nomad\" do")
    } else if !operations.contains(where: \.namesService) {
      warnIfSet("consistency", in: view, "unless the load uses \"resolve\" or \"call\"")
    }
    if !load.keysExist, !operations.contains(where: \.writesValue) {
      warnIfSet("valueSize", in: view, "because the load writes no values")
    }
    let hasGets = operations.contains(.linearizableGet) || operations.contains(.serializableGet)
    if load.session != nil, !hasGets {
      warnIfSet(
        "session", in: view, "because the load has no get operations",
        help: "add \"serializableGet\" to the \"mix\"")
    }
  }

  /// Checks that the `request` of a load matches a route of the Ingress that the load calls.
  private mutating func checkRequestMatchesRoute(of load: LoadPlan, _ view: ObjectView) {
    guard let index = load.service else { return }
    let service = services[services[index].alias ?? index]
    let request = load.request ?? LoadPlan.defaultRequest
    if service.routes.isEmpty {
      if load.request != nil { warnIfSet("request", in: view, "unless the service has \"routes\"") }
    } else if service.route(of: request) == nil {
      findings.add(
        .unknownReference, "no route of \(quoted(service.name)) matches \(quoted(request))",
        at: view.caret(load.request == nil ? "service" : "request"),
        help: "its routes: "
          + service.routes.map { ($0.host ?? "") + $0.path }.joined(separator: ", "))
    }
  }

  private mutating func checkManualEdit(_ load: LoadPlan, _ view: ObjectView) {
    if federation == nil || federation?.conflicts != nil {
      warnIfSet("manualEdit", in: view, "without a federation in which each object has one owner")
    } else if federation?.strategy.hasHub == false, load.ownership != .others {
      warnIfSet(
        "manualEdit", in: view,
        "on a region's own objects, which are originals unless there is a hub",
        help: "use \"objects\": \"others\" to edit the copies of other regions' objects")
    }
    if let other = load.mix.map(\.operation).first(where: { $0 != .put && $0 != .delete }) {
      rejectIfSet(
        "manualEdit", in: view, "supports only \"put\" and \"delete\"",
        label: "the load uses \(quoted(other.rawValue))")
    }
  }

  /// Checks a load whose clients keep a lease or a watch open for the whole run.
  private mutating func checkLeaseOrWatch(
    _ operation: LoadPlan.Operation, of load: LoadPlan, _ view: ObjectView
  ) {
    if load.during != nil {
      rejectIfSet(
        "during", in: view,
        "cannot be used with a lease or watch, which stays open for the whole run")
    }
    if load.mix.count > 1 {
      findings.add(
        .conflictingKeys, "\(quoted(operation.rawValue)) cannot be mixed with other operations",
        at: view.caret("mix"), help: "move it to a separate load")
    }
    if let arrivals = view.node("arrivals") {
      findings.add(
        .conflictingKeys,
        "a \(operation.rawValue) stays open for the whole run, so it cannot have \"arrivals\"",
        at: arrivals.caret, help: "set the number of clients instead: \"clients\": 10")
    }
    warnIfSet("think", in: view, "on a \(quoted(operation.rawValue)) load")
  }

  /// Returns whether the clients of a load can fail over to another cluster, or reports why not.
  mutating func checkFailoverSupport(_ load: LoadPlan, _ view: ObjectView) -> Bool {
    let supported: [LoadPlan.Operation] = [.put, .delete, .linearizableGet, .serializableGet]
    var (problem, help) = ("", "")
    if federation?.conflicts == nil {
      problem = "clients can fail over only if every cluster may write every object"
      help = "add \"conflicts\": \"lastWriter\" to a federation without a hub"
    } else if let other = load.mix.first(where: { !supported.contains($0.operation) }) {
      problem = "\(quoted(other.operation.rawValue)) cannot fail over to another cluster"
      help = "use \(supported.map(\.rawValue).joined(separator: ", "))"
    } else if view.node("member") != nil || view.text("members").map({ $0 != "nearest" }) == true {
      problem = "clients that fail over must use the nearest member"
      help = "remove \"member\" or \"members\""
    } else if Set(groups.map { $0.plan.members.first?.region }).count < groups.count {
      problem = "clients can fail over only between clusters in different regions"
    } else {
      return true
    }
    findings.add(.conflictingKeys, problem, at: view.caret("failover"), help: help)
    return false
  }

  /// Warns if a load sends a region's writes to a cluster other than the nearest, which owns them.
  mutating func warnIfWritesMissTheirOwner(
    _ load: LoadPlan, from origins: [Int], _ view: ObjectView
  ) {
    guard let federation, federation.owner == nil, federation.conflicts == nil,
      let target = load.group, !load.isByHand, load.ownership == .own,
      load.mix.contains(where: \.operation.isWrite), links.count == regions.count * regions.count
    else { return }
    for region in origins {
      let delays: [SimDuration?] = groups.map { group in
        group.plan.members.map {
          $0.region == region ? .zero : links[region * regions.count + $0.region].oneWay
        }.min()
      }
      let shortest = delays.compactMap(\.self).min()
      guard delays[target] != shortest, let owner = delays.firstIndex(of: shortest) else {
        continue
      }
      return findings.add(
        .withoutEffect,
        "these writes will be refused, because \(quoted(groups[owner].plan.name)) owns the objects "
          + "of the clients in \(regions[region].name)",
        at: view.caret(view.has("to") ? "to" : "member"),
        help: "send them to that cluster, or set \"conflicts\" so that every cluster may write")
    }
  }

  /// Warns if a load writes Secrets that no sharing rule allows to be replicated.
  mutating func warnIfSecretsAreNotReplicated(_ load: LoadPlan, _ view: ObjectView) {
    guard let federation, load.resource == .secret, load.mix.contains(where: \.operation.isWrite),
      !federation.shares.contains(where: {
        ($0.resource ?? .secret) == .secret && ($0.namespace ?? load.namespace) == load.namespace
      })
    else { return }
    findings.add(
      .withoutEffect, "these Secrets are not replicated, because no sharing rule covers them",
      at: view.caret("resource"),
      help: "list the clusters that may receive them under \"share\" in \"federation\"")
  }
}
