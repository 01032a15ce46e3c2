import FedsimJSON
import FedsimResults

/// A cause of a poor result, such as high latency, and the setting that controls it.
package struct RootCause: Equatable, Sendable {
  /// What tells two causes apart for a reader, who does not see their settings.
  package struct Identity: Hashable, Sendable {
    package let kind: CauseKind
    /// The services, clusters, regions or members that the cause names.
    package var names: [String]
  }

  /// What the cause does to the affected service or lease, where that is not obvious.
  package enum Effect: Sendable { case readOnly, noRepair, pendingPods, newLeaseGivenUp }

  /// Who or what can change the cause.
  package enum Control {
    case provider
    /// A key of the scenario with its value as text, and in nanoseconds if it is a duration.
    case key(String, value: String?, duration: Int64?)
  }

  package var identity: Identity
  /// The setting whose timer or limit was running, and the services to which it belongs.
  package var setting: Setting?
  package var services: [String]
  /// What is known beyond its kind; nil if the kind says all.
  package var detail: CauseDetail?
  package var effect: Effect?
  /// The service that waits or fails, or all that do so for the same reason at once.
  package var affected: [String]

  package init(
    _ kind: CauseKind, _ detail: CauseDetail? = nil, key setting: Setting? = nil,
    of service: String = "", naming names: [String] = []
  ) {
    identity = Identity(kind: kind, names: names.filter { !$0.isEmpty })
    (self.detail, affected) = (detail, [service])
    self.setting = setting
    services = setting?.path() == setting?.rawValue ? [] : [service]
  }

  package static func == (one: RootCause, other: RootCause) -> Bool {
    one.identity == other.identity && one.setting == other.setting && one.services == other.services
  }

  package var kind: CauseKind { identity.kind }
  /// The first of `services`; empty if there is none.
  package var service: String { services.first ?? "" }

  var withoutSetting: RootCause {
    var cause = self
    (cause.setting, cause.services) = (nil, [])
    return cause
  }

  /// Returns the cause with the key that shortens a wait of `time` nanoseconds. The longest backoff
  /// cannot be set below the first, so it cannot halve a short one.
  package func lasting(_ time: Int64, in outcome: Outcome) -> RootCause {
    var cause = self
    let first = outcome.configuration.duration(of: .firstRetry) ?? 0
    if setting == .retryBackoff, time / 2 <= first { cause.setting = .firstRetry }
    return cause
  }

  /// The faults that slow down a link and a disk.
  package static let slowLink: RootCause = RootCause(.blocker(.linkDelay), key: .faultRTT)
  package static let slowDisk: RootCause = RootCause(.blocker(.slowDisk), key: .faultDiskDelay)
  package static let partition: RootCause = RootCause(.blocker(.partition), key: .faultLength)
  package static let range: RootCause = RootCause(.rangeTime)
  package static let unexplained: RootCause = RootCause(.unexplainedTime)
  package static let deadEndpoints: RootCause = RootCause(.stage(.deadEndpoints))
  static let unreachableQuorum: RootCause = RootCause(.stage(.unreachable), key: .faultLength)

  /// Creates the cause behind an error that etcd or its client returned.
  package init(error: String) {
    if error.contains("database space exceeded") {
      self.init(.quota, key: .quota)
    } else if error.contains("too large") || error.contains("larger than max") {
      self.init(.requestSize, key: .valueSize)
    } else if ["timed out", "deadline exceeded", "unanswered"].contains(where: error.contains) {
      self.init(.timeouts)
    } else if error.hasPrefix("connection re") {
      self.init(.processDown)
    } else {
      self.init(.error, .error(error), naming: [error])
    }
  }

  /// Returns the setting as the scenario of `outcome` spells it; nil if that has no such key.
  package func setting(in outcome: Outcome) -> String? {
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

  /// Returns what controls the cause in the scenario of `outcome`; nil if no operator does.
  package func control(in outcome: Outcome) -> Control? {
    if isUpToProvider(in: outcome), outcome.configuration.management == .provider {
      return .provider
    }
    // No operator can choose a slighter fault.
    guard let setting, let key = self.setting(in: outcome), !key.hasPrefix("faults.") else {
      return nil
    }
    let value = outcome.settings[setting, of: service].flatMap { $0.isEmpty ? nil : $0 }
    return .key(
      key, value: value, duration: outcome.configuration.duration(of: setting, for: service))
  }

  private func isUpToProvider(in outcome: Outcome) -> Bool {
    guard let setting, outcome.configuration.management != .user else { return false }
    return [.nodeGrace, .taintEvery, .controllerRate, .seats].contains(setting)
      || setting.rawValue.hasPrefix("groups.") && setting != .members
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
