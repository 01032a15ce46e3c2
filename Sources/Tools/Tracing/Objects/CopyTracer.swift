import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel

/// Follows one version of an object from its own cluster to every cluster that is to have it.
final class CopyTracer {
  struct Transfer {
    let sender: ClusterID
    let carrier: ObjectEvent.Carrier
    let version: Int
    let sent: SimTime
    let arrival: SimTime
  }

  /// The way of the version to one cluster.
  struct Route {
    /// Whether the cluster is to have the version.
    var isExpected: Bool = false
    /// The time at which the hub wrote or deleted the cluster's Work.
    var orderedAt: SimTime?
    var lost: Transfer?
    /// The first message that arrives with the version, and the latest that repeats it.
    var transfers: [Transfer] = []
    var copy: (version: Int, proposed: SimTime, committed: SimTime)?
    /// The name of a newer version that the cluster has committed in its place; nil if none.
    var successor: String?
    /// Why the cluster does not show the version that it has got; nil if it does.
    var defeat: VersionBook.Defeat?
    /// Whether the cluster's conflict rule has held the version back after its commit.
    var wasDeferred: Bool = false
    var waits: SampledWaits<LagCause> = SampledWaits()
    /// The latest of each kind of event of the cluster's watch on the way.
    var watchEvents: [(text: String, time: SimTime)] = []

    /// The message from which the copy was made; nil if it followed from an absence in a list.
    var delivery: Transfer? {
      copy.flatMap { copy in transfers.last { $0.arrival <= copy.proposed } }
    }
  }

  let run: TracedRun
  let key: KeyID
  let source: ClusterID
  /// The time from which the version's lag counts; nil until the version has been chosen.
  var dueAt: SimTime?
  /// The write; nil if a hub has moved an older version to another cluster.
  private(set) var write: ObjectEvent.Write?
  private(set) var version: Int = 0
  /// Its name in a sentence.
  private(set) var versionText: String = "version 0"
  private(set) var scheduledAt: SimTime?
  private(set) var routes: [Route]
  private(set) var hasConverged: Bool = false
  private var book: VersionBook
  private var sampledAt: SimTime = .zero

  init(_ run: TracedRun, _ key: KeyID, from source: ClusterID, dueAt: SimTime?) {
    (self.run, self.key, self.source, self.dueAt) = (run, key, source, dueAt)
    routes = run.engine.plan.groups.map { _ in Route() }
    book = VersionBook(run, key)
    run.follow(key)
  }

  func consume(_ event: RunEvent) {
    guard case .system(let event) = event else { return }
    let now = run.engine.now
    if case .object(let event, let cluster) = event { return record(event, in: cluster, at: now) }
    guard let dueAt, dueAt <= now, !hasConverged else { return }
    switch event {
    case .replicated(let sample, dueAt) where sample.key == key:
      routes[Int(sample.replica.index)].isExpected = true
    case .sampled:
      for index in routes.indices where routes[index].copy == nil && index != source.number {
        let cause = run.lagCause(of: key, due: dueAt, in: ClusterID(index))
        routes[index].waits.add(now - max(sampledAt, dueAt), to: cause, at: now)
      }
      sampledAt = now
    case .watch(let observation, let origin, let cluster) where routes[cluster.number].copy == nil:
      guard
        origin == source
          || run.engine.plan.federation?.strategy.topology == .broker && origin == center,
        let text = Self.text(of: observation)
      else { return }
      routes[cluster.number].watchEvents.removeAll { $0.text == text }
      routes[cluster.number].watchEvents.append((text, now))
    default: break
    }
  }

  /// The hub or the broker; nil if the federation has none.
  var center: ClusterID? {
    run.engine.plan.federation.flatMap { $0.strategy.hasCenter ? ClusterID($0.center) : nil }
  }

  private func record(_ event: ObjectEvent, in cluster: ClusterID, at now: SimTime) {
    let own = book.record(event, in: cluster, at: now)
    if case .written(let new) = event, cluster == source, write == nil, now <= dueAt ?? now {
      (version, write) = (book.count, now == dueAt ? new : nil)
      versionText = own?.text ?? "version \(version)"
    }
    guard let dueAt, dueAt <= now, !hasConverged else { return }
    let number = own?.number ?? 0
    let isWanted = number >= version && own?.writer ?? source == source
    switch event {
    case .scheduled: scheduledAt = scheduledAt ?? now
    case .ordered(let member, _) where isWanted, .withdrawn(let member) where isWanted:
      routes[member.number].orderedAt = routes[member.number].orderedAt ?? now
    case .sent(_, let carrier, let peer, let departure, let arrival)
    where isWanted && routes[peer.number].copy == nil:
      let new = Transfer(
        sender: cluster, carrier: carrier, version: number, sent: departure,
        arrival: arrival ?? now)
      let first = routes[peer.number].transfers.first
      if arrival == nil {
        routes[peer.number].lost = routes[peer.number].lost ?? new
      } else if new.arrival < first?.arrival ?? .distantFuture {
        routes[peer.number].transfers = [new]
      } else if let first, first.version == number, carrier != .gossip {
        routes[peer.number].transfers = [first, new]
      }
    case .copied(let samples, let proposed) where routes[cluster.number].copy == nil:
      guard samples.contains(where: { $0.key == key && now - $0.lag == dueAt }) else { return }
      routes[cluster.number].copy = (number, proposed, now)
      routes[cluster.number].isExpected = true
      routes[cluster.number].defeat = book.defeat(of: own, in: cluster, at: now)
      // Versions with the same label count as the same.
      if number > version, own?.text != versionText, routes[cluster.number].defeat == nil {
        routes[cluster.number].successor = own?.text
      }
    case .deferred where number == version && routes[cluster.number].copy == nil:
      routes[cluster.number].wasDeferred = true
      routes[cluster.number].watchEvents.append(("stored, but held back", now))
    case .converged: hasConverged = now > dueAt
    default: break
    }
  }

  private static func text(of observation: MirrorObservation) -> String? {
    switch observation {
    case .streamDead: "its watch times out"
    case .watching: "its watch resumes"
    case .listing: "begins a full list"
    case .exited: "its mirror exits"
    default: nil
    }
  }
}
