import Results
import Text

/// Federations side by side under faults: what one at a member does, and what one at the hub.
struct Decision {
  typealias Row = CompareTable.Row

  private static let evicted: String = "healthy clusters evicted"

  let members: [Loss]
  let hubs: [Loss]

  /// nil unless all are federations that faults struck.
  init?(_ outcomes: [Outcome]) {
    guard outcomes.allSatisfy({ $0.hasData(.aftermath) }) else { return nil }
    let own = outcomes.map { $0.system?.center ?? "" }
    // Who has no hub shows what the same fault does without one.
    let centers = own.map { $0.isEmpty ? own.first { !$0.isEmpty } : $0 }
    members = zip(outcomes, centers).map { outcome, center in Loss(outcome) { $0 != center } }
    hubs = zip(outcomes, centers).map { outcome, center in Loss(outcome) { $0 == center } }
  }

  var rows: [Row] {
    let stages: [FailoverStage] = [.detected, .evicted, .placed, .shown, .started, .reached]
    let progress = stages.filter { stage in
      stages.prefix(2).contains(stage) || members.contains { $0.time(until: stage) != nil }
    }.map { stage in row(stage.title, members) { cell(stage, $0) } }
    let givenUp = row(Self.evicted, hubs) {
      $0.outcome.system?.failover == .noHub ? "no hub" : number($0.count(FailoverStage.evicted))
    }
    return section("Member cluster fault", members, progress)
      + section("Hub fault", hubs, [givenUp])
  }

  private func section(_ title: String, _ losses: [Loss], _ first: [Row]) -> [Row] {
    guard losses.contains(where: { !$0.regions.isEmpty }) else { return [] }
    func counts(_ title: String, _ harm: Harm) -> Row {
      row(title, losses) { number($0.count(harm)) }
    }
    func times(_ title: String, _ harm: Harm) -> Row {
      row(title, losses) { $0.longest(harm).map(PlainNumber.duration) ?? "none" }
    }
    var rows = [Row(title: title, isEssential: true, cells: losses.map { _ in "" })] + first
    if has(.callLatency) || has(.resolveLatency) {
      rows += [counts("stale lookups", .wrongAnswer), times("pods missing for", .lostRun)]
    }
    rows.append(times("duplicate pods for", .doubleRun))
    if has(.callLatency) {
      rows += [counts("failed calls", .failedCall), times("last failed call after", .failedCall)]
    }
    return rows + [counts("failed etcd requests", .failedRequest)]
  }

  private func has(_ metric: Metric) -> Bool { members.contains { $0.outcome.hasData(metric) } }

  private func row(_ title: String, _ losses: [Loss], _ cell: (Loss) -> String?) -> Row {
    let essential = [
      FailoverStage.detected.title, FailoverStage.started.title, "failed calls", Self.evicted,
    ]
    return Row(
      title: " " + title, isEssential: essential.contains(title),
      cells: losses.map { $0.regions.isEmpty ? "no fault" : cell($0) })
  }

  private func number(_ count: Int64) -> String { count == 0 ? "none" : count.grouped }

  private func cell(_ stage: FailoverStage, _ loss: Loss) -> String? {
    if let time = loss.time(until: stage) { return PlainNumber.duration(time) }
    return switch loss.outcome.system?.failover {
    case .noHub where stage != .detected: "no hub"
    case .off where stage != .detected: "failover off"
    default: "never"
    }
  }

  /// Empty where nobody calls a service.
  var sentences: [String] {
    guard has(.callLatency) else { return [] }
    return [("a member cluster", members, moves), ("the hub", hubs, mistakes)].compactMap {
      place, losses, rest in
      let counts = losses.map { $0.regions.isEmpty ? nil : number($0.count(Harm.failedCall)) }
      guard counts.contains(where: { $0 != nil }) else { return nil }
      return "When \(place) fails, \(failures(counts))\(rest)"
    }
  }

  /// "139 calls fail in B and C, and none in A".
  private func failures(_ counts: [String?]) -> String {
    let spared = counts.indices.filter { counts[$0] == number(0) }.map(letter)
    let others = counts.map { $0 == number(0) ? nil : $0 }
    guard others.contains(where: { $0 != nil }) else {
      return "no call fails in \(CompareAnswer.list(spared))"
    }
    let words = CompareAnswer.each(others).split(separator: " ", maxSplits: 1)
    return (words[0] == "1" ? "1 call fails" : "\(words[0]) calls fail") + " \(words[1])"
      + (spared.isEmpty ? "" : ", and none in \(CompareAnswer.list(spared))")
  }

  private var moves: String {
    let noticed = members.map { $0.time(until: .detected).map(PlainNumber.duration) }
    let start =
      noticed.contains { $0 != nil }
      ? ". The failure is detected after \(CompareAnswer.each(noticed))" : ""
    let times = members.map {
      ($0.time(until: .started) ?? $0.time(until: .shown)).map(PlainNumber.duration)
    }
    guard times.contains(where: { $0 != nil }) else { return start + "; no workload fails over." }
    return start + "; workloads fail over after \(CompareAnswer.each(times))"
      + (times.contains(nil)
        ? ", and never in "
          + "\(CompareAnswer.list(times.indices.filter { times[$0] == nil }.map(letter)))."
        : ".")
  }

  private var mistakes: String {
    let letters = hubs.indices.filter { hubs[$0].count(FailoverStage.evicted) > 0 }.map(letter)
    return letters.isEmpty
      ? "." : "; in \(CompareAnswer.list(letters)) the hub evicts healthy member clusters."
  }
}
