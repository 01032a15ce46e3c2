import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimText

extension LagCause {
  /// Returns the description of this cause, with the setting that controls it.
  func cause(in outcome: Outcome) -> RootCause {
    switch self {
    case .hubWriteLimit where outcome.settings["federation.preset"] == "fleet":
      RootCause("the capacity of Fleet's hub, a rate that is fitted to published figures", nil)
    case .hubWriteLimit:
      RootCause("the rate limit on the hub's own writes", "federation.controllers.writes")
    case .callLimit:
      RootCause(
        "the rate limit on the calls between the hub and a member cluster",
        "federation.controllers.calls")
    case .copyWriteLimit:
      RootCause(
        "the rate limit on the copies that an agent writes",
        outcome.settings["federation.controllers.agentWrites"] == nil
          ? "federation.controllers.writes" : "federation.controllers.agentWrites")
    case .exportLimit:
      RootCause(
        "the rate limit on the calls that export changes", "federation.controllers.exports")
    case .copyWorkers:
      RootCause("an agent that waits for each write before it begins the next", "federation.preset")
    case .claims:
      RootCause("the round trip to the hub that an agent makes before it writes a copy", "rtt")
    case .agentRestart:
      RootCause(
        "the restart of an agent that exited when it lost its Lease at the hub",
        "federation.controllers.electAtHub")
    case .debounce:
      RootCause("the importer waiting for a pause in the changes", "federation.preset")
    case .workers: RootCause("the hub's worker pool", "federation.controllers.workers")
    case .batchLimit:
      RootCause("agents committing one batch of copies at a time", "federation.batchLimit")
    case .link:
      Bottleneck(in: outcome, waitingAtLeast: 0) {
        [.bandwidth, .window, .slowStart, .packetLoss].contains($0)
      }?.cause
        ?? QueueKind.bandwidth.cause(in: outcome)
    case .gossip:
      RootCause("gossip, which carries only a few updates per round", "federation.strategy")
    case .outage where outcome.faults.map(\.kind).distinct == [.partition]:
      RootCause("the partition", "faults.for")
    case .outage:
      RootCause("a cluster being down or cut off", nil)
    case .lostCommit:
      RootCause(
        "an agent waiting for a commit that was lost in an election", "groups.requestTimeout")
    case .retryBackoff:
      RootCause("the hub's backoff after failed calls", "federation.controllers.retry.max")
    case .reconnectBackoff:
      RootCause("the backoff before a watch reconnects", "federation.backoff.max")
    case .deadStream:
      RootCause("a dead watch stream that is not yet detected", "federation.streamDeadAfter")
    case .relist: RootCause("agents fetching full lists", "load.keys.count")
    case .listInterval: RootCause("the interval between full lists", "federation.listEvery")
    case .rollout: RootCause("the staged rollout", "federation.placement.soak")
    case .mirrorStopped:
      RootCause(
        "a mirror that has exited",
        outcome.settings["federation.restartAfter"] == nil
          ? "federation.strategy" : "federation.restartAfter")
    case .writeRoundTrips:
      RootCause(
        "a mirror beside its source, which copies one revision per round trip",
        "federation.mirrorBeside")
    case .retransmission:
      RootCause(
        "the retransmission of lost packets",
        outcome.faults.contains { $0.kind == .packetLoss } ? "faults.loss" : "loss")
    case .transit: RootCause("round trips and commits on the way", "rtt")
    }
  }
}
