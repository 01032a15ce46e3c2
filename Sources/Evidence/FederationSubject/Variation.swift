import Controllers
import Federation
import HostileWorld
import SimKernel

/// What differs from trial to trial beside its faults: inner limits, the manners of the store below
/// a control plane, and what a hub is used for. A trial's options say it; what they leave out is as
/// `FederationOptions` has it.
struct Variation: Sendable {
  /// The options of a trial, by their names.
  enum Word: String, CaseIterable {
    case batchLimit, windowFrames, pageSize, workers, callBurst, packetBytes, fanOut
    case compactMs, compareMs, reportMs, callsTogether
    /// One in so many transactions of a control plane is lost; or takes effect unheard of. One in
    /// so many calls is refused.
    case lostCommits, unheardCommits, refusedCalls
    /// 1: a control plane reads several transactions at once; 2: it finds them compacted, too.
    case lateNews
    /// Every third object runs pods: the place of their `Workload.Division`, from 1.
    case pods
    /// Members that get a change at a time.
    case wave
    /// Whether clients of members change copies past the hub.
    case byHand
    /// Whether members stop what they run when their hub is silent.
    case fences
    /// For how long after its start a control plane of mirrors reads a store that is behind.
    case lagMs
    /// Whether it starts with all that its store has: old news would mend what a crash left undone.
    case startsCurrent
    /// Light loss: one in so many messages, and no two of one link within `lossPause`.
    case lostMessages
    /// Every other write is a deletion, not one in five.
    case deletes
    /// Object n is left alone after 2n s, or once its owner has restarted: no later write mends
    /// what went wrong.
    case cools
    /// The last cluster deletes its service halfway through the unrest.
    case withdraws
    /// Calls a second to each other cluster.
    case callRate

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

  /// Pods of a workload: a prime, so that one is left over.
  static let replicas = 7
  /// Stores and connections say no for so long, by their cluster's clock.
  static let unrest = SimDuration.seconds(12)
  static let soak = SimDuration.milliseconds(50)
  static let lossPause = SimDuration.seconds(2)

  private var values: [(word: Word, value: Int)] = []

  /// The value of `word`, at least 1; nil where the trial does not set it.
  subscript(word: Word) -> Int? { values.last { $0.word == word }?.value }

  /// False for a word that there is not.
  mutating func set(_ name: String, to value: Int64) -> Bool {
    guard let word = Word(rawValue: name) else { return false }
    if value > 0 { values.append((word, Int(min(value, 1_000_000)))) }
    return true
  }

  /// How clients write.
  static let habits = [Word.deletes, .cools, .withdraws]

  /// Each of the other words with probability 1/4; `startsCurrent` with 3/4.
  static func words(_ draws: inout Draws) -> [OptionWord] {
    Word.allCases.filter { !habits.contains($0) && $0 != .callRate }.compactMap { word in
      let value = word.choices[Int(draws.below(UInt64(word.choices.count)))]
      return draws.below(4) < (word == .startsCurrent ? 3 : 1)
        ? OptionWord(word.rawValue, value) : nil
    }
  }

  /// One frame at a time, with room for all that waits: no backlog builds up.
  static let narrowWindow = [
    OptionWord(Word.windowFrames.rawValue, 1), OptionWord(Word.batchLimit.rawValue, 64),
  ]

  /// Sets all limits to their least at once, which few draws do.
  static func tighten(_ words: inout [OptionWord]) {
    for limit in [Word.batchLimit, .windowFrames, .pageSize, .workers, .callBurst, .fanOut] {
      words = words.filter { $0.name != limit.rawValue } + [OptionWord(limit.rawValue, 1)]
    }
    words.append(OptionWord(Word.callRate.rawValue, Word.callRate.choices[0]))
  }

  func duration(_ word: Word) -> SimDuration? { self[word].map { .milliseconds(Int64($0)) } }

  /// The pods of a hub's object with this number; nil if it is only held.
  func workload(_ number: Int) -> Workload? {
    guard number % 3 == 0, let place = self[.pods] else { return nil }
    var workload = Workload(replicas: Self.replicas)
    workload.division = Workload.Division.allCases[(place - 1) % Workload.Division.allCases.count]
    return workload
  }

  /// A hub that writes into its members has nobody there to stop anything.
  func isFenced(_ strategy: FederationStrategy) -> Bool {
    self[.fences] != nil && strategy == .hubPull
  }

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
    if isFenced(setup.strategy) { setup.placement?.health?.fenceAfter = SilenceWatch.fence }
    setup.watches.compareEvery = duration(.compareMs)
    setup.agents.reportEvery = duration(.reportMs)
    setup.agents.callsTogether = self[.callsTogether] != nil
    setup.placement?.rollout = self[.wave].map { Rollout(wave: $0, soak: Self.soak) }
  }
}
