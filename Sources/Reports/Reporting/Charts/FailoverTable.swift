import Results
import Statistics

/// The time from a fault until each stage of the failover.
struct FailoverTable {
  let outcomes: [Outcome]
  let frame: Frame

  /// The median of each scenario, and the maximum if there is only one; nil without a failover.
  var table: ReportTable? {
    guard outcomes.contains(where: { $0.hasData(.failover) }) else { return nil }
    var table = ReportTable("time from the fault until")
    if outcomes.count == 1 {
      for title in ["median", "slowest"] { table.add(.number(title, preferred: 10)) }
    } else {
      for name in outcomes.pageNames {
        table.add(.init(title: name.letter, preferred: 10, style: name.style, pageName: name))
      }
    }
    for stage in FailoverStage.allCases {
      var times = outcomes.map(stage.time)
      if outcomes.count == 1 {
        times.append(outcomes[0].histogram(.failover, filter: stage.filter).value(of: .max))
      }
      guard times.contains(where: { $0 != nil }) else { continue }
      table.addRow([stage.texts.event] + frame.texts(.duration, times))
    }
    return table
  }
}
