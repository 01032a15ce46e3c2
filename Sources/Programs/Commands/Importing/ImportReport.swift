import FedsimClusterImport
import FedsimDocuments
import FedsimPlans
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimStatistics
import FedsimText

/// What `fedsim import` says about its result: the simulated latency beside the observed one, and
/// what to do next.
struct ImportReport {
  /// The model's own error in percent, and in nanoseconds the time that a busy machine may add.
  /// Both widen the range that the uncertain round trips give.
  private static let tolerance: (percent: Int64, time: Int64) = (15, 2_000_000)

  private let cluster: ImportedScenario
  private let account: [String]
  /// The results of the estimated round trips and, if they are uncertain, of their two bounds.
  private var outcomes: [Outcome] = []
  /// The leader changes in a run of the whole scenario; nil unless it has stalls.
  private var simulatedChanges: Int64?

  /// `account` has a line for each file, which says what was read from it.
  init(_ cluster: ImportedScenario, account: [String], in context: CommandContext)
    throws(CommandFailure)
  {
    (self.cluster, self.account) = (cluster, account)
    guard cluster.hasOwnEtcd else { return }
    let bounds = cluster.hasUncertainRoundTrips ? ImportedScenario.Bound.allCases : [.estimate]
    let texts = bounds.map(cluster.probeScenario) + (cluster.hasStalls ? [cluster.text] : [])
    let plans = texts.compactMap {
      ScenarioReader.read(bytes: Array($0.utf8), name: "import.json").plan
    }
    guard plans.count == texts.count else { return }
    let (results, isInterrupted) = try SimulationRuns(plans, seeds: [1]).simulate(
      label: "import", noun: "runs", threads: SimulationOptions.defaultJobs, in: context)
    if isInterrupted { throw CommandFailure(.interrupted) }
    outcomes = zip(plans, results).map(context.simulator.outcome)
    if cluster.hasStalls {
      simulatedChanges = outcomes.removeLast().value(.leaderChanges, .value).merged
    }
  }

  func text(in context: CommandContext) -> String {
    let width = context.width(isFile: false)
    func paragraph(_ text: String) -> String {
      text.wrapped(to: width).joined(separator: "\n") + "\n"
    }
    let kinds = cluster.origins.map(\.words.kind)
    let counts = ["read", "estimated", "assumed"].map { kind in
      "\(kinds.count { $0 == kind }) \(kind)"
    }
    var parts = [
      paragraph("\(cluster.summary) The scenario's comments mark its values: \(counts.listed)."),
      "The files hold:\n"
        + account.map {
          "  " + $0.wrapped(to: max(20, width - 4)).joined(separator: "\n    ") + "\n"
        }
        .joined(),
    ]
    if !cluster.zoneNumbers.isEmpty { parts.append(cluster.zoneNumbers.map(paragraph).joined()) }
    if !cluster.callTree.isEmpty {
      parts.append(
        "The calls of the application:\n" + cluster.callTree.map { "  \($0)\n" }.joined())
    }
    if !cluster.assumptions.isEmpty {
      let items = cluster.assumptions.map {
        "  " + $0.wrapped(to: max(20, width - 4)).joined(separator: "\n    ") + "\n"
      }
      parts.append("The scenario assumes what no file can show:\n" + items.joined())
    }
    let rows = rows
    if rows.count > 1 {
      let source =
        rows[0].last == Self.observedMean
        ? "The observed latency is measured inside etcd."
        : "With --metrics=extensive, etcd's scrapes also hold its real latency to compare with."
      parts.append(
        "Simulated median latency of etcd for clients next to its members:\n"
          + Listing(rows[0], Array(rows.dropFirst())).rendered(as: .text, width: width)
          + paragraph(uncertainty + source))
    }
    parts += [leaderChanges(in: context, wrapping: paragraph)].compactMap(\.self)
    if let (reason, command) = cluster.advice {
      parts.append(paragraph("To improve it most, \(reason):") + "  \(command)\n")
    }
    if let path = context.options.outputPath {
      parts.append(
        "Next, run it, compare variants, or compare it with other layouts:\n"
          + nextCommands(path).map { "  \($0)\n" }.joined())
    }
    return parts.joined(separator: "\n")
  }

  /// The sentences on how far the round trips can be trusted; empty if they are known.
  private var uncertainty: String {
    if cluster.hasOnlyUpperBounds {
      return "Stalls seem to lengthen etcd's samples, so the round trips are only upper bounds. "
        + "Measure them with ping, and give the results with --matrix. "
    }
    guard cluster.hasUncertainRoundTrips else { return "" }
    return "The round trips are uncertain, so expect the real median anywhere in the range, or "
      + "below it if a link stalls. "
  }

  /// Returns the observed and the simulated leader changes, and the command that compares timeouts.
  private func leaderChanges(in context: CommandContext, wrapping paragraph: (String) -> String)
    -> String?
  {
    guard let text = cluster.leaderChanges(simulated: simulatedChanges) else { return nil }
    guard let variation = cluster.timeoutVariation else { return paragraph(text) }
    let compare = shellCommand("fedsim compare", files: [context.options.outputPath ?? "FILE"])
    return paragraph(text + " To see which election timeout helps:")
      + "  \(compare) --vary \(variation)\n"
  }

  private func nextCommands(_ path: String) -> [String] {
    let run = shellCommand("fedsim run", files: [path])
    let lose = cluster.placeToLose.map { ["\(run) --lose \($0)"] } ?? []
    let plan = shellCommand("fedsim plan --current", files: [path])
    return [run] + lose + [
      shellCommand("fedsim compare", files: [path]) + " --vary \(cluster.variation)", plan,
    ]
  }

  private static let observedMean: String = "its mean"

  /// The table with its heading, without the columns that have no values.
  private var rows: [[String]] {
    let regions: [String?] = cluster.memberRegions + (cluster.memberRegions.count > 1 ? [nil] : [])
    let body = RequestType.allCases.flatMap { type in regions.compactMap { row(type, in: $0) } }
    let head = ["request", "median", "range", "mean", "observed median", Self.observedMean]
    var shown = head.indices.filter { column in body.contains { !$0[column].isEmpty } }
    if !shown.contains(4) { shown.removeAll { $0 == 3 } }
    return ([head] + body).map { row in shown.map { row[$0] } }
  }

  private func row(_ type: RequestType, in region: String?) -> [String]? {
    let labels = region.map { Labels([.init(.region, $0)]) } ?? .none
    let histograms = outcomes.map {
      $0.histogram(type == .write ? .writeLatency : .readLatency, filter: labels)
    }
    guard let own = histograms.first, own.count > 0 else { return nil }
    let medians = histograms.compactMap { $0.value(of: .p50) }
    let (percent, time) = Self.tolerance
    let highest = (medians.max() ?? 0) * (100 + percent) / 100 + time
    let range =
      cluster.hasOnlyUpperBounds
      ? "up to " + PlainNumber.duration(highest)
      : PlainNumber.range((medians.min() ?? 0) * (100 - percent) / 100, highest)
    let observed = cluster.observation(of: type, in: region)
    return [
      "\(type.rawValue), \(region ?? "all")", PlainNumber.duration(medians[0]),
      cluster.hasUncertainRoundTrips ? range : "", PlainNumber.duration(own.mean),
      observed.map {
        $0.median.lowerBound == 0
          ? "under " + PlainNumber.duration($0.median.upperBound)
          : PlainNumber.range($0.median.lowerBound, $0.median.upperBound)
      } ?? "",
      observed?.mean.map(PlainNumber.duration) ?? "",
    ]
  }
}
