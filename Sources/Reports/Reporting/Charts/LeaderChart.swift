import Results
import Text

/// The Raft role of every member over time, with all scenarios on one time axis.
struct LeaderChart {
  let outcomes: [Outcome]
  /// The run that is shown for each outcome.
  let runs: [SeedResult]
  let frame: Frame

  private static let mostMembers: Int = 24

  func lines() -> [Line] {
    guard runs.contains(where: { !$0.timeline.isEmpty }) else { return [] }
    let plot = Plot(frame, left: outcomes.flatMap(\.clusters).flatMap(\.members), right: [""])
    let axis = TimeAxis(duration: outcomes.map(\.duration).max() ?? 0, columns: plot.columns)
    var lines = frame.title(
      "Raft leaders over time (seed \(seedText(Set(runs.map(\.seed)).sorted())))")
    for (index, (outcome, run)) in zip(outcomes, runs).enumerated() {
      if runs.count > 1 { lines.append(Line("\(letter(index)) \(outcome.name)", .series(index))) }
      let roles = MemberRoles(outcome: outcome, run: run)
      guard frame.draws else {
        lines += roles.table.lines(in: frame.width)
        continue
      }
      let members = outcome.clusters.flatMap { cluster in cluster.members.map { (cluster.name, $0) }
      }
      lines += members.prefix(Self.mostMembers).map { plot.lane($1, roles.row($0, $1, axis)) }
      let rest = members.count - Self.mostMembers
      if rest > 0 { lines.append(plot.lane("", "\(counted(rest, "more member")) not shown")) }
      lines += FaultLanes(axis: axis, events: run.timeline).lanes().map { plot.lane("faults", $0) }
    }
    let legend = [
      "█ leader (t = term)", "─ follower", "p pre-vote", "╌ cut off", "X crash", "R restart",
    ]
    return lines
      + (frame.draws ? plot.axis(axis.marks) + folded(legend, to: frame.options.width) : [])
  }
}

/// The roles of the members in one run.
struct MemberRoles {
  let outcome: Outcome
  let run: SeedResult

  /// One member's states, later ones over earlier ones.
  func row(_ cluster: String, _ member: String, _ axis: TimeAxis) -> String {
    var cells = [Character](repeating: "─", count: axis.columns)
    func fill(_ from: Int64, _ to: Int64, _ glyph: Character) {
      let first = axis.column(from)
      let end = to >= axis.duration ? axis.columns : axis.column(to)
      for column in first..<max(first, end) { cells[column] = glyph }
    }
    for (from, to) in cuts(of: member) { fill(from, to, "╌") }
    let own = run.timeline.filter { $0.cluster == cluster && $0.subject == member }
    for reign in reigns(cluster, member) {
      fill(reign.start, reign.end, "█")
      let first = axis.column(reign.start)
      let room = axis.column(reign.end) - first
      let text = " t\(reign.term) "
      if room >= text.count + 3 {
        for (offset, character) in text.enumerated() { cells[first + 2 + offset] = character }
      }
    }
    for event in own where event.kind == .crash {
      let back = own.first { $0.kind == .restart && $0.time >= event.time }?.time
      fill(event.time, back ?? outcome.duration, " ")
      cells[axis.column(event.time)] = "X"
    }
    for event in own where event.kind == .restart { cells[axis.column(event.time)] = "R" }
    for event in own where event.kind == .preVote { cells[axis.column(event.time)] = "p" }
    return String(cells)
  }

  private func reigns(
    _ cluster: String, _ member: String
  ) -> [(start: Int64, end: Int64, term: UInt64)] {
    let all = LeaderLane.reigns(run.timeline, cluster: cluster)
    return all.enumerated().compactMap { index, reign in
      guard reign.leader == member else { return nil }
      let end = index + 1 < all.count ? all[index + 1].start : outcome.duration
      return (reign.start, end, reign.term)
    }
  }

  /// Returns the times of faults called "cut <place>" whose place the member's name begins with.
  func cuts(of member: String) -> [(Int64, Int64)] {
    run.timeline.compactMap { start in
      guard start.kind == .faultStarted, start.text.hasPrefix("cut ") else { return nil }
      let place = start.text.dropFirst(4).split(separator: ":").last ?? ""
      guard !place.isEmpty, member.hasPrefix(place) else { return nil }
      let end = run.timeline.first {
        $0.kind == .faultEnded && $0.fault == start.fault && $0.time >= start.time
      }
      return (start.time, end?.time ?? outcome.duration)
    }
  }

  /// The reigns as a table.
  var table: ReportTable {
    var table = ReportTable(
      columns: [
        .init(title: "cluster", alignment: .left, preferred: 12),
        .init(title: "leader", alignment: .left, preferred: 16),
        .init(title: "term", preferred: 6), .init(title: "from", preferred: 10),
      ], fills: false)
    for cluster in outcome.clusters {
      for reign in LeaderLane.reigns(run.timeline, cluster: cluster.name) {
        table.rows.append([
          .init(cluster.name), .init(reign.leader ?? "none"),
          .init(reign.leader == nil ? "-" : "\(reign.term)"),
          .init(Quantity.duration.text(reign.start)),
        ])
      }
    }
    return table
  }
}
