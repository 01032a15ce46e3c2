import Controllers
import Federation
import SimKernel

extension Plan {
  /// The demands of the clients, as text: two plans with equal texts can be compared. Whom the
  /// clients ask, and what the world is like, is left out.
  public var loadSignature: String {
    let demands = loads.map {
      "load from \(regions[$0.region].name): \($0.demandText(names: self))"
    }
    let times = [
      "duration \(durationText(duration.nanoseconds))",
      "warmup \(durationText(warmup.nanoseconds))",
    ]
    return (times + demands.sorted()).joined(separator: "\n") + "\n"
  }

  /// Everything that decides the course of a run except its seed, as text: equal texts give equal
  /// runs. Titles, expectations and the words of sources are left out.
  public var digestText: String {
    var lines = [
      "fedsim.plan/1", "duration \(duration.nanoseconds)", "warmup \(warmup.nanoseconds)",
    ]
    // Without a warm-up, measuring normally waits until the clusters serve.
    if warmup == .zero, !measuresOnceServing { lines.append("measured from the start") }
    for region in regions {
      lines.append(
        "region \(region.name) \(region.interZone.nanoseconds) \(region.intraZone.nanoseconds)")
    }
    for (number, link) in links.enumerated() where number / regions.count != number % regions.count
    {
      lines.append("link \(number / regions.count) \(number % regions.count) \(link.canonicalText)")
    }
    for group in groups { lines += group.canonicalLines }
    for load in loads {
      let target = if case .group(let number) = load.target { "\(number)" } else { "nearest" }
      lines.append(
        "load \(load.name) from \(load.region) to \(target)\(load.member.map { ".\($0)" } ?? "") "
          + load.demandText(names: self) + (load.failsOver ? ", fails over" : ""))
    }
    if let federation { lines += federation.canonicalLines }
    lines += faults.map(\.canonicalText)
    lines += steps.map(\.canonicalText)
    return lines.joined(separator: "\n") + "\n"
  }
}

extension LoadPlan {
  /// All but the name, the region and the target.
  fileprivate func demandText(names plan: Plan) -> String {
    let arrival =
      switch arrivals {
      case .poisson(let gap): "poisson every \(durationText(gap.nanoseconds))"
      case .fixed(let gap): "fixed every \(durationText(gap.nanoseconds))"
      case .closed(let clients, let think):
        "\(clients) clients thinking \(durationText(think.nanoseconds))"
      }
    let shares = mix.map { "\($0.operation.rawValue) \($0.weight)" }.joined(separator: " ")
    let limit =
      (timeout.map { ", timeout \(durationText($0.nanoseconds))" } ?? "")
      + (keepAlive.map { ", keepalive \(durationText($0.nanoseconds))" } ?? "")
    let name =
      service.flatMap { plan.federation?.services[$0].name }.map { ", service \($0)" } ?? ""
    return "\(arrival), \(shares), \(keyCount) \(keyChoice.rawValue) keys of \(ownership.rawValue) "
      + (namespace == Self.usualNamespace ? "" : "\(namespace)/")
      + "\(resource.rawValue), \(valueSize) bytes" + (keysExist ? " there" : "") + limit + name
      + (isByHand ? ", by hand" : "") + lossText
      + (memberChoice == .nearest ? "" : ", members \(memberChoice.rawValue)")
      + (chain == 1 ? "" : ", \(chain) in a chain")
      + (session.map { ", session \($0.rawValue)" } ?? "")
      + (request.map { ", asks for \($0)" } ?? "")
      + (endpointsIn.map { " in \($0)" } ?? "")
      + (addresses.map { ", of \($0) addresses" } ?? "")
      + (during.map { " from \($0.start.nanoseconds) to \($0.end.nanoseconds)" } ?? "")
      + shape.canonicalText
  }
}

extension LoadPlan {
  /// Nothing for what is usual.
  private var lossText: String {
    guard isLostWithRegion != Self.isUsuallyLostWithRegion(mix) else { return "" }
    return isLostWithRegion ? ", lost with their region" : ", not lost with their region"
  }
}

extension LoadShape {
  /// Nothing for the usual shape.
  fileprivate var canonicalText: String {
    if self == LoadShape() { return "" }
    return ", puts \(puts), span \(span.map { "\($0)" } ?? "all") limit \(limit), "
      + "ttl \(ttl.nanoseconds) keys \(leaseKeys), watch \(processing.nanoseconds) "
      + "\(progressEvery?.nanoseconds ?? 0) \(requiresLeader) \(wantsPrevious)"
  }
}

extension DistributionPlan {
  fileprivate var canonicalText: String {
    points.map { "\($0.partsPerMillion):\($0.value)" }.joined(separator: ",")
  }
}

