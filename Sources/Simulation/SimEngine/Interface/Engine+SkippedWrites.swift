import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

// An owner may skip routine writes while their cluster is steady. These functions say when it is,
// and charge the cluster for the writes as if they had been simulated.
extension Engine {
  /// The wait at a processor, a disk or a connection from which it counts as a queue.
  static let queueLimit: SimDuration = .milliseconds(100)

  /// Returns whether `path` is connected, loses no packets and has no queue.
  public func isClear(_ path: PathID) -> Bool {
    network.isClear(path, within: Self.queueLimit, at: now)
  }

  /// Returns the leader of `cluster` followed by the members that keep up with it; nil unless the
  /// cluster is steady.
  ///
  /// A member may be absent only if it already needs a snapshot. Until then, the number of entries
  /// that it misses decides how it will catch up.
  public func steadyMembers(of cluster: ClusterID) -> [MemberIndex]? {
    guard let leader = groups[cluster].reachableLeader, isSteady(leader) else { return nil }
    var steady = [leader]
    for member in groups[cluster].members where member != leader && !runtimes[member].isRetired {
      guard reaches(member, from: leader) else {
        if members[member].node.lastIndex + 1 < members[leader].node.firstIndex { continue }
        return nil
      }
      guard isSteady(member), members[member].knownLeader == members[leader].id,
        isClear(runtimes[leader].appendsToPeer[position(of: member)]),
        isClear(runtimes[member].toPeer[position(of: leader)])
      else { return nil }
      steady.append(member)
    }
    return steady
  }

  /// Returns whether `member` serves without a queue or a slow disk, and is not near its quota.
  private func isSteady(_ member: MemberIndex) -> Bool {
    let store = members[member].store
    let unapplied =
      Int64(members[member].committedIndex.rawValue) - Int64(members[member].appliedIndex.rawValue)
    let wait = max(
      runtimes[member].processor.backlog(at: now), members[member].disk.backlog(at: now),
      members[member].options.applyCost * unapplied)
    return isServing(member) && runtimes[member].catchUp == nil && wait < Self.queueLimit
      && members[member].disk.extra == .zero && members[member].backendHeldUntil <= now
      && store.alarms.isEmpty && store.backendSize < store.options.quotaInBytes / 10 * 9
  }

  /// Returns the highest rate per second at which writes of `value` may be skipped in `cluster`.
  ///
  /// Skipped writes do not occupy processors, links or a disk's bandwidth, so they may need at most
  /// a tenth of each, not counting the processor time for sending. They do delay fsyncs, which is
  /// accurate up to one write for each fsync.
  public func skippableRate(of value: Value, in cluster: ClusterID) -> Int {
    let (group, machine) = (groups[cluster], groups[cluster].plan.machine)
    // A processor that sleeps between requests, or is shared, notices any change of its load.
    guard machine.wakeUp == .zero, group.sharedProcessors == nil else { return 0 }
    let bytes = Self.etcdRequestBytes + Int(value.sizeInBytes)
    let messages = 2 * group.members.count
    var costs = [(machine.request + machine.message * Int64(messages)) * 10, machine.apply * 10]
    for member in group.members {
      let disk = members[member].disk
      costs += [disk.skipped.meanDuration, disk.time(toWrite: bytes) * 10]
      for other in plan.regions.indices {
        let (own, count) = (region(of: member), plan.regions.count)
        costs += [own * count + other, other * count + own]
          .compactMap { plan.links[$0].bytesPerSecond }
          .map { SimDuration(bytes: bytes * group.members.count, perSecond: $0) * 10 }
      }
    }
    return Int(1_000_000_000 / max(1, costs.max()?.nanoseconds ?? 0))
  }

