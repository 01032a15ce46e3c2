import Results

/// The reasons why operations take as long as they do: tables for writes and linearizable reads,
/// and a sentence for each client region that says what dominates and what would change it.
struct WhyBlock {
  let outcomes: [Outcome]
  let frame: ReportFrame

  /// Returns the downtime by stage, followed by the latency of each kind of operation by component.
  func lines() -> [Line] {
    let downtimes = outcomes.enumerated().compactMap { index, outcome in
      DowntimeSplit.table(of: ServiceFacts(outcome: outcome), in: frame).map { table in
        frame.titleLines("Downtime by stage\(outcomes.titleSuffix(index)) (s)")
          + table.lines(in: frame.options.width)
      }
    }
    return joined(
      downtimes + Attribution.Operation.allCases.map(outcomes.count > 1 ? byScenario : byRegion))
  }

  /// Returns the measured quantity, with the phase that it covers if there is more than one.
  private func subject(_ operation: Attribution.Operation) -> String {
    let hasPhases = outcomes.flatMap(\.runs).contains {
      $0.phasedAttributions.contains { $0.phase == .normal }
    }
    return operation.quantity + (hasPhases ? " before the fault" : "")
  }

  /// Returns the mean and the p99 of a single scenario, with a column for each client region.
  private func byRegion(_ operation: Attribution.Operation) -> [Line] {
    let splits = WhySplit.all(of: outcomes[0], operation)
    guard !splits.isEmpty else { return [] }
    let mean = LatencyComponentTable(
      columns: splits.map { .init(title: $0.label, parts: $0.mean, lowerBound: $0.floor) },
      frame: frame, isOneWay: operation == .watch)
    let tail = LatencyComponentTable(
      columns: splits.map { .init(title: $0.label, parts: $0.p99) }, frame: frame)
    let duringFault = WhySplit.all(of: outcomes[0], operation, .fault)
    let sentences = splits.flatMap { split in
      let fault = duringFault.first { $0.cluster == split.cluster && $0.region == split.region }
      return frame.wrapped("\(split.sentence(operation)) \(fault.flatMap(split.change) ?? "")")
    }
    return mean.lines(caption: "Components of the mean \(subject(operation))") + sentences + [
      .blank
    ]
      + tail.lines(caption: "Components of the p99 \(subject(operation))")
  }

  /// Returns the mean over all client regions, with a column for each scenario.
  private func byScenario(_ operation: Attribution.Operation) -> [Line] {
    let columns = outcomes.indices.compactMap { index in
      WhySplit.whole(of: outcomes[index], operation).map {
        LatencyComponentTable.Column(
          title: outcomes.letteredName(index), style: .series(index), parts: $0.mean,
          lowerBound: $0.floor)
      }
    }
    guard !columns.isEmpty else { return [] }
    let table = LatencyComponentTable(columns: columns, frame: frame, isOneWay: operation == .watch)
    return table.lines(caption: "Components of the mean \(subject(operation)), all regions")
      + regionMeans(operation)
  }

  /// Returns the mean of each client region in each scenario, with its largest component.
  private func regionMeans(_ operation: Attribution.Operation) -> [Line] {
    let splits = outcomes.map { WhySplit.all(of: $0, operation) }
    let names = splits.joined().map(\.region).distinct
    guard names.count > 1 else { return [] }
    let scale = frame.displayUnit(.duration, for: splits.joined().map(\.meanTotal))
    var table = ReportTable("client region", preferred: 20, labels: names)
    for (index, own) in splits.enumerated() {
      let rows = names.map { name in own.first { $0.region == name } }
      table.add(
        .init(
          title: "\(letter(index)) mean", preferred: 10, priority: index, style: .series(index)),
        rows.map { $0.map { scale.text($0.meanTotal) } ?? "-" })
      let largest = rows.map { split in
        guard let split, let (cause, time) = WhyCause.dominating(split) else { return "" }
        return "\(split.percent(time))% \(cause.entry.name)"
      }
      table.add(.text("largest part", gap: 2, priority: index), largest)
    }
    return [.blank] + table.lines(in: frame.width)
  }
}