extension LinkPlan {
  fileprivate var canonicalText: String {
    let limit = bytesPerSecond.map { "\($0)" } ?? "-"
    return "\(oneWay.nanoseconds) jitter \(jitter.canonicalText) loss \(lossPartsPerMillion) "
      + "\(isReliable ? "tcp" : "datagram") \(limit)"
      + (window == Self.usualWindow ? "" : " window \(window.map { "\($0)" } ?? "-")")
  }
}

extension GroupPlan {
  fileprivate var canonicalLines: [String] {
    let leader = preferredLeaderRegion.map { "\($0)" } ?? "-"
    let limit = quota == 2 << 30 ? "" : " quota \(quota)"
    let compaction = compactEvery.map { "\($0.nanoseconds)" } ?? "-"
    let head =
      "group \(name) leader \(leader) tick \(heartbeat.nanoseconds) \(electionTicks) "
      + "preVote \(preVote) checkQuorum \(checkQuorum) snapshot \(snapshotEvery) \(snapshotKeep) "
      + "compact \(compaction) machine \(machine.canonicalText) "
      + "timeout \(requestTimeout.nanoseconds)" + (readRetryReusesContext ? " sameRead" : "")
      + limit + (version == .newest ? "" : " etcd \(version)")
      + (sharedProcessors.map { " processors \($0)" } ?? "")
    return [head]
      + members.map { member in
        "member \(member.name) \(member.region) \(member.zone) "
          + (member.joinsLater ? "later " : member.isLearner ? "learner " : "voter ")
          + member.disk.canonicalText + member.throughputText
          + (member.hasLogDisk ? " log apart" : "")
          + (member.electionTicks.map { " ticks \($0)" } ?? "")
      }
  }
}

extension MemberPlan {
  /// Nothing for what is usual.
  fileprivate var throughputText: String {
    guard diskThroughput != Self.usualThroughput else { return "" }
    return " throughput \(diskThroughput.map { "\($0)" } ?? "-")"
  }
}

extension FederationPlan {
  fileprivate var canonicalLines: [String] {
    let head =
      "federation \(strategy.rawValue) batch \(watches.batchLimit) backoff "
      + "\(watches.backoff.lowerBound.nanoseconds) \(watches.backoff.upperBound.nanoseconds) "
      + "dead \(watches.streamDeadAfter.nanoseconds) "
      + "bookmark \(watches.bookmarkEvery.nanoseconds) "
      + "\(endpointChoice.rawValue) \(staleEndpoints.rawValue) ttl \(nameTTL.nanoseconds)"
      + (strategy.hasCenter ? " hub \(hub ?? 0)" : "")
      + (strategy == .snapshotDiff ? hub.map { " primary \($0)" } ?? "" : "")
      + (strategy.hasHub
        ? " placement \(placement.canonicalText) \(controllers.canonicalText)"
          + health.canonicalText : controllers.writesText)
      + (watches.compareEvery.map { " compare \($0.nanoseconds)" } ?? "")
      + (watchers == 1 ? "" : " watchers \(watchers)")
      + (watches.listEvery == .seconds(1) ? "" : " list \(watches.listEvery.nanoseconds)")
      + (system.name.map { " as \($0)" } ?? "")
      + (headlessChoice == .all ? "" : " headless \(headlessChoice.rawValue)")
    return [head]
      + (conflicts.map { ["conflicts \($0.rawValue)"] } ?? [])
      + clocksAhead.map { "clock of \($0.group) ahead \($0.by.nanoseconds)" }
      + shares.map { share in
        "share \(share.resource?.rawValue ?? "all")"
          + (share.namespace.map { " in \($0)" } ?? "") + " \(share.groups)"
      }
      + services.map { service in
        let backends = service.backends.map { "\($0.group):\($0.endpoints)" }
        return "service \(service.namespace)/\(service.name) \(backends.joined(separator: ","))"
          + (service.replicas.map { " runs \($0)" } ?? "")
          + (service.startTime == .seconds(5) ? "" : " starts \(service.startTime.nanoseconds)")
          + (service.hasVolumes ? " fixed" : "")
          + service.outside.map { " outside \($0)" }.joined()
          + (service.alias.map { " is \($0)" } ?? "") + (service.isHeadless ? " headless" : "")
          + service.routes.map { " \($0.host ?? "*")\($0.path):\($0.service)" }.joined()
          + (service.affinity.map { " stay \($0.nanoseconds)" } ?? "")
          + service.ports.sorted { $0.key < $1.key }.map { " port \($0.key):\($0.value)" }.joined()
          + service.exportedAt.sorted { $0.key < $1.key }
          .map { " from \($0.key):\($0.value.nanoseconds)" }.joined()
      }
  }
}

