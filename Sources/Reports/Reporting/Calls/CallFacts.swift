import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// What the users of a scenario's services see, over all of its seeds. It uses only the metrics of
/// calls, so it never includes requests to etcd.
struct CallFacts {
  @Indirect var outcome: Outcome
  /// The regions with users, in the order of the scenario.
  let regions: [String]

  /// Returns nil if nobody calls a service.
  init?(_ outcome: Outcome) {
    let present = outcome.labelValues(.region, of: .callsOffered)
    guard !present.isEmpty else { return nil }
    (self.outcome, regions) = (outcome, outcome.regions.filter(present.contains))
  }

  /// Returns the median of a scalar over the seeds; nil without data.
  func typical(_ metric: Metric, _ filter: Labels = .none) -> Int64? {
    outcome.value(metric, .value, filter: filter).present.upperMedian
  }

  /// Returns the share of the ended calls that failed, in parts per million; nil without calls.
  func failedShare(_ filter: Labels = .none) -> Int64? {
    let failed = outcome.total(.callsFailed, filter: filter)
    let ended = failed + outcome.total(.callsSucceeded, filter: filter)
    return ended == 0 ? nil : max(min(failed, 1), partsPerMillion(failed, of: ended))
  }

  func failedText(_ filter: Labels = .none) -> String? {
    failedShare(filter).map { $0 == 0 ? "none" : PlainNumber.share($0) }
  }

  /// Returns the time below the objective: "none", a time, or its range over the seeds.
  func downtimeText(_ filter: Labels = .none) -> String? {
    outcome.value(.callDowntime, .value, filter: filter).present.range.map {
      $0.upperBound == 0
        ? "none"
        : $0.lowerBound == 0 ? "up to \(PlainNumber.duration($0.upperBound))" : PlainNumber.span($0)
    }
  }

  /// Returns the time in which pods are missing; nil if none is, or for an older result.
  func shortageText(_ filter: Labels = .none) -> String? {
    typical(.capacityShortFor, filter).flatMap { $0 == 0 ? nil : PlainNumber.duration($0) }
  }

  /// The objective as in "below 99%", or "their objective" if the loads differ in it.
  private var objective: String {
    outcome.settings["load.objective"].flatMap { $0.isEmpty ? nil : $0 } ?? "the objective"
  }

  /// Whether a fault or a bad version can take pods away.
  var mayLosePods: Bool { outcome.isDisturbed || KubernetesFacts(outcome)?.badVersionText != nil }

  private var isBeforeFaults: Bool {
    outcome.isDisturbed && outcome.histogram(.callLatency, phase: .normal).count > 0
  }

  /// Returns a latency of one region's calls, before the first fault unless `phase` is given.
  private func latency(_ statistic: Statistic, in region: String, phase: RunPhase? = nil) -> Int64?
  {
    outcome.histogram(
      .callLatency, filter: Labels(.region, region),
      phase: phase ?? (isBeforeFaults ? .normal : nil)
    ).value(of: statistic)
  }

  /// Returns the range of a latency over the regions, such as "2 to 88 ms".
  func latencyText(_ statistic: Statistic = .p50, phase: RunPhase? = nil) -> String? {
    regions.compactMap { latency(statistic, in: $0, phase: phase) }.range.map(PlainNumber.span)
  }

  /// The usual latency, and the failed calls with the time below the objective.
  var findings: [String] {
    guard let share = failedShare() else { return ["No call of a user ends in the measured time."] }
    let usual = latencyText().map {
      "\(isBeforeFaults ? "Before the fault, a" : "A") user's call takes \($0)."
    }
    let condition = DisruptionDescription(outcome: outcome).condition
    var effect = "no call fails"
    if share > 0 {
      let hit = regions.filter { outcome.total(.callDowntime, filter: Labels(.region, $0)) > 0 }
      let worst = hit.max {
        typical(.callDowntime, Labels(.region, $0)) ?? 0 < typical(
          .callDowntime, Labels(.region, $1)) ?? 0
      }
      effect = "\(PlainNumber.share(share)) of the run's calls fail"
      if let worst, let time = downtimeText(Labels(.region, worst)) {
        let others = hit.count > 1 ? ", the worst of \(hit.count) affected regions" : ""
        let place = regions.count > 1 ? " in \(outcome.withoutProvider(worst))\(others)" : ""
        effect += ", and the success rate is below \(objective) for \(time)\(place)"
      }
    }
    return [usual, (condition.map { "\($0), \(effect)" } ?? effect.capitalizedFirst) + "."]
      .compactMap(\.self)
  }

