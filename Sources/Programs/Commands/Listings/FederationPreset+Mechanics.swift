import FedsimScenarioFormat

// The paragraphs of the cards that explain how each preset is simulated.
extension FederationPreset {
  /// The paragraphs by their topic; empty for a preset whose constants say everything.
  var mechanics: KeyValuePairs<String, String> {
    switch self {
    case .karmadaPush, .karmadaPull: Self.karmadaMechanics
    case .ocm: Self.ocmMechanics
    case .argocd: Self.argoCDMechanics
    case .fleet: Self.fleetMechanics
    case .makeMirror: Self.mirrorMechanics
    case .consulWAN, .nomad: Self.lookupMechanics
    default: [:]
    }
  }

  private static let karmadaMechanics: KeyValuePairs<String, String> = [
    "the hub's limit":
      "Each waiting worker gets an equal share of controllers.writes, so the status writes "
      + "for earlier objects slow down the delivery of later ones. In push mode, a new "
      + "ConfigMap for three members costs 23 calls, so the default limit allows about 1.6 a "
      + "second. One goroutine sends the Events under the same limit, and drops them when "
      + "1,000 are waiting. An exported EndpointSlice is written four times in sequence.",
    "a new copy":
      "The hub, or in pull mode the agent, first writes a condition to the Work. A new "
      + "object then needs 1.5 round trips in pull mode, and a change 0.5. The status of a "
      + "Deployment that a load writes changes as if its pods were ready at once.",
    "an unreachable hub":
      "In push mode, TCP repeats a lost health probe, so a cut of 60 s marks no member. In "
      + "pull mode, the agent exits and restarts.",
  ]

  private static let ocmMechanics: KeyValuePairs<String, String> = [
    "a new copy":
      "One worker of the agent first adds a finalizer, so a member gets at most one new "
      + "object per round trip. The agent keeps running without its hub.",
    "status":
      "The agent polls only for the state of pods (controllers.reportEvery), and reports an "
      + "applied or deleted object at once.",
  ]

  private static let argoCDMechanics: KeyValuePairs<String, String> = [
    "syncs":
      "A sync makes eight calls to the hub, so the default limit allows about six syncs per "
      + "second. One that has failed six times is dropped until the object changes again, so "
      + "runs do not check convergence or the order of versions.",
    "benchmark":
      "CNOE's benchmark (cnoe.io/blog/argo-cd-application-scalability) took about 1.5 times "
      + "as long as this preset at 50 to 150 calls per second. It became no faster above that "
      + "rate, whereas the preset does, because it has no processor time.",
  ]

  private static let fleetMechanics: KeyValuePairs<String, String> = [
    "a copy":
      "The agent first reads the Content from the hub, also for a change, and so deploys at "
      + "most five objects per second. It keeps running without its hub."
  ]

  private static let mirrorMechanics: KeyValuePairs<String, String> = [
    "mirrorBeside: destination":
      "This is the default. The watch crosses the network, and the writes are local. The "
      + "mirror resumes after a cut and loses nothing, unless its connection was dropped "
      + "after 16 s of silence and the source has been compacted.",
    "mirrorBeside: source":
      "Each write crosses the network, so the mirror copies one revision per round trip. It "
      + "exits when a write has had no response for 6 s.",
    "exits":
      "It also exits when the destination fails a write (federation.agentExits). With "
      + "restartAfter, it starts again and copies every key, but keys that were deleted in "
      + "the meantime stay (federation.changes.lost).",
  ]

  private static let lookupMechanics: KeyValuePairs<String, String> = [
    "routing of lookups":
      "The loads of a region share one client agent, which sends each lookup to one local "
      + "server. With endpointCluster, that server forwards it to the named cluster. "
      + "Otherwise it is a failover query, which searches the local cluster and then those "
      + "that list the service, nearest first. A load with member or members asks its server "
      + "without an agent.",
    "consistency":
      "With default, which resolve uses, the leader answers, and a server that knows none "
      + "holds the lookup and then fails it. With stale, which call uses, any server answers, "
      + "as with Consul's DNS. With consistent, the leader first reaches a majority. A "
      + "failover query needs a local leader unless it is stale, and a direct lookup in "
      + "another cluster never does.",
    "elections":
      "With this electionTimeout, etcd's Raft takes about as long to replace a leader as "
      + "the real one. For another raft_multiplier, set it to 2.2 s times that value. "
      + "Scenarios with kubernetes keep etcd's.",
    "a lost server":
      "Any error moves a caller on to the next server of its own list. A killed server "
      + "refuses at once. Consul's agent also drops a local server that the LAN pool has "
      + "marked failed, after about 6 s, or 13 s if two of three are lost. Results vary "
      + "widely between seeds, because it matters which server each caller uses.",
    "a cut-off datacenter":
      "A lookup first hangs on the open connection, until a ping times out after 10 to 40 "
      + "s. It then waits up to 10 s for an attempt to connect, until a rebalance has pinged "
      + "each remote server in vain; Nomad waits only until Serf has marked them failed. "
      + "After that it skips the datacenter at once, unless staleEndpoints is keep, until "
      + "Serf has reconnected. A failover query is then answered by the next datacenter, and "
      + "a direct lookup fails. A query that has skipped one and found nothing counts as "
      + "failed, although Consul returns an empty list.",
  ]
}
