import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension StepPlan: ScenarioSection {
  static let defaults = StepPlan(
    kind: .disarmAlarm(group: 0), start: .event(.at(.zero)), text: "")
}

extension ScenarioSchema {
  private static let oneMember = SchemaType.reference("a member such as \"etcd/us-east-1a\"")
  private static let memberOrLeader = SchemaType.reference(
    "\"leader\", or a member such as \"etcd/us-east-1a\"")
  private static let ofGroup: Key<StepPlan> = .manual(
    "group", .cluster, fallback: "the cluster of `target`, or the only cluster",
    "The cluster that the step applies to.")
  private static let newMember: [Key<StepPlan>] = [
    Key.manual("region", .region, required: true, "The region in which the new member runs."),
    ofGroup, startsAfter,
  ]
  private static let startsAfter: Key<StepPlan> = .stored(
    "startsAfter", \.startsAfter, .duration(.wait), fallback: "no delay",
    "The delay between adding the new member to the cluster and starting its process.")
  private static let takes: Key<StepPlan> = .manual(
    "takes", .duration(.wait), default: "30s",
    "The time from the start of the recovery until the first process of the new cluster starts.")
  private static let oneByOne: [Key<StepPlan>] = [
    Key.manual(
      "target", memberOrLeader, fallback: "all members, one at a time",
      "The member that the step applies to, or \"leader\"."),
    ofGroup,
  ]
  private static let rolling: [Key<StepPlan>] =
    oneByOne + [
      Key.manual(
        "downFor", .duration(.wait), default: "2s",
        "How long each member stays down between the exit of its process and its next start.")
    ]

  private static let checkByRead: String =
    "remove it, and check the effect with the \"returns\" of a later get or resolve"

  static let stepKeys: KeyTable<StepPlan> = KeyTable(
    "step", "a step", "An action that an operator or a user performs during the run.",
    refusals: [
      "kind": "set the action of a step with \"do\"",
      "returns": checkByRead, "fails": checkByRead, "expect": checkByRead,
      "for": "set the time limit of a step with \"timeout\"",
    ],
    variants: kindsOfStep,
    [
      Key.selector(
        "do", of: kindsOfStep,
        "The action to perform, which determines the other keys that the step takes."),
      Key.manual(
        "id", .name,
        "A name for the step, which appears in charts and which `afterStep` can refer to."),
      Key.manual(
        "at", .duration(.instant),
        "The time at which the step starts, measured from the start of the run. Either this or "
          + "`when` is required."),
      Key.manual(
        "when", .object(stepTrigger), "The event that starts the step, as an alternative to `at`."),
      Key.stored(
        "timeout", \.patience, .duration(.wait),
        fallback: "{default}, plus the `takes` of a recovery", formerly: ["patience"],
        "The time after which an unfinished step fails. Until then, requests that etcd temporarily "
          + "rejects are retried every second. A request for an object or a service is not "
          + "retried, and by default has the timeout of a load."),
    ],
    resolvedOrder: ["text", "start", "patience", "do", "startsAfter"],
    derived: { step, resolved in
      let start: ScenarioFault.Start =
        switch step.start {
        case .event(let event): event
        case .afterStep(let index, let delay): .afterStep(index, delay: delay)
        }
      let others = step.furtherRollouts.map {
        (resolved.plan.groups[$0.group].name, JSONNode.number($0.change.replicas))
      }
      return ["text": .string(step.text), "start": resolved.write(start), "do": .string(step.word)]
        + resolved.write(step.kind) + (others.isEmpty ? [:] : ["alsoIn": .object(others)])
        + (step.route == .direct ? [:] : ["through": .string(step.route.rawValue)])
        + (step.rollouts.first?.change.defect.map { ["defect": .string($0.rawValue)] } ?? [:])
    })

  static var step: SchemaObject { stepKeys.object }

  static let stepTrigger: SchemaObject = SchemaObject(
    "stepTrigger", "a trigger", trigger.summary, trigger.fields)

  private static let kindsOfStep: [KeyTable<StepPlan>.Variant] =
    kindsOfOperatorStep + kindsOfDeploymentStep + kindsOfObjectStep + kindsOfServiceStep

