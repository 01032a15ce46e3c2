import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// Numbers the versions of the followed object from 1, and says which one an event is about.
struct VersionBook {
  struct Version {
    let number: Int
    let writer: ClusterID
    let isDeletion: Bool
    /// Its name in a sentence, such as "version 3". The versions of a named object have their
    /// steps' values instead of numbers, and its deletion is "the deletion".
    let text: String
  }

  /// What a conflict rule does with a version that it does not show when it arrives.
  struct Defeat {
    /// A predicate, such as "loses to version 3".
    let text: String
    let fate: SharedObjects.Fate

    var isConflict: Bool { if case .lost = fate { true } else { false } }
  }

  /// The steps that write the followed object; empty unless it is a named one.
  private let steps: [StepPlan]
  private(set) var count: Int = 0
  /// The versions that some cluster may lack, by their values and by their times. Never iterated.
  private var byIdentity: [UInt64?: Version] = [:]
  private var byTime: [SimTime: Version] = [:]
  private var hasConverged: Bool = false
  /// The fate of the version whose `copied` event comes next; nil without a conflict rule.
  private var fate: (fate: SharedObjects.Fate, cluster: ClusterID, time: SimTime)?

  init(_ run: TracedRun, _ key: KeyID) {
    steps = run.engine.keys.namedObject(of: key) == nil ? [] : run.engine.plan.steps
  }

  /// Records `event`, and returns its version; nil if it has none, or one from before the run.
  mutating func record(_ event: ObjectEvent, in cluster: ClusterID, at now: SimTime) -> Version? {
    switch event {
    case .written(let write):
      // A named object has few versions, and a late arrival may lose to any of them.
      if hasConverged, steps.isEmpty { (byIdentity, byTime) = ([:], [:]) }
      hasConverged = false
      count += 1
      let step = steps.isEmpty ? nil : write.identity.map { steps[StepVersion.step(of: $0)] }
      let label = step?.request?.value.map { "\"\($0)\"" } ?? "\(count)"
      let text = write.isDeletion && !steps.isEmpty ? "the deletion" : "version \(label)"
      byTime[now] = Version(
        number: count, writer: cluster, isDeletion: write.isDeletion, text: text)
      byIdentity[write.identity] = byTime[now]
      return byTime[now]
    case .sent(let identity, _, _, _, _), .held(let identity, _), .ordered(_, let identity):
      return byIdentity[identity]
    case .deferred(let identity): return byIdentity[identity]
    case .withdrawn: return byIdentity[nil]
    case .copied(let samples, _): return samples.last.flatMap { byTime[$0.acknowledgedAt] }
    case .merged(let new):
      fate = (new, cluster, now)
      return nil
    default:
      if event == .converged { hasConverged = true }
      return nil
    }
  }

  /// Returns why `cluster` does not show the `version` that it has just copied; nil if it does.
  func defeat(of version: Version?, in cluster: ClusterID, at now: SimTime) -> Defeat? {
    guard let fate, fate.cluster == cluster, fate.time == now else { return nil }
    func name(_ identity: UInt64?) -> String {
      identity.map { byIdentity[$0]?.text ?? "an earlier version" } ?? "a deletion"
    }
    switch fate.fate {
    case .visible: return nil
    case .replaced(by: nil) where version?.isDeletion == true: return nil
    case .lost(let winner): return Defeat(text: "loses to \(name(winner))", fate: fate.fate)
    case .replaced(let successor):
      return Defeat(text: "has already been replaced by \(name(successor))", fate: fate.fate)
    }
  }
}

extension TracedRun {
  /// Returns the name by which `--object` selects `key`.
  func name(of key: KeyID) -> String {
    service(of: key).map { engine.plan.services[$0].name }
      ?? engine.plan.withoutProvider(engine.keys.name(of: key, in: engine.plan))
  }

  /// Returns the kind and the name of `key`, such as "ConfigMap us-east-1/17".
  func title(of key: KeyID) -> String {
    if let object = engine.keys.namedObject(of: key) {
      return "\(object.kind.rawValue) \(object.name)"
    }
    return (engine.keys.catalogue.object(key).map { "\($0.kind) ".capitalizedFirst } ?? "")
      + name(of: key)
  }

  /// Returns the object called `name`, or throws the error that says which names there are.
  func existingObject(named name: String) throws(TraceError) -> KeyID {
    if let key = object(named: name) { return key }
    let services = engine.plan.services.map(\.name).filter { object(named: $0) != nil }
    let rule = engine.keys.loadKeys.first { _ in true }.map {
      "An object's name is the region of its clients and a number from 1 to "
        + "\(engine.keys.objectsPerRegion), such as '\(self.name(of: $0))'."
    }
    let own = engine.plan.namedObjects.map { "'\($0.text)'" }
    let choices = [own.isEmpty ? nil : "Its steps name \(own.listed).", rule].compactMap(\.self)
    throw .lacks(
      "object named '\(name)'. "
        + (choices.isEmpty ? "Its clients use no objects." : choices.joined(separator: " "))
        + (services.isEmpty ? "" : " You can name a service: \(services.joined(separator: ", "))."))
  }
}
