import Plans

extension ScenarioSchema {
  private static let target = SchemaType.reference(
    "\"leader\", a member such as \"etcd/us-east-1a\", or a region")
  private static let place = SchemaType.reference("a region or a member")
  private static let places = SchemaType.either([place, .list(place, 1...256)])
  private static let groupOfTarget = SchemaField(
    "group", .reference("a cluster"), fallback: "the only cluster",
    "The cluster that `target` refers to, if the scenario has several and `target` does not name "
      + "one."
  )

  static let fault = SchemaObject(
    "fault", "a fault", "A failure that is injected into the run.",
    refusals: [
      "duration": "set the duration of a fault with \"for\"",
      "start": "set the start of a fault with \"at\" or \"when\"",
    ],
    variants: SchemaObject.Variants(key: "kind", cases: kindsOfFault),
    [
      SchemaField(
        "kind", selecting: kindsOfFault,
        "The kind of fault, which determines the other keys that it takes. `fedsim list faults` "
          + "lists the kinds."
      ),
      SchemaField(
        "id", .name,
        "A name for the fault, which appears in charts and which `afterFault` can refer to."),
      SchemaField(
        "at", .duration(DurationRange.instant),
        "The time at which the fault starts, measured from the start of the run. Either this or "
          + "`when` is required."
      ),
      SchemaField(
        "when", .object(trigger), "The event that starts the fault, as an alternative to `at`."),
      SchemaField(
        "for", .duration(DurationRange.wait), fallback: "the rest of the run",
        "How long the fault lasts."),
      SchemaField(
        "every", .duration(DurationRange.wait), fallback: "the fault does not repeat",
        "The interval at which the fault repeats, from one start to the next. Requires `at`."),
      SchemaField(
        "times", .integer(2...10_000), fallback: "until the end of the run",
        "The total number of occurrences of a fault that repeats. Requires `every`."),
    ])

  static let trigger = SchemaObject(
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
        "delay", .duration(DurationRange.instant), fallback: "\"0s\"",
        "The time to wait after the `afterFault` or `afterStep` event."),
      SchemaField(
        "group", .reference("a cluster"), fallback: "any cluster",
        "The cluster that `leaderElected` or `commitReached` refers to."),
    ])

  /// The summary and the target of `transferLeader`, which is both a fault and a step.
  static let transferSummary: String =
    "Transfers leadership to another member, like etcdctl move-leader."
  static let newLeader = SchemaField(
    "target", .reference("a member such as \"etcd/us-east-1a\", or a region"), required: true,
    "The member that becomes leader. A region means the cluster's first voter in that region.")

  private static func faultTarget(_ subject: String) -> SchemaField {
    SchemaField(
      "target", target, required: true,
      "\(subject): \"leader\", a member such as \"etcd/us-east-1a\", or a region for all of its "
        + "members."
    )
  }

  private static let kindsOfFault: [SchemaObject.Case] = [
    SchemaObject.Case(
      "crash",
      "Kills a member's process, which loses unsynced writes. The member restarts when the fault "
        + "ends.",
      [
        faultTarget("The member to crash"), groupOfTarget,
        SchemaField(
          "restartAfter", .duration(DurationRange.wait), fallback: "the value of `for`",
          "The time until the crashed member restarts, as an alternative to `for`."),
      ]),
    SchemaObject.Case(
      "regionLoss", "Takes down all members and pods in a region until the fault ends.",
      [SchemaField("region", region, required: true, "The region that goes down.")]),
    SchemaObject.Case(
      "partition", "Drops all packets between two sets of regions or members.",
      [
        SchemaField(
          "isolate", places,
          "The regions or members to partition from everything else. Use either this or `from` and "
            + "`to`."
        ),
        SchemaField(
          "from", places, "The regions or members on one side of the partition. Requires `to`."),
        SchemaField(
          "to", places,
          "The regions or members on the other side of the partition. Requires `from`."),
        SchemaField(
          "oneWay", .boolean, fallback: "false",
          "Whether the partition drops only the packets sent by the `from` or `isolate` side."),
        SchemaField(
          "refuse", .boolean, fallback: "false",
          "Whether connections between federated clusters are refused instead of silently dropped, "
            + "so that the caller gets an error after one round trip."
        ),
      ]),
    SchemaObject.Case(
      "linkDelay", "Changes the latency of the link between two regions.",
      linkEnds + [
        SchemaField(
          "rtt", roundTrip,
          "The median round-trip time of the link during the fault. Either this or `oneWay` is "
            + "required."
        ),
        SchemaField(
          "oneWay", .duration(DurationRange.roundTrip),
          "The median one-way delay of the link during the fault, as an alternative to `rtt`."),
      ]),
    SchemaObject.Case(
      "linkLoss", "Drops a percentage of the packets between two regions or members.",
      [
        SchemaField(
          "between", .list(place, 2...2),
          "The two regions or members between which packets are lost in both directions. Use "
            + "either this or `from` and `to`."
        ),
        SchemaField(
          "from", place,
          "The sending region or member, for packet loss in one direction. Requires `to`."),
        SchemaField(
          "to", place,
          "The receiving region or member, for packet loss in one direction. Requires `from`."),
        SchemaField(
          "loss", .percentage, required: true,
          "The percentage of packets that are lost during the fault."),
      ]),
    SchemaObject.Case(
      "pause",
      "Freezes a member's process, like SIGSTOP. The member handles its backlog when the fault "
        + "ends.",
      [faultTarget("The member to pause"), groupOfTarget]),
    SchemaObject.Case(
      "slowDisk", "Adds latency to each fsync of a member.",
      [
        faultTarget("The member whose disk is slow"), groupOfTarget,
        SchemaField(
          "extra", .duration(DurationRange.disk), required: true,
          "The latency added to each fsync during the fault."),
      ]),
    SchemaObject.Case("transferLeader", transferSummary, [newLeader, groupOfTarget]),
    SchemaObject.Case(
      "endpoints", "Changes the number of ready endpoints that a service has in one cluster.",
      [
        SchemaField(
          "service", .reference("a service"), required: true,
          "The service whose endpoints "
            + "change."),
        SchemaField(
          "group", .reference("a cluster"), required: true,
          "The cluster in which the endpoints change, by its name or its region."),
        SchemaField(
          "ready", .integer(0...100_000), required: true,
          "The number of ready endpoints during the fault."),
      ]),
    SchemaObject.Case(
      "unauthorized", formerly: ["overreach"],
      "Makes a compromised cluster request objects that `federation.share` withholds from it.",
      [
        SchemaField(
          "group", .reference("a cluster"), required: true,
          "The cluster that sends the unauthorized requests.")
      ]),
  ]
}
