import FedsimSimKernel

/// The network location of a process: its region and availability zone.
public struct Station: Equatable, Sendable {
  /// The index of the region, from 0.
  public var region: Int
  public var zone: Int
  /// A stable ID that seeds the random delays and losses of this location's paths.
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

/// The result of sending a packet.
@frozen public enum SendOutcome: Hashable, Sendable {
  case arrives(at: SimTime)
  /// The packet never arrives: the path is cut, or the packet was lost and not retransmitted
  /// successfully.
  case lost
}

/// The simulated network: regions, the links between them, and the paths over those links.
///
/// A connection sends its packets one by one (`Network+Packets`). Other traffic calls `send`, which
/// estimates at once what TCP would do.
///
/// Delay and loss are sampled per packet, from random streams keyed by the path's two ends, so
/// removing another host does not change them.
public struct Network: Sendable {
  public let regionCount: Int
  /// Row-major by (from, to); the diagonal describes the paths between a region's zones.
  public internal(set) var links: [RegionLink]
  /// One-way delay inside one zone, by region.
  let withinZone: [SimDuration]
  let seed: UInt64
  var streams: ContiguousArray<Stream> = []
  /// The number of changes that faults have made to paths and links.
  private(set) var revision: Int = 0
  /// The keys of the stations whose hosts have been destroyed. Never iterated.
  private var goneHosts: Set<UInt64> = []
  /// Bytes and packets handed to each link, by (from, to).
  public private(set) var traffic: [Traffic]
  public internal(set) var congestion: Congestion

  /// Packets and bytes that were sent over a link, lost ones included.
  public struct Traffic: Equatable, Sendable {
    public var packets: Int64 = 0
    public var bytes: Int64 = 0
    public init() {}
  }

  struct Stream: Sendable {
    var source: Station
    var target: Station
    var link: Int
    var isWithinZone: Bool
    /// The index of the path whose random stream supplies this one's delays: its own, or that of
    /// the path passed to `open(beside:)`.
    var drawing: Int
    var latency: Draws
    var loss: Draws
    /// The arrival time of the last packet. On a reliable path, later packets cannot overtake it.
    var lastArrival = SimTime.zero
    /// The time until which the latest large transfer needs its window.
    var bulkEnd: SimTime = .zero
    /// The number of faults that currently cut the path.
    var cuts = 0
    /// The start of the current cut.
    var cutSince = SimTime.zero
    var isHostGone: Bool = false
    /// Whether the connection that uses the path cannot send.
    var isBlocked: Bool = false
    /// The path's packet loss minus that of its link, in parts per million.
    var extraLoss: Int64 = 0
    var estimate: TCPEstimate = TCPEstimate()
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

  /// The number of paths that have been opened.
  public var pathCount: Int { streams.count }

  /// Opens a one-way path from `source` to `target`.
  public mutating func open(from source: Station, to target: Station) -> PathID {
    streams.append(
      Stream(
        source: source, target: target, link: source.region * regionCount + target.region,
        isWithinZone: source.region == target.region && source.zone == target.zone,
        drawing: streams.count,
        latency: Draws(seed: seed, .networkLatency, source.key, target.key),
        loss: Draws(seed: seed, .networkLoss, source.key, target.key))
    )
    return PathID(streams.count - 1)
  }

  /// Opens a further path between the ends of path `id`, for the connection with this `number`. It
  /// has its own ordering and losses, but shares the random stream of delays.
  public mutating func open(beside id: PathID, number: UInt64 = 0) -> PathID {
    var stream = streams[Int(id.index)]
    stream.loss = Draws(seed: seed, .networkLoss, stream.source.key, ~stream.target.key &+ number)
    (stream.lastArrival, stream.isBlocked, stream.estimate) = (.zero, false, TCPEstimate())
    streams.append(stream)
    return PathID(streams.count - 1)
  }

  /// Returns the index in `links` of the link that `id` uses; nil if it stays within a region.
  public func interRegionLink(of id: PathID) -> Int? {
    let i = Int(id.index)
    return streams[i].source.region == streams[i].target.region ? nil : streams[i].link
  }

