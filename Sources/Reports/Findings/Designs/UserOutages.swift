import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// Finds which outages of users are alike, so that one finding can stand for several of them.
struct UserOutages {
  let causes: MeasuredCauses

  private var card: Scorecard { causes.card }
  private var outcome: Outcome { causes.outcome }

  /// Returns the finding about `outage`. With `isLocal`, it is only about the outage's own region.
  func finding(about outage: CallOutage, isLocal: Bool = false) -> RowFinding {
    let (users, regions) = (
      users(of: outage), isLocal ? .one(region(of: outage)) : regions(of: outage)
    )
    var found = causes.bareFinding(.callDowntime, outage.downtime)
    (found.place, found.diagnosis) = (.users(users, regions), diagnosis(of: outage))
    // Outages that are alike share their finding. It has their highest share, as the table does.
    let covered = card.callOutages.filter {
      let isOfSameRegion = users == .all && region(of: $0) == region(of: outage)
      return isAlike($0, outage) && (regions == .all || isOfSameRegion)
    }
    found.share = (covered + [outage]).compactMap(\.share).max()
    let hasOtherCause =
      !isLocal
      && card.callOutages.contains {
        isCovered($0, by: outage) && diagnosis(of: $0)?.cause != found.cause
      }
    if hasOtherCause { found.extent = .localCause }
    return found
  }

  /// Returns the findings about the serious outages other than `main`. That about the longest is
  /// needed even if it has no new cause.
  func findings(besides main: CallOutage) -> [(finding: RowFinding, isNeeded: Bool)] {
    let serious = card.callOutages.filter {
      $0 != main
        && ($0 == card.longestCallOutage || $0.downtime.isUnrecovered
          || $0.downtime.value ?? 0 >= (main.downtime.value ?? 0) / 3)
    }
    let (covered, separate) = (
      serious.filter { isCovered($0, by: main) }, serious.filter { !isCovered($0, by: main) }
    )
    let ordered = covered + separate.sorted { $0.severity > $1.severity }
    return ordered.enumerated().map { index, outage in
      // An outage that an earlier finding covers is stated for its own region alone.
      let isLocal = ([main] + ordered[..<index]).contains { isCovered(outage, by: $0) }
      let isLongest = outage == card.longestCallOutage
      var found = finding(about: outage, isLocal: isLocal)
      if isCovered(outage, by: main), !isLongest { found.extent = .onlyCause }
      return (found, isLongest)
    }
  }

  private func diagnosis(of outage: CallOutage) -> Diagnosis? {
    causes.callDowntime(outage.downtime).map(Diagnosis.init)
  }

  private func region(of outage: CallOutage) -> String { outage.downtime.filter[.region] ?? "" }

  private func service(of outage: CallOutage) -> String? { outcome.service(of: outage.downtime) }

  /// Returns whether the finding about `other` is about every region, and so about `outage` too.
  private func isCovered(_ outage: CallOutage, by other: CallOutage) -> Bool {
    regions(of: other) == .all && isAlike(outage, other) && hasSameUsers(outage, other)
      && region(of: outage) != region(of: other)
  }

  /// Returns whether two outages differ by less than a fifth in their length and in their share.
  private func isAlike(_ one: CallOutage, _ other: CallOutage) -> Bool {
    func areClose(_ first: Int64?, _ second: Int64?) -> Bool {
      let (a, b) = (first ?? 0, second ?? 0)
      return min(a, b) >= max(a, b) / 5 * 4
    }
    return areClose(one.downtime.value, other.downtime.value) && areClose(one.share, other.share)
      && one.downtime.isUnrecovered == other.downtime.isUnrecovered
  }

  private func hasSameUsers(_ one: CallOutage, _ other: CallOutage) -> Bool {
    let services = [one, other].map(service)
    return services == [nil, nil] ? users(of: one) == users(of: other) : services[0] == services[1]
  }

  /// Returns the users in the region of `outage` who fare alike.
  private func users(of outage: CallOutage) -> RowFinding.Users {
    let alike = card.callOutages.filter {
      region(of: $0) == region(of: outage) && isAlike($0, outage)
    }
    if service(of: outage) != nil {
      let cause = diagnosis(of: outage)?.cause
      let services = alike.filter { diagnosis(of: $0)?.cause == cause }.compactMap(service).distinct
      if !services.isEmpty { return .services(services) }
    }
    let own = outage.downtime.filter
    let count = outcome.runs[0].wholeRunRecords(.callDowntime).count {
      $0.labels[.region] == own[.region]
    }
    return alike.count >= count ? .all : own[.load].map(RowFinding.Users.load) ?? .all
  }

  private func regions(of outage: CallOutage) -> RowFinding.Regions {
    let all = outcome.labelValues(.region, of: .callDowntime)
    guard all.count > 1, let own = outage.downtime.filter[.region] else { return .only }
    let alike = card.callOutages.filter { isAlike($0, outage) && hasSameUsers($0, outage) }
    if alike.map(region).distinct.count == all.count { return .all }
    guard let count = card[.regionsDown]?.value, count > 1, outage == card.mainCallOutage else {
      return .one(own)
    }
    return .oneOfSeveral(own, count: count)
  }
}
