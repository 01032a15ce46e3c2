import FedsimScenarioFormat

/// One measured quantity of a real system beside its simulation.
public struct ComparisonRow: Hashable, Sendable {
  /// The heading under which the row appears, which names its unit.
  public let section: String
  public let title: String
  public let measured: Double
  /// The simulated value; nil if the event did not happen in the simulation.
  public let simulated: Double?
  /// The largest accepted difference; nil for a row that is shown but not judged.
  public let tolerance: Double?
  /// The range of the measured trials, if every value in it is accepted as well.
  public let measuredRange: ClosedRange<Double>?
  /// Whether the row compares outcomes. Its values are then 1 for yes and 0 for no, and `measured`
  /// is the share of the trials that had the outcome.
  public let isOutcome: Bool
  /// Why the row is not judged; empty if it is.
  public let note: String
  /// The entry of `known_misses` that names this row; nil without one, or if the row is no miss.
  public internal(set) var recordedMiss: KnownMiss?

  /// Creates a row, which is judged unless the measurement file gives it an `exemption`.
  public init(
    section: String, title: String, measured: Double, simulated: Double?, tolerance: Double,
    measuredRange: ClosedRange<Double>? = nil, isOutcome: Bool = false, exemption: Exemption?
  ) {
    (self.measuredRange, self.isOutcome) = (measuredRange, isOutcome)
    (self.section, self.title) = (section, title)
    (self.measured, self.simulated) = (measured, simulated)
    self.tolerance = exemption == nil ? tolerance : nil
    note = exemption?.note ?? ""
  }

  /// The name by which `known_misses` refers to the row.
  public var name: String { "\(section): \(title)" }

  public var isJudged: Bool { tolerance != nil }

  /// Whether the row is judged and misses its tolerance. This includes known misses.
  public var isOutside: Bool {
    guard let tolerance else { return false }
    guard let simulated else { return true }
    return abs(simulated - measured) > tolerance && measuredRange?.contains(simulated) != true
  }

  /// Whether the row misses as the file records: the simulated value differs from the recorded one
  /// by at most 5%, and by no more than the row's tolerance.
  public var isKnownMiss: Bool {
    guard let recordedMiss, let tolerance else { return false }
    guard let recorded = recordedMiss.simulated, let simulated else {
      return recordedMiss.simulated == simulated
    }
    return abs(simulated - recorded) <= min(Floors.drift * abs(recorded), tolerance)
  }

  /// Returns the median of the trials that have no mark. If all are marked, returns the median of
  /// all with the first mark. Returns nil without trials.
  public static func median(
    ofTrials trials: [(value: Double, exemption: Exemption?)]
  ) -> (value: Double, exemption: Exemption?)? {
    let unmarked = trials.filter { $0.exemption == nil }
    let used = unmarked.isEmpty ? trials : unmarked
    return Quantile.three(of: used.map(\.value)).map { ($0.p50, used[0].exemption) }
  }
}

/// The rows of one measurement file, with its known misses applied.
public struct ComparedFile: Hashable, Sendable {
  public let name: String
  /// The rows without duplicates, grouped by section in the order of first appearance.
  public let rows: [ComparisonRow]
  /// A message for each known miss that names no row, or only rows that do not miss.
  public let warnings: [String]

  public init(name: String, rows: [ComparisonRow], knownMisses: [KnownMiss]) {
    var sections: [[ComparisonRow]] = []
    for var row in rows {
      row.recordedMiss = row.isOutside ? knownMisses.first { $0.row == row.name } : nil
      guard let index = sections.firstIndex(where: { $0[0].section == row.section }) else {
        sections.append([row])
        continue
      }
      if !sections[index].contains(row) { sections[index].append(row) }
    }
    self.name = name
    self.rows = Array(sections.joined())
    warnings = knownMisses.compactMap { miss in
      let named = rows.filter { $0.name == miss.row }
      guard !named.contains(where: \.isOutside) else { return nil }
      let problem =
        named.isEmpty
        ? "matches no row"
        : named.contains(where: \.isJudged) ? "is now within its tolerance" : "is not judged"
      return "\(name): the known miss '\(miss.row)' \(problem)"
    }
  }

  /// Whether every row that is outside its tolerance is a known miss.
  public var holds: Bool { rows.allSatisfy { !$0.isOutside || $0.isKnownMiss } }
}
