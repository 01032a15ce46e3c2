import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

// The pods of member clusters and the elections of controllers, in designs that track readiness.
extension FederationUnderTest {
  /// The pods of one workload. A crash of the cluster loses them.
  struct Pods {
    /// The number of the workload's object.
    let number: Int
    /// The copy that the pods are to run; nil if the cluster has none.
    var copy: Value?
    var status: WorkloadStatus = WorkloadStatus(rolledOut: nil, readyPods: 0, revision: Revision(0))

    /// The timer that completes the rollout of `copy`.
    var timer: TimerKey { TimerKey(-16 - number) }
  }

  static let electionTimer: TimerKey = TimerKey(-6)
  /// The most starts of the controllers in one incarnation, each of which needs its own epoch.
  static let epochsPerIncarnation: Int = 16

  /// Starts the pods of a member cluster, and lets every third cluster interrupt its controllers.
  mutating func startPodsAndElections(_ io: inout NodeIO<AgentPayload>) {
    if agent.cluster != setup.center {
      pods = (0..<options.objects).filter { options.workload($0) != nil }.map { Pods(number: $0) }
      for i in pods.indices { setStatus(ofPods: i, rolledOut: nil, readyPods: 0, &io) }
      startRollouts(&io)
    }
    // The bound on delays under light message loss (L8) leaves no time for an election.
    guard options.variation[.lostMessages] == nil, io.uniform(below: 3) == 0 else { return }
    io.setTimer(Self.electionTimer, after: io.uniform(in: .zero ... .seconds(6)))
  }

  /// Starts a rollout for each copy that has changed. One in eight is stuck while faults last.
  mutating func startRollouts(_ io: inout NodeIO<AgentPayload>) {
    for i in pods.indices {
      let stored = store.record(of: key(of: pods[i]))?.value
      let copy = stored?.isRemoval == true ? nil : stored
      guard copy != pods[i].copy else { continue }
      pods[i].copy = copy
      let remaining = min(pods[i].status.readyPods, copy?.replicas ?? 0)
      setStatus(ofPods: i, rolledOut: nil, readyPods: remaining, &io)
      var delay = io.uniform(in: .milliseconds(1) ... .milliseconds(300))
      if copy != nil, io.now - .zero < TrialVariation.disturbedPeriod, io.uniform(below: 8) == 0 {
        io.recordCoverage(.rolloutStuck)
        delay = TrialVariation.disturbedPeriod - (io.now - .zero)
      }
      io.setTimer(pods[i].timer, after: delay)
    }
  }

  /// Makes all pods of the workload that `timer` belongs to ready.
  mutating func completeRollout(_ timer: TimerKey, _ io: inout NodeIO<AgentPayload>) {
    guard let i = pods.firstIndex(where: { $0.timer == timer }), let copy = pods[i].copy else {
      return
    }
    setStatus(ofPods: i, rolledOut: copy.identity, readyPods: copy.replicas, &io)
  }

  /// Starts the controllers if they are stopped. Otherwise, stops them or restarts the API servers.
  mutating func interruptOrElect(_ io: inout NodeIO<AgentPayload>) {
    if !agent.isLeader {
      epoch += 1
      calls = RemoteCallChecker(setup.agents, clusterCount: catalogue.clusterCount)
      if agent.cluster == setup.center { health?.recordElectionOfHub() }
      stepAgent(.controllersStarted(epoch: epoch), &io)
      for pods in pods { stepAgent(.workloadChanged(key(of: pods), pods.status), &io) }
    } else if io.now - .zero > TrialVariation.disturbedPeriod - .seconds(3)
      || Int(epoch) % Self.epochsPerIncarnation == 0
    {
      return
    } else if io.uniform(below: 3) == 0 {
      stepAgent(.serversStarted, &io)
    } else {
      io.recordCoverage(.controllersStopped)
      io.note(.told(ObserverReportKey.controllersStopped, 1))
      stepAgent(.controllersStopped, &io)
    }
    io.setTimer(Self.electionTimer, after: io.uniform(in: .milliseconds(1) ... .seconds(3)))
  }

  private func key(of pods: Pods) -> KeyID { KeyID(UInt32(catalogue.clusterCount + pods.number)) }

  /// Changes the status of `pods[i]`, and reports it to the observers and to the agent.
  private mutating func setStatus(
    ofPods i: Int, rolledOut: UInt64?, readyPods: Int, _ io: inout NodeIO<AgentPayload>
  ) {
    // The status is not stored, so the incarnation makes its revision rise across restarts.
    let revision = max(pods[i].status.revision.rawValue, Int64(io.incarnation) << 20) + 1
    pods[i].status = WorkloadStatus(
      rolledOut: rolledOut, readyPods: readyPods, revision: Revision(revision))
    let readiness = UInt64(revision) << 16 | UInt64(readyPods)
    io.note(.told(ObserverReportKey.rolledOut, rolledOut ?? 0))
    io.note(.told(ObserverReportKey.readiness, readiness << 8 | UInt64(pods[i].number)))
    stepAgent(.workloadChanged(key(of: pods[i]), pods[i].status), &io)
  }
}
