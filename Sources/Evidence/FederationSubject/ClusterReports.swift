import ConsensusTesting
import FedsimHostileWorld
import FedsimSimKernel

/// The keys of the values that a cluster reports to the observers, besides the changes to its
/// store. A key of 0 or more is a source cluster, and its value is the revision of the cursor for
/// that cluster.
enum ObserverReportKey {
  /// The clusters that a service lookup returns, as a bit set.
  static let answer = -1
  /// The digest of the ServiceImport that the cluster derives.
  static let imports = -2
  /// The number of an object whose copy was changed or deleted manually.
  static let (manuallyChanged, manuallyDeleted) = (-3, -4)
  /// 1 when the cluster fences itself, and 0 when it resumes.
  static let stopped = -5
  /// The index of a peer to which a frame was not resent in time.
  static let overdue = -6
  /// A new status of a workload's pods, in two reports. The first is the identity of the copy that
  /// is rolled out, or 0. The second is the identity that the hub's `readiness` record would have,
  /// followed by one byte for the number of the object.
  static let (rolledOut, readiness): (Int, Int) = (-7, -8)
  /// 1 when the cluster's controllers stop while its store keeps running.
  static let controllersStopped: Int = -9
  /// The clusters that the hub has chosen for a workload, as a bit set, followed by one byte for
  /// the number of the object.
  static let targets: Int = -10
  /// The key `reflects - i` holds the time up to which the reporting cluster has replicated all
  /// changes of cluster `i`.
  static let reflects = -16
}

/// A change that a cluster has reported for its store.
struct ReportedStoreChange {
  /// The index of the key, not counting the cursor keys.
  var number: Int
  /// The identity of the new value; nil for a deletion.
  var written: Int64?
  var revision: UInt64

  /// The identity of the new value; 0 for a deletion.
  var value: Int64 { written ?? 0 }

  init?(_ note: NodeObservation) {
    guard case .store(.applied(let revision, .operation(let operation), _)) = note else {
      return nil
    }
    self.revision = revision
    switch operation {
    case .put(let key, let value, _): (number, written) = (Int(key), value)
    case .delete(let keys): number = Int(keys.low)
    default: return nil
    }
  }
}

extension NodeIO<AgentPayload> {
  /// Reports a violation that only the cluster itself can detect.
  mutating func reportViolation(_ invariant: String, _ site: String, _ text: String) {
    note(.misconduct(Misconduct(.answer, site: "\(invariant)/\(site)", text)))
  }
}

extension Finding {
  init(_ invariant: String, _ site: String, _ message: String, _ node: NodeID, _ time: SimTime) {
    self.init(.init(of: invariant), invariant, site: site, message, at: time, nodes: [node])
  }

  /// Creates the finding for a call of `reportViolation`.
  init(_ misconduct: Misconduct, _ node: NodeID, _ time: SimTime) {
    let invariant = misconduct.site.prefix { $0 != "/" }
    let site = misconduct.site.dropFirst(invariant.count + 1)
    self.init(String(invariant), String(site), "\(node) \(misconduct.text)", node, time)
  }
}
