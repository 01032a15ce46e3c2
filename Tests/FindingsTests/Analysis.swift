import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimSimulationSupport
import XCTest

@testable import FedsimFindings

/// Everything that is found in one run of a scenario.
struct Analysis {
  let outcome: Outcome
  let card: Scorecard
  let causes: MeasuredCauses

  init(_ outcome: Outcome) {
    (self.outcome, card) = (outcome, Scorecard(outcome))
    causes = MeasuredCauses(outcome, card)
  }

  init(_ yaml: String, _ overrides: [String] = [], seed: UInt64 = 1) throws {
    self.init(try simulate(yaml: yaml, overrides, seed: seed))
  }

  /// The findings about the harms, the most serious first.
  var findings: [RowFinding] {
    let design = DesignFindings(causes)
    return ScorecardTable([outcome]).harms.filter { !design.isPartOfAnother($0) }
      .flatMap(design.all)
  }

  var remarks: [Remark] { causes.remarks(besides: []) }

  /// Returns the first finding about `row`, or about any row.
  func finding(_ row: ScoreRow? = nil, file: StaticString = #filePath, line: UInt = #line) throws
    -> RowFinding
  {
    try XCTUnwrap(findings.first { $0.row == row ?? $0.row }, summary, file: file, line: line)
  }

  /// Returns the breakdown of the first of `rows` that has one.
  func breakdown(_ rows: ScoreRow..., file: StaticString = #filePath, line: UInt = #line) throws
    -> Breakdown
  {
    let found = rows.compactMap { row in causes.allBreakdowns.first { $0.row == row } }
    return try XCTUnwrap(found.first, summary, file: file, line: line)
  }

  /// The main cause of each finding, breakdown and overload, and the causes within those.
  var blamed: [RootCause] {
    let main = findings.compactMap(\.cause) + causes.breakdowns.map(\.cause)
    return (main + causes.overloads.map(\.cause)).flatMap(\.withNestedCauses)
  }

  /// The same with every wait that has a fiftieth of a figure which no single wait explains.
  var named: [RootCause] {
    let waits = findings.compactMap(\.diagnosis?.waits).flatMap { found in
      found.parts.filter { $0.amount >= found.total / 50 }.map(\.cause)
    }
    return blamed + waits.flatMap(\.withNestedCauses)
  }

  /// The keys of the named causes, as the scenario spells them.
  var keys: [String] { named.compactMap { $0.setting(in: outcome) } }

  func names(_ kind: CauseKind) -> Bool { named.contains { $0.kind == kind } }
  func names(detail: CauseDetail) -> Bool { named.contains { $0.detail == detail } }

  /// Asserts that `right` is named, and that none of the plausible but `wrong` causes is.
  func expect(
    _ right: CauseKind, not wrong: [CauseKind] = [], file: StaticString = #filePath,
    line: UInt = #line
  ) {
    XCTAssertTrue(names(right), "\(right) is missing. \(summary)", file: file, line: line)
    XCTAssertEqual(wrong.filter(names), [], summary, file: file, line: line)
  }

  /// The harms and the named causes, for the message of a failure.
  var summary: String { "\(card.harms): \(named.map(\.kind.name).distinct)" }
}

extension RootCause {
  /// This cause, and those that it consists of.
  var withNestedCauses: [RootCause] {
    switch detail {
    case .overlap(let causes): [self] + causes
    case .elections(_, .delayedHeartbeats(let queue)), .limitedCatchUp(let queue): [self, queue]
    default: [self]
    }
  }
}

extension Breakdown {
  /// Returns the amount of the parts whose cause is of this `kind`.
  func amount(of kind: CauseKind) -> Int64 { parts.filter { $0.cause.kind == kind }.sum }

  func amount(withKey setting: Setting) -> Int64 {
    parts.filter { $0.cause.setting == setting }.sum
  }
}

extension CauseKind {
  /// The kinds that blame an election, or the wait until one begins.
  static let elections: [CauseKind] = [
    .stage(.detection), .stage(.election), .stage(.forcedElection), .stage(.firstElection),
    .unstableLeader, .blocker(.etcdElection), .lag(.lostCommit),
  ]
}

extension ComparisonFindings {
  /// Compares `outcomes` as a report does, without the clients of lost regions.
  init(_ outcomes: [Outcome]) {
    let whole = ScorecardTable(outcomes)
    let (table, causes) =
      whole.withoutLostClients(of: outcomes)
      ?? (whole, zip(outcomes, whole.cards).map(MeasuredCauses.init))
    let isFair = table.isComparable.normal && table.isComparable.failures
    self.init(table: table, causes: causes, ranking: isFair ? Ranking(table) : .undecided)
  }

  /// Compares the variants of `yaml` that each of the `overrides` gives.
  init(_ yaml: String, varying overrides: [String], seeds: ClosedRange<UInt64> = 1...1) throws {
    self.init(
      try overrides.map { override in
        let all = try seeds.map { try simulate(yaml: yaml, [override], seed: $0) }
        var merged = all[0]
        merged.runs = all.flatMap(\.runs)
        return merged
      })
  }
}

extension RowFinding {
  /// Returns whether its cause is of this `kind`, alone or among several waits at once.
  func blames(_ kind: CauseKind) -> Bool {
    cause?.withNestedCauses.contains { $0.kind == kind } == true
  }
}