  /// Returns the total time for which each resource that skipped writes would share has been busy:
  /// the processor, apply loop and disk of each member of `cluster`, and the links of its region.
  public func busyTimes(in cluster: ClusterID) -> [SimDuration] {
    let members = groups[cluster].members
    var times = members.flatMap { member in
      let applied = Int64(self.members[member].appliedIndex.rawValue)
      return [
        runtimes[member].processor.work, self.members[member].options.applyCost * applied,
        self.members[member].disk.work,
      ]
    }
    let count = plan.regions.count
    for own in plan.regions.indices where members.contains(where: { region(of: $0) == own }) {
      for link in plan.regions.indices.flatMap({ [own * count + $0, $0 * count + own] }) {
        guard let rate = plan.links[link].bytesPerSecond else { continue }
        let seconds = Double(network.traffic[link].bytes) / Double(rate)
        times.append(SimDuration(nanoseconds: Int64(min(seconds * 1e9, 1e18))))
      }
    }
    return times
  }

  /// Counts the Raft messages of skipped writes of `value`.
  ///
  /// - Parameters:
  ///   - counts: The number of writes that each of `steady` would have received from clients.
  ///   - steady: The result of `steadyMembers` for the time of the writes.
  public mutating func countRaftTraffic(of value: Value, counts: [Int], at steady: [MemberIndex]) {
    let (leader, total) = (steady[0], counts.reduce(0, +))
    let (id, term, index) = (
      members[leader].id, members[leader].node.term, members[leader].appliedIndex
    )
    let payload =
      UInt32(Member.mutationOffset + CommandCoding.stride) + value.sizeInBytes
      + UInt32(members[leader].store.options.keySizeInBytes)
    let entries = [Entry(term: term, index: index, omittedBytes: payload)]
    let proposal = Message(.propose, to: id, from: id, entries: entries)
    let response = Message(.appendResponse, to: id, from: id, term: term, index: index)
    let commit = Message(
      .append, to: id, from: id, term: term, logTerm: term, index: index, commit: index)
    var append = commit
    append.entries = entries
    let heartbeats = members[leader].disk.skipped.takeCounts(at: now).idleHeartbeats
    for (member, forwarded) in zip(steady, counts).dropFirst() {
      let out = runtimes[leader].appendsToPeer[position(of: member)]
      let back = runtimes[member].toPeer[position(of: leader)]
      // A follower acknowledges each fsync, and is told of the commit. If its disk is busy then,
      // the next acknowledgment answers that too.
      let disk = members[member].disk.skipped.takeCounts(at: now)
      let probes = probeCount(
        after: heartbeats / (steady.count - 1), interval: members[leader].disk.skipped.interval,
        roundTrip: network.medianDelay(of: out) * 2)
      let rounds = disk.syncs + probes
      for (message, count, path) in [
        (proposal, forwarded, back), (append, total, out), (commit, rounds, out),
        (response, rounds + disk.syncsOnIdleDisk, back),
      ] {
        countSkipped(count, of: Int(message.encodedSize) + Self.frameBytes, on: path, as: .raft)
      }
    }
  }

  /// Adds `count` skipped writes, each with the effect of `mutation`, to the database of the
  /// cluster that `leader` leads.
  public mutating func storeSkipped(_ mutation: Mutation, count: Int, at leader: MemberIndex) {
    groups[cluster(of: leader)].commitCount += Int64(count - 1)
    step(leader) { $0.proposeSkipped(mutation, count: count, at: $1, books: &$2, output: &$3) }
  }
}

/// Returns how many of a follower's `heartbeats` would have found a skipped write in flight, with
/// one write in each `interval`. The leader follows each of those with an empty append.
private func probeCount(after heartbeats: Int, interval: SimDuration?, roundTrip: SimDuration)
  -> Int
{
  guard let interval else { return 0 }
  let writes = Double(roundTrip.nanoseconds) / Double(interval.nanoseconds)
  // The chance of no write in a round trip is exp(-writes). A series keeps libm out of the run.
  let none = 1 / (1 + writes * (1 + writes / 2 * (1 + writes / 3)))
  return Int((Double(heartbeats) * (1 - none)).rounded())
}
