import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

extension MeasuredCauses {
  /// Returns one sentence for each of the `remarks(besides:isBrief:)`.
  func sentences(besides explained: [ScoreRow], isBrief: Bool = false) -> [String] {
    remarks(besides: explained, isBrief: isBrief).map { $0.sentence(in: outcome) }
  }
}

extension Remark {
  func sentence(in outcome: Outcome) -> String {
    switch self {
    case .breakdown(let breakdown): breakdown.sentence(in: outcome)
    case .overload(let overload): overload.sentence(in: outcome)
    case .failedStep(let step, let reason): "The step \"\(step)\" fails (\(reason))."
    case .unfinishedStep(let step): "The step \"\(step)\" does not finish."
    case .unfinishedRollout(let diagnosis):
      "The rollout does not finish \(Reason(diagnosis, in: outcome).detailed)."
    case .timersMustFail(let warning): warning.capitalizedFirst + "."
    case .remainingAlarm:
      "To clear the NOSPACE alarm, compact, `defragment` every member, and then run `disarmAlarm`."
    case .returningAlarm:
      "The NOSPACE alarm returns, because `disarmAlarm` frees no space. First compact "
        + "(`groups.compactEvery`) and `defragment` every member."
    case .lateConnections(let connections): connections.sentence
    case .diskStall(let time, let disk):
      "The disk stalls for up to \(PlainNumber.duration(time))"
        + "\(disk.remarks(in: outcome, after: nil)), which exceeds the election timeout."
    case .neverALeader: "An etcd cluster never has a leader that a majority can reach."
    case .newQuorum(let new, let old, let occasion):
      "\(occasion.text(in: outcome).capitalizedFirst), \(new) completes the quorum "
        + "instead of \(old)."
    case .restarts(let elections, let apiServers, let managers):
      Self.sentence(elections: elections, apiServers: apiServers, managers: managers)
    case .lagToDownCluster(let lag, let isReceiverDown):
      "Changes for \(outcome.withoutProvider(lag.filter[.to] ?? "")) wait "
        + "\(lag.isUnrecovered ? "at least" : "up to") \(PlainNumber.duration(lag.value ?? 0)), "
        + "including an outage of \(isReceiverDown ? "its cluster" : "their source")."
    case .fencedCluster: "A member cluster that loses contact with the hub stops its own workloads."
    case .lastCopyDeleted:
      "A member cluster that reconnects to the hub deletes an object that no other cluster runs."
    case .orphanedPods: "The deletion removes only the hub's object, and the pods keep running."
    case .unrevertedEdit: "The manual edit is not reverted in this run."
    case .forgottenServices(let time):
      "A restarted cluster needs up to \(PlainNumber.duration(time)) to find the remote "
        + "services again."
    case .mistakenHealthCheck: "The hub wrongly marks a healthy cluster NotReady."
    case .skewedCluster(let region, let cause):
      "The cluster in \(outcome.withoutProvider(region)) gets no objects, "
        + "\(Reason(cause, in: outcome).detailed)."
    case .failoverOff:
      "The hub does not move replicas out of a lost cluster, because its failover is off."
    case .fewPodsReplaced(let replaced, let stopped):
      "Only \(replaced.grouped) of the \(stopped.grouped) stopped pods are replaced."
    case .missingNodes(let count):
      "The surviving nodes lack room for all pods, which would need \(counted(count, "more node"))."
    case .neededReplicas(let service, let needed):
      "With \(needed.grouped) replicas, the busiest pods of \(service) would be at most 90% busy."
    case .lowReplicaLimit(let service, let needed, let limit):
      "The autoscaler's limit is too low as well: \(service) needs \(needed.grouped) "
        + "replicas (`\(Setting.maxReplicas.path(of: service))` is \(limit.grouped))."
    case .assumedStandby(let services):
      "The failover of \(services.listed) to another region assumes that the database's operator "
        + "has a standby there."
    }
  }

  private static func sentence(elections: Int64, apiServers: Int64, managers: Int64) -> String {
    let counts: [(event: String, count: Int64)] = [
      ("etcd elects a new leader", elections), ("an API server restarts", apiServers),
      ("a controller manager or scheduler loses its Lease", managers),
    ]
    let clauses = counts.filter { $0.count > 0 }.map { "\($0.event) \(timesText($0.count))" }
    return "During the run, \(clauses.listed)."
  }
}

/// Returns "once", "twice" or "3 times".
func timesText(_ count: Int64) -> String {
  count == 1 ? "once" : count == 2 ? "twice" : "\(count.grouped) times"
}

extension LateConnections {
  fileprivate var sentence: String {
    let clients = areOfAPIServers ? "API servers" : "clients"
    let clauses: [String?] = [
      shutdownDelay.map { "open streams delay etcd's shutdown by \(PlainNumber.duration($0))" },
      backoff.map {
        "\(clients) reconnect up to \(PlainNumber.duration($0)) late under gRPC's backoff"
      },
    ]
    let key = isPinned ? " (`\(Setting.etcdServers.rawValue)` is local)" : ""
    return clauses.compactMap(\.self).joined(separator: ", and ").capitalizedFirst + key + "."
  }
}
