import FedsimControlPlane
import FedsimControllers
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension KubernetesPlan: ScenarioSection {
  static let defaults: KubernetesPlan = KubernetesPlan()
}

extension KubernetesSettings.Election: ScenarioSection {
  static let defaults: KubernetesSettings.Election = KubernetesSettings.Election()
}

extension KubernetesSettings.Autoscaling: ScenarioSection {
  static let defaults: KubernetesSettings.Autoscaling = KubernetesSettings.Autoscaling()
}

extension ScenarioSchema {
  static let nodeCount: SchemaType = .integer(0...20_000)
  /// The workers of a region: their number, or their numbers by zone.
  private static let regionNodes: SchemaType = .either([nodeCount, .list(nodeCount, 1...26)])

  static let kubernetesKeys: KeyTable<KubernetesPlan> = KeyTable(
    "kubernetes", "a Kubernetes cluster", plural: "Kubernetes clusters",
    "A Kubernetes cluster with its etcd, API servers, managers, nodes and pods.",
    refusals: [
      "workers": "set the worker nodes with \"nodes\"",
      "masters": "set the control-plane machines with \"controlPlane\"",
      "members": "set the control-plane machines, which run etcd, with \"controlPlane\"",
      "electionTimeout": "set etcd's timers in \"etcd\"",
      "heartbeat": "set etcd's timers in \"etcd\"",
    ],
    placeKeys + podKeys + managerKeys + serverKeys,
    resolvedOrder: ["name", "version", "managed", "nodes", "managers"],
    derived: { cluster, resolved in
      [
        "name": resolved.cluster(cluster.group), "version": .string("\(cluster.settings.version)"),
        "managed": .bool(cluster.settings.isManaged),
        "nodes": .array(
          cluster.pools.map {
            [
              "region": resolved.region($0.region), "count": .number($0.count),
              "zones": .number($0.countsByZone.count),
              "byZone": .array($0.countsByZone.map { .number($0) }),
            ]
          }),
        "etcdOnly": .array(cluster.etcdOnly.map { resolved.member(cluster.group, $0) }),
        "managers": resolved.member(
          cluster.group,
          cluster.machines(of: resolved.plan.groups[cluster.group])[cluster.leaderMachine]),
        "schedulerElection": resolved.write(
          electionKeys, cluster.settings.election(of: .scheduler)),
        "users": .array(cluster.userRegions.map(resolved.region)),
      ]
        + (cluster.scripts.first == .onlyApply ? ["kubectl": "apply"] as JSONNode : [:])
        + (cluster.settings.autoscaler.map { ["autoscaler": resolved.write(autoscalerKeys, $0)] }
          ?? [:])
    })

