import FedsimKeyValue
import FedsimSimKernel

/// What a fault does to a process.
public enum ProcessFault: String, Hashable, Sendable {
  /// The process is killed. Its machine refuses connections.
  case crash
  /// The machine loses power and answers nothing. The pods of a node stop.
  case powerLoss
  /// The process stays up, but none of its messages pass.
  case silence
  /// As `silence`, for a kubelet whose kube-proxy still reaches the API.
  case kubeletSilence
}

extension KubernetesCluster {
  public func server(on machine: Int) -> ProcessID { ProcessID(.server, machine) }

  public func kubelet(of node: Int) -> ProcessID { ProcessID(.kubelet, node) }

  public func manager(_ kind: ManagerKind, on machine: Int) -> ProcessID {
    ManagerProcess.id(of: kind, on: machine)
  }

  /// Returns the machine whose manager of `kind` leads; nil if none does.
  public func leaderMachine(of kind: ManagerKind) -> Int? {
    servers.indices.first {
      let id = manager(kind, on: $0)
      return self[id].isRunning && managers[id.index].isLeader
    }
  }

  /// Returns whether `node` has a machine: from the start, or since the autoscaler ordered it.
  public func hasMachine(_ node: Int) -> Bool {
    !context.layout.spareNodes.contains(node) || context.cloud.orderedAt[node] != nil
  }

  /// Returns whether a fault affects `process`.
  public func isFaulty(_ process: ProcessID) -> Bool {
    !self[process].isRunning || self[process].freezes > 0
  }

  /// Whether a running node still has its connection to a dead API server.
  package var hasNodesOnDeadServers: Bool {
    let dead = servers.indices.filter { isFaulty(server(on: $0)) }
    return !dead.isEmpty
      && kubelets.indices.contains { node in
        kubelets[node].client.connection.map { dead.contains(Int($0.server)) } == true
          && !isFaulty(kubelet(of: node))
      }
  }

  /// Returns whether a fault keeps the pods of `node` from the API, and not only its kubelet.
  public func isCutOff(_ node: Int) -> Bool {
    self[kubelet(of: node)].freezes > self[kubelet(of: node)].kubeletFreezes
  }

  /// Returns the processes on the machines and nodes at the locations that `isIncluded` accepts.
  public func processes(at isIncluded: (_ location: Int) -> Bool) -> [ProcessID] {
    servers.indices.filter(isIncluded).flatMap { machine in
      [server(on: machine)] + ManagerKind.allCases.map { manager($0, on: machine) }
        + (addOns.isEmpty ? [] : [addOn(on: machine)])
    } + kubelets.indices.filter { isIncluded(context.layout.nodes[$0]) }.map(kubelet)
  }

  /// Begins `fault` at `process`, or ends one that has begun. Faults may overlap.
  public mutating func inject(
    _ fault: ProcessFault, into process: ProcessID, begins: Bool, at now: SimTime
  ) {
    context.now = now
    if process.kind == .kubelet { resumeRenewals(of: process.index) }
    let (before, change) = (self[process], begins ? 1 : -1)
    switch fault {
    case .crash: self[process].crashes += change
    case .powerLoss: self[process].outages += change
    case .silence: self[process].freezes += change
    case .kubeletSilence:
      self[process].freezes += change
      self[process].kubeletFreezes += change
      kubeletFreezes += change
    }
    let after = self[process]
    if before.isRunning, !after.isRunning {
      stop(process)
    } else if before.outages > 0, after.outages == 0, process.kind == .server {
      resetConnections(to: process.index)
    }
    if !before.isRunning, after.isRunning {
      start(process)
    } else if before.freezes > 0, after.freezes == 0 {
      // The connection has lost messages, which TCP would not allow.
      disconnect(process)
    }
    run(process)
  }

  private mutating func disconnect(_ process: ProcessID) {
    switch process.kind {
    case .kubelet: kubelets[process.index].client.disconnect(wasSilent: true, &context)
    case .manager: managers[process.index].client.disconnect(wasSilent: true, &context)
    case .addOn: addOns[process.index].client.disconnect(wasSilent: true, &context)
    case .server, .user, .applier, .lockClient: break
    }
    forgetClosedConnections()
  }

