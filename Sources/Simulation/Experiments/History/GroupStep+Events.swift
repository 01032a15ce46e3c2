import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimResults
import FedsimSimEngine
import FedsimSimFederation
import FedsimSimObservers

extension GroupStep {
  /// Creates the step of `cluster` that `event` stands for; nil if it stands for none.
  init?(_ event: RunEvent, of cluster: ClusterID, _ engine: Engine) {
    switch event {
    case .raft(let member, let activity):
      let event: GroupStep.Event
      switch activity {
      case .stepped(let note): event = .core(note)
      case .lost(let message, _): event = .lost(message)
      case .held, .delivered: return nil
      case .missed(let message, _): event = .missed(message)
      case .crashed: event = .crashed
      case .deferredProposal: event = .intruded("a federation controller writes to the cluster")
      case .preloaded: event = .intruded("the member's log has entries from before the run")
      }
      self.init(time: engine.now, member: engine.position(of: member), event: event)
    case .timeline(let event):
      guard let text = Self.faultOrStepText(on: event, cluster, engine.plan) else { return nil }
      self.init(time: engine.now, member: nil, event: .remarked(text))
    default: return nil
    }
  }

  /// Returns the text for a fault or a step that concerns the cluster; nil for other events.
  private static func faultOrStepText(
    on event: TimelineEvent, _ cluster: ClusterID, _ plan: Plan
  ) -> String? {
    switch event.kind {
    case _ where !["", plan.groups[cluster].name].contains(event.cluster): nil
    case .faultStarted: "fault: \(event.text)"
    case .faultEnded where !plan.faults[event.fault].kind.isInstant: "fault: \(event.text) ends"
    case .stepStarted: "step: \(event.text)"
    case .stepEnded: "step: \(event.text) ends"
    default: nil
    }
  }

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
