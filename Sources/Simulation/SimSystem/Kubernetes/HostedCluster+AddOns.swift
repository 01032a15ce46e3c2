import FedsimControlPlane
import FedsimSimKernel

// Where a cluster's add-on runs.
extension HostedCluster {
  /// Whether the add-on's controllers run. The member of a hub that pushes elects none, and takes
  /// changes whenever its API is ready.
  var isAgentLeading: Bool { layout.addOns?.election == nil ? isAgentServing : addOnLeader != nil }

  mutating func setLeading(_ isLeading: Bool, on machine: Int, at now: SimTime) {
    guard isLeading || addOnLeader == machine else { return }
    // Without a Lease, a replica that starts does not replace one that works.
    if isLeading, addOnLeader != nil, layout.addOns?.needsLease == false { return }
    addOnLeader = isLeading ? machine : model.activeAddOnMachine
    // The calls of a process end with it.
    if !isLeading, hasLocalApplier { model.connect(.local, from: agentMachine, at: now) }
    placeAgent(at: now)
  }

  /// Connects the add-on to another API server, if its own is not ready or is in another region
  /// than its leader. Without a leader, it stays in its region until the next election.
  mutating func placeAgent(at now: SimTime) {
    guard hasLocalApplier else { return }
    let home = layout.locations[addOnLeader ?? agentMachine].region
    let ready = ([agentMachine] + machines.indices).filter { model.isServerReady(on: $0, at: now) }
    let mayLeave = addOnLeader != nil || layout.addOns?.election == nil
    let chosen =
      ready.first { layout.locations[$0].region == home } ?? (mayLeave ? ready.first : nil)
    isAgentServing = chosen != nil
    guard let chosen, chosen != agentMachine else { return }
    agentMachine = chosen
    model.connect(.local, from: chosen, at: now)
  }
}
