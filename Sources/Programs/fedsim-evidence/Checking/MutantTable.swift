import ConsensusTesting
import FedsimCommands
import FedsimFederationSubject
import FedsimHostileWorld
import FedsimRaftSubject
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimSwarm
import FedsimText

/// Every mutant against the same profile: found or not, by what, how soon, and how small the plan
/// gets that shows it.
struct MutantTable {
  let mutants: [Mutant]
  let campaigns: Int
  /// Trials of a campaign at most.
  let runs: Int
  let campaign: UInt64
  let shrinkLimit: Int
  let jobs: Int
  /// Whether federations are tried too, with the faults that they can have.
  let hasFederations: Bool

  /// One campaign against one mutant.
  struct Hunt: Sendable, Codable {
    /// Trials up to the one that found it; nil if none did.
    var trials: Int?
    var simulated = SimDuration.zero
    var signature = ""
    /// Faults, operations and nodes of the small plan.
    var size: MutantRow.Size?
    /// Trials up to the one that shows it without the second Raft that judges each step, and the
    /// promise that it breaks there; nil if none does.
    var own: MutantRow.FirstViolation?
    /// Whether the same trial passes without the mutant.
    var isTwinGreen = true
  }

  func publish(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let federations = hasFederations ? FederationOptions.Strategy.allCases : []
    let plants =
      mutants.filter { !$0.isOfHarness }.map { Plant($0) } + federations.compactMap { Plant($0) }
    let (cache, shard) = (context.cache, context.cache.shard ?? .whole)
    // A mutant's first campaign takes longest, so shards are dealt the first campaigns first.
    let allTasks: [(plant: Int, offset: Int)] = plants.indices.flatMap { plant in
      (0..<campaigns).map { (plant, $0) }
    }
    let tasks = allTasks.filter { shard.owns($0.offset * plants.count + $0.plant) }
    let pool = WorkerPool(count: tasks.count) { number throws(SimulatorBug) -> Hunt? in
      try keptHunt(plants[tasks[number].plant], offset: tasks[number].offset, in: cache)
    }
    let (results, isInterrupted) = try pool.run(
      label: "check --mutants", threads: jobs, in: context)
    let hunts = results.map { $0 ?? nil }
    let ofHarness = mutants.filter(\.isOfHarness)
    let harnessMutants = HarnessMutants(jobs: jobs, runs: min(runs, 400))
    if context.isShard, !isInterrupted { try harnessMutants.runShard(ofHarness, in: context) }
    try context.stopIfShard()
    let harness = isInterrupted ? [] : try harnessMutants.verdicts(ofHarness, in: context)
    let rows = plants.enumerated().compactMap { place, plant -> MutantRow? in
      let first: Int = place * campaigns
      let own: [Hunt] = hunts[first..<first + campaigns].compactMap(\.self)
      return own.isEmpty ? nil : MutantRow(plant: plant, hunts: own)
    }
    let found = rows.count(where: \.isFound) + harness.count(where: \.isCaught)
    let listing = Listing(
      ["id", "mutation", "found", "trials", "simulated", "plan", "by", "breaks"],
      rows.map(\.cells) + harness.map(\.cells))
    let total = rows.count + harness.count
    try context.publish(listing, footer: Self.closing(rows, found: found, total: total))
    if rows.contains(where: { !$0.isTwinGreen }) { return .violation }
    if isInterrupted || harness.count < ofHarness.count { return .interrupted }
    let isComplete = rows.allSatisfy(\.isFound) && harness.allSatisfy(\.isCaught)
    return isComplete ? .done : .expectationFailed
  }

  private static func closing(_ rows: [MutantRow], found: Int, total: Int) -> String {
    let sizes = rows.compactMap(\.size)
    func median(_ value: (MutantRow.Size) -> Int) -> String {
      let sorted = sizes.map(value).sorted()
      return sorted.isEmpty ? "-" : "\(sorted[sorted.count / 2])"
    }
    let foundWithoutModel = rows.count { $0.own != nil }
    var text = """

      found      campaigns that found the mutant
      trials     median number of trials until the first violation
      simulated  median simulated time until the first violation
      plan       faults, operations and nodes in the shrunk trial
      by         the violation that exposed the mutant
      breaks     the first violation with the Raft reference model turned off, and
                 the number of the trial in which it occurred

      Median shrunk trial: \(median(\.faults)) faults, \(median(\.operations)) operations, \
      \(median(\.nodes)) nodes
      Found without the reference model: \(foundWithoutModel) of \(rows.count)

      """
    let red = rows.filter { !$0.isTwinGreen }.map(\.plant.name)
    if !red.isEmpty { text += "Also failed without the mutant: \(red.joined(separator: ", "))\n" }
    let missed = rows.filter { !$0.isFound }.map(\.plant.name)
    if !missed.isEmpty {
      let line = "Not found: " + missed.joined(separator: ", ")
      text += line.folded(to: 80).joined(separator: "\n") + "\n"
    }
    return text + "\(found) of \(total) mutants found\n"
  }

