import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimText

/// The scenario keys that the flags of the API server, the managers and the kubelet give.
struct ComponentSettings {
  private(set) var values: [CommentedValue] = []
  /// The number of pods that a node has room for.
  private(set) var maxPods: Int = 110
  /// The settings, of which these keys have taken their share.
  private(set) var flags: SettingReader
  /// The facts of workloads that apply to the whole cluster in a scenario, and cannot be applied.
  private(set) var warnings: [String] = []

  /// `largestZone` is the number of nodes in the largest zone.
  init(_ flags: SettingReader, _ inventory: ClusterInventory, members: Int, largestZone: Int) {
    self.flags = flags
    addToleration(of: inventory.application.workloads.filter { !$0.isOfSystem })
    addAPIServer(members: members)
    addNodeController(largestZone: largestZone)
    addElection()
    addKubelet(
      workers: inventory.nodes.filter(inventory.isUsableWorker),
      distribution: inventory.distribution?.value)
    addControllers(among: inventory.application.workloads.map(\.name))
  }

  private mutating func add(_ key: String, _ value: JSONNode?, _ flag: String) {
    if let value { values.append(CommentedValue(key, value, .read("--" + flag))) }
  }

  private mutating func addDuration(_ key: String, _ component: Component, _ flag: String) {
    let time = flags.duration(component, flag, atLeast: 1_000_000_000)
    add(key, time.map { .string(durationText($0)) }, flag)
  }

  private mutating func addRate(_ key: String, _ component: Component) {
    let rate = flags.number(component, "kube-api-qps", in: 0.1...100_000)
    let text = rate.map { NumberText.trimmed($0.fixed(2).filter { $0 != "," }) + "/s" }
    add(key, text.map { .string($0) }, "kube-api-qps of \(component.rawValue)")
  }

  /// The pods' own toleration wins over the API server's default, if they all have the same.
  private mutating func addToleration(of workloads: [WorkloadObject]) {
    let (unreachable, notReady) = (
      "default-unreachable-toleration-seconds", "default-not-ready-toleration-seconds"
    )
    let toleration = flags.integer(.apiServer, unreachable, in: 0...3_600_000)
    let own = workloads.map { $0.toleration ?? toleration ?? 300 }.distinct
    if own.count == 1, own[0] != toleration ?? 300 {
      values.append(
        CommentedValue("toleration", .string("\(own[0])s"), .read("the pods' tolerationSeconds")))
    } else {
      add("toleration", toleration.map { .string("\($0)s") }, unreachable)
    }
    if own.count > 1 {
      warnings.append(
        "the workloads' tolerationSeconds are ignored, because they differ and a cluster has one "
          + "toleration"
      )
    }
    if flags.text(.apiServer, notReady) != String(toleration ?? 300) {
      flags.ignore(.apiServer, notReady, because: "a lost node gets the taint unreachable")
    }
  }

  /// Applies or names the controllers that a scenario can have.
  private mutating func addControllers(among names: [String]) {
    if names.contains(where: { $0.contains("cluster-autoscaler") && !$0.contains("operator") }) {
      values.append(
        CommentedValue("autoscaler", .bool(true), .read("a Deployment of Cluster Autoscaler")))
    }
    let others: KeyValuePairs<String, String> = [
      "karpenter": "Karpenter is ignored; the key \"autoscaler\" is the nearest to it",
      "argocd-application-controller":
        "Argo CD delivers no changes in the scenario; add \"gitops\" for that",
      "kustomize-controller": "Flux delivers no changes in the scenario; add \"gitops\" for that",
    ]
    warnings += others.filter { other in names.contains { $0.hasSuffix(other.key) } }.map(\.value)
  }

  private mutating func addAPIServer(members: Int) {
    let reads = flags.integer(.apiServer, "max-requests-inflight", in: 1...500_000)
    let writes = flags.integer(.apiServer, "max-mutating-requests-inflight", in: 1...500_000)
    if reads ?? writes != nil {
      add("seats", .number((reads ?? 400) + (writes ?? 200)), "max-*requests-inflight")
    }
    if let servers = flags.text(.apiServer, "etcd-servers"), members > 1 {
      add("etcdServers", servers.contains(",") ? "all" : "local", "etcd-servers")
    }
    if flags.configuration[.apiServer, "etcd-servers-overrides"]?.contains("/events#") == true {
      add(
        "events", flags.text(.apiServer, "etcd-servers-overrides").map { _ in .bool(false) },
        "etcd-servers-overrides")
    }
    if flags.configuration.hasProbes == false {
      values.append(CommentedValue("probes", .bool(false), .read("the manifest has none")))
    }
  }

