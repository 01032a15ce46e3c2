import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// Returns seeds as text: "1..32", "1, 5, 9" or "7".
package func seedText(_ seeds: [UInt64]) -> String {
  guard let first = seeds.first, let last = seeds.last else { return "none" }
  if seeds.count > 1, last - first == UInt64(seeds.count - 1) { return "\(first)..\(last)" }
  return seeds.map { "\($0)" }.abbreviated(to: 6)
}

/// Returns the column title "95% CI", or "seed range" if there are too few `seeds`.
func intervalTitle(seeds: Int) -> String { seeds >= Interval.least ? "95% CI" : "seed range" }

extension Outcome {
  /// The digest of a single run, or the FNV-1a hash of the digests of several, in order of seed.
  var digestText: String {
    if runs.count == 1 { return runs[0].digest }
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for byte in runs.flatMap({ Array($0.digest.utf8) }) {
      hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3
    }
    let digits = String(hash, radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }

  /// The seeds of the runs: "seeds 1..32" or "seed 7".
  var seedsText: String { (runs.count == 1 ? "seed " : "seeds ") + seedText(runs.map(\.seed)) }

  var titleOrName: String { title.isEmpty ? name : title }

  /// The scenario's title, or a description of its clusters if it has none.
  var pageTitle: String {
    title.isEmpty && !topology.isEmpty ? withoutProvider(topology).capitalizedFirst : titleOrName
  }

  /// The kind of deployment, as a noun with a regular plural, such as "stretched cluster".
  var deploymentKind: String {
    if hasFederation { return "federation" }
    guard clusters.count == 1 else { return "multi-cluster setup" }
    let homes = clusters[0].members.map(regionIndex).distinct
    if homes.contains(nil) { return "cluster" }
    return homes.count > 1 ? "stretched cluster" : "single-region cluster"
  }

  /// Returns the run that charts over time show: that of a failed expectation, or a typical one.
  func chartedRun(_ judgement: Judgement?) -> SeedResult? {
    runs.count > 1 ? runs[failedRun(judgement) ?? Scorecard(self).typicalRun] : runs.first
  }
}

extension [Outcome] {
  /// The length of a time axis that covers every scenario, in nanoseconds.
  var longestDuration: Int64 { map(\.duration).max() ?? 0 }

  /// The seeds that every scenario ran, in the order of the first.
  var pairedSeeds: [UInt64] {
    dropFirst().reduce(first?.runs.map(\.seed) ?? []) { seeds, outcome in
      seeds.filter(Set(outcome.runs.map(\.seed)).contains)
    }
  }

  /// The federation preset of each scenario that has one, with the settings that it changes.
  var federationPresets: [String] {
    enumerated().compactMap { index, outcome in
      guard let text = outcome.system?.preset, !text.isEmpty else { return nil }
      return count > 1 ? "\(shortNames[index]): \(text)" : text
    }
  }

  /// Whether each scenario has a different kind of deployment, so that the kinds can name them.
  var haveDistinctKinds: Bool { map(\.deploymentKind).distinct.count == count }

  /// The names of the scenarios, without the words with which all of them begin or end.
  var shortNames: [String] {
    var words = map { $0.name.split(separator: "-", omittingEmptySubsequences: false) }
    // The names of settings and of regions stay whole.
    guard count > 1,
      !words.joined().contains(where: { $0.contains("=") || $0.first?.isLetter != true })
    else { return map(\.name) }
    while words.allSatisfy({ $0.count > 1 }), words.common(\.first) ?? words.common(\.last) != nil {
      let sharesFirst = words.common(\.first) != nil
      words = words.map { [Substring](sharesFirst ? $0.dropFirst() : $0.dropLast()) }
    }
    return words.map { $0.joined(separator: "-") }
  }

  /// The names in charts and tables. More than two variants of one setting have only their values,
  /// so that they fit side by side, and `key` names that setting.
  var columnNames: (key: String?, names: [String]) {
    let parts = shortNames.map { $0.split(separator: "=").map(String.init) }
    guard count > 2, parts.allSatisfy({ $0.count == 2 }), let key = parts.common({ $0[0] }) else {
      return (nil, shortNames)
    }
    return (key, parts.map { $0[1] })
  }

  /// The name and the layout of each scenario of a comparison.
  var descriptions: [String] {
    enumerated().map { "\(shortNames[$0]): \($1.summary)\($0 == 0 ? " (baseline)" : "")" }
  }

  /// The short name and the color of each scenario.
  var pageNames: [BadgedName] { shortNames.enumerated().map { BadgedName($1, style: .series($0)) } }

  /// The scenarios that have a matrix of round-trip times, keeping only the first of equal ones.
  var withDistinctRoundTrips: [Outcome] {
    reduce(into: []) { kept, outcome in
      let isNew = !kept.contains { $0.roundTrips == outcome.roundTrips }
      if isNew, !outcome.roundTrips.isEmpty { kept.append(outcome) }
    }
  }

  /// Returns the line that introduces a scenario's part of a chart; none for a single scenario.
  func scenarioHeading(_ index: Int) -> [Line] {
    count > 1 ? [Line(shortNames[index], .series(index))] : []
  }

  /// Returns " in stretched" for the end of a title; empty for a single scenario.
  func titleSuffix(_ index: Int) -> String { count > 1 ? " in \(shortNames[index])" : "" }
}

extension [Judgement] {
  var metCount: Int { reduce(0) { $0 + $1.metCount } }
  var judgedCount: Int { reduce(0) { $0 + $1.judgedCount } }
  var violationCount: Int { reduce(0) { $0 + $1.violations.count } }

  /// Whether any expectation that is not just a warning failed or is undecided.
  var haveError: Bool { flatMap(\.items).contains { $0.style == .bad } }
}

extension SeedResult {
  /// The lowest ready capacity of any service and region over time; nil without end users.
  var lowestCapacity: SeriesRecord? {
    let all = series.filter { $0.metric == .readyCapacity }
    guard var lowest = all.first else { return nil }
    for other in all.dropFirst() {
      lowest.values = zip(lowest.values, other.values).map { [$0, $1].compactMap(\.self).min() }
    }
    return lowest
  }
}

extension MetricRecord {
  /// The value of a scalar record, or every statistic of a distribution.
  var statistics: [(statistic: Statistic, value: Int64?)] {
    guard let samples else { return [(.value, scalar)] }
    return Statistic.allCases.filter { $0 != .value }.map { ($0, samples.value(of: $0)) }
  }
}

extension Labels {
  /// Each label as "name=value".
  var assignments: [String] { pairs.map { "\($0.name.rawValue)=\($0.value)" } }
}
