import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimReporting
import FedsimSimEngine
import FedsimSimKernel

/// Numbers the versions of the followed object from 1, and says which one an event is about.
struct VersionBook {
  struct Version {
    let number: Int
    let writer: ClusterID
  }

  private(set) var count: Int = 0
  /// The versions that some cluster may lack, by their values and by their times. Never iterated.
  private var byIdentity: [UInt64?: Version] = [:]
  private var byTime: [SimTime: Version] = [:]
  private var hasConverged: Bool = false

  /// Records `event`, and returns its version; nil if it has none, or one from before the run.
  mutating func record(_ event: ObjectEvent, in cluster: ClusterID, at now: SimTime) -> Version? {
    switch event {
    case .written(let write):
      if hasConverged { (byIdentity, byTime, hasConverged) = ([:], [:], false) }
      count += 1
      byTime[now] = Version(number: count, writer: cluster)
      byIdentity[write.identity] = byTime[now]
      return byTime[now]
    case .sent(let identity, _, _, _), .ordered(_, let identity): return byIdentity[identity]
    case .withdrawn: return byIdentity[nil]
    case .copied(let samples, _): return samples.last.flatMap { byTime[$0.acknowledgedAt] }
    default:
      if event == .converged { hasConverged = true }
      return nil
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
    (engine.keys.catalogue.object(key).map { "\($0.kind) ".capitalizedFirst } ?? "") + name(of: key)
  }

  /// Returns the object called `name`, or throws the error that says which names there are.
  func existingObject(named name: String) throws(TraceError) -> KeyID {
    if let key = object(named: name) { return key }
    let services = engine.plan.services.map(\.name).filter { object(named: $0) != nil }
    let rule = engine.keys.loadKeys.first { _ in true }.map {
      "An object's name is the region of its clients and a number from 1 to "
        + "\(engine.keys.objectsPerRegion), such as '\(self.name(of: $0))'."
    }
    throw .lacks(
      "object named '\(name)'. \(rule ?? "Its clients use no objects.")"
        + (services.isEmpty ? "" : " You can name a service: \(services.joined(separator: ", "))."))
  }
}
