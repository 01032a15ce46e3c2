import FedsimPlanning
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// The options of `fedsim plan` that describe the users, the requirements and the prices.
struct PlanningOptions: Sendable {
  typealias WeightedRegion = (name: String, weight: Int)

  static let users = ValueOption<[WeightedRegion]>(
    "--users <list>",
    "Regions of your users, with optional weights, such as 'aws:us-east-1=3,aws:eu-west-1'.",
    read: parseUserRegions)
  static let candidates = ValueOption<[String]>(
    "--regions <list>",
    "Candidate regions for clusters and etcd members. (default: your own sites, or all "
      + "regions of the users' providers)"
  ) { text throws(BadValue) in try readList(text) { $0 } }
  static let matrix = ValueOption<String>(
    "--matrix <file>", "A CSV file of round-trip times between your own sites, in ms.")
  static let current = ValueOption<String>(
    "--current <scenario>",
    "A scenario of your current layout, shown as a baseline. Its sites and load supply the "
      + "defaults of the other options."
  )
  static let survive = ValueOption<PlanningRequest.FailureDomain>(
    oneOf: "--survive <what>",
    "Outage during which all users must still be served: zone, region or provider. (default: "
      + "region)"
  )
  static let allowWait = Flag(
    "--allow-wait", "Allow users in a lost region to have downtime until that region recovers.")
  static let reads = ValueOption<ReadConsistency>(
    oneOf: "--reads <kind>",
    "Required read consistency: linearizable (alias: fresh) or stale (alias: old). (default: stale)"
  )
  static let rto = durationOption(
    "--rto <time>",
    "Recovery time objective: the longest acceptable downtime for any user, such as 15s.")
  static let rpo = durationOption(
    "--rpo <time>",
    "Recovery point objective: the longest window of acknowledged writes that may be lost; 0 for "
      + "none. With --nodes, it means --max-data-loss."
  )
  static let maxWriteP99 = durationOption(
    "--max-write-p99 <time>", "Highest acceptable p99 write latency in any region, such as 100ms.")
  static let clientTimeout = durationOption(
    "--client-timeout <time>", "How long clients wait for a response, 100ms to 10m. (default: 9s)",
    .milliseconds(100)...(.seconds(600)))
  static let outage = durationOption(
    "--outage <time>",
    "Length of each simulated outage, 20s to 1h. (default: 15m and longer than a promotion, or for "
      + "etcd five client timeouts and at least 30s)",
    .seconds(20)...(.seconds(3_600)))
  static let rate = ValueOption<Int>(
    "--rate <n>", "Total requests per second from all users, 1 to 10000. (default: 20)"
  ) { text throws(BadValue) in
    try readNumber(text.hasSuffix("/s") ? String(text.dropLast(2)) : text, in: 1...maxRate)
  }
  /// The default is what AWS charges for traffic between its regions in the US and the EU (EC2
  /// on-demand pricing, data transfer). Other routes cost up to seven times as much.
  static let gigabyte = ValueOption<Int64>(
    "--price-per-gb <usd>", "Price of cross-region traffic, per GB. (default: 0.02)",
    read: CompareOptions.price.read)
  static let member = ValueOption<Int64>(
    "--price-per-member <usd>", "Monthly price of an etcd member. (default: 0)",
    read: CompareOptions.price.read)
  static let cluster = ValueOption<Int64>(
    "--price-per-cluster <usd>",
    "Monthly price of a managed control plane. (default: 72, or 0 in a plan for etcd)",
    read: CompareOptions.price.read)
  static let budget = ValueOption<Int64>(
    "--budget <usd>", "Monthly budget.", read: CompareOptions.price.read)

  static let specs: [OptionSpec] = [
    users.spec, candidates.spec, matrix.spec, current.spec, rate.spec, clientTimeout.spec,
    outage.spec, survive.spec,
    allowWait.spec, reads.spec, rto.spec, rpo.spec, maxWriteP99.spec, budget.spec, gigabyte.spec,
    member.spec, cluster.spec,
  ]

  enum ReadConsistency: String, CaseIterable, Sendable { case linearizable, stale, fresh, old }

  /// The limit on regions with users. Each may need its own cluster and its own rows in the report.
  static let maxUserRegions: Int = 12
  static let maxRate: Int = 10_000

  let users: [WeightedRegion]?
  let candidates: [String]?
  let matrixPath: String?
  let currentPath: String?
  /// The read consistency, request rate and client timeout; nil to take them from `--current`.
  let reads: ReadConsistency?
  let rate: Int?
  let clientTimeout: SimDuration?
  /// The requirements and the prices, without users or sites.
  @Indirect var requirements: PlanningRequest

  init(_ parsed: ParsedArguments) throws(UsageError) {
    (users, candidates) = (try parsed.last(Self.users), try parsed.last(Self.candidates))
    (matrixPath, currentPath) = (try parsed.last(Self.matrix), try parsed.last(Self.current))
    if users == nil, currentPath == nil {
      throw parsed.error(
        "Specify the users' regions, such as --users aws:us-east-1=3,aws:eu-west-1.")
    }
    (reads, rate) = (try parsed.last(Self.reads), try parsed.last(Self.rate))
    clientTimeout = try parsed.last(Self.clientTimeout)
    var request = PlanningRequest(users: [], candidates: [])
    request.survives = try parsed.last(Self.survive) ?? request.survives
    request.allowsWaiting = parsed.isOn(Self.allowWait) && request.survives != .zone
    (request.rto, request.rpo) = (try parsed.last(Self.rto), try parsed.last(Self.rpo))
    (request.maxWriteP99, request.budget) = (
      try parsed.last(Self.maxWriteP99), try parsed.last(Self.budget)
    )
    request.givenOutage = try parsed.last(Self.outage)
    request.prices.gigabyte = try parsed.last(Self.gigabyte) ?? request.prices.gigabyte
    request.prices.member = try parsed.last(Self.member) ?? 0
    request.prices.cluster = try parsed.last(Self.cluster) ?? 0
    requirements = request
  }

  static func durationOption(
    _ label: String, _ help: String, _ range: ClosedRange<SimDuration> = .zero...(.seconds(86_400))
  ) -> ValueOption<SimDuration> {
    ValueOption(label, help) { text throws(BadValue) in
      let time = (text == "0" ? 0 : QuantityRange.duration(text)).map {
        SimDuration(nanoseconds: $0)
      }
      guard let time, range.contains(time) else {
        let ends = [range.lowerBound, range.upperBound].map { durationText($0.nanoseconds) }
        throw BadValue(
          "It must be a duration with a unit, such as 500ms or 2m, from \(ends[0]) to \(ends[1]).")
      }
      return time
    }
  }

  private static func parseUserRegions(_ text: String) throws(BadValue) -> [WeightedRegion] {
    let found = try readList(text) { part throws(BadValue) -> WeightedRegion in
      let parts = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard let weight = parts.count == 1 ? 1 : Int(parts[1]), (1...1_000_000).contains(weight)
      else { throw BadValue("A weight must be a whole number from 1 to 1000000.") }
      return (String(parts[0]), weight)
    }
    if found.count > maxUserRegions { throw BadValue("List at most \(maxUserRegions) regions.") }
    return found
  }
}
