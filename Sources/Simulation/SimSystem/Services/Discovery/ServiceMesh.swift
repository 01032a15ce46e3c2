import FedsimFederation
import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

/// The part of a call that leads from a caller to one of the endpoints that it has discovered.
struct MeshHop: Sendable {
  enum Source: Sendable {
    /// A client of a federation of `groups`.
    case client(LoadIndex)
    /// An ingress at this site of such a federation.
    case ingress(site: Int)
    /// A pod or a caller on this node, or the node as the entry of its cluster.
    case node(NodeIndex)
  }

  let source: Source
  let service: Int
  let endpoints: [SiteEndpoints]
  /// The etcd member whose knowledge the endpoints come from.
  let member: MemberIndex
  var caller: ServiceCaller = .server
  /// The client that has them from DNS; nil if they are the routes of the caller's cluster.
  var dnsClient: DNSClient?
  /// The number of servers that wait for a dependency while the hop's own server has the call.
  var depth: Int = 0
  /// The sites that have been called. The last is the current one.
  var tried: [Int] = []
  var retriesLeft: Int = 0
  /// The time that the current try may still spend in the network; nil without a proxy.
  var timeLeft: SimDuration?
  /// Why the previous try failed; nil during the first.
  var earlierFailure: AttemptFailure?
}

/// How the callers in a federation choose among the endpoints that they have discovered, and the
/// proxies beside them.
struct ServiceMesh: Sendable {
  /// The retries of each caller's proxy; nil if there are no proxies.
  let proxy: ProxyRetries?
  /// Whether the proxies eject failing sites.
  let ejects: Bool
  /// Whether a proxy gives up a silent endpoint before any caller gives up its call.
  private let retriesSilentEndpoints: Bool
  private let loadCount: Int
  /// The chooser of each load, followed by that of each place at which pods or ingresses call.
  var choosers: [SiteChooser] = []

  init(_ network: CallNetwork, _ context: ClientContext) {
    let (plan, seed) = (context.engine.plan, context.engine.seed)
    let (proxy, ejects) = (plan.federation?.proxy, plan.federation?.endpointChoice == .ambassador)
    self.proxy = proxy
    self.ejects = ejects
    loadCount = context.loads.count
    retriesSilentEndpoints = context.loads.allSatisfy { load in
      !load.plan.mix.contains { $0.operation == .call }
        || proxy?.connectTimeout ?? .zero < load.attemptTimeout
    }
    guard plan.federation?.exportsServices == true else { return }
    let sites = context.engine.siteStations
    func chooser(at station: Station, in cluster: Int?) -> SiteChooser {
      let distances = (ejects ? sites : []).enumerated().map { site, other in
        site == cluster ? -1 : plan.delay(from: station, to: other)
      }
      return SiteChooser(
        distances: ejects ? distances : nil, draws: Draws(seed: seed, .operations, station.key, 1))
    }
    choosers = context.loads.map { load in
      let isInside = context.engine.region(of: load.cluster) == load.plan.region
      return chooser(at: load.station, in: isInside ? load.cluster.number : nil)
    }
    guard !context.looksUpEndpoints || plan.services.contains(where: { !$0.routes.isEmpty }) else {
      return
    }
    let table = context.endpoints
    choosers += network.places.enumerated().map { place, station in
      let cluster =
        context.looksUpEndpoints
        ? place : table.group(of: table.sites[table.siteOfPlace[place]])?.number
      return chooser(at: station, in: cluster)
    }
  }

  /// Returns the index in `choosers` of the chooser that `source` uses.
  func chooserIndex(of source: MeshHop.Source, _ context: ClientContext) -> Int {
    switch source {
    case .client(let load): load.number
    case .ingress(let site): loadCount + site
    case .node(let node): loadCount + context.endpoints.nodes[node].place
    }
  }

  /// Returns the shares of the sites in each try of a call from `source`, if all tries are needed.
  func shares(
    of service: Int, from source: MeshHop.Source, among sites: [SiteEndpoints],
    _ context: ClientContext
  ) -> [[(site: Int, share: Double)]] {
    choosers[chooserIndex(of: source, context)].shares(
      of: service, among: sites, count: 1 + (proxy?.retries ?? 0), at: context.now)
  }

  /// Adds the flow of calls whose tries reach these targets, and returns its number.
  func addFlow(ofTries tries: [[CallFlows.Target]], to flows: inout CallFlows) -> Int {
    var retry: CallFlows.Retry?
    for targets in tries.dropFirst().reversed() {
      // A retry avoids the site that has failed, so the others share all of it.
      let total = targets.reduce(0) { $0 + $1.share }
      let flow = flows.add(targets: targets.map { $0.scaled(by: 1 / total) }, retry: retry)
      retry = CallFlows.Retry(flow: flow, includesLostCalls: retriesSilentEndpoints)
    }
    return flows.add(targets: tries[0], retry: retry)
  }
}
