import FedsimFederation
import FedsimPlans
import FedsimSimKernel

// The actors that break ties between simultaneous events. They follow those of the members.
extension Engine {
  @inlinable public func clientActor(_ load: LoadIndex) -> ActorID {
    ActorID(members.count + load.number)
  }

  @inlinable public func agentActor(_ cluster: ClusterID) -> ActorID {
    ActorID(members.count + plan.loads.count + cluster.number)
  }

  public var operatorActor: ActorID { ActorID(members.count + plan.loads.count + groups.count) }
}
