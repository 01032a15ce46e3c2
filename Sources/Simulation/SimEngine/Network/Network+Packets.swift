import FedsimSimKernel

/// The sizes of TCP packets on Ethernet.
enum Packets {
  /// The bytes of data in a full packet, and those of its IPv4 and TCP headers with timestamps.
  static var payload: Int { 1_448 }
  static var header: Int { 52 }

  @inline(__always) static func count(carrying bytes: Int) -> Int {
    (bytes + payload - 1) / payload
  }
}

/// What a sender's packets and their acknowledgments meet on their paths now.
struct PathQuality: Sendable {
  /// The revision of the network for which it holds.
  let revision: Int
  let isLossless: Bool
  /// Whether either path drops everything.
  let isCut: Bool
  /// The most bytes in flight, and the most that leave as one burst.
  let window: Int
  let longestBurst: Int
  /// The time that an acknowledgment takes.
  let delayBack: SimDuration
}

// The packets of a connection, which leaves their loss and their window to its own TCP.
extension Network {
  @inline(never) func quality(of paths: RoundTripPath) -> PathQuality {
    let link = streams[Int(paths.out.index)].link
    let loss = max(lossRate(of: paths.out), lossRate(of: paths.back))
    // As in Linux, a burst lasts about a millisecond (tcp_output.c, tcp_tso_autosize).
    let burst = links[link].bytesPerSecond.map {
      max(1, Int($0) / 1_000 / Packets.payload) * Packets.payload
    }
    return PathQuality(
      revision: revision, isLossless: loss == 0, isCut: loss == 1_000_000,
      window: links[link].window.map(Int.init) ?? .max,
      longestBurst: burst ?? .max, delayBack: medianDelay(of: paths.back))
  }

  /// Returns the bytes that a new connection over `paths` can send in one round trip without a wait
  /// or a loss.
  public func initialWindow(of paths: RoundTripPath) -> Int {
    guard lossRate(of: paths.out) == 0, lossRate(of: paths.back) == 0 else { return 0 }
    let (out, back) = (streams[Int(paths.out.index)].link, streams[Int(paths.back.index)].link)
    let limit = min(links[out].window ?? .max, links[back].window ?? .max)
    return min(CongestionWindow.initial * Packets.payload, Int(limit))
  }

  /// Puts `bytes` that are not lost on path `id`, and returns when they arrive.
  @inline(__always) mutating func carry(bytes: Int, on id: PathID, at now: SimTime) -> SimTime {
    let i = Int(id.index)
    let arrival =
      departure(of: bytes, onStream: i, readyAt: now, at: now) + sampleDelay(ofStream: i, at: now)
    streams[i].lastArrival = max(arrival, streams[i].lastArrival)
    return streams[i].lastArrival
  }

  /// Draws the fates of `count` packets, and returns how many pass before the first is lost.
  mutating func countPassing(of count: Int, on id: PathID) -> Int {
    let (i, loss) = (Int(id.index), lossRate(of: id))
    guard loss > 0 else { return count }
    return (0..<count).first { _ in streams[i].loss.chance(partsPerMillion: loss) } ?? count
  }

  /// Draws whether the sender hears of `count` packets that have arrived. A receiver acknowledges
  /// every second one, so a longer burst is not left without an answer.
  mutating func passesAcknowledgment(of count: Int, on paths: RoundTripPath) -> Bool {
    let loss = lossRate(of: paths.back)
    guard loss > 0, count <= 2 else { return loss < 1_000_000 }
    return !streams[Int(paths.out.index)].loss.chance(partsPerMillion: loss)
  }

  /// Returns whether `count` packets arrive and are acknowledged. If not, the next draws repeat
  /// these.
  @inline(never) mutating func passesAll(_ count: Int, on paths: RoundTripPath) -> Bool {
    let draws = streams[Int(paths.out.index)].loss
    if countPassing(of: count, on: paths.out) == count, passesAcknowledgment(of: count, on: paths) {
      return true
    }
    streams[Int(paths.out.index)].loss = draws
    return false
  }

  /// Returns why a message waits for a congestion window of `windowPackets`; nil for a cut.
  func causeOfWait(on paths: RoundTripPath, windowPackets: Int, at now: SimTime) -> Congestion
    .DelayCause?
  {
    guard !isCut(paths.out), !isCut(paths.back) else { return nil }
    let (link, quality) = (streams[Int(paths.out.index)].link, quality(of: paths))
    if links[link].busyUntil - now > roundTrip(of: paths.out) { return .bandwidth }
    if windowPackets >= quality.window / Packets.payload { return .window }
    return quality.isLossless ? .slowStart : .loss
  }

  /// Records that a connection over `paths`, which a cut has stalled `since` then, flows again.
  mutating func recordStall(on paths: RoundTripPath, since: SimTime, at now: SimTime) {
    for path in [paths.out, paths.back] {
      congestion.recordStall(since: since, on: streams[Int(path.index)].link, at: now)
    }
  }

  /// Records that a message has been waiting `since` an earlier time, and will still wait at `end`.
  mutating func recordWait(
    on id: PathID, since: SimTime, until end: SimTime, by cause: Congestion.DelayCause,
    at now: SimTime
  ) {
    let link = streams[Int(id.index)].link
    let queue = cause == .bandwidth ? links[link].busyUntil - now : .zero
    congestion.recordWait(since: since - queue, until: end, by: cause, on: link, at: now)
  }
}
