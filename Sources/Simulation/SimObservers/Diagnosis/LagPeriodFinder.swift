import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// Finds the period of each change's lag.
///
/// That is usually the period in which the change was made. But a watch can stay dead, or a queue
/// full, long after its fault has ended, and a change can be in flight when its link is cut.
///
/// Changes must be passed in the order of their arrival. In a run with one period, every change
/// keeps its own position.
struct LagPeriodFinder: Sendable {
  /// The delay of a link or a disk from which it can fill a queue.
  static let notableSlowdown: SimDuration = .milliseconds(10)

  /// A change that has arrived in another cluster.
  struct Change {
    /// The index of the pair of its regions.
    let pair: Int
    let made: SimTime
    let lag: SimDuration
    /// What it has mostly waited for; nil if it is not late, or if that was anything else.
    let obstacle: LagObstacle?
    /// Whether a fault has notably slowed down a link or a disk on its way.
    let wasSlowed: Bool

    var arrival: SimTime { made + lag }

    /// Whether an earlier fault can have left its obstacle. A slow link fills queues by itself.
    var hasLeftoverObstacle: Bool { obstacle == .stall || obstacle == .queue && !wasSlowed }
  }

  /// The latest interruption between two regions.
  private struct Interruption: Sendable {
    let period: Int
    let began: SimTime
    /// The first arrival of a change that was made since then.
    var recoveredAt: SimTime = .distantFuture
  }

  /// The late changes of one period, each of which was made before the previous one had arrived.
  private struct Backlog: Sendable {
    let period: Int
    /// The lag and the arrival of the latest one.
    let lag: SimDuration
    let clearedAt: SimTime
  }

  private struct Link: Sendable {
    var interruptingPeriods: [Int] = []
    var interruption: Interruption?
    var backlog: Backlog?
  }

  /// The state of each pair of regions.
  private var links: [Link]
  /// Whether all links share the workers and rate limits of a hub that pushes.
  private let sharesHub: Bool
  /// The backlog that has grown last on any link; nil unless they share a hub.
  private var backlogOfHub: Backlog?

  init(pairCount: Int, sharesHub: Bool) {
    links = Array(repeating: Link(), count: pairCount)
    self.sharesHub = sharesHub
  }

  /// Records that `period` has interrupted the links between these pairs of regions at `start`.
  mutating func recordInterruption(of pairs: [Int], in period: Int, at start: SimTime) {
    // The calls to a cluster that does not answer hold the hub's workers.
    for pair in sharesHub && !pairs.isEmpty ? Array(links.indices) : pairs {
      if !links[pair].interruptingPeriods.contains(period) {
        links[pair].interruptingPeriods.append(period)
      }
      links[pair].interruption = Interruption(period: period, began: start)
    }
  }

  /// Returns the position of `change`, whose time alone would give it the position `own`.
  mutating func position(of change: Change, own: PeriodPosition, _ periods: PeriodLog)
    -> PeriodPosition
  {
    guard let ownPeriod = own.period else { return own }
    if let latest = links[change.pair].interruption, latest.began <= change.made {
      links[change.pair].interruption?.recoveredAt = min(latest.recoveredAt, change.arrival)
    }
    let isInterrupted = links[change.pair].interruptingPeriods.contains(ownPeriod)
    if !isInterrupted, let position = positionOfInterruption(behind: change) {
      recordBacklog(of: change, in: position)
      return position
    }

    let isShared = sharesHub && change.hasLeftoverObstacle
    let backlog = isShared ? backlogOfHub : links[change.pair].backlog
    // A fault that cuts the link takes over any backlog while it is in force.
    let isMadeDuringCut = isInterrupted && own.phase == .fault
    guard let backlog, change.made < backlog.clearedAt, !isMadeDuringCut else {
      if own.phase == .fault || change.hasLeftoverObstacle { recordBacklog(of: change, in: own) }
      return own
    }
    // The change has queued behind those of the backlog. In a later period, which may delay changes
    // by itself, it prolongs the backlog only if its lag is lower or has a known obstacle.
    let position = backlog.period == ownPeriod ? own : .after(backlog.period)
    let madeIn = periods.position(ofOutageFrom: change.made, to: change.made).period
    if madeIn == backlog.period || change.lag < backlog.lag || change.hasLeftoverObstacle {
      recordBacklog(of: change, in: position)
    }
    return position
  }

  /// Returns the position of the interruption that has held up `change`; nil if none has.
  private func positionOfInterruption(behind change: Change) -> PeriodPosition? {
    guard change.obstacle != nil, let latest = links[change.pair].interruption else { return nil }
    if change.made < latest.began {
      let isMostOfLag = (change.arrival - latest.began) * 2 > change.lag
      return isMostOfLag ? .during(latest.period) : nil
    }
    let isInRecovery = change.made < latest.recoveredAt && change.hasLeftoverObstacle
    return isInRecovery ? .after(latest.period) : nil
  }

  private mutating func recordBacklog(of change: Change, in position: PeriodPosition) {
    guard let period = position.period, change.lag >= OutageMeter.shortestOutage else { return }
    let backlog = Backlog(period: period, lag: change.lag, clearedAt: change.arrival)
    links[change.pair].backlog = backlog
    if sharesHub { backlogOfHub = backlog }
  }
}
