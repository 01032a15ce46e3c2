import Plans

extension ScenarioSchema {
  private static let oneMember = SchemaType.reference("a member such as \"etcd/us-east-1a\"")
  private static let memberOrLeader = SchemaType.reference(
    "\"leader\", or a member such as \"etcd/us-east-1a\"")
  private static let ofGroup = SchemaField(
    "group", .reference("a cluster"), fallback: "the cluster of `target`, or the only cluster",
    "The cluster that the step applies to.")
  private static let newMember: [SchemaField] = [
    SchemaField("region", region, required: true, "The region in which the new member runs."),
    ofGroup, startsAfter,
  ]
  private static let startsAfter = SchemaField(
    "startsAfter", .duration(DurationRange.wait), fallback: "no delay",
    "The delay between adding the new member to the cluster and starting its process.")
  private static let takes = SchemaField(
    "takes", .duration(DurationRange.wait), fallback: "\"30s\"",
    "The time from the start of the recovery until the first process of the new cluster starts.")
  private static let oneByOne: [SchemaField] = [
    SchemaField(
      "target", memberOrLeader, fallback: "all members, one at a time",
      "The member that the step applies to, or \"leader\"."),
    ofGroup,
  ]
  private static let rolling: [SchemaField] =
    oneByOne + [
      SchemaField(
        "downFor", .duration(DurationRange.wait), fallback: "\"2s\"",
        "How long each member stays down before it is started again.")
    ]

  static let step = SchemaObject(
    "step", "a step", "An action that an operator performs during the run.",
    refusals: [
      "kind": "set the action of a step with \"do\"",
      "for": "set the time limit of a step with \"timeout\"",
    ],
    variants: SchemaObject.Variants(key: "do", cases: kindsOfStep),
    [
      SchemaField(
        "do", selecting: kindsOfStep,
        "The action to perform, which determines the other keys that the step takes."),
      SchemaField(
        "id", .name,
        "A name for the step, which appears in charts and which `afterStep` can refer to."),
      SchemaField(
        "at", .duration(DurationRange.instant),
        "The time at which the step starts, measured from the start of the run. Either this or "
          + "`when` is required."
      ),
      SchemaField(
        "when", .object(stepTrigger), "The event that starts the step, as an alternative to `at`."),
      SchemaField(
        "timeout", .duration(DurationRange.wait), fallback: "\"5m\"", formerly: ["patience"],
        "The time after which an unfinished step fails. Until then, requests that etcd temporarily "
          + "rejects are retried every second."
      ),
    ])

  static let stepTrigger = SchemaObject("stepTrigger", "a trigger", trigger.summary, trigger.fields)

