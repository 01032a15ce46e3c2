/// The reason why clients were waiting during part of their downtime. These are the `kind` labels
/// of `Metric.downtimeStage`, in the order in which an outage usually passes through them.
public enum DowntimeStage: String, CaseIterable, Sendable {
  /// Too few voters are running and connected to elect a leader.
  case noQuorum
  /// A member that the clients or the quorum need is opening its database.
  case startUp
  /// The cluster has not elected its first leader yet.
  case firstElection
  /// The leader is gone, and no follower has reached its election timeout yet.
  case detection
  /// Members are campaigning.
  case election
  /// A member without pre-vote came back with a higher term and deposed a working leader.
  case forcedElection
  /// A leader was replaced although a majority could still reach it.
  case spuriousElection
  /// Requests wait at an unresponsive member although another member could serve them.
  case clientTimeout
  /// The clients use only one member, which is down or which they cannot reach.
  case pinnedMember
  /// The clients cannot reach any member that could serve them.
  case unreachable
  /// The member that the clients use is still applying entries that it missed.
  case catchUp
  /// The member's backend is blocked, for example by defragmentation.
  case backendBlocked
  /// A fault or an election has lost or delayed a request, and no later one has been sent yet.
  case lostRequest
  /// Lookups of Consul or Nomad go to a lost server, or wait for their connection to recover.
  case deadServer
  /// Calls go to service endpoints that are gone or unreachable.
  case deadEndpoints
  /// The service has no endpoint.
  case noEndpoints
  /// The cluster answers, but with an error such as an exceeded quota.
  case rejected
  /// The cluster works again, but the clients have not sent their next request yet.
  case clientPause
  /// The cluster works, and requests are waiting in queues or travelling.
  case slowRequests
  /// The clients reach their member, but a partition separates it from the leader.
  case memberCutOff
  /// The member to which a failed request went was down or paused, or cut off from its client.
  case memberDown, clientCutOff
  /// Every member that reaches a majority, or has campaigned, has too old a log to get its votes.
  case oldLog
  /// A leader without check-quorum has lost its majority, and its heartbeats prevent an election.
  case staleLeader
  /// A partition is over, but TCP has not yet restored the connections between the members.
  case reconnecting
  /// The cluster has a leader, but the clients' member has not heard from it.
  case unknownLeader
  /// A partition is over, but the clients' connection still waits for TCP's next retransmission.
  case clientRetransmission
  /// A member accepts connections again, but the clients wait before they dial it.
  case clientBackoff
  /// The clients' member takes no new requests, and waits for its open streams before it stops.
  case gracefulStop
  /// The leader is handing its role over to another member, and drops proposals meanwhile.
  case handover
  /// All clients of a closed loop wait for lost requests, until their own timeout or etcd's ends.
  case lostUntilClientTimeout, lostUntilServerTimeout

  /// Whether the stage ends at the same time however short the election before it is.
  package var hasFixedEnd: Bool {
    [.clientTimeout, .pinnedMember, .lostUntilClientTimeout, .lostUntilServerTimeout].contains(self)
  }
}

/// The requests that have a downtime of their own. These are the `operation` labels of
/// `Metric.kindDowntime`.
package enum RequestClass: String, CaseIterable, Sendable {
  case write, read, serializableRead, lookup, keepAlive
}

/// A part of the time in which a client has no connection, as in `Metric.disconnected`.
package enum DisconnectionPart: String, Sendable { case total, gracefulStop, backoff }

/// What kept a lost lease from being renewed. These are the `kind` labels of `Metric.leasesLostBy`.
public enum RenewalObstacle: String, CaseIterable, Sendable {
  /// No member accepts the holder's connections, or one would and the holder waits before it dials.
  case noConnection, clientBackoff
  /// The holder's stream stays with a member that is paused or gone, or beyond a partition.
  case silentMember, clientCutOff
  /// The stream is blocked by a renewal that was forwarded to such a leader.
  case silentLeader
  case noLeader, noQuorum
  case backendBlocked
  /// A leader whose Raft loop is stalled confirms its leadership first.
  case leadershipCheck
  /// The leader first applies the entries that are committed.
  case applyBacklog
  case slowResponse
  /// Its keepalives were answered in time, but by a deposed leader or before a restore.
  case unseenRenewals
}

/// A resource for which work had to queue. These are the `kind` labels of `Metric.queueWait`.
public enum QueueKind: String, CaseIterable, Sendable {
  case processor
  /// The processors that encode and copy large values.
  case largeValues
  case apply
  case diskThroughput
  /// A disk that a `slowDisk` fault slows down.
  case slowDisk
  case bandwidth
  /// The TCP window of a connection.
  case window
  /// TCP's slow start, in which a burst waits although the window would allow it.
  case slowStart
  /// Retransmission after packet loss.
  case packetLoss
  /// A link that a `linkDelay` fault slows down. Its samples are in `Metric.addedDelay`.
  case linkDelay
}

