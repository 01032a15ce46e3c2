import FedsimJSON
import FedsimText

/// Rewrites the wrong guesses in an invalid scenario, and reports each with the text to write
/// instead. Reading the rewritten scenario then finds the errors that those guesses have hidden.
struct ScenarioRepair {
  private(set) var findings: Findings
  private let scenario: JSONNode
  private let values: ValueGuess

  init(_ scenario: JSONNode, findings: Findings) {
    (self.scenario, self.findings) = (scenario, findings)
    values = ValueGuess(scenario)
  }

  /// Returns the rewritten scenario; nil if no mistake has a likely meaning.
  mutating func repairedScenario() -> JSONNode? {
    let known = findings.errorCount
    let result = repaired(scenario, as: ScenarioSchema.root, isQuoted: false)
    return findings.errorCount > known ? result : nil
  }

  /// `isQuoted` says that `node` is part of an outer correction, whose help shows all of it.
  private mutating func repaired(_ node: JSONNode, as object: SchemaObject, isQuoted: Bool)
    -> JSONNode
  {
    var guess = KeyGuess(node, as: object, in: scenario, values)
    var reports: [(finding: UnlocatedDiagnostic, correction: KeyGuess.Correction)] = []
    for key in guess.keysInOrderOfRepair {
      guard let member = guess.member(key), member.keySpan.origin == .file,
        member.value.span.origin == .file
      else { continue }
      if let correction = guess.correction(of: member) {
        reports.append((finding(for: member, guess), correction))
        guess.apply(correction, at: member)
        for key in correction.keys { repairValue(of: key, in: &guess, isQuoted: true) }
      } else {
        repairValue(of: key, in: &guess, isQuoted: isQuoted)
      }
    }
    for (key, value) in guess.missingMembers {
      guess.set(key, to: value.located(at: node.span.opening))
      guard !isQuoted else { continue }
      findings.add(
        .missingKey, "\(object.phrase) needs \(quoted(key))", at: node.span.opening,
        help: "add, for example, \(findings.syntax.line(key, value))")
    }
    for case (var finding, let correction) in reports where !isQuoted {
      if finding.code == .bareLatency { finding.note = finding.help }
      finding.help = help(for: correction, guess)
      findings.add(finding)
    }
    return guess.node
  }

  private mutating func repairValue(of key: String, in guess: inout KeyGuess, isQuoted: Bool) {
    guard var value = guess.node[key], let field = guess.field(key) else { return }
    if isQuoted { value = values.withUnit(value, for: field, writtenAs: key) }
    guess.set(key, to: repaired(value, as: field.type, isQuoted: isQuoted))
  }

  private mutating func repaired(_ node: JSONNode, as type: SchemaType, isQuoted: Bool) -> JSONNode
  {
    switch (type.alternative(for: node), node.value) {
    case (.object(let object)?, .object): return repaired(node, as: object, isQuoted: isQuoted)
    case (.list(let element, let counts)?, .array(let all)) where all.count <= counts.upperBound:
      let elements = all.map { repaired($0, as: element, isQuoted: isQuoted) }
      return JSONNode(value: .array(elements), span: node.span)
    default: return node
    }
  }

  /// Returns the error that `member` gets without a correction.
  private func finding(for member: JSONMember, _ guess: KeyGuess) -> UnlocatedDiagnostic {
    var checker = SchemaChecker(findings: Findings(), demandsKeys: false)
    if let field = guess.field(member.key) {
      checker.check(member.value, field.type, subject: quoted(member.key))
    } else {
      checker.reportUnknown(member, guess.object, guess.fields)
    }
    // These mistakes fit the schema, so only `PlanBuilder` would find them.
    let (code, message): (DiagnosticCode, String) =
      member.key == "mix"
      ? (.unknownChoice, "\"mix\" names an unknown operation")
      : (.conflictingKeys, "\(guess.object.phrase) cannot use \(quoted(member.key)) in this way")
    return checker.findings.all.first
      ?? UnlocatedDiagnostic(code: code, message: message, span: member.keySpan)
  }

  private func help(for correction: KeyGuess.Correction, _ guess: KeyGuess) -> String {
    // A whole object can be pasted in either style of YAML, which several of its keys cannot.
    if correction.keys.count > 1, guess.object.name != ScenarioSchema.root.name {
      return "write \(findings.syntax.line(guess.node))"
    }
    let lines = correction.keys.map { findings.syntax.line($0, guess.node[$0] ?? .null) }
    let replaced = correction.replaced.map(quoted)
    return (replaced.count > 1 ? "in place of \(replaced.listed), " : "") + "write \(lines.listed)"
  }
}

extension JSONNode {
  /// Returns this node with `span` as the position of every part that has none in the scenario.
  func located(at span: SourceSpan) -> JSONNode {
    func position(_ own: SourceSpan) -> SourceSpan {
      own.end == 0 || own.origin == .expectation ? span : own
    }
    var result = JSONNode(value: value, span: position(self.span))
    if let elements { result.value = .array(elements.map { $0.located(at: span) }) }
    if let members {
      result.value = .object(
        members.map {
          JSONMember(key: $0.key, keySpan: position($0.keySpan), value: $0.value.located(at: span))
        })
    }
    return result
  }
}
