import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// The result of reading one `--expect` rule.
public struct ExpectationResult: Sendable {
  /// nil exactly when a diagnostic is an error.
  public var rule: ExpectRule?
  /// Against a file called "--expect".
  public var diagnostics: [Diagnostic]
}

/// The short form of an expectation: `metric[{label=value,...}] [stat] op value`, or
/// `invariant name`.
public enum ExpectationText {
  /// Signs with what they compare; nil for "exactly".
  private static let operators: [(sign: String, comparison: ExpectRule.Comparison?)] = [
    ("<=", .atMost), ("=<", .atMost), ("≤", .atMost), (">=", .atLeast), ("=>", .atLeast),
    ("≥", .atLeast), ("<", .below), (">", .above), ("==", nil), ("=", nil),
  ]
  private static let example = "client.write.latency p99 < 250ms"
  private static let figureExample: String = "client.write.latency p99"

  /// Reads `client.write.latency{region=eu-west-1} p99 < 250ms`; the statistic may be tied to the
  /// name (`write.p99 < 250ms`) and is `value` where a run gives one number. With a plan, names of
  /// labels and whether the scenario produces the metric are checked too. `= 0` is understood, as
  /// nothing that is measured is less, and `= 100%` of a share.
  public static func read(_ text: String, for plan: Plan?) -> ExpectationResult {
    var findings = Findings()
    let node = tree(text, &findings)
    return decode(node, of: text, findings, for: plan, needsLimit: true)
  }

  /// Reads a figure, which is an expectation without its operator and limit, such as
  /// `client.write.latency{region=eu-west-1} p99`. The limit of the returned rule means nothing.
  package static func readFigure(_ text: String, for plan: Plan) -> ExpectationResult {
    var findings = Findings()
    var node: JSONNode?
    if let (position, _) = sign(in: text) {
      findings.add(
        .badExpectation, "a figure has no limit", at: span(position..<text.endIndex, text),
        help: "for example: \(figureExample)")
    } else {
      node = tree(of: text[...], in: text, limit: nil, &findings)
    }
    return decode(node, of: text, findings, for: plan, needsLimit: false)
  }

  /// Returns the element of a file's `expect` that means the same as `text`; nil if it is invalid.
  package static func element(for text: String) -> JSONNode? {
    var findings = Findings()
    return tree(text, &findings)
  }

  /// Returns the object for an element of a file's `expect` that is a string, or else the element.
  static func expand(_ element: JSONNode, _ findings: inout Findings) -> JSONNode {
    guard let text = element.string else { return element }
    var own = Findings()
    let object = tree(text, &own)
    for var finding in own.all {
      (finding.span, finding.related) = (element.span, [])
      findings.add(finding)
    }
    return object?.located(at: element.span) ?? JSONNode(value: .invalid, span: element.span)
  }

  private static func decode(
    _ node: JSONNode?, of text: String, _ findings: Findings, for plan: Plan?, needsLimit: Bool
  ) -> ExpectationResult {
    let source = SourceText(name: "--expect", bytes: Array(text.utf8))
    let context = plan.map(ExpectContext.init)
    var decoder = ExpectationDecoder(findings: findings, context: context, needsLimit: needsLimit)
    let rule = node.flatMap {
      decoder.rules(ObjectView($0, ScenarioSchema.expectation), line: 0, column: 0).first
    }
    return ExpectationResult(
      rule: decoder.findings.errorCount == 0 ? rule : nil,
      diagnostics: decoder.findings.diagnostics(in: [.expectation: source]))
  }

  /// The same object that a file would hold.
  private static func tree(_ text: String, _ findings: inout Findings) -> JSONNode? {
    let whole = SourceSpan(0..<text.utf8.count, in: .expectation)
    let words = text.split(separator: " ")
    if words.count == 2 && words[0] == "invariant" {
      let named = member("invariant", node(words[1], in: text))
      return JSONNode(value: .object([named]), span: whole)
    }
    guard let (position, sign) = sign(in: text) else {
      findings.add(
        .badExpectation, "an expectation needs one of <, <=, > and >=", at: whole,
        help: ExpectationGuess.invariant(meantBy: text).map { "write \"invariant \($0)\"" }
          ?? "for example: \(example)")
      return nil
    }
    let value = text[text.index(position, offsetBy: sign.sign.count)...]
    guard let limit = word(value, in: text) else {
      findings.add(
        .badExpectation, "the expectation has no limit", at: whole.closing,
        help: "for example: \(example)")
      return nil
    }
    let subject = text[..<position]
    guard let comparison = sign.comparison ?? bound(limit.string ?? "", of: subject) else {
      let value = limit.string ?? ""
      findings.add(
        .badExpectation,
        "\(quoted("= " + value)) is not supported; use two expectations, >= \(value) and <= "
          + "\(value)",
        at: limit.span, help: "for example: \(example)")
      return nil
    }
    let limitMember = member(comparison.rawValue, limit, number: true)
    return tree(of: subject, in: text, limit: limitMember, &findings)
  }

