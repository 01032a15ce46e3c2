import ConsensusTesting
import HostileWorld
import SimKernel

/// The keys of what clusters report to the checks beside the changes of their stores.
enum Told {
  /// The clusters that it names to who asks for the service, one bit each.
  static let answer = -1
  /// The digest of the exports that it knows.
  static let imports = -2
  /// The number of an object whose copy a client changed, or deleted, past the hub.
  static let (changedByHand, deletedByHand) = (-3, -4)
  /// Whether it has stopped what it runs for its hub.
  static let stopped = -5
  /// The cluster to which it has not sent a frame again when that was due.
  static let overdue = -6
  /// From here downwards, by cluster: the instant that the copies of its objects reflect.
  static let reflects = -16
  // From 0: how far the copies of that cluster's objects reach, as a revision of its store.
}

/// A change in a cluster's store.
struct ToldChange {
  /// The number of its key, behind those of the cursors.
  var number: Int
  /// 0 for a deletion.
  var value: Int64
  var revision: UInt64

  init?(_ note: NodeObservation) {
    guard case .store(.applied(let revision, .operation(let operation), _)) = note else {
      return nil
    }
    self.revision = revision
    switch operation {
    case .put(let key, let written, _): (number, value) = (Int(key), written)
    case .delete(let keys): (number, value) = (Int(keys.low), 0)
    default: return nil
    }
  }
}

extension NodeIO<AgentPayload> {
  /// Tells of a broken promise that only the cluster itself can see.
  mutating func broke(_ promise: String, _ site: String, _ text: String) {
    note(.misconduct(Misconduct(.answer, site: "\(promise)/\(site)", text)))
  }
}

extension Finding {
  init(_ promise: String, _ site: String, _ message: String, _ node: NodeID, _ time: SimTime) {
    self.init(.init(of: promise), promise, site: site, message, at: time, nodes: [node])
  }

  /// Creates the finding that a cluster told of by `broke`.
  init(_ misconduct: Misconduct, _ node: NodeID, _ time: SimTime) {
    let promise = misconduct.site.prefix { $0 != "/" }
    let site = misconduct.site.dropFirst(promise.count + 1)
    self.init(String(promise), String(site), "\(node) \(misconduct.text)", node, time)
  }
}
