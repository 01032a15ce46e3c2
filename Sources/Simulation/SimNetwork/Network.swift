import SimKernel

/// Where a process stands: its region, and its zone inside it.
public struct Station: Hashable, Sendable {
  /// Dense number of the region.
  public var region: Int
  public var zone: Int
  /// Keys its random draws; independent of what else the run contains.
  public var key: UInt64

  public init(region: Int, zone: Int, key: UInt64) {
    self.region = region
    self.zone = zone
    self.key = key
  }
}

/// A one-way stream of packets between two stations.
@frozen public struct PathID: Hashable, Sendable {
  public var index: Int32
  @inlinable public init(_ index: Int) { self.index = Int32(index) }
}

/// What becomes of a packet.
@frozen public enum SendOutcome: Hashable, Sendable {
  case arrives(at: SimTime)
  /// It never arrives: the path is cut, or it was lost on a path without retransmission, or so
  /// often that the sender gave up.
  case lost
}

/// Every path of a run: regions, the links between them, and the streams of packets over those.
///
/// Delays, losses and cuts are asked per packet, with draws keyed by the two stations, so that
/// removing a third changes no packet between these.
public struct Network: Sendable {
  public let regionCount: Int
  /// Row-major by (from, to); the diagonal describes the paths between a region's zones.
  public private(set) var links: [RegionLink]
  /// One-way delay inside one zone, by region.
  let withinZone: [SimDuration]
  let seed: UInt64
  private(set) var streams: ContiguousArray<Stream> = []
  /// Bytes and packets handed to each link, by (from, to).
  public private(set) var traffic: [Traffic]
  public private(set) var congestion: Congestion

  /// Packets and bytes that were sent over a link, lost ones included.
  public struct Traffic: Hashable, Sendable {
    public var packets: Int64 = 0
    public var bytes: Int64 = 0
    public init() {}
  }

  struct Stream: Sendable {
    var source: Station
    var target: Station
    var link: Int
    var isWithinZone: Bool
    /// The path whose delays it draws: itself, or the one that it was opened beside.
    var drawing: Int
    var latency: Draws
    var loss: Draws
    /// No packet may arrive before this one did, on a reliable path.
    var lastArrival = SimTime.zero
    /// Faults that cut it now.
    var cuts = 0
    /// When the first of them began, and from when on packets pass again.
    var cutSince = SimTime.zero
    var passesFrom = SimTime.zero
    /// How it comes back; nil where each packet stands for a connection of its own.
    var redial: Redial?
    /// Packets lost beyond those of its link, in parts per million.
    var extraLoss: Int64 = 0
    var recovery = LossRecovery()
    var window = TCPWindow()
    /// Used where it is kept open for good.
    var buffer = SendBuffer()
  }

  /// A network of `withinZone.count` regions. `links` is row-major by (from, to).
  public init(links: [RegionLink], withinZone: [SimDuration], seed: UInt64) {
    precondition(links.count == withinZone.count * withinZone.count, "links must be square")
    regionCount = withinZone.count
    self.links = links
    self.withinZone = withinZone
    self.seed = seed
    traffic = Array(repeating: Traffic(), count: links.count)
    congestion = Congestion(linkCount: links.count)
  }

  /// Opens the path from `source` to `target`. Both directions are opened apart. A connection that
  /// is kept open for good has to be dialled again after a long cut, `attempt` at a time. Where
  /// those who send repeat what is late, it `isAlwaysOpen`: its window need not grow first.
  public mutating func open(
    from source: Station, to target: Station, redialling attempt: SimDuration? = nil,
    isAlwaysOpen: Bool = false
  ) -> PathID {
    streams.append(
      Stream(
        source: source, target: target, link: source.region * regionCount + target.region,
        isWithinZone: source.region == target.region && source.zone == target.zone,
        drawing: streams.count,
        latency: Draws(seed: seed, .networkLatency, source.key, target.key),
        loss: Draws(seed: seed, .networkLoss, source.key, target.key),
        redial: attempt.map { Redial(attempt: $0) }, window: TCPWindow(isAlwaysOpen: isAlwaysOpen))
    )
    return PathID(streams.count - 1)
  }

