import FedsimResults
import FedsimScorecards

// A single scenario has a column for each period. Where the columns are designs, or would be too
// many, the periods are headings.
extension ScreenTable {
  /// The most periods that fit side by side, and the most lines that they get as headings.
  private static let columnLimit: Int = 3
  private static let lineLimit: Int = 12

  var hasSeveralPeriods: Bool { times.contains { $0.period != nil } }

  /// Returns the rows of a comparison for `row`, in the worst period and in others that it harms.
  func rowsUnderHeadings(of row: ScoreRow, featuring featured: [Labels]) -> [Row] {
    let phase = row.measured?.period ?? (row == .traffic ? .normal : .fault)
    let isOfWholeRun = [.cost, .rollout, .requestsFailed, .callsFailed, .lostUpdates].contains(row)
    var own = isOfWholeRun ? [] : times.filter { $0.phase == phase }
    if own.count > 1 { own = notableTimes(among: own, of: row) }
    guard !own.isEmpty else { return rowsByPlace(of: row, featuring: featured) }
    return own.flatMap { time in
      var rows = limited(to: time.period).rowsByPlace(
        of: row, featuring: time == own[0] ? featured : [])
      for index in rows.indices { rows[index].time = time }
      return rows
    }
  }

  /// Returns the periods in which to show `row`; none if it has a total of several.
  private func notableTimes(among all: [ScreenTime], of row: ScoreRow) -> [ScreenTime] {
    let stated = table.cards.compactMap { $0.stated(row) }.filter { $0.value != 0 }
    let isTotal = table.cards.contains { card in
      ScoreRow.downtimes.contains(row) && card[row]?.value ?? 0 > 0
        && !card.figuresByPeriod(of: row).contains { $0 == card[row] }
    }
    guard !isTotal, stated.allSatisfy({ $0.period != nil }),
      table.cards.contains(where: { !$0.figuresByPeriod(of: row).isEmpty })
    else { return [] }
    let worst = table.cards[table.worst(in: row)].stated(row)
    let harmed = all.filter { time in
      limited(to: time.period).table.cards.contains { $0.showsHarm(row) }
    }
    let first = all.filter { worst?.belongs(to: $0.period) == true }
    return Array((first + harmed).distinct.prefix(Self.columnLimit))
  }

  private func limited(to period: FaultPeriod?) -> ScreenTable {
    guard let period else { return self }
    var limited = self
    limited.focus = period
    for index in designs.indices {
      limited.table.cards[index] = table.cards[index].limited(to: period)
      limited.designs[index].card = limited.table.cards[index]
    }
    return limited
  }

  /// Returns the cells of `rows`. Those of the whole run come last, and are not indented.
  func underHeadings(_ rows: [Row]) -> [[Span]] {
    var lines: [[Span]] = []
    for time in times {
      let own = rows.filter { $0.time == time }
      guard let first = own.first else { continue }
      lines.append(
        [Span(time.heading.capitalizedFirst, .title)] + first.cells.map { _ in Span("") })
      lines += own.map { [Span("  " + $0.label)] + $0.cells }
    }
    return lines + rows.filter { $0.time == nil }.map { [Span($0.label)] + $0.cells }
  }

  /// Returns the table of a single scenario's periods. It has the time after one only if that is
  /// harmed, and a harmless period only if there is room.
  func periodTable(_ rows: [Row]) -> ReportTable {
    guard !rows.isEmpty else { return ReportTable() }
    let later = times.indices.dropFirst()
    let harmed = later.filter { time in rows.contains { $0.cells[time].style == .harm } }
    guard harmed.count <= Self.columnLimit else { return periodList(rows, harmed) }
    let all = later.filter { times[$0].phase == .fault || harmed.contains($0) }
    let shown =
      all.count <= Self.columnLimit || harmed.isEmpty ? Array(all.prefix(Self.columnLimit)) : harmed
    var table = ReportTable(labels: (hasSeveralPeriods ? [""] : []) + rows.map(\.label))
    for time in (rows.allSatisfy { $0.cells[0].text == "-" } ? [] : [0]) + shown {
      let extent = hasSeveralPeriods ? [Span(times[time].extent, .faint)] : []
      table.add(
        .number(times[time].columnTitle, gap: 2), cells: extent + rows.map { $0.cells[time] })
    }
    return table
  }

  /// Returns the harms of the `harmed` times under headings. Those of the worst periods are kept.
  private func periodList(_ rows: [Row], _ harmed: [Int]) -> ReportTable {
    let worst = table.harms.compactMap { row in
      harmed.first {
        times[$0].phase == row.measured?.period ?? .fault
          && table.cards[0].stated(row)?.belongs(to: times[$0].period) == true
      }
    }
    var (listed, omitted): ([Row], Int) = ([], 0)
    for time in (worst + harmed).distinct {
      let own = rows.filter { $0.cells[time].style == .harm }.map {
        Row(
          label: $0.label, cells: [$0.cells[0], $0.cells[time]], layout: .byPeriod,
          time: times[time])
      }
      if listed.isEmpty || underHeadings(listed + own).count <= Self.lineLimit {
        listed += own
      } else {
        omitted += 1
      }
    }
    var list = ReportTable(
      omitted == 0 ? "" : "\(harmed.count - omitted) of \(harmed.count) periods with harm")
    list.columns += [.number("before", gap: 2), .number("then", gap: 2)]
    list.rows = underHeadings(listed)
    return list
  }
}
