import FedsimFederation
import FedsimPlans
import FedsimScenarioFormat
import FedsimSimKernel

// The rows of Consul and Nomad for their elections and their forwarded lookups.
extension FederationPresetTable {
  var lookupRows: [(FederationConstant, String?)] {
    let election = (FederationConstant.electionTimeout, preset.electionTimeout.map(timeText))
    guard plan.system.forwardsLookups else { return [election] }
    let rules = plan.system.lookupRouting
    let choice =
      rules.remoteServers == .random
      ? "drawn for each lookup" : "rebalanced after \(rangeText(LookupRouting.rebalanceInterval))"
    return [
      election, (.leaderHold, timeText(rules.holdTimeout)), (.remoteServer, choice),
      (.dialTimeout, timeText(LookupRouting.dialTimeout)),
      (.followerLag, rangeText(LookupRouting.followerLag)),
    ]
  }
}

extension FederationPreset {
  private static let yamux: String = "hashicorp/yamux mux.go"
  private static let raft: String = "hashicorp/raft config.go"

  static let consulLookupSources: SourceFileBySetting = [
    .electionTimeout: "agent/consul/config.go", .leaderHold: "agent/config/default.go",
    .remoteServer: "agent/router/manager.go", .dialTimeout: "agent/pool/pool.go",
    .followerLag: raft, .keepalive: yamux, .streamDeadAfter: yamux,
  ]

  static let nomadLookupSources: SourceFileBySetting = [
    .electionTimeout: raft, .leaderHold: "nomad/config.go", .remoteServer: "nomad/rpc.go",
    .dialTimeout: "helper/pool/pool.go", .followerLag: raft, .keepalive: yamux,
    .streamDeadAfter: yamux,
  ]
}
