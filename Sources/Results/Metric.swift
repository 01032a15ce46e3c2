/// A quantity that a run measures. This one table feeds `expect`, `list metrics`, the schema, the
/// comparison table and did-you-mean.
public enum Metric: String, CaseIterable, Sendable {
  case writeLatency = "client.write.latency"
  case readLatency = "client.read.latency"
  case staleReadLatency = "client.staleRead.latency"
  case resolveLatency = "client.resolve.latency"
  case callLatency = "client.call.latency"
  case updateLatency = "client.update.latency"
  case keepAliveLatency = "client.keepAlive.latency"
  case watchDelay = "client.watch.delay"
  case watchCommitDelay = "client.watch.commitDelay"
  case watchRelistTime = "client.watch.relistTime"
  case operationsOffered = "client.offered"
  case operationsSucceeded = "client.ok"
  case operationsFailed = "client.failed"
  case operationsPending = "client.pending"
  case errors = "client.errors"
  case conflicts = "client.conflicts"
  case okRatio = "client.okRatio"
  case okRate = "client.okRate"
  case writeRate = "client.write.rate"
  case outage = "client.outage"
  case unserved = "client.unserved"
  case downtimeStage = "client.unservedStage"
  case absent = "client.absent"
  case unavailable = "client.unavailable"
  case resolveWrong = "client.resolve.wrong"
  case resolveWrongFor = "client.resolve.wrongFor"
  case resolveLocalRatio = "client.resolve.localRatio"
  case callsToDead = "client.call.dead"
  case callsToDeadFor = "client.call.deadFor"
  case leasesGranted = "client.lease.granted"
  case leasesLost = "client.lease.lost"
  case leaseKeysExpired = "client.lease.expiredKeys"
  case leaseExpiry = "client.lease.expiry"
  case leaseOverdue = "client.lease.overdue"
  case leasesPending = "client.lease.pending"
  case watchEventsPending = "client.watch.pending"
  case watchEvents = "client.watch.events"
  case watchRelists = "client.watch.relists"
  case watchResumes = "client.watch.resumes"
  case watchProgress = "client.watch.progress"
  case commits = "raft.commits"
  case elections = "raft.elections"
  case leaderChanges = "raft.leaderChanges"
  case leaderless = "raft.leaderless"
  case preVotes = "raft.preVotes"
  case candidacies = "raft.candidacies"
  case term = "raft.term"
  case led = "raft.led"
  case catchUp = "raft.catchUp"
  case startUp = "raft.startUp"
  case queueWait = "queue.wait"
  case overloadOffered = "overload.offeredRate"
  case overloadAchieved = "overload.achievedRate"
  case databaseSize = "store.size"
  case stepTime = "operator.step"
  case stepsFailed = "operator.failed"
  case lostWrites = "recovery.lostWrites"
  case lostSpan = "recovery.lostSpan"
  case downtime = "recovery.downtime"
  case walFsync = "disk.fsync"
  case backendCommit = "disk.commit"
  case wanBytes = "network.wanBytes"
  case wanMessages = "network.wanMessages"
  case syncLag = "federation.syncLag"
  case lagShare = "federation.lagShare"
  case changesMade = "federation.changes"
  case changesDelivered = "federation.changes.delivered"
  case changesLost = "federation.changes.lost"
  case changesPending = "federation.changes.pending"
  case deletionsPending = "federation.deletion.pending"
  case failover = "federation.failover"
  case aftermath = "federation.aftermath"
  case doubleRun = "federation.doubleRun"
  case deletion = "federation.deletion"
  case backlog = "federation.backlog"
  case drift = "federation.drift"
  case sharedUpdates = "federation.updates"
  case lostUpdates = "federation.lostUpdates"
  case lostUpdateRatio = "federation.lostUpdateRatio"
  case updateConflicts = "federation.conflicts"
  case exportConflicts = "federation.exportConflicts"
  case staleness = "federation.staleness"
  case behindSession = "federation.behindSession"
  case refused = "federation.refused"
  case staleReadRatio = "federation.staleReadRatio"
  case versionsBehind = "federation.versionsBehind"
  case convergence = "federation.convergence"
  case federationUnseen = "federation.unseen"
  case federationResyncs = "federation.resyncs"
  case unfinishedRuns = "run.unfinished"

  public enum Kind: String, Sendable {
    /// Many samples: percentiles, mean, min, max and count apply.
    case distribution
    /// One number a run; `value` applies (`max`, `mean` and `count` mean the same).
    case scalar
  }
  public enum Unit: String, Sendable {
    /// Whole nanoseconds.
    case duration = "ns"
    case count = "count"
    case bytes = "bytes"
    /// Whole thousandths of an event a second.
    case rate = "milli/s"
    /// Whole parts per million.
    case ratio = "ppm"
  }
  public enum Better: String, Sendable { case lower, higher, neither }

  /// The description of a metric for its readers.
  public struct Entry: Sendable {
    let metric: Metric
    /// A name for table rows, shorter than 28 characters.
    public let title: String
    public let kind: Kind
    public let unit: Unit
    public let better: Better
    /// Other names that are accepted on the command line and in `expect`. No two metrics share one.
    public let aliases: [String]
    /// Labels a sample can carry, in order.
    public let labels: [LabelName]
  }
}

extension Metric {
  /// Whether a run records it for a part of its time too (`during`).
  public var hasWindows: Bool {
    switch self {
    case .writeLatency, .readLatency, .staleReadLatency, .resolveLatency, .updateLatency,
      .keepAliveLatency, .callLatency, .watchDelay, .watchCommitDelay, .operationsOffered,
      .operationsSucceeded, .operationsFailed, .okRatio, .okRate, .writeRate, .errors, .conflicts,
      .operationsPending, .syncLag:
      true
    default: false
    }
  }
}

/// A label by which a metric can be split.
public enum LabelName: String, CaseIterable, Sendable, Comparable {
  case cluster, region, load, operation, from, to, kind
  public static func < (a: LabelName, b: LabelName) -> Bool { a.rawValue < b.rawValue }
}
