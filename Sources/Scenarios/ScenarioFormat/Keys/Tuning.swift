import FedsimPlans
import FedsimResults
import FedsimSimKernel

/// A value of a key that an operator could choose, and that `--advise` may therefore try.
package struct Tuning: Sendable {
  /// What a change can improve.
  package enum Goal: Sendable {
    case calls, callLatency, data, pods, healthyNodes, api, latency, deployments, badVersions, lag
    case elections
  }

  /// The value as `--set` takes it.
  package let literal: String
  /// The factor by which the current value is multiplied instead, if that is a known quantity.
  let factor: Double?
  /// The harms for which it is tried even if the run has recorded no wait for its key.
  package let goals: [Goal]
  /// The change in the terms of the real system; empty if the key's flag says it all.
  package let words: String
  /// A sentence on a cost that a scenario may not show; empty if none is known.
  package let risk: String
  /// A further value of `--set` that the change needs.
  package let companion: String?

  /// Returns the value to try in place of `current`.
  package func value(after current: String?) -> String {
    guard let factor, let current else { return literal }
    if let time = Self.duration(current, times: factor) { return time }
    let digits = current.prefix { $0.isNumber || $0 == "." }
    return Double(digits).map { "\(Int(($0 * factor).rounded(.up)))\(current[digits.endIndex...])" }
      ?? literal
  }

  /// Returns the duration `text` multiplied by `factor`; nil if it is no duration.
  package static func duration(_ text: String, times factor: Double) -> String? {
    guard case .success(let time) = UnitTable.duration.reading(text) else { return nil }
    let scaled = Double(time) * factor
    let unit = scaled < 5e9 ? 1e6 : 1e9
    return durationText(Int64(min(1e18, (scaled / unit).rounded() * unit)))
  }
}

/// The declaration of a key.
protocol Tunable {
  var tunings: [Tuning] { get set }
}

extension Tunable {
  /// Returns the declaration with further `values` that are worth trying.
  func tuned(
    _ values: String..., times factor: Double? = nil, for goals: Tuning.Goal...,
    as words: String = "", with companion: String? = nil, risk: String = ""
  ) -> Self {
    var key = self
    key.tunings += values.map {
      Tuning(
        literal: $0, factor: factor, goals: goals, words: words, risk: risk, companion: companion)
    }
    return key
  }
}

extension SchemaField: Tunable {}

extension ScenarioKey: Tunable {
  var tunings: [Tuning] {
    get { field.tunings }
    set { field.tunings = newValue }
  }
}

extension ScenarioSchema {
  /// The keys that an operator can tune, with their paths in the form of `Setting`.
  package static let tunableKeys: [(path: String, field: SchemaField)] = {
    func keys(of object: SchemaObject, below prefix: String) -> [(String, SchemaField)] {
      object.fields(variant: nil).flatMap { field -> [(String, SchemaField)] in
        let path = prefix + field.key
        // These repeat the keys of `services` and `groups`.
        if ["federation.services", "kubernetes.etcd"].contains(path) { return [] }
        let inner = field.type.object.map {
          keys(of: $0, below: path + (path == "services" ? ".*." : "."))
        }
        return (field.tunings.isEmpty ? [] : [(path, field)]) + (inner ?? [])
      }
    }
    return keys(of: root, below: "")
  }()

  static let moreAPILoad: String = "It puts more load on the API servers."
  static let moreNodes: String = "The pods need more nodes."
  static let earlyEviction: String = "A short partition then evicts healthy pods."
  static let lateFailover: String = "A dead leader is then replaced later."
  static let unevenLoad: String = "The load on the pods becomes uneven."
}
