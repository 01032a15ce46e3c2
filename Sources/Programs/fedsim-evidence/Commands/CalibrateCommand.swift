import FedsimCommands
import FedsimDocuments
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScenarioFormat
import FedsimValidation

/// `fedsim calibrate`: measurements of real systems beside their simulation.
struct CalibrateCommand: Subcommand {
  static let trials = ValueOption<Int>(
    "--trials <n>",
    "Failovers to simulate for each file that has failover measurements. (default: 1000)",
    in: 1...100_000)
  static let seed = ValueOption<UInt64>(
    "--seed <n>", "Random seed, 0 to 2^53-1. (default: 1)", read: SeedRange.readSeed)
  static let preset = ValueOption<String>(
    "--preset <name>",
    "The cluster preset whose processing times are simulated. (default: etcd-3.5-small)"
  ) { text throws(BadValue) in
    guard MachinePlan.preset(text) != nil else {
      throw BadValue("There is no such preset. See 'fedsim list presets'.")
    }
    return text
  }
  static let set = ValueOption<(name: String, time: String)>(
    "--set <name=time>", "Override a processing time, such as --set message=40us. (repeatable)"
  ) { text throws(BadValue) in
    let names = MachinePlan.times.map(\.name)
    let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
    guard parts.count == 2, names.contains(parts[0]) else {
      throw BadValue(parts.first ?? "", noneOf: names)
    }
    guard MachinePlan.instant.setting(parts[0], to: parts[1]) != nil else {
      throw BadValue("The time needs a unit, as in 40us, and must be at most 1s.")
    }
    return (parts[0], parts[1])
  }
  static let fit = Flag(
    "--fit",
    "Fit the processing times to the measurements, and print them as a cluster's "
      + "\"processing\" key."
  )
  static let evaluations = ValueOption<Int>(
    "--evaluations <n>",
    "Maximum number of parameter sets that --fit tries. (default: \(MachineFit.usualLimit))",
    in: 1...100_000)

  static let spec = CommandSpec(
    name: "calibrate", purpose: .evidence,
    summary: EvidenceProgram.summary(of: "calibrate"),
    overview:
      "Simulate the system that each measurement file describes, and print the measured and "
      + "simulated values side by side. A file measures etcd, a Kubernetes control plane, Karmada, "
      + "Open Cluster Management, Consul or etcdctl make-mirror. A row that is outside its "
      + "tolerance ends with '*' and makes the exit code 1, unless the file records it as a known "
      + "miss. The options --trials, --preset, --set and --fit do not apply to federations.",
    usage: "[<options>] <measurement> ...",
    arguments: [
      .init("<measurement>", "A JSON file, a folder of JSON files, or '-' for standard input.")
    ],
    count: 1...10_000,
    options: [
      trials.spec, seed.spec, preset.spec, set.spec, fit.spec, evaluations.spec,
      CheckCommand.threads.spec,
    ],
    examples: [
      "fedsim calibrate Benchmarks/measurements/g-1100ms-default-timeouts.json",
      "fedsim calibrate Benchmarks/federations/measurements/mirror-backlog.json",
    ],
    tables: [
      .init(
        title: "TOLERANCES",
        rows: [
          .init(
            "latency from 10 ms",
            "p50 within 3% or 0.7 ms, and p90 within 5% or 1.5 ms. The median p50 error of these "
              + "rows must be below 1%."
          ),
          .init("latency below 10 ms", "p50 within 25% or 1 ms."),
          .init("watch events", "p50 within 2% or 0.6 ms."),
          .init(
            "throughput",
            "With at least 16 clients: within 10% at a latency of at least 10 ms and a measured "
              + "CPU usage below 85%, and otherwise within 25% at a usage above 80%."
          ),
          .init(
            "failover time",
            "No significant difference at the 1% level in the time to the first write (exact "
              + "Kolmogorov-Smirnov test)."
          ),
          .init("split votes", "Within the 99% confidence interval of the measured rate."),
          .init("leaders elected", "Within a factor of 1.3, both while idle and at a cold start."),
          .init(
            "leader transfer",
            "Within one heartbeat interval of the simulated median. If the file does not name the "
              + "former leader, the median is over all other members."
          ),
          .init(
            "Kubernetes calls",
            "Write and watch p50 within 10% or 10 ms, and the mean and p90 of reads within 25%. "
              + "etcd requests per call and writes per pod are exact, and the idle write rate is "
              + "within 5%."
          ),
          .init(
            "Kubernetes rollouts",
            "Against the median of the unmarked trials: one pod within 15% plus one read, 50 "
              + "replicas within 40%, and others within 30%."
          ),
          .init(
            "Kubernetes faults",
            "Takeover within 5 s. NotReady and replacement within 8 s, or 12 s if the lost region "
              + "led nothing. A quorum loss must have the same outcome, and writes must resume "
              + "within 5 s of the measured time."
          ),
          .init(
            "Karmada changes",
            "The p50 of single changes within 15% or 20 ms, and of the time until the hub shows a "
              + "Deployment ready within 30%. These are checked unless the machine also ran other "
              + "work. The last arrival of a burst and the calls per ConfigMap are within 20%."
          ),
          .init(
            "Karmada faults",
            "Within 15% or 10 s of the median of the unmarked trials, or of all trials if all are "
              + "\"cpu_limited\"."
          ),
          .init("OCM", "The p50 of single changes, and the longest time in a burst, within 25%."),
          .init(
            "Consul",
            "Latency, lag and the seconds of lookups that fail or take over 5 s are inside the "
              + "measured range, or within 25% of the median. Trials marked \"disturbed\" are left "
              + "out."
          ),
          .init(
            "make-mirror",
            "Lag, throughput, the first copy and catching up are inside the range of the trials, "
              + "or within 25% of their median."
          ),
          .init(
            "outcomes",
            "Whether a process exits, a member is marked not ready or deleted keys stay must be "
              + "the same as measured. If the trials disagree, either outcome passes."
          ),
          .init(
            "marks",
            "Other Kubernetes and federation rows are checked unless the file marks them "
              + "\"cpu_limited\". The mark \"not_judged\" exempts any of their rows. "
              + "A row in \"known_misses\" counts as outside its tolerance, but fails only if its "
              + "simulated value has moved by more than 5% or the tolerance, whichever is less."
          ),
        ])
    ],
    note:
      "Where a tolerance has two values, the larger one applies. A line for each system counts "
      + "the rows that are outside their tolerance, out of those checked. The exit code is 1 if "
      + "there are any besides the known misses, and 4 if a file has nothing to compare. "
      + "Benchmarks/measurements/README.md describes the file format."
  )
  static let formats: [GlobalOptions.Format] = [.text, .json]

