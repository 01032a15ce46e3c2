import FedsimText

// Compares a scrape with what every etcd exports, which shows the lines that it has lost.
extension MetricsScrape {
  /// What is missing from the scrape, or doubtful in it.
  var problems: [String] {
    let methods = values(of: "grpc_method", in: "grpc_server_started_total")
    // A member without peers leads, and some releases then export no list of them.
    let known = self["etcd_network_known_peers"].count
    let isAlone = known == 1 || known == 0 && total("etcd_server_is_leader") == 1
    let expected: KeyValuePairs<String, Bool> = [
      "the member's id": id != nil,
      "its role": ["leader", "learner"].allSatisfy { total("etcd_server_is_" + $0) != nil },
      "its version": total("etcd_server_version") != nil,
      "its age": total("go_memstats_last_gc_time_seconds") != nil
        && total("process_start_time_seconds") != nil,
      "the quota": total("etcd_server_quota_backend_bytes") != nil,
      "round trips": !peers.isEmpty || isAlone,
      "fsync times": total(Self.fsync + "_bucket") != nil,
      "commit times": total(Self.backendCommit + "_bucket") != nil,
      "the sum of fsync times": total(Self.fsync + "_sum") != nil
        || total(Self.fsync + "_bucket") == nil,
      "write counts": puts != nil && storeCounter("delete") != nil,
      "the size of writes": total("etcd_debugging_mvcc_total_put_size_in_bytes") != nil,
      "request counts": ["Put", "Range", "Txn"].allSatisfy(methods.contains),
    ]
    let lacking = expected.filter { !$0.value }.map(\.key)
    var problems = damagedHistograms
    if !lacking.isEmpty {
      problems.append("a scrape is filtered or cut, and lacks \(lacking.listed)")
    }
    if id == nil, statedID != nil {
      problems.append("the lines of two scrapes have run together, because one of them is cut")
    }
    if processAge == nil, let low = probedSeconds.min(),
      probedSeconds.contains(where: { $0 > low * 1.2 + 60 })
    {
      problems.append(
        "a peer was down or has joined later, so the member's age and rates are uncertain; "
          + "scrape twice and use --interval")
    }
    return problems
  }

  /// The warnings for histograms whose bounds do not double from etcd's first to its last.
  private var damagedHistograms: [String] {
    let trips = Dictionary(grouping: self[Self.roundTrip + "_bucket"]) { $0.labels["To"] ?? "" }
    let peers = values(of: "To", in: Self.roundTrip + "_bucket")
    let histograms =
      peers.map { ("round trips", trips[$0] ?? [], 0.000_1, 0.8) } + [
        ("fsync times", self[Self.fsync + "_bucket"], 0.001, 8),
        ("commit times", self[Self.backendCommit + "_bucket"], 0.001, 8),
      ]
    return histograms.filter { !$0.1.isEmpty }.compactMap { name, samples, first, last in
      let bounds = samples.compactMap { $0.labels["le"].flatMap(Double.init) }.sorted()
      let finite = bounds.filter(\.isFinite)
      let isWhole =
        bounds.first == first && finite.last ?? 0 > last && bounds.last == .infinity
        && zip(finite, finite.dropFirst()).allSatisfy { $1 < $0 * 2.1 }
      return isWhole ? nil : "buckets are missing from the \(name), which are inexact or left out"
    }.distinct
  }
}
