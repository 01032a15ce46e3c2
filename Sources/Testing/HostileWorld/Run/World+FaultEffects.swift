import FedsimSimKernel

// Decides which faults count. A fault that hits nobody still appears in the digest and the trace.

extension World {
  /// Returns whether `fault` changes anything by beginning now on the nodes in `hit`. A filter, a
  /// crash at a step and an upgrade take effect later, if ever.
  func takesEffectAtOnce(_ fault: Fault, on hit: NodeSet) -> Bool {
    switch fault.kind {
    case .filter, .crashAtStep, .upgrade: return false
    case .crash:
      return hit.nodes.contains { machines[$0.index].isUp || fault.number(.wipe) != 0 }
    case .restart: return hit.nodes.contains { !machines[$0.index].isUp }
    case .overload: return true
    default: if fault.hasNoAmount { return false }
    }
    let rule = fault.kind.rule
    let isHealedAtOnce = trial.healing != nil && now - .zero >= trial.duration
    let endsAtOnce = fault.duration == .zero || isHealedAtOnce
    if endsAtOnce, !rule.isInstant, !fault.isSyncFailure { return false }
    guard rule.subject == .links else { return !hit.isEmpty }
    let links = trial.links(of: fault.target, nodes: hit, direction: fault.number(.direction))
    return links.contains { !$0.isEmpty } || separatesClients(fault)
  }

  /// Returns whether `fault` cuts a client off from a node, even if no link between nodes is cut.
  private func separatesClients(_ fault: Fault) -> Bool {
    guard fault.kind == .cut, case .regions(let regions) = fault.target else { return false }
    let areNodesInside = regions.contains(trial.network.region(of: NodeID(0)))
    return trial.clients.contains { regions.contains($0.region) != areNodesInside }
  }

  /// Returns whether the probes show that none of `nodes` has ever been the leader. Before the
  /// first election, the target `leader` stands for any node that has served a client.
  func lacksElectedLeader(_ nodes: NodeSet) -> Bool {
    let hasProbes = machines.contains { $0.probe != nil }
    return hasProbes && nodes.nodes.allSatisfy { machines[$0.index].lastElection == 0 }
  }

  /// Counts `fault`, unless it has taken effect before.
  mutating func recordEffect(of fault: Fault) {
    guard !faults.effective.contains(fault.id) else { return }
    faults.effective.append(fault.id)
    counts.begin(fault.kind)
    let others = faults.active.map(\.fault).filter {
      $0.id != fault.id && faults.effective.contains($0.id)
    }
    if others.contains(where: \.kind.partitions) { counts.meetPartition(fault.kind) }
    // Faults also meet a partition that begins while they last.
    guard fault.kind.partitions else { return }
    for other in others { counts.meetPartition(other.kind) }
  }

  /// Counts the active filters that match a message which was dropped.
  mutating func recordEffectOfFilters(dropping payload: Payload, on link: Link) {
    let kind = Self.kind(of: payload, trial.revision)
    for active in faults.active where active.fault.kind == .filter {
      if active.hits(link.from.index, link.to.index), active.fault.words.contains(kind) {
        recordEffect(of: active.fault)
      }
    }
  }
}

extension Fault {
  /// Whether its numbers make the fault do nothing, as for a delay that adds no time.
  var hasNoAmount: Bool {
    switch kind {
    case .delay, .diskSlow:
      number(.addNs) == 0 && number(.meanNs) == 0 && number(.scalePPM) == 1_000_000
    case .loss, .duplicate, .corrupt, .diskReadError: number(.ratePPM) == 0
    case .clockDrift: number(.driftPPM) == 0
    case .clockStep, .clockJump: number(.stepNs) == 0
    case .slowCPU: number(.costNs) == 0
    default: false
    }
  }
}