  private static let placeKeys: [Key<KubernetesPlan>] = [
    Key.manual(
      "name", .name, fallback: "\"cluster\", or \"cluster-1\" and so on in a list",
      "The name of the cluster and of its etcd, by which faults, steps and expectations refer to "
        + "it."
    ),
    Key.manual(
      "controlPlane", .either([.map(keys: "regions", .memberCount), .text]), required: true,
      "The control-plane machines, each with an etcd member, an API server and a candidate of both "
        + "managers: an object that maps regions to counts, or a region for three machines there. "
        + "With \"managed:REGION\", a provider runs three machines that are not nodes."),
    Key.manual(
      "etcdOnly", .map(keys: "regions", .memberCount),
      "Further etcd members that have no API server or manager beside them, such as a tiebreaker "
        + "in a third site: an object that maps regions to counts."),
    Key.manual(
      "nodes", .either([.map(keys: "regions", regionNodes), nodeCount]), required: true,
      "The worker nodes: an object that maps regions to counts, or a count that is spread evenly "
        + "over the regions of the control plane. A region's workers are spread evenly over its "
        + "zones, unless a list such as [10, 1, 1] gives the count for each zone."),
    Key.stored(
      "distribution", \.settings.distribution, .choice(),
      "The distribution, which sets the defaults of other keys. The manual's page of defaults "
        + "lists them with their sources. `eks`, `gke` and `aks` have a managed control plane."),
    Key.manual(
      "users", .list(.region, 1...256),
      fallback: "each region with machines or nodes, and for a hub also those of its members",
      "The regions from which a user runs kubectl."),
    Key.manual(
      "kubectl", .choice(["mixed", "apply"]), default: "mixed",
      "What each of those users does. With `mixed`, two commands per second apply, create, delete "
        + "and list. With `apply`, one command per second only applies, which is quicker to "
        + "simulate."),
    Key.manual(
      "version", .text, fallback: quoted("\(KubernetesVersion.measured)"),
      "The Kubernetes release, from 1.\(KubernetesVersion.knownMinors.lowerBound) on. It "
        + "determines some defaults and mechanisms, which the manual's page of defaults lists "
        + "with their sources."
    ),
    Key.manual(
      "etcd", .object(etcdOfKubernetes),
      "The settings of the cluster's etcd. Unless `leader` is set, its first leader is in the "
        + "region with the most control-plane machines, then with the most nodes, and then with "
        + "the first name in the alphabet."
    ),
    Key.manual(
      "managers", .region, fallback: "the region of etcd's first leader",
      "The region in which the controller manager and the scheduler lead at first."),
    Key.stored(
      "zoneLabels", \.settings.hasZoneLabels, .boolean,
      "Whether nodes have region and zone labels. Without them, the node controller treats the "
        + "cluster as one zone."),
  ]

  private static let podKeys: [Key<KubernetesPlan>] = [
    Key.stored(
      "podsPerNode", \.settings.podsPerNode, .integer(0...1_000),
      "The number of pods on each worker at the start, besides those of `services`."),
    Key.stored(
      "maxPods", \.settings.maxPods, .integer(1...1_000), flag: "kubelet --max-pods",
      "The number of pods that a node has room for. All pods count as equally large."
    )
    .tuned(
      "250", times: 2, as: "nodes with room for twice as many pods",
      risk: "The spare room costs money."),
    Key.manual(
      "autoscaler", .either([.boolean, .object(autoscalerKeys.object)]), fallback: "false",
      "Whether Cluster Autoscaler adds nodes for Pending pods, or an object with its settings. It "
        + "stops while more than 45% of the nodes, and more than three, are not ready."
    )
    .tuned("true", for: .pods, as: "Cluster Autoscaler"),
    Key.stored(
      "deleteLostNodesAfter", \.settings.deletesLostNodesAfter,
      .either(.duration(.instant), or: "never"),
      "The time without power after which the cloud reports a machine as deleted. Its Node is then "
        + "deleted once it is not ready, and its pods about a minute later."
    )
    .tuned("30s", as: "the automatic deletion of dead machines"),
    Key.stored(
      "outOfServiceAfter", \.settings.outOfServiceAfter, .either(.duration(.instant), or: "never"),
      flag: "the Node taint node.kubernetes.io/out-of-service",
      "The time without power after which a node that is not ready gets the out-of-service taint. "
        + "Its pods are then deleted within 20 s, and their volumes are detached without a wait."
    )
    .tuned(
      "30s", for: .pods, .deployments,
      risk: "A node that is tainted while it still runs can corrupt its volumes."),
    Key.stored(
      "podsOnControlPlane", \.settings.hasPodsOnControlPlane, .boolean,
      fallback: "{default}, but true for k3s, RKE2 and OpenShift without workers",
      "Whether the control-plane machines are workers too, and run `podsPerNode` pods each."),
    Key.stored(
      "podsPerDeployment", \.settings.podsPerDeployment, .integer(1...10_000),
      "The replicas of each Deployment that those pods belong to. The Deployments are named app-1, "
        + "app-2 and so on."),
    Key.stored(
      "podStart", \.settings.podStart, .duration(.between("0s", "1h")),
      "The time from a kubelet's first sight of a pod until the pod is ready, which stands for "
        + "image pulls, volumes and probes."),
    Key.stored(
      "rollout", \.hasDefaultRollout, .boolean,
      "Whether a rolling update of app-1 starts at 5 s. It is left out if a step changes one of "
        + "the cluster's Deployments, or if the scenario has `services`."),
    Key.stored(
      "toleration", \.settings.toleration, .duration(.instant),
      flag: "kube-apiserver --default-unreachable-toleration-seconds",
      "The time for which pods stay on a node that has been tainted as unreachable."
    )
    .tuned("30s", times: 0.1, for: .pods, risk: earlyEviction)
    .tuned("1h", for: .healthyNodes, risk: "The pods of dead nodes are then replaced later."),
    Key.stored(
      "kubeletCalls", \.settings.kubeletCallLimit, .rate,
      fallback: "{default}, or \"5/s\" before 1.27", flag: "kubelet kubeAPIQPS",
      "The rate limit of a kubelet's calls for its pods. If it is set, its burst is 1.5 times the "
        + "calls per second."),
    Key.stored(
      "nodeStatusEvery", \.settings.nodeStatusPeriod, .duration(.between("1s", "24h")),
      flag: "kubelet nodeStatusReportFrequency",
      "The interval at which a kubelet writes its Node although nothing has changed."),
    Key.stored(
      "nodeSize", \.settings.nodeSize, .size(100...1_000_000),
      "The size of a Node object in "
        + "etcd."),
    Key.stored(
      "events", \.settings.writesEvents, .boolean,
      "Whether Events are written to the cluster's etcd. Use false for a separate etcd for "
        + "Events."),
  ]