  /// Opens another connection between the two ends of a path. What it carries is kept in order,
  /// repaired and held back by itself; delays come from the same draws.
  public mutating func open(beside id: PathID) -> PathID {
    var stream = streams[Int(id.index)]
    stream.loss = Draws(seed: seed, .networkLoss, stream.source.key, ~stream.target.key)
    streams.append(stream)
    return PathID(streams.count - 1)
  }

  /// Returns the index in `links` of the link that `id` uses; nil if it stays within a region.
  public func interRegionLink(of id: PathID) -> Int? {
    let i = Int(id.index)
    return streams[i].source.region == streams[i].target.region ? nil : streams[i].link
  }

  /// Hands a packet of `bytes` to the stream at `now`; it may stand for the same on so many
  /// connections at once.
  public mutating func send(
    on id: PathID, bytes: Int, connections: Int = 1, at now: SimTime
  ) -> SendOutcome {
    let i = Int(id.index)
    let link = streams[i].link
    traffic[link].packets += 1
    traffic[link].bytes += Int64(bytes)
    if streams[i].cuts > 0 || streams[i].passesFrom > now { return .lost }
    if !streams[i].buffer.isEmpty, !streams[i].buffer.hasRoom(at: now) { return .lost }
    var departure = now
    if let window = links[link].window {
      departure =
        now
        + streams[i].window.wait(
          bytes: bytes / connections, window: window, loss: loss(of: i),
          roundTrip: roundTrip(of: i), at: now)
      congestion.record(departure - now, by: loss(of: i) > 0 ? .loss : .window, on: link, at: now)
    }
    if let rate = links[link].bytesPerSecond {
      let length = SimDuration(bytes: bytes, perSecond: rate)
      congestion.record(
        max(.zero, links[link].busyUntil - departure) + length, by: .bandwidth, on: link, at: now)
      departure = max(departure, links[link].busyUntil) + length
      links[link].busyUntil = departure
    }
    if departure > now, streams[i].redial != nil { streams[i].buffer.append(leavingAt: departure) }
    var arrival = departure + delay(of: i)
    if links[link].lossPartsPerMillion + streams[i].extraLoss > 0 {
      guard let wait = delayByLosses(of: i, bytes: bytes, at: now) else { return .lost }
      congestion.record(wait, by: .loss, on: link, at: now)
      arrival = arrival + wait
    }
    if links[link].isReliable {
      arrival = max(arrival, streams[i].lastArrival)
      streams[i].lastArrival = arrival
    }
    return .arrives(at: arrival)
  }

  /// What losses add to the delay of a packet; nil if it never arrives.
  private mutating func delayByLosses(
    of i: Int, bytes: Int, at now: SimTime
  ) -> SimDuration? {
    var link = links[streams[i].link]
    link.lossPartsPerMillion = loss(of: i)
    guard link.isReliable else {
      let isLost = streams[i].loss.chance(partsPerMillion: link.lossPartsPerMillion)
      return isLost ? nil : .zero
    }
    var draws = streams[i].loss
    let delay = streams[i].recovery.delay(
      bytes: bytes, over: link, roundTrip: roundTrip(of: i), at: now, &draws)
    streams[i].loss = draws
    return delay
  }

  /// Packets lost, in parts per million.
  @inline(__always) private func loss(of i: Int) -> Int64 {
    min(1_000_000, links[streams[i].link].lossPartsPerMillion + streams[i].extraLoss)
  }

  /// The usual time from one end of stream `i` to the other and back.
  private func roundTrip(of i: Int) -> SimDuration {
    let link = streams[i].link
    if streams[i].isWithinZone { return withinZone[streams[i].source.region] * 2 }
    return links[link].oneWay + links[link % regionCount * regionCount + link / regionCount].oneWay
  }

