import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// The invariants that a run with a federation checks, named as in the catalog of invariants.
public enum FederationInvariant: Int, CaseIterable, Sendable {
  case isolation, placed, fenced, ordered, converged, kept, copied, deleted, withinRate, withdrawn
  case agreed, reflected, reported, complete, settled, spared, admitted, merged

  public var name: String { "federation.\(self)" }
}

/// A fault to which impact is attributed.
public struct RegionalFault: Hashable, Sendable {
  /// The affected region; nil for a fault that leaves all regions reachable.
  public var region: Int?
  public var at: SimTime
}

/// Something that the federation reports to the observers. Regions are indexes into the plan's.
public enum FederationObservation: Sendable {
  /// A copy has arrived. For the first `atHub` of its lag, the hub had not written its Work.
  /// That begins with the time for which the object was `unassigned` to the cluster, if it was.
  case replicated(
    from: Int, to: Int, lag: SimDuration, acknowledgedAt: SimTime, link: FederationLink,
    atHub: SimDuration, unassigned: UnassignedTime?, object: KeyID)
  /// The hub holds back Works of the object for this reason from now on, or no longer.
  case held(KeyID, WorkHold?)
  /// All clusters have the newest version of an object that has been held back.
  case delivered(KeyID)
  /// A cluster serves a change, or still lacks it when the run ends. `storedAt` is the revision of
  /// the watch event that brings it there; nil if there is no such event.
  case served(LagSample, dueAt: SimTime, storedAt: Revision?)
  /// A copy that is missing at the end of the run will never arrive.
  case copyLost(from: Int, to: Int, acknowledgedAt: SimTime)
  /// Impact without a fault of its own is attributed to this fault from now on.
  case faultBegan(RegionalFault)
  /// An impact of this kind and duration; a nil fault stands for the latest one.
  case impact(String, SimDuration, of: RegionalFault?)
  /// An impact whose duration is the time since the fault.
  case impactSince(String, RegionalFault?)
  /// A rollout of the hub has begun, reached a stage, or ended.
  case rollout(ClusterReport)
}

extension Engine {
  func record(_ observation: FederationObservation) { emit(.custom(observation)) }

  /// Records that the run has reached a situation in which `invariant` could be violated.
  func markExercised(_ invariant: FederationInvariant) { emit(.reached(invariant.rawValue)) }

  /// Emits a violation of `invariant` at `time`, which defaults to now.
  func reportViolation(_ invariant: FederationInvariant, at time: SimTime? = nil, _ text: String) {
    emitViolation(of: invariant.name, at: time, text)
  }
}

/// The waits of a change before a hub moved its object or readmitted its cluster, in their order.
public struct UnassignedTime: Sendable {
  package let waits: [(cause: LagCause, length: SimDuration)]
}
