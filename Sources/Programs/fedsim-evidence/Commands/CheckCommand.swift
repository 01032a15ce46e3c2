import ConsensusTesting
import FedsimCommands
import FedsimDocuments
import FedsimFederationSubject
import FedsimHostileWorld
import FedsimRaftSubject
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimSwarm
import FedsimText

/// `fedsim check`: our Raft, with its host and its store, in hostile worlds.
struct CheckCommand: Subcommand {
  static let runs = ValueOption<Int>(
    "--runs <n>", "Number of trials, 1 to 10000000. (default: 1000; 2000 with --mutants)",
    in: 1...10_000_000)
  static let campaign = ValueOption<UInt64>(
    "--campaign <n>",
    "Campaign number. Each campaign is a different, fixed sequence of seeds. (default: 1)",
    read: SeedRange.readSeed)
  static let seed = ValueOption<UInt64>(
    "--seed <n>", "Run only the trial with this seed.", read: SeedRange.readSeed)
  static let mutant = ValueOption<Mutant>(
    "--mutant <name>", "Inject a mutant (a known bug) from 'fedsim list mutants'. (repeatable)"
  ) { text throws(BadValue) in
    if let mutant = Catalogue[named: text] { return mutant }
    let close = Catalogue.suggestions(for: text)
    throw BadValue(
      "There is no such mutant"
        + (close.isEmpty ? "." : "; did you mean \(close.joined(separator: ", "))?")
        + " See 'fedsim list mutants'.")
  }
  static let federation = ValueOption<FederationOptions.Strategy>(
    oneOf: "--federation <strategy>",
    "Test a federation that uses this replication strategy, instead of Raft.")
  static let budget = ValueOption<FaultBudget>(
    oneOf: "--budget <what>",
    "Severity of the faults. With quorumSafe, a quorum always keeps its data. With beyond, disks "
      + "may also lose synced writes, and only incorrect responses to clients count as violations. "
      + "(default: quorumSafe)"
  )
  static let mutants = Flag(
    "--mutants", "Test each mutant in turn, and report which ones the checks find.")
  static let campaigns = ValueOption<Int>(
    "--campaigns <n>", "Campaigns per mutant, with --mutants; 1 to 100. (default: 5)", in: 1...100)
  static let shrink = ValueOption<Int>(
    "--shrink <n>",
    "Maximum number of runs for shrinking a failing trial; 0 disables shrinking. (default: 600)"
  ) { text throws(BadValue) in text == "0" ? 0 : try readNumber(text, in: 1...1_000_000) }
  static let save = ValueOption<String>(
    "--save <file>", "Save the shrunk failing trial for 'fedsim replay'.")
  static let threads = ValueOption<Int>(
    "--threads <n>", "Number of threads; does not affect the results. (default: one per CPU)",
    read: SimulationOptions.jobs.read)

  static let spec = CommandSpec(
    name: "check", purpose: .protocolTest,
    summary: EvidenceProgram.summary(of: "check"),
    overview:
      "Test fedsim's Raft implementation, etcd server and key-value store in randomized trials. "
      + "Each trial is generated from a seed, injects network, disk, clock and process faults "
      + "and membership changes, and checks the invariants in 'fedsim list promises'. A failing "
      + "trial is shrunk, shown as a diagram, and can be replayed.",
    usage: "[<options>]",
    options: [
      federation.spec, runs.spec, campaign.spec, seed.spec, budget.spec, mutant.spec,
      mutants.spec, campaigns.spec, shrink.spec, save.spec, threads.spec,
    ] + KeepOptions.specs,
    examples: [
      "fedsim check --runs 5",
      "fedsim check --mutant ignoreEarlierVote --runs 5 --save two-votes.json",
      "fedsim check --mutants --mutant voteBeforeSync --campaigns 1",
      "fedsim check --federation karmada --runs 3",
    ],
    note:
      "The exit code is 2 if an invariant is violated, and 4 if a trial reaches a limit before a "
      + "verdict or the trials cover too few situations. With --mutants, it is 1 if a mutant is "
      + "not found. A trial is \"unavailable by design\" if its faults make progress impossible; "
      + "that is not a violation. 'fedsim list weaknesses' lists what etcd's Raft does not "
      + "guarantee."
  )
  static let formats: [GlobalOptions.Format] = [.text, .json]

  private let runs: Int?
  private let campaign: UInt64
  private let seed: UInt64?
  private let planted: [Mutant]
  private let strategy: FederationOptions.Strategy?
  private let budget: FaultBudget
  private let isTable: Bool
  private let campaigns: Int
  private let shrinkLimit: Int
  private let save: String?
  private let jobs: Int

