import FedsimControlPlane
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimSimClients
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimKernel

// The observations that a traced run passes on as events.
extension Observers {
  @inline(never) mutating func recordForTrace(_ observation: EngineObservation) {
    switch observation {
    case .raft(let member, let activity): traced?.append(.raft(member, activity))
    case .timeline(let event): traced?.append(.timeline(event))
    case .roleChanged(let member, let change, _): traced?.append(.roleChanged(member, change))
    case .reachableLeaderChanged(let cluster, let leader):
      traced?.append(.leaderChanged(cluster, leader))
    case _ where !tracesSystem: break
    case .count(let metric, let labels, let value), .sample(let metric, let labels, let value):
      trace(.measured(metric, labels, value))
    case .custom(let event as SystemEvent): trace(event)
    case .custom(let observation as FederationObservation):
      guard case .impact(let kind, let time, _) = observation else { return }
      trace(.measured(.aftermath, Labels.none.with(kind: kind), time.nanoseconds))
    default: break
    }
  }

  @inline(never) mutating func recordForTrace(
    _ observation: RunObservation, _ context: ClientContext
  ) {
    func group(_ index: Int) -> ClusterID { ClusterID(context.engine.plan.kubernetes[index].group) }
    switch observation {
    case .read(let key, let staleness, let member, _, let region) where staleness.age > .zero:
      trace(.staleRead(key, staleness, in: context.engine.cluster(of: member), region: region))
    case .callsEnded(let calls):
      for call in calls {
        guard case .failed(let failure) = call.outcome else { continue }
        let cause = failure.blocker?.rawValue ?? failure.cause.rawValue
        trace(
          .callFailed(
            load: call.load.number, began: call.began, cause: cause, service: failure.service))
      }
    case .kubernetes(let cluster, let report):
      switch report {
      case .committed(let change) where change.version.object?.deployment == nil: break
      case .committed, .taintsRestricted, .rolloutReached, .rolloutEnded:
        trace(.kubernetes(report, in: group(cluster)))
      default: break
      }
    case .controlPlaneSampled(let cluster, let state):
      trace(.controlPlane(state.blocker, in: group(cluster)))
    case .deliveryBlocked(let blocked):
      for case (let cluster?, let blocker) in blocked {
        trace(.deliveryBlocked(blocker, in: group(cluster)))
      }
    default: break
    }
  }

  mutating func trace(_ event: SystemEvent) { traced?.append(.system(event)) }
}
