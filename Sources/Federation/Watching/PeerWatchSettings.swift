import FedsimControllers
import FedsimSimKernel

/// The settings of the watches between clusters, with defaults.
public struct PeerWatchSettings: Equatable, Sendable {
  /// Copies in one transaction at most (etcd --max-txn-ops 128). The cursor rides along: the
  /// origin's own transactions may hold as many, and must not be torn for its sake.
  public var batchLimit: Int
  /// Least and most wait before a broken watch is opened again, doubling between.
  public var backoff: ClosedRange<SimDuration>
  /// Silence after which a stream counts as dead: client keepalive 30 s + 15 s.
  public var streamDeadAfter: SimDuration
  /// The time between two bookmarks on an idle watch (Kubernetes: about a minute).
  public var bookmarkEvery: SimDuration
  /// The most frames that a server sends before the importer has acknowledged them.
  public var windowFrames: Int
  /// Objects in a page of a list.
  public var pageSize: Int
  /// The lifetime of a watch: 30 to 60 min, what servers set where nothing is asked for
  /// (kube-apiserver --min-request-timeout).
  public var watchLifetime: ClosedRange<SimDuration>
  /// Wait before a local transaction of unknown outcome is tried again (ours).
  public var commitRetryAfter: SimDuration
  /// Whether whole lists are fetched when something changed, in place of a watch.
  public var fetchesLists = false
  /// The least time from one such list to the next (Consul: 1 s, and an answer after at most
  /// 300 s).
  public var listEvery = SimDuration.seconds(1)
  /// The time between two digests that the source sends, so that copies that differ are listed
  /// anew: anti-entropy (5 min); nil for never.
  public var compareEvery: SimDuration?
  /// Whether a copy stays that nobody asked to remove, though the source has no order for it any
  /// more (`DeletionPolicy.orphan`).
  public var keepsOrphans = false
  /// The rate at which all mirrors of a cluster write copies into its store, each by a call of its
  /// own; nil where they go together in transactions, without a limit.
  public var writes: RateLimit?
  /// The waits after which a transaction of unknown outcome is tried again, until it is given up
  /// with all that was to be copied; nil for one each `commitRetryAfter`, for ever.
  public var copyRetry: RetryPolicy?
  public var costs: CopyCosts = CopyCosts()
  /// The steps that the importer leaves out; none except for `naiveMirror`.
  public var habits = MirrorHabits()
  /// The process of a make-mirror, which exits after an error; nil for all other mirrors.
  public var process: MirrorProcess?
  var isBesideSource: Bool { process?.isBesideSource == true }
  /// The TCP_USER_TIMEOUT of the importer's socket; nil if it has none.
  public var userTimeout: SimDuration? {
    process?.isBesideSource == false ? MirrorProcess.writeTimeout : nil
  }

  public init(
    batchLimit: Int = 128,
    backoff: ClosedRange<SimDuration> = .seconds(1) ... .seconds(30),
    streamDeadAfter: SimDuration = .seconds(45),
    bookmarkEvery: SimDuration = .seconds(60),
    windowFrames: Int = 256,
    pageSize: Int = 500,
    watchLifetime: ClosedRange<SimDuration> = .seconds(1_800) ... .seconds(3_600),
    commitRetryAfter: SimDuration = .seconds(1)
  ) {
    precondition(batchLimit > 0, "batchLimit is \(batchLimit), must be positive")
    precondition(windowFrames > 0, "windowFrames is \(windowFrames), must be positive")
    precondition(pageSize > 0, "pageSize is \(pageSize), must be positive")
    self.batchLimit = batchLimit
    self.backoff = backoff
    self.streamDeadAfter = streamDeadAfter
    self.bookmarkEvery = bookmarkEvery
    self.windowFrames = windowFrames
    self.pageSize = pageSize
    self.watchLifetime = watchLifetime
    self.commitRetryAfter = commitRetryAfter
  }

  /// client-go's reflectors (tools/cache/reflector.go): 800 ms doubling to 30 s, each wait up to
  /// twice as long by a draw.
  public static let informerBackoff: ClosedRange<SimDuration> =
    .milliseconds(800) ... .seconds(60)

  /// The time without a wait after which these begin with the shortest again; nil for as soon as a
  /// watch runs.
  public var backoffLasts: SimDuration?

  /// With `listsAfterSilence`, how long the other end must have been silent, drawn each time; nil
  /// for as long as it takes to find a stream dead.
  public var listsAfter: ClosedRange<SimDuration>?

  /// The time after which an attempt to connect fails; nil if it takes `streamDeadAfter`.
  public var dialTimeout: SimDuration?

  /// The delay with which the server that answers a poll learns of a change; nil for none.
  public var pollLag: ClosedRange<SimDuration>?

  /// Whether each of the waits is twice the one before, and none is drawn.
  public var waitsEvenly = false

  /// The lifetime of a watch that no server ends.
  public static let endless: ClosedRange<SimDuration> = .seconds(1 << 32) ... .seconds(1 << 32)

  /// Takes the habits of Consul's peering streams: each begins with all exported services
  /// (peerstream/stream_resources.go), and who dials waits 2 s after the first that broke, twice as
  /// long after each further one, and forgets none of them (leader_peering.go).
  public mutating func actAsPeering() {
    habits = [.startsAfresh, .forgetsCursor]
    waitsEvenly = true
    backoffLasts = Self.endless.lowerBound
    watchLifetime = Self.endless
  }

  /// Takes the habits of client-go's informers, which ask for watches of 5 to 10 min, and forget
  /// their waits after 2 min without one.
  public mutating func actAsInformers() {
    habits = .informer
    backoffLasts = .seconds(120)
    watchLifetime = .seconds(300) ... .seconds(600)
  }

  /// Takes the habits of Cilium's connections to other clusters. Their etcd client resumes a watch
  /// that fell silent. A check each 30 s begins all anew once the heartbeat, which is written each
  /// minute, is two minutes old (pkg/kvstore/etcd.go, statusChecker).
  public mutating func actAsClusterMesh() {
    actAsInformers()
    listsAfter = .seconds(60) ... .seconds(150)
    watchLifetime = Self.endless
  }

  /// The part of these settings that configures a mirror's reflector.
  var reflectorPolicy: Reflector.Policy {
    // The watch of a mirror beside its source is local, so the network cannot break it.
    let idleTimeout = isBesideSource ? Self.endless.lowerBound : streamDeadAfter
    var policy = Reflector.Policy(backoff: backoff, idleTimeout: idleTimeout)
    (policy.isBackoffJittered, policy.backoffResetsAfter) = (!waitsEvenly, backoffLasts)
    policy.relistsAfterFailure = habits.contains(.startsAfresh)
    policy.relistsAfterTimeout = habits.contains(.listsAfterSilence)
    policy.relistDelay = listsAfter
    return policy
  }

  /// Silence after which the importer pings; nil for two thirds of `streamDeadAfter` (30 of 45 s).
  public var keepalive: SimDuration?
  public var keepaliveAfter: SimDuration { keepalive ?? streamDeadAfter * 2 / 3 }
  /// Silence after which a server forgets a stream; longer than the importer's patience, so that
  /// the importer is the one to decide.
  public var serverForgetsAfter: SimDuration {
    isBesideSource ? Self.endless.lowerBound : streamDeadAfter * 2
  }
}
