import FedsimDocuments
import FedsimFindings
import FedsimText

extension CauseDetail {
  /// Returns the words for a cause with this detail. `service` is the one that it affects.
  func words(service: String) -> CauseWords {
    switch self {
    case .blocked(let blocker, let blockage): .init(blocker.words(blockage, service: service).text)
    case .overlap(let causes): Self.words(forOverlapOf: causes.map { $0.brief ?? $0.text })
    case .queue(let queue, let place): queue.words(at: place)
    case .watchEvents(let place): "the CPU time to send each event to every watcher\(place.text)"
    case .rangeKeys(let place):
      "the CPU time for the keys that a range counts and returns\(place.text)"
    case .manyKeys(let place): "the apply loop\(place.text), which a change of many keys blocks"
    case .costlyRequests: "the CPU time of each request"
    case .networkDelay(let place): "network delays\(place.text)"
    case .slowFsync(let place): "slow WAL fsyncs\(place.text)"
    case .quorumTrip(let members, let isNew): Self.words(forQuorumOf: members, hasNewLeader: isNew)
    case .leaderTrip(let leader, let isNew):
      "the round trip to the \(isNew ? "new" : "etcd") leader, \(leader)"
    case .ownerTrip: "the round trip to the cluster that owns the objects"
    case .remoteMemberTrip: "the round trip to a member in another region"
    case .apiServerTrip(let region):
      "the round trip to the nearest working API server, in \(region)"
    case .leg(let leg, let region, let isToPrimary):
      leg.words(to: isToPrimary ? "the primary of \(service)" : service, in: region)
    case .earlierRenewals: "the wait for earlier renewals on the same stream"
    case .sessionVersion: "the wait for a version that the same clients have already seen"
    case .slowWatchers: "watchers that read events too slowly"
    case .elections(let areRepeated, let trigger): trigger.words(areRepeated: areRepeated)
    case .electionsNeverSucceed: "elections that never succeed"
    case .unreplacedLeader: "an unresponsive leader that no election has replaced"
    case .member(let stage, let name): stage.words(member: name)
    case .keptConnection:
      .init(agents: "clients", "keep their connection to an unresponsive member")
    case .noConnection: "clients without a connection to a member"
    case .heldByTCP: "messages that TCP holds until it retransmits after the fault"
    case .limitedCatchUp(let queue): "a member catching up, limited by \(queue.text)"
    case .blockedBackend: "defragmentation, which blocks the member's backend"
    case .blockedKeepalives: "keepalives that wait for a defragmentation"
    case .ownerDown(let owner): "the outage of \(owner.noun), which owns the objects"
    case .ownerUnreachable(let owner):
      .init(agents: "clients", "cannot reach \(owner.noun), which owns the objects")
    case .ownerDetection(let owner): "the wait for the election timeout in \(owner.noun)"
    case .clusterDown(let cluster): "the outage of \(cluster.noun)"
    case .clusterElection(let cluster): "the election of an etcd leader in \(cluster.noun)"
    case .clusterDisk(let cluster): "the slowed-down disk of \(cluster.noun)"
    case .controllersDown(let cluster): "the controllers of \(cluster.noun) being down"
    case .alarm(let full, let exitsMirror): Self.words(forAlarmOf: full, exitsMirror: exitsMirror)
    case .fleetCapacity: "the capacity of Fleet's hub, a rate that is fitted to published figures"
    case .backoffAfterAlarm: "an agent's backoff after the NOSPACE alarm"
    case .mirrorGivenUp: "a mirror that has given up after its retries"
    case .error(let message): "the error \"\(message)\""
    case .brokenConnections: "connections to API servers that are broken or refused"
    case .noSeats: "API servers that have no free seats"
    case .noEndpointLeft: "a cluster in which \(service) has no endpoint left"
    case .laggingStandby:
      "the promotion of a standby of \(service) that lacked writes which another had confirmed"
    case .noStandby(isPatroni: true): "Patroni giving up the synchronous standby of \(service)"
    case .noStandby: "a primary of \(service) taking writes while it had no standby"
    case .awaitedNodes: "the wait for nodes and pods"
    }
  }

  private static func words(forOverlapOf texts: [String]) -> CauseWords {
    texts.count == 2
      ? "two things at once: \(texts[0]), and \(texts[1])"
      : "three things at once: \(texts[0]); \(texts[1]); and \(texts[2])"
  }

  private static func words(forQuorumOf members: [String], hasNewLeader: Bool) -> CauseWords {
    let (leader, names) = (
      hasNewLeader ? "new leader" : "leader", members.joined(separator: " or ")
    )
    return "the round trip for a quorum, from the \(leader) to the member \(names)"
  }

  private static func words(forAlarmOf full: [String], exitsMirror: Bool) -> CauseWords {
    let place = full.count == 1 ? "the cluster \(full[0])" : "\(full.count) clusters"
    return "the NOSPACE alarm of \(place)\(exitsMirror ? ", which makes the mirror exit" : "")"
  }
}

extension CauseDetail.ElectionTrigger {
  fileprivate func words(areRepeated: Bool) -> CauseWords {
    let elections = areRepeated ? "elections that never settle" : "an election"
    switch self {
    case .delayedHeartbeats(let queue):
      let subject = areRepeated ? "repeated elections" : elections
      return "\(subject) after heartbeats were delayed by \(queue.text)"
    case .slowLink: return "\(elections) while the fault delays a link"
    case .roundTrip(let time):
      return "\(elections) at a round trip of \(PlainNumber.duration(time))"
    }
  }
}

extension WaitPlace {
  /// The words for the place, after a space; empty if it has no region.
  var text: String {
    guard ends.count > 1 else { return ends.first.map { " in \($0)" } ?? "" }
    return isBothWays ? " between \(ends.listed)" : " from \(ends[0]) to \(ends[1])"
  }
}

extension ClusterRole {
  var noun: String {
    switch self {
    case .hub: "the hub"
    case .center: "the broker or primary"
    case .member(let name): "the cluster \(name)"
    }
  }
}
