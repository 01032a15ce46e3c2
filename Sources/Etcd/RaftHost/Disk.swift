import FedsimSimKernel

/// A member's disk: how long each fsync of its log takes. One is outstanding at a time, because the
/// next batch waits for it (group commit, etcd server/etcdserver/raft.go). The backend and received
/// snapshots are written to the same disk.
public struct Disk: Sendable {
  let table: QuantileTable
  var draws: Draws
  /// Time to write a batch before its fsync.
  let write: SimDuration
  /// The time that a fault adds to every fsync.
  public var extra = SimDuration.zero
  /// Bytes a second that it writes; nil for no limit.
  let throughput: Int64?
  /// Whether the log has another disk, so that nothing here holds it up.
  let isLogApart: Bool
  /// The time at which it will have written all that was asked for.
  private var busyUntil = SimTime.zero
  /// The total time for which writes have used its bandwidth.
  public private(set) var work: SimDuration = .zero

  /// Bytes in the log's newest file.
  private var segment = 0
  /// The copy of the database that is being written beside the log.
  private var copying: (since: SimTime, until: SimTime)?
  /// Draws the commits of the backend.
  private var commits: Draws
  /// The fsyncs of the writes that the run skips.
  public var skipped: SkippedSyncs

  /// Bytes of a batch whose writing the durations of an fsync include.
  static let bytesIncluded = 1 << 16
  /// Bytes after which the log goes on in a new file, which takes two fsyncs more (etcd
  /// wal/wal.go, SegmentSizeBytes and cut).
  static let segmentSize = 64_000_000
  /// The longest time for which a copy holds up the log at a stretch: 4 s were seen (etcd-io/etcd
  /// issue 6753).
  static let longestHold = SimDuration.seconds(4)

  /// `key` names the member, whatever else the run contains.
  public init(
    durations table: QuantileTable, write: SimDuration = .zero, throughput: Int64? = nil,
    isLogApart: Bool = false, seed: UInt64, key: UInt64
  ) {
    self.table = table
    self.throughput = throughput
    self.isLogApart = isLogApart
    self.write = write
    draws = Draws(seed: seed, .diskSync, key)
    commits = Draws(seed: seed, .diskSync, key, 1)
    skipped = SkippedSyncs(
      durations: table.shifted(by: write.nanoseconds), draws: Draws(seed: seed, .diskSync, key, 2))
  }

  /// The duration of the next write of `bytes` to the log and its fsync.
  mutating func nextSync(bytes: Int, at now: SimTime) -> SimDuration {
    var sync = fsync(&draws) + write
    segment += bytes
    if segment >= Self.segmentSize {
      segment = 0
      sync = sync + fsync(&draws) + fsync(&draws)
    }
    let more = max(0, bytes - Self.bytesIncluded)
    // A disk of very low throughput needs longer for the included bytes than its fsync takes.
    if sync > .zero { sync = max(sync, time(toWrite: bytes - more) + extra) }
    if isLogApart {
      work += time(toWrite: more)
      return sync + time(toWrite: more)
    }
    if let copying, copying.since <= now, now < copying.until {
      let turns = (now - copying.since).nanoseconds / Self.longestHold.nanoseconds + 1
      sync = sync + (min(copying.since + Self.longestHold * turns, copying.until) - now)
    }
    guard more > 0 || busyUntil > now else { return sync }
    return sync + (self.write(more, at: now) - now)
  }

  private func fsync(_ draws: inout Draws) -> SimDuration {
    SimDuration(nanoseconds: table.constant ?? table.value(at: draws.next())) + extra
  }

  /// The duration of the backend's next commit of `bytes`: an fsync for its pages, and one for the
  /// page that names them (bbolt tx.go, Commit).
  mutating func nextCommit(bytes: Int) -> SimDuration {
    var draws = commits
    defer { commits = draws }
    return fsync(&draws) + fsync(&draws) + time(toWrite: bytes)
  }

  public func time(toWrite bytes: Int) -> SimDuration {
    throughput.map { SimDuration(bytes: bytes, perSecond: $0) } ?? .zero
  }

  /// Returns how long a write that is issued at `now` has to wait for earlier writes and copies.
  public func backlog(at now: SimTime) -> SimDuration {
    max(.zero, max(busyUntil, copying?.until ?? .zero) - now)
  }

  /// Writes a copy of `bytes` beside all else, and returns when that is done.
  public mutating func copy(_ bytes: Int, at now: SimTime) -> SimTime {
    let since = max(copying?.until ?? now, now)
    copying = (since, since + time(toWrite: bytes))
    return since + time(toWrite: bytes)
  }

  /// Writes `bytes` behind what it was asked for before, and returns when that is done.
  public mutating func write(_ bytes: Int, at now: SimTime) -> SimTime {
    guard throughput != nil else { return now }
    let length = time(toWrite: bytes)
    busyUntil = max(busyUntil, now) + length
    work += length
    return busyUntil
  }
}
