/// The values of `Outcome.settings` in the types by which reports decide. A result has its settings
/// as text, which is decoded whenever they are assigned.
package struct DecodedSettings: Sendable {
  /// Who runs the control planes of the Kubernetes clusters.
  package enum Management: Sendable { case user, provider, mixed }

  package enum GitOpsTool: String, Sendable { case argocd, flux }

  /// The federation presets that have causes of their own.
  package enum FederationPreset: String, Sendable { case fleet, linkerd }

  /// How users connect to a service.
  package enum Connection: String, Sendable { case new, pool, http2, http2Pings }

  /// How a database replaces its primary.
  package enum Replication: String, Sendable { case quorum, primary, lock, managed }

  package struct Service: Equatable, Sendable {
    package fileprivate(set) var replicas: Int64?
    package fileprivate(set) var maxReplicas: Int64?
    /// Nil for a stateless service.
    package fileprivate(set) var replication: Replication?
    package fileprivate(set) var isSynchronous: Bool = false
    /// Whether any standby may confirm a write, and not only one in another region.
    package fileprivate(set) var acceptsAnyStandby: Bool = false
    package fileprivate(set) var isNeverPromoted: Bool = false
    /// Whether the scenario lists its endpoints, instead of a number of replicas.
    package fileprivate(set) var hasFixedEndpoints: Bool = false
  }

  package struct Load: Sendable {
    /// The service that it calls; nil unless users call several.
    package fileprivate(set) var service: String?
    package fileprivate(set) var isClosedLoop: Bool = false
    /// The time in which a closed loop runs; nil if that is the whole run.
    package fileprivate(set) var period: ExpectRule.Window?
  }

  package struct Step: Sendable {
    package fileprivate(set) var hasBadVersion: Bool = false
    /// Whether the pods of that version never pass their readiness probe.
    package fileprivate(set) var isNeverReady: Bool = false
  }

  /// The names of the federation's hub and of the GitOps controller's cluster.
  package let hub: String?
  package let gitOpsCluster: String?
  /// The region near which Git is assumed to be; nil if the scenario places it.
  package let assumedGitRegion: String?
  package let gitOpsTool: GitOpsTool?
  package let federationPreset: FederationPreset?
  package let management: Management
  /// Nil without users, and if their loads differ.
  package let connection: Connection?
  package let hasWebhook: Bool
  /// Whether an API server uses only the etcd member on its own machine.
  package let usesLocalEtcd: Bool
  /// Whether the deletion of an object at the hub keeps its copies.
  package let orphansCopies: Bool
  /// Whether a proxy in the callers' cluster chooses among the other clusters.
  package let usesAmbassador: Bool
  /// Whether some CPU times of etcd's preset were never measured.
  package let assumesCPUTimes: Bool

  /// The settings that belong to no service, load or step.
  private let present: Set<Setting>
  // None of these dictionaries is iterated.
  private var services: [String: Service] = [:]
  private var loads: [String: Load] = [:]
  private var steps: [String: Step] = [:]
  private var memberLabels: [String: String] = [:]
  /// The nanoseconds of each setting that is a duration, by its path.
  private let durations: [String: Int64]

  static let empty: DecodedSettings = DecodedSettings([:])

  init(_ settings: [String: String]) {
    (hub, gitOpsCluster) = (settings[.hub], settings[.gitOpsCluster])
    assumedGitRegion = settings[.hostedNear]
    gitOpsTool = settings[.gitOpsTool].map { GitOpsTool(rawValue: $0) ?? .argocd }
    federationPreset = settings[.federationPreset].flatMap(FederationPreset.init)
    management =
      switch settings[.isManaged] {
      case nil, "false": .user
      case "true": .provider
      default: .mixed
      }
    connection = settings[.connection].flatMap(Connection.init)
    hasWebhook = settings[.webhook] == "true"
    usesLocalEtcd = settings[.etcdServers] == "local"
    orphansCopies = settings[.deletion] == "orphan"
    usesAmbassador = settings[.endpointChoice] == "ambassador"
    assumesCPUTimes =
      settings[.etcdPreset].map { !["cloud", "etcd-3.5-small"].contains($0) } == true
    present = Set(settings.keys.sorted().compactMap(Setting.init))
    durations = settings.compactMapValues(Self.nanoseconds)
    for (path, value) in settings.sorted(by: { $0.key < $1.key }) {
      if let (setting, owner) = Setting.owned(at: path) { decode(value, of: setting, for: owner) }
    }
  }

  private mutating func decode(_ value: String, of setting: Setting, for owner: String) {
    var (service, load) = (self.service(owner), self.load(owner))
    switch setting {
    case .replicas: service.replicas = Int64(value)
    case .maxReplicas: service.maxReplicas = Int64(value)
    case .replication: service.replication = Replication(rawValue: value)
    case .synchronous: service.isSynchronous = value == "true"
    case .synchronousStandby: service.acceptsAnyStandby = true
    case .promoteAfter: service.isNeverPromoted = value == "never"
    case .endpoints: service.hasFixedEndpoints = true
    case .calledService: load.service = value
    case .closedLoopClients: load.isClosedLoop = true
    case .loadPeriod: load.period = Self.window(value)
    case .defect: steps[owner] = Step(hasBadVersion: true, isNeverReady: value == "unready")
    case .memberLabel: memberLabels[owner] = value
    default: break
    }
    (services[owner], loads[owner]) = (service, load)
  }

  private static func nanoseconds(_ text: String) -> Int64? {
    guard let time = ParsedQuantity(text), time.isDuration, time.value < 1e18 else { return nil }
    return Int64(time.value.rounded())
  }

  /// Reads a time such as "0ns..5000000000ns".
  private static func window(_ text: String) -> ExpectRule.Window? {
    let ends = text.split(separator: "..").compactMap { Int64($0.prefix(while: \.isNumber)) }
    return ends.count == 2 ? ExpectRule.Window(from: ends[0], to: ends[1]) : nil
  }

  /// Returns whether the scenario has `setting`, which must belong to no service, load or step.
  package func has(_ setting: Setting) -> Bool { present.contains(setting) }

  /// Returns a setting in nanoseconds; nil if it is absent, or differs between loads or clusters.
  package func duration(of setting: Setting, for service: String = "") -> Int64? {
    durations[setting.path(of: service)]
  }

  // An unknown name has the defaults.
  package func service(_ name: String) -> Service { services[name] ?? Service() }
  package func load(_ name: String) -> Load { loads[name] ?? Load() }
  package func step(_ text: String) -> Step { steps[text] ?? Step() }

  /// Returns the name of a member with its real zone.
  package func label(ofMember name: String) -> String { memberLabels[name] ?? name }
}
