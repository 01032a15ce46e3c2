/// A kind of fault. Each has one row in `FaultKind.rule`.
public enum FaultKind: String, Codable, CaseIterable, Hashable, Sendable {
  // Links.
  case delay, loss, duplicate, corrupt, bandwidth, cut, clog, swizzle, filter
  // Clocks.
  case clockDrift, clockStep, clockJump, clockFreeze
  // Processes.
  case pause, slowCPU, crash, crashAtStep, restart
  // Disks.
  case diskStall, diskSlow, diskFull, diskReadError, diskLies
  // What operators and crowds do.
  case admin, upgrade, overload
}

/// A named number of a fault. Durations are nanoseconds, rates parts per million.
public enum FaultParameter: String, Codable, CaseIterable, Hashable, Comparable, Sendable {
  /// Fixed extra time of a message, or of each operation of a disk.
  case addNs
  /// The base latency of a link, or the duration of a disk's operations, times this.
  case scalePPM
  /// Mean of a random extra time.
  case meanNs
  /// Distribution of the random extra: see `LatencyShape`.
  case shape
  /// 1: later messages of a link wait for earlier ones, as in TCP, and loss becomes delay.
  case ordered
  /// The probability per message or operation.
  case ratePPM
  /// 1: damage slips past the checksum. No Raft survives that: for demonstrations only.
  case unnoticed
  /// Mean length of a burst, in messages; 0 for independent losses.
  case burst
  case bytesPerSecond
  case queueBytes
  /// Of links that touch a node: 0 both ways, 1 what it would hear, 2 what it sends.
  case direction
  /// Time between one node and the next. For `duplicate`, the minimum time between two duplicated
  /// messages on a link.
  case staggerNs
  /// The drift of a clock against true time; below 0 it is slower.
  case driftPPM
  /// The time by which a clock moves.
  case stepNs
  /// The time for which each handler keeps its processor busy.
  case costNs
  /// 1: the power fails and unsynced writes are at risk; 0: the process alone ends.
  case power
  /// 1: the disk is empty afterwards.
  case wipe
  /// 1: sectors after a torn write hold garbage up to the end of their page.
  case garbage
  /// For `crashAtStep`, the number of the occurrence, from 1. For `cut`, the number of requests in
  /// a burst to the leader. For `diskFull`, the number of syncs that fail on a disk with room.
  case count
  /// Operations a second.
  case ratePerSecond
  /// The value of an option or of an operator's command.
  case value
  /// 1: an operator's command does not wait for the answer to an earlier one.
  case hasty
  /// Other than 0: from its start, the fault waits for a moment. See `Fault.waitingForRareMoment`.
  case moment
  /// Other than 0: links fail in some periods of this length. See `Fault.flickering`.
  case periodNs
  /// The shift of those periods.
  case phaseNs
  /// What fails on its own in those periods: see `FlickerScope`.
  case scope

  public static func < (a: FaultParameter, b: FaultParameter) -> Bool { a.rawValue < b.rawValue }
}

/// The rule for what a kind of fault accepts.
public struct FaultRule: Sendable {
  /// A number it takes: its range, and what it is when left out.
  public struct Number: Sendable {
    public var parameter: FaultParameter
    public var range: ClosedRange<Int64>
    public var byDefault: Int64
  }

  /// The things that its target names.
  public enum Subject: Sendable { case links, nodes }

  public var subject: Subject
  public var numbers: [Number]
  /// It happens at once; a duration, where allowed, says when its consequence is taken back.
  public var isInstant: Bool
  /// One line for people.
  public var summary: String
}

extension FaultKind {
  /// Whether faults of this kind keep messages from arriving.
  package var partitions: Bool {
    self == .cut || self == .clog || self == .swizzle || self == .filter
  }