  private static let managerKeys: [Key<KubernetesPlan>] = [
    Key.stored(
      "nodeGrace", \.settings.nodeGrace, .duration(.between("1s", "24h")),
      fallback: "{default}, or \"40s\" before 1.32",
      flag: "kube-controller-manager --node-monitor-grace-period",
      "The time without a heartbeat after which a node and its pods are marked as not ready."
    )
    .tuned("20s", risk: "A slow control plane then marks healthy nodes NotReady.")
    .tuned("2m", times: 3, for: .healthyNodes, risk: "Dead nodes are then noticed later."),
    Key.stored(
      "taintEvery", \.settings.taintInterval, .duration(.wait),
      flag: "the inverse of kube-controller-manager --node-eviction-rate",
      "The time between two nodes of one zone being tainted for eviction."
    )
    .tuned("1s", times: 0.1, risk: earlyEviction),
    Key.stored(
      "largeZoneAbove", \.settings.largeZoneThreshold, .integer(0...1_000_000),
      flag: "kube-controller-manager --large-cluster-size-threshold",
      "The number of nodes above which a zone is large. While at least 55% of a zone's nodes are "
        + "not ready, one is tainted per 100 s in a large zone, and none in a smaller one."),
    Key.stored(
      "calls", \.settings.callLimit, .rate, fallback: "\"20/s\"",
      flag: "kube-controller-manager --kube-api-qps",
      "The rate limit of each controller. Its burst is 1.5 times the calls per second."
    )
    .tuned("100/s", times: 5, for: .deployments, risk: moreAPILoad),
    Key.nested(
      "election", \.settings.election, electionKeys,
      "The timers with which the controller manager and the scheduler elect their leaders."),
    Key.stored(
      "serviceAccounts", \.settings.usesServiceAccounts, .boolean,
      flag: "kube-controller-manager --use-service-account-credentials",
      "Whether a new controller manager first reads a service account for each of its "
        + "controllers."),
  ]

