import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimKeyValue
import FedsimPlans
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

/// Lists what happens to all versions of one object of a federation, for `fedsim explain`.
final class ObjectTimeline {
  private let run: TracedRun
  private let plan: Plan
  private let keys: [KeyID]
  private let limit: Int
  /// The time from the write that the stalest read missed until that read; nil to list all events.
  private let staleness: ClosedRange<SimTime>?
  private var book: VersionBook
  private var entries: [(time: SimTime, cluster: ClusterID, text: String)] = []
  private var omittedCount: Int = 0
  /// The clusters whose lookups omit the followed endpoints. Never iterated.
  private var omitting: Set<ClusterID> = []

  init(_ run: TracedRun, _ key: KeyID, around staleness: ClosedRange<SimTime>?, limit: Int) {
    (self.run, plan, self.staleness, self.limit) = (run, run.engine.plan, staleness, limit)
    keys =
      [key] + (plan.federation?.conflicts == nil ? [] : run.engine.keys.keysOfSameObject(as: key))
    book = VersionBook(run, key)
    run.follow(key)
  }

  /// Records `event`, and returns whether later events are of interest.
  func consume(_ event: RunEvent) -> Bool {
    let now = run.engine.now
    switch event {
    case .system(.object(let event, let cluster)):
      if case .written = event, let staleness, now <= staleness.lowerBound {
        (entries, omittedCount) = ([], 0)
      }
      let version = book.record(event, in: cluster, at: now)
      let name = version?.text ?? "an earlier version"
      if case .copied = event, let defeat = book.defeat(of: version, in: cluster, at: now) {
        add("\(name) arrives and \(defeat.text)", in: cluster)
      } else {
        add(sentence(about: event, of: name, in: cluster), in: cluster)
      }
      return event != .converged || now < staleness?.upperBound ?? .distantFuture
    case .system(.staleRead(let key, let read, let cluster, let region)) where keys.contains(key):
      let origin =
        region == run.engine.region(of: cluster) ? "" : "from \(plan.shortName(ofRegion: region)) "
      add(
        "a client \(origin)gets a stale read: \(read.age.plainText) stale, "
          + "\(counted(read.versionsBehind, "version")) behind", in: cluster)
    default: break
    }
    return true
  }

  private func add(_ text: String?, in cluster: ClusterID) {
    guard let text, entries.last?.text != text || entries.last?.cluster != cluster else { return }
    if entries.count < limit {
      entries.append((run.engine.now, cluster, text))
    } else {
      omittedCount += 1
    }
  }

  var text: String {
    var lines = ["\(plan.name), seed \(run.engine.seed): \(run.title(of: keys[0]))"]
    lines += keys.count > 1 ? ["Every cluster writes this object.", ""] : [""]
    let width = entries.map { plan.shortName(of: $0.cluster).columns }.max() ?? 0
    for (index, entry) in entries.enumerated() {
      let gap = index == 0 ? "" : "+" + (entry.time - entries[index - 1].time).plainText
      lines.append(
        (entry.time.secondsText(decimals: 4) + " s").paddedLeft(to: 13) + gap.paddedLeft(to: 10)
          + "  \(plan.shortName(of: entry.cluster).paddedRight(to: width))  \(entry.text)")
    }
    if entries.isEmpty { lines.append("  no client writes or reads this object") }
    if omittedCount > 0 {
      lines.append("  ... \(omittedCount) more events; raise --limit to see them")
    }
    return lines.map { terminalSafe($0) + "\n" }.joined()
  }

  /// Returns the words for `event`; nil if it says nothing new.
  private func sentence(about event: ObjectEvent, of version: String, in cluster: ClusterID)
    -> String?
  {
    let (name, region) = (plan.shortName(of:), plan.shortName(ofRegion:))
    let isNamed = run.engine.keys.namedObject(of: keys[0]) != nil
    if case .lookup(let omits) = event {
      guard omitting.contains(cluster) != omits else { return nil }
      omitting.formSymmetricDifference([cluster])
    }
    return switch event {
    case .written(let write) where write.isDeletion:
      "the object is deleted" + (isNamed ? "" : " (\(version))")
    case .written(let write):
      "\(version) is written "
        + "(\(write.endpoints.map { counted($0, "endpoint") } ?? "\(write.bytes) bytes"))"
    case .sent(_, let carrier, let peer, _, nil) where carrier != .gossip:
      "\(version) is lost on its way to \(name(peer))"
    case .held(_, let peer): "\(version) waits in TCP on its way to \(name(peer))"
    case .sent, .merged: nil
    case .deferred: "\(version) arrives and is held back, because its timestamp is too far ahead"
    case .copied(let samples, _):
      samples.last.map {
        "\(version) is visible here, \($0.lag.plainText) after "
          + (run.engine.now - $0.lag == $0.acknowledgedAt ? "its write" : "the hub has moved it")
      }
    case .converged: "all target clusters have the latest version"
    case .terminating: "deletion is requested; the object remains until its copies are gone"
    case .bound: "the hub creates a binding for the object"
    case .scheduled: "the hub selects the target clusters"
    case .ordered(let member, _): "the hub writes the Work for \(name(member))"
    case .withdrawn(let member): "the hub deletes the Work for \(name(member))"
    case .reported(let member): "\(name(member)) reports that it applied the Work"
    case .removed(let member): "\(name(member)) reports that it deleted its copy"
    case .drifted: "the local copy is edited manually"
    case .corrected(let time): "the manual edit is reverted after \(time.plainText)"
    case .missed(let member): "the hub marks \(name(member)) NotReady"
    case .givenUp(let member): "the hub evicts \(name(member))"
    case .drained(let member): "an operator drains \(name(member))"
    case .uncordoned(let member): "an operator uncordons \(name(member))"
    case .rearranged: "an operator changes the placement policy"
    case .running(let pods):
      pods == 0 ? "no pod is ready" : pods == 1 ? "1 pod is ready" : "\(pods) pods are ready"
    case .lost: "the cluster goes down with its region"
    case .back: "the cluster is back up"
    case .cut: "the cluster is cut off"
    case .joined: "the cluster is reachable again"
    case .stopped: "the cluster cannot reach the hub and stops its pods"
    case .lookup(true): "lookups here exclude the endpoints of the unresponsive cluster"
    case .lookup: "lookups here include those endpoints again"
    case .published(let place): "the endpoints in \(name(place)) become visible here"
    case .found(let origin): "a lookup from \(region(origin)) returns the pods here"
    case .reached(let origin): "the pods here serve a call from \(region(origin))"
    }
  }
}
