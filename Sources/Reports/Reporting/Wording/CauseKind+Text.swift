import FedsimFindings
import FedsimResults
import FedsimText

extension CauseKind {
  /// Returns the words for a cause that has no detail. `service` is the one that it affects.
  func words(service: String) -> CauseWords {
    switch self {
    case .blocker(let blocker): .init(blocker.words(.unknown, service: service).text)
    case .stage(let stage): stage.words(member: nil)
    case .queue(let queue): queue.words(at: .several)
    case .lag(let cause): cause.words
    case .renewal(let obstacle): obstacle.words
    case .lease(let wait): wait.words
    case .call(let failure): failure.words(service: service)
    case .writeLoss(let loss): loss.words(service: service)
    case .latency(let factor): factor.words
    case .pod(let stage): stage.words.text
    case .failover(let stage): stage.wordsOfWait.text
    case .rollout(let stage): stage.words.text
    case .rangeTime: "the CPU time for the keys that a range counts and returns"
    case .conflicts: "attempts that are repeated after a conflict"
    case .lookups: "lookups and retries"
    case .formerLeader: "a former leader, to which the requests had been forwarded"
    case .newConnection: "the connection that a member opens to forward a keepalive"
    case .unstableLeader: "elections that replace a leader which still works"
    case .quota: "a database that has reached its quota"
    case .requestSize: "requests that exceed etcd's size limit"
    case .processDown: "processes that are down"
    case .setting(.clientTimeout): "requests that outlast their timeout"
    case .setting(.conflicts): "concurrent writes, of which only one is kept"
    case .setting(.evictAfter): "the hub's eviction of a cluster that still runs them"
    case .setting(.endpointChoice), .setting(.routing): "load balancing over all endpoints"
    case .setting(.synchronousStandby):
      "writes of \(service) that only a standby near the primary had confirmed"
    case .timeouts: "timeouts"
    case .slowResponses: "API servers that get no answer from etcd"
    case .unexplainedTime: "time that is not explained"
    case .leg, .apiServerTrip, .networkDelay, .slowFsync, .error, .overlap, .setting:
      preconditionFailure("\(self) has no words without a detail")
    }
  }
}

extension QueueKind {
  func words(at place: WaitPlace) -> CauseWords {
    let location = place.text
    let links = place.ends.isEmpty ? "the links" : "the link\(location)"
    return switch self {
    case .linkDelay where place.ends.count == 2:
      "the delay that the fault adds to the link between \(place.ends.listed)"
    case .linkDelay: "the delay that the fault adds to a link"
    case .processor: "the busy CPU of the etcd members\(location)"
    case .largeValues: "the CPU time for large values\(location)"
    case .apply: "the apply loop of the etcd members\(location)"
    case .diskThroughput: "disk throughput\(location)"
    case .slowDisk: "the slowed-down disk\(location)"
    case .bandwidth: "the bandwidth of the link\(location)"
    case .window: "the TCP window of \(links)"
    case .slowStart: "TCP's slow start on \(links)"
    case .packetLoss: "packet loss on \(links)"
    }
  }
}

extension CallFailure {
  fileprivate func words(service: String) -> CauseWords {
    switch self {
    case .undetected: "the time that the global balancer needs to notice a failed site"
    case .staleDNS: "cached DNS answers that point to a failed site"
    case .noBalancer: "the lack of a global balancer that would send users to another site"
    case .noSite: "the lack of any running site that the users can reach"
    case .unreachable: "routing to pods in a region that is cut off"
    case .deadNode: "dead nodes that the load balancer still uses"
    case .deadPod: "dead pods that the Service \(service) still lists"
    case .noEndpoint: "the Service \(service) having no ready pod"
    case .badVersion: "a bad version of \(service) that passes its readiness probe"
    case .overload: "the overload of the pods of \(service)"
    case .noLeader: "\(service) having no leader or primary"
    case .timeout: "responses that take longer than the users wait"
    case .lookup: "failed lookups of the name \(service)"
    }
  }
}

extension CallLeg {
  func words(to target: String, in region: String) -> CauseWords {
    switch self {
    case .hop: "the round trip to \(target) in \(region)"
    case .commit: "the wait of \(target) for its replicas"
    case .entry: "the round trip from the users to the cluster"
    }
  }
}

extension WriteLoss {
  fileprivate func words(service: String) -> CauseWords {
    switch self {
    case .lag:
      "the asynchronous replication of \(service), whose last writes were still on their way"
    case .partition:
      .init(
        "the primary of \(service) taking writes while it was cut off from the replica that "
          + "replaced it")
    case .replicaDown, .standbyGivenUp:
      "the promotion of a replica of \(service) that had been down"
    case .twoPrimaries:
      "the old primary of \(service) taking writes after another had been promoted"
    }
  }
}

extension CauseKind.PodStage {
  var words: (title: String, text: CauseWords) {
    switch self {
    case .takeover: ("new manager", "the wait for a new controller manager")
    case .taintQueue: ("taint queue", "the rate at which dead nodes are tainted")
    case .restart: ("manager restart", "timers that a new controller manager starts again")
    case .evictionQueue: ("eviction queue", "the rate limit on evictions")
    case .nodeDeletion: ("node deletion", "the wait until the cloud deletes the Node")
    case .outOfService: ("out of service", "the wait for the out-of-service taint")
    case .startup: ("pod start", "scheduling and starting the new pod")
    }
  }
}

extension FailoverStage {
  /// The words for the wait that ends with this stage.
  var wordsOfWait: (title: String, text: CauseWords) {
    switch self {
    case .detected: ("detection", "the hub's health check of the lost cluster")
    case .evicted: ("toleration", "the hub's toleration of a cluster that is NotReady")
    case .shown: ("delivery", "delivering the change to the other clusters")
    case .started: ("pod start", "starting the new pods")
    default: preconditionFailure("\(self) is no part of a breakdown")
    }
  }
}

extension CauseKind.RolloutStage {
  var words: (title: String, text: CauseWords) {
    switch self {
    case .fetch: ("fetch", "the wait for the next poll of Git")
    case .waves: ("waves", "the wait for the earlier waves")
    case .delivery: ("delivery", "delivering the change to the last cluster")
    case .pods: ("pods", "replacing the pods, one batch after another")
    case .status: ("status", "the wait for the clusters' status at the hub")
    }
  }
}
