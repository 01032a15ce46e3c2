import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The measured parts of each poor figure, and the components of each kind of request's latency.
struct TimeBreakdownChart {
  let outcomes: [Outcome]
  let frame: ReportFrame

  /// Returns the causes with their breakdowns, followed by the components of each latency.
  func lines() -> [Line] {
    let causes = outcomes.enumerated().map { index, outcome -> [Line] in
      let causes = MeasuredCauses(outcome, Scorecard(outcome))
      let blocks =
        [causes.sentences(besides: []).flatMap { frame.wrapped($0) }]
        + causes.breakdowns.map { parts(of: $0, in: outcome) } + [skippedRenewals(in: outcome)]
      return blocks.allSatisfy(\.isEmpty) ? [] : outcomes.scenarioHeading(index) + joined(blocks)
    }
    return joined(
      causes
        + Attribution.Operation.allCases.map(
          outcomes.count > 1 ? latencyTableByScenario : latencyTablesByRegion))
  }

  private func parts(of breakdown: Breakdown, in outcome: Outcome) -> [Line] {
    guard breakdown.hasOwnWaits else { return breakdown.lines(of: outcome, in: frame) }
    guard !breakdown.row.isNormal else {
      return joiningRareDelays(of: breakdown).lines(of: outcome, in: frame)
    }
    let list = WaitList(breakdown, in: outcome, isComplete: true)
    return frame.titleLines(list.title) + list.lines(in: frame)
  }

  /// Returns a usual latency with one part for the delays that are too short for a visible bar.
  /// Their titles are whole phrases, which would leave no room for the bars of the other parts.
  private func joiningRareDelays(of breakdown: Breakdown) -> Breakdown {
    func isRare(_ part: Breakdown.Part) -> Bool {
      part.title == part.cause.text && part.amount < breakdown.total / 50
    }
    let rare = Breakdown.Part(.rareDelays, .unexplained, breakdown.parts.filter(isRare).sum)
    guard rare.amount > 0 else { return breakdown }
    var joined = breakdown
    joined.parts = breakdown.parts.filter { !isRare($0) } + [rare]
    joined.main = joined.parts.firstIndex { $0.cause == breakdown.parts[breakdown.main].cause } ?? 0
    return joined
  }

  /// Returns the note that the Lease renewals of quiet nodes were skipped; empty if none were.
  private func skippedRenewals(in outcome: Outcome) -> [Line] {
    guard let count = outcome.value(.skippedRenewals, .value).present.max(), count > 0 else {
      return []
    }
    return frame.wrapped(
      "To save time, a run skipped up to \(count.grouped) Lease renewals of quiet nodes while etcd "
        + "was at most half busy. `--set skipIdleHeartbeats=false` simulates all of them.")
  }

  /// Returns what a caption says is measured, such as "write latency before the fault".
  private func metricTitle(_ operation: Attribution.Operation) -> String {
    let hasPhases = outcomes.flatMap(\.runs).contains {
      $0.phasedAttributions.contains { $0.phase == .normal }
    }
    return operation.quantity + (hasPhases && outcomes.areMeasuredAlike ? " before the fault" : "")
  }

  /// Returns tables of one scenario's mean and p99 latency by component, with a column per region.
  private func latencyTablesByRegion(_ operation: Attribution.Operation) -> [Line] {
    let splits = WhySplit.all(of: outcomes[0], operation)
    guard !splits.isEmpty else { return [] }
    let mean = LatencyComponentTable(
      columns: splits.map { .init(title: $0.label, parts: $0.mean, lowerBound: $0.floor) },
      frame: frame, isOneWay: operation == .watch)
    let tail = LatencyComponentTable(
      columns: splits.map { .init(title: $0.label, parts: $0.p99) }, frame: frame)
    return mean.lines(caption: "Components of the mean \(metricTitle(operation))") + [.blank]
      + tail.lines(caption: "Components of the p99 \(metricTitle(operation))")
  }

  /// Returns a table of the mean latency by component, with a column for each scenario.
  private func latencyTableByScenario(_ operation: Attribution.Operation) -> [Line] {
    let columns = outcomes.indices.compactMap { index in
      WhySplit.whole(of: outcomes[index], operation).map {
        LatencyComponentTable.Column(
          title: outcomes.shortNames[index], style: .series(index), parts: $0.mean,
          lowerBound: $0.floor)
      }
    }
    guard !columns.isEmpty else { return [] }
    let table = LatencyComponentTable(columns: columns, frame: frame, isOneWay: operation == .watch)
    return table.lines(caption: "Components of the mean \(metricTitle(operation)), all regions")
      + meanLatencyByTableByRegion(operation)
  }

  /// Returns a table of the mean latency and its largest component, by client region and scenario.
  private func meanLatencyByTableByRegion(_ operation: Attribution.Operation) -> [Line] {
    let splits = outcomes.map { WhySplit.all(of: $0, operation) }
    let names = splits.joined().map(\.region).distinct
    guard names.count > 1 else { return [] }
    let scale = frame.displayUnit(.duration, for: splits.joined().map(\.meanTotal))
    var table = ReportTable("client region", preferred: 20, labels: names)
    for (index, own) in splits.enumerated() {
      let rows = names.map { name in own.first { $0.region == name } }
      table.add(
        .init(
          title: "\(outcomes.shortNames[index]) mean", preferred: 10, priority: index,
          style: .series(index)),
        rows.map { $0.map { scale.text($0.meanTotal) } ?? "-" })
      let largest = rows.map { split in
        guard let split, let (cause, time) = LatencyFactor.largestFactor(split) else { return "" }
        return "\(split.meanPercent(time))% \(cause.name)"
      }
      table.add(.text("largest part", gap: 2, priority: index), largest)
    }
    return [.blank] + table.lines(in: frame.width)
  }
}

extension Breakdown {
  /// Returns a table with a bar for each part. The rounded parts add up to the total.
  fileprivate func lines(of outcome: Outcome, in frame: ReportFrame) -> [Line] {
    let amounts = parts.map(\.amount)
    let scale = Quantity.duration.scale(for: [total], unit: frame.options.timeUnit)
    let tenths =
      unit == .nanoseconds
      ? SumPreservingRounding.rounded(amounts, unit: max(1, scale.size / 10))
      : SumPreservingRounding.percentages(amounts).map { $0 * 10 }
    let texts = (tenths + [tenths.reduce(0, &+)]).map {
      NumberText.fixed($0, per: 10, decimals: unit == .nanoseconds ? 1 : 0)
    }
    let column: ReportTable.BarColumn = (
      unit == .nanoseconds ? scale.name : "%", .plain, texts.map { $0.paddedLeft(to: texts.width) },
      amounts
    )
    return frame.titleLines(title(in: outcome))
      + ReportTable(parts: parts.map(\.title), [column], frame).lines(in: frame.options.width)
  }
}
