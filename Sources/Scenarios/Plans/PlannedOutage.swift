import FedsimFederation
import FedsimResults
import FedsimSimKernel

/// The regions and zones that the faults of a plan take down together at a fixed time.
public struct PlannedOutage: Equatable, Sendable {
  /// A whole region, or one of its zones.
  struct Place: Equatable, Sendable {
    var region: Int
    var zone: Int?
  }

  /// The part of the run for which the outage lasts.
  public let window: ExpectRule.Window
  var places: [Place]

  /// The time before the first outage that does not count as normal operation, because requests
  /// that start in it may still be in flight when the outage begins.
  public static let margin: SimDuration = .seconds(2)

  /// The regions that the outage hits, in ascending order.
  public var regions: [Int] { Set(places.map(\.region)).sorted() }

  /// Returns whether the outage leaves `group` without a majority of its initial voters.
  public func takesQuorum(of group: GroupPlan) -> Bool {
    let voters = group.members.filter { !$0.isLearner && !$0.joinsLater }
    let lost = voters.count { voter in
      places.contains { $0.region == voter.region && $0.zone ?? voter.zone == voter.zone }
    }
    return lost * 2 >= voters.count
  }
}

extension Plan {
  /// Whether an expectation uses a metric that judges each outage by itself.
  public var needsOutageMetrics: Bool {
    rules.contains { (rule: ExpectRule) -> Bool in
      guard case .metric(let metric, _) = rule.subject else { return false }
      return Metric.outageMetrics.contains { $0 == metric || $0 == rule.against?.metric }
    }
  }

  /// The outages that begin within the run, in order of time. Faults with the same start and end
  /// are one outage.
  public var outages: [PlannedOutage] {
    var places: [ExpectRule.Window: [PlannedOutage.Place]] = [:]
    for fault in faults {
      guard case .at(let start) = fault.start, start < duration, let place = fault.kind.lostPlace
      else { continue }
      let end = min(duration, start + (fault.duration ?? duration))
      places[.init(from: start.nanoseconds, to: end.nanoseconds), default: []].append(place)
    }
    return places.sorted { $0.key < $1.key }.map { PlannedOutage(window: $0.key, places: $0.value) }
  }

  /// Returns each cluster that holds original data and loses its quorum in `outage`, as its region
  /// and that of the nearest surviving copy. Without such a copy, `replica` is nil.
  public func lostClusters(in outage: PlannedOutage) -> [(region: Int, replica: Int?)] {
    let lost = groups.indices.filter { outage.takesQuorum(of: groups[$0]) }
    let homes = groups.map { $0.members[0].region }
    guard let federation, lost.count < groups.count else { return lost.map { (homes[$0], nil) } }
    func nearestGroup(to region: Int, of others: [Int]) -> Int? {
      others.first { homes[$0] == region }
        ?? others.min {
          links[region * regions.count + homes[$0]].oneWay
            < links[region * regions.count + homes[$1]].oneWay
        }
    }
    let hub = federation.owner.map { Int($0.index) }
    let writers = loads.filter { $0.mix.contains(where: \.operation.isWrite) }
    let origins =
      hub.map { [$0] }
      ?? writers.compactMap { $0.group ?? nearestGroup(to: $0.region, of: Array(groups.indices)) }
    return lost.filter(origins.contains).map { origin in
      let survivors = groups.indices.filter { !lost.contains($0) && homes[$0] != homes[origin] }
      return (homes[origin], nearestGroup(to: homes[origin], of: survivors).map { homes[$0] })
    }
  }
}

extension ScenarioFault.Kind {
  /// The region or zone that the fault takes down; nil for any other fault.
  fileprivate var lostPlace: PlannedOutage.Place? {
    if case .regionLoss(let region) = self { return .init(region: region, zone: nil) }
    guard case .kubernetes(let fault) = self, case .zone(let region, let zone) = fault.target
    else { return nil }
    return .init(region: region, zone: zone)
  }
}
