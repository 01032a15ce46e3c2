import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine

/// Collects the steps of one Raft group for `GroupHistory`.
struct RaftStepCollector: Sendable {
  private let cluster: ClusterID
  private var steps: [GroupStep] = []

  init(cluster: ClusterID) { self.cluster = cluster }

  mutating func consume(_ observation: EngineObservation, _ engine: Engine) {
    switch observation {
    case .raft(let member, let activity):
      let event: GroupStep.Event =
        switch activity {
        case .stepped(let note): .core(note)
        case .lost(let message): .lost(message)
        case .missed(let message): .missed(message)
        case .crashed: .crashed
        case .deferredProposal: .intruded("a federation controller writes to the cluster")
        case .preloaded: .intruded("the member's log has entries from before the run")
        }
      steps.append(GroupStep(time: engine.now, member: engine.position(of: member), event: event))
    case .timeline(let event):
      guard let text = faultOrStepText(on: event, engine.plan) else { return }
      steps.append(GroupStep(time: engine.now, member: nil, event: .remarked(text)))
    default: break
    }
  }

  /// Returns the steps that have been collected since the last call.
  mutating func takeSteps() -> [GroupStep] {
    defer { steps = [] }
    return steps
  }

  /// Returns the text for a fault or a step that concerns the cluster; nil for other events.
  private func faultOrStepText(on event: TimelineEvent, _ plan: Plan) -> String? {
    switch event.kind {
    case _ where !["", plan.groups[cluster].name].contains(event.cluster): nil
    case .faultStarted: "fault: \(event.text)"
    case .faultEnded where !plan.faults[event.fault].kind.isInstant: "fault: \(event.text) ends"
    case .stepStarted: "step: \(event.text)"
    case .stepEnded: "step: \(event.text) ends"
    default: nil
    }
  }
}

extension GroupStep {
  /// Returns a label for the payload of `request`, such as "put-k17". Several are joined by "+".
  public static func words(of request: Message) -> String {
    if request.type == .readIndex { return "read" }
    if request.entries.first?.kind.isConfChange == true { return "change-members" }
    guard let data = request.entries.first?.data else { return "" }
    let words = AppliedMutations(data: data).map(mutationLabel)
    if data.count == Member.mutationOffset { return "publish" }
    return words.isEmpty ? "command" : words.joined(separator: "+")
  }

  private static func mutationLabel(of mutation: Mutation) -> String {
    switch mutation {
    case .put(let key, _): "put-k\(key.index)"
    case .delete(let key): "delete-k\(key.index)"
    case .compareAndSwap(let key, _, _): "swap-k\(key.index)"
    }
  }
}
