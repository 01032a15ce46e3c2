import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Collects the timeline of the traced object, and finds the object that is read with the highest
/// staleness.
struct StoryTeller: Sendable {
  private(set) var entries: [ObjectStory.Entry] = []
  private(set) var stalestRead: (key: KeyID, age: SimDuration)?
  /// The keys that hold the traced object; empty if none is traced.
  private let keys: [KeyID]
  private var versionCount: Int = 0
  /// The clusters whose lookups currently omit the traced endpoints.
  private var omittingClusters: Set<ClusterID> = []

  init(keys: [KeyID]) { self.keys = keys }

  mutating func consume(_ observation: FederationObservation, _ engine: Engine) {
    switch observation {
    case .story(let event, let cluster): add(event, in: cluster, engine)
    case .lookup(let omits, let cluster) where omittingClusters.contains(cluster) != omits:
      omittingClusters.formSymmetricDifference([cluster])
      add(omits ? .leftOut : .named, in: cluster, engine)
    default: break
    }
  }

  /// Records a read that `member` served to a client in `region`.
  mutating func recordRead(
    of key: KeyID, _ staleness: Staleness, at member: MemberIndex, in region: Int,
    _ engine: Engine
  ) {
    if staleness.age > stalestRead?.age ?? .zero { stalestRead = (key, staleness.age) }
    guard keys.contains(key), staleness.age > .zero else { return }
    let event = ObjectStory.Event.readStale(
      region: engine.plan.regions[region].name, age: staleness.age.nanoseconds,
      versionsBehind: staleness.versionsBehind)
    add(event, in: engine.cluster(of: member), engine)
  }

  /// Appends `event`, with the next version number if it is a write. A popular object has a long
  /// timeline, of which only the beginning is kept.
  private mutating func add(
    _ event: ObjectStory.Event, in cluster: ClusterID, _ engine: Engine
  ) {
    var event = event
    switch event {
    case .written(_, let bytes):
      versionCount += 1
      event = .written(version: versionCount, bytes: bytes)
    case .deleted:
      versionCount += 1
      event = .deleted(version: versionCount)
    default: break
    }
    let name = engine.name(of: cluster)
    let isRepeated = event.isState && entries.last?.event == event && entries.last?.cluster == name
    guard entries.count < 100_000, !isRepeated else { return }
    entries.append(ObjectStory.Entry(time: engine.now.nanoseconds, cluster: name, event: event))
  }
}