  private static let serverKeys: [Key<KubernetesPlan>] = [
    Key.stored(
      "balancer", \.settings.balancing, .choice(),
      "How a new connection finds an API server: the `nearest` healthy one, `any` healthy one, or "
        + "with `dns` any one without a health check. Open connections never move."),
    Key.stored(
      "localAPIServer", \.settings.usesLocalAPIServer, .boolean,
      fallback: "true for k3s, RKE2 and kubeadm from 1.33 on",
      "Whether the kubelet of a control-plane machine uses only the API server on that machine, "
        + "and not the load balancer."),
    Key.stored(
      "etcdServers", \.etcdServers, .choice(), flag: "kube-apiserver --etcd-servers",
      "Whether an API server uses only its `local` etcd member, as under kubeadm, or `all` members "
        + "in turn, including one that is cut off from its leader."
    )
    .tuned("all", for: .api, .healthyNodes, risk: "Some requests then go to a distant member."),
    Key.stored(
      "connectionTimeout", \.settings.connectionTimeout, .duration(.between("5s", "24h")),
      fallback: "{default}, or \"930s\" before 1.20",
      flag: "HTTP2_READ_IDLE_TIMEOUT_SECONDS plus HTTP2_PING_TIMEOUT_SECONDS",
      "The time after which a kubelet or manager leaves an API server that sends nothing."
    )
    .tuned("15s", for: .healthyNodes),
    Key.stored(
      "seats", \.settings.seats, .integer(1...1_000_000),
      flag: "kube-apiserver --max-requests-inflight plus --max-mutating-requests-inflight",
      "The number of requests that each API server executes at once, which its priority levels "
        + "share."
    )
    .tuned("2400", times: 4, risk: "The API servers then need more memory."),
    Key.stored(
      "probes", \.settings.hasProbes, .boolean,
      "Whether API servers have kubeadm's probes, which read from etcd. A server that fails them "
        + "gets no new connections, and under kubeadm is killed after 80 s."
    )
    .tuned("true", for: .healthyNodes, as: "the API server's readiness probe"),
  ]

  static let autoscalerKeys: KeyTable<KubernetesSettings.Autoscaling> = KeyTable(
    "autoscaler", "the autoscaler settings", plural: "autoscaler settings",
    "The settings of Cluster Autoscaler, which has a node group in each zone with workers.",
    [
      Key.stored(
        "scanEvery", \.scanInterval, .duration(.between("1s", "1h")),
        flag: "cluster-autoscaler --scan-interval", "The time between two scans for Pending pods."),
      Key.stored(
        "nodeStart", \.nodeStart, .duration(.between("0s", "14m")),
        "The time from ordering a machine until its kubelet starts."
      )
      .tuned(
        "30s", as: "nodes that start sooner, as from a warm pool",
        risk: "Stopped machines cost money too."),
      Key.stored(
        "maxNodesPerZone", \.maxNodesPerZone, .optional(.integer(1...20_000)),
        fallback: "twice the zone's initial workers",
        "The number of workers to which the autoscaler can grow each zone."
      )
      .tuned("100", as: "the maximum size of each node group"),
    ])

  static let electionKeys: KeyTable<KubernetesSettings.Election> = KeyTable(
    "election", "the election timers", plural: "election timers",
    "The timers of leader election.",
    [
      Key.stored(
        "leaseDuration", \.leaseDuration, .duration(.between("100ms", "24h")),
        flag: "--leader-elect-lease-duration",
        "The time for which a candidate waits after it has seen the last renewal."),
      Key.stored(
        "renewDeadline", \.renewDeadline, .duration(.between("100ms", "24h")),
        flag: "--leader-elect-renew-deadline",
        "The time for which a leader tries to renew its Lease before it exits."),
      Key.stored(
        "retryPeriod", \.retryPeriod, .duration(.between("10ms", "24h")),
        flag: "--leader-elect-retry-period", "The pause between two renewals, or two attempts."),
    ])

  /// The keys of a group, without those that `controlPlane` determines.
  private static let etcdOfKubernetes: SchemaObject = SchemaObject(
    "kubernetesEtcd", "the etcd settings", plural: "etcd settings",
    "The settings of a Kubernetes cluster's etcd, which are those of a group.",
    refusals: ["members": "set the machines in \"controlPlane\""],
    groupKeys.object.fields.filter {
      !["name", "members", "perRegion", "clusters", "regions", "labels", "learners"].contains(
        $0.key)
    })

  // MARK: Faults and steps

