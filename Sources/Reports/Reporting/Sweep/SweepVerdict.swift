import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// The verdict of a sweep: how each design's figures grow, where the lines cross, and where a
/// design breaks. All of it comes from the measured points.
struct SweepVerdict {
  private typealias Curve = SweepData.Curve
  private typealias Row = SweepData.Row

  let data: SweepData
  /// The outcome and the scorecard of each row of `data`.
  let points: [SweepPoint]
  let cards: [Scorecard]

  var sentences: [String] {
    let curves = data.curves
    guard !curves.isEmpty else { return ["Nothing was measured."] }
    // The curves of one design, under one value of a second setting, share a sentence.
    let groups = data.curvesByDesign
    guard groups.count <= 4 else { return data.charted.map(extremes) }
    // A design that never works comes first, and has a trend only if it has figures.
    let broken = groups.filter { $0[0].alwaysFails }
    let working = groups.filter { !$0[0].alwaysFails }
    let trends = groups.filter { !$0[0].alwaysFails || $0.contains(where: \.hasValue) }.map(trend)
    return limits(of: broken) + trends + crossings(of: curves).prefix(2) + limits(of: working)
  }

  private func trend(of group: [Curve]) -> String {
    let other = group[0].alwaysFails ? nil : otherMovingCurve(beside: group)
    let described = group + [other].compactMap(\.self)
    return sentence(about: group[0], described.map(growth).joined(separator: ", and "))
  }

  private func limits(of groups: [[Curve]]) -> [String] {
    groups.compactMap { group in limit(of: group[0]).map { sentence(about: group[0], $0) } }
  }

  /// Returns `clause` as a sentence that names the design and the condition of `curve`.
  private func sentence(about curve: Curve, _ clause: String) -> String {
    let design = data.designs.count > 1 ? "in \(data.designs[curve.figure.design])" : nil
    let scope = [design, curve.condition.map { "with \($0)" }].compactMap(\.self)
    let text = scope.isEmpty ? clause : "\(scope.joined(separator: " ")), \(clause)"
    return (text.hasPrefix("etcd") ? text : text.capitalizedFirst) + "."
  }

  private func index(of row: Row) -> Int {
    guard
      let index = data.rows.firstIndex(where: { $0.design == row.design && $0.values == row.values }
      )
    else { preconditionFailure("a curve has a point that the sweep lacks") }
    return index
  }

  private func place(_ row: Row) -> String {
    "\(data.shortPaths[data.xSetting])=\(row.values[data.xSetting])"
  }

  private func subject(of column: SweepData.Column) -> String {
    column.row == nil ? "the figure for \(column.phrase)" : "the \(column.phrase)"
  }

  private func text(_ row: Row, _ column: Int) -> String {
    row.cells[column].text.replacing("none", with: "zero").replacing(", ongoing", with: " or more")
  }

  // MARK: Growth

  /// Returns a design's most important figure that moves, if all of its charted `curves` are flat.
  /// The design would otherwise seem immune to the setting. No user notices traffic.
  private func otherMovingCurve(beside curves: [Curve]) -> Curve? {
    let own = curves[0]
    func moves(_ column: Int) -> Bool { data.moves(column, in: own.rows) }
    guard !curves.contains(where: { moves($0.figure.column) }),
      let column = data.columns.indices.first(where: {
        data.columns[$0].row != .traffic && moves($0)
      })
    else { return nil }
    let figure = SweepData.Figure(design: own.figure.design, column: column)
    return Curve(figure: figure, condition: own.condition, rows: own.rows)
  }

  private func growth(of curve: Curve) -> String {
    let (number, column) = (curve.figure.column, data.columns[curve.figure.column])
    let working = curve.rows.filter(\.failure.isEmpty)
    if let cost = costInRoundTrips(working.isEmpty ? curve.rows : working, number) { return cost }
    let rows = curve.rows.filter { $0.cells[number].value != nil }
    let values = rows.compactMap { $0.cells[number].value }
    guard let span = values.range, let first = rows.first, let last = rows.last else {
      return "there is no value for \(column.row == nil ? "" : "the ")\(column.phrase)"
    }
    guard rows.count > 1 else {
      return "\(subject(of: column)) is \(text(first, number)) with \(place(first))"
    }
    guard column.exceeds(span.upperBound, span.lowerBound) else {
      let scope = rows.count < curve.rows.count ? " where it has a value" : ""
      let ends = [span.lowerBound, span.upperBound].compactMap(values.firstIndex)
      let texts = ends.map { text(rows[$0], number) }.distinct
      let isSame = texts.count == 1 || span.upperBound &- span.lowerBound <= span.upperBound / 10
      let about = span.upperBound == 0 ? "at" : "at about"
      let level = isSame ? "\(about) \(text(last, number))" : "between \(texts.listed)"
      return "\(subject(of: column)) stays \(level)\(scope)"
    }
    let steps = Array(zip(values, values.dropFirst()))
    let (start, end) = (values[0], values[values.count - 1])
    let rises = column.exceeds(end, start) && !steps.contains { column.exceeds($0, $1) }
    let falls = column.exceeds(start, end) && !steps.contains { column.exceeds($1, $0) }
    guard data.xValues.sizes != nil, rises || falls else {
      return range(of: rows, number, place)
    }
    let verb = rises ? "rises" : "falls"
    let plateau = startOfPlateau(in: rows, number)
    let reached = plateau ?? last
    return "\(subject(of: column)) \(verb) from \(text(first, number)) with \(place(first)) to "
      + "\(text(reached, number)) with \(place(reached))"
      + (plateau == nil ? "" : ", where it levels off")
  }

