import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel

/// Control planes on stores that commit after a fixed time, one way of 50 ms apart.
final class PlaneWorld {
  private enum Event {
    case deliver(AgentMessage, from: Int)
    case commit(CommitToken?, [Mutation])
    case wake(AgentComponent)
    case reset(server: Int)
  }

  static let commitTime = SimDuration.milliseconds(5)
  static let oneWay = SimDuration.milliseconds(50)

  let setup: FederationSetup
  let catalogue: ObjectCatalogue
  private(set) var stores: [Store]
  private(set) var planes: [FederationAgent]
  /// Clusters that hear and say nothing.
  var isCut: [Bool]
  /// Whether wakes come to nothing, as for processes that are down.
  var losesWakes = false
  /// The time by which every timer fires late.
  var wakeDelay: SimDuration = .zero
  private(set) var driftWakes = 0
  private(set) var commits: [Int]
  private(set) var sent: [TrafficCause: Int] = [:]
  /// Members whose objects were placed elsewhere, and when.
  private(set) var evicted: [(member: ClusterID, at: SimTime)] = []
  /// Clusters that stopped what they run for their hub, or ran it again.
  private(set) var stops: [(cluster: Int, isDown: Bool, at: SimTime)] = []
  private var agenda: Agenda<Event>

  init(_ setup: FederationSetup, objects: Int, seed: UInt64 = 1) {
    self.setup = setup
    let n = setup.clusterCount
    var catalogue = ObjectCatalogue(clusterCount: n)
    for number in 0..<objects {
      _ = catalogue.intern(
        ObjectKey(
          kind: .configMap, namespace: "default", name: "o\(number)",
          origin: setup.authority ?? ClusterID(number % n)))
    }
    self.catalogue = catalogue
    stores = Array(repeating: Store(), count: n)
    planes = (0..<n).map { FederationAgent(ClusterID($0), setup, seed: seed) }
    isCut = Array(repeating: false, count: n)
    commits = Array(repeating: 0, count: n)
    agenda = Agenda(actorCount: n)
    for cluster in 0..<n { meet(cluster, .started(epoch: 1, isSettled: true)) }
  }

  /// That of the event under way, or the end of the last run.
  private(set) var now = SimTime.zero
  func object(_ number: Int) -> KeyID { KeyID(UInt32(setup.clusterCount + number)) }
  func value(of number: Int, in cluster: Int) -> UInt64? {
    stores[cluster].record(of: object(number))?.value.identity
  }

  /// A client's write, which the store commits like any other.
  func write(_ number: Int, _ value: UInt64?, in cluster: Int) {
    let mutation: Mutation =
      value.map { .put(object(number), Value(identity: $0, sizeInBytes: 100)) }
      ?? setup.deletion(of: object(number), in: stores[cluster], catalogue, at: now)
    schedule(.commit(nil, [mutation]), after: Self.commitTime, cluster)
  }

  /// An operator writes in the store of `cluster`.
  func order(_ mutation: Mutation, in cluster: Int) {
    schedule(.commit(nil, [mutation]), after: Self.commitTime, cluster)
  }

  /// Somebody changes at once what a cluster has, whosever it is. Its control plane does not hear
  /// of it where it is not `isSeen`.
  func edit(_ number: Int, _ value: UInt64?, in cluster: Int, isSeen: Bool = true) {
    let mutation: Mutation =
      value.map { .put(object(number), Value(identity: $0, sizeInBytes: 100)) }
      ?? .delete(object(number))
    _ = stores[cluster].apply([mutation])
    if isSeen { meet(cluster, .storeAdvanced) }
  }

  /// Removes the whole history of the store of `cluster`.
  func compact(_ cluster: Int) { _ = stores[cluster].compact(upTo: stores[cluster].revision) }

  func restart(_ cluster: Int, epoch: UInt32) {
    meet(cluster, .started(epoch: epoch, isSettled: false))
  }

  /// Passes `input` to the agent of `cluster`, as its host would.
  func send(_ input: FederationAgent.Input, to cluster: Int) { meet(cluster, input) }

  func run(for duration: SimDuration) {
    let end = now + duration
    defer { now = end }
    while let event = agenda.next(by: end) {
      now = agenda.now
      let cluster = Int(agenda.currentActor.index)
      switch event {
      case .deliver(let message, let peer):
        if isCut[cluster] {
          lose(message, from: peer, to: cluster)
        } else {
          meet(cluster, .message(message, from: ClusterID(peer)))
        }
      case .reset(let server): meet(cluster, .watchConnectionFailed(ClusterID(server)))
      case .wake(let part):
        if part == .drift { driftWakes += 1 }
        if !losesWakes { meet(cluster, .wake(part)) }
      case .commit(let token, let mutations):
        let result = stores[cluster].apply(mutations)
        commits[cluster] += 1
        meet(cluster, .storeAdvanced)
        guard let token else { continue }
        meet(cluster, result.succeeded ? .committed(token, at: result.revision) : .rejected(token))
      }
    }
  }

  /// Drops a message. A watch cannot go on without it, so its connection fails.
  private func lose(_ message: AgentMessage, from sender: Int, to receiver: Int) {
    guard case .stream(let message) = message else { return }
    let (client, server) = message.isForServer ? (sender, receiver) : (receiver, sender)
    schedule(.reset(server: server), after: .zero, client)
  }

  private func meet(_ cluster: Int, _ input: FederationAgent.Input) {
    var effects: [AgentEffect] = []
    planes[cluster].step(
      input, store: stores[cluster], catalogue: catalogue, now: now, into: &effects)
    for effect in effects {
      switch effect {
      case .send(let message, let peer, let cause):
        sent[cause, default: 0] += 1
        if isCut[cluster] {
          lose(message, from: cluster, to: Int(peer.index))
        } else {
          schedule(.deliver(message, from: cluster), after: Self.oneWay, Int(peer.index))
        }
      case .commit(let token, let mutations, let work):
        schedule(.commit(token, mutations), after: work + Self.commitTime, cluster)
      case .wake(let part, let time):
        schedule(.wake(part), after: max(.zero, time - now) + wakeDelay, cluster)
      case .evicted(let member): evicted.append((member, now))
      case .stopped(let isDown): stops.append((cluster, isDown, now))
      case .disconnect, .observe, .judged, .refused, .ignoredWrite, .held: break
      }
    }
  }

  private func schedule(_ event: Event, after delay: SimDuration, _ cluster: Int) {
    agenda.schedule(event, at: now + delay, .message, actor: ActorID(cluster))
  }
}
