import Federation
import KeyValue
import SimKernel

/// The progress of objects that a hub moves away from a lost member.
struct FailoverWatch: Sendable {
  /// The stages in their order; each is measured from the start of the fault.
  enum Stage: String, CaseIterable, Sendable {
    /// The hub finds the member gone, gives it up, orders a copy elsewhere, and it is there.
    case detected, evicted, placed, shown
    /// Of a service with pods: one is ready, another cluster knows, a client's lookup names it, and
    /// a client's call is answered by it.
    case started, published, found, reached
    /// What was taken off a lost member runs there again.
    case returned
    /// The hub finds a member gone that is there: after its own loss, say, as its store has no
    /// newer sign of life.
    case mistaken
  }

  /// Whether a member was given up: what the hub had then and places anew is on its way from there.
  var isUnderWay = false
  /// The revision of the hub's store at that time, and the start of the fault.
  var evictedAt = Revision(0)
  var began: SimTime?
  /// The fault that the last verdict is put down to.
  var cause: Aftermath.Strike?
  /// Copies that were ordered and are not shown yet; looked up only.
  var moving: Set<Move> = []
  /// Copies that were ordered of members that had been given up; looked up only.
  var returning: Set<Move> = []
  /// The time from which each moved object runs in its new place; looked up only.
  var shownAt: [KeyID: SimTime] = [:]
  /// The time at which each region last came back.
  var backAt: [Int: SimTime] = [:]

  /// The first object that moved.
  var firstMoved: KeyID?
  /// Members that were given up; looked up only.
  var evicted: Set<ClusterID> = []
  /// The time at which each was, the last time.
  var givenUpAt: [ClusterID: SimTime] = [:]
  /// The periods in which each cluster stopped what it runs for its hub.
  var stops: [ClusterID: [(from: SimTime, to: SimTime)]] = [:]

  /// Clusters that were ordered to run more pods of a service, in order; and those of them that had
  /// none.
  var places: [Place] = []
  var newPlaces: [Place] = []
  /// The milestones of these places that were seen; looked up only.
  var seen: Set<Milestone> = []

  struct Move: Hashable, Sendable {
    var object: KeyID
    var member: ClusterID
  }

  struct Place: Hashable, Sendable {
    var service: ServiceID
    var cluster: ClusterID
  }

  struct Milestone: Hashable, Sendable {
    var place: Place
    var stage: Stage
    /// The cluster that knows, or the region of the client.
    var witness: Int
  }
}
