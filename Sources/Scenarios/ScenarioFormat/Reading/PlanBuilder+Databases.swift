import FedsimControlPlane
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimText

// The services with `replication`: their defaults, and the combinations that cannot work.
extension PlanBuilder {
  /// The keys of a service that require `replication`.
  static let replicationKeys: [String] = [
    "failoverTime", "promoteAfter", "replicationLag", "synchronous", "synchronousStandby",
    "dataDurability", "patroni",
  ]

  /// Gives `service` the defaults that depend on its kind of replication.
  func applyDatabaseDefaults(to service: inout ServicePlan, _ view: ObjectView) {
    guard let kind = service.replication else { return }
    service.hasVolumes = true
    if !view.has("failoverTime") { service.failoverTime = kind.usualFailoverTime }
    if !view.has("replicationLag") { service.replicationLag = kind.usualLag }
    if service.isSynchronous || kind == .quorum { service.replicationLag = .zero }
    service.acceptsAnyStandby =
      service.isSynchronous && kind != .managed && view.text("synchronousStandby") == "any"
    service.givesUpUnreadyStandby =
      kind == .primary && service.isSynchronous && view.text("dataDurability") == "preferred"
  }

  mutating func checkReplication(of service: ServicePlan, _ view: ObjectView) {
    guard let kind = service.replication else {
      for key in Self.replicationKeys { warnIfSet(key, in: view, "without \"replication\"") }
      return
    }
    rejectIfSet("routing", in: view, "cannot be used with \"replication\", whose leader answers")
    if view.flag("volumes") == false {
      rejectIfSet("volumes", in: view, "must be true for a service with \"replication\"")
    }
    if kind == .quorum {
      for key in ["promoteAfter", "replicationLag", "synchronous"] {
        rejectIfSet(
          key, in: view, "cannot be used with \"quorum\"",
          help: "a majority confirms every write, and elects a leader in any cluster")
      }
    } else if service.isSynchronous {
      warnIfSet("replicationLag", in: view, "with \"synchronous\"")
    }
    if kind == .managed || !service.isSynchronous {
      warnIfSet("synchronousStandby", in: view, "without a \"synchronous\" \"primary\" or \"lock\"")
    }
    if kind != .primary || !service.isSynchronous {
      warnIfSet("dataDurability", in: view, "without a \"synchronous\" \"primary\"")
    }
    if kind == .managed {
      for key in ["replicas", "endpoints", "dependsOn", "globalBalancer", "nodeCheck"] {
        rejectIfSet(
          key, in: view, "cannot be used for a managed database, which has no pods",
          help: "list its \"regions\", beginning with that of the primary")
      }
    }
    guard kind == .lock else {
      return warnIfSet("patroni", in: view, "unless \"replication\" is \"lock\"")
    }
    let least = service.patroni.loopWait + service.patroni.retryTimeout * 2
    guard service.patroni.timeToLive < least else { return }
    rejectIfSet(
      "patroni", in: view, "needs a \"ttl\" of at least \(durationText(least.nanoseconds))",
      help: "Patroni requires that \"loopWait\" plus twice \"retryTimeout\" is at most \"ttl\"")
  }

  /// Gives a managed database up to three zones in each of its regions. By default, those are the
  /// regions with workers, in the order of the clusters.
  mutating func placeManagedDatabase(_ index: Int) {
    var used = services[index].regions
    for cluster in plan.kubernetes where services[index].regions.isEmpty {
      used += regions.indices.filter { runsPods(cluster, in: $0) && !used.contains($0) }
    }
    plan.kubernetesServices[index].regions = used
    plan.kubernetesServices[index].managedZoneCounts = used.map { min(3, regions[$0].zones) }
  }

  /// Checks the keys of a database against the `counts` of its replicas in each cluster.
  mutating func checkReplicas(of service: ServicePlan, counts: [Int], _ view: ObjectView) {
    guard let kind = service.replication, kind != .quorum, findings.errorCount == 0 else { return }
    if service.isManaged, service.regions.isEmpty {
      return rejectIfSet("replication", in: view, "needs the \"regions\" of the managed database")
    }
    if service.isManaged, Set(service.regions).count < service.regions.count {
      return rejectIfSet("regions", in: view, "must name each region of a managed database once")
    }
    let homes = service.isManaged ? service.regions.count : counts.count { $0 > 0 }
    if homes > 1, service.isSynchronous, !service.acceptsAnyStandby {
      warnOfUnavailableReplication(kind, view)
    }
    if homes > 1, service.givesUpUnreadyStandby {
      rejectIfSet(
        "dataDurability", in: view, "cannot be \"preferred\" with replicas in several clusters",
        help: "an operator sees only the standbys of its own cluster")
    }
    // Within a cluster, a person is needed only for a synchronous standby that lacks writes.
    if homes == 1, service.promoteAfter != nil, !service.isSynchronous {
      warnIfSet(
        "promoteAfter", in: view,
        "because all replicas are in one \(service.isManaged ? "region" : "cluster")")
    }
    if service.isManaged, homes == 1 {
      warnIfSet("replicationLag", in: view, "because all replicas are in one region")
    }
    if service.isSynchronous, (service.isManaged ? homes : counts.reduce(0, +)) == 1 {
      rejectIfSet(
        "synchronous", in: view, "needs a second \(service.isManaged ? "region" : "replica")",
        help: service.isManaged
          ? "remove it: its zones already fail over without a loss"
          : "no write could ever be confirmed")
    }
  }

  /// Warns of synchronous replication between clusters or regions that no product of `kind` has.
  private mutating func warnOfUnavailableReplication(
    _ kind: ServicePlan.Replication, _ view: ObjectView
  ) {
    guard kind == .managed || kind == .lock else { return }
    findings.add(
      .unavailableDatabase,
      kind == .managed
        ? "Aurora, RDS and Cloud SQL replicate only asynchronously between regions"
        : "Patroni's synchronous mode uses no standby in another cluster",
      at: view.caret("synchronous"), label: "a real database would lose writes in a promotion",
      help: kind == .managed
        ? "remove \"synchronous\", or use \"replication\": \"quorum\""
        : "remove \"synchronous\", keep the replicas in one cluster, "
          + "or use \"primary\" or \"quorum\""
    )
  }
}
