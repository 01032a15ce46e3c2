import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

extension Plan {
  /// A scenario in which nothing happens for a second.
  static func idle(_ name: String = "idle", rules: [ExpectRule] = []) -> Plan {
    Plan(
      name: name, title: "Nothing", question: "", duration: .seconds(1), warmup: .zero, seed: 1,
      regions: [], links: [], groups: [], loads: [], federation: nil, faults: [], rules: rules,
      warnings: [], document: "{}")
  }
}
