import JSON
import Plans
import SimKernel

extension ResolvedPlan {
  func step(_ step: StepPlan) -> JSONNode {
    let begin: JSONNode =
      switch step.start {
      case .event(let event): start(event)
      case .afterStep(let number, let delay):
        ["afterStep": .string(plan.steps[number].text), "delay": time(delay)]
      }
    let head: JSONNode = [
      "text": .string(step.text), "start": begin, "patience": time(step.patience),
      "do": .string(step.word), "startsAfter": time(step.startsAfter),
    ]
    return head + details(step.kind)
  }

  private func details(_ kind: StepPlan.Kind) -> JSONNode {
    func member(_ group: Int, _ member: Int) -> JSONNode { .string(memberName(group, member)) }
    switch kind {
    case .addMember(let group, let new, _): return ["member": member(group, new)]
    case .promoteMember(let group, let target), .transferLeader(let group, let target):
      return ["target": member(group, target)]
    case .removeMember(let target), .loseForever(let target): return ["target": name(target)]
    case .replaceMember(let group, let old, let new):
      return ["target": member(group, old), "by": member(group, new)]
    case .restart(let group, let members, let down, let change):
      return [
        "members": .array(members.map { member(group, $0) }), "downFor": time(down),
        "version": .string(change.version.map { "\($0)" }), "preVote": .bool(change.preVote),
        "snapshotEvery": .number(change.snapshotEvery),
        "readRetryReusesContext": .bool(change.readRetryReusesContext),
      ]
    case .defragment(let group, let members, let takes):
      return [
        "members": .array(members.map { member(group, $0) }), "takes": takes.map(time) ?? .null,
      ]
    case .saveSnapshot(let group, let members):
      return ["members": .array(members.map { member(group, $0) })]
    case .restoreSnapshot(let group, let members, let every, let takes):
      return [
        "members": .array(members.map { member(group, $0) }), "savedEvery": time(every),
        "takes": time(takes),
      ]
    case .forceNewCluster(let group, let target, let takes):
      return ["target": member(group, target), "takes": time(takes)]
    case .drainCluster(let group), .uncordonCluster(let group), .disarmAlarm(let group):
      return ["group": .string(plan.groups[group].name)]
    case .changePlacement(let new): return ["placement": placement(new)]
    }
  }
}