  /// Returns the first of several last `rows` that have about the same figure in `column`. Returns
  /// nil if there are none, or if only a failure or the end of the run limits that figure.
  private func startOfPlateau(in rows: [Row], _ column: Int) -> Row? {
    let values = rows.compactMap { $0.cells[column].value }
    precondition(values.count == rows.count && !rows.isEmpty, "every row needs a value")
    let (last, end) = (rows[rows.count - 1], values[values.count - 1])
    let isCutShort = data.columns[column].row.map(cards[index(of: last)].isUnended) ?? false
    guard last.failure.isEmpty, !isCutShort else { return nil }
    let tolerance = min(end, abs(end &- values[0])) / 50
    let length = values.reversed().prefix { abs($0 &- end) <= tolerance }.count
    return length > 1 ? rows[rows.count - length] : nil
  }

  /// Returns the clause with the lowest and the highest of `rows`, which must all have a value.
  private func range(of rows: [Row], _ column: Int, _ place: (Row) -> String) -> String {
    let ascending = rows.sorted { $0.cells[column].value ?? 0 < $1.cells[column].value ?? 0 }
    guard let low = ascending.first, let high = ascending.last else {
      return "there is no value for \(data.columns[column].phrase)"
    }
    return
      "\(subject(of: data.columns[column])) ranges from \(text(low, column)) with \(place(low)) to "
      + "\(text(high, column)) with \(place(high))"
  }

  /// Returns the sentence on a figure that has too many curves to describe each.
  private func extremes(of figure: SweepData.Figure) -> String {
    let rows = data.rows.filter {
      $0.design == figure.design && $0.cells[figure.column].value != nil
    }
    let clause = range(of: rows, figure.column) { settingAssignments(data.paths, $0.values).listed }
    return sentence(about: Curve(figure: figure, condition: nil, rows: rows), clause)
  }

  /// Returns the round trip at each of `rows` of the link that changes most; nil unless every link
  /// changes, because a slope cannot count the trips over one that keeps its length.
  private func roundTrips(at rows: [Row]) -> [Double]? {
    guard changesEveryLink(rows) else { return nil }
    let matrices = rows.map { Array(points[index(of: $0)].outcome.roundTrips.joined()) }
    guard let first = matrices.first, let last = matrices.last, first != last,
      matrices.allSatisfy({ $0.count == first.count }),
      let link = first.indices.max(by: { abs(last[$0] - first[$0]) < abs(last[$1] - first[$1]) })
    else { return nil }
    return matrices.map { Double($0[link]) }
  }

  /// Returns whether every link between two regions has another round trip at the last of `rows`
  /// than at the first.
  private func changesEveryLink(_ rows: [Row]) -> Bool {
    let matrices = rows.map { points[index(of: $0)].outcome.roundTrips }
    guard let first = matrices.first, let last = matrices.last else { return false }
    return zip(first, last).enumerated().allSatisfy { from, trips in
      zip(trips.0, trips.1).enumerated().allSatisfy { to, trip in to == from || trip.0 != trip.1 }
    }
  }

  /// Returns the clause that gives a usual latency or lag in round trips; nil unless those vary and
  /// the figures of `rows` in the column `number` lie on a straight line.
  private func costInRoundTrips(_ rows: [Row], _ number: Int) -> String? {
    let (column, values) = (data.columns[number], rows.compactMap { $0.cells[number].value })
    guard let measured = column.row?.measured, measured.period == .normal, !measured.isTail,
      column.quantity == .duration, values.count == rows.count, let trips = roundTrips(at: rows)
    else { return nil }
    let (times, last) = (values.map(Double.init), values.count - 1)
    let distance = trips[last] - trips[0]
    let slope = (times[last] - times[0]) / distance
    let tolerance = max(abs(slope), 0.5) * abs(distance) / 5
    let isStraight = zip(trips, times).allSatisfy { trip, time in
      abs(times[0] + slope * (trip - trips[0]) - time) <= tolerance
    }
    guard isStraight, slope > -0.15 else { return nil }
    let count = Self.words(forRoundTrips: slope)
    guard measured.quantity.isRequest else {
      let isAllOfIt = slope * trips[last] > 0.75 * times[last]
      return measured.quantity == .lag && isAllOfIt
        ? "other regions see a change \(count) later" : "\(subject(of: column)) includes \(count)"
    }
    let point = index(of: rows[last])
    let goals = WriteRoute(points[point].outcome, cards[point])?.trips.map(\.goal) ?? []
    let isExplained =
      measured.quantity == .write && abs(Double(goals.count) - slope) < 0.3 && !goals.isEmpty
    return "each \(measured.quantity.noun) costs \(count)"
      + (isExplained ? " (\(goals.listed))" : "")
  }

