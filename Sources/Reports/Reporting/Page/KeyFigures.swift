import Pages
import Results
import Text

/// The three or four figures that open the page of a run or a comparison.
struct KeyFigures {
  let facts: [ServiceFacts]
  let frame: Frame

  init(_ outcomes: [Outcome], _ frame: Frame) {
    (facts, self.frame) = (outcomes.map { ServiceFacts(outcome: $0) }, frame)
  }

  /// The most telling figures that were measured, in a fixed order of preference.
  var tiles: [Tile] {
    let kinds = ServiceKind.allCases.filter { kind in facts.contains { $0.kinds.contains(kind) } }
    let medians = kinds.prefix(2).map { latency($0, isTail: false) }
    let isTroubled = facts.contains { $0.hasFaults || $0.hasTrouble }
    var all: [Tile?] = failover + medians.prefix(1)
    all += isTroubled ? [downtime, failures] : []
    all += [staleReads ?? replicationLag] + medians.dropFirst()
    all += kinds.prefix(1).map { latency($0, isTail: true) }
    all += isTroubled ? [] : [failures, downtime]
    return Array(all.compactMap(\.self).prefix(4))
  }

  /// Returns a tile with a value for each scenario; nil if none has one.
  private func tile(_ label: String, _ texts: [String?], note: String) -> Tile? {
    guard texts.contains(where: { $0 != nil }) else { return nil }
    let cells = texts.map { $0 ?? "n/a" }
    let values = cells.enumerated().map {
      Name($1, letter: facts.count > 1 ? letter($0) : "", tone: .series($0))
    }
    let best = Magnitude.best(of: cells, worst: ["overloaded", "never"])
    return Tile(label, values: values, best: best, note: note)
  }

  private func latency(_ kind: ServiceKind, isTail: Bool) -> Tile? {
    let ranges = facts.map { $0.range(of: kind, isTail ? \.p99 : \.median) }
    let texts = zip(facts, ranges).map { facts, range in
      !facts.hasFaults && Overload(ofRequestsIn: facts.outcome) != nil
        ? "overloaded" : range.map(PlainNumber.span)
    }
    let note =
      (isTail ? "99th percentile (p99)" : "Median")
      + (facts.contains(where: \.isBeforeFaults) ? " before the fault" : "")
      + (ranges.contains { $0.map(PlainNumber.differs) == true }
        ? ", from the fastest to the slowest region" : "")
    return tile(
      "\(isTail ? "Tail " : "")\(kind.noun) latency".capitalizedFirst, texts, note: note)
  }

  private var downtime: Tile? {
    let texts = facts.map { facts -> String? in
      guard let gap = facts.gaps.first else { return facts.users.isEmpty ? nil : "none" }
      return gap.text + (gap.missing.operation.map { " (\($0)s)" } ?? "")
    }
    let place = facts.contains { $0.users.count > 1 } ? ", in the worst-hit region" : ""
    return tile("Downtime", texts, note: "Time without a successful response\(place)")
  }

  private var failures: Tile? {
    let table = CompareTable(facts.map(\.outcome), frame)
    return tile(
      "Failed requests", facts.map(table.failures), note: "Share of all requests in the run")
  }

  private var staleReads: Tile? {
    let found = facts.map { StaleReadSummary($0.outcome) }
    guard found.contains(where: { $0?.share ?? 0 > 0 }) else { return nil }
    let objects = found.contains { $0?.isOfOthers == true } ? " of other regions' objects" : ""
    return tile(
      "Stale reads", found.map { $0.map { $0.share == 0 ? "none" : PlainNumber.share($0.share) } },
      note: "Share of reads\(objects) that return outdated data")
  }

  private var replicationLag: Tile? {
    let texts = facts.map { ReplicationFacts($0.outcome)?.medianText }
    return tile(
      "Replication lag", texts, note: "Median time until a change reaches another cluster")
  }

  /// The figures that tell federations apart if their clients call services during faults.
  private var failover: [Tile?] {
    guard facts.count > 1, let decision = Decision(facts.map(\.outcome)),
      !decision.sentences.isEmpty
    else { return [] }
    func times(_ stages: FailoverStage...) -> [String?] {
      decision.members.map { loss in
        let time = stages.compactMap(loss.time).first
        return loss.regions.isEmpty ? nil : time.map(PlainNumber.duration) ?? "never"
      }
    }
    func calls(_ losses: [Loss]) -> [String?] {
      losses.map { loss in
        let count = loss.count(Harm.failedCall)
        return loss.regions.isEmpty ? nil : count == 0 ? "none" : count.grouped
      }
    }
    return [
      tile("Detection time", times(.detected), note: "Until a lost member cluster is detected"),
      tile("Failover time", times(.started, .shown), note: "Until other clusters take over"),
      tile(
        "Failed calls in a cluster outage", calls(decision.members),
        note: "Service calls that fail after a fault at a member cluster"),
      tile(
        "Failed calls in a hub outage", calls(decision.hubs),
        note: "Service calls that fail after a fault at the hub"),
    ]
  }
}
