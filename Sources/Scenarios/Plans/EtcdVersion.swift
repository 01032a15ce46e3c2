/// An etcd release from 3.4.0 on, with the defaults and bugs that differ between releases.
///
/// Releases up to 3.5.19 do not persist the promotion of a learner. That is not modeled, because
/// every 3.6 release repairs it at startup (bootstrap.go, SyncLearnerPromotionIfNeeded).
public struct EtcdVersion: Equatable, Sendable, CustomStringConvertible {
  public let minor: Int
  public let patch: Int

  /// The release of the default preset.
  public static let standard = EtcdVersion(minor: 6, patch: 14)
  /// The newest known patch release of each minor version from 3.4 on.
  private static let patches: [Int] = [45, 33, 14, 1]

  public init(minor: Int, patch: Int) {
    self.minor = minor
    self.patch = patch
  }

  /// Parses "3.5.12", or "3.5" for its latest known patch release. Fails for any other text.
  public init?(_ text: String) {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false).map { Int($0) }
    guard 2...3 ~= parts.count, parts[0] == 3, let minor = parts[1], 4...99 ~= minor else {
      return nil
    }
    guard parts.count == 3 else {
      self.init(minor: minor, patch: Self.patches.dropFirst(minor - 4).first ?? 0)
      return
    }
    guard let patch = parts[2], 0...99 ~= patch else { return nil }
    self.init(minor: minor, patch: patch)
  }

  public var description: String { "3.\(minor).\(patch)" }

  /// This release if it is known, and otherwise the newest known one that precedes it.
  public var nearestKnown: EtcdVersion {
    let index = min(minor - 4, Self.patches.count - 1)
    let newest = Self.patches[index]
    return EtcdVersion(minor: index + 4, patch: index + 4 < minor ? newest : min(patch, newest))
  }

  /// Returns whether this release has a fix, given the first patch release of each minor version
  /// that has it. Minor versions later than those listed have it too.
  private func hasFix(since patches: [Int: Int]) -> Bool {
    guard let first = patches[minor] else { return minor > patches.keys.max() ?? 0 }
    return patch >= first
  }

  /// The default number of log entries between two snapshots (--snapshot-count).
  public var snapshotEvery: Int { minor >= 6 ? 10_000 : 100_000 }

  /// The number of entries after which the in-memory log is truncated between snapshots; nil if it
  /// is not (server.go, memorySnapshotCount).
  public var logTruncationInterval: Int? { minor >= 6 ? 100 : nil }

  /// Whether --max-learners can raise the limit of one learner (membership/cluster.go).
  public var allowsSeveralLearners: Bool { minor >= 6 }

  /// Whether Raft pre-vote is enabled by default (--pre-vote).
  public var preVote: Bool { minor >= 5 }

  /// Whether a ReadIndex request that is retried after 500 ms reuses its request ID, so that a
  /// response to the first attempt confirms the read (v3_server.go, requestCurrentIndex).
  public var readRetryReusesContext: Bool { !hasFix(since: [4: 42, 5: 28, 6: 9]) }

  /// Whether a ReadIndex request is sent again if it gets no response. Before that, a new leader
  /// also dropped the requests that came before its first commit (etcd issue 14027).
  public var retriesReads: Bool { hasFix(since: [4: 20]) }

  /// Whether a member can be added while another is down, as long as a quorum is available
  /// (server.go, mayAddMember).
  public var addsMembersByQuorum: Bool { hasFix(since: [5: 30, 6: 11]) }

  /// Whether the quorum check for a promotion counts the learner as started. Without that, a single
  /// voter can never be joined by a second (membership/cluster.go, IsReadyToPromoteMember).
  public var countsPromotedLearnerAsStarted: Bool { hasFix(since: [4: 4]) }

  /// Whether a compaction pauses after every batch. Otherwise the batch after a slow one starts
  /// immediately (kvstore_compaction.go, scheduleCompaction; etcd issue 19406).
  public var pausesAfterSlowBatches: Bool { !(minor == 5 && 16...18 ~= patch) }

  /// Whether revoking a lease forces a commit of the backend database (lessor.go, Revoke).
  public var commitsOnLeaseRevocation: Bool { hasFix(since: [4: 30, 5: 12, 6: 0]) }

  /// Whether a leader that was stalled confirms its leadership before it revokes expired leases
  /// (server.go, ensureLeadership).
  public var confirmsBeforeRevoking: Bool { hasFix(since: [4: 31, 5: 13, 6: 0]) }

  /// Whether a leader applies its committed entries before it renews its own client's lease
  /// (v3_server.go, waitAppliedIndex).
  package var appliesBeforeRenewing: Bool { hasFix(since: [4: 20, 5: 3, 6: 0]) }

  /// Whether it skips that wait for a lease that it knows (the feature gate FastLeaseKeepAlive).
  package var hasFastKeepAlives: Bool { minor >= 7 }

  /// The seconds between TCP's keepalive probes to a peer. From Go 1.23 on, with which etcd is
  /// built since 3.5.19, a dialer's 30 s apply only to the first probe (Go's net/dial.go).
  package var keepAliveProbeSeconds: Int64 { hasFix(since: [5: 19]) ? 15 : 30 }
}
