/// The history of one object of a federation: created, spread, shown, read stale, converged.
public struct ObjectStory: Sendable, Equatable {
  public enum Event: Hashable, Sendable {
    /// A client's write was committed; versions count from 1 in a run.
    case written(version: Int, bytes: Int)
    case deleted(version: Int)
    /// A client asked to delete it, and it stays until its copies are gone.
    case terminating
    /// The hub noted that there is something to place.
    case bound
    /// The hub chose the clusters.
    case scheduled
    /// The hub ordered a copy for this cluster, or that there be none.
    case ordered(cluster: String)
    case withdrawn(cluster: String)
    /// The cluster shows the newest version that it knows, so long after that was written.
    case shown(lag: Int64)
    /// Somebody changed the copy past the hub, and it is again what was ordered, so much later.
    case drifted
    case corrected(after: Int64)
    /// This cluster told the hub that it has the copy, or has none any more.
    case reported(cluster: String)
    case removed(cluster: String)
    /// Every cluster that is to have the object shows its newest version.
    case converged
    /// A client of this region read less than there was: the age in nanoseconds of the oldest
    /// version that it missed, and how many those were.
    case readStale(region: String, age: Int64, versionsBehind: Int)
    /// The hub finds this cluster gone, and later gives it up.
    case missed(cluster: String)
    case givenUp(cluster: String)
    /// An operator wants this cluster emptied, or lets the hub take it again.
    case drained(cluster: String)
    case uncordoned(cluster: String)
    /// An operator has the hub place its objects otherwise.
    case rearranged
    /// So many pods are ready in the cluster.
    case running(pods: Int)
    /// The cluster is lost with its region, and back; is cut off from others, and joined again.
    case lost, back, cut, joined
    /// The cluster stops its pods, as it does not hear the hub.
    case stopped
    /// Lookups in the cluster leave the endpoints out, as nothing is heard of theirs, or name them
    /// again.
    case leftOut, named
    /// The cluster hears of pods in another, where there were none.
    case published(place: String)
    /// A client of that region asks for the name and hears of pods in the cluster, and is answered.
    case found(region: String)
    case reached(region: String)

    /// Whether it tells how something is: said once, it need not be said again.
    public var isState: Bool { if case .running = self { true } else { false } }

    var isWrite: Bool {
      switch self {
      case .written, .deleted: true
      default: false
      }
    }
  }

  public struct Entry: Equatable, Sendable {
    /// Simulated nanoseconds.
    public var time: Int64
    /// The cluster in which it happened.
    public var cluster: String
    public var event: Event

    public init(time: Int64, cluster: String, event: Event) {
      self.time = time
      self.cluster = cluster
      self.event = event
    }
  }

  /// Region of its clients and number, such as us-east-1/17.
  public var object: String
  public var kind: String
  public var entries: [Entry]

  public init(object: String, kind: String, entries: [Entry] = []) {
    self.object = object
    self.kind = kind
    self.entries = entries
  }

  /// The part around the stalest read: from the write that it missed until all was well again; all
  /// of it when nothing was read stale.
  public var climax: ObjectStory {
    var worst: (place: Int, age: Int64)?
    for (place, entry) in entries.enumerated() {
      if case .readStale(_, let age, _) = entry.event, age > worst?.age ?? 0 {
        worst = (place, age)
      }
    }
    guard let worst else { return self }
    // The read began a little before it was answered, and told of.
    let missed = entries[worst.place].time - worst.age
    let begin = entries.last { $0.time <= missed && $0.event.isWrite }?.time ?? missed
    let end = entries[worst.place...].first { $0.event == .converged }?.time ?? .max
    var part = self
    part.entries = entries.filter { $0.time >= begin && $0.time <= end }
    return part
  }
}
