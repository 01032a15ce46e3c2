/// The series of interest from one scrape of one etcd member's /metrics.
struct MetricsScrape {
  struct Sample {
    let name: String
    let labels: [String: String]
    let value: Double
  }

  var samples: [Sample] = []
  /// The name of the file that holds it, for messages.
  var file: String = ""

  /// Returns the sum of the series called `name` that `filter` accepts; nil if there are none.
  func total(_ name: String, where filter: ([String: String]) -> Bool = { _ in true }) -> Double? {
    let values = samples.filter { $0.name == name && filter($0.labels) }.map(\.value)
    return values.isEmpty ? nil : values.reduce(0, +)
  }

  /// Returns the distinct values of a label of the series called `name`, in the order of the text.
  func values(of label: String, in name: String) -> [String] {
    var seen: Set<String> = []
    return samples.filter { $0.name == name }.compactMap { $0.labels[label] }
      .filter { seen.insert($0).inserted }
  }

  /// Returns the histogram called `name`, merged over the series that `filter` accepts.
  func histogram(_ name: String, where filter: ([String: String]) -> Bool = { _ in true })
    -> BucketHistogram?
  {
    var counts: [Double: Double] = [:]
    var bounds: [Double] = []
    for sample in samples where sample.name == name + "_bucket" && filter(sample.labels) {
      guard let bound = sample.labels["le"].flatMap(Double.init), bound > 0 else { continue }
      if counts[bound] == nil { bounds.append(bound) }
      counts[bound, default: 0] += sample.value
    }
    return BucketHistogram(
      cumulative: bounds.sorted().map { ($0, counts[$0] ?? 0) },
      count: total(name + "_count", where: filter), sum: total(name + "_sum", where: filter))
  }

  /// Returns the growth of this scrape's counters since `earlier`; nil if a counter was reset.
  func increase(since earlier: MetricsScrape) -> MetricsScrape? {
    var result = MetricsScrape()
    for sample in samples {
      let before = earlier.samples.first { $0.name == sample.name && $0.labels == sample.labels }
      let growth = sample.value - (before?.value ?? 0)
      if growth < 0, sample.name.hasSuffix("_total") { return nil }
      result.samples.append(Sample(name: sample.name, labels: sample.labels, value: max(0, growth)))
    }
    return result
  }
}

// The meaning of etcd's series.
extension MetricsScrape {
  static let roundTrip: String = "etcd_network_peer_round_trip_time_seconds"
  static let fsync: String = "etcd_disk_wal_fsync_duration_seconds"
  static let backendCommit: String = "etcd_disk_backend_commit_duration_seconds"

  /// The beginnings of the names of all series that are used.
  static let prefixes: [String] = [
    roundTrip, fsync, backendCommit, "etcd_server_id", "etcd_server_is_le", "etcd_server_version",
    "etcd_server_quota_backend_bytes", "etcd_server_proposals_committed_total",
    "etcd_network_known_peers", "etcd_mvcc_put_total", "etcd_mvcc_delete_total",
    "etcd_debugging_mvcc_put_total", "etcd_debugging_mvcc_delete_total",
    "etcd_debugging_mvcc_total_put_size_in_bytes", "grpc_server_started_total",
    "grpc_server_handling_seconds", "process_start_time_seconds",
    "go_memstats_last_gc_time_seconds",
  ]

  var id: EtcdID? {
    (values(of: "server_id", in: "etcd_server_id")
      + values(of: "Local", in: "etcd_network_known_peers"))
      .first.flatMap(EtcdID.init(hexadecimal:))
  }

  /// The peers to which the member has measured round trips.
  var peers: [(id: EtcdID, roundTrips: BucketHistogram)] {
    values(of: "To", in: Self.roundTrip + "_bucket").compactMap { peer in
      guard let id = EtcdID(hexadecimal: peer) else { return nil }
      return histogram(Self.roundTrip) { $0["To"] == peer }.map { (id, $0) }
    }
  }

  /// A number that grows with time, which orders the scrapes of one member.
  var progress: Double {
    total("etcd_server_proposals_committed_total") ?? histogram(Self.fsync)?.count ?? 0
  }

  /// The seconds that the counters cover. A scrape has no date, but Go collects garbage at least
  /// every two minutes, and two probers each sample a peer's round trip every 30 s.
  var estimatedSeconds: Double? {
    let collected = total("go_memstats_last_gc_time_seconds").flatMap { last in
      total("process_start_time_seconds").map { last - $0 }
    }
    let probed = peers.map { max(0, $0.roundTrips.count - 2) * 15 }.max()
    return [collected, probed].compactMap(\.self).filter { $0 >= 1 }.max()
  }

  /// The puts and deletes that the member has applied, which are those of the whole cluster.
  var clusterWrites: Double? { puts.map { $0 + (storeCounter("delete") ?? 0) } }
  var puts: Double? { storeCounter("put") }

  private func storeCounter(_ name: String) -> Double? {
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
