import FedsimControlPlane
import FedsimResults
import FedsimSimKernel

// What the observer remembers about each node and each eviction.
extension PodObserver {
  /// The times at which a node fell silent, was marked NotReady and was tainted.
  struct Incident: Sendable {
    var began: SimTime = .zero
    /// The last takeover of the controller manager before the node was marked.
    var takeover: SimTime = .zero
    var marked: SimTime = .zero
    var tainted: SimTime = .zero
  }

  struct NodeHistory: Sendable {
    /// The time at which the node lost power; nil while it runs.
    var offSince: SimTime?
    /// The time at which the node last got its power back.
    var onSince: SimTime = .zero
    /// The time at which the node's pods stopped; nil while they run.
    var podsStoppedSince: SimTime?
    var lastHeartbeat: SimTime = .zero
    /// The last heartbeat or start of the running node.
    var lastContact: SimTime = .zero
    var incident: Incident = Incident()
    /// The start of the earliest taint that can still lead to an eviction; nil if none can.
    var firstTaint: SimTime?
    /// Whether its Node has ever been deleted, after which no toleration protects its pods.
    var wasDeleted: Bool = false
    /// The counters that already include this node.
    var countedIn: [Metric] = []
  }

  /// An evicted pod that waits for its replacement.
  struct Eviction: Sendable {
    let pod: ObjectID
    let node: Int
    var course: PodOutages.Course
  }

  /// A pod that has stopped with its node, and that is neither replaced nor running again.
  struct StoppedPod: Sendable {
    let node: Int
    let deployment: ObjectID
    let since: SimTime
    /// Whether the pod itself has crashed, and not its node.
    var hasCrashed: Bool = false
    /// Its history up to its eviction; nil until it is evicted.
    var course: PodOutages.Course?
  }
}