/// A cause of delay in replicating changes to other clusters. These are the `kind` labels of
/// `Metric.lagShare`.
public enum LagCause: String, CaseIterable, Sendable {
  /// The rate limit on the hub's writes to its own store.
  case hubWriteLimit
  /// The rate limit on the hub's calls to a member cluster.
  case callLimit
  /// The rate limit on the copies that an agent writes.
  case copyWriteLimit
  /// All workers of a controller are busy.
  case workers
  /// An agent commits one batch at a time, and more copies arrive than fit into a batch.
  case batchLimit
  /// The link between the clusters is congested or loses packets.
  case link
  /// Gossip carries only a few updates per round, and its datagrams can be lost.
  case gossip
  /// A cluster is down or cut off.
  case outage
  /// An agent waits for a commit that was lost in an election to time out.
  case lostCommit
  /// A failed call waits for its next attempt.
  case retryBackoff
  /// A broken watch waits before it reconnects.
  case reconnectBackoff
  /// A watch stream is dead, and the agent has not noticed yet.
  case deadStream
  /// An agent is fetching a full list.
  case relist
  /// Changes travel in periodic full lists.
  case listInterval
  /// A staged rollout waits for the report of a cluster.
  case rollout
  /// The mirror has stopped.
  case mirrorStopped
  /// Nothing holds the change up; it is travelling or being committed.
  case transit
  /// The rate limit on the calls that take a change from one cluster to another.
  case exportLimit
  /// An agent writes only a few copies at once, and waits for their commit.
  case copyWorkers
  /// An agent waits for a pause in the changes before it passes them on.
  case debounce
  /// An agent calls the hub before it writes a copy, for example to add a finalizer.
  case claims
  /// An agent has exited after losing its Lease at the hub, and does not lead again yet.
  case agentRestart
  /// A mirror beside its source waits for the response to each write.
  case writeRoundTrips
  /// A lost packet is being retransmitted, and holds up the changes behind it.
  case retransmission
  /// The request that opens a watch was lost, and is repeated at growing intervals.
  case connectRetry
  /// A mirror has restarted from a full list, which does not say what was deleted or overwritten.
  case skipped
  /// A cluster on the way has reached its quota, and refuses writes.
  case quota
  /// An outage is over, but TCP's retransmission timer has backed off during it.
  case retransmissionBackoff
  /// An agent waits before it repeats a write to its own cluster that has failed.
  case copyRetry
  /// A hub waits for a call that was lost in an outage to time out.
  case lostCall
  /// The controllers of a hub have started, and wait until their caches are filled.
  case hubStart
  /// A hub has used up its retries, and waits for the next change of the object.
  case retriesExhausted
  /// The cluster has the update, but defers it while its timestamp is ahead of the local clock.
  case clockAhead
  /// The hub has evicted a healthy cluster, whose clock is behind or whose health check is late.
  case clockBehind, wronglyEvicted
  /// The hub's deletion policy keeps the copies of a deleted object.
  case orphaned
  /// An agent has yet to leave an etcd member that does not answer.
  case silentMember
  /// A hub's workers wait for commits that a fault of the disks has slowed down.
  case slowDisk
  /// A hub pushes nothing to a cluster until its health check finds it Ready again.
  case notReady
  /// The object moves from a failed cluster. The hub has not marked that NotReady yet, still
  /// tolerates it, or evicts only so many objects per second.
  case healthCheck, toleration, evictionQueue
  /// The hub assigned the object to its cluster only after a drain, a new policy or a readmission.
  case reassignment
  /// A staged rollout lets the soak time pass before its next wave.
  case soak
  /// A hub creates an object in a cluster again only after that has confirmed its deletion.
  case earlierDeletion

  /// Whether nothing can be replicated at all.
  public var isOutage: Bool { self == .outage || self == .agentRestart || self == .quota }

  /// Whether the cause limits throughput, so that too many changes overload it.
  public var limitsThroughput: Bool {
    switch self {
    case .hubWriteLimit, .callLimit, .copyWriteLimit, .workers, .batchLimit, .link, .gossip: true
    case .exportLimit, .copyWorkers, .claims, .writeRoundTrips: true
    default: false
    }
  }
}

/// The reason why a lease outlived its TTL. These are the `kind` labels of `Metric.leaseOverdue`.
public enum LeaseDelay: String, CaseIterable, Sendable {
  /// The leader changed or was missing; a new leader restarts every TTL.
  case leaderChange
  /// The lease waited for its turn to be revoked.
  case revocationQueue
}

/// An effect of a fault on a federation. These are the `kind` labels of `Metric.aftermath` other
/// than the stages of a failover; the metric's description explains each.
package enum FaultImpact: String, Sendable {
  case struck, failedCall, failedRequest, wrongAnswer, lostRun, doubleRun, lastCopyDeleted
  case forgotten, fenced
}
