import FedsimDocuments
import FedsimResults
import FedsimText

extension SweepData {
  var cover: PageCover {
    let settings = paths.map { SettingName($0).withArticle }.listed
    let (sentences, notes) = (summary.map(withRuleInWords), notes.map(withSettingsInWords))
    // Only a search is expected to reach an overload.
    let alerts = isSearch ? [] : notes.filter { $0.contains(" is overloaded") }
    return PageCover(
      title: "Effect of \(settings)" + (columns.isEmpty ? "" : " on the \(subjectOfChart)"),
      subtitle: "\(designs.count > 1 ? "Designs" : "Scenario"): \(title)",
      alerts: alerts,
      summary: sentences.prefix(1) + [sentences.dropFirst().joined(separator: " ")]
        + notes.filter { !alerts.contains($0) }, tiles: tiles, footer: footer)
  }

  // MARK: - Text

  /// Returns a sentence of the summary with its rule and its settings spelled out.
  private func withRuleInWords(_ sentence: String) -> String {
    var words = sentence.split(separator: " ")
    if let sign = words.firstIndex(where: { $0.contains(where: "<>≤≥".contains) }),
      let requirement
    {
      // The rule ends with its limit, and a design or a condition may precede it.
      let start = words[..<sign].firstIndex { $0.hasSuffix(",") }.map { $0 + 1 }
      let end = words[sign].last.map("<>≤≥=".contains) == true ? sign + 1 : sign
      words[(start ?? 0)...min(end, words.count - 1)] = ["the requirement “\(requirement.text)”"]
    }
    let text = withSettingsInWords(words.joined(separator: " ")).replacing(
      "” holds", with: "” is met")
    return text.hasPrefix("etcd") ? text : text.capitalizedFirst
  }

  /// Replaces "rtt=222ms" with "a round trip of 222 ms", and "5s" in the same sentence with "5 s".
  private func withSettingsInWords(_ sentence: String) -> String {
    let words = sentence.split(separator: " ")
    guard words.contains(where: isAssignment) else { return sentence }
    return words.map { word in
      let core = word.withoutPunctuation
      guard let path = paths.first(where: { core.hasPrefix($0 + "=") }) else {
        return withSpacedUnit(core) + word.dropFirst(core.count)
      }
      return SettingName(path).phrase(withValue: withSpacedUnit(core.dropFirst(path.count + 1)))
        + word.dropFirst(core.count)
    }.joined(separator: " ")
  }

  /// Returns a value with a space before its unit: "5 s" for "5s".
  func withSpacedUnit(_ value: some StringProtocol) -> String {
    ParsedQuantity(value)?.text ?? String(value)
  }

  /// The rule of the search in words, "write p99 below 500 ms", and its bound alone, "below 500
  /// ms"; nil without a limit.
  private var requirement: (text: String, bound: String)? {
    guard let column = columns.first, let limit, let sentence = summary.first else {
      return nil
    }
    let signs = [
      ("<=", "at most"), ("=<", "at most"), ("≤", "at most"), (">=", "at least"),
      ("=>", "at least"), ("≥", "at least"), ("<", "below"), (">", "above"),
    ]
    return signs.first { sentence.contains($0.0) }.map {
      let bound = "\($1) \(column.quantity.shortText(limit))"
      return ("\(column.title) \(bound)", bound)
    }
  }

  // MARK: - Parts

  /// Returns the value up to which a search found its rule to hold for `curve`; nil if it found
  /// none. It is parsed from the first `path=value` in the sentences about that curve.
  private func boundary(of curve: Curve) -> String? {
    let prefix = paths[xSetting] + "="
    let design = designs.count > 1 ? designs[curve.figure.design] : nil
    let sentences = (isSearch ? summary : []).filter { sentence in
      design.map { name in [",", " with"].contains { sentence.hasPrefix("In \(name)\($0)") } }
        ?? true
    }
    var texts: [[Substring]] = sentences.map { $0.split(separator: " ").map(\.withoutPunctuation) }
    if let condition = curve.condition { texts.removeAll { !$0.contains(condition[...]) } }
    let assignment: Substring? = texts.joined().first { $0.hasPrefix(prefix) }
    let value = assignment.map { String($0.dropFirst(prefix.count)) }
    // A sentence that names the start of the range says that there is no limit within it.
    return value == curve.rows.first?.values[xSetting] ? nil : value
  }

  /// Returns the name of each curve. The curves of one design share its color.
  private func names(of curves: [Curve]) -> [BadgedName] {
    curves.enumerated().map { index, curve in
      let color = designs.count > 1 && paths.count == 1 ? curve.figure.design : index
      return BadgedName(withSettingsInWords(curve.name), style: .series(color))
    }
  }

