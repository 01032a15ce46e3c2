import FedsimControlPlane
import FedsimFederation
import FedsimKeyValue
import FedsimSimEngine

/// What a federation asks of one of its Kubernetes clusters. Together with `ClusterNotice`, this is
/// all that passes between the two.
public enum ClusterRequest: Sendable {
  /// Send the agent's transaction through an API server. It has no number if nobody waits for it.
  case commit(CommitNumber?, [Mutation])
  /// Send a change of the hub's objects with kubectl.
  case submit([Mutation])
  /// Give the Deployment of a service this spec, and keep it so.
  case run(ServiceID, APIObject.Deployment.Spec)
  /// Measure the rollout of a step, whose spec will have this revision, or stop measuring it.
  case expectRollout(step: Int, ServiceID, DeploymentChange.Action, revision: Int)
  case dropRollout(step: Int)
}

/// What a Kubernetes cluster tells its federation.
public enum ClusterNotice: Sendable {
  case commitEnded(CommitNumber, EtcdRequest.Outcome)
  /// Where the agent runs, and whether its API server is ready and its controllers lead. This comes
  /// with each change, and once a second.
  case agent(member: MemberIndex, region: Int, isServing: Bool, isLeader: Bool)
  /// The agent's watch has shown a new version of a service's Deployment.
  case deployment(ServiceID, APIObject.Deployment, Revision)
  /// Somebody other than the agent has changed that Deployment's spec.
  case edited(ServiceID)
  /// The number of pods that the service's EndpointSlice lists, which were ready at `asOf`.
  case listed(ServiceID, Int, asOf: Revision)
  /// The number of pods that really run.
  case running(ServiceID, Int)
}
