import FedsimSwarm

/// Builds the faults of a trial in which all kinds of faults meet partitions. An episode is a
/// partition with three further faults just before, during or right after it. Each seed draws its
/// own kinds for those, the share of them that waits for a rare moment, and whether the last is a
/// restart of all nodes. Times are in thousandths of the configured timescale.
struct EpisodeBuilder {
  enum Pattern: CaseIterable {
    case episodes
    /// Episodes on links that also fail often and independently in each direction.
    case flickeringLinks
    /// A node lags, and the leader changes right after a rare moment while that node catches up.
    case changeAfterRareMoment
    /// One leader after another is deposed as soon as it has served a client.
    case shortLeaderships
  }

  let trial: Trial
  let configuration: SimulationConfiguration
  var draws: Draws
  var faults: [Fault] = []
  /// The kinds of faults that this trial aims at its partitions.
  private var kinds: [FaultKind] = []
  /// Of four aimed faults, the number that wait for a rare moment.
  private var waitingQuarters: UInt64 = 0

  private static let faultsPerEpisode: Int = 4
  /// The kinds that can be aimed at a short window, in proportion to how often they are drawn.
  private static let aimedKinds: [FaultKind] = [
    .crash, .crash, .crashAtStep, .cut, .clog, .pause, .diskStall, .clockStep, .admin, .admin,
  ]

  init(_ trial: Trial, _ configuration: SimulationConfiguration) {
    (self.trial, self.configuration) = (trial, configuration)
    draws = Draws(seed: trial.seed, .swarm, 21)
  }

  /// Returns whether `configuration` allows a whole episode.
  static func suits(_ configuration: SimulationConfiguration) -> Bool {
    configuration.maximumFaults >= faultsPerEpisode
      && configuration.faultKinds.contains { $0 == .cut || $0 == .clog }
  }

  mutating func build(_ pattern: Pattern) -> [Fault] {
    drawKinds()
    switch pattern {
    case .episodes: addEpisodes()
    case .flickeringLinks:
      addFlicker()
      addEpisodes()
    case .changeAfterRareMoment: addChangesAfterRareMoments()
    case .shortLeaderships: addShortLeaderships()
    }
    precondition(room >= 0, "a pattern exceeds maximumFaults")
    return faults
  }

  /// The number of faults that may still be added.
  var room: Int { min(configuration.maximumFaults, Fault.idLimit / 2) - faults.count }

  /// Returns one of `choices` that the configuration allows; there must be one.
  mutating func allowedKind(of choices: [FaultKind]) -> FaultKind {
    draws.pick(choices.filter(configuration.faultKinds.contains))
  }

  private mutating func drawKinds() {
    let allowed =
      configuration.faultKinds.filter { $0 != .admin }
      + (configuration.commands.isEmpty ? [] : [.admin])
    kinds = draws.some(Self.aimedKinds.filter(allowed.contains))
    // No lease survives a clock that freezes or runs wild, so those are left to other trials.
    let others = allowed.filter {
      !Self.aimedKinds.contains($0) && $0 != .clockFreeze && $0 != .clockDrift
    }
    if !others.isEmpty, draws.isOne(in: 2) { kinds.append(draws.pick(others)) }
    waitingQuarters = 1 + draws.below(3)
  }

  private mutating func addEpisodes() {
    let endsWithRestart = draws.isOne(in: 2) && configuration.faultKinds.contains(.crash)
    forEachEpisode { builder, start in
      let victim = builder.draws.isOne(in: 2) ? FaultTarget.leader : .nodes([builder.randomNode()])
      builder.addEpisode(on: victim, at: start, endsWithRestart: endsWithRestart)
    }
  }

  /// Calls `body` with the start of each episode that there is room for.
  mutating func forEachEpisode(_ body: (inout Self, SimTime) -> Void) {
    let count = Int64(room / Self.faultsPerEpisode)
    let slot = max(4, trial.duration.nanoseconds / (count + 1))
    for number in 0..<count {
      let offset = slot / 2 + Int64(draws.below(UInt64(slot / 4)))
      body(&self, SimTime(nanoseconds: slot * number + offset))
    }
  }

