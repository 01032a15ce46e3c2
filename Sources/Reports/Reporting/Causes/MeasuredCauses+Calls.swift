import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The breakdowns of the users' downtime and of their failed calls.
extension MeasuredCauses {
  /// Returns the parts of one outage of users; nil if none are recorded.
  package func callDowntime(_ figure: ScoreFigure) -> Breakdown? {
    let region = card[.callDowntime]?.region == nil ? nil : figure.filter[.region]
    let place = region.map { " in \(outcome.withoutProvider($0))" } ?? ""
    let waits = waitsOfCalls(figure)
    var found = Breakdown(
      .callDowntime, "calls\(place) fail for\(figure.atLeast)", waits.map(\.part))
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
    let shown =
      services.count > 5 ? services.prefix(4) + ["\(services.count - 4) other services"] : services
    let labels = Labels(.service, "each of \(shown.listed)").with(kind: kind)
    guard var part = failedCalls(labels, parts.sum) else { return nil }
    part.cause.setting = parts[0].cause.setting
    part.cause.services = parts.flatMap(\.cause.services)
    part.staleService = parts[0].staleService
    return (kind, services, part)
  }

  func failedCalls(_ row: ScoreRow, _ figure: ScoreFigure) -> Breakdown? {
    // Without a root cause in this scope, the calls count by what they have met.
    let causes = counts(of: .callRootCauses, like: figure)
    let all = causes.isEmpty ? counts(of: .callFailures, like: figure) : causes
    return Breakdown(
      row, "failed calls\(place(of: figure))", unit: .count, all.compactMap(failedCalls))
  }

  /// Returns the part for the calls whose root cause `labels` name.
  func failedCalls(_ labels: Labels, _ amount: Int64) -> Breakdown.Part? {
    let (kind, service) = (labels[.kind] ?? "", labels[.service] ?? "")
    guard let blocker = Blocker(rawValue: kind) else {
      return CallFailure(rawValue: kind).map { failure in
        let cause = cause(of: failure, at: service)
        return Breakdown.Part(cause.text, cause, amount)
      }
    }
    var part = blocker.part(amount, service: service, in: outcome)
    guard blocker.stopsAPI else { return part }
    part.cause.brief = part.cause.text
    let holdsLock = outcome.configuration.service(service).replication == .lock
    part.cause.words +=
      holdsLock
      ? ", which makes \(service) read-only" : ", so that Kubernetes cannot repair \(service)"
    return part
  }

  private func cause(of failure: CallFailure, at service: String) -> RootCause {
    func named(_ text: String, _ key: Setting) -> RootCause {
      RootCause(.call(failure), text, key, of: service)
    }
    func ofService(_ text: String, _ key: Setting? = nil) -> RootCause {
      RootCause(.call(failure), text, key, of: service, naming: [service])
    }
    let hasNodes = outcome.hasData(.readyCapacity)
    return switch failure {
    case .undetected:
      named("the time that the global balancer needs to notice a failed site", .globalBalancer)
    case .staleDNS: named("cached DNS answers that point to a failed site", .balancerTTL)
    case .noBalancer:
      named("the lack of a global balancer that would send users to another site", .globalBalancer)
    case .noSite:
      RootCause(.call(failure), "the lack of any running site that the users can reach", nil)
    case .unreachable where !hasNodes:
      .deadEndpoints
    case .deadPod where !hasNodes:
      ofService("a cluster in which \(service) has no endpoint left")
    case .unreachable where outcome.configuration.service(service).replication != nil:
      Blocker.primaryCutOff.part(0, service: service, in: outcome).cause
    case .unreachable: named("routing to pods in a region that is cut off", .routing)
    case .deadNode: named("dead nodes that the load balancer still uses", .nodeCheck)
    case .deadPod: ofService("dead pods that the Service \(service) still lists")
    case .noEndpoint: ofService("the Service \(service) having no ready pod")
    case .badVersion: ofService("a bad version of \(service) that passes its readiness probe")
    case .overload:
      ofService(
        "the overload of the pods of \(service)",
        outcome.configuration.service(service).hasFixedEndpoints ? .podRate : .replicas)
    case .noLeader: ofService("\(service) having no leader or primary")
    case .timeout: RootCause(.call(failure), "responses that take longer than the users wait", nil)
    case .lookup: ofService("failed lookups of the name \(service)")
    }
  }
}