  init(_ parsed: ParsedArguments) throws(UsageError) {
    runs = try parsed.last(Self.runs)
    let givenCampaign = try parsed.last(Self.campaign)
    campaign = givenCampaign ?? 1
    seed = try parsed.last(Self.seed)
    planted = try parsed.all(Self.mutant)
    strategy = try parsed.last(Self.federation)
    budget = try parsed.last(Self.budget) ?? .quorumSafe
    isTable = parsed.isOn(Self.mutants)
    let givenCampaigns = try parsed.last(Self.campaigns)
    campaigns = givenCampaigns ?? 5
    shrinkLimit = try parsed.last(Self.shrink) ?? 600
    save = try parsed.last(Self.save)
    jobs = try parsed.last(Self.threads) ?? SimulationOptions.defaultJobs
    if strategy != nil, isTable || !planted.isEmpty {
      throw parsed.error("'--federation' cannot be combined with '--mutant' or '--mutants'.")
    }
    if seed != nil, runs != nil || givenCampaign != nil {
      throw parsed.error(
        "'--seed' runs one trial and cannot be combined with '--runs' or '--campaign'.")
    }
    if seed != nil, try KeepOptions.areGiven(in: parsed) {
      throw parsed.error("'--seed' shows one trial in full and cannot be combined with '--keep'.")
    }
    if !isTable, givenCampaigns != nil {
      throw parsed.error("'--campaigns' requires '--mutants'.")
    }
    if budget == .beyond, isTable || strategy != nil {
      throw parsed.error("'--budget beyond' cannot be combined with '--mutants' or '--federation'.")
    }
    if isTable, seed != nil || save != nil {
      throw parsed.error(
        "'--mutants' cannot be combined with '--seed' or '--save'.")
    }
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    if isTable {
      let table = MutantTable(
        mutants: planted.isEmpty ? Catalogue.all : planted, campaigns: campaigns,
        runs: runs ?? 2_000, campaign: campaign, shrinkLimit: min(shrinkLimit, 300), jobs: jobs,
        hasFederations: planted.isEmpty)
      return try table.publish(in: context)
    }
    if let save, !context.isShard { try OutputFile(save).checkCreatable() }
    var raft = RaftCheck().planting(planted)
    raft.profile.budget = budget
    let check = strategy.map { Suspect.federation($0) } ?? .raft(raft)
    if let seed { return try tell(check.trial(seed: seed), check, in: context) }
    let sweep = CheckSweep(
      check: check, planted: planted, seeds: SweepSeeds(campaign: campaign), runs: runs ?? 1_000,
      jobs: jobs)
    let start = ContinuousClock.now
    let (summary, isInterrupted) = try sweep.perform(in: context)
    if context.isShard, summary.failed > 0 {
      context.warn("\(summary.failed.grouped) of this shard's trials failed; the merge shows them")
    }
    try context.stopIfShard()
    let minutes = max((ContinuousClock.now - start) / .seconds(60), 0.0001)
    if context.cache.tally.reused == 0 {
      context.note("\(Int(Double(summary.runs) / minutes).grouped) trials per minute")
    }
    let text = CheckText(summary: summary, suspect: check, campaign: campaign)
    var story: FailureStory?
    if let least = summary.clusters.min(by: { ($0.events, $0.seed) < ($1.events, $1.seed) }) {
      story = try self.story(of: check.trial(seed: least.seed), check)
    }
    try publish(text.text, summary, story, in: context)
    if summary.failed > 0 { return .violation }
    if isInterrupted { return .interrupted }
    return summary.undecided.isEmpty && text.shortfalls.isEmpty ? .done : .undecided
  }

  /// One trial, with its story.
  private func tell(
    _ trial: Trial, _ check: Suspect, in context: CommandContext
  ) throws(CommandFailure) -> ExitCode {
    let result: RunResult
    do throws(SimulatorBug) {
      result = try check.runner.result(of: trial)
    } catch {
      throw error.failure
    }
    var summary = SweepSummary()
    summary.add(seed: trial.seed, result)
    var text = "seed \(trial.seed): \(trial.sizeText)\n"
    for fault in trial.faults.faults { text += "  \(fault)\n" }
    switch result.verdict {
    case .pass: text += "passed\n"
    case .unavailableByDesign(let reason): text += "unavailable by design: \(reason)\n"
    case .undecided(let reason): text += "undecided: \(reason)\n"
    case .violation: text = ""
    }
    let story = summary.failed > 0 ? try self.story(of: trial, check) : nil
    try publish(text, summary, story, in: context)
    if summary.failed > 0 { return .violation }
    return summary.undecided.isEmpty ? .done : .undecided
  }

  private func story(
    of trial: Trial, _ check: Suspect
  ) throws(CommandFailure) -> FailureStory? {
    do throws(SimulatorBug) {
      return try FailureStory(trial, check, mutants: planted, shrinkLimit: shrinkLimit)
    } catch {
      throw error.failure
    }
  }

  private func publish(
    _ text: String, _ summary: SweepSummary, _ story: FailureStory?, in context: CommandContext
  ) throws(CommandFailure) {
    if let save, let story { try OutputFile(save).write(story.file.json) }
    try context.publish { format, isFile in
      if format == .json { return CheckDocument.text(summary, story, campaign: campaign) }
      guard let story else { return text }
      let report = FailureReport(
        story.example, hasColor: context.reportOptions(isFile: isFile).display.color,
        width: context.width(isFile: isFile))
      return text + (text.isEmpty ? "" : "\n") + report.text + "\n" + again(story)
    }
  }

  /// Returns a line with the command that shows the failure again.
  private func again(_ story: FailureStory) -> String {
    if let save { return "\nreplay    \(shellCommand("fedsim replay", files: [save]))\n" }
    let seed = story.example.shrunk?.original.seed ?? story.example.trial.seed
    let planted =
      planted.map { " --mutant \($0.name)" }.joined()
      + (strategy.map { " --federation \($0.rawValue)" } ?? "")
      + (budget == .beyond ? " --budget beyond" : "")
    return "\nrerun     fedsim check --seed \(seed)\(planted)\n"
  }
}