  /// Hands a large transfer to the path at `now`: it takes the time of its bytes at the link's
  /// bandwidth, behind earlier transfers, or at a window in each round trip if that is longer, and
  /// the delay of one packet. It has a connection of its own: packets of the stream pass beside it.
  ///
  /// Deviation: real connections share a link, so that packets beside a transfer wait a little.
  public mutating func sendBulk(on id: PathID, bytes: Int, at now: SimTime) -> SendOutcome {
    let i = Int(id.index)
    let link = streams[i].link
    traffic[link].packets += 1
    traffic[link].bytes += Int64(bytes)
    if streams[i].cuts > 0 || loss(of: i) == 1_000_000 { return .lost }
    var departure = now
    if let rate = links[link].bytesPerSecond {
      let length = SimDuration(bytes: bytes, perSecond: rate)
      departure = max(now, links[link].bulkBusyUntil) + length
      links[link].bulkBusyUntil = departure
      congestion.record(departure - now, by: .bandwidth, on: link, at: now)
    }
    if let window = links[link].window {
      let trip = roundTrip(of: i)
      let kept = TCPWindow.kept(of: window, loss: loss(of: i), roundTrip: trip)
      let length = TCPWindow.time(of: bytes, window: kept, roundTrip: trip) - trip
      congestion.record(length, by: loss(of: i) > 0 ? .loss : .window, on: link, at: now)
      departure = max(departure, now + max(.zero, length))
    }
    return .arrives(at: departure + delay(of: i))
  }

  /// The delay of the next packet of stream `i`, queueing and loss apart.
  private mutating func delay(of i: Int) -> SimDuration {
    let link = streams[i].link
    let median =
      streams[i].isWithinZone ? withinZone[streams[i].source.region] : links[link].oneWay
    let multiplier: Int64
    if let constant = links[link].jitter.constant {
      multiplier = constant
    } else {
      let bits = streams[streams[i].drawing].latency.next()
      multiplier = links[link].jitter.value(at: bits)
    }
    if multiplier == 1_000_000 { return median }
    let (high, low) = median.nanoseconds.multipliedFullWidth(by: multiplier)
    return SimDuration(nanoseconds: Int64(1_000_000).dividingFullWidth((high, low)).quotient)
  }

  /// Median one-way delay of a stream now, without queueing or loss.
  public func medianDelay(of id: PathID) -> SimDuration {
    let stream = streams[Int(id.index)]
    return stream.isWithinZone ? withinZone[stream.source.region] : links[stream.link].oneWay
  }

  /// The time for which the stream has been cut at `now`; nil if it is not.
  public func silence(of id: PathID, at now: SimTime) -> SimDuration? {
    isCut(id) ? now - streams[Int(id.index)].cutSince : nil
  }

  /// Whether a fault cuts the stream now.
  public func isCut(_ id: PathID) -> Bool { streams[Int(id.index)].cuts > 0 }

  /// Cuts, or heals one cut of, every stream for which `affects` holds.
  public mutating func setCut(
    _ isCut: Bool, at now: SimTime = .zero,
    where affects: (_ source: Station, _ target: Station) -> Bool
  ) {
    for i in streams.indices where affects(streams[i].source, streams[i].target) {
      streams[i].cuts += isCut ? 1 : -1
      if isCut, streams[i].cuts == 1 { streams[i].cutSince = now }
      guard !isCut, streams[i].cuts == 0, let redial = streams[i].redial else { continue }
      let phase = SimDuration(nanoseconds: Int64(streams[i].loss.below(1_000_000_000)))
      streams[i].passesFrom =
        now
        + redial.delay(
          afterCut: now - streams[i].cutSince, roundTrip: roundTrip(of: i), phase: phase)
    }
  }

  /// Has every stream for which `affects` holds lose so many more packets, in parts per million.
  public mutating func addLoss(
    _ partsPerMillion: Int64, where affects: (_ source: Station, _ target: Station) -> Bool
  ) {
    for i in streams.indices where affects(streams[i].source, streams[i].target) {
      streams[i].extraLoss += partsPerMillion
    }
  }

  /// Changes a link; packets under way keep their arrival.
  public mutating func modifyLink(from: Int, to: Int, _ change: (inout RegionLink) -> Void) {
    change(&links[from * regionCount + to])
  }
}