  mutating func stop(_ process: ProcessID) {
    disconnect(process)
    if process.kind == .kubelet {
      context.cloud.offSince[process.index] = context.now
      context.report(.nodePower(node: process.index, isOn: false))
    }
    if process.kind == .addOn, addOns[process.index].isLeader {
      context.effects.append(.addOn(.leading(machine: process.index, false)))
    }
    guard process.kind == .server else { return }
    servers[process.index].stop(context)
    if self[process].outages == 0 { resetConnections(to: process.index) }
  }

  private mutating func start(_ process: ProcessID) {
    self[process].restarts = RestartBackoff()
    switch process.kind {
    case .server: servers[process.index].start(at: context.now)
    case .manager: startManager(process, after: .zero)
    case .kubelet:
      kubelets[process.index] = Kubelet(booting: process.index, &context)
      context.cloud.offSince[process.index] = nil
      context.report(.nodePower(node: process.index, isOn: true))
    case .addOn: startAddOn(on: process.index, at: context.now)
    case .user, .applier, .lockClient: preconditionFailure("this client has no faults of its own")
    }
  }

  /// Starts a server, manager or add-on again that has exited, after its supervisor's delay.
  mutating func restartAfterExit(_ process: ProcessID) {
    let supervisor = process.kind == .addOn ? .kubelet : context.settings.supervisor
    let delay = self[process].restarts.next(at: context.now, under: supervisor)
    restart(process, after: delay)
    guard supervisor == .systemd, process.kind == .manager else { return }
    // The API server and both managers of the machine are one process.
    let neighbors = processes { $0 == process.index / 2 }.filter { $0.kind != .addOn }
    for other in neighbors where other != process && other.kind != .kubelet && self[other].isRunning
    {
      restart(other, after: delay)
      run(other)
    }
  }

  private mutating func restart(_ process: ProcessID, after delay: SimDuration) {
    stop(process)
    if process.kind == .server {
      servers[process.index].start(at: context.now + delay)
    } else if process.kind == .addOn {
      startAddOn(on: process.index, at: context.now + delay)
    } else {
      startManager(process, after: delay)
    }
  }

  /// Records that a recovery has changed what etcd holds, and restarts all API servers and managers
  /// as Kubernetes' procedure for a restore requires.
  ///
  /// - Parameters:
  ///   - objects: The objects that differ from the last commit, with nil for those that are gone.
  ///   - revision: The revision of those objects, which must exceed every earlier one.
  ///   - machines: The machines of the new cluster's members. Spare ones are switched on.
  public mutating func restore(
    _ objects: [(id: ObjectID, object: APIObject?)], revision: Revision, machines: [Int],
    at now: SimTime
  ) {
    precondition(revision > etcd.latest.revision, "a recovery must raise the revision")
    context.now = now
    context.report(.restored(objects.map { etcd.commit($0.id, $0.object, at: revision) }))
    let restarted = processes(at: { $0 < servers.count }).filter {
      $0.kind != .kubelet && self[$0].isRunning
    }
    for process in restarted {
      self[process].restarts = RestartBackoff()
      restart(process, after: .zero)
    }
    for process in restarted { run(process) }
    for machine in machines where !context.balancer.backends.contains(machine) {
      context.balancer.backends.append(machine)
      for process in processes(at: { $0 == machine }) {
        inject(.powerLoss, into: process, begins: false, at: now)
      }
    }
  }

  private mutating func startManager(_ process: ProcessID, after delay: SimDuration) {
    let time = context.now + delay
    managers[process.index] = ManagerProcess(
      process, identity: managerStarts, at: time, leadingWith: nil, &context)
    managerStarts += 1
  }

  /// Resets the connections to a server whose process is gone but whose machine is up.
  private mutating func resetConnections(to server: Int) {
    let open: [APIMessage.Connection] =
      kubelets.compactMap(\.client.connection) + managers.compactMap(\.client.connection)
      + users.flatMap(\.connections) + addOns.compactMap(\.client.connection)
      + appliers.compactMap { $0?.client.connection }
    for connection in open + lockClients.compactMap({ $0?.client.connection })
    where connection.server == server {
      context.send(.reset, on: connection)
    }
  }
}
