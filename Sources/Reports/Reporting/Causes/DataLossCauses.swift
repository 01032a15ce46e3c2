import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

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
      return Breakdown.Part(cause.text, cause, record.scalar)
    }
    return Breakdown(.dataLoss, "lost writes", unit: .count, parts)
  }

  private func cause(_ kind: WriteLoss, in service: String) -> RootCause {
    let hasLag = outcome.configuration.duration(of: .replicationLag, for: service) ?? 0 > 0
    if outcome.configuration.service(service).isSynchronous {
      return causeDespiteStandby(kind, in: service)
    }
    let text =
      switch kind {
      case .lag:
        "the asynchronous replication of \(service), whose last writes were still on their way"
      case .partition:
        "the primary of \(service) taking writes while it was cut off from the replica that "
          + "replaced it"
      case .replicaDown, .standbyGivenUp:
        "the promotion of a replica of \(service) that had been down"
      case .twoPrimaries:
        "the old primary of \(service) taking writes after another had been promoted"
      }
    return RootCause(
      .writeLoss(kind), text, kind == .lag && hasLag ? .replicationLag : .synchronous, of: service,
      naming: [service])
  }

  /// Returns why a synchronous database has lost writes.
  private func causeDespiteStandby(_ kind: WriteLoss, in service: String) -> RootCause {
    if outcome.configuration.service(service).acceptsAnyStandby, kind != .standbyGivenUp {
      return RootCause(
        .setting(.synchronousStandby),
        "writes of \(service) that only a standby near the primary had confirmed",
        .synchronousStandby, of: service, naming: [service])
    }
    guard kind == .standbyGivenUp || kind == .twoPrimaries else {
      return RootCause(
        .writeLoss(.lag),
        "the promotion of a standby of \(service) that lacked writes which another had confirmed",
        nil, naming: [service])
    }
    let text =
      outcome.configuration.service(service).replication == .lock
      ? "Patroni giving up the synchronous standby of \(service)"
      : "a primary of \(service) taking writes while it had no standby"
    return RootCause(.writeLoss(.standbyGivenUp), text, nil, naming: [service])
  }

  /// The sentence on the condition of an automatic failover to another region, if there was one.
  var sentences: [String] {
    let operated = services(with: .promotions, Labels(.kind, Promotion.acrossRegions.rawValue))
      .filter { outcome.configuration.service($0).replication == .primary }
    guard !operated.isEmpty else { return [] }
    return [
      "The failover of \(operated.listed) to another region assumes that the database's operator "
        + "has a standby there."
    ]
  }
}
