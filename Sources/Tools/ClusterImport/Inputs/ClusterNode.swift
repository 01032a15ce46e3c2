import FedsimControlPlane
import FedsimJSON
import FedsimRegions

/// What a Node object, or its row in a table, says about its place and role.
struct ClusterNode {
  let name: String
  /// The node's name and addresses.
  let hosts: [String]
  let region: String?
  let zone: String?
  /// The scheme of `spec.providerID`, such as "aws".
  private(set) var provider: String?
  private(set) var isControlPlane: Bool
  let hasEtcdRole: Bool
  /// Whether ordinary pods can be scheduled on the node; nil if its taints are unknown.
  private(set) var runsPods: Bool?
  /// The keys of the taints that keep pods away, and the number of pods that the node has room for.
  private(set) var taints: [String] = []
  private(set) var maxPods: Int?
  let version: KubernetesVersion?
  let distribution: Distribution?
  var isReady: Bool = true
  var isCordoned: Bool = false
  /// The uid and the provider's id, which tell apart the nodes of one name in different clusters.
  private var identity: [String?] = [nil, nil]

  /// - Parameters:
  ///   - kubelet: The kubelet's version with its suffix.
  ///   - system: The name of the operating system's image.
  ///   - label: Returns the value of one of the node's labels.
  init(
    name: String, addresses: [String], kubelet: String?, system: String?,
    label: (String) -> String?
  ) {
    /// The old label wins, as in Kubernetes' own zone key.
    func place(_ kind: String) -> String? {
      ["failure-domain.beta.kubernetes.io/", "topology.kubernetes.io/"]
        .compactMap { label($0 + kind) }.first { !$0.isEmpty }
    }
    func hasRole(_ role: String) -> Bool {
      label("node-role.kubernetes.io/" + role).map { $0 != "false" } == true
        || label("kubernetes.io/role") == role
    }
    self.name = name
    hosts = [name] + addresses.prefix(16).filter { $0 != "<none>" }
    (region, zone) = (place("region"), place("zone"))
    hasEtcdRole = hasRole("etcd")
    isControlPlane = ["control-plane", "controlplane", "master"].contains(where: hasRole)
    runsPods = hasRole("worker") ? true : nil
    version = kubelet.flatMap(KubernetesVersion.init)
    distribution = Self.distribution(
      name: name, kubelet: kubelet ?? "", system: system ?? "", label: label)
  }

  /// Fails for an object without a name.
  init?(_ object: JSONNode) {
    guard let name = object["metadata"]?["name"]?.text else { return nil }
    let (labels, spec, status) = (object["metadata"]?["labels"], object["spec"], object["status"])
    self.init(
      name: name,
      addresses: (status?["addresses"]?.elements ?? []).compactMap { $0["address"]?.text },
      kubelet: status?["nodeInfo"]?["kubeletVersion"]?.text,
      system: status?["nodeInfo"]?["osImage"]?.text, label: { labels?[$0]?.text })
    identity = [object["metadata"]?["uid"]?.text, spec?["providerID"]?.text]
    provider = identity[1].map { String($0.prefix { $0 != ":" }) }
    // Kubernetes itself adds the taints with this prefix, for as long as a condition lasts.
    taints = (spec?["taints"]?.elements ?? []).filter {
      $0["effect"]?.text != "PreferNoSchedule"
    }
    .compactMap { $0["key"]?.text }.filter { !$0.hasPrefix("node.kubernetes.io/") }
    if spec != nil { runsPods = taints.isEmpty }
    if taints.contains("node-role.kubernetes.io/control-plane") { isControlPlane = true }
    maxPods = status?["allocatable"]?["pods"]?.text.flatMap { Int($0) }.flatMap {
      1...1_000 ~= $0 ? $0 : nil
    }
    let ready = status?["conditions"]?.elements?.first { $0["type"]?.text == "Ready" }
    isReady = ready.map { $0["status"]?.text?.lowercased() == "true" } ?? true
    isCordoned = spec?["unschedulable"]?.text == "true"
  }

  static func describesNode(_ object: JSONNode) -> Bool {
    object["kind"]?.string == "Node" || object["status"]?["nodeInfo"] != nil
  }

  var isWorker: Bool { !isControlPlane && !hasEtcdRole }

  /// Whether anything but its name tells it from a node of another cluster.
  var isIdentifiable: Bool { hosts.count > 1 || identity.contains { $0 != nil } }

  /// Returns whether `other`, which has the same name, cannot be the same machine.
  func contradicts(_ other: ClusterNode) -> Bool {
    func facts(_ node: ClusterNode) -> [String?] {
      node.identity + [node.region, node.zone, node.version.map { "\($0.minor)" }]
    }
    let addresses = (hosts.dropFirst(), other.hosts.dropFirst())
    return zip(facts(self), facts(other)).contains { $0 != nil && $1 != nil && $0 != $1 }
      || !addresses.0.isEmpty && !addresses.1.isEmpty
        && !addresses.0.contains(where: addresses.1.contains)
  }

  private static func distribution(
    name: String, kubelet: String, system: String, label: (String) -> String?
  ) -> Distribution? {
    let suffix = kubelet.drop { $0 != "+" && $0 != "-" }
    let marks: KeyValuePairs<String, Distribution> = [
      "+k3s": .k3s, "+rke2": .rke2, "-eks": .eks, "-gke": .gke,
    ]
    if let mark = marks.first(where: { suffix.hasPrefix($0.key) }) { return mark.value }
    if label("kubernetes.azure.com/cluster") != nil || name.hasPrefix("aks-") { return .aks }
    // Many releases of OpenShift have the commit in the kubelet's version.
    let hasCommit = suffix.count == 8 && suffix.first == "+" && Int(suffix, radix: 16) != nil
    let isOpenShift =
      label("node.openshift.io/os_id") != nil || system.hasPrefix("Red Hat Enterprise Linux CoreOS")
    return isOpenShift || hasCommit ? .openshift : nil
  }

  /// Returns the cloud region called `label`, unless the node runs at another provider.
  func cloudRegion(named label: String) -> CloudRegion? {
    let clouds: [String: CloudProvider] = [
      "aws": .aws, "azure": .azure, "gce": .gcp, "ibm": .ibm, "ibmvpc": .ibm,
    ]
    let cloud = provider.flatMap { clouds[$0] }
    let namesNoCloud = [nil, "", "k3s", "rke2", "kind", "talos"].contains(provider)
    let found = RegionCatalogue.builtIn.regions.filter {
      ($0.provider == cloud || namesNoCloud) && $0.name == label.lowercased()
    }
    return found.count == 1 ? found[0] : nil
  }
}

extension JSONNode {
  /// A scalar as text. Labels and flags that were written by hand need not be strings.
  var text: String? {
    switch value {
    case .string(let text), .number(let text): text
    case .bool(let flag): String(flag)
    default: nil
    }
  }
}
