import FedsimClusterImport
import FedsimJSON
import FedsimPlans
import FedsimScenarioFormat
import XCTest

func imported(_ files: [[UInt8]], regions: [RegionAssignment] = [], interval: Int64? = nil) throws
  -> ImportedScenario
{
  var input = ImportInput()
  for file in files { try input.read(file, name: "file") }
  return try ImportedScenario(input, assignments: regions, interval: interval)
}

func imported(_ files: String..., regions: [RegionAssignment] = [], interval: Int64? = nil) throws
  -> ImportedScenario
{
  try imported(files.map { Array($0.utf8) }, regions: regions, interval: interval)
}

/// Returns the scenario's tree, and checks that the scenario is valid.
@discardableResult
func tree(_ text: String) throws -> JSONNode {
  let result = ScenarioReader.read(bytes: Array(text.utf8), name: "s.json")
  let plan = try XCTUnwrap(result.plan, Diagnostic.render(result.diagnostics, of: "s") + text)
  return try JSONParser.parseStrictly(Array(plan.document.utf8))
}

func json(_ node: JSONNode?) -> String? { node?.text(.compact) }

/// Checks values of a valid scenario, which are given as compact JSON by their dotted paths. An
/// element of a list is found by its index or its name.
func assertValues(
  _ scenario: ImportedScenario, _ expected: KeyValuePairs<String, String?>,
  file: StaticString = #filePath, line: UInt = #line
) throws {
  let root = try tree(scenario.text)
  for (path, value) in expected {
    var node: JSONNode? = root
    for key in path.split(separator: ".").map(String.init) {
      let elements = node?.elements ?? []
      let byIndex = Int(key).flatMap { elements.dropFirst($0).first }
      let byName = elements.first { $0["name"]?.string == key }
      node = byIndex ?? node?[key] ?? byName
    }
    XCTAssertEqual(json(node)?.filter { $0 != "\"" }, value, path, file: file, line: line)
  }
}

func assertWarns(
  _ scenario: ImportedScenario, _ parts: String..., file: StaticString = #filePath,
  line: UInt = #line
) {
  for part in parts where !scenario.warnings.contains(where: { $0.contains(part) }) {
    XCTFail("no warning says '\(part)': \(scenario.warnings)", file: file, line: line)
  }
}
