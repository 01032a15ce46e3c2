import FedsimHostileWorld
import FedsimSimKernel

extension Expansion {
  /// Gives the operator's faults commands that make sense one after the other: what is added was
  /// a spare, what is removed was a member. One in six is drawn blindly, to be refused.
  mutating func giveCommands() {
    let places = trial.faults.faults.indices.filter { trial.faults.faults[$0].kind == .admin }
      .sorted { order(of: trial.faults.faults[$0]) < order(of: trial.faults.faults[$1]) }
    guard !places.isEmpty, !profile.commands.isEmpty else { return }
    var group = GroupModel(members: trial.members, nodes: trial.nodes)
    for place in places {
      var draws = draws("command", trial.faults.faults[place].id)
      let isBlind = draws.isOne(in: family == .recipe(.bedlam) ? 3 : 6)
      let choices = choices(
        for: trial.faults.faults[place], isBlind ? nil : group, &draws)
      let choice = draws.pick(choices)
      let value = choice.values.isEmpty ? 0 : draws.pick(choice.values)
      let change = isBlind ? nil : group.apply(choice.effect, &draws)
      let node = change?.node ?? NodeID(Int(draws.below(UInt64(trial.nodes))))
      trial.faults.faults[place].words = [choice.name]
      trial.faults.faults[place].target = .nodes([node])
      let number = change?.value ?? value
      trial.faults.faults[place].numbers = number == 0 ? [:] : [.value: number]
      if follows(trial.faults.faults[place]) || family == .recipe(.bedlam) || draws.isOne(in: 4) {
        trial.faults.faults[place].numbers[.hasty] = 1
      }
    }
  }

  /// Returns the commands that may be given, as far as `group` allows them.
  private func choices(
    for fault: Fault, _ group: GroupModel?, _ draws: inout Draws
  ) -> [CommandChoice] {
    var choices = profile.commands.filter { group?.allows($0.effect) ?? true }
    func prefer(_ isWanted: (CommandChoice.Effect) -> Bool) {
      let wanted = choices.filter { isWanted($0.effect) }
      if !wanted.isEmpty { choices = wanted }
    }
    switch family {
    case .recipe(.heldJoint) where group != nil:
      prefer(\.isJoint)
      prefer { $0 == .jointHeld || $0 == .leaveJoint }
    case .recipe(.leaseBoundary): choices.removeAll { $0.effect != .transfer }
    default: break
    }
    // New members matter once they vote, and whoever is to lead may not know of them.
    if draws.isOne(in: 2) { prefer { $0 == .promote } }
    if follows(fault), draws.isOne(in: 2) { prefer { $0 == .transfer } }
    return choices.isEmpty ? profile.commands : choices
  }

  /// Whether a command is given right after another.
  private func follows(_ fault: Fault) -> Bool {
    guard case .when(.after(let id, _)) = fault.start else { return false }
    return trial.faults.faults.contains { $0.id == id && $0.kind == .admin }
  }

  /// Returns the approximate start of a fault, and its ID: faults that wait for something else than
  /// a fault come in the middle.
  private func order(of fault: Fault) -> (Int64, Int) {
    if case .when(.after(let id, _)) = fault.start,
      let other = trial.faults.faults.first(where: { $0.id == id && $0.id < fault.id })
    {
      return (order(of: other).0, fault.id)
    }
    guard case .at(let time) = fault.start else {
      return (trial.duration.nanoseconds / 3, fault.id)
    }
    return (time.nanoseconds, fault.id)
  }
}

extension Trial {
  /// Gives each `admin` fault one of `commands`, from an operator who waits for no answer and takes
  /// the earlier commands to have worked. One in three is drawn blindly, since some have not.
  package mutating func giveCommands(from commands: [CommandChoice]) {
    func start(_ index: Int) -> SimTime {
      if case .at(let time) = faults.faults[index].start { time } else { .zero }
    }
    var group = GroupModel(members: members, nodes: nodes)
    let places = faults.faults.indices.filter { faults.faults[$0].kind == .admin }
    for place in places.sorted(by: { (start($0), $0) < (start($1), $1) }) {
      var draws = Draws(seed: seed, .swarm, 22, UInt64(faults.faults[place].id))
      let sensible = draws.isOne(in: 3) ? [] : commands.filter { group.allows($0.effect) }
      let choice = draws.pick(sensible.isEmpty ? commands : sensible)
      let change = sensible.isEmpty ? nil : group.apply(choice.effect, &draws)
      let value = change?.value ?? (choice.values.isEmpty ? 0 : draws.pick(choice.values))
      faults.faults[place].words = [choice.name]
      faults.faults[place].target = .nodes([change?.node ?? NodeID(Int(draws.below(UInt64(nodes))))]
      )
      faults.faults[place].numbers[.value] = value == 0 ? nil : value
      faults.faults[place].numbers[.hasty] = 1
    }
  }
}

