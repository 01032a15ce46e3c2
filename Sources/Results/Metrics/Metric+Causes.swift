extension Metric {
  /// The metrics that say why a harm lasted and whether it ended, in the order of all output.
  static let causeMetrics: [Metric] = [
    .unrecovered, .stillBlockedBy, .callDowntimeBy, .callDowntimeOverlap, .callLeg, .callsServedIn,
    .keepAliveTimeouts, .apiDowntimeBy, .callRootCauses, .apiRootCauses,
    .deployBlockedBy, .deployPartlyBlockedBy, .rolloutWaits, .podOutageStage, .serviceOutageStage,
    .podOutageStart, .callWait, .failedBy, .firstFailure, .rangeTime, .remoteReadTrip,
    .outOfContact,
    .retransmissionWait, .disconnected, .disarmedWhileFull, .leasesLostBy, .leasesGivenUpBy,
    .addedDelay,
    .lagBy, .lagWait, .longestLagWait, .kindDowntime, .kindDowntimeStage, .slowRequestWait,
    .lagWithOutage,
    .lagBeyondOutage,
    .clusterDown,
    .loadDowntime, .failedOfKind, .unanswered, .inFlight, .idleLoad,
  ]

  public static let unrecovered: Metric = Metric(
    .scalar, "run.unrecovered", "outage at the end", .duration, .lower,
    [.cluster, .region, .operation, .to, .kind, .service], aggregation: .maximum,
    meaning: "Age of an outage that was still in progress when the run ended. `kind` is the name "
      + "of the metric that measures it, whose value is then only a lower bound. The metric is "
      + "absent if everything has recovered.")
  public static let stillBlockedBy: Metric = Metric(
    .scalar, "run.stillBlockedBy", "blocker at the end", .count, .lower,
    [.cluster, .region, .load, .operation, .from, .kind, .service], aggregation: .maximum,
    meaning: "1 for what still blocked the recovery from an outage when the run ended. `from` "
      + "is the name of the metric that divides the outage into parts, and `kind` is one of those "
      + "parts.")
  public static let callDowntimeBy: Metric = Metric(
    .scalar, "client.call.downtimeBy", "user downtime, by cause", .duration, .lower,
    [.region, .load, .kind, .service], needs: [.calls],
    meaning: "The parts of client.call.downtime. Time in which several waits overlap counts for "
      + "the one that ends first. `kind` is as in client.call.rootCauses.")
  public static let callDowntimeOverlap: Metric = Metric(
    .scalar, "client.call.downtimeOverlap", "user downtime, shared", .duration, .lower,
    [.region, .load, .kind, .service], needs: [.calls],
    meaning: "The time within each part of client.call.downtimeBy in which another wait would "
      + "have failed the calls too. Removing the cause gains only the rest of its part.")
  public static let callLeg: Metric = Metric(
    .scalar, "client.call.leg", "part of a call", .duration, .lower,
    [.region, .load, .kind, .service, .to], needs: [.calls], aggregation: .maximum,
    meaning: "Mean time of an attempt before the first fault, by `kind`: the users' round trip to "
      + "the cluster (entry), that to a service in the region `to` (hop), or a database's wait "
      + "for its replicas (commit). A result's phases have it in and after the fault.")
  public static let callsServedIn: Metric = Metric(
    .scalar, "client.call.servedIn", "calls by serving region", .count, .neither,
    [.region, .load, .service, .to, .kind], needs: [.calls],
    meaning: "Number of attempts before the first fault that went to an endpoint of the called "
      + "service in the region `to`. `kind` is why they left their region: "
      + RemoteCallReason.allCases.map(\.rawValue).joined(separator: ", ") + ".")
  public static let keepAliveTimeouts: Metric = Metric(
    .scalar, "client.keepAliveTimeouts", "keepalive timeouts", .count, .lower, [.region],
    meaning: "Number of connections to etcd members that clients closed after `load.keepAlive`.")
  public static let apiDowntimeBy: Metric = Metric(
    .scalar, "kubernetes.api.downtimeBy", "API downtime, by cause", .duration, .lower,
    [.cluster, .region, .kind], needs: [.kubernetes],
    meaning: "The parts of kubernetes.api.downtime. `kind` is as in kubernetes.api.rootCauses.")
  public static let callRootCauses: Metric = Metric(
    .scalar, "client.call.rootCauses", "failed calls by root cause", .count, .lower,
    [.region, .kind, .service], needs: [.calls],
    meaning: "Number of failed service calls, by what the system was waiting for when they "
      + "failed. `kind` is a cause of client.call.failures, or one of "
      + Blocker.allCases.map(\.rawValue).joined(separator: ", ") + ".")
  public static let apiRootCauses: Metric = Metric(
    .scalar, "kubernetes.api.rootCauses", "API failures by root cause", .count, .lower,
    [.cluster, .region, .kind], needs: [.kubernetes],
    meaning: "Number of failed kubectl commands, by the state of the control plane. `kind` is as "
      + "in client.call.rootCauses, or else as in kubernetes.api.failed.")
  public static let deployBlockedBy: Metric = Metric(
    .scalar, "kubernetes.deploy.blockedBy", "no deployments, by cause", .duration, .lower,
    [.cluster, .kind], needs: [.kubernetes],
    meaning:
      "The parts of kubernetes.deploy.blocked, by the first remaining cluster that a change "
      + "could not "
      + "reach and by what it would have waited for. `kind` is as in client.call.rootCauses.")
  public static let deployPartlyBlockedBy: Metric = Metric(
    .scalar, "kubernetes.deploy.partlyBlockedBy", "frozen cluster, by cause", .duration, .lower,
    [.cluster, .kind], needs: [.kubernetes],
    meaning: "The parts of kubernetes.deploy.partlyBlocked, as in kubernetes.deploy.blockedBy.")
  public static let rolloutWaits: Metric = Metric(
    .scalar, "kubernetes.rollout.waits", "waits of a rollout", .duration, .lower,
    [.cluster, .operation, .load, .kind], needs: [.kubernetes], aggregation: .maximum,
    meaning: "Time for which a rollout was held up. `kind` is as in client.call.rootCauses. A wait "
      + "for a rate limit counts by half while pods are also starting.")
  public static let podOutageStage: Metric = Metric(
    .scalar, "kubernetes.pods.outageStage", "stage of the pod outage", .duration, .lower,
    [.cluster, .kind], needs: [.kubernetes],
    meaning: "The parts of the longest kubernetes.pods.stoppedFor, of a service's pod if any "
      + "stopped. `kind` is as in kubernetes.pods.replacementStage.")
  public static let serviceOutageStage: Metric = Metric(
    .scalar, "kubernetes.pods.serviceOutageStage", "stage of a service's outage", .duration, .lower,
    [.cluster, .kind, .service], needs: [.kubernetes],
    meaning: "The same as kubernetes.pods.outageStage for the pods of each service.")
  public static let podOutageStart: Metric = Metric(
    .scalar, "kubernetes.pods.outageStart", "start of the pod outage", .duration, .neither,
    [.cluster, .service], needs: [.kubernetes], aggregation: .maximum,
    meaning:
      "Time at which the pod of kubernetes.pods.outageStage stopped, or with `service` that "
      + "of kubernetes.pods.serviceOutageStage."
  )
  public static let callWait: Metric = Metric(
    .scalar, "client.call.wait", "user downtime with a wait", .duration, .lower,
    [.region, .load, .kind], needs: [.calls],
    meaning: "The time within client.call.downtime in which any service had a wait of this `kind`. "
      + "These times can overlap.")
  public static let failedBy: Metric = Metric(
    .scalar, "client.failedBy", "failed requests by cause", .count, .lower,
    [.cluster, .region, .kind, .to], needs: [.load],
    meaning: "Number of failed requests to etcd, by the state of their member (`to`) while they "
      + "waited. `kind` is as in client.unservedStage, or the error if the member was healthy.")
  public static let firstFailure: Metric = Metric(
    .scalar, "client.firstFailure", "first failed request", .duration, .neither,
    [.cluster, .region, .load, .operation], needs: [.load], aggregation: .maximum,
    meaning: "Time at which the first failed read or write of a load was due.")
  public static let rangeTime: Metric = Metric(
    .distribution, "client.range.time", "time of a range", .duration, .lower,
    [.cluster, .region, .operation], needs: [.load],
    meaning: "Time that a member needed to read and encode the keys of a range, including its wait "
      + "behind other ranges.")
  public static let remoteReadTrip: Metric = Metric(
    .distribution, "client.remoteReadTrip", "trip of a remote read", .duration, .lower,
    [.cluster, .region, .load], needs: [.load],
    meaning: "Usual round trip of each serializable read that a member in another region served.")
  public static let outOfContact: Metric = Metric(
    .scalar, "raft.outOfContact", "member out of contact", .duration, .lower,
    [.cluster, .region, .kind, .to], needs: [.load], aggregation: .maximum,
    meaning: "Time for which the running member `to` was cut off from its leader (the `kind` "
      + "memberCutOff) or had not reconnected (reconnecting).")
  public static let retransmissionWait: Metric = Metric(
    .distribution, "client.retransmissionWait", "wait for a retransmission", .duration, .lower,
    [.region], needs: [.load],
    meaning: "Time for which a successful request or a watch waited until TCP retransmitted on a "
      + "connection that a cut had stalled.")
  public static let disconnected: Metric = Metric(
    .distribution, "client.disconnected", "time without a connection", .duration, .lower,
    [.region, .kind],
    meaning: "Time until a client of etcd had a connection again. `kind` is total, or one of its "
      + "parts: its member's gracefulStop, or a backoff of over 2 s after that member's return.")
  public static let disarmedWhileFull: Metric = Metric(
    .scalar, "store.disarmedWhileFull", "alarms disarmed too early", .count, .lower, [.cluster],
    meaning: "Number of steps that disarmed an alarm while a database was above 90% of its quota.")
  public static let leasesLostBy: Metric = Metric(
    .scalar, "client.lease.lostBy", "lost leases by cause", .count, .lower, [.region, .kind],
    needs: [.load],
    meaning: "Number of lost leases, by what held up their renewal for longest. `kind` is one of "
      + RenewalObstacle.allCases.map(\.rawValue).joined(separator: ", ") + ".")
  public static let leasesGivenUpBy: Metric = Metric(
    .scalar, "client.lease.givenUpBy", "leases given up by cause", .count, .lower,
    [.region, .kind],
    needs: [.load],
    meaning: "The part of client.lease.lostBy whose first keepalive got no answer within 5 s.")
  public static let addedDelay: Metric = Metric(
    .distribution, "network.addedDelay", "delay added by a fault", .duration, .lower,
    [.kind, .from, .to],
    meaning: "One-way delay that a fault adds to a link, sampled as queue.wait is.")
  public static let lagBy: Metric = Metric(
    .scalar, "federation.lagBy", "missing copies by cause", .count, .lower, [.from, .to, .kind],
    needs: [.federation],
    meaning: "In a run with a fault or a step, the missing copies between two regions, summed over "
      + "the samples of federation.lagShare.")
  public static let lagWait: Metric = Metric(
    .scalar, "federation.lagWait", "lag, by wait", .duration, .lower,
    [.cluster, .from, .to, .kind], needs: [.federation],
    meaning: "The sum of federation.lag over all copies, by what each waited for. `kind` is as in "
      + "federation.lagShare or queue.wait, or is partition, noQuorum, election or unexplained. "
      + "`cluster` is the one that was waited for.")
  public static let longestLagWait: Metric = Metric(
    .scalar, "federation.longestLagWait", "longest lag, by wait", .duration, .lower,
    [.cluster, .operation, .from, .to, .kind], needs: [.federation], aggregation: .maximum,
    meaning: "The waits of the slowest copy between two regions, labeled as in "
      + "federation.lagWait. The slowest copy of federation.lagWithOutage has the `operation` "
      + "withOutage.")
  public static let kindDowntime: Metric = Metric(
    .scalar, "client.worstDowntime", "downtime of the worst kind", .duration, .lower,
    [.cluster, .region, .operation], needs: [.load], aggregation: .maximum,
    meaning: "Downtime of the worst kind of request, region and target cluster. `operation` is "
      + "write, read, serializableRead, lookup or keepAlive. Unlike in client.unserved, slow "
      + "answers in a fault do not count.")
  public static let kindDowntimeStage: Metric = Metric(
    .scalar, "client.worstDowntimeStage", "downtime by kind and stage", .duration, .lower,
    [.cluster, .region, .operation, .kind, .to], needs: [.load],
    meaning: "The parts of client.worstDowntime, labeled as in client.unservedStage.")
  public static let slowRequestWait: Metric = Metric(
    .scalar, "client.slowRequestWait", "downtime of slow requests", .duration, .lower,
    [.cluster, .region, .operation, .kind, .from, .to], needs: [.load],
    meaning: "The stage slowRequests of client.worstDowntimeStage, by the longest delay on the "
      + "requests' way and its regions. `kind` is as in the `waits` of a result's attributions.")
  public static let lagWithOutage: Metric = Metric(
    .distribution, "federation.lagWithOutage", "lag with a cluster down", .duration, .lower,
    [.from, .to], needs: [.federation],
    meaning: "Replication lag of the changes whose source or target had lost its quorum.")
  public static let lagBeyondOutage: Metric = Metric(
    .distribution, "federation.lagBeyondOutage", "lag beyond an outage", .duration, .lower,
    [.from, .to], needs: [.federation],
    meaning: "The part of federation.lagWithOutage in which both clusters were up.")
  public static let clusterDown: Metric = Metric(
    .scalar, "federation.clusterDown", "cluster down", .duration, .lower, [.cluster, .region],
    needs: [.federation], aggregation: .maximum,
    meaning: "Time from the loss of a cluster's quorum until it had a leader again.")
  public static let loadDowntime: Metric = Metric(
    .scalar, "client.loadDowntime", "downtime of one load", .duration, .lower,
    [.cluster, .region, .load, .operation], needs: [.load], aggregation: .maximum,
    meaning: "The client.unserved of one kind of request of one load. It is recorded only for a "
      + "load that shares its region with another, whose successes can hide its downtime.")
  public static let failedOfKind: Metric = Metric(
    .scalar, "client.failedOfKind", "failed requests by kind", .count, .lower,
    [.cluster, .region, .load, .operation, .kind],
    meaning: "The failed requests, calls and kubectl requests. `kind` is the name of the latency "
      + "that they would have had, and the other labels are those of that metric.")
  public static let unanswered: Metric = Metric(
    .scalar, "run.unanswered", "work without a latency", .count, .lower,
    [.cluster, .region, .load, .operation, .from, .to, .kind], hasWindows: true,
    meaning: "Number of requests that failed, and of copies that will never arrive. `kind` is the "
      + "name of the latency or lag that they lack, and the other labels are those of that metric.")
  public static let inFlight: Metric = Metric(
    .distribution, "run.inFlight", "age of unfinished requests", .duration, .lower,
    [.cluster, .region, .load, .operation, .kind], hasWindows: true,
    meaning: "Age of each request that was still in flight when the run ended, labeled as in "
      + "run.unanswered.")
  public static let idleLoad: Metric = Metric(
    .scalar, "run.idleLoad", "load that sent nothing", .count, .lower,
    [.cluster, .region, .load, .operation, .kind], aggregation: .maximum,
    meaning: "1 for each region and kind of request of a load that sent no request from any "
      + "region after the warm-up. `kind` is the reason. The metric is absent for other loads.")
}
