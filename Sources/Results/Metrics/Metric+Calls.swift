extension Metric {
  /// The metrics that count only the calls of services, in the order of all output.
  static let callMetrics: [Metric] = [
    .callsOffered, .callsCutBriefly, .callsSucceeded, .callsFailed, .callsPending, .callOKRatio,
    .callFailures,
    .callDowntime, .callDowntimeUncertainty, .callOutageShare, .callDetection, .readyCapacity,
    .capacityShortFor, .capacityLost, .capacityLostFor, .headroom, .peakPodRate, .neededReplicas,
  ]

  /// The metric that tells of service calls what this one tells of all requests; nil if none does.
  public var counterpartForCalls: Metric? {
    switch self {
    case .operationsOffered: .callsOffered
    case .operationsSucceeded: .callsSucceeded
    case .operationsFailed: .callsFailed
    case .operationsPending: .callsPending
    case .okRatio: .callOKRatio
    case .errors, .callsToDead: .callFailures
    case .outage, .unserved, .kindDowntime, .unavailable, .callsToDeadFor: .callDowntime
    default: nil
    }
  }

  public static let callsOffered: Metric = Metric(
    .scalar, "client.call.offered", "calls offered", .count, .neither, [.region, .load],
    needs: [.calls], hasWindows: true,
    meaning: "Number of service calls that started in the measured time. It is the sum of "
      + "client.call.ok, client.call.failed and client.call.pending. A retry is not a new call.")
  public static let callsCutBriefly: Metric = Metric(
    .scalar, "client.call.cutBriefly", "lost in a short cut", .count, .lower, [],
    needs: [.calls], meaning: "Messages of calls that a short partition has destroyed. See W221.")
  public static let callsSucceeded: Metric = Metric(
    .scalar, "client.call.ok", "answered calls", .count, .higher, [.region, .load],
    needs: [.calls], hasWindows: true, meaning: "Number of service calls that were answered.")
  public static let callsFailed: Metric = Metric(
    .scalar, "client.call.failed", "failed calls", .count, .lower, [.region, .load],
    aliases: ["failedCalls"], needs: [.calls], hasWindows: true,
    row: Row(rank: -99, inSweeps: true),
    meaning: "Number of service calls whose last attempt got an error or timed out.")
  public static let callsPending: Metric = Metric(
    .scalar, "client.call.pending", "pending calls", .count, .neither, [.region, .load],
    needs: [.calls], hasWindows: true,
    meaning: "Number of service calls whose outcome was still open at the end of the run.")
  public static let callOKRatio: Metric = Metric(
    .scalar, "client.call.okRatio", "call success rate", .ratio, .higher, [.region, .load],
    needs: [.calls], hasWindows: true, aggregation: .mean(weight: .callsOffered),
    meaning: "Share of the service calls that were answered, without those that were pending at "
      + "the end of the run.")
  public static let callFailures: Metric = Metric(
    .scalar, "client.call.failures", "failed calls by cause", .count, .lower,
    [.region, .kind, .service], needs: [.calls], hasWindows: true,
    meaning: "Number of failed service calls, by the `service` at which the last attempt failed "
      + "and by its cause. `kind` is one of "
      + CallFailure.allCases.map(\.rawValue).joined(separator: ", ") + ".")
  public static let callDowntime: Metric = Metric(
    .scalar, "client.call.downtime", "time below the objective", .duration, .lower,
    [.region, .load], aliases: ["userDowntime"], needs: [.calls], aggregation: .maximum,
    row: Row(rank: -98, inSweeps: true),
    meaning: "Total time in which the share of answered calls was below the load's `objective`. "
      + "Calls are judged in consecutive groups of at least 200. A period runs from the first "
      + "failed call of a group that misses the objective to the last failed call before a group "
      + "that meets it, plus the mean time between failed calls at each end. A pause that is too "
      + "long to be chance does not count. Without a filter, the worst region is reported.")
  public static let callDowntimeUncertainty: Metric = Metric(
    .scalar, "client.call.downtimeUncertainty", "uncertainty of the downtime", .duration, .neither,
    [.region, .load], needs: [.calls], aggregation: .maximum,
    meaning: "Time by which client.call.downtime could differ at a much higher rate of calls. Each "
      + "period adds the longest and the mean time between its failed calls. Without downtime, it "
      + "is the time of 30 calls, in which an outage that fails a tenth of them is just noticed.")
  public static let callOutageShare: Metric = Metric(
    .scalar, "client.call.failedInOutage", "calls failed in the outage", .ratio, .lower,
    [.region, .load], needs: [.calls], aggregation: .maximum,
    meaning: "Share of the calls that failed during client.call.downtime.")
  public static let callDetection: Metric = Metric(
    .distribution, "client.call.detection", "balancer detection time", .duration, .lower,
    [.region, .service], needs: [.calls],
    meaning: "Time from the failure of the site that a region's clients were using until the "
      + "global load balancer marked it as unhealthy.")
  public static let readyCapacity: Metric = Metric(
    .scalar, "client.capacity", "lowest ready capacity", .ratio, .higher, [.region, .service],
    aliases: ["capacity"], needs: [.endUsers], hasWindows: true, aggregation: .minimum,
    row: Row(rank: -97),
    meaning: "Lowest share of a service's initial replicas that were running in regions that the "
      + "users could reach. Results also hold it as a series over time.")
  public static let capacityShortFor: Metric = Metric(
    .scalar, "client.capacity.shortFor", "time with missing pods", .duration, .lower,
    [.region, .service], needs: [.endUsers], aggregation: .maximum,
    meaning:
      "Total time in which the users could reach fewer running pods of a service than it had "
      + "at the start, or than it has been scaled down to. A rolling update counts too.")
  public static let capacityLost: Metric = Metric(
    .scalar, "client.capacity.lost", "share of pods lost", .ratio, .lower, [.service],
    needs: [.endUsers], aggregation: .maximum,
    meaning: "Highest share of a service's replicas that were missing after a fault, an eviction "
      + "or a bad version. A pod that users of any region can reach is not missing, and neither is "
      + "one that an ordinary rolling update replaces.")
  public static let capacityLostFor: Metric = Metric(
    .scalar, "client.capacity.lostFor", "time with lost pods", .duration, .lower, [.service],
    needs: [.endUsers], aggregation: .maximum,
    meaning: "Longest period in which client.capacity.lost was above zero.")
  public static let headroom: Metric = Metric(
    .scalar, "client.headroom", "headroom needed", .ratio, .lower, [.service],
    aliases: ["headroom"], needs: [.endUsers], aggregation: .maximum, row: Row(rank: -96),
    meaning: "Share by which a fault raised the demand on a service's busiest pods, compared with "
      + "the start of the run. At 50%, those pods must normally be at most two thirds busy.")
  public static let peakPodRate: Metric = Metric(
    .scalar, "client.peakPodRate", "peak calls per pod", .rate, .lower, [.service],
    needs: [.endUsers], aggregation: .maximum,
    meaning: "Highest mean rate of calls that was meant for each of a service's busiest pods, "
      + "without retries. Calls fail if it exceeds `podRate`.")
  public static let neededReplicas: Metric = Metric(
    .scalar, "client.neededReplicas", "replicas needed", .count, .lower, [.service],
    needs: [.endUsers], aggregation: .maximum,
    meaning:
      "Number of replicas with which a service's busiest pods would have used at most 90% of "
      + "their `podRate`. Like client.peakPodRate, it needs open-loop loads without `during`, and "
      + "a service without `replication`.")
}

/// The reason why a call failed. These are the `kind` labels of `Metric.callFailures`.
public enum CallFailure: String, CaseIterable, BitwiseCopyable, Sendable {
  /// The call went to a failed site although another one worked: because the global balancer had
  /// not noticed yet, because the client had an old DNS answer, or because there is no balancer.
  case undetected, staleDNS, noBalancer
  /// The site had no running node or could not be reached, and no other site would have worked.
  case noSite
  /// The call or its response had to pass a partition between the entry and the pods.
  case unreachable
  /// The site's load balancer sent the call to a node that could not take it.
  case deadNode
  /// The call was routed to a pod that no longer ran.
  case deadPod
  case noEndpoint, overload
  /// The pod runs a bad version, which answers with an error.
  case badVersion
  /// A replicated service had no leader or primary.
  case noLeader
  /// The response took longer than the client waits.
  case timeout
  /// The service's name could not be resolved.
  case lookup
}