extension ControllerSettings {
  fileprivate var writesText: String {
    ownWrites.map { " writes \($0.perSecondText) \($0.burst)" } ?? ""
  }

  /// Nothing for the usual burst and waits.
  fileprivate var canonicalText: String {
    let calls =
      limit.map { limit in
        limit.perSecondText
          + (limit == RateLimit(rate: limit.rate) ? "" : " burst \(limit.burst)")
      } ?? "unlimited"
    return "workers \(workers) calls \(calls)"
      + writesText
      + (reportEvery.map { " reports \($0.nanoseconds)" } ?? "")
      + (retry == .fedsim
        ? ""
        : " retry \(retry.base.nanoseconds) \(retry.longest.nanoseconds) "
          + (retry.resetsOnReconnect ? "forgets" : "remembers"))
  }
}

extension HealthRule {
  fileprivate var canonicalText: String {
    (preset == .none ? "" : " health \(preset.rawValue) \(evictAfter?.nanoseconds ?? 0)")
      + (evictAfter == .zero ? " at once" : "")
      + (evictUnreadyAfter.map { " unready \($0.nanoseconds)" } ?? "")
      + (fenceAfter.map { " fence \($0.nanoseconds)" } ?? "")
      + (failbackAfter.map { " failback \($0.nanoseconds)" } ?? "")
  }
}

extension FederationPlan.Placement {
  var canonicalText: String {
    (clusters.map { "\($0)" } ?? "all") + (regions.map { " in \($0) regions" } ?? "")
      + (wave.map { " wave \($0) \(soak.nanoseconds)" } ?? "")
      + (preferred.isEmpty ? "" : " first \(preferred)") + (allowed.isEmpty ? "" : " of \(allowed)")
      + (deletion == .background ? "" : " \(deletion.rawValue)")
      + (deletionGrace.map { " \($0.nanoseconds)" } ?? "") + (correctsDrift ? "" : " drifts")
      + addedBytes.sorted { $0.key < $1.key }.map { " \($0.key)+\($0.value)" }.joined()
      + (division == .divided ? "" : " \(division.rawValue)")
      + weights.sorted { $0.key < $1.key }.map { " \($0.key)*\($0.value)" }.joined()
      + room.sorted { $0.key < $1.key }.map { " \($0.key)<=\($0.value)" }.joined()
  }
}

extension ScenarioFault {
  fileprivate var canonicalText: String {
    let length = duration.map { "\($0.nanoseconds)" } ?? "-"
    return "fault \(start.canonicalText) for \(length) \(kind.canonicalText)"
      + (refuses ? " refused" : "")
  }
}

extension ScenarioFault.MemberTarget {
  var canonicalText: String {
    switch self {
    case .member(let group, let member): "m\(group).\(member)"
    case .leader(let group): "l\(group)"
    case .region(let region): "r\(region)"
    }
  }
}

extension ScenarioFault.Start {
  var canonicalText: String {
    func watched(_ group: Int?) -> String { group.map { "\($0)" } ?? "any" }
    return switch self {
    case .at(let time): "at \(time.nanoseconds)"
    case .leaderElected(let count, let group): "leader \(count) \(watched(group))"
    case .commitReached(let index, let group): "commit \(index) \(watched(group))"
    case .afterFault(let fault, let delay): "after \(fault) \(delay.nanoseconds)"
    case .afterStep(let step, let delay): "after step \(step) \(delay.nanoseconds)"
    }
  }
}

extension ScenarioFault.Kind {
  fileprivate var canonicalText: String {
    func side(_ ends: [ScenarioFault.Endpoint]) -> String {
      ends.map { end in
        switch end {
        case .region(let region): "r\(region)"
        case .member(let group, let member): "m\(group).\(member)"
        }
      }.joined(separator: ",")
    }
    return switch self {
    case .crash(let target): "crash \(target.canonicalText)"
    case .pause(let target): "pause \(target.canonicalText)"
    case .slowDisk(let target, let extra): "slowDisk \(target.canonicalText) \(extra.nanoseconds)"
    case .regionLoss(let region): "regionLoss \(region)"
    case .partition(let from, let to, let both): "partition \(side(from)) \(side(to)) \(both)"
    case .linkDelay(let from, let to, let oneWay, let both):
      "linkDelay \(from) \(to) \(oneWay.nanoseconds) \(both)"
    case .memberLoss(let from, let to, let loss, let both):
      "memberLoss \(side(from)) \(side(to)) \(loss) \(both)"
    case .linkLoss(let from, let to, let loss, let both): "linkLoss \(from) \(to) \(loss) \(both)"
    case .transferLeader(let group, let member): "transferLeader \(group) \(member)"
    case .endpoints(let service, let group, let ready): "endpoints \(service) \(group) \(ready)"
    case .overreach(let group): "overreach \(group)"
    }
  }
}
