import FedsimKeyValue
import FedsimSimKernel

@testable import FedsimControlPlane

/// Runs a cluster of one region on a network and an etcd that take no time, and keeps a log.
struct InstantCluster {
  var model: KubernetesCluster
  private(set) var now: SimTime = .zero
  private(set) var reports: [(time: SimTime, report: ClusterReport)] = []
  private(set) var requests: [(time: SimTime, client: ProcessID, request: APIRequest)] = []
  private var pending: [(time: SimTime, effect: ClusterEffect)] = []
  private var revision: Revision = Revision(2)
  /// Whether etcd leaves all requests unanswered.
  var isEtcdStalled: Bool = false
  private let machineCount: Int
  private var draws: Draws = Draws(seed: 1, .kubernetes, 0)

  init(
    machines: Int = 1, workers: Int, zones: Int = 1, version: Int = 34,
    distribution: Distribution = .kubeadm, configure: (inout KubernetesSettings) -> Void = { _ in }
  ) {
    var settings = distribution.settings(version: KubernetesVersion(minor: version))
    (settings.hasProbes, settings.writesEvents, settings.podsPerNode) = (false, false, 0)
    configure(&settings)
    let layout = KubernetesLayout(
      machines: Array(repeating: .init(region: 0, zone: 0), count: machines),
      role: settings.machineRole, pools: [.init(region: 0, count: workers, zones: zones)],
      userRegions: [0])
    machineCount = machines
    model = KubernetesCluster(
      settings, layout, scripts: [UserScript([], pace: .every(.seconds(1)))], leaderMachine: 0,
      revision: revision, seed: 1, placement: InitialPlacement(seed: 1),
      roundTrip: { _, _ in .zero })
  }

  /// The pods that are not terminating.
  var pods: [APIObject.Pod] {
    (0..<model.objects.idLimit).compactMap { model.objects[$0]?.pod }.filter { !$0.isTerminating }
  }

  mutating func inject(_ fault: ProcessFault, into process: ProcessID, begins: Bool = true) {
    model.inject(fault, into: process, begins: begins, at: now)
  }

  /// Runs for `seconds`, with the health checks that are due each second.
  mutating func runWithTicks(seconds: Int, reachesEtcd: Bool) {
    for _ in 0..<seconds {
      run(for: .seconds(1))
      model.tick(
        at: now, watchEndsAfter: .seconds(2), reachesEtcd: { _ in reachesEtcd },
        isLeaderless: { _ in false }, isReachable: { _, _ in true })
    }
  }

  /// Runs for `length`, and calls `check` after each commit.
  mutating func run(for length: SimDuration, check: (InstantCluster) -> Void = { _ in }) {
    let end = now + length
    while true {
      var effects: [ClusterEffect] = []
      model.takeEffects(into: &effects)
      for effect in effects {
        var time = now
        if case .wake(_, let due) = effect { time = due }
        if case .send(let message) = effect { time = now + message.processingTime(&draws) }
        // The earliest effect is last, and simultaneous ones keep their order.
        pending.insert((time, effect), at: pending.firstIndex { $0.time <= time } ?? pending.count)
      }
      guard let (time, effect) = pending.last, time <= end else {
        now = end
        return
      }
      pending.removeLast()
      now = time
      carryOut(effect)
      if case .report(.committed) = effect { check(self) }
    }
  }

  private mutating func carryOut(_ effect: ClusterEffect) {
    switch effect {
    case .wake(let process, _): model.wake(process, at: now)
    case .report(let report): reports.append((now, report))
    case .addOn: break
    case .etcd(let request):
      if !isEtcdStalled { model.complete(request, execute(request), at: now) }
    case .send(let message):
      if case .request(_, let request) = message.body {
        requests.append((now, message.connection.client, request))
      }
      model.deliver(message, at: now)
    }
  }

  private mutating func execute(_ request: EtcdRequest) -> EtcdRequest.Outcome {
    let current = model.objects.version(of: request.id)
    var identity: UInt64?
    switch request.operation {
    case .read, .transaction: return .done(revision)
    case .delete: break
    case .put(let value, let expected):
      let actual = current.object == nil ? Revision(0) : current.revision
      guard expected ?? actual == actual else { return .comparisonFailed }
      identity = value.identity
    }
    revision = revision.next
    model.commit(request.id, identity: identity, revision: revision, at: now)
    for server in 0..<machineCount { model.advanceCache(of: server, to: revision, at: now) }
    return .done(revision)
  }

  /// Returns the times of the reports that `matches` accepts, in seconds.
  func times(_ matches: (ClusterReport) -> Bool) -> [Double] {
    reports.filter { matches($0.report) }.map(\.time.inSeconds)
  }

  /// Returns the times of the requests that `matches` accepts, in seconds.
  func requestTimes(_ matches: (APIRequest) -> Bool) -> [Double] {
    requests.filter { matches($0.request) }.map(\.time.inSeconds)
  }

  /// The times at which nodes were tainted, in seconds.
  var taintTimes: [Double] {
    requests.filter { if case .write(.taint(true), _) = $0.request.verb { true } else { false } }
      .map(\.time.inSeconds)
  }
}

extension SimTime {
  var inSeconds: Double { Double(nanoseconds) / 1e9 }
}
