/// The series of interest from one scrape of one etcd member's /metrics.
struct MetricsScrape {
  struct Sample {
    let name: String
    let labels: [String: String]
    /// The text of the name and the labels.
    let identity: String
    var value: Double
  }

  let samples: [Sample]
  /// The name of the file that holds it, for messages.
  let file: String
  /// The peers to which the member has measured round trips. A peer has no histogram if it has no
  /// samples or is cut off.
  private(set) var peers: [(id: EtcdID, roundTrips: BucketHistogram?)] = []
  /// The member that was scraped; nil if a filter has removed its id.
  private(set) var id: EtcdID?
  private var samplesByName: [String: [Sample]] = [:]

  init(_ samples: [Sample], file: String) {
    (self.samples, self.file) = (samples, file)
    for sample in samples { samplesByName[sample.name, default: []].append(sample) }
    peers = values(of: "To", in: Self.roundTrip + "_bucket").compactMap { peer in
      EtcdID(hexadecimal: peer).map { ($0, histogram(Self.roundTrip) { $0["To"] == peer }) }
    }
    // A member is not its own peer, so such an id is the rest of another scrape.
    id = statedID.flatMap { id in peers.contains { $0.id == id } ? nil : id }
  }

  /// Returns the series called `name`.
  subscript(name: String) -> [Sample] { samplesByName[name] ?? [] }

  /// Returns the sum of the series called `name` that `filter` accepts; nil if there are none.
  func total(_ name: String, where filter: ([String: String]) -> Bool = { _ in true }) -> Double? {
    let values = self[name].filter { filter($0.labels) }.map(\.value)
    return values.isEmpty ? nil : values.reduce(0, +)
  }

  /// Returns the distinct values of a label of the series called `name`, in the order of the text.
  func values(of label: String, in name: String) -> [String] {
    self[name].compactMap { $0.labels[label] }.distinct
  }

  /// Returns the histogram called `name`, merged over the series that `filter` accepts. Returns nil
  /// if it lacks its end, without which its quantiles are unknown.
  func histogram(_ name: String, where filter: ([String: String]) -> Bool = { _ in true })
    -> BucketHistogram?
  {
    var counts: [Double: Double] = [:]
    var bounds: [Double] = []
    for sample in self[name + "_bucket"] where filter(sample.labels) {
      guard let bound = sample.labels["le"].flatMap(Double.init), bound > 0 else { continue }
      if counts[bound] == nil { bounds.append(bound) }
      counts[bound, default: 0] += sample.value
    }
    let count = total(name + "_count", where: filter)
    guard count != nil || counts[.infinity] != nil else { return nil }
    return BucketHistogram(
      cumulative: bounds.sorted().map { ($0, counts[$0] ?? 0) }, count: count,
      sum: total(name + "_sum", where: filter))
  }

  /// Returns the growth of this scrape's counters since `earlier`; nil if a counter was reset.
  func increase(since earlier: MetricsScrape) -> MetricsScrape? {
    let before = Dictionary(earlier.samples.map { ($0.identity, $0.value) }) { first, _ in first }
    var result = samples
    for index in result.indices {
      let growth = result[index].value - (before[result[index].identity] ?? 0)
      if growth < 0, result[index].name.hasSuffix("_total") { return nil }
      result[index].value = max(0, growth)
    }
    return MetricsScrape(result, file: file)
  }
}

// The meaning of etcd's series.
extension MetricsScrape {
  static let roundTrip: String = "etcd_network_peer_round_trip_time_seconds"
  static let fsync: String = "etcd_disk_wal_fsync_duration_seconds"
  static let backendCommit: String = "etcd_disk_backend_commit_duration_seconds"
  static let leaderChangeCount: String = "etcd_server_leader_changes_seen_total"

  private static let usedNames: Set<String> = {
    let histograms = [roundTrip, fsync, backendCommit, "grpc_server_handling_seconds"]
    let others: [String] = [
      "etcd_server_id", "etcd_server_is_leader", "etcd_server_is_learner", "etcd_server_version",
      "etcd_server_quota_backend_bytes", "etcd_server_proposals_committed_total", leaderChangeCount,
      "etcd_network_known_peers", "etcd_mvcc_put_total", "etcd_mvcc_delete_total",
      "etcd_debugging_mvcc_put_total", "etcd_debugging_mvcc_delete_total",
      "etcd_debugging_mvcc_total_put_size_in_bytes", "grpc_server_started_total",
      "process_start_time_seconds", "go_memstats_last_gc_time_seconds",
    ]
    return Set(others + histograms.flatMap { ["\($0)_bucket", "\($0)_sum", "\($0)_count"] })
  }()

  /// Returns whether an import uses the series called `name`.
  static func isUsed(_ name: Substring) -> Bool { usedNames.contains(String(name)) }

  var statedID: EtcdID? {
    (values(of: "server_id", in: "etcd_server_id")
      + values(of: "Local", in: "etcd_network_known_peers"))
      .first.flatMap(EtcdID.init(hexadecimal:))
  }

  /// A number that grows with time, which orders the scrapes of one member.
  var progress: Double {
    total("etcd_server_proposals_committed_total") ?? histogram(Self.fsync)?.count ?? 0
  }

  /// The seconds that the counters cover. A scrape has no date, but Go collects garbage at least
  /// every two minutes. The number of round trips is more exact, unless a peer was down.
  var estimatedSeconds: Double? {
    guard let age = processAge else { return probedSeconds.min() }
    return probedSeconds.filter { age...age + 120 ~= $0 }.max() ?? age
  }

  /// The seconds from the start of the process to its latest garbage collection.
  var processAge: Double? {
    guard let last = total("go_memstats_last_gc_time_seconds"),
      let start = total("process_start_time_seconds"), last - start >= 1
    else { return nil }
    return last - start
  }

  /// The seconds that the round trips of each peer cover. Two probers each sample a peer every 30
  /// s, or every 5 s while it is down (rafthttp/probing_status.go).
  var probedSeconds: [Double] {
    peers.compactMap(\.roundTrips).map { ($0.count - 2 - $0.zeros) * 15 + $0.zeros * 2.5 }
      .filter { $0 >= 1 }
  }

  /// The puts and deletes that the member has applied, which are those of the whole cluster.
  var clusterWrites: Double? { puts.map { $0 + (storeCounter("delete") ?? 0) } }
  var puts: Double? { storeCounter("put") }

  func storeCounter(_ name: String) -> Double? {
    total("etcd_mvcc_\(name)_total") ?? total("etcd_debugging_mvcc_\(name)_total")
  }

  /// Returns the number of requests that clients have sent to this member.
  func requests(_ kind: RequestType) -> Double? {
    total("grpc_server_started_total", where: kind.matches)
  }

  /// Returns the member's response times, which etcd reports with `--metrics=extensive`.
  func latency(_ kind: RequestType) -> BucketHistogram? {
    histogram("grpc_server_handling_seconds", where: kind.matches)
  }
}

/// The two types of request that an import tells apart.
package enum RequestType: String, CaseIterable, Sendable {
  case write, read

  /// Returns whether the labels of a gRPC series name a method of this type.
  fileprivate func matches(_ labels: [String: String]) -> Bool {
    (self == .write ? ["Put", "Txn", "DeleteRange"] : ["Range"]).contains(labels["grpc_method"])
  }
}
