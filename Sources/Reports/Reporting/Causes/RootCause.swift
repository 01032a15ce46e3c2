import FedsimJSON
import FedsimResults

/// A cause of a poor result, such as high latency, and the setting that controls it.
struct RootCause: Equatable {
  /// A noun phrase, such as "the round trip to the leader".
  var text: String
  /// The path of the setting as `--set` accepts it; nil if no setting controls the cause.
  var setting: String?
  /// A shorter phrase for the verdict; nil if `text` serves there too.
  var brief: String?

  init(_ text: String, _ setting: String?) { (self.text, self.setting) = (text, setting) }

  /// Creates the cause behind an error that etcd or its client returned.
  init(error: String) {
    if error.contains("database space exceeded") {
      self.init("a database that has reached its quota", "groups.quota")
    } else if error.contains("too large") || error.contains("larger than max") {
      self.init("requests that exceed etcd's size limit", "load.valueSize")
    } else if ["timed out", "deadline exceeded", "unanswered"].contains(where: error.contains) {
      self.init("timeouts", nil)
    } else {
      let isRefused = error.hasPrefix("connection re")
      self.init(isRefused ? "processes that are down" : "the error \"\(error)\"", nil)
    }
  }

  /// Returns the setting as the scenario of `outcome` spells it; nil if that has no such key.
  func setting(in outcome: Outcome) -> String? {
    // The clusters of a federation are usually declared with `perRegion`, which excludes this key.
    if setting == "groups.members", outcome.hasFederation, !outcome.hasData(.nodesTotal) {
      return nil
    }
    // Without an index, this key would change only the faults that have it.
    if setting == "faults.for", let index = outcome.indexOfOnlyPartition {
      return "faults.\(index).for"
    }
    // Services can be declared at the top level or in the federation.
    if let setting, setting.hasPrefix("services."), outcome.settings["federation.services"] != nil {
      return "federation.\(setting)"
    }
    if let setting, setting.hasPrefix("federation.services."),
      outcome.settings["federation.services"] == nil
    {
      return String(setting.trimmingPrefix("federation."))
    }
    guard let setting, outcome.hasData(.nodesTotal) else { return setting }
    if setting.hasPrefix("load.") { return setting == "load.connection" ? setting : nil }
    return setting == "groups.members"
      ? "kubernetes.controlPlane" : setting.replacing("groups.", with: "kubernetes.etcd.")
  }

  /// Returns the text followed by the setting, with its value if the outcome has one. A duration is
  /// given in `scale`, so that its sentence has only one unit. A `note` comes before the setting.
  func textWithSetting(in outcome: Outcome, scale: Quantity.Scale? = nil, after note: String? = nil)
    -> String
  {
    let notes = [note, settingWithValue(in: outcome, scale: scale)].compactMap(\.self)
    return notes.isEmpty ? text : "\(text) (\(notes.joined(separator: "; ")))"
  }

  private func settingWithValue(in outcome: Outcome, scale: Quantity.Scale?) -> String? {
    guard let key = setting(in: outcome) else { return nil }
    guard var value = outcome.settings[key] ?? setting.flatMap({ outcome.settings[$0] }),
      !value.isEmpty
    else { return "`\(key)`" }
    if value == "0ns" { value = "0s" }
    if let scale, let time = outcome.duration(ofSetting: key) {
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
      (try? JSONParser.parseStrictly(Array(document.utf8)))?["faults"]?.elements?.count
        == faults.count
    else { return nil }
    return faults.firstIndex { $0.kind == .partition }
  }

  /// Returns a setting in nanoseconds; nil if it is absent or is not a duration.
  func duration(ofSetting key: String) -> Int64? {
    guard let text = settings[key], let time = ParsedQuantity(text), time.isDuration,
      time.value < 1e18
    else { return nil }
    return Int64(time.value.rounded())
  }
}