  private mutating func addNodeController(largestZone: Int) {
    addDuration("nodeGrace", .controllerManager, "node-monitor-grace-period")
    let rate = flags.number(.controllerManager, "node-eviction-rate", in: 0.001...1_000)
    add("taintEvery", rate.map { .string((1 / $0).secondsText) }, "node-eviction-rate")
    let large = "large-cluster-size-threshold"
    if let threshold = flags.integer(.controllerManager, large, in: 0...1_000_000) {
      if largestZone > min(threshold, 50) {
        add("largeZoneAbove", .number(threshold), large)
      } else {
        flags.ignore(.controllerManager, large, because: "no zone is large with it or without it")
      }
    }
    addRate("calls", .controllerManager)
    let accounts = "use-service-account-credentials"
    add("serviceAccounts", flags.flag(.controllerManager, accounts).map { .bool($0) }, accounts)
  }

  /// A scenario has one set of timers for both managers, and takes the controller manager's.
  private mutating func addElection() {
    let timers: [(key: String, flag: String, standard: Int64)] = [
      ("leaseDuration", "leader-elect-lease-duration", 15),
      ("renewDeadline", "leader-elect-renew-deadline", 10),
      ("retryPeriod", "leader-elect-retry-period", 2),
    ]
    let given = timers.map { flags.duration(.controllerManager, $0.flag, atLeast: 100_000_000) }
    let times = zip(given, timers).map { $0 ?? $1.standard * 1_000_000_000 }
    let isValid = times[0] > times[1] && times[1] * 5 > times[2] * 6
    for (timer, time) in zip(timers, times) {
      if !isValid {
        flags.ignore(.controllerManager, timer.flag, because: "Kubernetes refuses these timers")
      }
      if let own = flags.duration(.scheduler, timer.flag, atLeast: 100_000_000), own != time {
        flags.ignore(.scheduler, timer.flag, because: "both managers get the controllers' timers")
      }
    }
    for manager in [Component.controllerManager, .scheduler]
    where flags.flag(manager, "leader-elect") == false {
      flags.ignore(manager, "leader-elect", because: "simulated managers always elect a leader")
    }
    guard isValid, given.contains(where: { $0 != nil }) else { return }
    let members = zip(timers, times).map { ($0.key, JSONNode.string(durationText($1))) }
    add("election", .object(members), "leader-elect-* of kube-controller-manager")
  }

  private mutating func addKubelet(workers: [ClusterNode], distribution: Distribution?) {
    let pods = flags.integer(.kubelet, "max-pods", in: 1...1_000)
    add("maxPods", pods.map { .number($0) }, "max-pods")
    maxPods = pods.map { Int($0) } ?? distribution?.settings(version: .measured).maxPods ?? maxPods
    let rooms = workers.compactMap(\.maxPods)
    if pods == nil, !rooms.isEmpty, case let mean = rooms.reduce(0, +) / rooms.count,
      mean != maxPods
    {
      values.append(
        CommentedValue(
          "maxPods", .number(mean), .estimated("the mean of the workers' allocatable pods")))
      maxPods = mean
    }
    addRate("kubeletCalls", .kubelet)
    // A kubelet that is given only the update frequency reports as often
    // (config/v1beta1/defaults.go).
    let isReported = !["0s", nil].contains(
      flags.configuration[.kubelet, "node-status-report-frequency"])
    _ = flags.text(.kubelet, "node-status-report-frequency")
    addDuration(
      "nodeStatusEvery", .kubelet,
      isReported ? "node-status-report-frequency" : "node-status-update-frequency")
    // Generated files write out the defaults of the two timers that a scenario cannot change.
    let fixed: KeyValuePairs<String, [String]> = [
      "node-status-update-frequency": ["0s", "10s"], "node-lease-duration-seconds": ["0", "40"],
    ]
    for (flag, defaults) in fixed where defaults.contains(flags.configuration[.kubelet, flag] ?? "")
    {
      _ = flags.text(.kubelet, flag)
    }
    let idle = flags.integer(.kubelet, "http2-read-idle-timeout-seconds", in: 1...3_600)
    let ping = flags.integer(.kubelet, "http2-ping-timeout-seconds", in: 1...3_600)
    guard idle ?? ping != nil else { return }
    values.append(
      CommentedValue(
        "connectionTimeout", .string("\(max(5, (idle ?? 30) + (ping ?? 15)))s"),
        .read("the kubelet's HTTP2_* variables")))
  }
}
