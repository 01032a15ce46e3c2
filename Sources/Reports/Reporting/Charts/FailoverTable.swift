import FedsimDocuments
import FedsimFindings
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

extension FailoverStage {
  /// The label of a table row with the time until this stage.
  var title: String { "\(texts.label) after" }

  /// A short label, and the stage's event as a clause that follows "time from the fault until".
  var texts: (label: String, event: String) {
    switch self {
    case .detected: ("failure detected", "the hub marks the cluster NotReady")
    case .evicted: ("workloads evicted", "the hub evicts its workloads")
    case .placed: ("rescheduled", "the hub reschedules them")
    case .shown: ("Work delivered", "the new cluster has the Work object")
    case .started: ("new pod ready", "a pod is ready in the new cluster")
    case .published: ("endpoint published", "other clusters know the new endpoint")
    case .found: ("endpoint resolved", "a lookup returns the new endpoint")
    case .reached: ("first call served", "a call to the new endpoint succeeds")
    case .returned: ("failback", "the workload has failed back")
    case .mistaken: ("false detection", "the hub marks a healthy cluster NotReady")
    }
  }
}
