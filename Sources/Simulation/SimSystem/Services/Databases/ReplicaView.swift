import FedsimSimClients
import FedsimSimKernel

/// The true state of a database's replicas at one moment, which is the input of a `ReplicaGroup`.
/// A replica is a volume, so it keeps its index when its pod is replaced.
struct ReplicaView: Equatable, Sendable {
  struct Replica: Equatable, Sendable {
    enum State: Sendable {
      case running
      /// It still answers, but is being shut down in good order.
      case stopping
      /// Its process is down, and its machine refuses connections.
      case stopped
      /// Its machine has no power.
      case silent
      /// Its StatefulSet has been scaled down.
      case removed
    }

    /// The scope of an automatic failover: its cluster, or its region in a managed database.
    var cluster: Int
    var region: Int
    /// Its index in `ReplicaView.links`.
    var place: Int
    var state: State = .running
    /// Whether Kubernetes shows its pod as ready.
    var isReady: Bool = true
    /// Whether it can write to the API of its cluster.
    var reachesAPI: Bool = true
    /// The writes of its Patroni, if it has one.
    var lockWrites: LockWrites = LockWrites()
    /// Whether its region is cut off from the rest of the world, and so from the operators.
    var isIsolated: Bool = false

    var isUp: Bool { state == .running || state == .stopping }
  }

  struct Link: Equatable, Sendable {
    var roundTrip: SimDuration
    var isCut: Bool = false
  }

  var replicas: [Replica]
  /// The links between the replicas' places, by both of their indexes.
  var links: [[Link]]
  /// The number of replicas that there should be, of which a quorum needs a majority.
  var wantedCount: Int

  subscript(replica: Int) -> Replica { replicas[replica] }

  func link(_ one: Int, _ other: Int) -> Link { links[replicas[one].place][replicas[other].place] }

  /// Returns whether both replicas are up and can exchange messages.
  func connects(_ one: Int, _ other: Int) -> Bool {
    replicas[one].isUp && replicas[other].isUp && !link(one, other).isCut
  }

  /// Returns whether `replica` is up and connected to a majority, of which it is a part.
  func reachesMajority(_ replica: Int) -> Bool {
    replicas.indices.count { connects(replica, $0) } > wantedCount / 2
  }
}
