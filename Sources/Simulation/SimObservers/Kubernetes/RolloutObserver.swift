import FedsimControlPlane
import FedsimResults
import FedsimSimKernel

/// Measures the rollouts of one cluster or hub, and finds out what held each of them up.
struct RolloutObserver: Sendable {
  private struct Timing: Sendable {
    let step: Int
    let deployment: ObjectID
    let labels: Labels
    let began: SimTime
    var throttled: SimDuration = .zero
    /// The part of `throttled` in which pods were starting too.
    var throttledWhileStarting: SimDuration = .zero
    /// One entry for each thing that has held the rollout up, with its number of seconds.
    var waits: [(blocker: Blocker, seconds: Int64)] = []
    var isOpen: Bool = true
    /// Whether the change is still on its way from Git or from a hub's template.
    var isExpected: Bool = false
    /// Why the rollout was given up; nil if it was not.
    var failure: String?
    /// Whether a fault was in force, or a pod of the Deployment was on a lost node.
    var metFault: Bool
    var metLostNode: Bool = false
  }

  /// The time after which Kubernetes counts a rollout as failed (progressDeadlineSeconds).
  private static let progressDeadline: SimDuration = .seconds(600)

  /// The name of each step of the plan.
  private let names: [String]
  private var rollouts: [Timing] = []
  /// The end of the latest wait for a rate limit that concerns rollouts.
  private var throttledUntil: SimTime = .zero
  /// The time up to which `throttledWhileStarting` is complete.
  private var accountedUntil: SimTime = .zero

  init(stepNames: [String]) { names = stepNames }

  mutating func recordDisruption() {
    for index in rollouts.indices where rollouts[index].isOpen { rollouts[index].metFault = true }
  }

  /// Accounts for the time since the last call, in which pods were starting or not.
  mutating func advance(to now: SimTime, arePodsStarting: Bool) {
    defer { accountedUntil = now }
    guard arePodsStarting, throttledUntil > accountedUntil else { return }
    for index in rollouts.indices where rollouts[index].isOpen {
      rollouts[index].throttledWhileStarting += min(now, throttledUntil) - accountedUntil
    }
  }

  /// Records one second in which `blocker` holds up the open rollouts.
  mutating func recordWait(for blocker: Blocker) {
    for index in rollouts.indices where rollouts[index].isOpen {
      if let known = rollouts[index].waits.firstIndex(where: { $0.blocker == blocker }) {
        rollouts[index].waits[known].seconds += 1
      } else {
        rollouts[index].waits.append((blocker, 1))
      }
    }
  }

  /// Records that a pod of `deployment` has been evicted.
  mutating func recordEviction(in deployment: ObjectID) {
    for index in rollouts.indices where rollouts[index].deployment == deployment {
      if rollouts[index].isOpen { rollouts[index].metLostNode = true }
    }
  }

  mutating func consume(
    _ report: ClusterReport, isDisrupted: Bool, _ recorder: inout KubernetesRecorder
  ) {
    switch report {
    case .throttled(let caller, let until):
      guard [.deployment, .replicaSet, .scheduler, .garbageCollector].contains(caller),
        until > throttledUntil
      else { return }
      for index in rollouts.indices where rollouts[index].isOpen {
        rollouts[index].throttled += until - max(recorder.now, throttledUntil)
      }
      throttledUntil = until
    case .rolloutBegan(let step, let action, let deployment, let pods):
      let labels = recorder.labels([.operation: action.rawValue, .load: names[step]])
      recorder.sample(.rolloutPods, labels, Int64(pods))
      rollouts.append(
        Timing(
          step: step, deployment: deployment, labels: labels, began: recorder.now,
          metFault: isDisrupted))
    case .rolloutReached(let step, let stage):
      guard let index = rollouts.firstIndex(where: { $0.step == step }) else { return }
      let (rollout, elapsed) = (rollouts[index], recorder.now - rollouts[index].began)
      if stage != .fetched { rollouts[index].isExpected = false }
      guard stage == .complete else {
        return recorder.sample(
          .rolloutStage, rollout.labels.with(kind: stage.rawValue), elapsed.nanoseconds)
      }
      rollouts[index].isOpen = false
      recorder.sample(.rolloutTime, rollout.labels, elapsed.nanoseconds)
      recorder.sample(
        .rolloutThrottled, rollout.labels, min(rollout.throttled, elapsed).nanoseconds)
      if rollout.metFault {
        recorder.count(
          .rolloutsDisturbed, rollout.labels.with(kind: rollout.metLostNode ? "lostNodes" : "fault")
        )
      }
    case .rolloutEnded(let step, succeeded: false):
      guard let index = rollouts.firstIndex(where: { $0.step == step }) else { return }
      rollouts[index].failure = rollouts[index].began == recorder.now ? "refused" : "superseded"
    case .rolloutExpected(let step):
      for index in rollouts.indices where rollouts[index].step == step {
        rollouts[index].isExpected = true
      }
    case .rolloutDropped(let step): rollouts.removeAll { $0.step == step }
    default: break
    }
  }

  /// Records the rollouts that have not completed, and why. `obstacle` returns what holds up the
  /// pods of a Deployment.
  func finish(_ recorder: inout KubernetesRecorder, obstacle: (ObjectID) -> String?) {
    for rollout in rollouts {
      for metric in [Metric.rolloutsUnfinished, .rolloutsDisturbed] {
        recorder.count(metric, rollout.labels.with(kind: "fault"), 0)
      }
      let throttled = (rollout.throttled - rollout.throttledWhileStarting / 2).nanoseconds
      for (blocker, time) in rollout.waits.map({ ($0, $1 * 1_000_000_000) }) + [
        (.rateLimit, max(0, throttled))
      ] {
        recorder.count(.rolloutWaits, rollout.labels.with(kind: blocker.rawValue), time)
      }
    }
    for rollout in rollouts where rollout.isOpen {
      let reason =
        rollout.failure ?? (rollout.isExpected ? "notApplied" : obstacle(rollout.deployment))
        ?? (rollout.metFault ? "fault" : "runEnded")
      recorder.count(.rolloutsUnfinished, rollout.labels.with(kind: reason))
      guard rollout.failure == nil else { continue }
      recorder.sample(
        .rolloutTime, rollout.labels,
        max(recorder.now - rollout.began, Self.progressDeadline).nanoseconds)
    }
  }
}
