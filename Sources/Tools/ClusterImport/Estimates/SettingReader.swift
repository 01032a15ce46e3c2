import FedsimPlans
import FedsimResults
import FedsimText

/// Hands out the values of a configuration, and names each setting that is not applied.
struct SettingReader {
  let configuration: ConfiguredSettings
  private var problems: [String] = []
  /// The settings that were asked for, and the few that only identify members or whole commands.
  private var used: [(Component?, String)] = [
    (.etcd, "initial-cluster"), (.etcd, "listen-peer-urls"), (.apiServer, "etcd-servers"),
  ]

  init(_ configuration: ConfiguredSettings) { self.configuration = configuration }

  /// The warnings about the values so far, and about all settings that nobody has asked for.
  var warnings: [String] {
    let isUsed = { (setting: ConfiguredSettings.Setting) in
      used.contains { $0 == (setting.component, setting.name) }
    }
    let conflicts = configuration.settings.filter { $0.hasConflict && isUsed($0) }.map {
      "the files differ in \($0.description); the first value is used"
    }
    let unused = configuration.settings.filter { !isUsed($0) }
    let unowned = unused.filter { $0.component == nil }.map(\.description)
    let others = unused.filter { $0.component != nil }.map(\.description) + configuration.ignored
    return problems + conflicts
      + (unowned.isEmpty ? [] : ["ignored, because no program is named: \(unowned.listed)"])
      + (others.isEmpty
        ? [] : ["ignored, because the scenario has no key for it: \(others.listed)"])
  }

  /// Returns the text of a setting, which then counts as applied.
  mutating func text(_ component: Component, _ name: String) -> String? {
    used.append((component, name))
    return configuration[component, name]
  }

  /// Warns that a setting is ignored, if it is set. The value is not quoted, as it could be
  /// anything.
  mutating func ignore(_ component: Component, _ name: String, because reason: String) {
    guard let text = text(component, name) else { return }
    let cause = text.contains("{{") ? "it is part of a template that has not been rendered" : reason
    problems.append("\(component.rawValue) --\(name) is ignored, because \(cause)")
  }

  /// Returns the value of a setting. Outside of `range`, zero stands for the program's default, and
  /// anything else gives a warning.
  mutating func number(_ component: Component, _ name: String, in range: ClosedRange<Double>)
    -> Double?
  {
    guard let text = text(component, name) else { return nil }
    if let value = Double(text), range.contains(value) { return value }
    let (low, high) = (
      range.lowerBound.fixed(range.lowerBound < 1 ? 3 : 0), range.upperBound.fixed(0)
    )
    let isDefault = text == "0" && [.etcd, .kubelet].contains(component)
    if !isDefault { ignore(component, name, because: "it is not a number from \(low) to \(high)") }
    return nil
  }

  mutating func integer(_ component: Component, _ name: String, in range: ClosedRange<Int64>)
    -> Int64?
  {
    number(component, name, in: Double(range.lowerBound)...Double(range.upperBound)).map {
      Int64($0)
    }
  }

  mutating func flag(_ component: Component, _ name: String) -> Bool? {
    guard let text = text(component, name) else { return nil }
    if let value = Bool(text.lowercased()) { return value }
    ignore(component, name, because: "it is neither true nor false")
    return nil
  }

  /// Returns the nanoseconds of a duration in Go's notation, such as "1m30s", of up to a day.
  mutating func duration(_ component: Component, _ name: String, atLeast least: Int64) -> Int64? {
    guard let text = text(component, name) else { return nil }
    if let seconds = Self.seconds(text), seconds <= 86_400 {
      let nanoseconds = Int64((seconds * 1e3).rounded()) * 1_000_000
      if nanoseconds >= least { return nanoseconds }
      if seconds == 0, component == .kubelet { return nil }
    }
    ignore(component, name, because: "it is not a duration from \(durationText(least)) to 24h")
    return nil
  }

  /// Returns the seconds of a duration in Go's notation.
  static func seconds(_ text: String) -> Double? {
    let units: [Substring: Double] = ["ms": 0.001, "s": 1, "m": 60, "h": 3_600]
    var (rest, total) = (text[...], 0.0)
    repeat {
      let number = rest.prefix { $0.isNumber || $0 == "." }
      let unit = rest.dropFirst(number.count).prefix(while: \.isLetter)
      guard let value = Double(number), let factor = text == "0" ? 1 : units[unit] else {
        return nil
      }
      (rest, total) = (rest.dropFirst(number.count + unit.count), total + value * factor)
    } while !rest.isEmpty
    return total
  }
}