/// The members of the group, as far as its operator believes.
struct GroupModel {
  private var voters: [NodeID]
  private var learners: [NodeID] = []
  private var spares: [NodeID]
  /// A joint change waits for `leaveJoint`.
  private var isHeld = false

  init(members: Int, nodes: Int) {
    voters = (0..<members).map { NodeID($0) }
    spares = (members..<max(members, nodes)).map { NodeID($0) }
  }

  func allows(_ effect: CommandChoice.Effect) -> Bool {
    if isHeld { return effect == .leaveJoint || effect == .transfer && voters.count > 1 }
    return switch effect {
    case .addVoter, .addLearner: !spares.isEmpty
    case .promote: !learners.isEmpty
    case .demote, .transfer: voters.count > 1
    case .remove: voters.count > 2 || !learners.isEmpty
    case .replace: !spares.isEmpty && voters.count > 1
    case .joint, .jointDemote, .jointHeld: voters.count + learners.count + spares.count > 2
    case .leaveJoint: false
    case .other: true
    }
  }

  /// Carries `effect` out; the node it is for, and the command's value.
  mutating func apply(
    _ effect: CommandChoice.Effect, _ draws: inout Draws
  ) -> (node: NodeID, value: Int64?)? {
    guard allows(effect) else { return nil }
    switch effect {
    case .addVoter: return (move(from: \.spares, to: \.voters, &draws), nil)
    case .addLearner: return (move(from: \.spares, to: \.learners, &draws), nil)
    case .promote: return (move(from: \.learners, to: \.voters, &draws), nil)
    case .demote: return (move(from: \.voters, to: \.learners, &draws), nil)
    case .remove:
      let isLearner = voters.count <= 2 || (!learners.isEmpty && draws.isOne(in: 2))
      return (move(from: isLearner ? \.learners : \.voters, to: \.spares, &draws), nil)
    case .replace:
      let new = move(from: \.spares, to: \.voters, &draws)
      let old = voters.remove(at: Int(draws.below(UInt64(voters.count - 1))))
      spares.append(old)
      return (new, Int64(old.index))
    case .joint, .jointDemote, .jointHeld: return replaceSome(effect, &draws)
    case .leaveJoint:
      isHeld = false
      return (voters[0], nil)
    case .transfer: return (draws.pick(voters), nil)
    case .other: return nil
    }
  }

  /// Draws who votes from now on: two at least, most often as many as before.
  private mutating func replaceSome(
    _ effect: CommandChoice.Effect, _ draws: inout Draws
  ) -> (node: NodeID, value: Int64?) {
    let all = (voters + learners + spares).sorted()
    var size = voters.count
    if draws.isOne(in: 3) { size += draws.isOne(in: 2) ? 1 : -1 }
    size = min(max(size, 2), all.count)
    var chosen = all
    while chosen.count > size { chosen.remove(at: Int(draws.below(UInt64(chosen.count)))) }
    let dropped = voters.filter { !chosen.contains($0) }
    learners.removeAll { chosen.contains($0) }
    spares.removeAll { chosen.contains($0) }
    if effect == .jointDemote { learners += dropped } else { spares += dropped }
    voters = chosen
    isHeld = effect == .jointHeld
    return (chosen[0], Int64(bitPattern: NodeSet(chosen).bits))
  }

  private mutating func move(
    from source: WritableKeyPath<GroupModel, [NodeID]>,
    to target: WritableKeyPath<GroupModel, [NodeID]>, _ draws: inout Draws
  ) -> NodeID {
    let node = self[keyPath: source].remove(
      at: Int(draws.below(UInt64(self[keyPath: source].count))))
    self[keyPath: target].append(node)
    return node
  }
}
