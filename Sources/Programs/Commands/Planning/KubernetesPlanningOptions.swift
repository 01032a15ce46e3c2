import FedsimControlPlane
import FedsimPlanning
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel

/// The options of `fedsim plan` that apply only to a plan for Kubernetes.
struct KubernetesPlanningOptions: Sendable {
  enum ControlPlane: String, CaseIterable, Sendable {
    case selfRun = "self-run"
    case managed
  }

  enum Database: String, CaseIterable, Sendable { case none, quorum, primary, lock, managed }

  static let nodes = ValueOption<Int>(
    "--nodes <n>", "Plan for Kubernetes with this many workers in all, without spare ones.",
    in: 1...5_000)
  static let controlPlane = ValueOption<ControlPlane>(
    oneOf: "--control-plane <kind>",
    "Who runs the control planes: self-run or managed. (default: self-run, or as in --current)")
  static let balancer = ValueOption<KubernetesRequest.Balancer>(
    oneOf: "--balancer <kind>",
    "How users find a healthy region: dns or anycast. (default: dns, or as in --current)")
  static let utilization = percentOption(
    "--utilization <percent>",
    "How busy the pods are in normal operation. (default: 60%, or as in --current)", in: 5...90)
  static let database = ValueOption<Database>(
    oneOf: "--database <kind>",
    "The application's database: none, quorum (such as CockroachDB), primary (CloudNativePG), "
      + "lock (Patroni) or managed (Aurora, Cloud SQL). (default: none)")
  static let promoteAfter = PlanningOptions.durationOption(
    "--promote-after <time>",
    "Time until somebody promotes the database in another cluster or region. (default: 2m if it is "
      + "managed and otherwise 5m, or as in --current)", .zero...(.seconds(21_600)))
  static let maxDataLoss = PlanningOptions.durationOption(
    "--max-data-loss <time>",
    "Longest acceptable span of the database's writes that an outage loses; 0 for none.")
  static let clients = ValueOption<UserConnection>(
    oneOf: "--clients <kind>",
    "The users' connections: new, pool, http2 or http2Pings. (default: new, or as in --current)")
  static let maxClusterOutage = PlanningOptions.durationOption(
    "--max-cluster-outage <time>",
    "Longest acceptable downtime when a whole cluster or its control plane breaks.")
  static let maxDeployOutage = PlanningOptions.durationOption(
    "--max-deploy-outage <time>",
    "Longest acceptable time in which no cluster can deploy, such as 2m.")
  static let maxCallP99 = PlanningOptions.durationOption(
    "--max-call-p99 <time>", "Highest acceptable p99 latency of users' calls in any region.")
  static let maxRollout = PlanningOptions.durationOption(
    "--max-rollout <time>", "Longest acceptable time of a rolling update.")
  static let maxBlastRadius = percentOption(
    "--max-blast-radius <percent>",
    "Largest acceptable share of the application that gets a bad version, such as 50%.", in: 1...100
  )
  static let nodePrice = ValueOption<Int64>(
    "--price-per-node <usd>",
    "Monthly price of a worker or control-plane machine. (default: 138.24)",
    read: CompareOptions.price.read)
  static let zonePrice = ValueOption<Int64>(
    "--price-per-zone-gb <usd>", "Price of traffic between zones, per GB. (default: 0.02)",
    read: CompareOptions.price.read)
  static let providerPrice = ValueOption<Int64>(
    "--price-per-provider-gb <usd>", "Price of traffic between providers, per GB. (default: 0.09)",
    read: CompareOptions.price.read)

  static let specs: [OptionSpec] = [
    nodes.spec, controlPlane.spec, balancer.spec, utilization.spec, database.spec,
    promoteAfter.spec, clients.spec, maxDataLoss.spec,
    maxDeployOutage.spec, maxClusterOutage.spec, maxCallP99.spec,
    maxRollout.spec,
    maxBlastRadius.spec, nodePrice.spec, zonePrice.spec, providerPrice.spec,
  ]

  private static func percentOption(_ label: String, _ help: String, in range: ClosedRange<Int>)
    -> ValueOption<Int64>
  {
    ValueOption(label, help) { text throws(BadValue) in
      Int64(try readNumber(text.hasSuffix("%") ? String(text.dropLast()) : text, in: range))
        * 10_000
    }
  }

  private let nodes: Int?
  private let application: (utilization: Int64?, database: Database?, clients: UserConnection?)
  private let promoteAfter: SimDuration?
  private let hasRate: Bool
  private let controlPlane: ControlPlane?
  private let balancer: KubernetesRequest.Balancer?
  private let limits: [DesignLimit]
  private let prices: InfrastructurePrices
  /// The first given option that only a plan for Kubernetes takes, and the first that only one for
  /// etcd takes.
  private let ownOption: String?
  private let etcdOption: String?

  /// Returns the prices that the options give, apart from that of traffic between regions.
  static func prices(in parsed: ParsedArguments) throws(UsageError) -> InfrastructurePrices {
    var prices = InfrastructurePrices()
    prices.node = try parsed.last(nodePrice) ?? prices.node
    prices.managedControlPlane =
      try parsed.last(PlanningOptions.cluster) ?? prices.managedControlPlane
    prices.zoneGigabyte = try parsed.last(zonePrice) ?? prices.zoneGigabyte
    prices.providerGigabyte = try parsed.last(providerPrice) ?? prices.providerGigabyte
    return prices
  }

