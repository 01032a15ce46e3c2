import FedsimControlPlane
import FedsimSimEngine
import FedsimSimKernel

/// How busy the servers of all services are. A server is a pod, or in a federation all endpoints of
/// a service at one site.
///
/// The work is a fluid that arrives at the rate of `CallFlows`. Counting the simulated calls
/// instead would measure mostly chance if they are few.
public struct ServerQueues: Sendable {
  private struct Queue: Sendable {
    /// The demand as a share of the capacity.
    var utilization: Double = 0
    /// The work that waits, in seconds. It is between zero and `longestBacklog`.
    var backlog: Double = 0
    /// The time of the last scrape; nil unless the server has been running since then.
    var scrapedAt: SimTime?
    /// The seconds of work that the server has done since that scrape.
    var busy: Double = 0
  }

  /// The work that a server can queue, in seconds.
  private static let longestBacklog: Double = 1

  private var queues: [Queue] = []
  private var updated: SimTime = .zero

  public func utilization(of server: Int) -> Double {
    server < queues.count ? queues[server].utilization : 0
  }

  /// Returns the share of its calls that `server` takes at `utilization`, or at its current one.
  public func admittedShare(of server: Int, at utilization: Double? = nil) -> Double {
    guard server < queues.count, queues[server].backlog >= Self.longestBacklog else { return 1 }
    return 1 / max(1, utilization ?? queues[server].utilization)
  }

  /// Whether some queue is growing, so that its server is about to reject calls.
  public var isFilling: Bool {
    queues.contains { $0.utilization > 1 && $0.backlog < Self.longestBacklog }
  }

  /// Lets all servers work until `now`.
  public mutating func advance(to now: SimTime) {
    precondition(now >= updated, "the queues cannot go back in time")
    let seconds = Double((now - updated).nanoseconds) / 1e9
    updated = now
    for server in queues.indices {
      let work = queues[server].backlog + queues[server].utilization * seconds
      queues[server].busy += min(work, seconds)
      queues[server].backlog = min(max(0, work - seconds), Self.longestBacklog)
    }
  }

  /// Sets the utilization of each server from the time of the last `advance` on.
  public mutating func setUtilizations(_ utilizations: [Double]) {
    precondition(utilizations.count >= queues.count, "a server never loses its number")
    // The servers of the start have been running, and have been scraped, since before the run.
    let new = Queue(scrapedAt: updated == .zero ? .zero : nil)
    queues += Array(repeating: new, count: utilizations.count - queues.count)
    for server in queues.indices { queues[server].utilization = utilizations[server] }
  }

  /// Returns what metrics-server reports of `pods`. It computes a pod's usage from two scrapes, so
  /// it leaves out a pod that was not running at the previous one.
  public mutating func scrape(_ pods: [(pod: PodIndex, isRunning: Bool)], at now: SimTime)
    -> PodUsage
  {
    advance(to: now)
    var total = 0.0
    var count = 0
    for (pod, isRunning) in pods where pod.number < queues.count {
      if isRunning, let since = queues[pod.number].scrapedAt, since < now {
        total += queues[pod.number].busy * 1e9 / Double((now - since).nanoseconds)
        count += 1
      }
      queues[pod.number].scrapedAt = isRunning ? now : nil
      queues[pod.number].busy = 0
    }
    return PodUsage(total: Int64((total * 1e6).rounded()), pods: count)
  }
}
