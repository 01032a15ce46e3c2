import FedsimPlans
import FedsimSimClients
import FedsimSimEngine
import FedsimSimKernel

/// Where the kept connections of one load to one service send their calls.
///
/// The connections that were opened under the same routes form a cohort, whose calls are spread
/// over the pods as new connections were at that time. A pod that starts later gets none of them.
/// Which of those pods a single connection has drawn does not count, so that the demand does not
/// depend on the number of connections.
struct ConnectionCohorts: Sendable {
  private struct Member: Equatable, Sendable {
    let pod: PodIndex
    let share: Double
  }

  private struct Cohort: Sendable {
    /// The time from which new connections joined it.
    let since: SimTime
    let members: [Member]
    /// The members that the users have lost at some time since. A member that returns has only the
    /// connections that waited for it. Never iterated.
    var interrupted: Set<PodIndex> = []
  }

  /// The cohorts that have connections, oldest first, and the one that new connections join.
  private var cohorts: [Cohort] = []

  /// Adds the flow of all calls from `load` to `service` to `builder`, and returns its number.
  mutating func flow(
    of load: LoadIndex, to service: Int, _ clients: borrowing CallRouting,
    _ builder: inout PodFlows,
    _ context: inout ClientContext
  ) -> Int {
    func isReached(_ pod: PodIndex, _ context: ClientContext) -> Bool {
      let paths = clients.states.network.paths(of: load, to: context.endpoints.place(ofPod: pod))
      return context.endpoints.answers(pod, at: context.now) && !context.engine.isCut(paths)
    }
    let new = builder.newConnections(of: load, to: service, &context)
    let members = builder.flows.firstTargets(of: new).map { Member(pod: PodIndex($0), share: $1) }
    if cohorts.last?.members != members || cohorts.last?.interrupted.isEmpty == false {
      cohorts.append(Cohort(since: context.now, members: members))
    }
    for index in cohorts.indices {
      let lost = cohorts[index].members.map(\.pod).filter { !isReached($0, context) }
      cohorts[index].interrupted.formUnion(lost)
    }
    // For each cohort, its open connections to uninterrupted and to interrupted members.
    var counts = cohorts.map { _ in [0, 0] }
    var isUsed = cohorts.map { _ in false }
    let total = context.loads[load].plan.connectionCount
    var closed = total
    for connection in clients.connections.all(of: load, to: service, at: context.now) {
      guard let route = connection.route else { continue }
      let index = cohorts.lastIndex { $0.since <= connection.openedAt } ?? 0
      isUsed[index] = true
      let state = clients.balancers.state(
        of: route, from: load, to: service, clients.states, context)
      if state == .open, connection.stall == nil {
        counts[index][cohorts[index].interrupted.contains(route.pod) ? 1 : 0] += 1
      }
      if state != .reset || connection.stall != nil { closed -= 1 }
    }
    var targets: [CallFlows.Target] = []
    for (cohort, counts) in zip(cohorts, counts) {
      for (isInterrupted, count) in zip([false, true], counts) where count > 0 {
        let reached = cohort.members.filter {
          cohort.interrupted.contains($0.pod) == isInterrupted && isReached($0.pod, context)
        }
        if reached.isEmpty { closed += count }
        let scale = Double(count) / Double(total) / reached.reduce(0) { $0 + $1.share }
        targets += reached.map {
          builder.target($0.pod, of: service, share: $0.share * scale, &context)
        }
      }
    }
    cohorts = cohorts.indices.filter { isUsed[$0] || $0 == cohorts.count - 1 }.map { cohorts[$0] }
    let share = Double(closed) / Double(total)
    return builder.flows.add(targets: targets, branches: new.map { ($0.flow, $0.share * share) })
  }
}
