/// A line of `etcdctl member list`, `endpoint status` or `endpoint health`, in the table or the
/// simple form, or of `talosctl etcd`. Columns differ between releases and headers get lost, so the
/// values tell them apart.
struct EtcdRow {
  enum Content {
    case border, header
    case entry(EtcdReport.Kind, ListedMember)
  }

  let content: Content
  let hasBorders: Bool

  init?(_ line: String) {
    hasBorders = line.hasPrefix("|") || line.hasPrefix("+")
    if hasBorders, line.utf8.count > 8, line.utf8.allSatisfy("+-|: ".utf8.contains) {
      guard line.last == line.first else { return nil }
      content = .border
      return
    }
    guard !hasBorders || line.hasSuffix("|") else { return nil }
    // Several URLs in one cell are separated by a comma without a space.
    let parts =
      hasBorders
      ? line.dropFirst().split(separator: "|", omittingEmptySubsequences: false)
      : line.contains(",") ? line.split(separator: ", ", omittingEmptySubsequences: false) : []
    let cells = parts.map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
    let words =
      line.utf8.count < 1_000 ? line.split(whereSeparator: \.isWhitespace).map(String.init) : []
    if hasBorders && ["ENDPOINT", "ID"].contains(cells.first) && cells.count > 3
      || words.starts(with: ["NODE", "ID", "HOSTNAME"])
      || words.starts(with: ["NODE", "MEMBER", "DB"])
    {
      content = .header
    } else if let member = Self.member(cells) ?? Self.memberOfVersion2(line)
      ?? Self.memberOfTalos(words)
    {
      content = .entry(.memberList, member)
    } else if let member = Self.status(cells) ?? Self.statusOfTalos(words) {
      content = .entry(.status, member)
    } else if let member = Self.health(cells, line: line) {
      content = .entry(.health, member)
    } else if let member = Self.unreachable(words) {
      content = .entry(.failures, member)
    } else {
      return nil
    }
  }

  /// Reads ID, STATUS, NAME, PEER ADDRS, CLIENT ADDRS and, from 3.4 on, IS LEARNER.
  private static func member(_ cells: [String]) -> ListedMember? {
    guard cells.count >= 5, ["started", "unstarted"].contains(cells[1]),
      let id = EtcdID(hexadecimal: cells[0]),
      cells.count == 5 || ["true", "false", ""].contains(cells[5])
    else { return nil }
    var member = ListedMember(id: id, name: cells[2].isEmpty ? nil : cells[2])
    for url in (cells[3] + "," + cells[4]).split(separator: ",") { member.addHost(of: String(url)) }
    member.isLearner = cells.dropFirst(5).first == "true"
    member.isHealthy = cells[1] == "started"
    return member
  }

  /// Reads NODE, ID, HOSTNAME, PEER URLS, CLIENT URLS and LEARNER of `talosctl etcd members`.
  private static func memberOfTalos(_ words: [String]) -> ListedMember? {
    guard words.count == 6, words[3].contains("://"), Bool(words[5]) != nil else { return nil }
    return member([words[1], "started"] + words[2...])
  }

  /// Reads NODE, MEMBER, DB SIZE, IN USE, LEADER, RAFT INDEX, RAFT TERM, RAFT APPLIED INDEX and
  /// LEARNER of `talosctl etcd status`, and the PROTOCOL that newer releases add.
  private static func statusOfTalos(_ words: [String]) -> ListedMember? {
    guard words.count >= 12, words[6].hasSuffix("%)"), let id = EtcdID(hexadecimal: words[1]),
      let term = UInt64(words[9]), let isLearner = Bool(words[11])
    else { return nil }
    var member = ListedMember(id: id)
    member.addHost(of: words[0])
    (member.term, member.isLearner) = (Double(term), isLearner)
    member.version = words.dropFirst(12).first { $0.wholeMatch(of: /\d+\.\d+\.\d+/) != nil } ?? ""
    member.leader = EtcdID(hexadecimal: words[7])
    member.isLeader = member.leader == id
    return member
  }

