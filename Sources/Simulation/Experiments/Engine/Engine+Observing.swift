import Federation
import KeyValue
import Plans
import RaftCore
import RaftHost
import Results
import SimKernel
import SimNetwork
import Statistics

extension Engine {
  /// Reports to the ledger the versions that member `m` of the only group made visible with one
  /// entry.
  mutating func observe(_ entry: MemberOutput.AppliedEntry, by m: MemberPlace, isFirst: Bool) {
    let (now, replica) = (now, ReplicaID(groups[runtimes[m].group].position(of: m)))
    for mutation in AppliedMutations(entry) where keys.catalogue.owner(of: mutation.key) != nil {
      if isFirst {
        ledger?.committed(
          mutation.key, identity: mutation.identity, revision: entry.revision, from: replica,
          at: now)
      } else {
        lagSamples.removeAll(keepingCapacity: true)
        ledger?.served(
          mutation.key, .source(entry.revision), at: replica, now: now, into: &lagSamples)
      }
    }
  }

  /// Starts timing member `m`, which has restarted or reconnected, until it has applied all that
  /// its group has now. `startUp` is the time that it has already spent opening its database.
  mutating func watchCatchUp(of m: MemberPlace, startUp: SimDuration = .zero) {
    let target = groups[runtimes[m].group].appliedHigh
    guard members[m].isUp, members[m].appliedIndex < target else { return }
    runtimes[m].catchingUp = (target, now - startUp)
  }

  mutating func noteCaughtUp(_ m: MemberPlace) {
    guard let target = runtimes[m].catchingUp?.to, members[m].appliedIndex >= target else { return }
    closeCatchUp(of: m, at: now)
  }

  /// Records the catch-up of member `m`, if one is in progress, as lasting until `end`.
  mutating func closeCatchUp(of m: MemberPlace, at end: SimTime) {
    guard let since = runtimes[m].catchingUp?.since, members[m].isUp else { return }
    runtimes[m].catchingUp = nil
    recorder.catchUps[runtimes[m].group][runtimes[m].station.region].record(
      (end - since).nanoseconds)
  }

  /// Gathers what happens to group `g` from now on.
  mutating func follow(group g: ClusterID) {
    follower = GroupFollower(group: g)
    for m in groups[g].members {
      members[m].keepNotes()
      follow(m)
      if members[m].appliedIndex > 0 {
        follow(m, .intruded("the member's log has entries from before the run"))
      }
      // Some join later.
      if !members[m].isUp { follow(m, .crashed) }
    }
  }

  /// Takes over what member `m` noted of its core.
  mutating func follow(_ m: MemberPlace) {
    let now = now
    let position = groups[runtimes[m].group].position(of: m)
    var notes: [CoreNote] = []
    members[m].takeNotes(into: &notes)
    for note in notes {
      follower?.append(GroupStep(time: now, member: position, event: .core(note)))
    }
  }

  /// Notes what happened to member `m` from outside of its core.
  mutating func follow(_ m: MemberPlace, _ event: GroupStep.Event) {
    guard let group = follower?.group, group == runtimes[m].group else { return }
    let (now, position) = (now, groups[group].position(of: m))
    follower?.append(GroupStep(time: now, member: position, event: event))
  }

  /// Notes that a fault or an operator's step begins or ends.
  mutating func follow(_ what: String, begins: Bool) {
    let now = now
    let text = begins ? what : "\(what) ends"
    follower?.append(GroupStep(time: now, member: nil, event: .remarked(text)))
  }

  /// Reports a change of role of member `m` to the probe.
  mutating func watch(_ change: MemberOutput.RoleChange, _ m: MemberPlace) {
    let (kind, term): (Probe.Role.Kind, Term)
    switch change {
    case .leader(let at): (kind, term) = (.leader, at)
    case .candidate(let at): (kind, term) = (.candidate, at)
    case .preCandidate(let at): (kind, term) = (.preCandidate, at)
    case .steppedDown: return
    }
    let now = now
    probe?.roles.append(Probe.Role(time: now, member: m.number, kind: kind, term: term.rawValue))
  }

  /// Reports to the probe the leader that member `m` knows, if that changed.
  mutating func watchLeader(_ m: MemberPlace) {
    let known = members[m].knownLeader
    let leader = known == .none ? nil : groups[runtimes[m].group].member(of: known)
    guard runtimes[m].leaderSeen != leader else { return }
    runtimes[m].leaderSeen = leader
    let now = now
    let count = members.count
    probe?.note(
      Probe.LeaderKnown(member: m.number, leader: leader?.number, time: now), memberCount: count)
  }

  /// Reports to the probe the time at which member `m` applied an entry: from then on a watcher
  /// beside it may hear of it.
  mutating func watchApplied(_ index: LogIndex, _ m: MemberPlace) {
    let now = now
    probe?.note(Probe.Applied(member: m.number, index: index.rawValue, time: now))
  }

  /// Notes the time at which `message` brought member `m` news of a read or of commits.
  mutating func noteTold(_ message: Message, to m: MemberPlace) {
    switch message.type {
    case .readIndexResponse: runtimes[m].passing.readTold = now
    case .append, .heartbeat: runtimes[m].passing.told(commit: message.commit, at: now)
    default: break
    }
  }

  /// Adds to the story that a cluster now shows a newer version.
  mutating func tell(_ samples: [LagSample]) {
    let now = now
    guard let last = samples.last, story?.follows(last.key) == true else { return }
    let cluster = groups[ClusterID(Int(last.replica.index))].plan.name
    story?.add(.shown(lag: last.lag.nanoseconds), in: cluster, at: now)
    if story?.followed.allSatisfy({ ledger?.isEverywhere($0) == true }) == true {
      story?.add(.converged, in: cluster, at: now)
    }
  }

  mutating func tellRead(_ key: KeyID, _ staleness: Staleness, at m: MemberPlace, region: Int) {
    let now = now
    story?.noteRead(of: key, age: staleness.age)
    guard story?.follows(key) == true, staleness.age > .zero else { return }
    story?.add(
      .readStale(
        region: plan.regions[region].name, age: staleness.age.nanoseconds,
        versionsBehind: staleness.versionsBehind),
      in: groups[runtimes[m].group].plan.name, at: now)
  }
}
