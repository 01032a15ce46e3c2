import FedsimSimKernel

// Skipping the Lease renewals of healthy nodes. A cluster whose caller never calls
// `updateQuietNodes` simulates all of them.
extension KubernetesCluster {
  /// The object whose key takes the versions of all skipped renewals. It has the size of a Lease,
  /// and no process watches it or compares its revision.
  public static let skippedRenewalsID: ObjectID = KubernetesLayout.serverRecordID

  /// Completes the skipped renewals that are due, and returns their number since the last call.
  /// The index of a count is its nodes' location times the number of servers, plus their server.
  public mutating func takeSkippedRenewals(at now: SimTime) -> [Int] {
    context.now = now
    completeSkippedRenewals(of: kubelets.indices)
    defer { context.quiet.skipped = context.quiet.skipped.map { _ in 0 } }
    return context.quiet.skipped
  }

  /// Decides which nodes are quiet for the next second, and returns the number of renewals that
  /// they will skip in it. It must be called once a second, after `takeSkippedRenewals`.
  ///
  /// - Parameters:
  ///   - limit: The most renewals that etcd can take in one second without a queue.
  ///   - isSteady: Returns whether no fault or queue lies between a location, a server and etcd.
  public mutating func updateQuietNodes(
    limit: Int, isSteady: (_ location: Int, _ server: Int) -> Bool
  ) -> Int {
    let now = context.now
    // The node controller must be able to see the renewals.
    let isWatched = leaderMachine(of: .controllerManager).map {
      isSteady($0, $0) && managers[manager(.controllerManager, on: $0).index].isWatching
    }
    for route in context.quiet.routes.indices where !context.quiet.routes[route].sample.isEmpty {
      let (location, server) = route.quotientAndRemainder(dividingBy: servers.count)
      let isUsable =
        isWatched == true && isServerReady(on: server, at: now) && isSampleOnTime(route)
        && servers[server].levels.allSatisfy(\.waiting.isEmpty) && isSteady(location, server)
      if !isUsable { context.quiet.disprove(route, until: now) }
    }
    // The time for which the next second's renewals would hold seats of each server.
    var (count, seatTimes) = (0, servers.map { _ in SimDuration.zero })
    for node in kubelets.indices {
      if context.quiet.nodes[node].route == nil { makeQuietIfPossible(node) }
      guard let route = context.quiet.nodes[node].route else { continue }
      if !context.quiet.routes[route].isProven {
        resumeRenewals(of: node)
        run(kubelet(of: node))
      } else if context.quiet.nodes[node].dueAt <= now + .seconds(1) {
        count += 1
        seatTimes[route % servers.count] += context.quiet.routes[route].latency
      }
    }
    let seats = servers[0].levels[PriorityLevel.index(for: .heartbeat, of: kubelet(of: 0))].seats
    if count <= limit, seatTimes.allSatisfy({ $0 * 2 <= .seconds(Int64(seats)) }) { return count }
    // Nodes that reconnected together renew in bursts, which come again in the next period.
    resumeAllRenewals(at: now, for: KubernetesSettings.nodeLeaseInterval)
    return 0
  }

  /// Simulates all renewals again: for `pause`, and then until new samples have proven the routes.
  public mutating func resumeAllRenewals(at now: SimTime, for pause: SimDuration = .zero) {
    context.now = now
    for node in kubelets.indices where context.quiet.nodes[node].route != nil {
      resumeRenewals(of: node)
      run(kubelet(of: node))
    }
    for route in context.quiet.routes.indices { context.quiet.disprove(route, until: now + pause) }
  }

  /// Lets `node` send its next renewal itself. One that would be in flight is sent now.
  mutating func resumeRenewals(of node: Int) {
    completeSkippedRenewals(of: node..<node + 1)
    (context.quiet.nodes[node].route, context.quiet.nodes[node].dueAt) = (nil, .distantFuture)
    kubelets[node].isQuiet = false
  }

  private func isSampleOnTime(_ route: Int) -> Bool {
    context.quiet.routes[route].sample.allSatisfy { node in
      kubelets[node].client.connection.map(context.quiet.route) == route
        && kubelets[node].isRenewalOnTime(within: context.quiet.latencyLimit, at: context.now)
    }
  }

  private mutating func makeQuietIfPossible(_ node: Int) {
    guard !isFaulty(kubelet(of: node)), let connection = kubelets[node].client.connection,
      let next = kubelets[node].routineRenewal
    else { return }
    let route = context.quiet.route(of: connection)
    guard context.quiet.routes[route].isProven, !context.quiet.routes[route].sample.contains(node)
    else { return }
    kubelets[node].isQuiet = true
    context.quiet.nodes[node].route = route
    context.quiet.nodes[node].dueAt = next + context.quiet.routes[route].latency
  }

  private mutating func completeSkippedRenewals(of nodes: Range<Int>) {
    var renewals: [SkippedRenewal] = []
    for node in nodes where context.quiet.nodes[node].dueAt <= context.now {
      guard let route = context.quiet.nodes[node].route else {
        preconditionFailure("only a quiet node skips a renewal")
      }
      let time = context.quiet.nodes[node].dueAt
      let next = kubelets[node].skipRenewal(
        completedAt: time, isFake: context.settings.hasFakeKubelets)
      context.quiet.nodes[node].renewedAt = time
      context.quiet.nodes[node].dueAt = next + context.quiet.routes[route].latency
      context.quiet.skipped[route] += 1
      renewals.append(SkippedRenewal(node: node, time: time))
    }
    if !renewals.isEmpty { context.report(.renewalsSkipped(renewals)) }
  }
}
