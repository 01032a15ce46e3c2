import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The API calls that a real hub and its agents make for one object.
///
/// fedsim stores only the records that decide what happens next. The other calls, such as those for
/// conditions and Events, take their tokens, their worker and their time without a transaction.
public struct HubCosts: Equatable, Sendable {
  /// The calls that one of the hub's transactions stands for. Without any, it takes no time.
  public struct Step: Equatable, Sendable {
    /// The calls that wait for the hub's rate limit.
    public var calls: Int
    /// The calls of other clients, such as the scheduler, whose limits are not simulated.
    public var otherCalls: Int
    /// The Events that are recorded, and sent later under the same rate limit.
    public var events: Int

    public init(_ calls: Int = 0, other: Int = 0, events: Int = 0) {
      (self.calls, otherCalls, self.events) = (calls, other, events)
    }

    var isFree: Bool { calls + otherCalls == 0 }

    static func + (a: Step, b: Step) -> Step {
      Step(a.calls + b.calls, other: a.otherCalls + b.otherCalls, events: a.events + b.events)
    }
  }

  /// The calls to the hub that accompany one change of a copy. A hub that pushes makes them itself.
  /// An agent makes them from its member cluster, so that each takes a round trip.
  public struct Delivery: Equatable, Sendable {
    /// The calls that must succeed before the copy is written, such as adding a finalizer.
    public var before: Int
    /// The calls that the same worker makes afterward, such as setting the Applied condition.
    public var after: Int
    /// The writes of the copy's status, which another controller makes.
    public var statusWrites: Int
    /// The writes that are rejected because they conflict with one of the others.
    public var conflicts: Int
    public var events: Int

    public init(
      before: Int = 0, after: Int = 0, statusWrites: Int = 0, conflicts: Int = 0, events: Int = 0
    ) {
      (self.before, self.after, self.statusWrites) = (before, after, statusWrites)
      (self.conflicts, self.events) = (conflicts, events)
    }

    /// The number of calls without the Events.
    public var total: Int { before + after + statusWrites + conflicts }
  }

  /// The changes of a workload's status in a member cluster whose pods are ready at once.
  public struct StatusChanges: Equatable, Sendable {
    public var count: Int
    /// The time from the write of the copy until the last change.
    public var time: SimDuration

    public init(_ count: Int, within time: SimDuration) { (self.count, self.time) = (count, time) }

    var interval: SimDuration { time / Int64(count) }
  }

  /// The calls with which a hub follows the status of every copy, as Karmada does.
  public struct Aggregation: Equatable, Sendable {
    /// The calls that bring the statuses of an object's Works into its binding and its template.
    public var ofObject: Step
    public var ofWorkload: Step
    /// The calls that bring one change of a workload's status into its Work.
    public var statusChange: Step
    public var afterCreate: StatusChanges
    public var afterUpdate: StatusChanges

    public init(
      ofObject: Step, ofWorkload: Step, statusChange: Step, afterCreate: StatusChanges,
      afterUpdate: StatusChanges
    ) {
      (self.ofObject, self.ofWorkload, self.statusChange) = (ofObject, ofWorkload, statusChange)
      (self.afterCreate, self.afterUpdate) = (afterCreate, afterUpdate)
    }

    /// Returns the changes that follow `change` of a workload's copy; nil if there are none.
    func statusChanges(after change: CopyChange) -> StatusChanges? {
      change == .new ? afterCreate : change == .changed ? afterUpdate : nil
    }
  }

  /// The steps of an object: its first binding, the choice of clusters, and a later change.
  public var newBinding: Step = Step()
  public var scheduling: Step = Step()
  public var changedBinding: Step = Step()
  /// The creation, update or deletion of one Work.
  public var work: Step = Step()
  /// The status that says that all clusters have the object.
  public var status: Step = Step()
  /// The calls for a deleted object, apart from those for its Works.
  public var deletion: Step = Step()
  /// The writes that precede the Works of an exported EndpointSlice; nil if the hub writes it once.
  public var relay: Step?
  public var aggregation: Aggregation?

  public var new: Delivery = Delivery()
  public var changed: Delivery = Delivery()
  public var removed: Delivery = Delivery()
  /// The Events of a restarted process for a copy that is already right. It makes no other call.
  public var restartEvents: Int = 0
  /// The reads from a member cluster that precede a push. Each takes a round trip.
  public var memberReads: Int = 0

  /// The rate at which the hub's controllers and API servers can make `Step.calls`, if that is what
  /// limits them and not a setting.
  public var capacity: RateLimit?
  /// The time that a call to the hub's own API server takes.
  public var callTime: SimDuration = .zero
  /// The time that the hub needs to prepare a Work, for a plain object and for a workload.
  public var workTime: SimDuration = .zero
  public var workloadWorkTime: SimDuration = .zero

  /// The workers of an agent that make the calls before a write, and those that make the calls
  /// after it; nil for as many as the hub has.
  public var claimWorkers: Int?
  public var reportWorkers: Int?
  /// Whether an agent's calls before a write spend its limit on calls to the hub.
  public var limitsClaims: Bool = true
  /// Whether an agent polls only for the state of pods, and reports everything else at once.
  public var pollsOnlyPods: Bool = false
  /// Whether the hub treats each pair of an object and a member cluster as a unit, as Argo CD does
  /// with an Application. Its own calls then fall back to the limit of `ControllerSettings.limit`.
  public var syncsPairs: Bool = false

  public init() {}

  subscript(change: CopyChange) -> Delivery {
    switch change {
    case .new: new
    case .changed: changed
    case .removed: removed
    case .unchanged: Delivery()
    }
  }
}

/// What happens to the copy of an object in one member cluster.
enum CopyChange: Sendable {
  case new, changed, removed, unchanged

  /// Compares two values of a copy. An absent copy and a removal marker mean the same.
  init(from old: Value?, to value: Value?) {
    switch (old?.isRemoval == false, value?.isRemoval == false) {
    case (false, true): self = .new
    case (true, true): self = old == value ? .unchanged : .changed
    case (true, false): self = .removed
    case (false, false): self = .unchanged
    }
  }

  /// Returns the one change that stands for an `earlier` one followed by this one.
  func following(_ earlier: CopyChange?) -> CopyChange {
    self == .unchanged || self == .changed && earlier == .new ? earlier ?? self : self
  }
}
