import Results
import Text

/// Expectations as test cases, in the XML that build servers read.
enum JUnitReport {
  private struct Case {
    let name: String
    /// "failure", "error", "skipped", "system-out"; nil for one that was met.
    var element: String?
    var text = ""
  }

  static func text(_ outcomes: [Outcome], _ judgements: [Judgement], interruption: String? = nil)
    -> String
  {
    var suites = zip(outcomes, judgements).map { ($0.name, cases($0, $1)) }
    if let interruption {
      suites.append(
        ("fedsim", [Case(name: "all runs finish", element: "error", text: interruption)]))
    }
    var text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
    // Jenkins' junit-10.xsd allows the attribute `skipped` only on a single suite.
    text += "<testsuites name=\"fedsim\"\(counts(suites.flatMap(\.1)))>\n"
    for (name, cases) in suites {
      let skipped = cases.count { $0.element == "skipped" }
      text += "  <testsuite name=\"\(escaped(name))\"\(counts(cases)) skipped=\"\(skipped)\">\n"
      text += cases.map { self.text($0, in: name) }.joined() + "  </testsuite>\n"
    }
    return text + "</testsuites>\n"
  }

  private static func counts(_ cases: [Case]) -> String {
    let kinds = [("failures", "failure"), ("errors", "error")]
    return " tests=\"\(cases.count)\""
      + kinds.map { name, element in
        " \(name)=\"\(cases.count { $0.element == element })\""
      }.joined()
  }

  private static func text(_ found: Case, in suite: String) -> String {
    let head = "    <testcase classname=\"\(escaped(suite))\" name=\"\(escaped(found.name))\""
    guard let element = found.element else { return head + "/>\n" }
    let body =
      element == "system-out"
      ? "<system-out>\(escaped(found.text))</system-out>"
      : "<\(element) message=\"\(escaped(found.text))\"/>"
    return "\(head)>\n      \(body)\n    </testcase>\n"
  }

  private static func cases(_ outcome: Outcome, _ judgement: Judgement) -> [Case] {
    let table = ExpectTable(outcome: outcome, judgement: judgement, frame: Frame(ReportOptions()))
    let broken = judgement.violations.map {
      "seed \($0.seed), \(decimal($0.violation.time, per: 1_000_000_000)) s: "
        + "\($0.violation.invariant): \($0.violation.text)"
    }
    let safety = Case(
      name: "no safety invariant is violated", element: broken.isEmpty ? nil : "failure",
      text: broken.joined(separator: "; "))
    return [safety]
      + judgement.items.map { item in
        let cells = table.cells(item)
        var found = Case(name: "\(table.subject(item)) \(cells[0])")
        switch item.verdict {
        case .met: break
        case .failed:
          found.element = item.isError ? "failure" : "system-out"
          found.text =
            "\(item.isError ? "" : "warning: ")the actual value is \(cells[1]), and \(cells[2]) "
            + "seeds meet the limit"
          if let worst = item.worstSeed { found.text += "; seed \(worst) is worst" }
        case .undecided:
          (found.element, found.text) = (item.isError ? "error" : "system-out", item.reason)
        case .notJudged: (found.element, found.text) = ("skipped", item.reason)
        }
        return found
      }
  }

  /// Text for an attribute or element; control characters, most of which XML cannot hold, are
  /// replaced.
  private static func escaped(_ text: String) -> String {
    var result = ""
    for scalar in terminalSafe(text).unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }
}
