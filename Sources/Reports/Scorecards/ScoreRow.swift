import FedsimResults

/// A row of the scorecard. Lower is better in every row.
///
/// `ScoreRow+Periods` derives the rows of latencies and stale reads. Every other row is declared
/// once, in `ScoreRow+Normal` or `ScoreRow+Failures`, and named in the list at the top of that
/// file; its weight is in `Scorecard+Severity`. Tables, sentences, JSON and advice all use these
/// rows.
package struct ScoreRow: CaseIterable, Equatable, Sendable, CustomStringConvertible {
  package enum Unit: String, Sendable {
    case nanoseconds = "ns"
    case partsPerMillion = "ppm"
    case count
    case bytesPerSecond = "bytes/s"
    case microdollars = "microUSD"
  }

  package enum Trait: Sendable {
    /// The row is among the first to be left out when a report is too long.
    case minor
    /// The row is shown even if it is zero, or else only if it shows harm.
    case alwaysShown, shownIfHarmed
    /// The row belongs in a short report even if it shows no harm.
    case essential
    /// A lower figure does not make a design better, so no winner is named.
    case unranked
  }

  /// When a figure with a bound means that users or operators were harmed.
  struct Harm: Sendable {
    /// Decides from the figure, that of the row's baseline, and the whole scorecard.
    var applies: @Sendable (_ value: Int64, _ usual: Int64, Scorecard) -> Bool
  }

  package struct Declaration: Sendable {
    /// The name in JSON.
    let id: String
    let unit: Unit
    /// The label in a table, and the noun phrase by which designs are compared.
    package let title: String
    package let subject: String
    /// What a derived row measures; nil for any other.
    let measured: Measured?
    /// The harm of a derived row in or after a fault is decided by `PeriodChange` instead.
    let harm: Harm?
    /// The row of normal operation with which this latency is compared.
    let baseline: ScoreRow?
    /// The row that tells of the same failure, and comes first if both show harm.
    package let main: ScoreRow?
    /// The row that is shown in place of this one whenever it is above zero.
    package let replacement: ScoreRow?
    let traits: [Trait]
    /// The text of a figure that has no bound.
    package let unbounded: String
    /// Returns the clause that states the figure of a single design.
    package let clause: @Sendable (Phrasing) -> String
  }

  private final class Storage: Sendable {
    let declaration: Declaration
    init(_ declaration: Declaration) { self.declaration = declaration }
  }

  private let storage: Storage

  /// Declares a row; `Declaration` describes the parameters.
  init(
    _ id: String, _ unit: Unit, _ title: String, _ subject: String, measured: Measured? = nil,
    harm: Harm? = nil,
    baseline: ScoreRow? = nil, main: ScoreRow? = nil, replacement: ScoreRow? = nil,
    traits: [Trait] = [], unbounded: String = "no recovery",
    clause: @escaping @Sendable (Phrasing) -> String
  ) {
    storage = Storage(
      Declaration(
        id: id, unit: unit, title: title, subject: subject, measured: measured, harm: harm,
        baseline: baseline,
        main: main, replacement: replacement, traits: traits, unbounded: unbounded, clause: clause))
  }

  /// The rows of normal operation, and then those of failures. Within both, the order is: what
  /// users see, what operators can do, the latency of changes, capacity, data, and cost.
  package static let allCases: [ScoreRow] = normalRows + failureRows

  package var declaration: Declaration { storage.declaration }
  package var rawValue: String { declaration.id }
  package var description: String { rawValue }
  package var unit: Unit { declaration.unit }
  package var title: String { declaration.title }
  package var subject: String { declaration.subject }
  package var baseline: ScoreRow? { declaration.baseline }
  package var measured: Measured? { declaration.measured }
  /// Whether the row describes normal operation.
  package var isNormal: Bool {
    measured.map { $0.period == .normal } ?? Self.normalRows.contains(self)
  }
  /// Whether the row has a latency or the stale reads in or after a fault.
  package var isOfDisturbedPeriod: Bool { measured != nil && !isNormal }
  /// Whether the row has a replication lag.
  package var isLag: Bool { (baseline ?? self).measured?.quantity == .lag }

  package func has(_ trait: Trait) -> Bool { declaration.traits.contains(trait) }

  package static func == (one: ScoreRow, other: ScoreRow) -> Bool { one.storage === other.storage }
}

extension ScoreRow.Harm {
  /// Returns the harm of a duration that is at least `milliseconds` long, and more than `factor`
  /// times its baseline.
  static func atLeast(milliseconds: Int64, factor: Double = 0) -> Self {
    Self { value, usual, _ in
      value >= milliseconds * 1_000_000 && Double(value) > factor * Double(usual)
    }
  }

  /// The harm of any figure above zero.
  static var aboveZero: Self { Self { value, _, _ in value > 0 } }
}
