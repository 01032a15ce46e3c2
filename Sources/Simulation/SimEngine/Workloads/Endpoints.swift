import FedsimSimKernel

/// The members a client knows, nearest first, and which of them it has given up on for a while.
public struct Endpoints<Member: Equatable & Sendable>: Sendable {
  /// The time for which an endpoint that failed is left alone (assumed).
  @inlinable public static var restAfterFailure: SimDuration { .seconds(10) }

  public let members: [Member]
  @usableFromInline var restsUntil: [SimTime]
  /// Whether clients know each member.
  @usableFromInline var isKnown: [Bool]
  /// Whether requests go to each in turn, and the position of the member asked last.
  @usableFromInline let takesTurns: Bool
  @usableFromInline var turn: Int

  @inlinable public init(nearestFirst members: [Member], inTurn takesTurns: Bool = false) {
    self.members = members
    self.takesTurns = takesTurns
    turn = members.count - 1
    restsUntil = Array(repeating: .zero, count: members.count)
    isKnown = Array(repeating: true, count: members.count)
  }

  /// Members that failed and have rested since: a client dials them again before it asks them
  /// anything, as gRPC's connections do.
  /// It is mutating only so that the endpoints are not copied for the call.
  @inlinable @inline(__always) public mutating func dialled(at now: SimTime) -> [Member] {
    var due: [Member] = []
    for i in members.indices where restsUntil[i] > .zero && restsUntil[i] <= now && isKnown[i] {
      due.append(members[i])
    }
    return due
  }

  /// The member for the next request: the nearest that is not resting, or the next in turn. When
  /// all rest, it is the one that has rested longest.
  @inlinable public mutating func next(at now: SimTime) -> Member {
    guard takesTurns else { return members[nearest(at: now)] }
    for step in 1...members.count {
      let i = (turn + step) % members.count
      guard isKnown[i], restsUntil[i] <= now else { continue }
      turn = i
      return members[i]
    }
    return members[nearest(at: now)]
  }

  /// Passes over `count` turns.
  @inlinable public mutating func skip(_ count: Int) { turn = (turn + count) % members.count }

  @inlinable func nearest(at now: SimTime) -> Int {
    members.indices.first { isKnown[$0] && restsUntil[$0] <= now }
      ?? members.indices.filter { isKnown[$0] }.min { restsUntil[$0] < restsUntil[$1] } ?? 0
  }

  /// The member for another attempt after `member` failed: one farther away or, in turn, the next;
  /// nil when all others rest.
  @inlinable public func next(after member: Member, at now: SimTime) -> Member? {
    guard let position = members.firstIndex(of: member) else { return nil }
    let others = takesTurns ? 1..<members.count : 1..<members.count - position
    return others.lazy.map { (position + $0) % members.count }
      .first { isKnown[$0] && restsUntil[$0] <= now }.map { members[$0] }
  }

  /// Returns whether clients know `member`, and are not avoiding it after a failure.
  public func isInUse(_ member: Member, at now: SimTime) -> Bool {
    members.firstIndex(of: member).map { isKnown[$0] && restsUntil[$0] <= now } ?? false
  }

  /// The members that clients know.
  @inlinable public var knownMembers: [Member] {
    members.indices.filter { isKnown[$0] }.map { members[$0] }
  }

  /// Returns the nearest member that clients know and that `isWanted`.
  @inlinable public func firstKnown(where isWanted: (Member) -> Bool) -> Member? {
    members.indices.first { isKnown[$0] && isWanted(members[$0]) }.map { members[$0] }
  }

  /// Makes `member` known to clients, or unknown.
  @inlinable public mutating func enable(_ member: Member) { setKnown(member, true) }
  @inlinable public mutating func disable(_ member: Member) { setKnown(member, false) }

  @inlinable mutating func setKnown(_ member: Member, _ known: Bool) {
    guard let i = members.firstIndex(of: member) else { return }
    isKnown[i] = known
    restsUntil[i] = .zero
  }

  /// Leaves `member` alone for a while.
  @inlinable public mutating func failed(_ member: Member, at now: SimTime) {
    guard let i = members.firstIndex(of: member) else { return }
    restsUntil[i] = now + Self.restAfterFailure
  }

  /// `member` answered.
  @inlinable public mutating func answered(_ member: Member) {
    guard let i = members.firstIndex(of: member) else { return }
    restsUntil[i] = .zero
  }
}
