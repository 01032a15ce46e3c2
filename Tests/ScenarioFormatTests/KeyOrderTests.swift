import FedsimJSON
import FedsimPlans
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimScenarioFormat

/// Formatters sort keys, and people do not: a plan must not know.
final class KeyOrderTests: XCTestCase {
  /// `node` with the keys of all its objects in another order.
  private func shuffled(_ node: JSONNode, _ draws: inout Draws) -> JSONNode {
    var node = node
    if let elements = node.elements {
      node.value = .array(elements.map { shuffled($0, &draws) })
    } else if let members = node.members {
      var rest = members.map { member in
        var member = member
        member.value = shuffled(member.value, &draws)
        return member
      }
      var order: [JSONMember] = []
      while !rest.isEmpty { order.append(rest.remove(at: draws.int(in: 0...rest.count - 1))) }
      node.value = .object(order)
    }
    return node
  }

  private func digestText(_ text: String, _ name: String) throws -> String {
    let result = read(text, name: name)
    return try XCTUnwrap(result.plan, Diagnostic.render(result.diagnostics, of: name)).digestText
  }

  func testTheOrderOfKeysChangesNoPlan() throws {
    try LongRun.require()
    let files = try Repository.files(below: "scenarios", withExtension: "json").map {
      (name: $0, text: try Repository.text(of: $0))
    }
    let own = [
      (
        "own",
        scenario([
          "regions": """
          ["east", "west", { "name": "lab", "near": "west", "rtt": "1ms" },
           { "name": "sea", "rtt": { "east": "5ms", "west": "6ms", "lab": "7ms" } }]
          """,
          "groups": """
          [{ "name": "etcd", "members": { "west": 1, "lab": 2, "east": 2 },
             "learners": { "sea": 1, "east": 1 },
             "disk": { "default": "1ms", "west": "2ms", "east": "3ms" } },
           { "name": "local", "perRegion": 3 }]
          """,
          "federation": """
          { "strategy": "hubPull", "health": "karmadaPull", "hub": "etcd",
            "clocksAhead": { "west": "2s", "sea": "1s", "lab": "3s" },
            "placement": { "weights": { "sea": 2, "lab": 1 }, "room": { "lab": 9, "sea": 9 } },
            "services": [{ "name": "db", "endpoints": { "sea": 1, "lab": 2 },
              "ports": { "sea": 81, "lab": 82 }, "exportedAt": { "sea": "2s", "lab": "1s" } }] }
          """,
          "expect": """
          [{ "metric": "wanBytes", "where": { "to": "lab", "from": "west" }, "below": 9 }]
          """,
        ])
      )
    ]
    let templates = Templates.all.map { (name: $0.name, text: $0.text(in: .json)) }
    for (name, text) in LongRun.sample(files + templates, every: 8) + own {
      var findings = Findings()
      let root = try XCTUnwrap(JSONParser.parse(Array(text.utf8), findings: &findings).root, name)
      let expected = try digestText(text, name)
      forEverySeed(count: 1) { draws in
        let other = shuffled(root, &draws).text(.document)
        XCTAssertEqual(try? digestText(other, name), expected, name)
      }
    }
  }
}