  /// The row of this kind.
  public var rule: FaultRule {
    let ns: ClosedRange<Int64> = 0...3_600_000_000_000
    let ppm: ClosedRange<Int64> = 0...1_000_000
    let moment = FaultRule.Number(parameter: .moment, range: 0...(1 << 33), byDefault: 0)
    func links(_ summary: String, _ numbers: [FaultRule.Number]) -> FaultRule {
      let direction = FaultRule.Number(parameter: .direction, range: 0...2, byDefault: 0)
      return FaultRule(
        subject: .links, numbers: numbers + [direction, moment], isInstant: false, summary: summary)
    }
    func nodes(
      _ summary: String, _ numbers: [FaultRule.Number] = [], isInstant: Bool = false
    ) -> FaultRule {
      FaultRule(
        subject: .nodes, numbers: numbers + [moment], isInstant: isInstant, summary: summary)
    }
    func number(
      _ parameter: FaultParameter, _ range: ClosedRange<Int64>, _ byDefault: Int64 = 0
    ) -> FaultRule.Number {
      FaultRule.Number(parameter: parameter, range: range, byDefault: byDefault)
    }
    let crash = [number(.power, 0...1, 1), number(.garbage, 0...1), number(.wipe, 0...1)]
    let flicker = [
      number(.periodNs, ns), number(.ratePPM, ppm, 300_000), number(.scope, 0...2),
      number(.phaseNs, ns),
    ]
    switch self {
    case .delay:
      return links(
        "messages are delayed and reordered",
        [
          number(.addNs, ns), number(.scalePPM, 0...1_000_000_000, 1_000_000), number(.meanNs, ns),
          number(.shape, 0...Int64(LatencyShape.allCases.count - 1), 2), number(.ordered, 0...1),
        ])
    case .loss:
      return links(
        "messages are lost", [number(.ratePPM, ppm, 100_000), number(.burst, 0...10_000)])
    case .duplicate:
      return links(
        "messages arrive twice",
        [number(.ratePPM, ppm, 100_000), number(.meanNs, ns), number(.staggerNs, ns)])
    case .corrupt:
      return links(
        "messages are corrupted and fail their checksum",
        [number(.ratePPM, ppm, 10_000), number(.unnoticed, 0...1)])
    case .bandwidth:
      return links(
        "link bandwidth is limited",
        [
          number(.bytesPerSecond, 1...1_000_000_000_000, 1_000_000),
          number(.queueBytes, 0...1_000_000_000_000, 1_000_000),
        ])
    case .cut: return links("all messages are dropped", [number(.count, 0...1_000)] + flicker)
    case .clog: return links("messages are held, then released all at once", flicker)
    case .swizzle:
      return nodes(
        "traffic is held for one node after another, then released in a different order",
        [number(.staggerNs, ns, 100_000_000), number(.direction, 0...2)])
    case .filter: return links("messages of the kinds in `words` are dropped", [])
    case .clockDrift:
      return nodes("clocks run fast or slow", [number(.driftPPM, -900_000...10_000_000)])
    case .clockStep:
      return nodes(
        "wall clocks are stepped forward or backward",
        [number(.stepNs, -3_600_000_000_000...3_600_000_000_000)],
        isInstant: true)
    case .clockJump:
      return nodes("all clocks jump ahead", [number(.stepNs, ns)], isInstant: true)
    case .clockFreeze: return nodes("clocks freeze, then catch up")
    case .pause: return nodes("processes pause, then handle their queued events")
    case .slowCPU:
      return nodes("each event handler takes extra CPU time", [number(.costNs, ns, 1_000_000)])
    case .crash:
      return nodes("processes crash, and restart after the fault's duration, if it has one", crash)
    case .crashAtStep:
      return nodes(
        "processes crash just before or after one I/O action of a handler",
        crash + [number(.count, 1...1_000_000, 1)])
    case .restart:
      return nodes(
        "processes that are down start again", [number(.wipe, 0...1)], isInstant: true)
    case .diskStall: return nodes("disks stall, then complete all queued operations")
    case .diskSlow:
      return nodes(
        "disks are slow",
        [number(.addNs, ns), number(.scalePPM, 0...10_000_000_000, 10_000_000)])
    case .diskFull: return nodes("disks are full", [number(.count, 0...1_000)])
    case .diskReadError: return nodes("reads fail", [number(.ratePPM, ppm, 1_000_000)])
    case .diskLies: return nodes("syncs complete without making anything durable")
    case .admin:
      return nodes(
        "an operator runs the cluster command named in `words`",
        [number(.value, .min...(.max)), number(.hasty, 0...1)], isInstant: true)
    case .upgrade:
      return nodes(
        "nodes restart one by one with the option in `words` changed",
        [number(.value, .min...(.max)), number(.staggerNs, ns, 1_000_000_000)])
    case .overload:
      return nodes(
        "clients send extra requests", [number(.ratePerSecond, 1...1_000_000, 1_000)])
    }
  }
}
