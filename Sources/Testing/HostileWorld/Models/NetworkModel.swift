import FedsimSimKernel

/// All directed links of a run.
@usableFromInline struct NetworkModel: Sendable {
  private var links: ContiguousArray<LinkState> = []
  private let plan: NetworkPlan
  private let shape: QuantileTable
  private let count: Int
  private let regions: [Int]
  /// Sets of regions that are cut off from the others, for clients.
  private var cutRegions: [[Int]] = []
  /// The number of other members that make a quorum with a sender.
  private let quorumPeers: Int
  private var partialBroadcasts: Flicker?
  /// The nodes to which the present step sends; empty unless broadcasts are partial.
  private var receivers = NodeSet()

  init(_ trial: Trial) {
    plan = trial.network
    count = trial.nodes
    quorumPeers = trial.members / 2
    shape = trial.network.shape.table
    regions = (0..<trial.nodes).map { trial.network.region(of: NodeID($0)) }
    links.reserveCapacity(count * count)
    for from in 0..<count {
      for to in 0..<count {
        links.append(
          LinkState(
            Link(from: NodeID(from), to: NodeID(to)), conditions(from, to), seed: trial.seed))
      }
    }
  }

  private func conditions(_ from: Int, _ to: Int) -> LinkConditions {
    LinkConditions(
      base: plan.oneWay[regions[from]][regions[to]].nanoseconds, jitter: plan.jitter.nanoseconds,
      isOrdered: plan.isOrdered)
  }

  /// Sends the next message of a link.
  @usableFromInline mutating func send(
    from: NodeID, to: NodeID, bytes: @autoclosure () -> Int, kind: @autoclosure () -> String,
    at now: SimTime
  ) -> LinkState.Passage {
    let misses = !receivers.isEmpty && missesBroadcast(from: from, to: to, kind: kind(), at: now)
    return links[from.index * count + to.index].send(
      bytes: bytes(), kind: kind(), at: now, plan: shape, missesBroadcast: misses)
  }

  /// Returns whether `to` is beyond a bare quorum of the receivers that `from` can reach.
  private func missesBroadcast(
    from: NodeID, to: NodeID, kind: @autoclosure () -> String, at now: SimTime
  ) -> Bool {
    guard let flicker = partialBroadcasts, receivers.count > quorumPeers else { return false }
    let open = (0..<count).map { NodeID($0) }.filter {
      $0 != from && receivers.contains($0) && obstacle(from: from, to: $0) == 0
    }
    return open.count > quorumPeers
      && !flicker.reaches(to, among: open, count: quorumPeers, kind: kind(), at: now)
  }

  /// Notes the nodes to which one step sends. Call it before the first of its messages.
  @usableFromInline mutating func prepare<Payload>(
    for effects: ContiguousArray<NodeEffect<Payload>>
  ) {
    receivers = NodeSet()
    for case .send(_, let to) in effects { receivers.insert(to) }
  }

  /// Whether each step must call `prepare`.
  @usableFromInline var hasPartialBroadcasts: Bool { partialBroadcasts != nil }

  /// Whether a message that is about to arrive is stopped: 0 no, 1 lost, 2 held back.
  @usableFromInline func obstacle(from: NodeID, to: NodeID) -> Int {
    guard from != to else { return 0 }
    let link = from.index * count + to.index
    return links[link].conditions.isCut ? 1 : links[link].conditions.isClogged ? 2 : 0
  }

  /// Messages that a link has carried or lost.
  func count(from: NodeID, to: NodeID) -> UInt64 { links[from.index * count + to.index].count }

  /// Returns the time that a call between a client and a node takes one way; nil if a region's cut
  /// is between.
  @usableFromInline func clientLatency(region: Int, node: NodeID) -> SimDuration? {
    let other = regions[node.index]
    for set in cutRegions where set.contains(region) != set.contains(other) { return nil }
    return plan.oneWay[region][other] + .microseconds(100)
  }

  /// Takes the conditions of all links from the plan and the faults in force.
  mutating func refresh(_ active: [ActiveFault]) {
    cutRegions.removeAll()
    partialBroadcasts = active.lazy.compactMap { Flicker($0.fault) }.first {
      $0.scope == .broadcasts
    }
    receivers = NodeSet()
    for from in 0..<count {
      for to in 0..<count where from != to {
        var conditions = self.conditions(from, to)
        for fault in active where fault.hits(from, to) { fault.fault.worsen(&conditions) }
        links[from * count + to].conditions = conditions
      }
    }
    for entry in active where entry.fault.kind == .cut && entry.hitsClients && !entry.fault.flickers
    {
      if case .regions(let regions) = entry.fault.target { cutRegions.append(regions) }
    }
  }
}

extension Fault {
  /// Adds what it does to a link.
  func worsen(_ link: inout LinkConditions) {
    switch kind {
    case .delay:
      link.base = NodeClock.scaled(link.base, number(.scalePPM), 1_000_000, up: false)
      link.base += number(.addNs)
      if number(.meanNs) > 0 {
        link.extra += number(.meanNs)
        link.extraShape = LatencyShape(rawValue: number(.shape)) ?? .exponential
      }
      if number(.ordered) != 0 { link.isOrdered = true }
    case .loss:
      link.lossPPM = min(1_000_000, link.lossPPM + number(.ratePPM))
      link.lossBurst = max(link.lossBurst, number(.burst))
    case .duplicate:
      link.duplicatePPM = min(1_000_000, link.duplicatePPM + number(.ratePPM))
      link.duplicateDelay = max(link.duplicateDelay, number(.meanNs))
      link.duplicateGap = max(link.duplicateGap, number(.staggerNs))
    case .corrupt:
      link.corruptPPM = min(1_000_000, link.corruptPPM + number(.ratePPM))
      if number(.unnoticed) != 0 { link.isTrusting = true }
    case .bandwidth:
      let rate = number(.bytesPerSecond)
      link.bytesPerSecond = link.bytesPerSecond == 0 ? rate : min(rate, link.bytesPerSecond)
      link.queueBytes = number(.queueBytes)
    case .cut where flickers, .clog where flickers:
      if let flicker = Flicker(self) { link.flickers.append(flicker) }
    case .cut: link.isCut = true
    case .clog, .swizzle: link.isClogged = true
    case .filter: link.filtered += words
    default: break
    }
  }
}
