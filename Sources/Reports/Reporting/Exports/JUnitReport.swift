import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimText

/// Exports expectations and `--fail-on` rules as test cases in JUnit XML, which CI servers read.
enum JUnitReport {
  private struct TestCase {
    let name: String
    /// The name of the child element: "failure", "error", "skipped" or "system-out"; nil if the
    /// test passed.
    var element: String?
    var text = ""
  }

  static func text(
    _ outcomes: [Outcome], _ judgements: [Judgement], baselineChecks: [BaselineCheck],
    interruption: String?
  ) -> String {
    var suites = zip(outcomes, judgements).map { ($0.name, testCases($1, of: $0)) }
    if !baselineChecks.isEmpty { suites.append(("fail-on", baselineChecks.map(testCase(for:)))) }
    if let interruption {
      suites.append(
        ("fedsim", [TestCase(name: "all runs finish", element: "error", text: interruption)]))
    }
    var text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
    // Jenkins' junit-10.xsd allows the attribute `skipped` only on a single suite.
    text += "<testsuites name=\"fedsim\"\(countAttributes(suites.flatMap(\.1)))>\n"
    for (name, cases) in suites {
      let skipped = cases.count { $0.element == "skipped" }
      text +=
        "  <testsuite name=\"\(escaped(name))\"\(countAttributes(cases)) skipped=\"\(skipped)\">\n"
      text += cases.map { testCaseXML($0, suite: name) }.joined() + "  </testsuite>\n"
    }
    return text + "</testsuites>\n"
  }

  private static func countAttributes(_ cases: [TestCase]) -> String {
    let failures = cases.count { $0.element == "failure" }
    let errors = cases.count { $0.element == "error" }
    return " tests=\"\(cases.count)\" failures=\"\(failures)\" errors=\"\(errors)\""
  }

  private static func testCaseXML(_ testCase: TestCase, suite: String) -> String {
    let head = "    <testcase classname=\"\(escaped(suite))\" name=\"\(escaped(testCase.name))\""
    guard let element = testCase.element else { return head + "/>\n" }
    let body =
      element == "system-out"
      ? "<system-out>\(escaped(testCase.text))</system-out>"
      : "<\(element) message=\"\(escaped(testCase.text))\"/>"
    return "\(head)>\n      \(body)\n    </testcase>\n"
  }

  private static func testCase(for check: BaselineCheck) -> TestCase {
    guard let passes = check.passes else {
      return TestCase(name: check.name, element: "error", text: check.detail)
    }
    guard passes else { return TestCase(name: check.name, element: "failure", text: check.detail) }
    let element = check.hasWarning ? "system-out" : nil
    return TestCase(name: check.name, element: element, text: "warning: " + check.detail)
  }

  /// Returns one test case for the safety invariants, and one for each expectation.
  private static func testCases(_ judgement: Judgement, of outcome: Outcome) -> [TestCase] {
    let violations = judgement.violations.map {
      "seed \($0.seed), \(decimal($0.violation.time, per: 1_000_000_000)) s: "
        + "\($0.violation.invariant): \($0.violation.text)"
    }
    let safety = TestCase(
      name: "no safety invariant is violated", element: violations.isEmpty ? nil : "failure",
      text: violations.joined(separator: "; "))
    return [safety]
      + judgement.items.map { item in
        let (limit, actual, seeds) = item.figureTexts(.auto)
        let link = item.rule.answer == nil ? " " : " returns "
        var testCase = TestCase(name: item.rule.subjectText + link + limit)
        let hidden = item.hiddenText(in: outcome)
        switch item.verdict {
        case .met:
          guard let hidden else { break }
          (testCase.element, testCase.text) = ("system-out", "warning: met, but \(hidden)")
        case .failed:
          testCase.element = item.isError ? "failure" : "system-out"
          let figure = (outcome.hasStrictLimits ? hidden : nil) ?? "the actual value is \(actual)"
          testCase.text =
            "\(item.isError ? "" : "warning: ")\(figure), and \(seeds) seeds meet the limit"
          if let worst = item.worstSeed { testCase.text += "; seed \(worst) is worst" }
        case .undecided:
          (testCase.element, testCase.text) = (item.isError ? "error" : "system-out", item.reason)
        case .notJudged: (testCase.element, testCase.text) = ("skipped", item.reason)
        }
        return testCase
      }
  }

  /// Returns `text` escaped for XML. Control characters, which XML cannot hold, are replaced.
  private static func escaped(_ text: String) -> String { Markup.escaped(terminalSafe(text)) }
}
