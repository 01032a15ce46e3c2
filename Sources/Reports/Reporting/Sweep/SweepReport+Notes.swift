import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The sentences after a sweep's verdict, on what a reader needs in order to trust its figures.
extension SweepReport {
  /// `measures` are those of the columns that are not rows of the scorecard.
  func notes(on measures: [Measure], in rows: [SweepData.Row]) -> [String] {
    var notes = designs.indices.flatMap { flatLineNotes(of: $0, in: rows) } + overloads
    if measures.contains(where: { $0.statistic != .value }),
      points.contains(where: { ClientExperience(outcome: $0.outcome).users.count > 1 })
    {
      notes.append("The figures of a metric cover all client regions and the whole run.")
    }
    let stuck = points.filter { $0.outcome.total(.rolloutsUnfinished) > 0 }
    if let point = stuck.first, measures.contains(where: { $0.metric == .rolloutTime }) {
      let others = stuck.count > 1 ? " and in \(counted(stuck.count - 1, "other row"))" : ""
      notes.append(
        "With \(place(of: point))\(others), a rollout does not finish, which counts as at "
          + "least 10 min."
      )
    }
    if let point = points.first(where: \.isRefusedByEtcd) {
      notes.append(
        "etcd would not start with values such as \(place(of: point)): it needs an election "
          + "timeout of 5 heartbeats to 50 s.")
    }
    return notes + warnings
  }

  /// Returns the note on what the cells of a downtime among `columns` mean; empty if it needs none.
  func downtimeNotes(on columns: [SweepData.Column]) -> [String] {
    guard columns.compactMap(\.row).contains(where: ScoreRow.downtimes.contains) else { return [] }
    let seeds = points.map(\.outcome.runs.count).max() ?? 0
    let hasGap =
      columns.contains { $0.row == .apiDowntime } && points.contains { $0.outcome.briefGap != nil }
    let sentences = [
      seeds > 1 ? "A downtime is that of the worst of \(seeds) seeds." : nil,
      hasGap ? "A gap of under a second, as in a quick election, is no downtime." : nil,
    ].compactMap(\.self)
    return sentences.isEmpty ? [] : [sentences.joined(separator: " ")]
  }

  private func place(of point: SweepPoint) -> String {
    settingAssignments(paths, point.values).joined(separator: ", ")
      + (designs.count > 1 ? " in \(shortNames[point.design])" : "")
  }

  /// Returns the notes on the settings that one of several designs lacks, or accepts without
  /// effect.
  private func flatLineNotes(of design: Int, in rows: [SweepData.Row]) -> [String] {
    let (name, lacked) = (shortNames[design], designs[design].lackedPaths)
    guard lacked.isEmpty else {
      return lacked.map { "`\($0)` does not apply to \(name), so its figures are flat." }
    }
    let working = rows.filter { $0.design == design && $0.failure.isEmpty }
    let figures = working.map { $0.cells.map(\.value) }
    let isUnchanged =
      figures.count == rows.count { $0.design == design } && figures.distinct.count == 1
    guard designs.count > 1, paths.count == 1, figures.count > 1, isUnchanged else { return [] }
    return ["`\(paths[0])` changes none of the figures of \(name)."]
  }

  /// Each bottleneck, at the first point that it overloads. One limit can hide the next.
  private var overloads: [String] {
    var named: [Setting?] = []
    return points.compactMap { point in
      guard let overload = point.overload, !named.contains(overload.cause.setting) else {
        return nil
      }
      named.append(overload.cause.setting)
      return "With \(place(of: point)), \(overload.sentence(in: point.outcome).uncapitalizedFirst)"
    }
  }

  private var warnings: [String] {
    let variesLoad = paths.contains { path in
      ["poisson", "fixed", "rate", "clients"].contains(where: path.hasSuffix)
    }
    let capacity = points.lazy.compactMap {
      ReportCaveats.capacityWarning(of: $0.outcome, variesLoad: variesLoad)
    }
    let caveats = points.map { ReportCaveats(facts: [ClientExperience(outcome: $0.outcome)]) }
    let election = caveats.lazy.compactMap(\.firstElectionWarning).first
    let working = zip(points, caveats).filter(\.0.note.isEmpty).map(\.1)
    let samples = working.lazy.compactMap(\.sampleWarning).first
    return [capacity.first, election, samples].compactMap(\.self)
  }
}
