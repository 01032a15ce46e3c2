import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension MachinePlan {
  /// The processing times that presets set and that calibration fits, with their scenario keys.
  public static var times: [(name: String, path: WritableKeyPath<MachinePlan, SimDuration>)] {
    ScenarioSchema.processingKeys.keys.compactMap { key in
      let path = key.storage?.path as? WritableKeyPath<MachinePlan, SimDuration>
      return key.field.fallback == ScenarioSchema.fromPreset
        ? path.map { (key.field.key, $0) } : nil
    }
  }

  /// The machine of the group preset `name`.
  public static func preset(_ name: String) -> MachinePlan? { GroupPreset.named(name)?.machine }

  /// This machine with one time changed, as a scenario would write it; nil when the name or the
  /// duration means nothing.
  public func setting(_ name: String, to text: String) -> MachinePlan? {
    guard let path = Self.times.first(where: { $0.name == name })?.path,
      let time = try? UnitTable.duration.reading(text).get(), DurationRange.cost.contains(time)
    else { return nil }
    var changed = self
    changed[keyPath: path] = SimDuration(nanoseconds: time)
    return changed
  }
}
