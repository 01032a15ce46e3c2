import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension ScenarioFault: ScenarioSection {
  static let defaults = ScenarioFault(
    kind: .regionLoss(region: 0), start: .at(.zero), duration: nil, text: "")
}

extension ScenarioSchema {
  private static let endpoint = SchemaType.reference("a region or a member")
  private static let endpoints = SchemaType.either([endpoint, .list(endpoint, 1...256)])
  private static let groupOfTarget: Key<ScenarioFault> = .manual(
    "group", .cluster, fallback: "the only cluster",
    "The cluster that `target` refers to, if the scenario has several and `target` does not name "
      + "one.")

  static let faultKeys: KeyTable<ScenarioFault> = KeyTable(
    "fault", "a fault", "A failure that is injected into the run.",
    refusals: [
      "duration": "set the duration of a fault with \"for\"",
      "add": "set the whole round trip during a linkDelay with \"rtt\"",
      "extra": "set the whole round trip during a linkDelay with \"rtt\"",
      "jitter": "set it for the whole run, in \"links\" or in \"network\"",
      "start": "set the start of a fault with \"at\" or \"when\"",
    ],
    variants: kindsOfFault,
    [
      Key.selector(
        "kind", of: kindsOfFault,
        "The kind of fault, which determines the other keys that it takes. `fedsim list faults` "
          + "lists the kinds."),
      Key.manual(
        "id", .name,
        "A name for the fault, which appears in charts and which `afterFault` can refer to."),
      Key.manual(
        "at", .duration(.instant),
        "The time at which the fault starts, measured from the start of the run. Either this or "
          + "`when` is required."),
      Key.manual(
        "when", .object(trigger), "The event that starts the fault, as an alternative to `at`."),
      Key.stored(
        "for", \.duration, .optional(.duration(.wait), nilAs: "the rest of the run"),
        fallback: "the rest of the run", "How long the fault lasts."),
      Key.manual(
        "every", .duration(.wait), fallback: "the fault does not repeat",
        "The interval at which the fault repeats, from one start to the next. Requires `at`."),
      Key.manual(
        "times", .integer(2...10_000), fallback: "until the end of the run, up to 10000",
        "The total number of occurrences of a fault that repeats. Requires `every`."),
    ],
    resolvedOrder: ["text", "start", "for"],
    derived: { fault, resolved in
      ["text": .string(fault.text), "start": resolved.write(fault.start)]
        + resolved.write(fault.kind)
    })

  static let trigger: SchemaObject = SchemaObject(
    "trigger", "a trigger",
    "The event that starts a fault or step. It takes exactly one of `leaderElected`, "
      + "`commitReached`, `afterFault` and `afterStep`.",
    [
      SchemaField(
        "leaderElected", .integer(1...1_000_000),
        "Triggers when a cluster elects its nth leader. The initial leader is number 1."),
      SchemaField(
        "commitReached", .integer(1...1_000_000_000_000),
        "Triggers when a cluster commits the log entry with this index."),
      SchemaField(
        "afterFault", .reference("a fault's id"), "Triggers when the fault with this `id` starts."),
      SchemaField(
        "afterStep", .reference("a step's id"), "Triggers when the step with this `id` ends."),
      SchemaField(
        "delay", .duration(.instant), default: "0s",
        "The time to wait after the `afterFault` or `afterStep` event."),
      SchemaField(
        "group", .cluster, fallback: "any cluster",
        "The cluster that `leaderElected` or `commitReached` refers to."),
    ])

  /// The summary of `transferLeader`, which is both a fault and a step.
  static let transferSummary: String =
    "Transfers leadership to another member, like etcdctl move-leader."

  /// Returns the `target` key of `transferLeader`.
  static func transferTargetKey<Root>() -> Key<Root> {
    Key.manual(
      "target", .reference("a member such as \"etcd/us-east-1a\", or a region"), required: true,
      "The member that becomes leader. A region means the cluster's first voter in that region.")
  }

  private static func faultTargetKey(_ subject: String) -> Key<ScenarioFault> {
    Key.manual(
      "target", .memberOrRegion, required: true,
      "\(subject): \"leader\", a member such as \"etcd/us-east-1a\", or a region for all of its "
        + "members.")
  }

