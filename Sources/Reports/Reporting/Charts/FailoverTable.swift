import Results

/// The way of a failover from the fault on, stage by stage, as clients wait for it.
struct FailoverTable {
  let outcomes: [Outcome]
  let frame: Frame

  func lines() -> [Line] { table?.lines(in: frame.width) ?? [] }

  /// nil where nothing failed over.
  var table: ReportTable? {
    guard outcomes.contains(where: { $0.hasData(.failover) }) else { return nil }
    let isAlone = outcomes.count == 1
    let statistics: [Statistic] = isAlone ? [.p50, .max] : [.p50]
    var table = ReportTable(columns: [
      ReportTable.Column(title: "time from the fault until", alignment: .left)
    ])
    for i in outcomes.indices {
      table.columns += statistics.map {
        ReportTable.Column(
          title: !isAlone ? letter(i) : $0 == .max ? "slowest" : "median", preferred: 10,
          style: isAlone ? .plain : .series(i))
      }
    }
    table.fills = false
    for stage in FailoverStage.allCases {
      let times = outcomes.flatMap { outcome in
        statistics.map {
          $0 == .p50
            ? stage.time(in: outcome)
            : outcome.histogram(.failover, filter: stage.filter).value(of: $0)
        }
      }
      guard times.contains(where: { $0 != nil }) else { continue }
      let scale = Quantity(Metric.failover.entry.unit).scale(
        for: times.compactMap { $0 }, unit: frame.options.timeUnit)
      table.rows.append(
        [ReportTable.Cell(stage.meaning)]
          + times.map { ReportTable.Cell($0.map { scale.text($0) } ?? "-") })
    }
    return table
  }
}