  /// Reads "ID: name=NAME peerURLs=URLS clientURLs=URLS isLeader=BOOL".
  private static func memberOfVersion2(_ line: String) -> ListedMember? {
    guard line.contains(": name="),
      let match = line.wholeMatch(
        of: /(\w+): name=(\S*) peerURLs=(\S+) clientURLs=(\S*)(?: isLeader=(true|false))?/),
      var member = member([match.1, "started", match.2, match.3, match.4].map(String.init))
    else { return nil }
    member.isLeader = match.5 == "true"
    return member
  }

  /// Reads ENDPOINT, ID, VERSION, the sizes, IS LEADER, from 3.4 on IS LEARNER, and RAFT TERM. From
  /// 3.6 on, the last of three sizes is the quota.
  private static func status(_ cells: [String]) -> ListedMember? {
    guard cells.count >= 7, let id = EtcdID(hexadecimal: cells[1]),
      cells[2].count(where: { $0 == "." }) >= 2,
      let first = cells.dropFirst(4).firstIndex(where: { Bool($0) != nil }),
      let term = cells[first...].lazy.compactMap({ UInt64($0) }).first
    else { return nil }
    var member = ListedMember(id: id)
    member.addHost(of: cells[0])
    (member.version, member.term) = (cells[2], Double(term))
    (member.isLeader, member.isLearner) = (cells[first] == "true", cells[first + 1] == "true")
    if cells[3..<first].count(where: { $0.hasSuffix("B") }) == 3 {
      member.quota = bytes(cells[first - 1])
    }
    return member
  }

  /// Returns the size that etcdctl has rounded to two digits, as a whole number of GiB if one fits.
  private static func bytes(_ text: String) -> Double? {
    let words = text.split(separator: " ")
    let units: [Substring: Double] = ["kB": 1e3, "MB": 1e6, "GB": 1e9]
    guard words.count == 2, let number = Double(words[0]), let unit = units[words[1]] else {
      return nil
    }
    let whole = (number * unit / 0x1p30).rounded() * 0x1p30
    return abs(whole / unit - number) <= (number < 10 ? 0.05 : 0.5) ? whole : number * unit
  }

  /// Reads "Failed to get the status of endpoint URL (ERROR)".
  private static func unreachable(_ words: [String]) -> ListedMember? {
    let opening = ["Failed", "to", "get", "the", "status", "of", "endpoint"]
    guard words.starts(with: opening), words.count > opening.count + 1 else { return nil }
    var member = ListedMember(endpoint: words[opening.count], isHealthy: false)
    member.lacksStatus = true
    return member
  }

  private static func health(_ cells: [String], line: String) -> ListedMember? {
    if cells.count >= 4, cells[0].contains(":"), let isHealthy = Bool(cells[1]) {
      return ListedMember(endpoint: cells[0], isHealthy: isHealthy)
    }
    let words = line.split(separator: " ", maxSplits: 3)
    guard words.count > 2, words[1] == "is", ["healthy:", "unhealthy:"].contains(words[2]) else {
      return nil
    }
    return ListedMember(endpoint: String(words[0]), isHealthy: words[2] == "healthy:")
  }
}

/// Collects the rows of one table of etcdctl, and checks its borders.
struct EtcdTable {
  /// Nil before the first entry.
  private(set) var report: EtcdReport?
  private(set) var hasBorders: Bool = false
  private var hasHeader: Bool = false
  private var isClosed: Bool = false

  /// The damage that the borders show.
  var problem: String? {
    guard hasBorders else { return nil }
    return !hasHeader
      ? "the start of the table is missing" : isClosed ? nil : "the end of the table is missing"
  }

  /// Returns whether `row` continues this table.
  func accepts(_ row: EtcdRow) -> Bool {
    switch row.content {
    case .border: true
    case .header: report == nil
    case .entry(let kind, _): report.map { $0.kind == kind && hasBorders == row.hasBorders } ?? true
    }
  }

  mutating func add(_ row: EtcdRow) throws(ImportError) {
    switch row.content {
    case .border: isClosed = true
    case .header: hasHeader = true
    case .entry(let kind, let member):
      (hasBorders, isClosed) = (row.hasBorders, false)
      report = report ?? EtcdReport(kind: kind)
      try report?.add(member)
    }
  }
}
