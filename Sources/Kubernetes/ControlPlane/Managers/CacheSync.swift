import FedsimControllers
import FedsimSimKernel

/// The first lists of a new scheduler's informers. The scheduler takes part in the election only
/// once all of them have succeeded (cmd/kube-scheduler/app/server.go, Run). Each informer backs off
/// by itself, so after an outage of the API the scheduler waits for the slowest.
struct CacheSync: Sendable {
  private struct PendingList: Sendable {
    var backoff: DoublingBackoff = DoublingBackoff(Informer.backoff)
    /// The time of the next attempt; the distant future while one is in flight, and after success.
    var nextAttempt: SimTime
  }

  /// The resources that the default plugins watch: pods, nodes, namespaces, Services, three kinds
  /// of workload, disruption budgets, and seven kinds of storage object.
  private static let informerCount: Int = 15

  private var lists: [PendingList]
  private var remaining: Int = CacheSync.informerCount
  private var draws: Draws

  init(at start: SimTime, draws: Draws) {
    lists = Array(repeating: PendingList(nextAttempt: start), count: Self.informerCount)
    self.draws = draws
  }

  var isDone: Bool { remaining == 0 }
  var nextDeadline: SimTime { lists.reduce(.distantFuture) { min($0, $1.nextAttempt) } }

  /// Sends the lists that are due. The watch cache answers them, and their size is not simulated.
  mutating func advance(_ client: inout APIClient, _ context: inout ClusterContext) {
    for index in lists.indices where lists[index].nextAttempt <= context.now {
      lists[index].nextAttempt = .distantFuture
      client.send(
        APIRequest(.cachedRead, KubernetesLayout.serverRecordID, by: .informer, key: index),
        &context)
    }
  }

  mutating func complete(_ request: APIRequest, _ response: APIResponse, at now: SimTime) {
    precondition(lists[request.key].nextAttempt == .distantFuture, "no list was in flight")
    if response.status.isAnswer {
      remaining -= 1
    } else {
      lists[request.key].nextAttempt = now + lists[request.key].backoff.next(jitter: &draws)
    }
  }
}
