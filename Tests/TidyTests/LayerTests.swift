import FedsimTestSupport
import Foundation
import XCTest

/// The table of layers in `Sources/README.md` is complete, and the targets obey it.
final class LayerTests: XCTestCase {
  /// Returns, for each layer of the table, the layers that it may use directly or through others.
  private func usableLayers() throws -> [String: Set<String>] {
    let sections = try Repository.text(of: "Sources/README.md").components(separatedBy: "\n## ")
    let table = try XCTUnwrap(sections.first { $0.hasPrefix("Layers") })
    var usable: [String: Set<String>] = [:]
    for row in table.matches(of: /\n\| `(\w+)` \|[^|]+\|([^|]*)\|/) {
      let layer = String(row.output.1)
      var reached: Set<String> = [layer]
      for base in row.output.2.matches(of: /\w+/) {
        let below = usable[String(base.output)]
        reached.formUnion(try XCTUnwrap(below, "\(layer) must be listed after \(base.output)"))
      }
      usable[layer] = reached
    }
    return usable
  }

  func testEveryTargetUsesOnlyTheLayersOnWhichItsOwnBuilds() throws {
    let usable = try usableLayers()
    var layers: [String: String] = [:]
    for file in try SwiftFile.all() where file.root == "Sources" {
      layers[file.target] = String(file.path.split(separator: "/")[1])
    }
    XCTAssertEqual(Set(usable.keys), Set(layers.values))
    for (name, target) in try Manifest.targets() {
      guard let layer = layers[name] else { continue }
      for dependency in target.dependencies {
        let other = try XCTUnwrap(layers[dependency])
        XCTAssertEqual(
          usable[layer]?.contains(other), true,
          "\(name) needs \(dependency), but \(layer) does not build on \(other)")
      }
    }
  }
}
