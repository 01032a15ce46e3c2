import FedsimResults

extension ScoreRow {
  /// The rows of failures, in the order of all output.
  static let failureRows: [ScoreRow] =
    outageRows + derivedRows.filter { $0.measured?.period != .normal } + consequenceRows

  private static let outageRows: [ScoreRow] = [
    .callsFailed, .callDowntime, .callsFailedInOutage, .dataLoss, .leasesLost, .requestsFailed,
    .requestsFailedInFault, .requestsPending, .apiDowntime, .regionsDown, .deployBlocked,
    .deployPartlyBlocked, .stepsFailed, .badVersion,
  ]
  private static let consequenceRows: [ScoreRow] = [
    .watchLongest, .rolloutInFault, .catchUp, .nodesLost, .nodesUnmanaged, .healthyNotReady,
    .healthyEvicted, .podsDown, .podsMissingFor, .doubleRun, .headroom, .lostWrites,
    .dataLossWindow, .lostUpdates, .lagLongest, .lagAmongOthers, .drift, .clusterFaultDowntime,
    .clusterFaultDeployBlocked, .strandedWrites, .regionsNotRecovered, .changesNotCopied,
    .emptyLookups, .leaseBlocks,
  ]

  package static let callsFailed: ScoreRow = ScoreRow(
    "callsFailed", .partsPerMillion, "calls failed, share of run", "share of failed calls",
    harm: .aboveZero, main: .callDowntime, replacement: .callsFailedInOutage, traits: [.alwaysShown]
  ) { "over the whole run, \($0.value) of the users' calls\($0.origin) fail" }
  package static let callDowntime: ScoreRow = ScoreRow(
    "callDowntime", .nanoseconds, "user downtime, total", "users' downtime", harm: .aboveZero,
    traits: [.alwaysShown]
  ) {
    let place = $0.scope.place ?? $0.place
    guard let share = $0.scope.share else { return "calls\(place) fail for \($0.value)" }
    return $0.scope.isMajority
      ? "users\(place) are down for \($0.length)"
        + $0.outages(inWhich: "\(share) of their calls fail")
      : "\(share) of the calls\(place) fail for \($0.value)"
  }
  package static let callsFailedInOutage: ScoreRow = ScoreRow(
    "callsFailedInOutage", .partsPerMillion, "calls failed in that time",
    "share of failed calls during the outage", harm: .aboveZero, main: .callDowntime,
    traits: [.unranked]
  ) { "during the outage, \($0.value) of the users' calls\($0.origin) fail" }
  package static let dataLoss: ScoreRow = ScoreRow(
    "dataLoss", .nanoseconds, "data loss (RPO)", "data loss", harm: .aboveZero,
    traits: [.alwaysShown, .essential], unbounded: "unknown"
  ) { "\($0.value) of acknowledged writes are lost" }
  package static let leasesLost: ScoreRow = ScoreRow(
    "leasesLost", .count, "leases lost", "number of lost leases", harm: .aboveZero
  ) { "\($0.counted("lease is lost", "leases are lost")) while in use" }
  package static let leaseBlocks: ScoreRow = ScoreRow(
    "leaseBlocks", .nanoseconds, "dead holder's lease, longest",
    "time for which a dead holder's lease blocks others", harm: .aboveZero
  ) { "a dead holder's lease blocks others for \($0.value) after its last renewal" }
  package static let requestsFailed: ScoreRow = ScoreRow(
    "requestsFailed", .partsPerMillion, "API requests failed, whole run",
    "share of failed API requests", harm: .aboveZero, main: .apiDowntime,
    replacement: .requestsFailedInFault, traits: [.alwaysShown]
  ) { "over the whole run, \($0.share) of the \($0.failingRequests)\($0.origin) fail" }
  package static let requestsFailedInFault: ScoreRow = ScoreRow(
    "requestsFailedInFault", .partsPerMillion, "API requests failed in fault",
    "share of failed API requests during the fault", harm: .aboveZero, main: .apiDowntime
  ) { "\($0.periods.during), \($0.share) of the \($0.failingRequests)\($0.origin) fail" }
  package static let requestsPending: ScoreRow = ScoreRow(
    "requestsPending", .partsPerMillion, "API requests still waiting",
    "share of the API requests that still wait at the end",
    harm: Harm { value, _, _ in value > 500_000 }, traits: [.shownIfHarmed, .unranked]
  ) { "\($0.value) of the API requests\($0.origin) still wait for an answer when the run ends" }
  package static let apiDowntime: ScoreRow = ScoreRow(
    "apiDowntime", .nanoseconds, "API downtime, total", "API downtime", harm: .aboveZero,
    traits: [.alwaysShown]
  ) {
    if let cluster = $0.scope.owner {
      let origin = $0.figure.isEverywhere ? "" : $0.origin
      return "the API of \(cluster) accepts no write\(origin) for \($0.length)\($0.outages())"
    }
    let everywhere = $0.figure.isSimultaneous.map {
      $0 ? " in any region" : " in each region, at different times"
    }
    let place = $0.figure.isEverywhere ? everywhere ?? " in each region" : $0.place
    let request = $0.request
    let failure = $0.scope.design.map { "\($0) serves no \(request)" } ?? "no \(request) succeeds"
    return "\(failure) for \($0.length)\($0.scope.place ?? place)\($0.outages())"
  }
  package static let regionsDown: ScoreRow = ScoreRow(
    "regionsDown", .count, "regions with downtime", "number of regions with downtime",
    traits: [.essential]
  ) { "\($0.counted("region has", "regions have")) downtime" }
  package static let regionsNotRecovered: ScoreRow = ScoreRow(
    "regionsNotRecovered", .count, "regions not recovered", "number of regions that do not recover",
    traits: [.minor, .shownIfHarmed]
  ) { "\($0.counted("region does", "regions do")) not recover" }
  package static let deployBlocked: ScoreRow = ScoreRow(
    "deployBlocked", .nanoseconds, "no cluster can deploy, total",
    "time in which nothing can be deployed", harm: .aboveZero
  ) { "nothing can be deployed for \($0.length)\($0.outages())" }
  package static let deployPartlyBlocked: ScoreRow = ScoreRow(
    "deployPartlyBlocked", .nanoseconds, "cluster or region cannot deploy",
    "time in which some cluster or region cannot deploy",
    harm: Harm { value, _, card in value > card[.deployBlocked]?.value ?? 0 },
    traits: [.minor]
  ) { "\($0.scope.owner ?? "at least one cluster or region") cannot deploy for \($0.value)" }
  package static let stepsFailed: ScoreRow = ScoreRow(
    "stepsFailed", .count, "operator steps failed", "number of failed operator steps",
    harm: Harm { value, _, card in value > 0 && !card.hasUnfinishedRollout }
  ) { "\($0.value) of the operator's steps did not succeed" }
  package static let badVersion: ScoreRow = ScoreRow(
    "badVersion", .partsPerMillion, "bad version, share of pods",
    "share of the application that gets the bad version", harm: .aboveZero,
    unbounded: "no guarantee"
  ) { "the bad version is deployed to \($0.value) of the application" }
  package static let watchLongest: ScoreRow = ScoreRow(
    "watchLongest", .nanoseconds, "watch delay, longest", "longest watch delay",
    harm: .atLeast(milliseconds: 1_000, factor: 3), baseline: .watchMedian,
    traits: [.minor, .shownIfHarmed]
  ) { "the slowest watch event takes \($0.value)\($0.place)" }
  package static let rolloutInFault: ScoreRow = ScoreRow(
    "rolloutInFault", .nanoseconds, "disturbed rollout, longest",
    "longest rollout time during the fault",
    harm: Harm { value, _, _ in value > 60_000_000_000 }, unbounded: "unfinished"
  ) { "\($0.periods.during), a rollout takes \($0.value)" }
  package static let catchUp: ScoreRow = ScoreRow(
    "catchUp", .nanoseconds, "member catch-up, longest", "longest catch-up of a member",
    harm: Harm { value, _, card in value >= 1_000_000_000 && card[.catchUp]?.bound == nil },
    traits: [.minor, .shownIfHarmed]
  ) { "an etcd member\($0.place) spends \($0.value) catching up with its cluster" }
  package static let nodesLost: ScoreRow = ScoreRow(
    "nodesLost", .count, "dead nodes", "number of dead nodes", traits: [.essential, .unranked]
  ) { "\($0.counted("node loses", "nodes lose")) power" }
  package static let nodesUnmanaged: ScoreRow = ScoreRow(
    "nodesUnmanaged", .count, "running nodes out of contact",
    "number of running nodes out of contact", harm: .aboveZero, main: .healthyNotReady,
    traits: [.minor]
  ) { "\($0.counted("running node loses", "running nodes lose")) contact with the control plane" }
  package static let healthyNotReady: ScoreRow = ScoreRow(
    "healthyNotReady", .count, "healthy nodes NotReady", "number of healthy nodes marked NotReady",
    harm: .aboveZero
  ) { "\($0.counted("healthy node is", "healthy nodes are")) marked NotReady" }
  package static let healthyEvicted: ScoreRow = ScoreRow(
    "healthyEvicted", .count, "running pods evicted", "number of running pods evicted",
    harm: .aboveZero
  ) { "\($0.counted("running pod is", "running pods are")) evicted" }
  package static let podsDown: ScoreRow = ScoreRow(
    "podsDown", .partsPerMillion, "pods down, peak share", "peak share of unavailable pods",
    harm: .aboveZero, main: .podsMissingFor
  ) { "at the worst moment, \($0.value) of \($0.pods) are unavailable" }
  package static let podsMissingFor: ScoreRow = ScoreRow(
    "podsMissingFor", .nanoseconds, "pods missing, longest", "time for which pods are missing",
    harm: .aboveZero
  ) {
    if $0.scope.isOnlyPod, let service = $0.scope.owner {
      return "the only pod of \(service) is missing for \($0.value)"
    }
    let share = $0.scope.share.map { "up to \($0)" } ?? "some"
    return "\(share) of \($0.pods) are missing for \($0.value)"
  }
  package static let doubleRun: ScoreRow = ScoreRow(
    "doubleRun", .nanoseconds, "duplicate pods, longest", "time with duplicate pods",
    harm: .aboveZero
  ) { "some pods run both in their old cluster and in a new one for \($0.value)" }
  package static let headroom: ScoreRow = ScoreRow(
    "headroom", .partsPerMillion, "headroom needed", "headroom needed", traits: [.minor]
  ) { "the surviving pods get \($0.value) more calls" }
  package static let lostWrites: ScoreRow = ScoreRow(
    "lostWrites", .count, "acknowledged writes lost", "number of lost writes", harm: .aboveZero
  ) { "\($0.counted("acknowledged write is", "acknowledged writes are")) lost" }
  package static let changesNotCopied: ScoreRow = ScoreRow(
    "changesNotCopied", .count, "changes not copied", "number of changes that are not copied",
    harm: .aboveZero, traits: [.shownIfHarmed]
  ) {
    let region = $0.figure.filter[.to]?.split(separator: ":").last ?? "another cluster"
    return "\($0.counted("change is", "changes are")) not copied to \(region)"
  }
  package static let emptyLookups: ScoreRow = ScoreRow(
    "emptyLookups", .count, "empty lookups after an export", "number of empty lookups",
    harm: .aboveZero, traits: [.shownIfHarmed]
  ) {
    let verb = $0.figure.value == 1 ? "finds" : "find"
    return "\($0.counted("lookup", "lookups"))\($0.origin) \(verb) no endpoint"
  }
  package static let dataLossWindow: ScoreRow = ScoreRow(
    "dataLossWindow", .nanoseconds, "data loss window (RPO)", "data loss window",
    traits: [.alwaysShown, .essential], unbounded: "unlimited"
  ) { "the writes of the last \($0.value) can be lost" }
  package static let lostUpdates: ScoreRow = ScoreRow(
    "lostUpdates", .count, "updates overwritten", "number of overwritten updates", harm: .aboveZero
  ) { "\($0.counted("update is", "updates are")) silently overwritten by another cluster" }
  package static let lagLongest: ScoreRow = ScoreRow(
    "lagLongest", .nanoseconds, "replication lag, longest", "longest replication lag",
    harm: .atLeast(milliseconds: 1_000, factor: 3), baseline: .lagTail,
    traits: [.minor, .shownIfHarmed]
  ) { "the replication lag reaches \($0.value)\($0.place)" }
  /// The lag between the clusters that are neither down nor cut off, in a run in which some are.
  package static let lagAmongOthers: ScoreRow = ScoreRow(
    "lagAmongOthers", .nanoseconds, "replication lag of the others, longest",
    "longest replication lag between the other clusters",
    harm: .atLeast(milliseconds: 1_000, factor: 3), baseline: .lagTail,
    traits: [.minor, .shownIfHarmed]
  ) { "the replication lag\($0.scope.place ?? "") reaches \($0.value)" }
  // Only a plan has these two, from the trials in which one cluster breaks as a whole.
  package static let clusterFaultDowntime: ScoreRow = ScoreRow(
    "clusterFaultDowntime", .nanoseconds, "broken cluster: calls fail",
    "users' downtime when a cluster breaks"
  ) { "when a cluster breaks, calls fail for \($0.value)" }
  package static let clusterFaultDeployBlocked: ScoreRow = ScoreRow(
    "clusterFaultDeployBlocked", .nanoseconds, "broken cluster: no deploys",
    "time without deployments when a cluster breaks"
  ) { "when a cluster breaks, nothing can be deployed for \($0.value)" }
  /// Only a plan has this, from the trials with a partition. Its `dataLoss` is from the others.
  package static let strandedWrites: ScoreRow = ScoreRow(
    "strandedWrites", .nanoseconds, "partition: writes stranded",
    "span of writes that a partition strands", unbounded: "whole outage"
  ) { "a partition strands \($0.value) of acknowledged writes" }
  package static let drift: ScoreRow = ScoreRow(
    "drift", .nanoseconds, "manual edit stays, longest", "lifetime of a manual edit",
    harm: .atLeast(milliseconds: 1_000)
  ) { "a manual edit stays in place for \($0.value)\($0.place)" }
}
