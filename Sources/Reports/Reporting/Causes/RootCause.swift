import FedsimDocuments
import FedsimJSON
import FedsimResults

/// A cause of a poor result, such as high latency, and the setting that controls it.
package struct RootCause: Equatable, Sendable {
  /// What tells two causes apart for a reader, who does not see their settings.
  struct Identity: Hashable {
    let kind: CauseKind
    /// The services, clusters, regions or members that the cause names.
    var names: [String]
  }

  var identity: Identity
  /// The setting whose timer or limit was running, and the services to which it belongs.
  package var setting: Setting?
  package var services: [String]
  /// A noun phrase, such as "the round trip to the leader". It is printed, and never compared.
  var text: String { agents.map { "\($0) that \(words)" } ?? words }
  /// The noun phrase, or what the `agents` do.
  var words: String
  /// A shorter phrase for the verdict; nil if `text` serves there too.
  var brief: String?
  /// Those whose behavior is the cause, such as "clients"; nil if `words` are a noun phrase.
  private var agents: String?

  init(
    _ kind: CauseKind, _ text: String, _ setting: Setting?, of service: String = "",
    naming names: [String] = []
  ) {
    identity = Identity(kind: kind, names: names.filter { !$0.isEmpty })
    words = text
    self.setting = setting
    services = setting?.path() == setting?.rawValue ? [] : [service]
  }

  /// Creates the cause in which `agents` do what `predicate` says.
  init(_ kind: CauseKind, agents: String, _ predicate: String, _ setting: Setting?) {
    self.init(kind, predicate, setting)
    self.agents = agents
  }

  package static func == (one: RootCause, other: RootCause) -> Bool {
    one.identity == other.identity && one.setting == other.setting && one.services == other.services
  }

  var kind: CauseKind { identity.kind }
  /// The first of `services`; empty if there is none.
  package var service: String { services.first ?? "" }

  var withoutSetting: RootCause {
    var cause = self
    (cause.setting, cause.services) = (nil, [])
    return cause
  }

  /// Returns the cause with the key that shortens a wait of `time` nanoseconds. The longest backoff
  /// cannot be set below the first, so it cannot halve a short one.
  func lasting(_ time: Int64, in outcome: Outcome) -> RootCause {
    var cause = self
    let first = outcome.configuration.duration(of: .firstRetry) ?? 0
    if setting == .retryBackoff, time / 2 <= first { cause.setting = .firstRetry }
    return cause
  }

  /// The faults that slow down a link and a disk.
  static let slowLink: RootCause = RootCause(
    .blocker(.linkDelay), "the delay that the fault adds to a link", .faultRTT)
  static let slowDisk: RootCause = RootCause(
    .blocker(.slowDisk), "the slowed-down disk", .faultDiskDelay)
  static let partition: RootCause = RootCause(.blocker(.partition), "the partition", .faultLength)
  static let range: RootCause = RootCause(
    .rangeTime, "the CPU time for the keys that a range counts and returns", nil)
  static let unexplained: RootCause = RootCause(.unexplainedTime, "time that is not explained", nil)
  static let deadEndpoints: RootCause = RootCause(
    .stage(.deadEndpoints), "dead endpoints that the clients still use", nil)
  static let unreachableQuorum: RootCause = RootCause(
    .stage(.unreachable), agents: "clients", "cannot reach etcd's quorum", .faultLength)

  /// Creates the cause behind an error that etcd or its client returned.
  init(error: String) {
    if error.contains("database space exceeded") {
      self.init(.quota, "a database that has reached its quota", .quota)
    } else if error.contains("too large") || error.contains("larger than max") {
      self.init(.requestSize, "requests that exceed etcd's size limit", .valueSize)
    } else if ["timed out", "deadline exceeded", "unanswered"].contains(where: error.contains) {
      self.init(.timeouts, "timeouts", nil)
    } else if error.hasPrefix("connection re") {
      self.init(.processDown, "processes that are down", nil)
    } else {
      self.init(.error, "the error \"\(error)\"", nil, naming: [error])
    }
  }

  /// Returns the setting as the scenario of `outcome` spells it; nil if that has no such key.
  func setting(in outcome: Outcome) -> String? {
    if isUpToProvider(in: outcome) || services.count > 1 { return nil }
    // A kubelet renews its Lease every 10 s, so such a short grace period leaves little to gain.
    if setting == .nodeGrace,
      outcome.configuration.duration(of: .nodeGrace) ?? .max < 30_000_000_000
    {
      return nil
    }
    // The clusters of a federation are usually declared with `perRegion`, which excludes this key.
    if setting == .members, outcome.hasFederation, !outcome.hasData(.nodesTotal) {
      return nil
    }
    // Without an index, this key would change only the faults that have it.
    if setting == .faultLength, let index = outcome.indexOfOnlyPartition {
      return "faults.\(index).for"
    }
    guard let path = setting?.path(of: service) else { return nil }
    // Services can be declared at the top level or in the federation.
    if path.hasPrefix("services."), outcome.configuration.has(.federatedServices) {
      return "federation.\(path)"
    }
    guard outcome.hasData(.nodesTotal) else { return path }
    if path.hasPrefix("load.") { return [.connection, .ignoreTTL].contains(setting) ? path : nil }
    return setting == .members
      ? "kubernetes.controlPlane" : path.replacing(/^groups\./, with: "kubernetes.etcd.")
  }

  private func isUpToProvider(in outcome: Outcome) -> Bool {
    guard let setting, outcome.configuration.management != .user else { return false }
    return [.nodeGrace, .taintEvery, .controllerRate, .seats].contains(setting)
      || setting.rawValue.hasPrefix("groups.") && setting != .members
  }

  /// Returns the text followed by the setting, with its value if the outcome has one. A duration is
  /// given in `scale`, so that its sentence has only one unit.
  package func textWithSetting(in outcome: Outcome, scale: Quantity.Scale? = nil) -> String {
    text + remarks(in: outcome, scale: scale, after: nil)
  }

  /// The words that give this cause in a sentence, from "because" on.
  var explanation: String { agents.map { "because \($0) \(words)" } ?? "because of \(words)" }

  /// Returns the `note` and the setting in parentheses, after a space; empty if there is neither.
  func remarks(in outcome: Outcome, scale: Quantity.Scale? = nil, after note: String?) -> String {
    let notes = [note, settingWithValue(in: outcome, scale: scale)].compactMap(\.self)
    return notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))"
  }

  private func settingWithValue(in outcome: Outcome, scale: Quantity.Scale?) -> String? {
    if isUpToProvider(in: outcome), outcome.configuration.management == .provider {
      return "the provider sets this"
    }
    // No operator can choose a slighter fault.
    guard let setting, let key = self.setting(in: outcome), !key.hasPrefix("faults.") else {
      return nil
    }
    guard var value = outcome.settings[setting, of: service], !value.isEmpty else {
      return "`\(key)`"
    }
    if value == "0ns" { value = "0s" }
    if let scale, let time = outcome.configuration.duration(of: setting, for: service) {
      guard time >= scale.size / 10 else { return "`\(key)`" }
      value = PlainNumber.duration(time, in: scale)
    }
    return "`\(key)` is \(value)"
  }
}

extension Outcome {
  /// The position in the scenario's list of the only partition among several faults; otherwise nil.
  fileprivate var indexOfOnlyPartition: Int? {
    guard faults.count > 1, faults.count(where: { $0.kind == .partition }) == 1,
      parsedDocument?["faults"]?.elements?.count
        == faults.count
    else { return nil }
    return faults.firstIndex { $0.kind == .partition }
  }
}
