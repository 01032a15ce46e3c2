import FedsimControlPlane
import FedsimJSON
import FedsimText
import FedsimYAML

// Finds settings in manifests and in the configuration files of kubeadm, k3s, RKE2, Talos and the
// kubelet. All of these put a program's flags somewhere below a key that is named after it.
extension ConfigurationReader {
  private static let kinds: [String] = [
    "ClusterConfiguration", "InitConfiguration", "JoinConfiguration", "KubeletConfiguration",
    "KubeSchedulerConfiguration",
  ]
  /// The keys that only k3s has, that only RKE2 has, and that both have.
  private static let k3sKeys: [String] = ["cluster-init", "flannel-backend", "flannel-iface"]
  private static let rke2Keys: [String] = ["cni", "profile", "control-plane-resource-requests"]
  private static let rancherKeys: [String] = [
    "tls-san", "write-kubeconfig-mode", "node-taint", "node-label", "agent-token", "etcd-arg",
    "kube-apiserver-arg", "kube-controller-manager-arg", "kube-scheduler-arg", "kubelet-arg",
    "datastore-endpoint", "etcd-expose-metrics", "node-external-ip",
  ]

  /// Reads one document, and returns whether its structure shows that it has no lines missing at
  /// its end. `isWhole` says that its brackets or an enclosing list show that.
  mutating func read(document: JSONNode, isWhole: Bool, isDamaged: Bool) -> Bool {
    guard !UnusedInput.isScenario(document) else { return true }
    let spec = document["spec"]?["template"]?["spec"] ?? document["spec"]
    guard let containers = spec?["containers"]?.elements else {
      identify(document)
      walk(document, in: document["kind"] == nil ? .unknown : .foreign, depth: 0)
      return isWhole
    }
    // The volumes follow the containers in every manifest that a tool has written.
    let isLast = spec?.members?.last?.key == "containers" && document.members?.last?.key == "spec"
    let hasEnd = isWhole || !isLast && !isDamaged
    let isStaticPod = document["metadata"]?["labels"]?["tier"]?.text == "control-plane"
    for container in containers {
      read(container: container, isWhole: hasEnd, isStaticPod: isStaticPod)
    }
    let programs = Component.allCases.filter(configuration.components.contains).map(\.rawValue)
    if !programs.isEmpty { configuration.format = "a manifest of \(programs.listed)" }
    return hasEnd
  }

  private mutating func read(container: JSONNode, isWhole: Bool, isStaticPod: Bool) {
    let arguments = (container["command"]?.elements ?? []) + (container["args"]?.elements ?? [])
    let words = arguments.compactMap(\.text).flatMap(Self.words)
    let image = container["image"]?.text ?? ""
    guard
      let component = Self.parts(ofImage: image).component
        ?? container["name"]?.text.flatMap(Component.init)
        ?? words.lazy.compactMap(Self.program).first
    else { return }
    configuration.components.insert(component)
    _ = read(words, in: .program(component))
    for variable in container["env"]?.elements ?? [] {
      walk(variable, in: .program(component), depth: 0)
    }
    read(image: image)
    guard isWhole else { return }
    let isFromKubeadm = isStaticPod && words.contains { $0.contains("=/etc/kubernetes/pki/") }
    let names = words.map { $0.prefix { $0 != "=" }.dropFirst(2) }
    missing += (isFromKubeadm ? component.flagsOfKubeadm : []).filter { !names.contains($0[...]) }
      .map { "--" + $0 }
    if image.isEmpty { missing.append("the image") }
    guard missing.isEmpty else { return }
    configuration.wholeCommands.insert(component)
    guard component == .apiServer else { return }
    let probes = ["livenessProbe", "readinessProbe"].compactMap { container[$0] }
    configuration.hasProbes = !probes.isEmpty
    if probes.contains(where: { $0["httpGet"]?["path"]?.text?.contains("exclude=etcd") == true }) {
      configuration.ignored.append("exclude=etcd in a probe of kube-apiserver")
    }
  }

  /// Returns the program and the tag of an image reference.
  private static func parts(ofImage image: String) -> (component: Component?, tag: String?) {
    let parts = image.prefix { $0 != "@" }.split(separator: "/").last?.split(separator: ":") ?? []
    var name = parts.first ?? ""
    for prefix in ["hardened-", "mirrored-", "coreos-"] { name = name.trimmingPrefix(prefix) }
    if name.hasSuffix("64") { name = name.dropLast("-amd64".count) }
    return (Component(rawValue: String(name)), parts.dropFirst().first.map(String.init))
  }

  private mutating func read(image: String) {
    guard case (let component, let tag?) = Self.parts(ofImage: image) else { return }
    if tag.contains("-rke2r") { configuration.distribution = (.rke2, .read("an image's tag")) }
    if component == .etcd {
      configuration.etcdVersion = tag
    } else if component != nil || tag.contains("-rke2r") {
      configuration.kubernetesVersion = KubernetesVersion(tag) ?? configuration.kubernetesVersion
    }
  }