  private let arguments: [String]
  private let trialCount: Int
  private let seed: UInt64
  private let machine: MachinePlan
  private let isFitting: Bool
  private let evaluations: Int
  private let jobs: Int

  init(_ parsed: ParsedArguments) throws(UsageError) {
    arguments = parsed.positional
    trialCount = try parsed.last(Self.trials) ?? 1_000
    seed = try parsed.last(Self.seed) ?? 1
    let preset = MachinePlan.preset(try parsed.last(Self.preset) ?? "etcd-3.5-small")
    machine = try parsed.all(Self.set).reduce(preset ?? MachinePlan.instant) {
      $0.setting($1.name, to: $1.time) ?? $0
    }
    isFitting = parsed.isOn(Self.fit)
    evaluations = try parsed.last(Self.evaluations) ?? MachineFit.usualLimit
    jobs = try parsed.last(CheckCommand.threads) ?? SimulationOptions.defaultJobs
    try SharedOptions.checkSingleStandardInput(parsed)
  }

  func run(in context: CommandContext) throws(CommandFailure) -> ExitCode {
    let files = try MeasurementFiles(arguments, in: context)
    let all = files.clusters.map { MeasuredCluster($0, machine: machine) }
    let models = all.filter { $0.measurement.kubernetes == nil }
    let work = CalibrationWork(seed: seed, jobs: jobs, context: context)
    if isFitting {
      guard models.count == all.count, files.federations.isEmpty else {
        let other = files.federations.isEmpty ? "Kubernetes" : "a federation"
        context.printError("fedsim: --fit needs measurements of etcd alone, not of \(other).\n")
        return .badInput
      }
      var search = FitWork(work, limit: evaluations)
      let fit = try search.perform(models)
      try context.deliver(fit.text)
      context.note(fit.summary)
      return fit.isInterrupted ? .interrupted : .done
    }
    let (reports, isInterrupted) = try work.reports(models, trials: trialCount)
    let kubernetes = try SystemCalibration.kubernetes(isInterrupted ? [] : all, work)
    let federations = isInterrupted || kubernetes.isInterrupted ? [] : files.federations
    let systems = try [kubernetes] + SystemCalibration.federations(federations, work)
    let totals = CalibrationTotals(reports)
    try context.publish { format, isFile in
      if format == .json { return CalibrationDocument.text(reports, totals, systems) }
      let text = CalibrationText(isColored: context.reportOptions(isFile: isFile).display.color)
      let tables = systems.filter { !$0.files.isEmpty }.map { $0.text(isColored: text.isColored) }
      return tables.joined(separator: "\n")
        + reports.map { text.text($0) + "\n" }.joined()
        + (models.isEmpty ? "" : text.closing(totals))
    }
    if isInterrupted || systems.contains(where: \.isInterrupted) { return .interrupted }
    // The rows of etcd alone have no names, so no known miss can match them.
    let unmatched = models.map(\.measurement).flatMap {
      ComparedFile(name: $0.name, rows: [], knownMisses: $0.knownMisses).warnings
    }
    for warning in systems.flatMap(\.warnings) + unmatched { context.warn(warning) }
    let compared = Set(
      reports.filter(\.hasComparisons).map(\.name) + systems.flatMap(\.comparedNames))
    let empty = all.map(\.measurement.name).filter { !compared.contains($0) }
    for name in empty {
      context.warn("\(name) has nothing to compare; add latency_ms, throughput or failover to it")
    }
    let unjudged = federations.map(\.name).filter { !compared.contains($0) }
    for name in unjudged { context.warn("\(name) has no row that can be judged") }
    return !(totals.holds && systems.allSatisfy(\.holds))
      ? .expectationFailed : empty.isEmpty && unjudged.isEmpty ? .done : .undecided
  }
}
