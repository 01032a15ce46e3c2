import FedsimResults
import FedsimStatistics

// The rows of replication, stale reads, lost data and traffic.
extension FigureReader {
  /// The nanoseconds without a leader from which a cluster counts as down. An election is shorter.
  private static let leastDowntime: Int64 = 5_000_000_000

  /// The regions whose own cluster was down in some run, each with its longest downtime.
  var downRegions: [(name: String, downtime: Int64)] {
    outcome.runs.flatMap { $0.records(of: .leaderless) }.compactMap { record in
      guard let time = record.value.scalar, time >= Self.leastDowntime else { return nil }
      return record.labels[.cluster].flatMap(onlyRegion).map { ($0, time) }
    }
  }

  /// The regions whose own cluster a partition cuts off from all others.
  private var isolatedRegions: [String] {
    let isolated = Set(outcome.faults.flatMap(\.isolatedMembers))
    guard !isolated.isEmpty else { return [] }
    return outcome.clusters.filter { isolated.isSuperset(of: $0.members) }.map(\.name)
      .compactMap(onlyRegion)
  }

  /// Returns the region of all members of `cluster`; nil if it is stretched.
  private func onlyRegion(ofCluster cluster: String) -> String? {
    let members = outcome.runs.first?.records(of: .led).filter { $0.labels[.cluster] == cluster }
    return members?.count == 1 ? members?.first?.labels[.region] : nil
  }

  func readReplication(into card: inout Scorecard) {
    readLongestLag(into: &card)
    card[.drift] = longest(.drift)
    guard region == nil else { return }
    card[.lostWrites] = total(.lostWrites) ?? total(.changesLost)
    card[.dataLossWindow] = total(.lostSpan)
    card[.lostUpdates] = total(.lostUpdates)
    card[.dataLoss] = dataLoss
    card[.traffic] = traffic
    guard !isKubernetes else { return }
    for period in isDisturbed ? RunPhase.allCases : [.normal] {
      let row = ScoreRow.of(.staleReads, period)
      guard let figure = staleReads(in: period) else { continue }
      card[row] = figure
      card.setFiguresByPlace([figure], of: row)
      if !row.isNormal {
        card.changes.append(PeriodChange(row, from: card[.staleReads], to: figure))
      }
    }
  }

  /// Reads the longest lag, and that between the clusters which a fault has spared.
  private func readLongestLag(into card: inout Scorecard) {
    card[.lagLongest] = longest(.syncLag, by: .to, usualAge: usualAge(card[.lagTail]))
    guard let longest = card[.lagLongest], isDisturbed else { return }
    let down = downRegions
    let struck = Set(down.map(\.name) + isolatedRegions)
    card.struckRegions = outcome.regions.filter(struck.contains)
    card[.lagAmongOthers] = longestLag(without: card.struckRegions)
    // A cluster that is down has no readers, and the changes that it owes are in no other's way.
    let waiting = down.filter { card[.lagAmongOthers] != nil || $0.name == longest.filter[.to] }
    let downtime = waiting.map(\.downtime).max() ?? 0
    guard downtime > 0 else { return }
    // Catching up afterward is a harm only if it clearly adds to that time.
    card[.lagLongest]?.excused = min(
      downtime &+ ScoreRow.lagLongest.margin(at: downtime), longest.value ?? 0)
  }

  /// Returns the longest lag of the changes that neither come from nor go to the `struck` regions.
  private func longestLag(without struck: [String]) -> ScoreFigure? {
    guard !struck.isEmpty, region == nil else { return nil }
    func spared(_ records: [MetricRecord]) -> [MetricRecord] {
      records.filter { $0.window == nil && !$0.labels.joins(anyOf: struck) }
    }
    var figure = computed(.syncLag) { run in
      spared(run.records(of: .syncLag)).compactMap(\.value.histogram?.max).max()
    }
    figure?.statistic = .max
    figure?.markUnfinished(by: outcome.runs.map { spared($0.unfinished(.syncLag)) })
    return figure
  }

  /// Returns the share of stale reads in the worst seed.
  private func staleReads(in period: RunPhase) -> ScoreFigure? {
    func counts(in run: SeedResult) -> (stale: Int64, all: Int64) {
      let records =
        period == .normal
        ? run.normalRecords(of: .staleness)
        : run.records(of: .staleness, byPhase: true).filter { $0.phase == period }
      // In a federation, only the objects of other regions can be stale.
      let relevant = records.filter { !outcome.hasFederation || $0.labels[.from] != $0.labels[.to] }
      let ages = relevant.reduce(into: Histogram()) { $0.merge($1.value.histogram ?? Histogram()) }
      return (ages.nonZero.reduce(0) { $1.value > 0 ? $0 + $1.count : $0 }, ages.count)
    }
    let found = computed(.staleness) { run in
      let (stale, all) = counts(in: run)
      return share(stale, of: Int128(all))
    }
    guard var figure = found, let value = figure.value else { return nil }
    let count = outcome.runs.reduce(0) { $0 &+ counts(in: $1).all }
    figure.plausible = ScoreFigure.plausibleShares(around: value, of: max(1, count))
    return figure
  }

  /// The bytes per second between regions in normal operation.
  private var traffic: ScoreFigure? {
    computed(.wanBytes) { run in
      let time = run.normalTime(in: outcome)
      let bytes = run.normalRecords(of: .wanBytes).reduce(Int128(0)) {
        $0 + Int128($1.value.scalar ?? 0)
      }
      return time > 0 && run.number(.wanBytes) != nil
        ? Int64(clamping: Int128(Int64(clamping: bytes)) * 1_000_000_000 / time) : nil
    }
  }

  /// The application's lost writes. They are unknown if they are so in any seed.
  private var dataLoss: ScoreFigure? {
    guard var unknown = total(.lossUnknown), unknown.value != 0 else {
      return total(.dataLoss)
    }
    unknown.value = nil
    unknown.metric = .dataLoss
    unknown.bySeed = outcome.runs.map { $0.number(.dataLoss) }
    return unknown
  }
}
