import Federation
import JSON
import Plans
import Results
import SimKernel

/// A plan as text: every default filled in, every delay looked up, with names for numbers.
public struct ResolvedPlan {
  let plan: Plan

  public init(plan: Plan) { self.plan = plan }

  public var text: String { document.text(.fitted) + "\n" }

  private var document: JSONNode {
    [
      "name": .string(plan.name),
      "title": .string(plan.title),
      "question": .string(plan.question),
      "published": plan.published.map {
        ["claim": .string($0.text), "source": .string($0.source), "note": .string($0.note)]
      } ?? .null,
      "duration": time(plan.duration),
      "warmup": plan.measuresOnceServing ? "until the clusters serve" : time(plan.warmup),
      "seed": .number(plan.seed),
      "regions": .array(plan.regions.map(region)),
      "links": .array(links),
      "groups": .array(plan.groups.map(group)),
      "load": .array(plan.loads.map(load)),
      "federation": plan.federation.map(federation) ?? .null,
      "faults": .array(plan.faults.map(fault)),
      "steps": .array(plan.steps.map(step)),
      "expect": .array(plan.rules.map(rule)),
    ]
  }

  func time(_ duration: SimDuration) -> JSONNode {
    .string(duration.compactText)
  }

  func time(_ duration: SimDuration?, orElse word: String) -> JSONNode {
    duration.map(time) ?? .string(word)
  }

  func regionName(_ number: Int) -> String { plan.regions[number].name }

  func memberName(_ group: Int, _ member: Int) -> String {
    "\(plan.groups[group].name)/\(plan.groups[group].members[member].name)"
  }

  private func region(_ region: RegionPlan) -> JSONNode {
    [
      "name": .string(region.name), "interZone": time(region.interZone),
      "intraZone": time(region.intraZone),
    ]
  }

  /// Each pair once when both directions are alike.
  private var links: [JSONNode] {
    let count = plan.regions.count
    var found: [JSONNode] = []
    for from in 0..<count {
      for to in 0..<count where from != to {
        let (there, back) = (plan.links[from * count + to], plan.links[to * count + from])
        if there == back {
          if from < to { found.append(link(there, "between", from, to)) }
        } else {
          found.append(link(there, "from", from, to))
        }
      }
    }
    return found
  }

  private func link(_ link: LinkPlan, _ key: String, _ from: Int, _ to: Int) -> JSONNode {
    let ends: JSONNode =
      key == "between"
      ? [key: .strings([regionName(from), regionName(to)])]
      : [key: .string(regionName(from)), "to": .string(regionName(to))]
    return ends + [
      "oneWay": time(link.oneWay),
      "jitter": .string(link.jitter.name), "jitterPoints": ownPoints(of: link.jitter),
      "lossPpm": .number(link.lossPartsPerMillion),
      "reliable": .bool(link.isReliable),
      "bytesPerSecond": .number(link.bytesPerSecond),
      "window": .number(link.window),
      "estimated": .bool(link.isEstimated),
      "source": .string(link.source),
    ]
  }

  private func group(_ group: GroupPlan) -> JSONNode {
    [
      "name": .string(group.name),
      "preset": .string(group.preset),
      "version": .string("\(group.version)"),
      "leader": group.preferredLeaderRegion.map { .string(regionName($0)) } ?? .null,
      "heartbeat": time(group.heartbeat),
      "electionTimeout": time(group.heartbeat * Int64(group.electionTicks)),
      "preVote": .bool(group.preVote),
      "checkQuorum": .bool(group.checkQuorum),
      "snapshotEvery": .number(group.snapshotEvery),
      "snapshotKeep": .number(group.snapshotKeep),
      "compactEvery": time(group.compactEvery, orElse: "never"),
      "quota": .number(group.quota),
      "readRetryReusesContext": .bool(group.readRetryReusesContext),
      "processing": [
        "request": time(group.machine.request), "message": time(group.machine.message),
        "clientHop": time(group.machine.clientHop), "peerHop": time(group.machine.peerHop),
        "walWrite": time(group.machine.walWrite), "wakeUp": time(group.machine.wakeUp),
        "idleAfter": time(group.machine.idleAfter),
        "backendCommit": time(group.machine.backendCommit),
        "apply": time(group.machine.apply),
        "requestMegabyte": time(group.machine.requestMegabyte),
        "messageMegabyte": time(group.machine.messageMegabyte),
        "hopSpread": .string(group.machine.hopSpread.name),
        "hopSpreadPoints": ownPoints(of: group.machine.hopSpread),
      ],
      "sharedProcessors": .number(group.sharedProcessors),
      "requestTimeout": time(group.requestTimeout),
      "members": .array(
        group.members.map { member in
          [
            "name": .string(member.name), "region": .string(regionName(member.region)),
            "zone": .number(member.zone), "learner": .bool(member.isLearner),
            "joinsLater": .bool(member.joinsLater),
            "electionTimeout": time(
              group.heartbeat * Int64(member.electionTicks ?? group.electionTicks)),
            "disk": .string(member.disk.name), "diskPoints": ownPoints(of: member.disk),
            "diskThroughput": .number(member.diskThroughput), "logDisk": .bool(member.hasLogDisk),
          ]
        }),
    ]
  }

