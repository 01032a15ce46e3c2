import FedsimDocuments
import FedsimResults

/// The time from a fault until each stage of the failover.
struct FailoverTable {
  let outcomes: [Outcome]
  let frame: ReportFrame

  /// A row for each failover stage with its median time in each scenario, plus the slowest time if
  /// there is only one scenario; nil without a failover.
  var table: ReportTable? {
    guard outcomes.contains(where: { $0.hasData(.failover) }) else { return nil }
    var table = ReportTable("time from the fault until")
    if outcomes.count == 1 {
      for title in ["median", "slowest"] { table.add(.number(title, preferred: 10)) }
    } else {
      for name in outcomes.pageNames {
        table.add(.init(title: name.text, preferred: 10, style: name.style, pageName: name))
      }
    }
    for stage in FailoverStage.allCases {
      var times = outcomes.map(stage.medianTimeSinceFault)
      if outcomes.count == 1 {
        times.append(outcomes[0].histogram(.failover, filter: stage.filter).value(of: .max))
      }
      guard times.contains(where: { $0 != nil }) else { continue }
      table.addRow([stage.texts.event] + frame.textsInCommonUnit(.duration, times))
    }
    return table
  }
}
