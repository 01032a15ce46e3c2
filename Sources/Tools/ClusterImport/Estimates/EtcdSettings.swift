import FedsimControlPlane
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimText

/// The scenario keys of the imported etcd cluster, other than its members.
struct EtcdSettings {
  private(set) var values: [CommentedValue] = []
  /// The settings, of which these keys have taken their share.
  private(set) var flags: SettingReader
  /// In seconds.
  private(set) var electionTimeout: Double = 1

  init(_ inventory: ClusterInventory, _ list: MemberList, _ layout: SiteLayout) {
    flags = SettingReader(inventory.configuration)
    let scrapes = list.latestScrapes
    let source = inventory.membership.leader == nil ? "scrapes" : "endpoint status"
    let voter = list.members.firstIndex { !$0.isLearner } ?? 0
    if Set(layout.memberRegions).count > 1 {
      add(
        "leader", .string(layout.regions[layout.memberRegions[list.leader ?? voter]].name),
        list.leader.map {
          layout.guessedMembers.contains($0)
            ? .assumed("the leader matches no node") : .read(source)
        } ?? .assumed("any member can lead"))
    }
    add("preset", "cloud", .assumed("the processing times of a machine with 8 vCPUs"))
    addVersion(inventory, scrapes)
    addTiming(inventory.distribution?.value)
    let reported =
      (list.members.map(\.quota) + scrapes.map { $0.total("etcd_server_quota_backend_bytes") })
      .compactMap(\.self).first { 1...1e12 ~= $0 }
    let configured = flags.integer(.etcd, "quota-backend-bytes", in: 1...1_000_000_000_000)
    if let bytes = reported.map({ Int64($0) }) ?? configured {
      add(
        "quota", .string(UnitTable.size.text(bytes)),
        .read(reported == nil ? "--quota-backend-bytes" : "reported by etcd"))
      if let configured, abs(configured - bytes) > bytes / 20 {
        flags.ignore(.etcd, "quota-backend-bytes", because: "etcd reports another quota")
      }
    }
    addStorage()
    addDisks(list, layout)
  }

  private mutating func add(_ key: String, _ value: JSONNode, _ origin: Origin) {
    values.append(CommentedValue(key, value, origin))
  }

  private mutating func addStorage() {
    if let count = flags.integer(.etcd, "snapshot-count", in: 1...100_000_000) {
      add("snapshotEvery", .number(count), .read("--snapshot-count"))
    }
    if let count = flags.integer(.etcd, "snapshot-catchup-entries", in: 1...100_000_000) {
      add("snapshotCatchUpEntries", .number(count), .read("--snapshot-catchup-entries"))
    }
    if let preVote = flags.flag(.etcd, "pre-vote") {
      add("preVote", .bool(preVote), .read("--pre-vote"))
    }
    if flags.text(.etcd, "wal-dir")?.isEmpty == false {
      add(
        "dedicatedWalDisk", .bool(true), .assumed("--wal-dir is set, but may be on the same disk"))
    }
    if let time = flags.duration(.apiServer, "etcd-compaction-interval", atLeast: 0) {
      add(
        "compactEvery", .string(time == 0 ? "never" : durationText(time)),
        .read("--etcd-compaction-interval"))
    }
    flags.ignore(.etcd, "config-file", because: "it only names a file; import that file too")
  }

  private mutating func addVersion(_ inventory: ClusterInventory, _ scrapes: [MetricsScrape]) {
    let reported =
      inventory.membership.members.compactMap(\.version).filter { !$0.isEmpty }
      + scrapes.flatMap { $0.values(of: "server_version", in: "etcd_server_version") }
    let found = (reported.isEmpty ? [flags.configuration.etcdVersion ?? ""] : reported).compactMap {
      text in
      text.prefixMatch(of: /v?([0-9])\.([0-9]{1,2})\.([0-9]{1,2})/)
        .map { [$0.1, $0.2, $0.3].map { Int($0) ?? 0 } }
    }
    // A cluster behaves like its oldest member.
    guard let oldest = found.min(by: { $0.lexicographicallyPrecedes($1) }) else {
      let kubernetes = inventory.version?.minor ?? .max
      let minor = kubernetes < 22 ? "3.4" : kubernetes < 34 ? "3.5" : "3.6"
      return add(
        "version", .string(minor),
        .assumed(kubernetes == .max ? "a current release" : "usual for this Kubernetes release"))
    }
    let text = oldest.map(String.init).joined(separator: ".")
    if EtcdVersion(text) != nil {
      add(
        "version", .string(text), .read(reported.isEmpty ? "its configuration" : "reported by etcd")
      )
    } else {
      let nearest = oldest.lexicographicallyPrecedes([3, 4]) ? "3.4.0" : "\(EtcdVersion.standard)"
      add("version", .string(nearest), .assumed("the nearest to \(text) that fedsim models"))
    }
  }

