internal import FedsimJSON
internal import FedsimPlans
internal import FedsimResults
internal import FedsimScenarioFormat
internal import FedsimSimKernel

/// The text of a scenario and the options with which a test has asked for it.
struct ScenarioInput: Sendable {
  /// The expectation that drops those of the text.
  private static let noExpectations: String = "none"

  let bytes: [UInt8]
  /// The file name in diagnostics.
  let name: String
  /// The file at whose folder the scenario's relative paths begin.
  let path: String
  let set: [String]
  var expect: [String]

  /// Returns the plan with all expectations, or the diagnostics as an error.
  func read() -> (plan: Result<Indirect<Plan>, ScenarioError>, warnings: [Diagnostic]) {
    let read = readText()
    guard var plan = read.plan else {
      var error = ScenarioError(read.diagnostics, of: name, omitted: read.omittedErrors)
      error.replay = Replay(input: self, seeds: nil)
      return (.failure(error), [])
    }
    var warnings = read.diagnostics
    if expect.contains(Self.noExpectations) { plan.rules = [] }
    do throws(ScenarioError) {
      for text in expect where text != Self.noExpectations {
        plan.rules.append(try Self.rule(text, for: plan, warnings: &warnings))
      }
    } catch {
      return (.failure(error), [])
    }
    return (.success(Indirect(wrappedValue: plan)), warnings)
  }

  /// Reads one expectation as `--expect` does, which refuses one that can have no effect.
  static func rule(_ text: String, for plan: Plan, warnings: inout [Diagnostic])
    throws(ScenarioError) -> ExpectRule
  {
    let mistakes = ExpectationText.read(text, for: nil).diagnostics
    guard mistakes.isEmpty else { throw ScenarioError(mistakes) }
    let read = ExpectationText.read(text, for: plan)
    guard let rule = read.rule else { throw ScenarioError(read.diagnostics) }
    warnings += read.diagnostics
    return rule
  }

  /// Returns a YAML file that has all options and `seed` written into it; nil if the scenario is
  /// invalid.
  func standaloneFile(seed: UInt64) -> String? {
    guard let document = readText().plan?.document,
      let root = try? JSONParser.parseStrictly(Array(document.utf8)), var members = root.members
    else { return nil }
    func set(_ key: String, to value: JSONValue?) {
      members.removeAll { $0.key == key }
      guard let value else { return }
      members.append(JSONMember(key: key, value: JSONNode(value: value)))
    }
    if let matrix = root["matrix"]?.string {
      set("matrix", to: .string(Outside.path(matrix, besides: path)))
    }
    set("seed", to: .number("\(seed)"))
    let own = expect.contains(Self.noExpectations) ? [] : root["expect"]?.elements ?? []
    let rules = own + expect.compactMap(ExpectationText.element).map(Self.withMetricFirst)
    set("expect", to: rules.isEmpty ? nil : .array(rules))
    let json = JSONNode(value: .object(members)).text(.document)
    return ScenarioSyntax.yaml.text(ofJSON: json + "\n")
  }

  /// Returns an expectation with its keys in the order in which people write them.
  private static func withMetricFirst(_ rule: JSONNode) -> JSONNode {
    let (members, first) = (rule.members ?? [], ["metric", "stat", "where"])
    let leading = first.flatMap { key in members.filter { $0.key == key } }
    return JSONNode(value: .object(leading + members.filter { !first.contains($0.key) }))
  }

  private func readText() -> ReadResult {
    ScenarioReader.read(bytes: bytes, name: name, overrides: set) {
      Outside.bytes(of: Outside.path($0, besides: path))
    }
  }
}
