import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel

/// Listings taken from the table that scenarios are checked by.
extension ListTopic {
  /// The kinds of faults with their own keys.
  static var faultListing: Listing {
    let field = ScenarioSchema.root.fields.first { $0.key == "faults" }
    guard case .list(.object(let fault), _)? = field?.type, let variants = fault.variants else {
      preconditionFailure("the schema declares no kinds of faults")
    }
    return Listing(
      ["kind", "keys", "summary"],
      variants.cases.map { kind in
        [kind.value, kind.fields.map(\.key).joined(separator: " "), kind.summary]
      },
      textRows: variants.cases.map { kind in
        let keys = kind.fields.map(\.key).joined(separator: ", ")
        return [kind.value, kind.summary + (keys.isEmpty ? "" : " Keys: \(keys).")]
      })
  }

  /// The presets with what they stand for, as a group that uses them has it.
  static var presetListing: Listing {
    let groups = ScenarioSchema.root.fields.first { $0.key == "groups" }
    guard case .list(.object(let group), _)? = groups?.type,
      case .choice(let names)? = group.fields.first(where: { $0.key == "preset" })?.type
    else { preconditionFailure("the schema declares no presets") }
    return Listing(
      ["name", "heartbeat", "electionTimeout", "snapshotEvery"],
      names.compactMap { name in
        presetGroup(name).map { group in
          [
            name, group.heartbeat.compactText,
            (group.heartbeat * Int64(group.electionTicks)).compactText,
            "\(group.snapshotEvery)",
          ]
        }
      })
  }

  /// A group that says nothing but its preset.
  private static func presetGroup(_ preset: String) -> GroupPlan? {
    let scenario = """
      {
        "duration": "1s", "regions": ["aws:us-east-1"],
        "groups": [{ "name": "g", "members": { "aws:us-east-1": 1 }, "preset": "\(preset)" }]
      }
      """
    return ScenarioReader.read(bytes: Array(scenario.utf8), name: "preset").plan?.groups.first
  }

  /// The presets of federations, as one of three regions that says nothing else has them.
  static var federationListing: Listing {
    let field = ScenarioSchema.federation.fields.first { $0.key == "preset" }
    guard case .choice(let names)? = field?.type else {
      preconditionFailure("the schema declares no presets of federations")
    }
    return Listing(
      ["name", "strategy", "health", "evictAfter", "calls", "retry", "endpoints"],
      names.compactMap { name in federation(name).map { row(name, $0) } },
      textColumns: [0, 1, 2, 3, 5])
  }

  /// The card of one of them.
  static func card(of preset: FederationPreset) -> Listing? {
    federation(preset.rawValue).map { FederationPresetTable(preset: preset, plan: $0).listing }
  }

  /// A federation that says nothing but its preset.
  private static func federation(_ preset: String) -> FederationPlan? {
    let scenario = """
      {
        "duration": "1s", "regions": ["aws:us-east-1", "aws:eu-west-1", "aws:us-west-2"],
        "groups": [{ "name": "g", "perRegion": 1 }], "federation": { "preset": "\(preset)" }
      }
      """
    return ScenarioReader.read(bytes: Array(scenario.utf8), name: "preset").plan?.federation
  }

  private static func row(_ name: String, _ federation: FederationPlan) -> [String] {
    let (health, controllers) = (federation.health, federation.controllers)
    let retry = controllers.retry
    func time(_ duration: SimDuration) -> String { duration.compactText }
    let hasHub = federation.strategy.hasHub
    return [
      name, federation.strategy.rawValue, health.preset == .none ? "-" : health.preset.rawValue,
      health.evictAfter.map(time) ?? "-",
      hasHub ? controllers.limit.map { "\($0.perSecondText)/s" } ?? "unlimited" : "-",
      hasHub ? "\(time(retry.base)) to \(time(retry.longest))" : "-",
      federation.endpointChoice.rawValue,
    ]
  }
}