  /// Returns the result of the campaign that is `offset` after the first, as one kept run.
  private func keptHunt(
    _ plant: Plant, offset: Int, in cache: RunCache
  ) throws(SimulatorBug) -> Hunt? {
    let (number, isFirst) = (campaign &+ UInt64(offset), offset == 0)
    let run = KeptRun<Hunt>(
      title: "\(plant.name), campaign \(number)",
      inputs: [plant.id, plant.name, "\(runs)", isFirst ? "shrink \(shrinkLimit)" : ""],
      seed: number, fileExtension: "campaign")
    return try cache.result(of: run) { () throws(SimulatorBug) in
      try Self.hunt(
        plant, SweepSeeds(campaign: number), runs, shrinkLimit: shrinkLimit, isFirst: isFirst)
    }
  }

  /// Runs trials until one fails.
  private static func hunt(
    _ plant: Plant, _ seeds: SweepSeeds, _ runs: Int, shrinkLimit: Int,
    isFirst: Bool
  ) throws(SimulatorBug) -> Hunt {
    let check = plant.sound
    let runner = plant.suspect.runner
    var hunt = Hunt()
    for number in 0..<runs {
      let trial = check.trial(seed: seeds.seed(number))
      let result = try runner.result(of: trial)
      hunt.simulated += result.endedAt - .zero
      guard case .violation(let finding) = result.verdict else { continue }
      hunt.trials = number + 1
      hunt.signature = finding.signature
      switch try check.runner.result(of: trial).verdict {
      case .pass, .unavailableByDesign: break
      case .violation, .undecided: hunt.isTwinGreen = false
      }
      if isFirst { hunt.own = try plant.firstBroken(seeds, number..<runs) }
      guard isFirst, shrinkLimit > 0 else { return hunt }
      let small = runner.shrink(trial, limit: shrinkLimit)?.trial ?? trial
      let operations = small.clients.reduce(0) { $0 + $1.operations.count }
      hunt.size = .init(
        faults: small.faults.faults.count, operations: operations, nodes: small.nodes)
      return hunt
    }
    return hunt
  }
}

/// A fault where it is looked for, and the same without it.
struct Plant: Sendable {
  let id: String
  let name: String
  let suspect: Suspect
  let sound: Suspect

  init(_ mutant: Mutant) {
    (id, name) = (mutant.id, mutant.name)
    suspect = .raft(RaftCheck().planting([mutant]))
    sound = .raft(RaftCheck())
  }

  /// Nil for a strategy that has no fault.
  init?(_ strategy: FederationOptions.Strategy) {
    guard let sound = strategy.sound else { return nil }
    (id, name) = (FederationOptions.Strategy.faultID, strategy.rawValue)
    suspect = .federation(strategy)
    self.sound = .federation(sound)
  }
}

extension Plant {
  /// The first of these trials that fails by what must hold of any protocol, whatever its steps.
  fileprivate func firstBroken(
    _ seeds: SweepSeeds, _ numbers: Range<Int>
  ) throws(SimulatorBug) -> MutantRow.FirstViolation? {
    var suspect = suspect
    if case .raft(var check) = suspect {
      check.options.isJudged = false
      suspect = .raft(check)
    }
    let runner = suspect.runner
    for number in numbers {
      let trial = sound.trial(seed: seeds.seed(number))
      if case .violation(let finding) = try runner.result(of: trial).verdict {
        return .init(trials: number + 1, signature: finding.signature)
      }
    }
    return nil
  }
}

/// A row of the table.
struct MutantRow {
  struct Size: Codable {
    let faults: Int
    let operations: Int
    let nodes: Int
  }

  /// The number of trials up to the first violation, and its signature.
  struct FirstViolation: Codable {
    let trials: Int
    let signature: String
  }

  let plant: Plant
  let hunts: [MutantTable.Hunt]

  /// Every campaign found it.
  var isFound: Bool { hunts.allSatisfy { $0.trials != nil } }
  var isTwinGreen: Bool { hunts.allSatisfy(\.isTwinGreen) }
  var size: Size? { hunts.lazy.compactMap(\.size).first }
  var own: FirstViolation? { hunts.lazy.compactMap(\.own).first }

  var cells: [String] {
    let found = hunts.filter { $0.trials != nil }
    let trials = hunts.map { $0.trials ?? .max }.sorted()[hunts.count / 2]
    let simulated = hunts.map(\.simulated).sorted()[hunts.count / 2]
    let seconds = Int(simulated.nanoseconds / 1_000_000_000)
    return [
      plant.id, plant.name, "\(found.count)/\(hunts.count)",
      trials == .max ? "-" : trials.grouped,
      trials == .max ? "-" : "\(seconds.grouped) s",
      size.map { "\($0.faults) \($0.operations) \($0.nodes)" } ?? "-", signatures,
      own.map { "\(Self.short($0.signature)) \($0.trials.grouped)" } ?? "-",
    ]
  }

  /// Without its kind.
  private static func short(_ signature: String) -> String {
    signature.split(separator: "/").dropFirst().joined(separator: "/")
  }

  /// By what it was found, the most frequent first.
  private var signatures: String {
    let names = hunts.filter { $0.trials != nil }.map { Self.short($0.signature) }
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    return counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(2).map(\.key)
      .joined(separator: ", ")
  }
}

extension Mutant {
  /// Faults of the tests themselves, G1 to G5.
  var isOfHarness: Bool { id.hasPrefix("G") }
}
