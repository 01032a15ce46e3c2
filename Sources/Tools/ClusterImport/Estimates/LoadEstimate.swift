/// The requests per second that each member receives, and the latencies that it has observed.
struct LoadEstimate {
  /// The rate per second that is assumed for each type of request, without scrapes.
  static let assumedRate: Double = 20

  /// The counters of each member, over the time between its scrapes or since its start.
  let windows: [(counters: MetricsScrape, seconds: Double?)?]
  /// Whether the rates are those between two scrapes.
  private(set) var isRecent: Bool = false
  /// The same for scrapes that belong to no known member.
  private let others: [(counters: MetricsScrape, seconds: Double?)]

  /// `interval` is the number of seconds between a member's first and last scrape, if known.
  init(_ list: MemberList, interval: Double?) {
    var isRecent = false
    windows = list.scrapes.map { scrapes in
      guard let last = scrapes.last else { return nil }
      let estimate = last.estimatedSeconds.flatMap { end in
        scrapes[0].estimatedSeconds.map { end - $0 }
      }
      // The estimated ages are too coarse for a short interval.
      guard scrapes.count > 1, let seconds = interval ?? estimate.flatMap({ $0 < 300 ? nil : $0 }),
        let increase = last.increase(since: scrapes[0])
      else { return (last, last.estimatedSeconds) }
      isRecent = true
      return (increase, seconds)
    }
    self.isRecent = isRecent
    others = list.anonymousScrapes.map { ($0, $0.estimatedSeconds) }
  }

  /// Returns the rate of each member.
  func rates(of type: RequestType) -> [(rate: Double, origin: Origin)] {
    func rate(_ count: Double?, _ seconds: Double?) -> Double? {
      count.flatMap { count in seconds.map { min(1e6, count / $0) } }
    }
    // Some builds of etcd 3.6 export these counters, but never increase them.
    let isCounted = windows.contains { window in
      RequestType.allCases.contains { window?.counters.requests($0) ?? 0 > 0 }
    }
    let own = windows.map { isCounted ? rate($0?.counters.requests(type), $0?.seconds) : nil }
    let known = own.compactMap(\.self)
    let (sum, missing) = (known.reduce(0, +), Double(max(1, own.count - known.count)))
    // Every member applies all writes, so this counter is never added up.
    let applied = (windows.compactMap(\.self) + others)
      .compactMap { rate($0.counters.clusterWrites, $0.seconds) }.max()
    let period = isRecent ? "between the scrapes" : "on average since etcd started"
    let rest: (rate: Double, origin: Origin) =
      if type == .write, let applied {
        (max(0, applied - sum) / missing, .estimated("a share of the cluster's writes \(period)"))
      } else if !known.isEmpty {
        (sum / Double(known.count), .assumed("like the members that were scraped"))
      } else {
        (Self.assumedRate / missing, .assumed("no scrape gives this rate"))
      }
    return own.map { $0.map { ($0, .estimated("requests \(period)")) } ?? rest }
  }

  /// The mean size of a written key and value in bytes.
  var valueSize: Int? {
    (windows.compactMap(\.self) + others).lazy.compactMap { window -> Int? in
      guard let bytes = window.counters.total("etcd_debugging_mvcc_total_put_size_in_bytes"),
        let puts = window.counters.puts, puts >= 1, bytes >= puts
      else { return nil }
      return Int(min(1e6, bytes / puts))
    }.first
  }
}
