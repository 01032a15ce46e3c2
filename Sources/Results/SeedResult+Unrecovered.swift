// Whether an outage had ended with its run, however the run's release has marked that.
extension SeedResult {
  /// Returns the labels of what still blocked the recovery at the end of the run, for the outages
  /// that match `filter` and whose parts the metric `parts` has.
  package func remainingBlockers(of parts: Metric, _ filter: Labels) -> [Labels] {
    records(of: .stillBlockedBy).map(\.labels).filter { $0.matches(filter.with(outage: parts)) }
  }

  /// Returns whether the users whose downtime has the labels `users` are down at the end.
  package func areUsersStillDown(_ users: Labels) -> Bool {
    guard records(of: .callDowntimeBy).isEmpty else {
      return !remainingBlockers(of: .callDowntimeBy, users).isEmpty
    }
    // Results before 0.5 mark only the region.
    let place = Labels(users.pairs.filter { $0.name == .region })
    return number(.unrecovered, place.with(kind: Metric.callDowntime.rawValue)) != nil
  }

  /// Returns whether the outage or the delay that `metric` measures had not ended. In a result from
  /// before 0.7, what is in flight at the end is an outage only beyond `usualAge`.
  package func isUnrecovered(_ metric: Metric, _ filter: Labels, usualAge: Int64) -> Bool {
    if let isStalled = hasStalledChanges(metric, filter) { return isStalled }
    let mark = Labels(filter.pairs.filter { ![.kind, .service].contains($0.name) })
      .with(kind: metric.rawValue)
    return records(of: .unrecovered).contains {
      // Results before 0.5 do not name the service.
      $0.labels.matches(mark) && $0.value.scalar ?? 0 > usualAge
        && $0.labels[.service] ?? filter[.service] == filter[.service] ?? $0.labels[.service]
    }
  }
}

extension Outcome {
  /// Returns whether the time that `metric` measures had not ended with some run.
  package func isOngoing(_ metric: Metric, _ filter: Labels = .none) -> Bool {
    guard runs.allSatisfy(\.cutShort.isEmpty) else {
      return runs.contains { !$0.unfinished(metric, filter).isEmpty }
    }
    // Results before 0.7 mark only outages.
    let outage = metric == .convergence ? .syncLag : metric
    return hasData(.unrecovered, filter: filter.with(kind: outage.rawValue))
  }
}
