/// What a step of a trace is. The raw values are the `kind` of a step in `fedsim.trace/1`.
package enum StepKind: String, Sendable {
  // Faults, steps and processes.
  case fault, faultStart, faultEnd, stepStart, stepEnd, up, down, end

  // Waits.
  case wait, diskWait, processorWait, leaderWait, held, retransmissionWait, connectionWait

  // A write or a read.
  case request, relay, processor, forward, append, fsync, ack, commit, commitNotice, previousRead
  case readIndex, heartbeat, confirm, readIndexResponse, response, unhandled, error

  // An election.
  case timeout, timeoutNow, campaign, preVote, vote, grant, refusal, objection, elected, reject
  case serve, stepDown, follow

  // The synchronization of an object or a commit.
  case watch, list, push, gossip
  case propose, schedule, work, watchState, copy, conflict, missing, promote, fetch, sync, apply
  case complete, superseded

  // The discovery of a service.
  case change, judge, discover, unchanged, stale, lookup, cached, failure

  // An outage's events in etcd and Kubernetes.
  case retransmission, gracefulStop, reconnection, leasesLost, alarm
  case leader, leaderless, noQuorum, cutOff, controlPlane, apiServerExit, notReady, outOfService
  case taintsHeld, podsStopped, podsEvicted, podsReplaced, podsRestarted, nodesAdded, nodesDeleted
  case autoscale, rollout

  // Its events in a federation and in load balancers.
  case clusterReady, clusterNotReady, clusterEvicted, peerLost, watchTimeout, fenced, placed
  case started, reached, siteHealthy, siteUnhealthy, nodeUnhealthy

  // Its events in databases, and what clients see.
  case primaryLost, primaryBack, failover, promotion, standbyGivenUp, splitBrain, callsFail
  case respite, recovered, waiting
}
