import FedsimHostileWorld
import FedsimRaftCore
import FedsimRaftHost
import FedsimRaftText
import FedsimSimKernel

/// The messages that a core asked its host to send and that are not sent yet. Snapshots are sent
/// separately and left out.
struct UnsentMessages: Sendable {
  private var owed: ContiguousArray<(ready: Int, message: Message)> = []
  /// Those before this place have left, as most do in order.
  private var first = 0
  /// Readies taken, and those of them that the core was told to be done.
  private var taken = 0
  private var finished = 0

  mutating func take(_ ready: Ready) {
    taken += 1
    for message in ready.messages where message.type != .snapshot && !message.isForStorageThread {
      owed.append((taken, message))
    }
    for message in ready.messagesAfterPersist { owed.append((taken, message)) }
  }

  mutating func finish() { finished = taken }

  /// False if nobody asked for it.
  mutating func remove(_ message: Message) -> Bool {
    var place = first
    while place < owed.count, owed[place].message != message { place += 1 }
    guard place < owed.count else { return false }
    if place == first { first += 1 } else { owed.remove(at: place) }
    if first == owed.count {
      owed.removeAll(keepingCapacity: true)
      first = 0
    }
    return true
  }

  /// The first message that should have left by now; nil if there is none.
  var late: Message? {
    owed.isEmpty || owed[first].ready > finished ? nil : owed[first].message
  }
}

extension Conduct {
  /// An event that a member was given, and must hand to its core.
  public enum Input: Sendable { case tick, message }

  /// Judges all that a member did when it met an event: `notes` of its core, which is `node` now,
  /// at `now` by its own clock, and what it sent. `input` is what the event was, if that is for the
  /// core.
  public mutating func judge(
    _ notes: inout [CoreNote], of node: RawNode, sent: [MemberOutput.Outgoing], after input: Input?,
    at now: SimTime
  ) {
    var isTaken = input == nil
    // A loop over a range is generic, and slow in a debug build.
    var place = 0
    while place < notes.count {
      if let input, !isTaken { isTaken = notes[place].step.takes(input) }
      judge(inPlace: &notes[place], at: now)
      place += 1
    }
    if !notes.isEmpty { judgeMembers(in: node) }
    guard breach == nil else { return }
    if !sent.isEmpty { judge(sent: sent) }
    guard breach == nil else { return }
    if let late = outbox.late {
      breach = Misconduct(
        .answer, site: "host/unsent", "the server did not send \(late.text), which Raft produced")
    } else if let input, !isTaken {
      breach = Misconduct(
        .answer, site: "host/\(input)", "the server did not pass a \(input) to Raft")
    }
  }
}

extension Conduct {
  /// Checks that the host has sent only messages that the core produced.
  private mutating func judge(sent: [MemberOutput.Outgoing]) {
    for outgoing in sent where outgoing.message.type != .snapshot {
      if !outbox.remove(outgoing.message), !due.options.asyncStorageWrites {
        breach = Misconduct(
          .answer, site: "host/unasked",
          "the server sent \(outgoing.message.text), which Raft did not produce")
        return
      }
    }
  }

  /// Notes are large, and one that is only borrowed from an array is copied.
  @inline(__always) private mutating func judge(inPlace note: inout CoreNote, at now: SimTime) {
    judge(note, at: now)
  }
}

extension CoreStep {
  fileprivate func takes(_ input: Conduct.Input) -> Bool {
    switch self {
    case .tick: input == .tick
    case .receive, .discard: input == .message
    default: false
    }
  }
}
