import FedsimJSON

/// The output of one `etcdctl member list`, `endpoint status` or `endpoint health`.
struct EtcdReport {
  enum Kind: String {
    case memberList = "a member list"
    case status = "an endpoint status"
    case health = "a health check"
    /// The lines that `endpoint status` prints for the members that do not answer.
    case failures = "an error report"
  }

  let kind: Kind
  /// The entries, of which several can describe one member.
  private(set) var members: [ListedMember] = []
  /// Whether no entry is known to be missing.
  var isComplete: Bool = true
  private(set) var clusters: [EtcdID] = []
  private(set) var problems: [String] = []

  init(kind: Kind) { self.kind = kind }

  /// Reads the JSON form. Fails if `value` is something else.
  init?(_ value: JSONNode, isDamaged: Bool) throws(ImportError) {
    let list = value["header"] == nil ? nil : value["members"]?.elements
    let entries = list ?? value.elements ?? [value]
    guard let first = entries.first else { return nil }
    kind = list != nil ? .memberList : first["health"] != nil ? .health : .status
    guard entries.prefix(100).contains(where: { entry($0) != nil }) else { return nil }
    for node in entries {
      if let member = entry(node) { try add(member) } else { isComplete = false }
    }
    if !isComplete {
      problems.append("an entry of \(kind.rawValue) is incomplete, and is left out")
    }
    if isDamaged { isComplete = false }
    let headers = (list == nil ? entries : [value]).compactMap { ($0["Status"] ?? $0)["header"] }
    clusters = headers.compactMap { EtcdID($0["cluster_id"]) }
    let isRounded = headers.contains { header in
      [header["cluster_id"], header["member_id"]].map { $0?.text ?? "" }
        .allSatisfy { $0.count > 17 && ($0.hasSuffix("00") || $0.contains("e")) }
    }
    if isRounded {
      problems.append("a formatter has rounded the ids, so they are matched approximately")
    }
  }

  var description: String {
    let count = members.map { $0.id?.hexadecimal ?? $0.endpoint }.distinct.count
    let leader = members.firstIndex(where: \.isLeader).map { ", whose entry \($0 + 1) leads" }
    let noun = kind == .health || kind == .failures ? "endpoint" : "member"
    return "\(kind.rawValue) of \(counted(count, noun))" + (leader ?? "")
  }

  mutating func add(_ member: ListedMember) throws(ImportError) {
    members.append(member)
    // A status has an entry for each client URL of a member.
    try ImportLimit.members.check(kind == .memberList ? members.count : members.count / 4)
  }

  private func entry(_ node: JSONNode) -> ListedMember? {
    switch kind {
    case .health, .failures:
      return node["endpoint"]?.string.map {
        ListedMember(endpoint: $0, isHealthy: node["health"]?.text == "true")
      }
    case .memberList:
      guard let id = EtcdID(node["ID"]) else { return nil }
      var member = ListedMember(id: id, name: node["name"]?.text)
      member.isLearner = node["isLearner"]?.text == "true"
      let urls = (node["peerURLs"]?.elements ?? []) + (node["clientURLs"]?.elements ?? [])
      for url in urls.compactMap(\.string) { member.addHost(of: url) }
      return member
    case .status:
      let status = node["Status"] ?? node
      guard let version = status["version"]?.text, let id = EtcdID(status["header"]?["member_id"])
      else { return nil }
      var member = ListedMember(id: id)
      member.addHost(of: node["Endpoint"]?.string ?? "")
      (member.version, member.isLearner) = (version, status["isLearner"]?.text == "true")
      member.quota = status["dbSizeQuota"]?.text.flatMap(Double.init)
      member.term = status["raftTerm"]?.text.flatMap(Double.init) ?? 0
      member.leader = EtcdID(status["leader"])
      member.isLeader = member.leader == id
      return member
    }
  }
}
