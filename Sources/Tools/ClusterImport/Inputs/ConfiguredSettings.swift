import FedsimControlPlane
import FedsimText

/// A program whose settings affect a simulation.
enum Component: String, CaseIterable {
  case etcd
  case apiServer = "kube-apiserver"
  case controllerManager = "kube-controller-manager"
  case scheduler = "kube-scheduler"
  case kubelet

  /// The flags that are applied to a scenario or named as ignored. No other flag is kept.
  var flags: [String] {
    let election = ["", "-lease-duration", "-renew-deadline", "-retry-period"]
      .map { "leader-elect" + $0 }
    let client =
      ["kube-api-qps", "kube-api-burst", "http2-read-idle-timeout-seconds"]
      + ["http2-ping-timeout-seconds"]
    return switch self {
    case .etcd:
      [
        "heartbeat-interval", "election-timeout", "snapshot-count", "snapshot-catchup-entries",
        "quota-backend-bytes", "pre-vote", "wal-dir", "initial-cluster", "listen-peer-urls",
        "config-file", "auto-compaction-retention", "backend-batch-interval", "unsafe-no-fsync",
      ]
    case .apiServer:
      [
        "default-unreachable-toleration-seconds", "default-not-ready-toleration-seconds",
        "max-requests-inflight", "max-mutating-requests-inflight", "etcd-compaction-interval",
        "etcd-servers", "etcd-servers-overrides", "request-timeout", "goaway-chance", "watch-cache",
      ]
    case .controllerManager:
      election + client + [
        "node-monitor-grace-period", "node-monitor-period", "node-eviction-rate",
        "secondary-node-eviction-rate", "large-cluster-size-threshold", "unhealthy-zone-threshold",
        "pod-eviction-timeout", "use-service-account-credentials", "max-endpoints-per-slice",
      ]
    case .scheduler: election + client
    case .kubelet:
      client + [
        "max-pods", "node-status-report-frequency", "node-status-update-frequency",
        "node-lease-duration-seconds",
      ]
    }
  }

  /// Flags that kubeadm always writes. It sorts the flags, and these are the neighbors of those
  /// that fedsim reads, so a manifest that has lost several lines lacks one of them.
  var flagsOfKubeadm: [String] {
    switch self {
    case .etcd:
      [
        "data-dir", "initial-advertise-peer-urls", "initial-cluster", "listen-peer-urls",
        "peer-trusted-ca-file", "snapshot-count", "trusted-ca-file",
      ]
    case .apiServer:
      [
        "client-ca-file", "enable-admission-plugins", "etcd-servers",
        "kubelet-preferred-address-types", "proxy-client-cert-file",
      ]
    case .controllerManager:
      [
        "kubeconfig", "leader-elect", "requestheader-client-ca-file",
        "use-service-account-credentials",
      ]
    case .scheduler, .kubelet: []
    }
  }
}

/// The settings that manifests, command lines and configuration files give to a cluster.
struct ConfiguredSettings {
  /// The StatefulSet of etcd that has these settings; nil if they come from anything else.
  var statefulSet: WorkloadList?
  struct Setting {
    /// Nil if several programs have the flag and the input names none.
    let component: Component?
    let name: String
    var value: String
    /// Whether another input has a different value, which is dropped.
    var hasConflict: Bool = false

    var description: String { (component.map { "\($0.rawValue) " } ?? "") + "--" + name }
  }

  private(set) var settings: [Setting] = []
  /// The programs of which any configuration was seen, and those whose whole command line was.
  var components: Set<Component> = []
  var wholeCommands: Set<Component> = []
  /// The kind of file, with its article; nil for flags.
  var format: String?
  var distribution: (value: Distribution, origin: Origin)?
  /// The versions in the tags of images, or in kubeadm's configuration.
  var etcdVersion: String?
  var kubernetesVersion: KubernetesVersion?
  /// Whether the control-plane machines are configured to run pods.
  var runsPods: Bool?
  /// Whether the API server has a probe that reads from etcd.
  var hasProbes: Bool?
  /// Facts other than flags that a scenario does not take from a configuration.
  var ignored: [String] = []

  var isPresent: Bool { !components.isEmpty || !settings.isEmpty || format != nil }
  /// Whether the configuration shows that the cluster's owner runs its control plane.
  var describesControlPlane: Bool { !components.isSubset(of: [.kubelet]) || distribution != nil }
  var describesKubernetes: Bool {
    !components.isSubset(of: [.etcd]) || distribution != nil || kubernetesVersion != nil
      || runsPods != nil
  }

  var description: String {
    let programs = Component.allCases.filter(components.contains).map(\.rawValue)
    let kind = format ?? "flags" + (programs.isEmpty ? "" : " of \(programs.listed)")
    let names = settings.map { "--" + $0.name }.distinct.filter { $0 != "--listen-peer-urls" }
    return "\(kind), with \(names.isEmpty ? "no flag that fedsim models" : names.listed)"
  }

  subscript(component: Component, name: String) -> String? {
    settings.first { $0.component == component && $0.name == name }?.value
  }

  mutating func add(_ setting: Setting) {
    if let component = setting.component { components.insert(component) }
    guard
      let index = settings.firstIndex(where: {
        $0.component == setting.component && $0.name == setting.name
      })
    else { return settings.append(setting) }
    if ["initial-cluster", "listen-peer-urls", "etcd-servers", "wal-dir"].contains(setting.name) {
      // These differ between machines. An initial cluster lists only those that had joined before.
      if setting.value.utf8.count > settings[index].value.utf8.count { settings[index] = setting }
    } else if setting.value != settings[index].value || setting.hasConflict {
      settings[index].hasConflict = true
    }
  }

  mutating func removeSettings(at indices: Range<Int>) {
    settings.removeSubrange(indices.clamped(to: settings.indices))
  }

  mutating func add(_ other: ConfiguredSettings) {
    for setting in other.settings { add(setting) }
    components.formUnion(other.components)
    wholeCommands.formUnion(other.wholeCommands)
    if distribution?.origin.isAssumed ?? true { distribution = other.distribution ?? distribution }
    etcdVersion = etcdVersion ?? other.etcdVersion
    kubernetesVersion = kubernetesVersion ?? other.kubernetesVersion
    (runsPods, hasProbes) = (runsPods ?? other.runsPods, hasProbes ?? other.hasProbes)
    ignored = (ignored + other.ignored).distinct
  }
}
