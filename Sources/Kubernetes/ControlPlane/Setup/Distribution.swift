import FedsimControllers

/// A way to install Kubernetes. It changes the upstream defaults as far as its flags are public,
/// and all other settings are assumed to be upstream's.
public enum Distribution: String, CaseIterable, Hashable, Sendable {
  case kubeadm, k3s, rke2, openshift, eks, gke, aks

  /// Whether a provider runs the control plane.
  public var isManaged: Bool { [.eks, .gke, .aks].contains(self) }

  /// Whether each API server knows all etcd members, and not only its local one
  /// (openshift/cluster-kube-apiserver-operator, ObserveStorageURLs).
  public var usesAllEtcdMembers: Bool { self == .openshift }

  /// The etcd settings that differ from etcd's defaults, as keys and values of a scenario.
  public var etcdSettings: KeyValuePairs<String, String> {
    switch self {
    // k3s-io/k3s, pkg/etcd/etcd.go, which RKE2 uses too.
    case .k3s, .rke2: ["heartbeat": "500ms", "electionTimeout": "5s"]
    // openshift/cluster-etcd-operator, getEtcdDBSize.
    case .openshift: ["quota": "8GiB"]
    // Google's guide "Plan for large GKE clusters".
    case .gke: ["quota": "6GB"]
    // aws/aws-eks-best-practices, scalability/quotas.adoc.
    case .eks: ["quota": "8GiB"]
    case .kubeadm, .aks: [:]
    }
  }

  /// The further etcd settings of a cluster on Azure or IBM Cloud, whose disks are slower
  /// (openshift/cluster-etcd-operator, etcd_env.go).
  public var etcdSettingsOnSlowDisks: KeyValuePairs<String, String> {
    self == .openshift ? ["heartbeat": "500ms", "electionTimeout": "2500ms"] : [:]
  }

  /// Returns the settings of a cluster that runs `version`.
  public func settings(version: KubernetesVersion) -> KubernetesSettings {
    var settings = KubernetesSettings(version: version)
    (settings.distribution, settings.isManaged) = (self, isManaged)
    switch self {
    case .kubeadm:
      // kubeadm's feature gate ControlPlaneKubeletLocalMode.
      settings.usesLocalAPIServer = version.minor >= 33
    case .k3s, .rke2:
      // k3s-io/docs, architecture.md. For RKE2, see rancher/rke2#9959.
      (settings.hasPodsOnControlPlane, settings.usesLocalAPIServer) = (true, true)
      // RKE2 has static pods with kubeadm's probes (rancher/rke2, pkg/podtemplate), while k3s is
      // one process (k3s-io/k3s, pkg/daemons/executor/embed.go as of 2021, and install.sh).
      if self == .k3s { (settings.supervisor, settings.livenessThreshold) = (.systemd, nil) }
    case .openshift:
      // bindata/assets in openshift/cluster-kube-controller-manager-operator, and in the operators
      // of the scheduler and the API server. OpenShift 4.17 has Kubernetes 1.30.
      (settings.callLimit, settings.seats) = (RateLimit(perSecond: 150, burst: 300), 4_000)
      settings.election = .init(lease: 15, deadline: 12, retry: 3)
      settings.schedulerElection = .init(lease: 137, deadline: 107, retry: 26)
      settings.livenessThreshold = version.minor >= 30 ? nil : 3
      // openshift/machine-config-operator, templates of kubelet.yaml.
      settings.kubeletCallLimit = RateLimit(perSecond: 50, burst: 100)
      settings.maxPods = 250
    case .eks:
      // aws/aws-eks-best-practices, "Kubernetes pod failover through network disconnections".
      settings.largeZoneThreshold = 100_000
      // awslabs/amazon-eks-ami#1030.
      if (22...26).contains(version.minor) {
        settings.kubeletCallLimit = RateLimit(perSecond: 10, burst: 20)
      }
    case .gke, .aks: break
    }
    return settings
  }
}
