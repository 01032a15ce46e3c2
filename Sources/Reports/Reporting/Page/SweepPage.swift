import Pages
import Results
import Text

extension SweepReport {
  /// The report as one page: its first measure as a chart, and the table.
  public func page(_ options: ReportOptions) -> String {
    numbers(options).page(options, footer: PageParts.footer(points.map(\.outcome)))
  }
}

extension SweepNumbers {
  func page(_ options: ReportOptions, footer: [String]) -> String {
    let settings = CompareAnswer.list(paths.map { Setting($0).definite })
    let (sentences, notes) = (answer.map(readable), notes.map(withSettingsInWords))
    // The first note describes the overload, which only a search is expected to reach.
    let alerts = !isSearch && rows.contains { $0.note == "overloaded" } ? notes.prefix(1) : []
    return Page(
      title: "Effect of \(settings)" + (measures.first.map { " on \($0.title)" } ?? ""),
      question: "Scenario: \(title)", key: 2...4 ~= series.count ? series.map(\.name) : [],
      alerts: Array(alerts.flatMap { [$0].withLeadSentence.prefix(1) }),
      answer: sentences.prefix(1) + [sentences.dropFirst().joined(separator: " ")]
        + (alerts.isEmpty ? notes : Array(notes.withLeadSentence.dropFirst())), tiles: tiles,
      sections: [
        PageSection("Trend", chart),
        PageSection("All simulated values", [.table(pageTable(options))]),
      ], footer: footer
    ).html()
  }

  // MARK: - Text

  /// Whether the answer is that of a search, which quotes its rule.
  private var isSearch: Bool { found.first?.contains(where: "<>≤≥".contains) == true }

  /// Returns a sentence of the answer with its rule and its settings in words.
  private func readable(_ sentence: String) -> String {
    var words = sentence.split(separator: " ")
    if let sign = words.firstIndex(where: { $0.contains(where: "<>≤≥".contains) }),
      let requirement
    {
      // The rule ends with its limit, and a condition on the other setting may precede it.
      let start = words[..<sign].firstIndex { $0.hasSuffix(",") && isSetting($0) }.map { $0 + 1 }
      let end = words[sign].last.map("<>≤≥=".contains) == true ? sign + 1 : sign
      words[(start ?? 0)...min(end, words.count - 1)] = ["the requirement “\(requirement.text)”"]
    }
    let text = withSettingsInWords(words.joined(separator: " ")).replacing(
      "” holds", with: "” is met")
    return text.hasPrefix("etcd") ? text : text.capitalizedFirst
  }

  private func isSetting(_ word: Substring) -> Bool { paths.contains { word.hasPrefix($0 + "=") } }

  /// Replaces "rtt=222ms" with "a round trip of 222 ms", and "5s" in the same sentence with "5 s".
  private func withSettingsInWords(_ sentence: String) -> String {
    let words = sentence.split(separator: " ")
    guard words.contains(where: isSetting) else { return sentence }
    return words.map { word in
      let core = word.withoutPunctuation
      guard let path = paths.first(where: { core.hasPrefix($0 + "=") }) else {
        return spaced(core) + word.dropFirst(core.count)
      }
      return Setting(path).phrase(spaced(core.dropFirst(path.count + 1)))
        + word.dropFirst(core.count)
    }.joined(separator: " ")
  }

  private func spaced(_ value: some StringProtocol) -> String {
    Magnitude(value)?.text ?? String(value)
  }

  /// The rule of the search: "write p99 below 500 ms", and its limit alone; nil without a limit.
  private var requirement: (text: String, bound: String)? {
    guard let measure = measures.first, let limit, let sentence = found.first else { return nil }
    let signs = [
      ("<=", "at most"), ("=<", "at most"), ("≤", "at most"), (">=", "at least"),
      ("=>", "at least"), ("≥", "at least"), ("<", "below"), (">", "above"),
    ]
    return signs.first { sentence.contains($0.0) }.map {
      let bound = "\($1) \(LogAxis.label(limit, measure.quantity))"
      return ("\(measure.title) \(bound)", bound)
    }
  }