  private static let kindsOfFault: [KeyTable<ScenarioFault>.Variant] =
    kindsOfEtcdFault + kindsOfKubernetesFault

  private static let kindsOfEtcdFault: [KeyTable<ScenarioFault>.Variant] = [
    .init(
      "crash",
      "Kills a member's process, which loses unsynced writes. The member restarts when the fault "
        + "ends.",
      [
        faultTargetKey("The member to crash"), groupOfTarget, processKey,
        Key.manual(
          "restartAfter", .duration(.wait), fallback: "the value of `for`",
          "The time until the crashed member restarts, as an alternative to `for`."),
      ]),
    .init(
      "regionLoss", "Takes down all members and pods in a region until the fault ends.",
      [
        Key.manual(
          "region", .region, required: true,
          "The region that goes down. \"each region\", \"each zone\" or \"each provider\" takes "
            + "down every one that has members in turn, at the interval `every`, and lengthens "
            + "the run to fit them.")
      ]),
    .init(
      "partition",
      "Drops all packets between two sets of regions or members. TCP retransmits them.",
      [
        Key.manual(
          "isolate", endpoints,
          "The regions or members to partition from everything else. Use either this or `from` and "
            + "`to`."),
        Key.manual(
          "from", endpoints, "The regions or members on one side of the partition. Requires `to`."),
        Key.manual(
          "to", endpoints,
          "The regions or members on the other side of the partition. Requires `from`."),
        Key.manual(
          "oneWay", .boolean, default: .bool(false),
          "Whether the partition drops only the packets sent by the `from` or `isolate` side. "
            + "TCP needs acknowledgments, so connections stall in both directions."),
        Key.stored(
          "refuse", \.refuses, .boolean,
          "Whether connections between federated clusters are reset and refused instead of "
            + "stalled, so that the caller gets an error after one round trip."),
      ]),
    .init(
      "linkDelay", "Changes the latency of the link between two regions.",
      linkEnds() + [
        Key.manual(
          "rtt", .roundTrip,
          "The median round-trip time of the link during the fault. Either this or `oneWay` is "
            + "required."),
        Key.manual(
          "oneWay", .roundTrip,
          "The median one-way delay of the link during the fault, as an alternative to `rtt`."),
      ]),
    .init(
      "linkLoss", "Drops a percentage of the packets between two regions or members.",
      [
        Key.manual(
          "between", .list(endpoint, 2...2),
          "The two regions or members between which packets are lost in both directions. Use "
            + "either this or `from` and `to`."),
        Key.manual(
          "from", endpoint,
          "The sending region or member, for packet loss in one direction. Requires `to`."),
        Key.manual(
          "to", endpoint,
          "The receiving region or member, for packet loss in one direction. Requires `from`."),
        Key.manual(
          "loss", .percentage, required: true,
          "The percentage of packets that are lost during the fault."),
      ]),
    .init(
      "pause",
      "Freezes a member's process, like SIGSTOP. The member handles its backlog when the fault "
        + "ends.",
      [faultTargetKey("The member to pause"), groupOfTarget, processKey]),
    .init(
      "slowDisk", "Adds latency to each fsync of a member.",
      [
        faultTargetKey("The member whose disk is slow"), groupOfTarget,
        Key.manual(
          "extra", .duration(.disk), required: true,
          "The latency added to each fsync during the fault."),
      ]),
    .init("transferLeader", transferSummary, [transferTargetKey(), groupOfTarget]),
    .init(
      "endpoints", "Changes the number of ready endpoints that a service has in one cluster.",
      [
        Key.manual("service", .service, required: true, "The service whose endpoints change."),
        Key.manual(
          "group", .cluster, required: true,
          "The cluster in which the endpoints change, by its name or its region."),
        Key.manual(
          "ready", .integer(0...100_000), required: true,
          "The number of ready endpoints during the fault."),
      ]),
    .init(
      "unauthorized", formerly: ["overreach"],
      "Makes a compromised cluster request objects that `federation.share` withholds from it.",
      [
        Key.manual(
          "group", .cluster, required: true, "The cluster that sends the unauthorized requests.")
      ]),
  ]
}