  /// Returns the points of a distribution that has no name of its own: parts per million, and the
  /// value in nanoseconds or, of a multiplier, parts per million.
  private func ownPoints(of distribution: DistributionPlan) -> JSONNode {
    guard ["own points", "measured"].contains(distribution.name) else { return .null }
    return .array(
      distribution.points.map { .array([.number($0.partsPerMillion), .number($0.value)]) })
  }

  private func load(_ load: LoadPlan) -> JSONNode {
    [
      "name": .string(load.name),
      "from": .string(regionName(load.region)),
      "to": target(load.target),
      "member": member(of: load),
      "failover": .bool(load.failsOver),
      "arrivals": arrivals(load.arrivals),
      "during": load.during.map { .array([time($0.start), time($0.end)]) } ?? "the whole run",
      "mix": .object(load.mix.map { ($0.operation.rawValue, .number($0.weight)) }),
      "objects": .string(load.ownership.rawValue),
      "keys": [
        "count": .number(load.keyCount), "choice": .string(load.keyChoice.rawValue),
        "exist": .bool(load.keysExist),
      ],
      "resource": .string(load.resource.rawValue),
      "namespace": .string(load.namespace),
      "valueSize": .number(load.valueSize),
      "timeout": time(load.timeout, orElse: "the member's request timeout and 2s"),
      "chain": .number(load.chain),
      "keepAlive": time(load.keepAlive, orElse: "the first request that times out"),
      "service": .string(load.service.flatMap { plan.federation?.services[$0].name }),
      "request": .string(load.request),
      "in": load.endpointsIn.map { .string(plan.groups[$0].name) } ?? .null,
      "addresses": .number(load.addressCount), "byHand": .bool(load.isByHand),
      "lostWithRegion": .bool(load.isLostWithRegion),
      "session": .string(load.session?.rawValue),
      "txn": ["puts": .number(load.shape.puts)],
      "range": [
        "keys": load.shape.span.map { .number($0) } ?? "all", "limit": .number(load.shape.limit),
      ],
      "lease": ["ttl": time(load.shape.ttl), "keys": .number(load.shape.leaseKeys)],
      "watch": [
        "processing": time(load.shape.processing),
        "progressEvery": time(load.shape.progressEvery, orElse: "never"),
        "requireLeader": .bool(load.shape.requiresLeader),
        "previousValue": .bool(load.shape.wantsPrevious),
      ],
    ]
  }

  private func member(of load: LoadPlan) -> JSONNode {
    guard let member = load.member else {
      return switch load.memberChoice {
      case .nearest: "the nearest that answers"
      case .inTurn: "all that answer, in turn"
      case .own: "the nearest only"
      case .leader: "the leader"
      }
    }
    guard case .group(let group) = load.target else { return .number(member) }
    return .string(memberName(group, member))
  }

  private func target(_ target: LoadPlan.Target) -> JSONNode {
    switch target {
    case .group(let number): .string(plan.groups[number].name)
    case .nearest: "nearest"
    }
  }

  private func arrivals(_ arrivals: LoadPlan.Arrivals) -> JSONNode {
    switch arrivals {
    case .poisson(let gap): ["poisson": ["meanGap": time(gap)]]
    case .fixed(let gap): ["fixed": ["gap": time(gap)]]
    case .closed(let clients, let think): ["clients": .number(clients), "think": time(think)]
    }
  }
}