  /// Returns whether both ends of path `id` are in one zone.
  public func isWithinZone(_ id: PathID) -> Bool { streams[Int(id.index)].isWithinZone }

  /// Sends `bytes` on path `id` and returns whether and when they arrive. `bytes` may be the total
  /// of one message that is sent on several `connections`. A message that `isAlone` on a connection
  /// of its own neither waits for the lost packets of others, nor holds up later ones.
  public mutating func send(
    on id: PathID, bytes: Int, connections: Int = 1, isAlone: Bool = false, at now: SimTime
  ) -> SendOutcome {
    let i = Int(id.index)
    let link = streams[i].link
    traffic[link].packets += 1
    traffic[link].bytes += Int64(bytes)
    if streams[i].cuts > 0 { return .lost }
    // On a clear path, a message can share the stream of the others without a difference.
    let isSeparate = isAlone && !isClear(id, within: .milliseconds(200), at: now)
    if isSeparate { streams[i].estimate.forgetLosses() }
    var ready = now
    if let window = links[link].window, !isSeparate {
      let loss = lossPartsPerMillion(ofStream: i)
      let wait = streams[i].estimate.waitForWindow(
        bytes: bytes / connections, window: window, loss: loss, roundTrip: roundTrip(ofStream: i),
        at: now)
      congestion.record(wait, by: loss > 0 ? .loss : .window, on: link, at: now)
      ready = now + wait
    }
    var arrival =
      departure(of: bytes, onStream: i, readyAt: ready, at: now) + sampleDelay(ofStream: i, at: now)
    if links[link].lossPartsPerMillion + streams[i].extraLoss > 0 {
      guard let wait = retransmissionDelay(ofStream: i, bytes: bytes, at: now) else { return .lost }
      congestion.record(wait, by: .loss, on: link, at: now)
      arrival = arrival + wait
    }
    if links[link].isReliable, !isSeparate {
      arrival = max(arrival, streams[i].lastArrival)
      streams[i].lastArrival = arrival
    }
    return .arrives(at: arrival)
  }

  /// Returns when `bytes` that are ready at `time` have left, behind all others on their link.
  @inline(__always) mutating func departure(
    of bytes: Int, onStream i: Int, readyAt time: SimTime, at now: SimTime
  ) -> SimTime {
    let link = streams[i].link
    guard let rate = links[link].bytesPerSecond else { return time }
    let end = max(time, links[link].busyUntil) + SimDuration(bytes: bytes, perSecond: rate)
    links[link].busyUntil = end
    congestion.record(end - time, by: .bandwidth, on: link, at: now)
    return end
  }

  /// Returns the delay that retransmissions add to a packet on stream `i`; nil if it never arrives.
  private mutating func retransmissionDelay(
    ofStream i: Int, bytes: Int, at now: SimTime
  ) -> SimDuration? {
    var link = links[streams[i].link]
    link.lossPartsPerMillion = lossPartsPerMillion(ofStream: i)
    guard link.isReliable else {
      let isLost = streams[i].loss.chance(partsPerMillion: link.lossPartsPerMillion)
      return isLost ? nil : .zero
    }
    var draws = streams[i].loss
    let delay = streams[i].estimate.retransmissionDelay(
      bytes: bytes, over: link, roundTrip: roundTrip(ofStream: i), at: now, &draws)
    streams[i].loss = draws
    return delay
  }

  /// Returns the packet loss rate of stream `i`, including the loss that faults add.
  @inline(__always) private func lossPartsPerMillion(ofStream i: Int) -> Int64 {
    min(1_000_000, links[streams[i].link].lossPartsPerMillion + streams[i].extraLoss)
  }

  /// Returns the median round-trip time of stream `i`.
  private func roundTrip(ofStream i: Int) -> SimDuration {
    let link = streams[i].link
    if streams[i].isWithinZone { return withinZone[streams[i].source.region] * 2 }
    return links[link].oneWay + links[link % regionCount * regionCount + link / regionCount].oneWay
  }

