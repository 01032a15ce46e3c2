/// Reads Prometheus' text format line by line. It separates scrapes that follow each other in one
/// text, and the members of an export that has `instance` labels.
struct MetricsReader {
  /// A limit far above what etcd exports, which bounds the cost of malformed input.
  private static let mostSamples: Int = 2_000

  private var all: [MetricsScrape] = []
  /// The index of each instance's current scrape, the series and metrics that it has, and its
  /// latest metric.
  private var current: [String: (index: Int, series: Set<String>, metric: String)] = [:]

  /// The scrapes that come from etcd.
  var scrapes: [MetricsScrape] {
    all.filter { $0.samples.contains(where: Self.isFromEtcd) }
  }

  /// Reads `line`, and returns whether it is a sample of etcd that is used.
  mutating func read(_ line: String) -> Bool {
    // The progress meter of curl can precede a sample on its line.
    let text = line.utf8.drop { !(0x61...0x7A ~= $0) && $0 != 0x23 }
    let start = line.contains("--:--") ? line.firstRange(of: /etcd_|grpc_/)?.lowerBound : nil
    let series = line[(start ?? text.startIndex)...]
    guard MetricsScrape.prefixes.contains(where: series.hasPrefix),
      let (sample, identity) = Self.sample(in: series)
    else { return false }
    let instance = sample.labels["instance"] ?? ""
    // Within one scrape, all series of a metric follow each other.
    let metric = sample.name.replacing(/_(bucket|sum|count)$/, with: "")
    let returns = current[instance].map { $0.metric != metric && $0.series.contains(metric) }
    if returns == true || current[instance]?.series.contains(identity + "{") ?? true {
      guard all.count < 1_000 else { return false }
      current[instance] = (all.count, [], metric)
      all.append(MetricsScrape())
    }
    guard let index = current[instance]?.index, all[index].samples.count < Self.mostSamples else {
      return false
    }
    current[instance]?.series.formUnion([identity + "{", metric])
    current[instance]?.metric = metric
    // etcd exports every method of every service, and most are never called.
    if !sample.name.hasPrefix("grpc_") || Self.isFromEtcd(sample) {
      all[index].samples.append(sample)
    }
    return Self.isFromEtcd(sample)
  }

  private static func isFromEtcd(_ sample: MetricsScrape.Sample) -> Bool {
    sample.name.hasPrefix("etcd_") || sample.labels["grpc_service"] == "etcdserverpb.KV"
  }

  /// Parses `name{label="value",...} number`. The identity is the text before the number.
  private static func sample(in line: Substring) -> (MetricsScrape.Sample, identity: String)? {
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
    guard let number = rest.split(whereSeparator: \.isWhitespace).first.flatMap({ Double($0) }),
      0..<1e18 ~= number
    else { return nil }
    return (
      MetricsScrape.Sample(name: String(name), labels: labels, value: number),
      String(line[..<rest.startIndex])
    )
  }
}
