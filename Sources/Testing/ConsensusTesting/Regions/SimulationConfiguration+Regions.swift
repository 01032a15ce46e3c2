extension SimulationConfiguration {
  /// The configuration before the test changed it.
  var defaults: SimulationConfiguration { prepared ?? SimulationConfiguration() }

  /// The reasons why no trial can have the `regions`.
  var regionProblems: [String] {
    guard let regions else { return [] }
    if let problem = regions.problem { return [problem] }
    let isDefault = !(source is SwarmSource) && members == defaults.members
    guard !isDefault, drawnMembers.upperBound < regions.count else { return [] }
    return ["members is \(drawnMembers), must allow one for each of \(regions.count) regions"]
  }

  /// Returns the configuration for a trial in the regions of `table`. Each region gets a member,
  /// and the time limits that the test has left at their defaults grow with the round trips.
  func fitted(to table: RegionTable) -> SimulationConfiguration {
    var fitted = self
    let count = table.names.count
    fitted.members = max(members.lowerBound, count)...max(members.upperBound, count)
    let (defaults, roundTrip) = (defaults, table.range.upperBound)
    func raise(_ setting: WritableKeyPath<Self, SimDuration>, toRoundTrips factor: Int64) {
      guard self[keyPath: setting] == defaults[keyPath: setting] else { return }
      fitted[keyPath: setting] = max(self[keyPath: setting], roundTrip * factor)
    }
    raise(\.timescale, toRoundTrips: 2)
    raise(\.load.timeout, toRoundTrips: 8)
    raise(\.duration, toRoundTrips: 50)
    raise(\.recoveryLimit, toRoundTrips: 100)
    return fitted
  }
}