  private mutating func addEpisode(on victim: FaultTarget, at start: SimTime, endsWithRestart: Bool)
  {
    var partition = fault(allowedKind(of: [.cut, .cut, .cut, .clog]), on: victim, at: start)
    if partition.kind == .cut, draws.isOne(in: 3) {
      partition.numbers[.count] = draws.number(in: 4...20)
    }
    faults.append(partition)
    for _ in 1..<Self.faultsPerEpisode - (endsWithRestart ? 1 : 0) {
      addAimedFault(at: victim, around: partition, from: start)
    }
    // What an episode has done to the disks shows only when the nodes read them again.
    guard endsWithRestart else { return }
    let end = start + (partition.duration ?? .zero) + time(300...3_000)
    faults.append(fault(.crash, on: .all, at: end))
  }

  /// Adds a fault of one of this trial's kinds near `partition`, which begins at `start`.
  mutating func addAimedFault(at victim: FaultTarget, around partition: Fault, from start: SimTime)
  {
    let waits = draws.below(4) < waitingQuarters
    let target = draws.pick(
      [victim, victim, .leader, .nodes([randomNode()]), .all] + (waits ? [.trigger, .trigger] : []))
    let next = fault(draws.pick(kinds), on: target, at: time(around: partition, from: start))
    faults.append(waits ? next.waitingForRareMoment(selector: UInt16(draws.below(1_000))) : next)
  }

  /// Returns a time just before `partition`, just after its `start`, during it, or at its end.
  private mutating func time(around partition: Fault, from start: SimTime) -> SimTime {
    let length = max(1, partition.duration?.nanoseconds ?? 0)
    let offset = draws.pick([
      -time(100...1_000).nanoseconds, time(10...300).nanoseconds,
      Int64(draws.below(UInt64(length))), length,
    ])
    return SimTime(nanoseconds: max(0, start.nanoseconds + offset))
  }

  mutating func fault(_ kind: FaultKind, on target: FaultTarget, at start: SimTime) -> Fault {
    var fault = Fault(id: faults.count + 1, kind, target, at: .at(start))
    switch kind {
    case .admin: break
    case .clockStep:
      fault.numbers[.stepNs] =
        min(time(300...100_000), .seconds(3_600)).nanoseconds * draws.pick([-1, 1])
    case .crash, .crashAtStep:
      fault.duration = draws.isOne(in: 3) ? time(100...3_000) : time(1...30)
      fault.numbers[.power] = Int64(draws.below(2))
      guard kind == .crashAtStep else { break }
      fault.words = ["after", "write"]
      fault.numbers[.count] = draws.pick([1, 1, 2, 3])
    case .cut, .clog:
      (fault.duration, fault.target) = (time(500...5_000), links(of: target))
      fault.numbers[.direction] = draws.pick([0, 0, 1, 2])
    case .pause, .diskStall: fault.duration = time(500...5_000)
    default:
      let drawn = FaultDrawing(for: trial, timescale: configuration.timescale).fault(
        id: fault.id, kind)
      (fault.numbers, fault.words, fault.duration) = (drawn.numbers, drawn.words, drawn.duration)
      guard kind == .diskSlow else { break }
      // A sync that has begun outlasts the fault, so on a disk that is slow already it could delay
      // the recovery of a correct subject beyond its limit.
      let sync = max(1, (trial.disk.syncMinimum + trial.disk.syncMean).nanoseconds)
      let most = max(2, min(1_000, configuration.timescale.nanoseconds / sync * 5))
      fault.numbers[.scalePPM] = min(fault.number(.scalePPM), most * 1_000_000)
    }
    return fault
  }

  /// Returns all links of `target`, the links between two members, or a partition into two sides.
  private mutating func links(of target: FaultTarget) -> FaultTarget {
    switch draws.below(4) {
    case 0 where trial.members > 1:
      let one = Int(draws.below(UInt64(trial.members)))
      let other = (one + 1 + Int(draws.below(UInt64(trial.members - 1)))) % trial.members
      return .groups([[NodeID(one)], [NodeID(other)]])
    case 1:
      let all = (0..<trial.nodes).map { NodeID($0) }
      let side = draws.some(all)
      return side.count == all.count ? target : .groups([side, all.filter { !side.contains($0) }])
    default: return target
    }
  }

  mutating func randomNode() -> NodeID { NodeID(Int(draws.below(UInt64(trial.nodes)))) }

  mutating func time(_ range: ClosedRange<Int64>) -> SimDuration {
    draws.duration(of: configuration.timescale, perMille: range)
  }
}
