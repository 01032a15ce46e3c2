import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel

/// The Raft role of every member over time, with all scenarios on one time axis.
struct LeaderChart {
  let outcomes: [Outcome]
  /// The run that is shown for each outcome.
  let runs: [SeedResult]
  let frame: ReportFrame

  private static let mostMembers: Int = 24

  func lines() -> [Line] {
    guard runs.contains(where: { !$0.timeline.isEmpty }) else { return [] }
    let plot = TerminalPlot(
      frame,
      left: outcomes.flatMap {
        $0.clusters.flatMap(\.members).map($0.configuration.label(ofMember:))
      },
      right: [""])
    let axis = TimeAxis(duration: outcomes.longestDuration, columns: plot.columns)
    var lines = frame.titleLines(
      "Raft leaders over time (seed \(seedText(Set(runs.map(\.seed)).sorted())))")
    for (index, (outcome, run)) in zip(outcomes, runs).enumerated() {
      lines += outcomes.scenarioHeading(index)
      guard frame.draws else {
        lines += leaderTable(outcome, run).lines(in: frame.width)
        continue
      }
      let members = outcome.clusters.flatMap { cluster in cluster.members.map { (cluster.name, $0) }
      }
      lines += members.prefix(Self.mostMembers).map {
        plot.labeledRow(
          outcome.configuration.label(ofMember: $1),
          roleTimelineText(of: $1, in: $0, run, axis, outcome))
      }
      let rest = members.count - Self.mostMembers
      if rest > 0 { lines.append(plot.labeledRow("", "\(counted(rest, "more member")) not shown")) }
      lines += plot.faultLanes(run, axis)
    }
    let legend = [
      "█ leader (t = term)", "─ follower", "p pre-vote", "╌ cut off", "X crash", "R restart",
    ]
    return lines
      + (frame.draws ? plot.xAxisLines(axis.ticks) + folded(legend, to: frame.options.width) : [])
  }

  /// Returns the role of `member` in each column of `axis`. Later marks cover earlier ones.
  private func roleTimelineText(
    of member: String, in cluster: String, _ run: SeedResult, _ axis: TimeAxis, _ outcome: Outcome
  ) -> String {
    let end = outcome.duration
    var cells = [Character](repeating: "─", count: axis.columns)
    func fillColumns(_ from: Int64, _ to: Int64, _ glyph: Character) {
      let (first, last) = (axis.column(from), to >= axis.duration ? axis.columns : axis.column(to))
      for column in first..<max(first, last) { cells[column] = glyph }
    }
    for (from, to) in run.partitions(of: member, in: outcome) {
      fillColumns(from, to, "╌")
    }
    for interval in run.leaders(of: cluster, until: end) where interval.leader == member {
      fillColumns(interval.start, interval.end, "█")
      let (first, text) = (axis.column(interval.start) + 2, " t\(interval.term) ")
      if first + text.count < axis.column(interval.end) {
        cells.replaceSubrange(first..<first + text.count, with: text)
      }
    }
    let own = run.timeline.filter { $0.cluster == cluster && $0.subject == member }
    let restarts = own.filter { $0.kind == .restart }.map(\.time)
    for event in own where event.kind == .crash {
      let next = restarts.partitionIndex { $0 >= event.time }
      fillColumns(event.time, next < restarts.count ? restarts[next] : end, " ")
      cells[axis.column(event.time)] = "X"
    }
    for event in own where event.kind == .restart { cells[axis.column(event.time)] = "R" }
    for event in own where event.kind == .preVote { cells[axis.column(event.time)] = "p" }
    return String(cells)
  }

  /// Returns the leaders of each cluster as a table.
  private func leaderTable(_ outcome: Outcome, _ run: SeedResult) -> ReportTable {
    var table = ReportTable("cluster", preferred: 12)
    table.add(.text("leader", preferred: 16))
    table.add(.number("term", preferred: 6))
    table.add(.number("from", preferred: 10))
    for cluster in outcome.clusters.map(\.name) {
      for interval in run.leaders(of: cluster, until: outcome.duration) {
        let (term, start) = (interval.leader == nil ? "-" : "\(interval.term)", interval.start)
        table.addRow([
          cluster, outcome.configuration.label(ofMember: interval.leader ?? "none"), term,
          Quantity.duration.text(start),
        ])
      }
    }
    return table
  }
}