  /// Returns the object for `figure`, which is the part of `text` before the operator.
  private static func tree(
    of figure: Substring, in text: String, limit: JSONMember?, _ findings: inout Findings
  ) -> JSONNode? {
    let whole = SourceSpan(0..<text.utf8.count, in: .expectation)
    var subject = figure
    var members = limit.map { [$0] } ?? []
    if let brace = subject.firstIndex(of: "{") {
      guard let close = subject[brace...].firstIndex(of: "}") else {
        findings.add(
          .badExpectation, "'{' is not closed", at: span(brace..<text.index(after: brace), text))
        return nil
      }
      let inside = text[text.index(after: brace)..<close]
      guard let labels = labels(inside, in: text, &findings) else { return nil }
      members.append(
        JSONMember(key: "where", keySpan: labels.span, value: labels))
      if let stat = word(text[text.index(after: close)..<figure.endIndex], in: text) {
        members.append(member("stat", stat))
      }
      subject = text[..<brace]
    }
    let parts = subject.split(separator: " ")
    guard let name = parts.first, parts.count <= 2,
      parts.count == 1 || Statistic(rawValue: String(name)) == nil
    else {
      let form =
        limit == nil
        ? "a figure must have the form METRIC [STATISTIC]"
        : "an expectation must have the form METRIC [STATISTIC] OPERATOR LIMIT"
      let meant = ExpectationGuess.rule(meantBy: text).map { "write \(quoted($0))" }
      let help = meant ?? "for example: \(limit == nil ? figureExample : example)"
      findings.add(.badExpectation, form, at: whole, help: help)
      return nil
    }
    members.append(member("metric", node(name, in: text)))
    if parts.count == 2 { members.append(member("stat", node(parts[1], in: text))) }
    let object = JSONNode(value: .object(members), span: whole)
    var checker = SchemaChecker(findings: findings, demandsKeys: false)
    checker.check(object, ScenarioSchema.expectation)
    findings = checker.findings
    return object
  }

  /// The sign of a rule, which stands after its labels.
  private static func sign(
    in text: String
  ) -> (String.Index, (sign: String, comparison: ExpectRule.Comparison?))? {
    let end = text.firstIndex(of: "}")
    // Inside of braces "=" stands between a label and its value.
    let signs = end == nil && text.contains("{") ? "<>≤≥" : "<>=≤≥"
    guard let position = text[(end ?? text.startIndex)...].firstIndex(where: signs.contains) else {
      return nil
    }
    let found = operators.first { text[position...].hasPrefix($0.sign) }
    return found.map { (position, $0) }
  }

  /// Returns what "exactly `value`" comes to when that is the least or the most there can be.
  private static func bound(_ value: String, of subject: Substring) -> ExpectRule.Comparison? {
    let number = value.prefix { $0.isNumber || $0 == "." }
    if number.contains("0"), number.allSatisfy({ "0.".contains($0) }) { return .atMost }
    let name = subject.prefix { $0 != " " && $0 != "{" }
    let isShare = Metric.parse(String(name))?.metric.entry.unit == .ratio
    return isShare && ["100%", "1"].contains(value) ? .atLeast : nil
  }

  private static func labels(
    _ inside: Substring, in text: String, _ findings: inout Findings
  ) -> JSONNode? {
    var members: [JSONMember] = []
    for pair in inside.split(separator: ",") {
      guard let equals = pair.firstIndex(of: "="),
        let key = word(pair[..<equals], in: text),
        let value = word(pair[pair.index(after: equals)...], in: text)
      else {
        findings.add(
          .badExpectation, "a label must have the form label=value",
          at: span(pair.startIndex..<pair.endIndex, text))
        return nil
      }
      members.append(JSONMember(key: key.string ?? "", keySpan: key.span, value: value))
    }
    let range = inside.startIndex..<inside.endIndex
    return JSONNode(value: .object(members), span: span(range, text))
  }

  /// `part` without blanks about it, or nil when nothing is left.
  private static func word(_ part: Substring, in text: String) -> JSONNode? {
    var part = part.drop { $0.isWhitespace }
    while part.last?.isWhitespace == true { part.removeLast() }
    return part.isEmpty ? nil : node(part, in: text)
  }

  private static func node(_ part: Substring, in text: String) -> JSONNode {
    JSONNode(value: .string(String(part)), span: span(part.startIndex..<part.endIndex, text))
  }

  private static func member(_ key: String, _ value: JSONNode, number: Bool = false) -> JSONMember {
    var value = value
    if number, let text = value.string, case .success = JSONNumber.parse(text) {
      value.value = .number(text)
    }
    return JSONMember(key: key, keySpan: value.span, value: value)
  }

  private static func span(_ range: Range<String.Index>, _ text: String) -> SourceSpan {
    let start = text.utf8.distance(from: text.startIndex, to: range.lowerBound)
    let end = text.utf8.distance(from: text.startIndex, to: range.upperBound)
    return SourceSpan(start..<end, in: .expectation)
  }
}