  /// Returns the table by region, with at most `maxRegions` of the worst, and the reasons.
  func blocks(maxRegions: Int) -> [ReportBlock] {
    let worst = regions.sorted {
      failedShare(Labels(.region, $0)) ?? 0 > failedShare(Labels(.region, $1)) ?? 0
    }.prefix(maxRegions)
    let shown = regions.filter(worst.contains)
    var table = ReportTable("users in", preferred: 12, labels: shown.map(outcome.withoutProvider))
    table.caption =
      "The users' calls"
      + (shown.count < regions.count
        ? ", in the \(shown.count) worst of \(regions.count) regions:" : ":")
    table.isFullWidth = true
    func addColumn(_ title: String, _ text: (String) -> String?) {
      table.add(.number(title, gap: 2), shown.map { text($0) ?? "-" })
    }
    addColumn("failed") { failedText(Labels(.region, $0)) }
    addColumn("below \(objective)") { downtimeText(Labels(.region, $0)) }
    addColumn("median") { latency(.p50, in: $0).map(PlainNumber.duration) }
    addColumn("p99") { latency(.p99, in: $0).map(PlainNumber.duration) }
    if outcome.isDisturbed {
      addColumn("median in fault") {
        latency(.p50, in: $0, phase: .fault).map(PlainNumber.duration)
      }
      addColumn("p99 in fault") { latency(.p99, in: $0, phase: .fault).map(PlainNumber.duration) }
    }
    let reasons = [("Why calls fail:", failureCauses), ("Capacity:", capacityNotes)]
    return [.group([.only(.markdown, [.paragraph(table.caption)]), .table(table)])]
      + reasons.filter { !$1.isEmpty }.map { .group([.paragraph($0), .list($1)]) }
  }
}

// Several scenarios side by side.
extension [CallFacts] {
  /// Returns nil unless every outcome has calls, and one of them has Kubernetes clusters, a global
  /// balancer or pods with a rate. The report of other federations begins with their failover.
  init?(_ outcomes: [Outcome]) {
    self = outcomes.compactMap(CallFacts.init)
    guard count == outcomes.count,
      outcomes.contains(where: { $0.settings.keys.contains { $0.hasPrefix("services.") } })
    else {
      return nil
    }
  }

  /// The rows of the comparison table.
  var comparisonRows: [ComparisonSummaryTable.Row] {
    func row(_ title: String, _ cell: (CallFacts) -> String?) -> ComparisonSummaryTable.Row {
      .init(title: title, isEssential: true, cells: map(cell))
    }
    let isDisturbed = contains(where: \.outcome.isDisturbed)
    let always = [
      row("failed calls") { $0.failedText() },
      row("time below the objective") { $0.downtimeText() },
      row("call, median\(isDisturbed ? " (no fault)" : "")") { $0.latencyText() },
    ]
    guard contains(where: \.mayLosePods) else { return always }
    let inFault =
      isDisturbed ? [row("call, median (in fault)") { $0.latencyText(phase: .fault) }] : []
    return always + inFault + [
      row("most capacity missing") {
        $0.typical(.readyCapacity).map {
          $0 >= 1_000_000 ? "none" : PlainNumber.share(1_000_000 - $0)
        }
      },
      row(" pods missing for") { $0.shortageText() },
      row("headroom needed") {
        $0.typical(.readyCapacity) == 0
          ? nil : $0.typical(.headroom).map { $0 == 0 ? "none" : PlainNumber.share($0) }
      },
    ]
  }
}
