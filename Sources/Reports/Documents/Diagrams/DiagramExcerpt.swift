import FedsimText

/// The part of a diagram that fits a limited number of lanes and rows.
struct DiagramExcerpt {
  enum Row {
    case step(Diagram.Step)
    /// Steps that are left out, with the words that stand for them.
    case gap(String)

    var step: Diagram.Step? { if case .step(let step) = self { step } else { nil } }
  }

  /// The number of steps that always remain before a repetition, and of landmarks within it.
  private static let leadingSteps: Int = 8
  private static let landmarksInRepetition: Int = 4

  let lanes: [Diagram.Lane]
  let rows: [Row]
  /// A sentence that says what else is left out; empty if nothing is.
  let omissions: String

  /// Chooses the lanes in the order of their rank for as long as they `fit`, and about `limit`
  /// steps. A key step of a lane without room becomes a banner.
  init(_ diagram: Diagram, limit: Int, fit: ([Diagram.Lane]) -> Bool) {
    let used = Set(diagram.steps.filter { $0.importance > .minor }.flatMap(\.shape.lanes))
    let ranked = diagram.lanes.filter { used.contains($0.id) }.enumerated()
      .sorted { ($0.element.rank, $0.offset) < ($1.element.rank, $1.offset) }.map(\.element)
    let count = ranked.indices.prefix { $0 == 0 || fit(Array(ranked[...$0])) }.count
    let drawn = Set(ranked.prefix(count).map(\.id))
    lanes = diagram.lanes.filter { drawn.contains($0.id) }
    let steps = diagram.steps.compactMap { step -> Diagram.Step? in
      guard step.importance > .minor else { return nil }
      if step.shape.lanes.allSatisfy(drawn.contains) { return step }
      var banner = step
      banner.label = "\(diagram.participants(of: step)): \(diagram.text(of: step))"
      banner.shape = .banner
      return step.importance == .key ? banner : nil
    }
    var rows = Self.collapsing(diagram.repetition, in: steps, limit: limit)
    let before = rows.count
    while rows.count > limit,
      let last = rows.lastIndex(where: { $0.step?.importance == .supporting })
    {
      rows.remove(at: last)
    }
    self.rows = rows
    let hidden = ranked.dropFirst(count).map(\.name)
    let parts = [
      hidden.isEmpty ? nil : hidden.count > 3 ? "\(hidden.count) more lanes" : hidden.listed,
      rows.count < before ? counted(before - rows.count, "lesser step") : nil,
    ].compactMap(\.self)
    omissions = parts.isEmpty ? "" : "There is no room for \(parts.joined(separator: ", or for "))."
  }

  /// Returns `steps` with gaps in place of those that repeat earlier ones.
  private static func collapsing(
    _ repetition: (period: Range<Int64>, label: String)?, in steps: [Diagram.Step], limit: Int
  ) -> [Row] {
    guard let (period, label) = repetition else { return steps.map(Row.step) }
    let end = steps.prefix { $0.end < period.upperBound }.count
    // The first failures say more than the supporting steps after the repetition.
    let later = steps[end...].count { $0.importance >= .key }
    let room = max(leadingSteps, limit - later - landmarksInRepetition)
    let start = min(room, steps.prefix { $0.end < period.lowerBound }.count)
    guard end - start > 2 else { return steps.map(Row.step) }
    let landmarks = (start..<end).filter { steps[$0].importance == .landmark }
      .suffix(landmarksInRepetition)
    var rows: [Row] = []
    for index in steps.indices {
      if !(start..<end).contains(index) || landmarks.contains(index) {
        rows.append(.step(steps[index]))
      } else if rows.isEmpty || rows.last?.step != nil {
        rows.append(.gap(label))
      }
    }
    return rows
  }
}

extension Diagram {
  /// Returns the steps as a table, for screen readers, narrow terminals and Markdown.
  package func table(unit: DisplayOptions.TimeUnit) -> ReportTable {
    let clock = DiagramClock(self, unit: unit)
    var table = ReportTable("time, \(clock.unit.name)")
    table.columns[0].alignment = .right
    table.add(.text("where", gap: 2))
    table.add(.text("what", gap: 2))
    for row in DiagramExcerpt(self, limit: 60, fit: { _ in true }).rows {
      switch row {
      case .gap(let label): table.addRow(["...", "", label])
      case .step(let step):
        table.addRow([clock.text(step.end), participants(of: step), text(of: step)])
      }
    }
    return table
  }

  /// Returns the steps as a list of short lines, which can be wrapped to any width.
  package func list(unit: DisplayOptions.TimeUnit) -> [String] {
    let clock = DiagramClock(self, unit: unit)
    return DiagramExcerpt(self, limit: 60, fit: { _ in true }).rows.map { row in
      switch row {
      case .gap(let label): label
      case .step(let step):
        ["\(clock.text(step.end)) \(clock.unit.name)", participants(of: step)]
          .filter { !$0.isEmpty }.joined(separator: ", ") + ": " + text(of: step)
      }
    }
  }
}
