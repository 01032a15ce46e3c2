import FedsimJSON
import FedsimResults
import FedsimText

/// Holds a JSON tree against the table of keys, and reports everything that does not fit.
struct SchemaChecker {
  var findings: Findings
  /// Whether a key that is missing may be reported; not so when the text was hard to read.
  let demandsKeys: Bool

  mutating func check(_ node: JSONNode, _ object: SchemaObject) {
    guard let members = node.members else {
      return refuse(node, .object(object), subject: "the file")
    }
    let fields = object.fields(of: node)
    for member in members where !findings.isFull && !Self.isPrivate(member.key) {
      guard let field = fields.first(where: { $0.isNamed(member.key) }) else {
        reportUnknown(member, object, fields)
        continue
      }
      check(field.withCurrentName(member.value), field.type, subject: quoted(member.key))
      if member.key != field.key, let current = members.first(where: { $0.key == field.key }) {
        findings.add(
          .conflictingKeys, "\(quoted(member.key)) is the former name of \(quoted(field.key))",
          at: member.keySpan, related: [(current.keySpan, "also set here")],
          help: "keep only \(quoted(field.key))")
      }
    }
    guard demandsKeys, object.impliedBy.flatMap({ node[$0] }) == nil else { return }
    for field in fields
    where field.isRequired && !members.contains(where: { field.isNamed($0.key) }) {
      findings.add(
        .missingKey, "\(object.phrase) needs \(quoted(field.key))", at: node.span.opening,
        help: "\(quoted(field.key)): \(field.summary)")
    }
  }

  /// Keys that belong to their authors or to editors.
  static func isPrivate(_ key: String) -> Bool { key.hasPrefix("x-") || key == "$schema" }

  mutating func reportUnknown(
    _ member: JSONMember, _ object: SchemaObject, _ fields: [SchemaField]
  ) {
    let keys = fields.map(\.key).sorted()
    let namesDelay = ["latency", "delay", "lag", "ping"].contains(member.key.lowercased())
    if namesDelay && keys.contains("rtt") {
      findings.add(
        .bareLatency,
        "\(quoted(member.key)) does not say whether it is a round trip or one way",
        at: member.keySpan,
        help: keys.contains("oneWay")
          ? "use \"rtt\" for a round trip, or \"oneWay\"" : "use \"rtt\" for a round trip")
      return
    }
    let list = "keys: \(keys.joined(separator: ", "))"
    var help = list
    if let advice = object.refusals[member.key] {
      help = "\(advice) (\(list))"
    } else if findings.errorCount < 5 * Findings.errorLimit,
      // The search is slow, and only the first errors are shown.
      let near = nearestName(to: member.key, among: keys + fields.flatMap(\.formerKeys)),
      let field = fields.first(where: { $0.isNamed(near) })
    {
      help = "did you mean \(quoted(field.key))? (\(list))"
    }
    findings.add(
      .unknownKey, "unknown key \(quoted(member.key)) in \(object.phrase)", at: member.keySpan,
      help: help)
  }

  /// Checks `node` as the value called `subject`.
  mutating func check(_ node: JSONNode, _ type: SchemaType, subject: String) {
    if node.isInvalid { return }
    guard let type = type.alternative(for: node) else {
      return refuse(node, type, subject: subject)
    }
    switch type {
    case .text, .name, .reference, .choice:
      checkText(node, type, subject)
    case .boolean:
      if case .bool = node.value { return }
      refuse(node, type, subject: subject)
    case .numeral:
      if case .number = node.value { return }
      refuse(node, type, subject: subject)
    case .integer, .decimal, .duration, .rate, .percentage, .size, .bandwidth:
      if case .failure(let misfit) = type.baseUnits(node) {
        report(misfit, node, type, subject)
      }
    case .list(let element, let counts):
      checkList(node, element, counts, type, subject)
    case .pair(let first, let second):
      guard let elements = node.elements else { return refuse(node, type, subject: subject) }
      guard elements.count == 2 else {
        return reportCount(node, elements.count, "2 values", subject)
      }
      check(elements[0], first, subject: "the first value of \(subject)")
      check(elements[1], second, subject: "the second value of \(subject)")
    case .map(_, let value):
      guard let members = node.members else { return refuse(node, type, subject: subject) }
      for member in members where !Self.isPrivate(member.key) {
        check(member.value, value, subject: quoted(member.key))
      }
    case .object(let object):
      guard node.members != nil else { return refuse(node, type, subject: subject) }
      check(node, object)
    case .either:
      refuse(node, type, subject: subject)
    }
  }

