import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// Why the application's databases have lost writes, and what a figure of that loss leaves out.
struct DataLossCauses {
  @Indirect var outcome: Outcome
  let card: Scorecard

  /// Returns the services for which `metric` is above zero in any seed.
  private func services(with metric: Metric, _ filter: Labels) -> [String] {
    outcome.runs.flatMap { $0.wholeRunRecords(metric) }
      .filter { $0.scalar > 0 && $0.labels.matches(filter) }
      .compactMap { $0.labels[.service] }.distinct
  }

  /// The lost writes of the worst seed by their cause; nil if there are none.
  var breakdown: Breakdown? {
    guard let figure = card[.dataLoss], figure.value != nil else { return nil }
    let parts = outcome.runs[figure.worstRun].wholeRunRecords(.dataLostWrites).compactMap {
      record -> Breakdown.Part? in
      guard let kind = record.labels[.kind].flatMap(WriteLoss.init) else { return nil }
      let cause = cause(kind, in: record.labels[.service] ?? "")
      return Breakdown.Part(cause, record.scalar)
    }
    return Breakdown(.dataLoss, .init(.lostWrites), unit: .count, parts)
  }

  private func cause(_ kind: WriteLoss, in service: String) -> RootCause {
    let hasLag = outcome.configuration.duration(of: .replicationLag, for: service) ?? 0 > 0
    if outcome.configuration.service(service).isSynchronous {
      return causeDespiteStandby(kind, in: service)
    }
    let key: Setting = kind == .lag && hasLag ? .replicationLag : .synchronous
    return RootCause(.writeLoss(kind), key: key, of: service, naming: [service])
  }

  /// Returns why a synchronous database has lost writes.
  private func causeDespiteStandby(_ kind: WriteLoss, in service: String) -> RootCause {
    if outcome.configuration.service(service).acceptsAnyStandby, kind != .standbyGivenUp {
      return RootCause(
        .setting(.synchronousStandby), key: .synchronousStandby, of: service, naming: [service])
    }
    guard kind == .standbyGivenUp || kind == .twoPrimaries else {
      return RootCause(.writeLoss(.lag), .laggingStandby, of: service, naming: [service])
    }
    let isPatroni = outcome.configuration.service(service).replication == .lock
    return RootCause(
      .writeLoss(.standbyGivenUp), .noStandby(isPatroni: isPatroni), of: service, naming: [service])
  }

  /// The condition of an automatic failover to another region, if there was one.
  var remarks: [Remark] {
    let operated = services(with: .promotions, Labels(.kind, Promotion.acrossRegions.rawValue))
      .filter { outcome.configuration.service($0).replication == .primary }
    return operated.isEmpty ? [] : [.assumedStandby(services: operated)]
  }
}
