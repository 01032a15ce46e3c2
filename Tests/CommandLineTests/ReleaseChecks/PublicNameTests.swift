import FedsimJSON
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// Pins the public declarations of the three libraries, including those that they re-export.
final class PublicNameTests: XCTestCase {
  private static let snapshot: String = "Tests/CommandLineTests/testdata/public-names.txt"
  private static let libraries: [String] = [
    "ConsensusTesting", "ClusterTesting", "ScenarioTesting",
  ]

  /// `.ci/update` only adds lines. Remove one by hand if it was never released, or if every use of
  /// it still compiles, as after adding a parameter with a default.
  func testNoPublicDeclarationIsRemovedOrChanged() throws {
    try requireLinux(for: "the toolchain that wrote the snapshot")
    let extractor = try ExternalTool("swift-symbolgraph-extract")
    var current: Set<String> = []
    var modules = Self.libraries
    var visited: Set<String> = []
    while let module = modules.popLast() {
      guard visited.insert(module).inserted else { continue }
      let exported = try reexportedModules(of: module)
      modules += exported
      current.formUnion(exported.map { "\(module) exports \($0)" })
      for graph in try symbolGraphs(of: module, extractor) {
        current.formUnion(SymbolGraph(graph).declarations.map { "\(module) \($0)" })
      }
    }
    let pinned = Set(try Repository.text(of: Self.snapshot).split(separator: "\n").map(String.init))
    XCTAssertEqual(
      pinned.subtracting(current).sorted(), [], "Users' code may depend on these declarations.")
    if Pinned.isUpdating {
      let lines = pinned.union(current).sorted()
      try Pinned.write(lines.joined(separator: "\n") + "\n", to: Self.snapshot)
    } else {
      XCTAssertEqual(
        current.subtracting(pinned).sorted(), [],
        "Declare these as `package`, or publish them with .ci/update.")
    }
  }

  private func reexportedModules(of module: String) throws -> [String] {
    let folder = "/\(module.trimmingPrefix("Fedsim"))/"
    let files = Repository.files(below: "Sources", withExtension: "swift")
    return try files.filter { $0.contains(folder) }.flatMap { path in
      let imports = try Repository.text(of: path).prefix(1_000)
      return imports.matches(of: /@_exported import (\w+)/).map { String($0.output.1) }
    }
  }

  /// Returns the graph of `module` in the debug build, and one for each module that it extends.
  private func symbolGraphs(of module: String, _ extractor: ExternalTool) throws -> [JSONNode] {
    let build = URL(filePath: try Programs.debug().folder).resolvingSymlinksInPath()
    let triple = build.deletingLastPathComponent().lastPathComponent
    var graphs: [JSONNode] = []
    try withFolder { folder in
      let result = try extractor.run([
        "-module-name", module, "-target", triple, "-I", "\(build.path)/Modules",
        "-module-cache-path", "\(build.path)/ModuleCache", "-skip-synthesized-members",
        "-output-dir", folder,
      ])
      XCTAssertEqual(result.status, 0, result.output)
      graphs = try FileManager.default.contentsOfDirectory(atPath: folder).map {
        try JSONParser.parseStrictly(Array(read("\(folder)/\($0)").utf8))
      }
    }
    return graphs
  }
}