  /// Sends a large transfer, such as a snapshot, on a separate connection that does not delay the
  /// path's packets. It queues behind earlier transfers, and is limited by the link's bandwidth and
  /// by one TCP window per round trip. Transfers that `shareWindow` take turns at one window.
  ///
  /// Deviation: real connections share a link, so that packets beside a transfer wait a little.
  public mutating func sendBulk(
    on id: PathID, bytes: Int, shareWindow: Bool = false, at now: SimTime
  ) -> SendOutcome {
    let i = Int(id.index)
    let link = streams[i].link
    traffic[link].packets += 1
    traffic[link].bytes += Int64(bytes)
    if streams[i].cuts > 0 || lossPartsPerMillion(ofStream: i) == 1_000_000 { return .lost }
    var departure = now
    if let rate = links[link].bytesPerSecond {
      let length = SimDuration(bytes: bytes, perSecond: rate)
      departure = max(now, links[link].bulkBusyUntil) + length
      links[link].bulkBusyUntil = departure
      congestion.record(departure - now, by: .bandwidth, on: link, at: now)
    }
    if let window = links[link].window {
      let trip = roundTrip(ofStream: i)
      let kept = TCPEstimate.windowUnderLoss(
        of: window, loss: lossPartsPerMillion(ofStream: i), roundTrip: trip)
      let start = shareWindow ? max(now, streams[i].bulkEnd) : now
      streams[i].bulkEnd =
        start + TCPEstimate.transferTime(of: bytes, window: kept, roundTrip: trip)
      let length = streams[i].bulkEnd - now - trip
      congestion.record(
        length, by: lossPartsPerMillion(ofStream: i) > 0 ? .loss : .window, on: link, at: now)
      departure = max(departure, now + max(.zero, length))
    }
    return .arrives(at: departure + sampleDelay(ofStream: i, at: now))
  }

  /// Samples the one-way delay of the next packet of stream `i`, without queueing or loss.
  mutating func sampleDelay(ofStream i: Int, at now: SimTime) -> SimDuration {
    let link = streams[i].link
    let median =
      streams[i].isWithinZone ? withinZone[streams[i].source.region] : links[link].oneWay
    let delay = sampleDelay(ofStream: i, around: median)
    if delay - median >= .milliseconds(1) {
      congestion.recordLatePacket(delay - median, on: link, until: now + delay, at: now)
    }
    return delay
  }

  @inline(__always) private mutating func sampleDelay(ofStream i: Int, around median: SimDuration)
    -> SimDuration
  {
    let link = streams[i].link
    let multiplier: Int64
    if let constant = links[link].jitter.constant {
      if links[link].spread > .zero { return sampleUniformDelay(ofStream: i, around: median) }
      multiplier = constant
    } else {
      let bits = streams[streams[i].drawing].latency.next()
      multiplier = links[link].jitter.value(at: bits)
    }
    if multiplier == 1_000_000 { return median }
    let (product, overflows) = median.nanoseconds.multipliedReportingOverflow(by: multiplier)
    if !overflows { return SimDuration(nanoseconds: product / 1_000_000) }
    let (high, low) = median.nanoseconds.multipliedFullWidth(by: multiplier)
    return SimDuration(nanoseconds: Int64(1_000_000).dividingFullWidth((high, low)).quotient)
  }

  /// Samples a delay as netem does without a distribution table (sch_netem.c, tabledist).
  @inline(never) private mutating func sampleUniformDelay(
    ofStream i: Int, around median: SimDuration
  )
    -> SimDuration
  {
    let spread = links[streams[i].link].spread
    let offset = streams[streams[i].drawing].latency.duration(below: spread * 2)
    return max(.zero, median - spread + offset)
  }

  /// Median one-way delay of a stream now, without queueing or loss.
  public func medianDelay(of id: PathID) -> SimDuration {
    let i = Int(id.index)
    return streams[i].isWithinZone
      ? withinZone[streams[i].source.region] : links[streams[i].link].oneWay
  }