  private var tiles: [KeyFigureTile] {
    let curves = curves
    var tiles: [KeyFigureTile] = []
    let boundaries = curves.map(boundary)
    if boundaries.contains(where: { $0 != nil }), curves.count <= 4 {
      let values = zip(names(of: curves), boundaries).map { name, value in
        let text = value.map(withSpacedUnit) ?? "none found"
        return name.withText(name.text.isEmpty ? text : "\(name.text): \(text)")
      }
      let note = "\(SettingName(paths[xSetting]).title) at which the requirement is still just met"
      tiles.append(KeyFigureTile(label: "Limit found", values: values, note: note))
    }
    let failing = rows.filter { !$0.failure.isEmpty }
    if let first = failing.first {
      let settings = withSettingsInWords("with " + settingAssignments(paths, first.values).listed)
      let design = designs.count > 1 ? " in \(designs[first.design])" : ""
      let share = "\(failing.count) of \(counted(rows.count, "point"))"
      let note = "For example\(design) \(settings) (\(first.failure))"
      tiles.append(KeyFigureTile("A design fails", share, note: note))
    }
    return tiles
  }

  /// Returns the chart of the curves; empty if there are too few values or too many curves.
  func chart(in format: ReportFormat) -> [ReportBlock] {
    let curves = curves
    // There are only four colors, each of which can be dashed.
    guard let axis = valueAxis, let xAxis = SettingAxis(self),
      curves.count <= (paths.count == 1 ? 8 : 4)
    else {
      return []
    }
    // Only a page sets the name of a key as code.
    let names = names(of: curves).map {
      format == .svg ? $0.withText($0.text.replacing("`", with: "")) : $0
    }
    let drawn = zip(curves, names).enumerated().map { index, named in
      let isSecond = curves[..<index].contains { $0.figure.design == named.0.figure.design }
      return line(
        of: named.0, named.1, xAxis, axis,
        isDashed: isSecond && designs.count > 1 && paths.count == 1)
    }
    // As many labels as fit on a phone, whose plot is about 28 characters wide, or a picture.
    let room = Double((xAxis.values.map(\.columns).max() ?? 1) + 3) / 28
    let ticks = xAxis.ticks.spaced(atLeast: min(room, 1) / (format == .svg ? 3 : 1))
    let chart = LineChart(
      title: subjectOfChart.capitalizedFirst + axis.titleSuffix, xTicks: ticks,
      yTicks: axis.ticks(height: 280), curves: drawn,
      limit: limit.map {
        AxisTick(axis.position($0), "Requirement: \(requirement?.bound ?? "limit")")
      },
      height: 280,
      xTitle: SettingName(paths[xSetting]).title + (xAxis.isLogarithmic ? " (log scale)" : "")
    )
    let hasFailure = rows.contains { !$0.failure.isEmpty }
    let note =
      "✗ marks a point at which a design fails. Its figure, if it has one, is an open circle."
    return [.lineChart(chart)] + (hasFailure ? [.smallPrint(note)] : [])
  }

  private func line(
    of curve: Curve, _ name: BadgedName, _ xAxis: SettingAxis, _ axis: ValueAxis, isDashed: Bool
  )
    -> LineChart.Curve
  {
    let setting = xSetting
    let placed = curve.rows.map { (x: xAxis.position(of: $0.values[setting]) ?? 0, row: $0) }
    let points = placed.map { x, row in
      row.cells[curve.figure.column].value.map {
        LineChart.Point(x: x, y: axis.position($0), mark: row.failure.isEmpty ? .dot : .ring)
      }
    }
    let boundary = boundary(of: curve).flatMap { value in
      xAxis.position(of: value).map { AxisTick($0, "Limit: \(withSpacedUnit(value))") }
    }
    return LineChart.Curve(
      name: name, points: points, endLabel: curve.name.cut(to: 22), isDashed: isDashed,
      crosses: placed.filter { !$0.row.failure.isEmpty && !isDashed }.map(\.x), boundary: boundary)
  }
}

/// The English name of a setting that a sweep varies, such as "round trip" for `rtt`. An unknown
/// setting is named by its key.
struct SettingName {
  private static let nouns: [String: String] = [
    "rtt": "round trip", "heartbeat": "heartbeat interval", "electionTimeout": "election timeout",
    "poisson": "request rate", "fixed": "request rate", "timeout": "client timeout",
    "clients": "client count", "valueSize": "value size", "bandwidth": "bandwidth",
    "duration": "run length", "warmup": "warm-up", "evictAfter": "eviction delay",
  ]

  private let path: String
  private let noun: String?

  init(_ path: String) {
    self.path = path
    let site = path.hasPrefix("rtt.") ? "round trip to \(path.dropFirst(4))" : nil
    noun = site ?? path.split(separator: ".").last.flatMap { Self.nouns[String($0)] }
  }

  var title: String { noun?.capitalizedFirst ?? path }
  /// The name inside a sentence: "the round trip".
  var withArticle: String { noun.map { "the \($0)" } ?? "the value of \(path)" }

  /// Returns the setting with a value: "a round trip of 20 ms".
  func phrase(withValue value: String) -> String {
    noun.map { "\($0.hasPrefix("e") ? "an" : "a") \($0) of \(value)" } ?? "`\(path)` = \(value)"
  }
}

extension Substring {
  fileprivate var withoutPunctuation: Substring {
    dropLast(reversed().prefix(while: ".,;:)".contains).count)
  }
}
