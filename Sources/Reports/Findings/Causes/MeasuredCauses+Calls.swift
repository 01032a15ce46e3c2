import FedsimResults
import FedsimScorecards
import FedsimSimKernel

// The breakdowns of the users' downtime and of their failed calls.
extension MeasuredCauses {
  /// Returns the parts of one outage of users; nil if none are recorded.
  package func callDowntime(_ figure: ScoreFigure) -> Breakdown? {
    let region = card[.callDowntime]?.region == nil ? nil : figure.filter[.region]
    let waits = waitsOfCalls(figure)
    let subject = Breakdown.Subject(
      .callDowntime, region: region, isLowerBound: figure.isUnrecovered)
    var found = Breakdown(.callDowntime, subject, waits.map(\.part))
    let remaining = remainingBlockers(of: .callDowntimeBy, figure).map { labels in
      waits.first { $0.kind == labels[.kind] && $0.services.contains(labels[.service] ?? "") }?.part
        .cause
        ?? failedCalls(labels, 0)?.cause
    }
    found?.blame(remaining: remaining)
    return found
  }

  /// A part of the users' downtime, with the `kind` label and the services that it stands for.
  private typealias CallWait = (kind: String, services: [String], part: Breakdown.Part)

  /// Returns the parts of `figure`. Services that wait for the same thing at once share one.
  private func waitsOfCalls(_ figure: ScoreFigure) -> [CallWait] {
    let overlaps = counts(of: .callDowntimeOverlap, like: figure)
    var waits = counts(of: .callDowntimeBy, like: figure).compactMap { labels, time -> CallWait? in
      guard var part = failedCalls(labels, time) else { return nil }
      part.overlap = overlaps.first { $0.labels == labels }?.count ?? 0
      return (labels[.kind] ?? "", [labels[.service] ?? ""], part)
    }
    let total = waits.map(\.part).sum
    let presence = counts(of: .callWait, like: figure)
    for kind in waits.map(\.kind).distinct {
      guard var joint = jointWait(among: waits.filter { $0.kind == kind }) else { continue }
      // Ending this wait gains at most the time in which the longest other one is absent.
      let longestOther = presence.filter { $0.labels[.kind] != kind }.map(\.count).max() ?? 0
      let gain = min(joint.part.amount, max(0, total &- longestOther))
      let lasts = presence.first { $0.labels[.kind] == kind }?.count ?? 0
      // Shorter waits pass unnoticed within one that spans the outage.
      let isWhole = lasts >= total / 50 * 49 && gain >= total / 2
      if isWhole { joint.part.amount = total }
      joint.part.overlap = joint.part.amount &- gain
      waits.removeAll { isWhole || $0.kind == kind && joint.services.contains($0.services[0]) }
      waits.append(joint)
    }
    assert(waits.map(\.part).sum == total, "the waits must add up to the downtime")
    return waits
  }

  /// Returns one wait for the notable ones among `alike`, if they mostly overlap; otherwise nil.
  private func jointWait(among alike: [CallWait]) -> CallWait? {
    let longest = alike.map(\.part.amount).max() ?? 0
    let notable = alike.filter { $0.part.amount >= longest / 5 }
    let parts = notable.map(\.part)
    let overlap = parts.reduce(0) { $0 &+ $1.overlap }
    guard parts.map(\.cause).distinct.count > 1, overlap > parts.sum / 2 else { return nil }
    let (kind, services) = (notable[0].kind, notable.flatMap(\.services).sorted())
    // The joined names are those of no service, so no setting of a single one applies.
    let labels = Labels(.service, services.joined(separator: "|")).with(kind: kind)
    guard var part = failedCalls(labels, parts.sum) else { return nil }
    part.cause.affected = services
    if case .phrase = part.label { part.label = .phrase(part.cause) }
    part.cause.setting = parts[0].cause.setting
    part.cause.services = parts.flatMap(\.cause.services)
    part.staleService = parts[0].staleService
    return (kind, services, part)
  }

  package func failedCalls(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    // Without a root cause in this scope, the calls count by what they have met.
    let causes = counts(of: .callRootCauses, like: figure)
    let all = causes.isEmpty ? counts(of: .callFailures, like: figure) : causes
    return Breakdown(
      row, .init(.failedCalls, region: figure.region), unit: .count, all.compactMap(failedCalls))
  }

  /// Returns the part for the calls whose root cause `labels` name.
  package func failedCalls(_ labels: Labels, _ amount: Int64) -> Breakdown.Part? {
    let (kind, service) = (labels[.kind] ?? "", labels[.service] ?? "")
    guard let blocker = Blocker(rawValue: kind) else {
      return CallFailure(rawValue: kind).map { failure in
        let cause = cause(of: failure, at: service)
        return Breakdown.Part(cause, amount)
      }
    }
    var part = blocker.part(amount, service: service, in: outcome)
    guard blocker.stopsAPI else { return part }
    let holdsLock = outcome.configuration.service(service).replication == .lock
    part.cause.effect = holdsLock ? .readOnly : .noRepair
    return part
  }

  private func cause(of failure: CallFailure, at service: String) -> RootCause {
    func named(_ key: Setting) -> RootCause { RootCause(.call(failure), key: key, of: service) }
    func ofService(_ detail: CauseDetail? = nil, key: Setting? = nil) -> RootCause {
      RootCause(.call(failure), detail, key: key, of: service, naming: [service])
    }
    let (hasNodes, settings) = (
      outcome.hasData(.readyCapacity), outcome.configuration.service(service)
    )
    return switch failure {
    case .undetected, .noBalancer: named(.globalBalancer)
    case .staleDNS: named(.balancerTTL)
    case .noSite, .timeout: RootCause(.call(failure))
    case .unreachable where !hasNodes: .deadEndpoints
    case .deadPod where !hasNodes: ofService(.noEndpointLeft)
    case .unreachable where settings.replication != nil:
      Blocker.primaryCutOff.part(0, service: service, in: outcome).cause
    case .unreachable: named(.routing)
    case .deadNode: named(.nodeCheck)
    case .overload: ofService(key: settings.hasFixedEndpoints ? .podRate : .replicas)
    case .deadPod, .noEndpoint, .badVersion, .noLeader, .lookup: ofService()
    }
  }
}
