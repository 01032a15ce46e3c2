import FedsimPlans
import FedsimRegions
import FedsimSimKernel

/// The input of `fedsim plan`: where the users are, where members can run, and the requirements.
public struct PlanningRequest: Sendable {
  /// The users at one site.
  public struct Users: Equatable, Sendable {
    public var site: Site
    /// Their share of all requests, relative to the other weights; at least 1.
    public var weight: Int

    public init(site: Site, weight: Int) { (self.site, self.weight) = (site, weight) }
  }

  /// The failure domain whose loss a layout must survive.
  public enum FailureDomain: String, CaseIterable, Sendable { case zone, region, provider }

  /// Prices in millionths of a dollar.
  public struct Prices: Sendable {
    /// The price of 10^9 bytes of traffic between regions.
    public var gigabyte: Int64 = 20_000
    /// The monthly price of one etcd member, and of one managed control plane.
    public var member: Int64 = 0
    public var cluster: Int64 = 0
  }

  /// The sites that have users, each listed once; never empty.
  public var users: [Users]
  /// The sites at which members can run. Their round trips to all users must be known.
  public var candidates: [Site]
  public var map: SiteMap
  /// The user's current deployment, which is simulated as a baseline; nil if none is given.
  @Indirect public var current: Plan?

  public var survives: FailureDomain = .region
  /// Whether the user accepts that those in a lost region wait until it is back. The requirements
  /// follow `excusesLostUsers`.
  public var allowsWaiting: Bool = false
  public var needsLinearizableReads: Bool = false
  /// The longest downtime, the longest window of lost writes, and the highest p99 write latency of
  /// any region; nil for no limit.
  public var rto: SimDuration?
  public var rpo: SimDuration?
  public var maxWriteP99: SimDuration?
  /// The maximum monthly cost in millionths of a dollar; nil for no limit.
  public var budget: Int64?
  public var prices: Prices = Prices()

  /// The requests per second of all users together; at least 1.
  public var rate: Int = 20
  /// The timeout of a request. The default is what fedsim's clients use with etcd's default timers.
  public var clientTimeout: SimDuration = .seconds(9)
  /// The outage length that the user gave; nil for five client timeouts, and at least 30 s.
  public var givenOutage: SimDuration?

  public init(users: [Users], candidates: [Site], map: SiteMap = SiteMap()) {
    (self.users, self.candidates, self.map) = (users, candidates, map)
  }

  /// The share of writes among a region's own requests, in percent.
  public static let writePercent: Int = 40
  /// The minimum requests per second of a region. At a lower rate, the wait for the next request
  /// would be mistaken for downtime.
  public static let leastRate: Int = 10

  /// The total rate up to which the load is raised to keep the users' weights.
  static let highestRaisedRate: Int = 200

  /// The weight of the latency during an outage in a layout's mean latency, in percent.
  package static let outagePercent: Int64 = 10

  /// Whether every outage leaves some users outside the lost regions.
  public var hasUsersOutsideEveryOutage: Bool {
    survives == .zone
      || Set(users.map { survives == .provider ? $0.site.provider : $0.site.name }).count > 1
  }

  /// Whether the requirements leave out the users in a lost region. They never leave out all users,
  /// because the outage would then test nothing.
  public var excusesLostUsers: Bool { allowsWaiting && hasUsersOutsideEveryOutage }

  /// The most learners that a layout may have. Every layout gets the current etcd version.
  package var learnerLimit: Int {
    current?.groups.allSatisfy(\.version.allowsSeveralLearners) == false ? 1 : .max
  }

  /// The length of each simulated outage.
  public var outage: SimDuration {
    givenOutage ?? max(.seconds(30), clientTimeout * 5, (keepAlive ?? .zero) * 3)
  }

  /// The time for which the current deployment's clients keep an unresponsive connection; nil if
  /// they close it after one timeout.
  public var keepAlive: SimDuration? { current?.loads.compactMap(\.keepAlive).max() }

  /// The requests per second that each entry of `users` makes for its own objects, in thousandths.
  public var rates: [Int] {
    let total = users.reduce(0) { $0 + $1.weight }
    // The rate grows until the smallest region reaches the minimum, so that the weights still hold.
    let least = users.map(\.weight).min() ?? 1
    let rate = max(
      rate * 1_000, min(Self.leastRate * 1_000 * total / least, Self.highestRaisedRate * 1_000))
    return users.map { max(Self.leastRate * 1_000, (rate * $0.weight + total / 2) / total) }
  }

  /// Returns the mean of one value for each entry of `users`, weighted by their shares.
  package func weightedMean(_ values: [Int64]) -> Int64 {
    let sum = zip(values, users).reduce(Int128(0)) { $0 + Int128($1.0) * Int128($1.1.weight) }
    return Int64(sum / Int128(users.reduce(0) { $0 + $1.weight }))
  }

  /// Returns the mean latency of a request, given that of a write and that of a read.
  package static func meanLatency(write: Int64, read: Int64) -> Int64 {
    (write * Int64(writePercent) + read * Int64(100 - writePercent)) / 100
  }

  /// Returns the latency by which layouts are ranked. An outage never counts as an improvement.
  package static func rankedLatency(normal: Int64, inOutage: Int64) -> Int64 {
    normal + max(0, inOutage - normal) * outagePercent / 100
  }

  /// Returns the difference from `latency` that counts as a tie: 1 ms or 2%, whichever is more.
  package static func tieMargin(at latency: Int64) -> Int64 { max(1_000_000, latency / 50) }

  /// Returns the name of `site` without its provider, if the users and candidates have only one.
  public func shortName(_ site: Site) -> String {
    let provider = site.cloud?.provider
    let isOnlyProvider = (users.map(\.site) + candidates).allSatisfy {
      $0.cloud == nil || $0.cloud?.provider == provider
    }
    return isOnlyProvider ? site.cloud?.name ?? site.name : site.name
  }
}