  /// The key with which `crash` and `pause` hit something other than etcd.
  static let processKey: Key<ScenarioFault> = .manual(
    "process", .choice(KubernetesFault.Component.allCases.map(\.rawValue)), fallback: "\"etcd\"",
    "What the fault hits on the Kubernetes control-plane machine of `target`. For a manager, "
      + "\"leader\" means the active one. A `machine` that crashes loses power, and answers "
      + "nothing. `agent` stands for the hub's controllers, a member's agent or the GitOps "
      + "controller. It also applies to the clusters of `groups`, and can crash but not pause."
  )

  static let kindsOfKubernetesFault: [KeyTable<ScenarioFault>.Variant] = [
    .init(
      "zoneLoss", "Takes down all members, control-plane machines and nodes in one zone.",
      [
        Key.manual("region", .region, required: true, "The region of the zone."),
        Key.manual("zone", .integer(0...25), required: true, "The zone, numbered from 0."),
      ]),
    .init("nodeLoss", "Switches off Kubernetes nodes, which stops their pods.", nodeSelection),
    .init(
      "nodePartition", "Cuts nodes off from all API servers, while their pods keep running.",
      nodeSelection + [
        Key.manual(
          "kubeletsOnly", .boolean, fallback: "false",
          "Whether kube-proxy still reaches the API. It then drops the pods that are marked as not "
            + "ready, so a cut of all kubelets empties the Services.")
      ]),
    .init(
      "podCrash", "Crashes pods of a service, which their kubelets report and later restart.",
      [
        Key.manual(
          "service", .service, required: true,
          "The service of the pods. The leader or primary of a replicated one is hit first."),
        Key.manual("count", .integer(1...10_000), fallback: "1", "The number of pods."),
        Key.manual("group", .cluster, fallback: "all clusters", "The cluster of the pods."),
      ]),
  ]

  private static let nodeSelection: [Key<ScenarioFault>] = [
    Key.manual(
      "count", .integer(1...20_000), fallback: "all, including control-plane nodes",
      "The number of workers to hit in each cluster, among those that no other fault affects."),
    Key.manual("region", .region, fallback: "all regions", "The region of the nodes."),
    Key.manual("zone", .integer(0...25), fallback: "all zones", "The zone of the nodes, from 0."),
    Key.manual("group", .cluster, fallback: "all clusters", "The cluster of the nodes."),
    Key.manual(
      "service", .service, fallback: "any nodes",
      "Hits the nodes of `count` pods of this service, by default of one. The leader or primary "
        + "of a replicated service comes first."),
  ]

  static let kindsOfDeploymentStep: [KeyTable<StepPlan>.Variant] = {
    let group: Key<StepPlan> = .manual(
      "group", .cluster, fallback: "the only Kubernetes cluster, or all clusters of a service",
      "The cluster of the Deployment. Without it, the change goes to the hub or to Git, if there "
        + "is one. With it, it is a manual edit.")
    let name: Key<StepPlan> = .manual(
      "name", .name, fallback: "the first of `services`, or else \"app-1\"",
      "The name of the Deployment or service.")
    let replicas: Key<StepPlan> = .manual(
      "replicas", .integer(0...10_000), required: true, "The number of pods that it is to have.")
    return [
      .init(
        "createDeployment", "Creates a Deployment, and waits until its pods are available.",
        [
          Key.manual("name", .name, required: true, "The name of the new Deployment."), replicas,
          Key.manual(
            "region", .region, fallback: "any", "The only region in which its pods may run."),
          group,
        ]),
      .init(
        "scaleDeployment", "Changes the number of a Deployment's replicas.",
        [name, replicas, group]),
      .init(
        "updateDeployment", "Replaces a Deployment's pods in a rolling update.",
        [
          name, group,
          Key.manual(
            "defect", .choice(PodDefect.allCases.map(\.rawValue)), fallback: "the new pods work",
            "Makes this a bad rollout. With `unready`, the new pods never pass their readiness "
              + "probe. With `errors`, they pass it and fail every call."),
        ]),
      .init(
        "deleteDeployment", "Deletes a Deployment, and waits until its pods are gone.",
        [name, group]),
    ]
  }()
}
