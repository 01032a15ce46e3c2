import FedsimText

/// A subject that `fedsim explain` introduces with a scenario to start from.
struct ReferenceTopic: Sendable {
  /// Its name, followed by the other words that find it, in lower case.
  let words: [String]
  let summary: String
  /// A whole scenario in YAML.
  let example: String
  /// The names of the entries to read next.
  let entries: [String]

  private static let federation: String = """
    duration: 30s
    regions: [us-east-1, eu-west-1]
    groups: [{ name: local, perRegion: 3 }]
    federation: { strategy: peerWatch }
    """
  private static let stretchedCluster: String = """
    duration: 30s
    regions: [us-east-1, us-east-2, us-west-2]
    groups: [{ name: etcd, members: [us-east-1, us-east-2, us-west-2] }]
    load: { from: everywhere, operation: put, arrivals: { poisson: 20/s } }
    """

  static let all: [ReferenceTopic] = [
    ReferenceTopic(
      words: ["discovery", "discover", "servicediscovery", "lookup", "dns", "register"],
      summary: "Each cluster of a federation exports the endpoints of its services, and discovers "
        + "those of the others. Steps export, withdraw and resolve one service. A load with the "
        + "operation resolve or call uses it throughout the run.",
      example: federation + """

        steps:
          - { at: 5s, do: export, service: pay, from: us-east-1 }
          - { at: 9s, do: resolve, service: pay, from: eu-west-1, returns: us-east-1 }
          - { at: 20s, do: withdraw, service: pay, from: us-east-1 }
        """,
      entries: [
        "steps.export", "steps.resolve", "services", "federation.endpointChoice",
        "federation.staleEndpoints", "client.resolve.empty",
      ]),
    ReferenceTopic(
      words: ["sync", "synchronization", "synchronisation", "synchronize", "replication", "lag"],
      summary: "A federation commits each write in one cluster, and then copies it to the others. "
        + "Until the copy arrives, their reads are stale. Steps put, get and delete one object.",
      example: federation + """

        steps:
          - { at: 5s, do: put, object: flags, value: blue, from: us-east-1 }
          - { at: 9s, do: get, object: flags, from: eu-west-1, returns: blue }
        """,
      entries: ["federation.strategy", "federation.conflicts", "steps.put", "federation.syncLag"]),
    ReferenceTopic(
      words: ["latency", "latencies", "roundtrip", "ping"],
      summary: "Cloud regions come with measured round trips. Links replace them, or connect "
        + "regions of your own.",
      example: """
        duration: 30s
        regions: [office, plant]
        links: [{ between: [office, plant], rtt: 90ms, jitter: 5ms }]
        groups: [{ name: etcd, members: { office: 2, plant: 1 }, leader: office }]
        load: { from: plant, operation: put, arrivals: { poisson: 20/s } }
        """,
      entries: ["links", "matrix", "network", "faults.linkDelay", "client.write.latency"]),
    ReferenceTopic(
      words: ["raft", "consensus", "quorum", "election", "failures", "outages"],
      summary: "An etcd cluster commits a write once a majority of its members has stored it. If "
        + "a fault takes its leader away, it serves no writes until it has elected another.",
      example: stretchedCluster + "\nfaults: [{ at: 10s, for: 5s, kind: crash, target: leader }]",
      entries: ["groups.members", "groups.leader", "groups.electionTimeout", "faults.kind"]),
    ReferenceTopic(
      words: ["workload", "loads", "slo", "expectations", "assertions", "availability"],
      summary: "A load sends requests from some regions, and expectations limit what they measure. "
        + "A run exits with 1 if an expectation is not met.",
      example: stretchedCluster + "\nexpect: [write p99 < 200ms, okRatio >= 99%]",
      entries: ["load", "expect", "strictLimits"]),
  ]

  static func named(_ name: String) -> ReferenceTopic? {
    all.first { $0.words.contains(name.lowercased().filter(\.isLetter)) }
  }

  func text(width: Int) -> String {
    let further = "'fedsim explain' has more on \(entries.listed)."
    let paragraphs = [
      ["TOPIC: \(words[0])"], summary.folded(to: width), [example], further.folded(to: width),
    ]
    return paragraphs.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
  }
}
