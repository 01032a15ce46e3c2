import FedsimControllers
import FedsimSimKernel

/// The API calls that a system makes to bring one copy up to date, reads included, and the limits
/// that those calls spend. With the defaults, copies are written in batches and each spends one
/// token.
public struct CopyCosts: Equatable, Sendable {
  public struct LinkCalls: Equatable, Sendable {
    public var changed: Int
    public var unchanged: Int

    public init(changed: Int = 1, unchanged: Int = 0) {
      (self.changed, self.unchanged) = (changed, unchanged)
    }
  }

  /// The importer's calls to its own cluster for an object that has changed.
  public var changed: Int = 1
  /// The same for an object that a list, a restart or a resync hands over again as it was.
  public var unchanged: Int = 1
  /// Whether the importer's rate limit applies to those calls.
  public var isLimited: Bool = true
  /// The limit of one link between two clusters: the exporter's own, or that of a process per link.
  public var linkLimit: RateLimit?
  /// The calls under that limit for a changed object and for an unchanged one; nil if the system
  /// makes none of its own.
  public var linkCalls: LinkCalls?
  /// Whether changes of endpoints cost no call, because copies point at a gateway.
  public var skipsEndpoints: Bool = false
  /// The number of objects that the importer writes at once; nil for a whole batch.
  public var workers: Int?
  /// Whether each source revision is a transaction of its own.
  public var isByRevision: Bool = false
  /// Whether the changes of an object merge while it waits in a work queue.
  public var merges: Bool = false
  /// The time without a change that the importer waits for, and the longest that it waits.
  public var debounce: ClosedRange<SimDuration>?
  /// The time that an API server adds to a write and to a read; zero for direct access to a store.
  public var writeTime: SimDuration = .zero
  public var readTime: SimDuration = .zero
  /// Whether a hub writes the Works of one object one after the other.
  public var writesWorksInSequence: Bool = false
  /// The interval at which the importer rewrites the endpoints of every service; nil for never.
  public var repairEvery: SimDuration?

  public init() {}

  /// The calls that spend `linkLimit`; none if there is no such limit.
  public var limitedLinkCalls: LinkCalls {
    linkLimit == nil ? LinkCalls(changed: 0, unchanged: 0) : linkCalls ?? LinkCalls()
  }

  /// The time that an API server adds to the calls for one changed object, of which one is a write.
  public var timeOfChange: SimDuration { writeTime + readTime * Int64(max(0, changed - 1)) }
}
