import FedsimJSON
import FedsimText

/// The repeated stalls with which a scenario reproduces the leader changes of its cluster. All
/// times are in seconds.
struct StallSchedule {
  /// The number of requests beyond which a run covers only a few stalls.
  private static let requestBudget: Double = 1_000_000
  /// The time before the first stall, which shows normal operation.
  private static let calmStart: Double = 20

  let observed: LeaderChanges
  let length: Double
  private let isLengthObserved: Bool
  /// How many times as often the stalls come as in the real cluster.
  let compression: Double
  let duration: Double
  /// The time from the start of one stall to that of the next.
  private let gap: Double
  /// How often each fault occurs.
  private let rounds: Int
  private let stallsPerRound: Double
  private let electionTimeout: Double

  /// Fails if no stalls are needed, if their rate is unknown, or if the cluster is too small to
  /// replace a leader that stalls.
  init?(_ observed: LeaderChanges, voters: Int, electionTimeout: Double, requestRate: Double) {
    guard observed.cause != .maintenance, let seconds = observed.seconds, voters >= 3 else {
      return nil
    }
    (self.observed, self.electionTimeout) = (observed, electionTimeout)
    // A follower's timer is random, and expires after twice the timeout at the latest.
    let shortest = 2 * electionTimeout
    isLengthObserved = observed.stallLength ?? 0 > shortest
    length = (max(observed.stallLength ?? 0, shortest) * 10).rounded(.up) / 10
    // If the members stall in turn, the next leader is hit after half a round on average.
    stallsPerRound = observed.cause == .unexplained ? Double(voters) : 1
    let stalls = observed.count * max(1, stallsPerRound / 2)
    let (realGap, recovery) = (min(seconds, 1e12) / stalls, max(30, 4 * length))
    compression = max(1, (realGap / recovery).rounded(.down))
    gap = max(realGap / compression, 2 * length).rounded(.up)
    let span = min(stalls * gap, 20 * recovery, Self.requestBudget / max(1, requestRate))
    rounds = max(2, Int((span / gap / stallsPerRound).rounded()))
    let lastStart = Self.calmStart + (Double(rounds) * stallsPerRound - 1) * gap
    duration = (lastStart + recovery).rounded(.up)
  }

  /// The scenario's question, which keeps a reader from taking its downtime for the real one.
  var question: String {
    let question = "Which election timeout prevents the leader changes?"
    let stalls = observed.cause == .unexplained ? "The assumed stalls" : "The disk's stalls"
    if compression > 1 {
      return "\(question) \(stalls) come \(Int(compression).grouped) times as often as in the real "
        + "cluster, so the downtime is not a real share."
    }
    return question + (observed.cause == .unexplained ? " The stalls behind them are assumed." : "")
  }

  /// The number of observed leader changes that the run stands for.
  var expectedChanges: Int {
    let real = Double(rounds) * gap * stallsPerRound * compression
    return Int((observed.count * real / max(1, observed.seconds ?? real)).rounded())
  }

  /// The current election timeout, and two that should outlast a stall and TCP's backoff after it.
  var timeouts: [String] {
    // etcd refuses a timeout above 50 s.
    let longer = [1.5, 3].map { min(50, ($0 * length).rounded(.up)) }
    return ([electionTimeout] + longer).map(\.secondsText).distinct
  }

  /// Returns the scenario's faults. The network stalls at each of the `places` in turn.
  func faults(at places: [String]) -> CommentedValue? {
    let time = JSONNode.string(length.secondsText)
    let entries: [JSONNode]
    if observed.cause == .unexplained {
      entries = places.enumerated().map { index, place in
        repeated(index, of: places.count)
          + ["for": time, "kind": "partition", "isolate": .string(place)]
      }
    } else {
      // At their real rate, the distribution of the fsyncs already has these stalls.
      guard compression > 1 else { return nil }
      entries = [
        repeated(0, of: 1) + ["for": "1s", "kind": "slowDisk", "target": "leader", "extra": time]
      ]
    }
    return CommentedValue(
      "faults", list: entries.map { CommentedValue(nil, $0) },
      .assumed("stalls that would explain \(observed.text)"))
  }

  /// Returns the times of the fault at `index`, among `count` that take turns.
  private func repeated(_ index: Int, of count: Int) -> JSONNode {
    let (start, round) = (Self.calmStart + gap * Double(index), gap * Double(count))
    return [
      "at": .string("\(Int(start))s"), "every": .string("\(Int(round))s"), "times": .number(rounds),
    ]
  }

  /// The sentences on what is known about the stalls, and what is not.
  var explanation: String {
    if case .disk(let count) = observed.cause {
      return
        "The disks explain the changes: \(Int(min(count, 1e15)).grouped) WAL fsyncs have outlasted "
        + "the election timeout. A faster disk is the cure, and a longer timeout bridges the time "
        + "until you have one."
    }
    let source =
      isLengthObserved
      ? "That length is estimated from the scrapes, and the real one can be twice as long."
      : "The scrapes do not show the length, and this is the least that surely starts an election, "
        + "so the real cluster may need a longer timeout than the scenario."
    return
      "No slow fsyncs explain the changes, so the scenario assumes that the network of each member "
      + "stalls in turn for \(length.secondsText). \(source) The scrapes cannot tell whether a "
      + "link, a machine or etcd itself has stalled, nor where or when."
  }
}