  private mutating func addTiming(_ distribution: Distribution?) {
    let names = ["heartbeat-interval", "election-timeout"]
    var given = [
      flags.integer(.etcd, names[0], in: 1...10_000),
      flags.integer(.etcd, names[1], in: 5...50_000),
    ]
    let own = ["heartbeat", "electionTimeout"].map { key in
      distribution?.etcdSettings.first { $0.key == key }.flatMap { SettingReader.seconds($0.value) }
    }
    let standard = zip(own, [100, 1_000]).map { $0.map { Int64($0 * 1_000) } ?? $1 }
    if given[1] ?? standard[1] < (given[0] ?? standard[0]) * EtcdTiming.minimumElectionTicks {
      for name in names { flags.ignore(.etcd, name, because: "etcd would refuse these timers") }
      given = [nil, nil]
    }
    electionTimeout = Double(given[1] ?? standard[1]) / 1_000
    let configuration = flags.configuration
    let isWhole =
      configuration.wholeCommands.contains(.etcd) && configuration[.etcd, "config-file"] == nil
      && configuration[.etcd, "listen-peer-urls"] != nil
    for (index, key) in ["heartbeat", "electionTimeout"].enumerated() {
      let owner = own[index] == nil ? "etcd" : distribution?.rawValue ?? ""
      let origin: Origin =
        given[index] != nil
        ? .read("--\(names[index])")
        : isWhole && configuration[.etcd, names[index]] == nil && own[index] == nil
          ? .read("etcd's default, as --\(names[index]) is not set")
          : .assumed("\(owner)'s default")
      add(key, .string(durationText((given[index] ?? standard[index]) * 1_000_000)), origin)
    }
  }

  private mutating func addDisks(_ list: MemberList, _ layout: SiteLayout) {
    func merged(_ name: String, _ scrapes: [MetricsScrape]) -> BucketHistogram? {
      BucketHistogram(merging: scrapes.compactMap { $0.histogram(name) })
    }
    if let commit = merged(MetricsScrape.backendCommit, list.latestScrapes) {
      add(
        "processing", ["backendCommit": .string(min(1, commit.quantile(0.5).value).secondsText)],
        .estimated("the scrapes' median"))
    }
    guard let all = merged(MetricsScrape.fsync, list.latestScrapes) else {
      return add("disk", "cloud-ssd-fleet", .assumed("a typical cloud SSD"))
    }
    let regions = Set(layout.memberRegions).sorted()
    let own = regions.compactMap { region -> CommentedValue? in
      let scrapes = zip(list.scrapes, layout.memberRegions).filter { $1 == region }
      return merged(MetricsScrape.fsync, scrapes.compactMap(\.0.last))
        .map { Self.disk(layout.regions[region].name, $0) }
    }
    let others = own.count < regions.count ? Self.disk("default", all) : nil
    values.append(
      own.count < 2 ? Self.disk("disk", all) : CommentedValue("disk", object: own + [others]))
  }

  private static func disk(_ key: String, _ histogram: BucketHistogram) -> CommentedValue {
    let points = histogram.points
    let pairs = points.map { point -> String in
      let share = NumberText.fixed(Int64(point.partsPerMillion), per: 1_000_000, decimals: 6)
      return "[\(NumberText.trimmed(share)), \"\(point.seconds.secondsText)\"]"
    }
    let rows = stride(from: 0, to: pairs.count, by: 4).map {
      CommentedValue(nil, .verbatim(pairs.dropFirst($0).prefix(4).joined(separator: ", ")))
    }
    let isOpen = points.last?.seconds == BucketHistogram.longest
    return CommentedValue(
      key, list: rows,
      .estimated(
        "the buckets of WAL fsyncs"
          + (isOpen ? "; the longest stalls are assumed to take 16 s" : "")))
  }
}
