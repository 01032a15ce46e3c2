import FedsimJSON
import FedsimPlans

extension FederationPlan.Placement: ScenarioSection {
  static let defaults = Self()
}

extension ScenarioSchema {
  static let placementPolicy: String = "Karmada PropagationPolicy spec.placement"

  static let placementKeys: KeyTable<FederationPlan.Placement> = KeyTable(
    "placement", "a placement", "The policy by which a hub places objects in member clusters.",
    [
      Key.stored(
        "clusters", \.clusters, .optional(.integer(1...10_000), nilAs: "all"),
        fallback: "all eligible member clusters", flag: "\(placementPolicy).spreadConstraints",
        "The number of member clusters that receive each object. They are chosen at random for "
          + "each object, except that the Karmada presets choose in name order."),
      Key.stored(
        "regions", \.regions, .optional(.integer(1...256)), fallback: "no constraint",
        flag: "\(placementPolicy).spreadConstraints",
        "The number of regions across which each object's clusters are spread, if that many are "
          + "available."),
      Key.stored(
        "wave", \.wave, .optional(.integer(1...10_000), nilAs: "all"),
        fallback: "all clusters at once",
        "The number of member clusters in each wave of a staged rollout. The next wave starts "
          + "after the current one has applied the change. With `kubernetes`, it also waits until "
          + "the new pods are ready."
      )
      .tuned(
        "1", for: .badVersions, as: "a rollout to one cluster at a time",
        risk: "Rollouts take longer."),
      Key.stored(
        "soak", \.soak, .duration(.instant),
        "The time to wait after one wave of a rollout has applied a change before the next wave "
          + "starts. Requires `wave`."
      )
      .tuned("0s", as: "no pause between the waves", risk: "A bad version then spreads sooner."),
      Key.manual(
        "prefer", .list(.cluster, 0...1_000),
        "The member clusters that the hub chooses first, in order of preference."),
      Key.manual(
        "only", .list(.cluster, 1...1_000), fallback: "all member clusters",
        flag: "\(placementPolicy).clusterAffinity.clusterNames",
        "The only member clusters that are eligible to receive objects."),
      Key.manual(
        "labels", .map(keys: "names", .text),
        flag: "\(placementPolicy).clusterAffinity.labelSelector",
        "The labels that a member cluster must have to be eligible to receive objects."),
      Key.stored(
        "division", \.division, .choice(),
        fallback: "\"divided\" with `kubernetes`; otherwise " + defaultTextUnlessPreset(),
        flag: "\(placementPolicy).replicaScheduling",
        "How a service's `replicas` are distributed over the chosen clusters. `divided` splits "
          + "them by `weights`, `aggregated` packs them into as few clusters as `capacity` allows, "
          + "and `duplicated` runs the full number in each cluster."),
      Key.stored(
        "weights", \.weights, .perCluster(0...1_000_000),
        fallback: "the workers if all members are under `kubernetes`, and otherwise 1 each",
        flag: "\(placementPolicy).replicaScheduling.weightPreference.staticWeightList",
        "Each member cluster's relative share of a service's replicas. It applies when `division` "
          + "is `divided`."),
      Key.stored(
        "capacity", \.room, .perCluster(0...10_000), fallback: "unlimited", formerly: ["room"],
        "The maximum number of pods of each service that a member cluster can run."),
      Key.stored(
        "deletion", \.deletion, .choice(), fallback: defaultTextUnlessPreset(),
        "How deleting an object on the hub affects its copies in member clusters. `background` "
          + "deletes the object first and the copies afterward. `foreground` keeps the object, "
          + "with a finalizer, until the copies are deleted. `orphan` leaves the copies in place."),
      Key.stored(
        "deletionGrace", \.deletionGrace, .optional(.duration(.instant), nilAs: "for ever"),
        fallback: "unlimited",
        "The maximum time for which an unreachable member cluster can block a `foreground` "
          + "deletion."),
      Key.stored(
        "correctDrift", \.correctsDrift, .boolean,
        "Whether manual edits to copies in member clusters are reverted to the hub's version. "
          + "Drift is never corrected when `deletion` is `orphan`."),
      Key.manual(
        "overrides", .list(.object(override), 0...1_000),
        flag: "Karmada OverridePolicy spec.overrideRules",
        "Cluster-specific changes to objects, which are modeled only as additional bytes."),
    ],
    resolvedOrder: [
      "clusters", "regions", "only", "prefer", "division", "weights", "room", "wave", "soak",
      "deletion", "deletionGrace", "correctDrift",
    ],
    derived: { placement, resolved in
      [
        "only": .array(placement.allowed.map(resolved.cluster)),
        "prefer": .array(placement.preferred.map(resolved.cluster)),
        "addedBytes": resolved.objectKeyedByCluster(placement.addedBytes) { .number($0) },
      ]
    })

  static let override: SchemaObject = SchemaObject(
    "override", "an override", "A change that makes the copies in certain member clusters larger.",
    [
      SchemaField(
        "clusters", .list(.cluster, 1...1_000), required: true,
        "The member clusters that the override applies to."),
      SchemaField(
        "extraBytes", .size(1...1_000_000), required: true, formerly: ["adds"],
        "The number of bytes that the override adds to each copy."),
    ])
}
