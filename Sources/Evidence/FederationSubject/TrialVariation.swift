import FedsimControllers
import FedsimFederation
import FedsimHostileWorld
import FedsimSimKernel

/// The settings that differ between trials besides their faults: internal limits, the behavior of
/// the store, and the hub features in use. Those that a trial omits keep the values of
/// `FederationOptions`.
struct TrialVariation: Sendable {
  /// The options that a trial can set. Saved trials use their names.
  enum Option: String, CaseIterable {
    case batchLimit, windowFrames, pageSize, workers, callBurst, packetBytes, fanOut
    case compactMs, compareMs, reportMs, callsTogether
    /// One in this many of the agent's transactions is lost, or commits without a result; one in
    /// this many calls is refused.
    case lostCommits, unheardCommits, refusedCalls
    /// With 1, the agent sees several transactions at once; with 2, they may also be compacted.
    case lateNews
    /// Every third object runs pods. The value selects a `Workload.Division`, counting from 1.
    case pods
    /// The number of member clusters in one wave of a rollout.
    case wave
    /// Whether copies in member clusters are edited manually.
    case byHand
    /// Whether member clusters stop their workloads when they lose the hub.
    case fences
    /// The time for which a restarted mirror reads a store that lags behind.
    case lagMs
    /// Whether an agent starts with a current cache. Replayed changes could hide a crash's damage.
    case startsCurrent
    /// With the value n, one in n messages is lost, but at most one per link within `lossPause`.
    case lostMessages
    /// Every other write is a deletion, not one in five.
    case deletes
    /// Object n is not written after 2n seconds, or after its owner has restarted, so that no later
    /// write hides an error.
    case cools
    /// The last cluster deletes its service halfway through `disturbedPeriod`.
    case withdraws
    /// The limit on calls per second to each other cluster.
    case callRate

    /// The values from which a generated trial picks.
    fileprivate var choices: [Int64] {
      switch self {
      case .batchLimit, .windowFrames, .pageSize: [1, 2, 64]
      case .workers, .callBurst, .fanOut, .lateNews: [1, 2]
      case .packetBytes: [200, 400]
      case .compactMs: [100, 400, 60_000]
      case .compareMs: [1_000]
      case .reportMs: [100]
      case .lostCommits, .unheardCommits, .refusedCalls, .lostMessages: [4, 16]
      case .pods: [1, 1, 2, 3]
      case .wave: [1, 1, 2]
      case .callRate: [10]
      case .deletes, .cools, .withdraws, .callsTogether, .byHand, .fences, .startsCurrent: [1]
      case .lagMs: [500, 2_000]
      }
    }
  }

  /// The replica count of every workload. It is prime, so that it never divides evenly.
  static let replicas = 7
  /// The replica count of every third template, in designs that track readiness.
  static let scaledReplicas: Int = 11
  /// The initial period in which store and connection errors are injected, by each cluster's clock.
  static let disturbedPeriod = SimDuration.seconds(12)
  static let soak = SimDuration.milliseconds(50)
  static let lossPause = SimDuration.seconds(2)

  private var values: [(option: Option, value: Int)] = []

  /// The value of `option`, at least 1; nil if the trial does not set it.
  subscript(option: Option) -> Int? { values.last { $0.option == option }?.value }

  /// Sets the option called `name`. Returns false if there is no such option.
  mutating func set(_ name: String, to value: Int64) -> Bool {
    guard let option = Option(rawValue: name) else { return false }
    if value > 0 { values.append((option, Int(min(value, 1_000_000)))) }
    return true
  }

  /// The options that change what clients write.
  static let clientOptions = [Option.deletes, .cools, .withdraws]

  /// Returns a random selection of the other options: each with probability 1/4, and
  /// `startsCurrent` with 3/4.
  static func randomOptions(_ draws: inout Draws) -> [OptionWord] {
    Option.allCases.filter { !clientOptions.contains($0) && $0 != .callRate }.compactMap { option in
      let value = option.choices[Int(draws.below(UInt64(option.choices.count)))]
      return draws.below(4) < (option == .startsCurrent ? 3 : 1)
        ? OptionWord(option.rawValue, value) : nil
    }
  }

  /// Options for one frame in flight that is large enough for all waiting changes.
  static let narrowWindow = [
    OptionWord(Option.windowFrames.rawValue, 1), OptionWord(Option.batchLimit.rawValue, 64),
  ]

  /// Sets all limits to their minimum, a combination that random choice rarely produces.
  static func minimizeLimits(_ options: inout [OptionWord]) {
    for limit in [Option.batchLimit, .windowFrames, .pageSize, .workers, .callBurst, .fanOut] {
      options = options.filter { $0.name != limit.rawValue } + [OptionWord(limit.rawValue, 1)]
    }
    options.append(OptionWord(Option.callRate.rawValue, Option.callRate.choices[0]))
  }

  /// Returns the value of `option` as a number of milliseconds; nil if it is not set.
  func duration(_ option: Option) -> SimDuration? { self[option].map { .milliseconds(Int64($0)) } }

  /// Returns the pods that the hub's object `number` runs; nil if it is not a workload.
  func workload(ofObject number: Int) -> Workload? {
    guard number % 3 == 0, let position = self[.pods] else { return nil }
    var workload = Workload(replicas: Self.replicas)
    workload.division =
      Workload.Division.allCases[(position - 1) % Workload.Division.allCases.count]
    return workload
  }

  /// Returns whether member clusters fence themselves, which requires a pulling agent in each.
  func usesSelfFencing(_ strategy: FederationStrategy) -> Bool {
    self[.fences] != nil && strategy.hasPullAgents
  }

  /// Overwrites the settings in `setup` that the trial varies.
  func apply(to setup: inout FederationSetup) {
    if let limit = self[.batchLimit] { setup.watches.batchLimit = limit }
    if let frames = self[.windowFrames] { setup.watches.windowFrames = frames }
    if let size = self[.pageSize] { setup.watches.pageSize = size }
    if let bytes = self[.packetBytes] { setup.gossip.packetBytes = bytes }
    if let peers = self[.fanOut] { setup.gossip.fanOut = peers }
    if let rate = self[.callRate] { setup.agents.limit = RateLimit(perSecond: rate, burst: 20) }
    if let burst = self[.callBurst] { setup.agents.limit?.burst = burst }
    if let workers = self[.workers] {
      setup.agents.workers = workers
      setup.placement?.controllers.workers = workers
    }
    if usesSelfFencing(setup.strategy) { setup.placement?.health?.fenceAfter = HealthChecker.fence }
    setup.watches.compareEvery = duration(.compareMs)
    setup.agents.reportEvery = duration(.reportMs)
    setup.agents.callsTogether = self[.callsTogether] != nil
    setup.placement?.rollout = self[.wave].map { Rollout(wave: $0, soak: Self.soak) }
  }
}