  /// Returns "half a round trip", "two round trips" or "2.7 round trips".
  static func words(forRoundTrips count: Double) -> String {
    let halves = (count * 2).rounded()
    let names = [
      "no round trip", "half a round trip", "one round trip", "1.5 round trips", "two round trips",
    ]
    guard abs(halves / 2 - count) > 0.15 || halves > 4 else { return names[max(0, Int(halves))] }
    return "\(PlainNumber.number(Int64(min(count, 1e12) * 1_000), per: 1_000)) round trips"
  }

  // MARK: Crossings and limits

  /// Returns a sentence for each pair of designs whose lines of the same figure cross.
  private func crossings(of curves: [Curve]) -> [String] {
    guard data.xValues.sizes != nil else { return [] }
    return curves.flatMap { one in
      curves.filter {
        $0.figure.column == one.figure.column && $0.condition == one.condition
          && $0.figure.design > one.figure.design
      }.compactMap { crossing(of: one, $0) }
    }
  }

  private func crossing(of one: Curve, _ other: Curve) -> String? {
    let (number, column) = (one.figure.column, data.columns[one.figure.column])
    // The design that is clearly lower at each point at which one is.
    let leaders = one.rows.compactMap { row -> (row: Row, design: Int)? in
      guard let own = row.cells[number].value,
        let theirs = other.rows.first(where: { $0.values == row.values })?.cells[number].value
      else { return nil }
      if column.exceeds(theirs, own) { return (row, one.figure.design) }
      return column.exceeds(own, theirs) ? (row, other.figure.design) : nil
    }
    guard
      let (before, after) = zip(leaders, leaders.dropFirst()).first(where: {
        $0.design != $1.design
      })
    else { return nil }
    let condition = one.condition.map { " with \($0)" } ?? ""
    return "The lines of \(subject(of: column)) cross "
      + "between \(place(before.row)) and \(place(after.row))\(condition): "
      + "\(data.designs[before.design]) is lower before that, and "
      + "\(data.designs[after.design]) after it."
  }

  /// Returns the clause on where the design of `curve` breaks; nil if there is nothing to say.
  private func limit(of curve: Curve) -> String? {
    let failing = curve.rows.filter { !$0.failure.isEmpty }
    guard let first = failing.first, let last = failing.last else { return outlook(of: curve) }
    let outcome = points[index(of: first)].outcome
    let elections =
      first.failure == SweepPoint.failingElections ? outcome.failingElections(in: .wholeRun) : nil
    let (subject, holds, breaks, reason): (String, String, String, String) =
      if let elections {
        ("etcd's timers", "hold", "break", ", with \(elections.textWithSetting(in: outcome))")
      } else if first.failure == SweepPoint.overloaded {
        ("the design", "works", "is overloaded", "")
      } else {
        ("the design", "works", "breaks", " (\(first.failure))")
      }
    let working = curve.rows.filter(\.failure.isEmpty)
    guard let lowest = working.first, let highest = working.last else {
      return "\(subject) \(breaks) at every point\(reason)"
    }
    let isOrdered = data.xValues.sizes != nil
    if isOrdered, curve.rows.prefix(working.count).allSatisfy(\.failure.isEmpty) {
      return
        "\(subject) \(holds) up to \(place(highest)), and \(breaks) at \(place(first))\(reason)"
    }
    if isOrdered, curve.rows.suffix(working.count).allSatisfy(\.failure.isEmpty) {
      return
        "\(subject) \(holds) from \(place(lowest)) upward, and \(breaks) at \(place(last))\(reason)"
    }
    return "\(subject) \(breaks) at \(failing.map(place).listed)\(reason)"
  }

  /// Returns the clause on a stretched cluster that withstands all round trips of the sweep.
  private func outlook(of curve: Curve) -> String? {
    guard roundTrips(at: curve.rows) != nil, let last = curve.rows.last else { return nil }
    let point = index(of: last)
    guard WriteRoute(points[point].outcome, cards[point])?.isStretched == true else { return nil }
    return "etcd's elections still settle at \(place(last))"
  }
}
