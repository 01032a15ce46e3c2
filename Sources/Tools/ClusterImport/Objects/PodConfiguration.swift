import FedsimJSON

/// The parts of a pod's template that can name other services. Their values are only ever compared
/// with names, and the Secrets that they refer to are never read.
struct PodConfiguration {
  /// A ConfigMap that the pod uses.
  struct MapUse {
    let name: String
    /// The entry and the variable that gets it; nil if the pod takes all entries.
    var entry: (key: String, variable: String)?
    let isOptional: Bool
  }

  /// The image of the first container, without its registry, its path and its tag.
  private(set) var image: String = ""
  /// The values of the variables by their names, and the command lines with empty names.
  private(set) var values: [(name: String, text: String)] = []
  private(set) var variableNames: [String] = []
  private(set) var maps: [MapUse] = []
  private(set) var secretNames: [String] = []
  /// Whether it takes a key of a Secret in which Crunchy Data's operator puts its pooler's address.
  private(set) var asksForPooler: Bool = false
  /// Whether a Secret may hold an address, and whether a variable's name says that it holds that
  /// of a database.
  private(set) var mayHideAddress: Bool = false
  private(set) var hidesDatabaseAddress: Bool = false
  /// The kinds of databases whose product such a variable names, as `MONGO_URI` does.
  private(set) var hiddenProducts: [StoreKind] = []
  /// Whether a sidecar connects it to a provider's database.
  private(set) var hasDatabaseSidecar: Bool = false
  /// The names of the PersistentVolumeClaims that it mounts.
  private(set) var claimNames: [String] = []
  /// The limit on the CPU of the container with the largest request, as a multiple of that request;
  /// nil without a limit.
  private(set) var burst: Double?

  init(_ spec: JSONNode, namespace: String) {
    let containers = (spec["containers"]?.elements ?? []) + (spec["initContainers"]?.elements ?? [])
    let images = containers.map {
      String(($0["image"]?.text?.split(separator: "/").last ?? "").prefix { !":@".contains($0) })
    }
    image = images.first ?? ""
    hasDatabaseSidecar = images.contains {
      ["cloud-sql-proxy", "gce-proxy", "alloydb-auth-proxy"].contains($0)
    }
    // A limit is also the default of the request.
    let cpus = (spec["containers"]?.elements ?? []).map { container in
      let limit = Self.cores(container["resources"]?["limits"]?["cpu"])
      return (request: Self.cores(container["resources"]?["requests"]?["cpu"]) ?? limit ?? 0, limit)
    }
    if case (let request, let limit?)? = cpus.max(by: { $0.request < $1.request }) {
      burst = max(1, limit / request)
    }
    for container in containers { read(container, namespace: namespace) }
    for volume in spec["volumes"]?.elements ?? [] {
      if let claim = volume["persistentVolumeClaim"] {
        claimNames.append(claim["claimName"]?.text ?? "")
      }
      for source in [volume] + (volume["projected"]?["sources"]?.elements ?? []) {
        use(source["configMap"])
        secretNames += [source["secret"]?["secretName"]?.text].compactMap(\.self)
      }
    }
  }

  private static func cores(_ node: JSONNode?) -> Double? {
    guard let text = node?.text,
      let number = Double(text.hasSuffix("m") ? text.dropLast() : text[...]),
      number > 0, number.isFinite
    else { return nil }
    return text.hasSuffix("m") ? number / 1_000 : number
  }

  /// Replaces each "$(NAME)" with the value of that variable, as the kubelet does.
  static func expand(_ text: String, with variables: [Substring: String]) -> String {
    let parts = text.split(separator: "$", omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(into: String(parts[0])) { whole, part in
      let name = part.dropFirst().prefix { $0 != ")" }
      // A value that is longer than any host name stays unexpanded, which bounds the result.
      let value =
        part.first == "(" ? variables[name].flatMap { $0.utf8.count > 253 ? nil : $0 } : nil
      whole += value.map { $0 + part.dropFirst(name.count + 2) } ?? "$" + part
    }
  }

  private mutating func read(_ container: JSONNode, namespace: String) {
    var known: [Substring: String] = [:]
    func expanded(_ text: String) -> String { Self.expand(text, with: known) }
    for variable in container["env"]?.elements ?? [] {
      let name = variable["name"]?.text ?? ""
      variableNames.append(name)
      if let text = variable["value"]?.text.map(expanded) {
        values.append((name, text))
        known[name[...]] = text
      }
      if variable["valueFrom"]?["fieldRef"]?["fieldPath"]?.text == "metadata.namespace" {
        known[name[...]] = namespace
      }
      use(variable["valueFrom"]?["configMapKeyRef"], for: name)
      guard let secret = variable["valueFrom"]?["secretKeyRef"]?["name"]?.text else { continue }
      secretNames.append(secret)
      let entry = variable["valueFrom"]?["secretKeyRef"]?["key"]?.text ?? ""
      if entry.hasPrefix("pgbouncer-") { asksForPooler = true }
      let key = ValueName(name)
      mayHideAddress = mayHideAddress || key.isOfAddress || key.store != nil
      if key.isOfDatabaseAddress, let kind = StoreKind(productIn: name.words) {
        hiddenProducts.append(kind)
      }
      hidesDatabaseAddress =
        hidesDatabaseAddress || key.isOfDatabaseAddress
        || key.isOfAddress && key.store == nil && ValueName(entry).isOfDatabaseAddress
    }
    let words = (container["command"]?.elements ?? []) + (container["args"]?.elements ?? [])
    if !words.isEmpty {
      values.append(("", expanded(words.compactMap(\.text).joined(separator: " "))))
    }
    for source in container["envFrom"]?.elements ?? [] {
      use(source["configMapRef"])
      guard let secret = source["secretRef"]?["name"]?.text else { continue }
      secretNames.append(secret)
      mayHideAddress = true
    }
  }

  private mutating func use(_ reference: JSONNode?, for variable: String = "") {
    guard let name = reference?["name"]?.text else { return }
    maps.append(
      MapUse(
        name: name, entry: reference?["key"]?.text.map { ($0, variable) },
        isOptional: reference?["optional"]?.text == "true"))
  }
}