  // MARK: - Series

  /// The index of the setting on the x axis: the one that was searched, or that has more values.
  private var along: Int {
    guard paths.count == 2 else { return 0 }
    let named = found.first?.split(separator: " ").last(where: isSetting)
    let counts = [0, 1].map { index in Set(rows.map { $0.values[index] }).count }
    return paths.firstIndex { named?.hasPrefix($0 + "=") == true }
      ?? (counts[1] > max(4, counts[0]) ? 1 : 0)
  }

  /// The rows for each value of the other setting, with the limit that the search found for it.
  /// A saved sweep keeps that limit only in its sentence, as the first `path=value`.
  private var series: [(name: Name, rows: [Row], boundary: String?)] {
    guard let path = paths.dropFirst(along).first else { return [] }
    func other(_ row: Row) -> String? {
      paths.count == 2 ? "\(paths[1 - along])=\(row.values[1 - along])" : nil
    }
    let sentences = (isSearch ? found : []).map {
      $0.split(separator: " ").map(\.withoutPunctuation)
    }
    return rows.map(other).distinct.enumerated().map { index, setting in
      let own = rows.filter { other($0) == setting }
      let value = sentences.filter { words in setting.map { words.contains($0[...]) } ?? true }
        .joined().first { $0.hasPrefix(path + "=") }.map { String($0.dropFirst(path.count + 1)) }
      let name = Name(
        setting.map { withSettingsInWords("With \($0)") } ?? "",
        letter: setting == nil ? "" : letter(index), tone: .series(index))
      // A sentence that names the start of the range says that there is no limit within it.
      return (name, own, value == own[0].values[along] ? nil : value)
    }
  }

  private func allFail(_ row: Row) -> Bool {
    zip(measures, row.numbers).contains { $0.metric == .okRatio && $1 == 0 }
  }

  // MARK: - Parts

  private var tiles: [Tile] {
    guard let measure = measures.first, !paths.isEmpty else { return [] }
    func place(_ row: Row) -> String {
      withSettingsInWords(
        "With " + CompareAnswer.list(zip(paths, row.values).map { "\($0)=\($1)" }))
    }
    var tiles: [Tile] = []
    if series.contains(where: { $0.boundary != nil }), series.count <= 4 {
      let values = series.map {
        Name($0.boundary.map(spaced) ?? "none found", letter: $0.name.letter, tone: $0.name.tone)
      }
      let note = "\(Setting(paths[along]).title) at which the requirement is still just met"
      tiles.append(Tile("Limit found", values: values, note: note))
    }
    let usable = rows.filter(\.note.isEmpty).compactMap { row in row.numbers[0].map { ($0, row) } }
    let scope = rows.allSatisfy(\.note.isEmpty) ? "" : ", apart from the points marked in the table"
    if let low = usable.min(by: { $0.0 < $1.0 }), let high = usable.max(by: { $0.0 < $1.0 }) {
      let shown =
        low.0 == high.0
        ? [(measure.title.capitalizedFirst, low.0, "The same at every point")]
        : [
          ("Lowest \(measure.title)", low.0, place(low.1)),
          ("Highest \(measure.title)", high.0, place(high.1)),
        ]
      tiles += shown.map { Tile($0, measure.quantity.text($1), note: $2 + scope) }
    }
    if let first = rows.first(where: allFail) {
      tiles.append(
        Tile(
          "No request succeeds", "\(rows.count(where: allFail)) of \(counted(rows.count, "point"))",
          note: "First " + place(first).uncapitalizedFirst))
    }
    tiles.append(
      Tile("Points simulated", "\(rows.count)", note: "Each is a row of the table below"))
    return Array(tiles.prefix(4))
  }

