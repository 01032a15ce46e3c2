/// Reads Prometheus' text format line by line. It separates scrapes that follow each other in one
/// text, and the members of an export that has `instance` labels.
struct MetricsReader {
  /// What a line has turned out to be.
  enum Line {
    case sample, comment
    /// A sample of interest that cannot be read, or that may have lost its last digits.
    case damaged, cut
    /// Text that is not part of a scrape.
    case other
  }

  /// The scrape of one instance that is being read.
  private struct Progress {
    let index: Int
    /// The series and metrics that it has, and its latest metric.
    var series: Set<String> = []
    var metric: String = ""
    /// The number of buckets of each histogram, and the peers in the order of the text.
    var buckets: [String: Int] = [:]
    var peers: [String] = []
  }

  private var all: [[MetricsScrape.Sample]] = []
  private var current: [String: Progress] = [:]
  /// The scrape to which the previous line has added a sample.
  private var previous: Int?

  /// Returns the scrapes that come from etcd.
  func scrapes(file: String) -> [MetricsScrape] {
    all.filter { $0.contains(where: Self.isFromEtcd) }.map { MetricsScrape($0, file: file) }
  }

  /// Reads `line`. `mayBeCut` says that it ends the input without a line break.
  mutating func read(_ line: String, mayBeCut: Bool) throws(ImportError) -> Line {
    let latest = previous
    previous = nil
    var series = line[...]
    if line.utf8.first?.isDigit == true {
      if let latest, Double(line) != nil {
        // The rest of a number that a terminal has wrapped.
        all[latest].removeLast()
        return .damaged
      }
      // The progress meter of curl can precede a sample on its line.
      guard line.contains("--:--"), let start = line.firstRange(of: /# [HT]|etcd_|grpc_/) else {
        return .other
      }
      series = line[start.lowerBound...]
    }
    if series.hasPrefix("# HELP ") || series.hasPrefix("# TYPE ") { return .comment }
    let name = Substring(series.utf8.prefix { $0 != 0x7B && $0 > 0x20 })
    guard MetricsScrape.isUsed(name), !isOtherService(series) else {
      guard Self.isSample(series, name: name) else { return .other }
      return mayBeCut ? .cut : .sample
    }
    if mayBeCut { return .cut }
    guard let sample = Self.sample(in: series) else { return .damaged }
    try add(sample)
    return .sample
  }

  /// Returns whether `line` counts the calls of a gRPC service other than KV. etcd exports every
  /// method of every service.
  private func isOtherService(_ line: Substring) -> Bool {
    line.hasPrefix("grpc_") && !line.contains("\"etcdserverpb.KV\"")
  }

  /// Returns whether `line` has the shape of a sample, without the cost of parsing its labels.
  private static func isSample(_ line: Substring, name: Substring) -> Bool {
    guard name.utf8.contains(0x5F) || name == "up", name.utf8.last != 0x3A,
      name.utf8.allSatisfy({ $0 >= 0x41 || 0x30...0x3A ~= $0 }),
      let space = line.utf8.lastIndex(of: 0x20), Double(line[space...].dropFirst()) != nil
    else { return false }
    return line.utf8[name.endIndex] != 0x7B || line.utf8.reversed().contains(0x7D)
  }

  private mutating func add(_ sample: MetricsScrape.Sample) throws(ImportError) {
    let instance = sample.labels["instance"] ?? ""
    let suffix = ["_bucket", "_sum", "_count"].first(where: sample.name.hasSuffix) ?? ""
    let metric = String(sample.name.dropLast(suffix.count))
    if current[instance] == nil { current[instance] = try beginScrape() }
    guard var progress = current.removeValue(forKey: instance) else { return }
    // Within one scrape, all series of a metric follow each other.
    let returns = progress.metric != metric && progress.series.contains(metric)
    if returns || progress.series.contains(sample.identity + "{") {
      let moved = returns ? [] : takePeersOfNextScrape(progress, before: sample)
      progress = try beginScrape()
      all[progress.index] = moved
      progress.peers = moved.compactMap { $0.labels["To"] }.distinct
      progress.series = Set(moved.map { $0.identity + "{" })
    }
    progress.series.formUnion([sample.identity + "{", metric])
    progress.metric = metric
    if let peer = sample.labels["To"], !progress.peers.contains(peer) {
      progress.peers.append(peer)
    }
    if suffix == "_bucket" {
      let histogram = metric + (sample.labels["To"] ?? sample.labels["grpc_method"] ?? "")
      progress.buckets[histogram, default: 0] += 1
      try ImportLimit.buckets.check(progress.buckets[histogram] ?? 0)
    }
    all[progress.index].append(sample)
    try ImportLimit.peers.check(progress.peers.count)
    try ImportLimit.series.check(all[progress.index].count)
    (current[instance], previous) = (progress, progress.index)
  }

  private mutating func beginScrape() throws(ImportError) -> Progress {
    all.append([])
    try ImportLimit.scrapes.check(all.count)
    return Progress(index: all.count - 1)
  }

  /// Removes and returns the round trips that belong to the scrape which `repeated` shows to have
  /// begun. etcd lists its peers in ascending order, so a lower one starts the next scrape.
  private mutating func takePeersOfNextScrape(
    _ progress: Progress, before repeated: MetricsScrape.Sample
  ) -> [MetricsScrape.Sample] {
    let peers = progress.peers
    guard let peer = repeated.labels["To"], let last = peers.last, last < peer,
      let first = peers.indices.dropFirst().last(where: { peers[$0] < peers[$0 - 1] }),
      let start = all[progress.index].firstIndex(where: { $0.labels["To"] == peers[first] })
    else { return [] }
    defer { all[progress.index].removeSubrange(start...) }
    return Array(all[progress.index][start...])
  }

  private static func isFromEtcd(_ sample: MetricsScrape.Sample) -> Bool {
    sample.name.hasPrefix("etcd_") || sample.labels["grpc_service"] == "etcdserverpb.KV"
  }

  /// Parses `name{label="value",...} number`.
  private static func sample(in line: Substring) -> MetricsScrape.Sample? {
    let name = line.prefix { $0 != "{" && !$0.isWhitespace }
    var rest = line[name.endIndex...]
    var labels: [String: String] = [:]
    if rest.first == "{" {
      repeat {
        rest = rest.dropFirst().drop(while: \.isWhitespace)
        if rest.first == "}" { break }
        let key = rest.prefix { $0 != "=" }
        guard rest[key.endIndex...].hasPrefix("=\"") else { return nil }
        rest = rest[key.endIndex...].dropFirst(2)
        var isEscaped = false
        let value = rest.prefix { character in
          defer { isEscaped = !isEscaped && character == "\\" }
          return isEscaped || character != "\""
        }
        labels[String(key)] = String(value)
        rest = rest[value.endIndex...].dropFirst()
      } while rest.first == ","
      guard rest.first == "}" else { return nil }
      rest = rest.dropFirst()
    }
    // A timestamp may follow the number.
    let words = rest.split(whereSeparator: \.isWhitespace)
    guard let number = words.first.flatMap({ Double($0) }), 0..<1e18 ~= number,
      words.dropFirst().allSatisfy({ Double($0) != nil })
    else { return nil }
    return MetricsScrape.Sample(
      name: String(name), labels: labels, identity: String(line[..<rest.startIndex]), value: number)
  }
}