  init(_ parsed: ParsedArguments) throws(UsageError) {
    (nodes, controlPlane) = (try parsed.last(Self.nodes), try parsed.last(Self.controlPlane))
    balancer = try parsed.last(Self.balancer)
    application = (
      try parsed.last(Self.utilization), try parsed.last(Self.database),
      try parsed.last(Self.clients)
    )
    hasRate = parsed.isGiven(PlanningOptions.rate.spec)
    promoteAfter = try parsed.last(Self.promoteAfter)
    ownOption = Self.specs.first(where: parsed.isGiven)?.name
    // Without an option for Kubernetes, --rpo asks for a plan for etcd.
    let rpo = ownOption == nil ? nil : try parsed.last(PlanningOptions.rpo)
    if rpo != nil, parsed.isGiven(Self.maxDataLoss.spec) {
      throw parsed.error("'--rpo' and '--max-data-loss' mean the same here, so give only one.")
    }
    let values: [(ScoreRow, Int64?)] = [
      (.callDowntime, try parsed.last(PlanningOptions.rto)?.nanoseconds),
      (.dataLoss, (try parsed.last(Self.maxDataLoss) ?? rpo)?.nanoseconds),
      (.deployBlocked, try parsed.last(Self.maxDeployOutage)?.nanoseconds),
      (.badVersion, try parsed.last(Self.maxBlastRadius)),
      (.clusterFaultDowntime, try parsed.last(Self.maxClusterOutage)?.nanoseconds),
      (.callTail, try parsed.last(Self.maxCallP99)?.nanoseconds),
      (.rollout, try parsed.last(Self.maxRollout)?.nanoseconds),
      (.cost, try parsed.last(PlanningOptions.budget)),
    ]
    limits = values.compactMap { row, value in value.map { DesignLimit(row, $0) } }
    prices = try Self.prices(in: parsed)
    let etcdOnly =
      (ownOption == nil ? [PlanningOptions.rpo.spec] : []) + [
        PlanningOptions.reads.spec, PlanningOptions.maxWriteP99.spec,
        PlanningOptions.clientTimeout.spec, PlanningOptions.member.spec,
      ]
    etcdOption = etcdOnly.first(where: parsed.isGiven)?.name
    if let ownOption, let etcdOption {
      throw parsed.error(
        "'\(etcdOption)' applies only to a plan for etcd, and '\(ownOption)' only to one for "
          + "Kubernetes."
      )
    }
  }

  /// Returns the request for Kubernetes; nil if the options ask for a plan for etcd.
  func request(from base: PlanningRequest, hasUsers: Bool, in context: CommandContext)
    throws(CommandFailure) -> KubernetesRequest?
  {
    var base = base
    let workers = base.current?.applicationWorkers ?? []
    guard let count = nodes ?? (workers.contains { $0 > 0 } ? workers.reduce(0, +) : nil) else {
      guard let ownOption else { return nil }
      throw CommandFailure(
        .usage,
        "'\(ownOption)' needs '--nodes', or a Kubernetes scenario with workers in '--current'.")
    }
    if let etcdOption {
      context.note(
        "because of \(etcdOption), this plan covers only the cluster's etcd; leave it out to "
          + "compare designs for Kubernetes"
          + (etcdOption == PlanningOptions.rpo.spec.name
            ? ", and limit the application's data loss with --max-data-loss" : "")
      )
      return nil
    }
    if let plan = base.current, !hasUsers, workers.contains(where: { $0 > 0 }) {
      // Without end users, each region's share of the workers stands for its share of the users.
      let rates = plan.regions.indices.map { region in
        plan.loads.filter { $0.region == region && plan.isEndUsers($0) }.reduce(0.0) {
          $0 + $1.arrivals.perSecond
        }
      }
      let shares = rates.contains { $0 > 0 } ? rates : workers.map(Double.init)
      let total = shares.reduce(0, +)
      base.users = zip(plan.sites, shares).filter { $1 > 0 }.map {
        .init(site: $0, weight: max(1, Int(($1 / total * 1_000).rounded())))
      }
    }
    var request = KubernetesRequest(base, nodes: count)
    request.isManaged =
      controlPlane.map { $0 == .managed }
      ?? (base.current?.kubernetes.first?.settings.isManaged == true)
    if application.database != nil, base.current?.kubernetesServices.isEmpty == false {
      throw CommandFailure(
        .usage,
        "The file of '--current' has services, so declare the database there instead of with "
          + "'--database'."
      )
    }
    (request.balancer, request.limits, request.keepsUsers) = (
      balancer, limits, !hasUsers && !hasRate
    )
    (request.utilization, request.connection) = (application.utilization, application.clients)
    request.database = application.database.flatMap {
      ServicePlan.Replication(rawValue: $0.rawValue)
    }
    request.prices = prices
    request.promoteAfter = promoteAfter
    try checkDatabase(of: request)
    return request
  }

  /// Refuses an option about the database if the application has none to which it could apply.
  private func checkDatabase(of request: KubernetesRequest) throws(CommandFailure) {
    let kinds = request.application.services.filter(\.isDatabase).map(\.replication)
    let advice =
      request.application.isFromFile
      ? "Give a service that calls reach the key \"replication\"." : "Name it with '--database'."
    if kinds.isEmpty, request.limit(on: .dataLoss) != nil {
      throw CommandFailure(
        .usage,
        "A limit on the data loss ('--max-data-loss' or '--rpo') needs a database. \(advice)")
    }
    if promoteAfter != nil, kinds.allSatisfy({ $0 == .quorum }) {
      throw CommandFailure(
        .usage, "'--promote-after' needs a database of the kind primary, lock or managed. \(advice)"
      )
    }
  }
}