  /// The first measure along one setting, with a curve for each value of the other.
  private var chart: [PagePart] {
    let (series, along) = (series, along)
    let present = rows.compactMap { $0.numbers.first.flatMap(\.self) }
    // There are only four colors.
    guard let measure = measures.first, let least = present.min(), let most = present.max(),
      1...4 ~= series.count
    else { return [] }
    var values = rows.map { $0.values[along] }.distinct
    if values.allSatisfy({ Magnitude($0) != nil }) {
      values.sort { Magnitude($0)?.value ?? 0 < Magnitude($1)?.value ?? 0 }
    }
    guard values.count > 1 else { return [] }
    let axis = PageAxis(
      covering: present + [limit].compactMap(\.self), measure.quantity,
      isLogarithmic: least > 0 && most / 20 > least)
    let curves = series.map { one in
      let placed = one.rows.map { (x: place($0.values[along], among: values) ?? 0, row: $0) }
        .sorted { $0.x < $1.x }
      var curve = LineChart.Curve(
        one.name,
        points: placed.map { x, row in
          row.numbers[0].map { .init(x, axis.place($0), mark: row.note.isEmpty ? .dot : .ring) }
        })
      curve.crosses = placed.filter { allFail($0.row) }.map(\.x)
      curve.boundary = one.boundary.flatMap { value in
        place(value, among: values).map { Tick($0, "Limit: \(spaced(value))") }
      }
      return curve
    }
    // As many labels as fit on a phone.
    let every = (values.count * ((values.map(\.columns).max() ?? 1) + 3) * 7 + 299) / 300
    var chart = LineChart(
      measure.title.capitalizedFirst + axis.suffix,
      x: stride(from: 0, to: values.count, by: every).map {
        Tick(Double($0) / Double(values.count - 1), spaced(values[$0]))
      }, y: axis.ticks(height: 280), curves: curves,
      limit: limit.map { Tick(axis.place($0), "Requirement: \(requirement?.bound ?? "limit")") },
      height: 280)
    chart.xTitle = "\(Setting(paths[along]).title) (simulated values, evenly spaced)"
    let notes = [
      rows.contains(where: allFail) ? "✗ marks a point where no request succeeds." : nil,
      rows.contains { !$0.note.isEmpty && $0.numbers[0] != nil }
        ? "An open circle marks a point that is overloaded or that etcd refuses to start with."
        : nil,
    ]
    return [.lines(chart)] + notes.compactMap { $0.map { .note($0) } }
  }

  /// Returns the position of `value` on an axis of evenly spaced `values`; nil if it is outside.
  private func place(_ value: String, among values: [String]) -> Double? {
    let last = Double(values.count - 1)
    if let index = values.firstIndex(of: value) { return Double(index) / last }
    let sizes = values.compactMap { Magnitude($0)?.value }
    guard let size = Magnitude(value)?.value, sizes.count == values.count,
      let next = sizes.firstIndex(where: { $0 >= size }), next > 0
    else { return nil }
    return (Double(next) - (sizes[next] - size) / (sizes[next] - sizes[next - 1])) / last
  }

  private func pageTable(_ options: ReportOptions) -> PageTable {
    var shown = self
    for (index, row) in rows.enumerated() {
      shown.rows[index].values = row.values.map(spaced)
      if allFail(row), row.note.isEmpty { shown.rows[index].note = "no request succeeds" }
    }
    var table = shown.table(.page(options)).onPage()
    for (index, path) in paths.enumerated() { table.columns[index].name.text = Setting(path).title }
    return table
  }
}

/// The name of a varied setting in a sentence. One without a common name keeps its key.
private struct Setting {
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
    noun = path.split(separator: ".").last.flatMap { Self.nouns[String($0)] }
  }

  var title: String { noun?.capitalizedFirst ?? path }
  var definite: String { noun.map { "the \($0)" } ?? "the value of \(path)" }

  func phrase(_ value: String) -> String {
    noun.map { "\($0.hasPrefix("e") ? "an" : "a") \($0) of \(value)" } ?? "`\(path)` = \(value)"
  }
}

extension Substring {
  fileprivate var withoutPunctuation: Substring {
    dropLast(reversed().prefix(while: ".,;:)".contains).count)
  }
}