  /// Recognizes the files that count as input even if they set no flag.
  private mutating func identify(_ document: JSONNode) {
    func has(_ keys: [String]) -> Bool {
      keys.contains { document[$0] ?? document[$0 + "+"] != nil }
    }
    let talos = ["type", "token", "kubelet", "install", "etcd", "apiServer", "controlPlane"]
    if let kind = document["kind"]?.string, Self.kinds.contains(kind) {
      configuration.format = "\(kind.hasPrefix("I") ? "an" : "a") \(kind)"
      configuration.components.insert(kind == "KubeletConfiguration" ? .kubelet : .apiServer)
      if kind == "JoinConfiguration", document["controlPlane"] == nil {
        configuration.components = [.kubelet]
      } else if let taints = document["nodeRegistration"]?["taints"]?.elements {
        configuration.runsPods = taints.isEmpty
      }
    } else if let kind = document["kind"]?.string, kind.hasPrefix("Kube"), kind.hasSuffix("Config"),
      case .program(let component) = Self.scope(named: kind)
    {
      configuration.format = "a document of Talos for \(component.rawValue)"
      configuration.components.insert(component)
    } else if talos.contains(where: { document["machine"]?[$0] ?? document["cluster"]?[$0] != nil })
    {
      configuration.format = "a machine configuration of Talos"
      configuration.components.insert(.apiServer)
    } else if has(Self.k3sKeys + Self.rke2Keys + Self.rancherKeys) && document["kind"] == nil
      || has(["token"]) && has(["server"])
    {
      let port = document["server"]?.text?.split(separator: ":").last?.prefix(4)
      let isRKE2 = has(Self.rke2Keys) || port == "9345"
      configuration.format = "a config.yaml of k3s or RKE2"
      configuration.distribution = (
        isRKE2 ? .rke2 : .k3s,
        isRKE2 || has(Self.k3sKeys) || port == "6443"
          ? .read("its config.yaml") : .assumed("the config.yaml may also be that of RKE2")
      )
      let taints = document["node-taint"].map { $0.elements ?? [$0] } ?? []
      if taints.contains(where: { $0.text?.contains(":No") == true }) {
        configuration.runsPods = false
      }
    }
  }

  /// Reads all settings in `node`. `depth` counts the documents that are nested as text.
  private mutating func walk(_ node: JSONNode, in outer: Scope, depth: Int) {
    var scope = node["kind"]?.string.flatMap(Self.scope) ?? outer
    if let value = node["value"], let name = (node["name"] ?? node["path"])?.text {
      // An entry of a list of flags or variables, or an operation of a JSON patch.
      let keys = name.split(separator: "/")
      for key in keys.dropLast() { scope = Self.scope(named: key) ?? scope }
      return read(key: String(keys.last ?? ""), value, in: scope, depth: depth)
    }
    for member in node.members ?? [] where member.key != "metadata" && member.key != "status" {
      read(key: member.key, member.value, in: scope, depth: depth)
    }
    for element in node.elements ?? [] { walk(element, in: scope, depth: depth) }
    guard let text = node.string else { return }
    noteLabel(text)
    if text.contains("\n") && text.contains(": ") && depth < 2 {
      let bytes = Array(text.utf8)
      let inner = YAMLParser.parseValue(in: bytes, range: bytes.indices, ignoring: []).value
      if depth == 0, inner["kind"] != nil { identify(inner) }
      walk(inner, in: inner["kind"] == nil ? scope : .foreign, depth: depth + 1)
    } else if text.contains("=") || text.hasPrefix("--") {
      // k3s lists flags without their dashes.
      let isBare = !text.hasPrefix("-") && !text.hasPrefix("ETCD_") && !text.contains(" ")
      _ = read(Self.words(in: isBare ? "--" + text : text), in: scope)
    }
  }

  private mutating func read(key: String, _ value: JSONNode, in scope: Scope, depth: Int) {
    noteLabel(key)
    let items = value.elements?.compactMap(\.text) ?? []
    // Talos accepts a list where a flag has several values.
    let text = value.text ?? (items.isEmpty ? nil : items.joined(separator: ","))
    if let text = value.value == .null ? "" : text, add(key[...], text, in: scope) { return }
    switch (Self.key(key), text) {
    case ("kubernetesversion", let text?): configuration.kubernetesVersion = KubernetesVersion(text)
    case ("image", let text?) where scope != .foreign: read(image: text)
    case ("imagetag", let text?) where scope == .program(.etcd): configuration.etcdVersion = text
    case ("endpoints", let text?) where scope == .program(.etcd):
      _ = add("etcd-servers", text, in: .program(.apiServer))
    case ("allowschedulingoncontrolplanes", let text?), ("allowschedulingonmasters", let text?):
      configuration.runsPods = Bool(text)
      configuration.components.insert(.apiServer)
    case ("datastoreendpoint", _): configuration.ignored.append("datastore-endpoint")
    case ("qps", let text?) where scope == .program(.scheduler):
      _ = add("kube-api-qps", text, in: scope)
    default: walk(value, in: Self.scope(named: key) ?? scope, depth: depth)
    }
  }

  private mutating func noteLabel(_ text: String) {
    let fact = "a region or zone label, which is read only from a node list"
    if text.hasPrefix("topology.kubernetes.io/"), !configuration.ignored.contains(fact) {
      configuration.ignored.append(fact)
    }
  }
}