  private mutating func checkList(
    _ node: JSONNode, _ element: SchemaType, _ counts: ClosedRange<Int>, _ type: SchemaType,
    _ subject: String
  ) {
    guard let elements = node.elements else { return refuse(node, type, subject: subject) }
    if !counts.contains(elements.count) {
      let wanted =
        counts.count == 1
        ? counted(counts.lowerBound, "value")
        : "\(counts.lowerBound) to \(counts.upperBound) values"
      reportCount(node, elements.count, wanted, subject)
    }
    for child in elements.prefix(counts.upperBound) {
      check(child, element, subject: "an element of \(subject)")
    }
  }

  private mutating func reportCount(
    _ node: JSONNode, _ count: Int, _ wanted: String, _ subject: String
  ) {
    findings.add(
      .outOfRange, "\(subject) takes \(wanted), not \(count)", at: node.span.opening)
  }

  private mutating func checkText(_ node: JSONNode, _ type: SchemaType, _ subject: String) {
    guard let text = node.string else { return refuse(node, type, subject: subject) }
    switch type {
    case .choice(let names):
      guard !names.contains(text) else { return }
      let near = nearestName(to: text, among: names)
      let list = "allowed values: \(names.joined(separator: ", "))"
      findings.add(
        .unknownChoice, "\(subject) cannot be \(quoted(text))", at: node.span,
        help: near.map { "did you mean \(quoted($0))? (\(list))" } ?? list)
    case .name:
      guard let problem = nameProblem(text) else { return }
      findings.add(.outOfRange, "\(subject) \(problem)", at: node.span)
    default:
      return
    }
  }

  private mutating func refuse(_ node: JSONNode, _ type: SchemaType, subject: String) {
    if node.isInvalid { return }
    var form = (type.form(around: node) ?? type.number(in: node)).map { "write \($0)" } ?? ""
    // YAML reads a version such as 1.30 as a number.
    if case .text = type, case .number(let text) = node.value { form = "write \(quoted(text))" }
    findings.add(
      .wrongType, "\(subject) must be \(type.described), not \(node.kindName)", at: node.caret,
      help: node.value == .null ? "remove the key to use its default" : form)
  }

  private mutating func report(
    _ misfit: SchemaType.Misfit, _ node: JSONNode, _ type: SchemaType, _ subject: String
  ) {
    switch misfit {
    case .wrongType: refuse(node, type, subject: subject)
    case .fraction:
      findings.add(.outOfRange, "\(subject) must be a whole number", at: node.span)
    case .range(let words):
      findings.add(.outOfRange, "\(subject) must be \(words)", at: node.span, label: "out of range")
    case .quantity(let problem, let units, let isNumber):
      findings.add(problem.finding(node, units, isNumber: isNumber))
    }
  }
}

/// Returns what keeps `text` from being a name, as a predicate; nil if it is one.
func nameProblem(_ text: String) -> String? {
  if text.isEmpty { return "is empty" }
  if text.count > 64 { return "has more than 64 characters" }
  let isPlain = text.allSatisfy { character in
    (!character.isWhitespace || character == " ") && character != "/" && character != "\""
      && !character.unicodeScalars.contains(where: \.isTerminalControl)
  }
  if !isPlain { return "must not contain a slash, a quote or a control character" }
  let words = text.split(separator: " ", omittingEmptySubsequences: false)
  return words.contains("") ? "has a leading, trailing or repeated space" : nil
}
