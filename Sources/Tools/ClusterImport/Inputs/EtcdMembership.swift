import FedsimJSON

/// The id of an etcd member or cluster. Ids are compared as doubles, because jq and JavaScript
/// round them to that precision.
struct EtcdID: Equatable {
  private let value: Double

  init?(hexadecimal text: String) {
    guard let number = UInt64(text, radix: 16), number != 0 else { return nil }
    value = Double(number)
  }

  /// Reads a number, or a string in decimal (etcd's HTTP gateway) or hexadecimal (`--hex`).
  init?(_ node: JSONNode?) {
    guard let text = node?.text else { return nil }
    let isHexadecimal = node?.string != nil && text.count <= 16
    let number = isHexadecimal ? UInt64(text, radix: 16).map { Double($0) } : Double(text)
    guard let number, 1...0x1p64 ~= number else { return nil }
    value = number
  }

  /// The id as etcdctl's tables show it. Its last three digits may be rounded.
  var hexadecimal: String { String(UInt64(exactly: value.rounded()) ?? .max, radix: 16) }
}

struct ListedMember {
  var id: EtcdID?
  var name: String?
  /// The hosts of the member's URLs.
  var hosts: [String] = []
  var isLearner: Bool = false
  var isLeader: Bool = false
  var isHealthy: Bool = true
  /// The URL that a health check has tried, which is all that it tells about a member.
  var endpoint: String?
  /// Whether `endpoint status` has failed for that URL, so that no entry of the status has it.
  var lacksStatus: Bool = false
  /// What the member reports in an endpoint status; nil if it has no entry there. Older
  /// releases of Talos print no version, which is then empty.
  var version: String?
  var term: Double = 0
  var leader: EtcdID?
  var quota: Double?

  /// Adds the host of `url`, unless it is a loopback address, which identifies no machine.
  mutating func addHost(of url: String) {
    let address =
      url.split(separator: "//").last?.prefix { $0 != "/" }.split(separator: "@").last ?? ""
    let host =
      address.hasPrefix("[")
      ? address.dropFirst().prefix { $0 != "]" } : address.prefix { $0 != ":" }
    let isLocal = ["localhost", "::1", "0.0.0.0", ""].contains(host) || host.hasPrefix("127.")
    if !isLocal, hosts.count < 16, !hosts.contains(String(host)) { hosts.append(String(host)) }
  }
}

extension ListedMember {
  init(endpoint: String, isHealthy: Bool) {
    self.init(isHealthy: isHealthy, endpoint: endpoint)
    addHost(of: endpoint)
  }
}

/// What all reports of etcdctl together say about a cluster.
struct EtcdMembership {
  private(set) var members: [ListedMember] = []
  /// The entries of health checks and the endpoints without a status, which have no ids.
  private(set) var endpoints: [ListedMember] = []
  /// Whether `members` comes from a member list, and so includes members that are down.
  private(set) var isComplete: Bool = false
  private(set) var leader: EtcdID?
  /// The number of entries in the member list, if there is one.
  private(set) var listed: Int?
  private var leaderTerm: Double = -1
  private var cluster: (id: EtcdID, file: String)?

  var hasStatus: Bool { members.contains { $0.version != nil } }
  var isEmpty: Bool { members.isEmpty && endpoints.isEmpty }

  mutating func add(_ report: EtcdReport, from file: String) throws(ImportError) {
    for id in report.clusters {
      if let cluster, cluster.id != id { throw Self.differentClusters(cluster.file, file) }
      cluster = (id, file)
    }
    if report.kind == .memberList, report.isComplete {
      (isComplete, listed) = (true, report.members.count)
    }
    for entry in report.members {
      guard let id = entry.id else {
        endpoints.removeAll { $0.endpoint == entry.endpoint }
        endpoints.append(entry)
        try ImportLimit.members.check(endpoints.count)
        continue
      }
      let index = try index(of: id)
      var member = members[index]
      (member.name, member.isLearner) = (entry.name ?? member.name, entry.isLearner)
      (member.version, member.quota) = (
        entry.version ?? member.version, entry.quota ?? member.quota
      )
      member.isHealthy = member.isHealthy && entry.isHealthy
      member.hosts = Array((member.hosts + entry.hosts).distinct.prefix(16))
      members[index] = member
      if entry.term > leaderTerm, let id = entry.isLeader ? id : entry.leader {
        (leader, leaderTerm) = (id, entry.term)
      }
    }
  }

  /// Returns the index of the member `id`, which is added if it is new.
  mutating func index(of id: EtcdID) throws(ImportError) -> Int {
    if let index = members.firstIndex(where: { $0.id == id }) { return index }
    members.append(ListedMember(id: id))
    try ImportLimit.members.check(members.count)
    return members.count - 1
  }

  private static func differentClusters(_ first: String, _ second: String) -> ImportError {
    let files = first == second ? "'\(first)' describes" : "'\(first)' and '\(second)' describe"
    return ImportError(
      message: "\(files) different etcd clusters. Import one cluster at a time, or put each "
        + "cluster's node list before its other files.")
  }
}
