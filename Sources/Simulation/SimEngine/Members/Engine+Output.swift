import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimKernel

extension Engine {
  /// Handles the parts of a member's output that concern no owner: timers, roles and the log.
  mutating func processOutput(of member: MemberIndex) {
    precondition(steppedMember == nil, "the output of a member was not dispatched")
    steppedMember = member
    appliedBeforeStep = groups[cluster(of: member)].highestApplied
    if let duration = output.sync {
      if !output.isSyncSkipped { emit(.walSync(member, duration)) }
      schedule(timer: .syncCompleted, for: member, at: now + duration, .disk)
    }
    if let time = output.resumeAt { schedule(timer: .resumeLoop, for: member, at: time, .control) }
    if let duration = output.commit { emit(.backendCommit(member, duration)) }
    if let duration = output.apply {
      schedule(timer: .applyCompleted, for: member, at: now + duration, .disk)
    }
    if output.isRemoved || !output.strangers.isEmpty { stopRemovedMembers(knownTo: member) }
    if let target = runtimes[member].catchUp?.target, members[member].appliedIndex >= target {
      endCatchUp(of: member, at: now)
    }
    if let time = output.readRetry, !runtimes[member].hasReadRetry {
      runtimes[member].hasReadRetry = true
      schedule(timer: .readRetry, for: member, at: max(time, now), .timer)
    }
    if isVerbose || tracesRaft { emitDetails(of: member) }
    for i in 0..<output.roleChanges.count { handleRoleChange(of: member, output.roleChanges[i]) }
    if !output.applied.isEmpty { recordApplied(by: member) }
    if output.isAlarmDue { proposeLater(members[member].noSpaceAlarm, at: member) }
  }

  /// Discards `output` after it has been dispatched.
  public mutating func finishStep() {
    output.removeAll()
    steppedMember = nil
  }

  /// Emits the leader that `member` knows and its Raft steps, where those are turned on.
  mutating func emitDetails(of member: MemberIndex) {
    let known = members[member].knownLeader
    if isVerbose, runtimes[member].lastEmittedLeader != known {
      runtimes[member].lastEmittedLeader = known
      let leader = known == .none ? nil : groups[cluster(of: member)].member(of: known)
      emit(.knownLeaderChanged(member, leader: leader))
    }
    var notes: [CoreNote] = []
    members[member].takeNotes(into: &notes)
    for note in notes { trace(member, .stepped(note)) }
  }

  private mutating func recordApplied(by member: MemberIndex) {
    let cluster = cluster(of: member)
    if !runtimes[member].hasApplied {
      runtimes[member].hasApplied = true
      if !groups[cluster].joinsLater(member) { membersNotYetServing -= 1 }
      if membersNotYetServing == 0, measuredFrom == .distantFuture { beginMeasuring() }
    }
    for i in output.applied.indices {
      let index = output.applied[i].index
      if !groups[cluster].traces.commits.applied(index, digest: output.applied[i].digest) {
        emitViolation(
          of: "raft.state-machine-safety",
          "\(runtimes[member].name) applied a different entry at index \(index.rawValue) than "
            + "another member did")
      }
      if isVerbose { emit(.applied(member, index)) }
      if index > groups[cluster].highestApplied {
        groups[cluster].highestApplied = index
        groups[cluster].commitCount += 1
        if case .alarmed? = output.applied[i].result?.effect { recordAlarms(of: member) }
      }
    }
  }

  /// Updates the NOSPACE state of the cluster of `member`, which is the first to apply a change.
  @inline(never) private mutating func recordAlarms(of member: MemberIndex) {
    let (cluster, isRaised) = (cluster(of: member), !members[member].store.alarms.isEmpty)
    if isRaised, !groups[cluster].isOutOfSpace {
      groups[cluster].alarmCount += 1
      trace(.alarmRaised(in: cluster))
    }
    groups[cluster].isOutOfSpace = isRaised
    disruptions.lastAlarmChange = now
  }

  /// Schedules the stop of removed members. One that has applied its own removal stops a second
  /// later, and others when a peer rejects them (etcd server.go, stopWithDelay; rafthttp, 410).
  private mutating func stopRemovedMembers(knownTo member: MemberIndex) {
    var stops = output.isRemoved ? [(member, SimDuration.seconds(1))] : []
    for id in output.strangers {
      let path = runtimes[member].toPeer[id.position]
      if network.isCut(path) { continue }
      stops.append((groups[cluster(of: member)].member(of: id), network.medianDelay(of: path)))
    }
    for (removed, delay) in stops where !runtimes[removed].isRetired {
      schedule(timer: .stopAfterRemoval, for: removed, at: now + delay, .control)
    }
  }

  /// Starts timing `member`, which has restarted or reconnected, until it has applied everything
  /// that its cluster has applied by now.
  mutating func beginCatchUp(of member: MemberIndex, since start: SimTime) {
    let target = groups[cluster(of: member)].highestApplied
    guard members[member].isUp, members[member].appliedIndex < target else { return }
    runtimes[member].catchUp = (target, start)
  }

  /// Emits the catch-up of `member`, if one is in progress, as lasting until `end`.
  mutating func endCatchUp(of member: MemberIndex, at end: SimTime) {
    guard let start = runtimes[member].catchUp?.since, members[member].isUp else { return }
    runtimes[member].catchUp = nil
    emitSample(.catchUp, member, end - start)
  }
}