  private static let kindsOfOperatorStep: [KeyTable<StepPlan>.Variant] = [
    .init(
      "addLearner", "Adds a non-voting member, like etcdctl member add --learner.", newMember),
    .init(
      "addMember",
      "Adds a voting member, like etcdctl member add. It counts toward the quorum before it has "
        + "caught up.",
      newMember),
    .init(
      "promoteMember",
      "Promotes a learner to a voter once it has 90% of the leader's log, like etcdctl member "
        + "promote.",
      [Key.manual("target", oneMember, required: true, "The learner to promote."), ofGroup]),
    .init(
      "removeMember", "Removes a member from the cluster, like etcdctl member remove.",
      [
        Key.manual(
          "target", memberOrLeader, required: true, "The member to remove, or \"leader\"."),
        ofGroup,
      ]),
    .init(
      "replaceMember", "Removes a member, adds a new one as a learner, and promotes it.",
      [
        Key.manual("target", oneMember, required: true, "The member to replace."), ofGroup,
        Key.manual(
          "region", .region, fallback: "the region of `target`",
          "The region in which the new member runs."),
        startsAfter,
      ]),
    .init("transferLeader", transferSummary, [transferTargetKey(), ofGroup]),
    .init(
      "restart", "Restarts members one at a time, and waits for each to become healthy.", rolling),
    .init(
      "upgrade",
      "Restarts members one at a time with a new etcd version or pre-vote setting. Requires "
        + "`version`, `preset` or `preVote`.",
      rolling + [
        Key.manual(
          "preset", .choice(GroupPreset.all.map(\.name)), fallback: "unchanged",
          "The preset whose etcd version the members are upgraded to. Their timeouts and "
            + "processing times do not change."),
        Key.manual(
          "version", .text, fallback: "the version of `preset`, or unchanged",
          "The etcd release that the members are upgraded to, such as \"3.6.4\", or \"3.6\" for "
            + "the latest known patch release."),
        Key.manual(
          "preVote", .boolean, fallback: "unchanged", flag: "etcd --pre-vote",
          "Whether the upgraded members use Raft pre-vote."),
      ]),
    .init(
      "defragment",
      "Defragments members one at a time, like etcdctl defrag. Meanwhile, the member takes part in "
        + "Raft but does not apply entries or serve reads.",
      oneByOne + [
        Key.manual(
          "takes", .duration(.wait),
          fallback: "computed from the database size and the disk throughput",
          "How long the defragmentation of each member takes. Times of 15 to 20 s have been "
            + "reported for databases of 4 to 8 GB.")
      ]),
    .init(
      "saveSnapshot",
      "Copies each member's database to its own disk, like etcdctl snapshot save. The copy "
        + "competes with etcd for disk throughput.",
      oneByOne),
    .init(
      "disarmAlarm",
      "Clears the NOSPACE alarm, like etcdctl alarm disarm. The alarm returns unless compaction "
        + "and `defragment` have freed space.",
      [ofGroup]),
    .init(
      "destroy", formerly: ["loseForever"],
      "Permanently destroys a member, or all members in a region, including their disks.",
      [
        Key.manual(
          "target", .memberOrRegion, required: true,
          "The member or region to destroy, or \"leader\"."), ofGroup,
      ]),
    .init(
      "restoreSnapshot",
      "Starts a new cluster from the latest backup, like etcdctl snapshot restore. It cannot be "
        + "used in a federation.",
      [
        ofGroup,
        Key.manual(
          "members", .map(keys: "regions", .memberCount),
          fallback: "the members that have not been destroyed",
          "The number of members of the restored cluster in each region. They replace all existing "
            + "members."),
        Key.manual(
          "savedEvery", .duration(.wait), default: "5m",
          "The interval between backups, counted from the start of the run. Writes after the "
            + "latest backup are lost."
        )
        .tuned("10s", for: .data, as: "more frequent backups"),
        takes,
      ]),
    .init(
      "forceNewCluster",
      "Restarts one member as a single-member cluster with its existing data, like etcd "
        + "--force-new-cluster. It fails on a learner, and cannot be used in a federation.",
      [
        Key.manual("target", oneMember, required: true, "The member that forms the new cluster."),
        ofGroup, takes,
      ]),
    .init(
      "drainCluster",
      "Makes the hub move all workloads from a member cluster to the other member clusters.",
      [
        Key.manual("group", .cluster, required: true, "The member cluster to drain.")
      ]),
    .init(
      "uncordonCluster", "Allows the hub to place workloads in a drained member cluster again.",
      [
        Key.manual("group", .cluster, required: true, "The member cluster to uncordon.")
      ]),
    .init(
      "changePlacement",
      "Changes the hub's placement policy, which moves objects between clusters.",
      placementKeys.keys.filter { changeable.contains($0.field.key) }.map {
        Key(field: $0.inherited(from: "federation.placement").field)
      }),
  ]

  /// The keys of a placement that `changePlacement` can change.
  private static let changeable = [
    "clusters", "regions", "prefer", "only", "labels", "overrides",
  ]
}
