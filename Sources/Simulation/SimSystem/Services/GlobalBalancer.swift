import FedsimPlans
import FedsimSimClients
import FedsimSimKernel

/// What a global load balancer tells the clients of one region about one service: the nearest
/// healthy sites, or the nearest of all if none is healthy. Without probes, all stay healthy.
struct GlobalBalancer: Sendable {
  /// The sites that run the service, with their distances from the clients, nearest first.
  let sites: [(site: SiteIndex, distance: Int64)]
  private let timeToLive: SimDuration
  private var isHealthy: [Bool]
  /// The answers that some client may still have, oldest first. The first is the initial one.
  private var answers: [(since: SimTime, sites: [SiteIndex])] = []
  /// The site in use that has stopped working, and since when; nil if there is none.
  var failing: (site: SiteIndex, since: SimTime)?

  init(
    sites: [(site: SiteIndex, distance: Int64)], timeToLive: SimDuration,
    hasPods: (_ site: SiteIndex) -> Bool
  ) {
    self.sites = sites.ordered { ($0.distance, $0.site) < ($1.distance, $1.site) }
    (self.timeToLive, isHealthy) = (timeToLive, self.sites.map { hasPods($0.site) })
    answers = [(.zero, nearestHealthySites())]
  }

  /// The sites that a lookup returns now.
  var currentSites: [SiteIndex] { answers[answers.count - 1].sites }

  private func nearestHealthySites() -> [SiteIndex] {
    let healthy = zip(sites, isHealthy).filter(\.1).map(\.0)
    let candidates = healthy.isEmpty ? sites : healthy
    return candidates.prefix { $0.distance == candidates[0].distance }.map(\.site)
  }

  /// Records a verdict on `site`, and returns whether it differs from the previous one.
  @discardableResult
  mutating func setHealthy(_ isHealthy: Bool, _ site: SiteIndex, at now: SimTime) -> Bool {
    guard let index = sites.firstIndex(where: { $0.site == site }) else {
      preconditionFailure("a balancer probed a site without its service")
    }
    let isNews = self.isHealthy[index] != isHealthy
    self.isHealthy[index] = isHealthy
    let answer = nearestHealthySites()
    if answer != currentSites { answers.append((now, answer)) }
    while answers.count > 2, answers[2].since + timeToLive < now { answers.remove(at: 1) }
    return isNews
  }

  /// Returns the distribution of `site(for:at:)` over all clients, of which the share `ignoring`
  /// ignores the TTL. A site is listed once for each answer that has it.
  func shares(ignoringTimeToLive ignoring: Double, at now: SimTime)
    -> [(site: SiteIndex, share: Double)]
  {
    /// Returns the share of the clients that have the answer `index` or a later one.
    func reached(_ index: Int) -> Double {
      if index == 0 || index == answers.count { return index == 0 ? 1 : 0 }
      guard timeToLive > .zero else { return 1 }
      let age = Double((now - answers[index].since).nanoseconds) / Double(timeToLive.nanoseconds)
      return (1 - ignoring) * min(1, age)
    }
    return answers.indices.flatMap { index in
      let share = (reached(index) - reached(index + 1)) / Double(answers[index].sites.count)
      return share > 0 ? answers[index].sites.map { ($0, share) } : []
    }
  }

  /// Returns the site that `client` calls; nil if the service has none. The ages of the clients'
  /// answers are uniform over the TTL. It is mutating only to avoid a copy of `self`.
  mutating func site(for client: DNSClient, at now: SimTime) -> SiteIndex? {
    var index = client.ignoresTimeToLive && timeToLive > .zero ? 0 : answers.count - 1
    if index > 0 {
      let age = timeToLive / 65_536 * Int64(client.draw >> 16)
      while index > 0, now < answers[index].since + age { index -= 1 }
    }
    let count = answers[index].sites.count
    return count == 0 ? nil : answers[index].sites[Int(client.draw & 0xFFFF) % count]
  }
}
