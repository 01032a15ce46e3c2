import FedsimJSON
import FedsimResults

/// Finds the metrics and the rules that people mean by their own words.
enum ExpectationGuess {
  /// The help for a metric whose meaning is not known.
  static let commonRules: String =
    "common rules are \"write p99 < 200ms\", \"okRatio >= 99%\", \"downtime < 5s\" and "
    + "\"sync max < 1s\"; \"fedsim list metrics\" has all metrics"

  /// Returns the metric that `name` probably means, with any statistic that it contains.
  static func metric(meantBy name: String) -> String? {
    let typed = letters(of: name).replacing("median", with: "p50")
    if let whole = metric(withLetters: typed) { return whole }
    for statistic in Statistic.allCases.map(\.rawValue) where typed.contains(letters(of: statistic))
    {
      let rest = typed.replacing(letters(of: statistic), with: "")
      if let found = metric(withLetters: rest.isEmpty ? "latency" : rest) {
        return "\(found).\(statistic)"
      }
    }
    return nearestName(to: name, among: Metric.allNames)
  }

  static func invariant(meantBy name: String) -> String? {
    let typed = letters(of: name)
    let names = ScenarioSchema.invariants.map(\.name)
    return typed.count < 8 ? nil : names.first { letters(of: $0).contains(typed) }
  }

  private static func letters(of text: some StringProtocol) -> String {
    text.lowercased().filter { $0.isLetter || $0.isNumber }
  }

  private static func metric(withLetters typed: String) -> String? {
    let described = Metric.allCases.first { metric in
      letters(of: metric.rawValue.drop { $0 != "." }) == typed
        || letters(of: metric.entry.title) == typed
    }
    return CommonWords.metrics(meantBy: typed).first
      ?? Metric.allNames.first { letters(of: $0) == typed } ?? described?.rawValue
  }

  /// Returns the list for `expect` that `value` means if its keys are metrics, as in
  /// `writeP99: < 100ms`, or if it is a single expectation; nil if it has the right shape.
  static func list(for value: JSONNode) -> JSONNode? {
    guard value.elements != nil || value.members != nil else { return nil }
    let elements = (value.elements ?? [value]).flatMap { element -> [JSONNode] in
      let members = element.members ?? []
      guard !members.isEmpty,
        members.allSatisfy({ ScenarioSchema.expectation.field($0.key) == nil })
      else { return [element] }
      return members.flatMap { member in
        member.value.leaves(at: member.key).map { name, limit in
          let text = rule(name, limit) ?? "\(name) \(signed(limit, byDefault: "<="))"
          return JSONNode(value: .string(text), span: member.keySpan)
        }
      }
    }
    return elements == value.elements
      ? nil : JSONNode(value: .array(elements), span: value.span)
  }

  /// Returns `rules` with the metrics that their names probably mean.
  static func withKnownMetrics(_ rules: JSONNode) -> JSONNode {
    let corrected = (rules.elements ?? [rules]).map { element -> JSONNode in
      var result = element
      if let name = element["metric"]?.string, let meant = metric(meantBy: name), meant != name {
        result.value = (["metric": .string(meant)] + element.without("metric")).value
      } else if let meant = element.string.flatMap(rule(meantBy:)) {
        result.value = .string(meant)
      }
      return result
    }
    return JSONNode(value: .array(corrected), span: rules.span)
  }

  /// Returns the rule that `text` probably means; nil if its metric is not known.
  static func rule(meantBy text: String) -> String? {
    guard !text.contains("{"), let sign = text.firstIndex(where: "<>=".contains) else { return nil }
    return rule(String(text[..<sign]), String(text[sign...]))
  }

  private static func signed(_ limit: String, byDefault sign: String) -> String {
    limit.first.map("<>=".contains) == true ? limit : "\(sign) \(limit)"
  }

  /// Returns the rule in the form of `--expect` for a `name` and a `limit` with an optional sign.
  private static func rule(_ name: String, _ limit: String) -> String? {
    if limit == "true" { return "invariant \(invariant(meantBy: name) ?? name)" }
    var (words, filter) = (name.split(separator: " "), "")
    if let index = words.dropLast().firstIndex(where: { $0 == "in" || $0 == "from" }) {
      filter = "{region=\(words[index + 1])}"
      words.removeSubrange(index...index + 1)
    }
    guard let meant = metric(meantBy: words.joined()), let found = Metric.parse(meant) else {
      return nil
    }
    let entry = found.metric.entry
    let statistic = found.statistic?.rawValue ?? "p99"
    let base = found.statistic == nil ? meant : String(meant.dropLast(statistic.count + 1))
    let figure = entry.kind == .distribution ? "\(base)\(filter) \(statistic)" : base + filter
    return "\(figure) \(signed(limit, byDefault: entry.better == .higher ? ">=" : "<="))"
  }
}