  private static let kindsOfStep: [SchemaObject.Case] = [
    SchemaObject.Case(
      "addLearner", "Adds a non-voting member, like etcdctl member add --learner.", newMember),
    SchemaObject.Case(
      "addMember",
      "Adds a voting member, like etcdctl member add. It counts toward the quorum before it has "
        + "caught up.",
      newMember),
    SchemaObject.Case(
      "promoteMember",
      "Promotes a learner to a voter once it has 90% of the leader's log, like etcdctl member "
        + "promote.",
      [SchemaField("target", oneMember, required: true, "The learner to promote."), ofGroup]),
    SchemaObject.Case(
      "removeMember", "Removes a member from the cluster, like etcdctl member remove.",
      [
        SchemaField(
          "target", memberOrLeader, required: true, "The member to remove, or \"leader\"."),
        ofGroup,
      ]),
    SchemaObject.Case(
      "replaceMember", "Removes a member, adds a new one as a learner, and promotes it.",
      [
        SchemaField("target", oneMember, required: true, "The member to replace."), ofGroup,
        SchemaField(
          "region", region, fallback: "the region of `target`",
          "The region in which the new member runs."),
        startsAfter,
      ]),
    SchemaObject.Case("transferLeader", transferSummary, [newLeader, ofGroup]),
    SchemaObject.Case(
      "restart", "Restarts members one at a time, and waits for each to become healthy.", rolling),
    SchemaObject.Case(
      "upgrade",
      "Restarts members one at a time with a new etcd version or pre-vote setting. Requires "
        + "`version`, `preset` or `preVote`.",
      rolling + [
        SchemaField(
          "preset", .choice(GroupPreset.all.map(\.name)), fallback: "unchanged",
          "The preset whose etcd version the members are upgraded to. Their timeouts and "
            + "processing times do not change."
        ),
        SchemaField(
          "version", .text, fallback: "the version of `preset`, or unchanged",
          "The etcd release that the members are upgraded to, such as \"3.6.4\", or \"3.6\" for "
            + "the latest known patch release."
        ),
        SchemaField(
          "preVote", .boolean, fallback: "unchanged", flag: "etcd --pre-vote",
          "Whether the upgraded members use Raft pre-vote."),
      ]),
    SchemaObject.Case(
      "defragment",
      "Defragments members one at a time, like etcdctl defrag. Meanwhile, the member takes part in "
        + "Raft but does not apply entries or serve reads.",
      oneByOne + [
        SchemaField(
          "takes", .duration(DurationRange.wait),
          fallback: "computed from the database size and the disk throughput",
          "How long the defragmentation of each member takes. Times of 15 to 20 s have been "
            + "reported for databases of 4 to 8 GB."
        )
      ]),
    SchemaObject.Case(
      "saveSnapshot",
      "Copies each member's database to its own disk, like etcdctl snapshot save. The copy "
        + "competes with etcd for disk throughput.",
      oneByOne),
    SchemaObject.Case(
      "disarmAlarm",
      "Clears the NOSPACE alarm, like etcdctl alarm disarm. The cluster accepts writes again if it "
        + "is below its quota.",
      [ofGroup]),
    SchemaObject.Case(
      "destroy", formerly: ["loseForever"],
      "Permanently destroys a member, or all members in a region, including their disks.",
      [
        SchemaField(
          "target",
          .reference("\"leader\", a member such as \"etcd/us-east-1a\", or a region"),
          required: true, "The member or region to destroy, or \"leader\"."), ofGroup,
      ]),
    SchemaObject.Case(
      "restoreSnapshot",
      "Starts a new cluster from the latest backup, like etcdctl snapshot restore. It cannot be "
        + "used in a federation.",
      [
        ofGroup,
        SchemaField(
          "members", .map(keys: "regions", .integer(1...51)),
          fallback: "the members that have not been destroyed",
          "The number of members of the restored cluster in each region. They replace all existing "
            + "members."
        ),
        SchemaField(
          "savedEvery", .duration(DurationRange.wait), fallback: "\"5m\"",
          "The interval between backups, counted from the start of the run. Writes after the "
            + "latest backup are lost."
        ),
        takes,
      ]),
    SchemaObject.Case(
      "forceNewCluster",
      "Restarts one member as a single-member cluster with its existing data, like etcd "
        + "--force-new-cluster. It cannot be used in a federation.",
      [
        SchemaField("target", oneMember, required: true, "The member that forms the new cluster."),
        ofGroup, takes,
      ]),
    SchemaObject.Case(
      "drainCluster",
      "Makes the hub move all workloads from a member cluster to the other member clusters.",
      [
        SchemaField(
          "group", .reference("a cluster"), required: true, "The member cluster to drain.")
      ]),
    SchemaObject.Case(
      "uncordonCluster", "Allows the hub to place workloads in a drained member cluster again.",
      [
        SchemaField(
          "group", .reference("a cluster"), required: true, "The member cluster to uncordon.")
      ]),
    SchemaObject.Case(
      "changePlacement",
      "Changes the hub's placement policy, which moves objects between clusters.",
      placement.fields.filter { changeable.contains($0.key) }.map { field in
        field.optional(fallback: "the value of `federation.placement.\(field.key)`")
      }),
  ]

  /// The keys of a placement that `changePlacement` can change.
  private static let changeable = [
    "clusters", "regions", "prefer", "only", "labels", "overrides",
  ]
}
