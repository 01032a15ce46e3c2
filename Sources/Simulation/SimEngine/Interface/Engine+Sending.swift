import FedsimSimKernel

/// A category under which the traffic between regions is counted. Owners define their own.
public struct TrafficKind: Hashable, Sendable {
  public let index: Int

  public init(index: Int) { self.index = index }

  /// Messages between the members of one cluster.
  @inlinable public static var raft: TrafficKind { TrafficKind(index: 0) }
  /// The requests of clients, and their responses.
  @inlinable public static var client: TrafficKind { TrafficKind(index: 1) }
}

/// The messages and bytes sent between regions. A link's index is `from * regionCount + to`.
public struct TrafficCounters: Sendable {
  /// The traffic of the measured period, by kind and then by link. Unused kinds may be missing.
  public internal(set) var measured: [[(messages: Int64, bytes: Int64)]] = []
  /// The bytes that were sent over each link before the measured period.
  public internal(set) var earlierBytes: [Int64]
  /// The bytes that were sent between the zones of a region in the measured period.
  public internal(set) var zoneBytes: Int64 = 0
}

extension Engine {
  /// Opens a one-way network path.
  public mutating func openPath(from source: Station, to target: Station) -> PathID {
    network.open(from: source, to: target)
  }

  /// Sends `bytes` over `path`, and returns when they arrive, or nil if they are lost. The bytes
  /// may stand for the same message on several `connections`. A bulk transfer shares the link with
  /// later messages instead of delaying them, and one that `isAlone` has a connection of its own.
  public mutating func send(
    bytes: Int, on path: PathID, as kind: TrafficKind, connections: Int = 1, isBulk: Bool = false,
    isAlone: Bool = false
  ) -> SimTime? {
    countTraffic(bytes: bytes, messages: connections, on: path, as: kind)
    let outcome =
      isBulk
      ? network.sendBulk(on: path, bytes: bytes, at: now)
      : network.send(
        on: path, bytes: bytes, connections: max(1, connections), isAlone: isAlone, at: now)
    guard case .arrives(let arrival) = outcome else { return nil }
    return arrival
  }

  /// Sends `bytes` from one member to another of its cluster, on a connection of their own. Returns
  /// when they reach the receiving process, or nil if they are lost.
  public mutating func send(bytes: Int, from member: MemberIndex, to peer: MemberIndex) -> SimTime?
  {
    let position = position(of: peer)
    guard network.passesPackets(connections[stream(from: member, to: peer)].paths),
      let arrival = send(
        bytes: bytes, on: runtimes[member].toPeer[position], as: .raft, isAlone: true)
    else { return nil }
    return runtimes[member].toPeerHops[position].delivery(of: arrival)
  }

  /// Sends `bytes` in UDP or ICMP packets, and returns when they arrive, or nil if one is lost.
  public mutating func sendDatagram(bytes: Int, on path: PathID, as kind: TrafficKind) -> SimTime? {
    countMessage(of: bytes, on: path, as: kind)
    let packets = Packets.count(carrying: bytes)
    guard network.countPassing(of: packets, on: path) == packets else { return nil }
    return network.carry(bytes: bytes, on: path, at: now)
  }

  /// Sends a message of `bytes` on `count` further connections, which are not simulated. They count
  /// as traffic, and use the link's bandwidth.
  public mutating func sendCopies(
    _ count: Int, of bytes: Int, on path: PathID, as kind: TrafficKind
  ) {
    guard !network.dropsEverything(path) else { return }
    countMessage(of: bytes, times: count, on: path, as: kind)
    _ = network.departure(of: count * bytes, onStream: Int(path.index), readyAt: now, at: now)
  }

  /// Counts `count` messages of the last second as traffic of `path`, without sending them.
  public mutating func countSkipped(
    _ count: Int, of bytes: Int, on path: PathID, as kind: TrafficKind
  ) {
    countMessage(of: bytes, times: count, on: path, as: kind)
    connections.recordSkipped(count, on: path, at: now)
  }

  /// Counts a message that a connection has carried. Its retransmissions do not count.
  @inline(__always) mutating func countMessage(
    of bytes: Int, times count: Int = 1, on path: PathID, as kind: TrafficKind
  ) {
    countTraffic(bytes: count * bytes, messages: count, on: path, as: kind)
    network.count(packets: count, bytes: count * bytes, on: path)
  }

  @inline(__always) mutating func countTraffic(
    bytes: Int, messages: Int, on path: PathID, as kind: TrafficKind
  ) {
    guard let link = network.interRegionLink(of: path) else {
      if isMeasuring, !network.isWithinZone(path) { traffic.zoneBytes += Int64(bytes) }
      return
    }
    guard isMeasuring else {
      traffic.earlierBytes[link] += Int64(bytes)
      return
    }
    while traffic.measured.count <= kind.index {
      traffic.measured.append(traffic.earlierBytes.map { _ in (0, 0) })
    }
    traffic.measured[kind.index][link].messages += Int64(messages)
    traffic.measured[kind.index][link].bytes += Int64(bytes)
  }
}