  /// The time for which the stream has been cut at `now`; nil if it is not.
  public func timeSinceCut(of id: PathID, at now: SimTime) -> SimDuration? {
    isCut(id) ? now - streams[Int(id.index)].cutSince : nil
  }

  /// Whether a fault cuts the stream now.
  public func isCut(_ id: PathID) -> Bool { streams[Int(id.index)].cuts > 0 }

  func source(of id: PathID) -> Station { streams[Int(id.index)].source }

  public func roundTrip(of id: PathID) -> SimDuration { roundTrip(ofStream: Int(id.index)) }

  /// Returns whether both `paths` use links in `tcp` mode.
  public func isReliable(_ paths: RoundTripPath) -> Bool {
    links[streams[Int(paths.out.index)].link].isReliable
      && links[streams[Int(paths.back.index)].link].isReliable
  }

  /// Records whether the connection that uses path `id` is unable to send.
  mutating func setBlocked(_ isBlocked: Bool, _ id: PathID) {
    streams[Int(id.index)].isBlocked = isBlocked
  }

  /// Returns the share of the packets on path `id` that do not arrive, in parts per million.
  @inline(__always) func lossRate(of id: PathID) -> Int64 {
    let i = Int(id.index)
    return streams[i].cuts > 0 || streams[i].isHostGone
      ? 1_000_000 : lossPartsPerMillion(ofStream: i)
  }

  /// Whether the stream is cut, loses every packet, or leads to or from a host that is gone.
  public func dropsEverything(_ id: PathID) -> Bool { lossRate(of: id) == 1_000_000 }

  /// Returns whether a new connection over `paths` could get an answer.
  public func passesPackets(_ paths: RoundTripPath) -> Bool {
    !dropsEverything(paths.out) && !dropsEverything(paths.back)
  }

  /// Records whether the host of `station` has been destroyed, so that it answers no connection.
  mutating func setHost(of station: Station, isGone: Bool) {
    revision += 1
    if isGone { goneHosts.insert(station.key) } else { goneHosts.remove(station.key) }
    for i in streams.indices {
      streams[i].isHostGone = !goneHosts.isDisjoint(with: [
        streams[i].source.key, streams[i].target.key,
      ])
    }
  }

  /// Returns whether path `id` passes all packets at `now`, and none is more than `slack` late.
  func isClear(_ id: PathID, within slack: SimDuration, at now: SimTime) -> Bool {
    let i = Int(id.index)
    return !isCut(id) && !streams[i].isBlocked && lossPartsPerMillion(ofStream: i) == 0
      && streams[i].lastArrival <= now + medianDelay(of: id) + slack
  }

  /// Adds packets that `send` does not see to the traffic of the link that path `id` uses.
  @inline(__always) mutating func count(packets: Int, bytes: Int, on id: PathID) {
    traffic[streams[Int(id.index)].link].packets += Int64(packets)
    traffic[streams[Int(id.index)].link].bytes += Int64(bytes)
  }

  /// Cuts every path for which `affects` returns true, or undoes one such cut.
  public mutating func setCut(
    _ isCut: Bool, at now: SimTime = .zero,
    where affects: (_ source: Station, _ target: Station) -> Bool
  ) {
    revision += 1
    for i in streams.indices where affects(streams[i].source, streams[i].target) {
      streams[i].cuts += isCut ? 1 : -1
      if isCut, streams[i].cuts == 1 { streams[i].cutSince = now }
    }
  }

  /// Sets the packet loss of every path, in parts per million. Nil stands for that of its link.
  public mutating func setLosses(_ loss: (_ source: Station, _ target: Station) -> Int64?) {
    revision += 1
    for i in streams.indices {
      let ofLink = links[streams[i].link].lossPartsPerMillion
      streams[i].extraLoss = (loss(streams[i].source, streams[i].target) ?? ofLink) - ofLink
    }
  }

  /// Changes the link between two regions. Packets in flight keep their arrival times.
  public mutating func modifyLink(from: Int, to: Int, _ change: (inout RegionLink) -> Void) {
    revision += 1
    change(&links[from * regionCount + to])
  }
}
