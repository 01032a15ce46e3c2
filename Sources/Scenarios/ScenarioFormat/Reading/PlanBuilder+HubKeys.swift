import Federation
import Plans
import Results

/// A hub keeps for every object and cluster what is to be there and what is. All of it needs keys.
extension PlanBuilder {
  /// Keys that a run can number.
  static let keyLimit = 1 << 30

  /// Keys that a hub derives from each object, beside two for each cluster.
  static let keysOfAnObject = 8

  /// Refuses a scenario whose keys would run out.
  mutating func checkHubKeys() {
    guard let federation, federation.strategy.hasHub else { return }
    let clusters = groups.count
    let objects = objectCount + federation.services.count * clusters
    let most = Self.keyLimit / (Self.keysOfAnObject + 2 * clusters) - clusters
    guard objects > most else { return }
    findings.add(
      .outOfRange, "there are too many objects to simulate a hub with \(clusters) clusters",
      at: root.caret("federation"), label: "\(objects) objects, at most \(most)",
      help: "reduce \"keys\" in the loads, or the number of clusters")
  }

  /// Objects of all loads: those of one kind in one namespace are shared.
  private var objectCount: Int {
    struct Shelf: Hashable {
      var resource: ResourceKind
      var namespace: String
    }
    let users = loads.filter { load in !load.mix.allSatisfy(\.operation.namesService) }
    let regions = Set(users.map(\.region)).count
    let largest = Dictionary(
      users.map { (Shelf(resource: $0.resource, namespace: $0.namespace), $0.keyCount) },
      uniquingKeysWith: max)
    return largest.values.reduce(0, +) * regions
  }
}
