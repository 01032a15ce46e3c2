import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimText

extension Overload {
  /// Returns the summary: what is overloaded, both rates, and the bottleneck.
  func sentence(in outcome: Outcome) -> String {
    let name =
      switch subject {
      case .requests(let cluster): cluster.map { "Cluster \($0)" } ?? "The cluster"
      case .replication: "Replication"
      }
    let period = spike.map { start, length in
      let scale = PlainNumber.commonScale(for: [length, start])
      return " for \(PlainNumber.duration(length, in: scale)), starting "
        + "\(PlainNumber.duration(start, in: scale)) into the run"
    }
    let runs = runCount < outcome.runs.count ? " in \(runCount) of \(outcome.runs.count) runs" : ""
    let ofRequests = subject != .replication
    let growth = timeOfGrowth.map {
      let time = PlainNumber.duration($0, in: PlainNumber.commonScale(for: [$0]))
      return "in the \(time) in which the backlog grows most, "
    }
    return "\(name) is overloaded\(period ?? "")\(runs): \(growth ?? "")"
      + "\(Self.rateText(offered)) "
      + (ofRequests ? "requests per second are offered" : "changes per second are made")
      + ", \(Self.rateText(achieved)) are \(ofRequests ? "answered" : "delivered")"
      + (includesWarmUpBacklog ? ", including the backlog from the warm-up" : "")
      + ", and the bottleneck is \(cause.textWithSetting(in: outcome))."
  }

  /// Formats a rate given in thousandths per second as a number per second: "1.6", "17,100".
  package static func rateText(_ thousandths: Int64) -> String {
    thousandths < 100_000
      ? PlainNumber.number(thousandths, per: 1_000) : ((thousandths + 500) / 1_000).grouped
  }
}
