import FedsimSimKernel
import XCTest

@testable import FedsimSimEngine

/// Runs connections between two regions against a clock, without a cluster. Messages are numbered.
struct ConnectionDriver {
  struct Fate {
    let message: Int
    /// Nil if the message was lost.
    let arrival: SimTime?
    let connection: ConnectionID
  }

  var table: ConnectionTable
  /// If there is one, it gets the outputs that concern no message.
  var peers: PeerTransport?
  private(set) var now: SimTime = .zero
  private(set) var sendTimes: [SimTime] = []
  private(set) var fates: [Fate] = []
  private(set) var failures: [(isWriter: Bool, seconds: Double)] = []
  private(set) var timerCount: Int = 0
  private var timers: [(time: SimTime, id: ConnectionID)] = []

  init(
    roundTrip: SimDuration = .milliseconds(100), loss: Int64 = 0, window: Int64? = 4 << 20,
    bytesPerSecond: Int64? = nil, seed: UInt64 = 1
  ) {
    let link = RegionLink(
      oneWay: roundTrip / 2, lossPartsPerMillion: loss, bytesPerSecond: bytesPerSecond,
      window: window)
    let links = Array(repeating: link, count: 4)
    table = ConnectionTable(network: Network(links: links, withinZone: [.zero, .zero], seed: seed))
  }

  static func station(_ region: Int) -> Station {
    Station(region: region, zone: 0, key: UInt64(region + 1))
  }

  /// The delay of each message that has arrived, in milliseconds.
  var delays: [Double] {
    fates.compactMap { fate in
      fate.arrival.map { Double(($0 - sendTimes[fate.message]).nanoseconds) / 1e6 }
    }
  }

  /// Opens a stream from region 0 to region 1.
  mutating func open(writeTimeout: SimDuration? = nil, silence: SilenceTimer? = nil) -> ConnectionID
  {
    let out = table.network.open(from: Self.station(0), to: Self.station(1))
    let back = table.network.open(from: Self.station(1), to: Self.station(0))
    return table.add(
      Connection(
        .stream(writer: MemberIndex(0)), over: (out, back), to: MemberIndex(1), isReliable: true,
        writeTimeout: writeTimeout, silence: silence, table.network))
  }

  /// Opens a connection between clusters from region 0 to region 1.
  mutating func openRemote(pings: PingTimer? = nil, userTimeout: SimDuration? = nil) -> ConnectionID
  {
    struct Reset: EventPayload { var digestCode: UInt8 { 0 } }
    let out = table.network.open(from: Self.station(0), to: Self.station(1))
    let back = table.network.open(from: Self.station(1), to: Self.station(0))
    return table.add(
      Connection(
        .remote(onReset: OwnerEvent(Reset()), actor: ActorID(0)), over: (out, back),
        to: MemberIndex(1), isReliable: true, userTimeout: userTimeout, pings: pings, table.network)
    )
  }

  /// Sends a message with `bytes` of payload, on the pipeline if its stream is closed.
  mutating func send(bytes: Int = 100, over id: ConnectionID, expiresAt: SimTime = .distantFuture) {
    let (number, size) = (sendTimes.count, bytes + Packets.header)
    sendTimes.append(now)
    if let (arrival, _) = table.sendAtOnce(bytes: size, over: id, .out, at: now) {
      return fates.append(Fate(message: number, arrival: arrival, connection: id))
    }
    let message = HeldMessage(
      content: .raft(packet: UInt32(number)), bytes: size, expiresAt: expiresAt)
    if peers == nil {
      table.hold(message, in: id, at: now)
    } else if peers?.hold(message, in: id, &table, at: now) == false {
      fates.append(Fate(message: number, arrival: nil, connection: id))
    }
    carryOutEffects()
  }

  /// Cuts the paths that start in `regions`, or heals them.
  mutating func setCut(_ isCut: Bool, from regions: [Int] = [0, 1]) {
    table.network.setCut(isCut, at: now) { source, _ in regions.contains(source.region) }
    for id in table.ids {
      let heartbeat = peers == nil ? nil : PeerTransport.nextHeartbeat(of: id, in: table, at: now)
      table.updateCut(of: id, heartbeat: heartbeat, at: now)
    }
    carryOutEffects()
  }

  mutating func wait(_ time: SimDuration) {
    let end = now + time
    carryOutEffects()
    while let next = timers.indices.min(by: { timers[$0].time < timers[$1].time }),
      timers[next].time <= end
    {
      let timer = timers.remove(at: next)
      (now, timerCount) = (timer.time, timerCount + 1)
      table.fireTimer(of: timer.id, at: now)
      carryOutEffects()
    }
    now = end
  }

  private mutating func carryOutEffects() {
    while let (id, effect) = table.effects.popFirst() {
      switch effect {
      case .startTimer(let time):
        XCTAssertGreaterThanOrEqual(time, now)
        timers.append((time, id))
      case .output(.arrives(let message, let time)): record(message, arrival: time, over: id)
      case .output(.lost(let message)): record(message, arrival: nil, over: id)
      case .output(.resumed): break
      case .output(let output):
        if case .writerFailed = output { failures.append((true, now.inSeconds)) }
        if case .readerFailed = output { failures.append((false, now.inSeconds)) }
        if case .writerFailed = output, table[id].isRemote { table.close(id, at: now) }
        peers?.handle(output, of: id, &table, at: now)
      }
    }
  }

  private mutating func record(_ message: HeldMessage, arrival: SimTime?, over id: ConnectionID) {
    guard case .raft(let number) = message.content else { return }
    XCTAssertFalse(arrival != nil && table.network.isCut(table[id].paths.out), "It crossed a cut.")
    fates.append(Fate(message: Int(number), arrival: arrival, connection: id))
  }
}

extension SimTime {
  var inSeconds: Double { Double(nanoseconds) / 1e9 }
}
