import FedsimSimKernel

/// The members a client knows, nearest first, and which of them it has given up on for a while.
public struct Endpoints<Member: Equatable & Sendable>: Sendable {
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

  /// Returns the members whose time of being avoided is over, and which the client checks again.
  /// It is mutating only so that the endpoints are not copied for the call.
  @inlinable @inline(__always) public mutating func dueForCheck(at now: SimTime) -> [Member] {
    var due: [Member] = []
    for i in members.indices where restsUntil[i] > .zero && restsUntil[i] <= now && isKnown[i] {
      due.append(members[i])
    }
    return due
  }

  /// Returns the member for the next request among those that are ready: the nearest that is not
  /// avoided, or the next in turn. If all are avoided, it is the one whose check is due first.
  @inlinable @inline(__always) public mutating func next(
    at now: SimTime, where isReady: (Member) -> Bool
  ) -> Member? {
    var fallback: Int?
    for step in members.indices {
      let i = takesTurns ? (turn + step + 1) % members.count : step
      guard isKnown[i], isReady(members[i]) else { continue }
      if restsUntil[i] <= now {
        turn = i
        return members[i]
      }
      if restsUntil[i] < fallback.map({ restsUntil[$0] }) ?? .distantFuture { fallback = i }
    }
    return fallback.map { members[$0] }
  }

  @inlinable public mutating func next(at now: SimTime) -> Member {
    next(at: now) { _ in true } ?? members[0]
  }

  /// Gives the next turn to the member that had the last.
  public mutating func repeatTurn() { skip(members.count - 1) }

  /// Passes over `count` turns.
  @inlinable public mutating func skip(_ count: Int) { turn = (turn + count) % members.count }

  /// Returns the member for another attempt after `member` has failed: one farther away or, in
  /// turn, the next. Returns nil if all others are avoided or not ready.
  @inlinable public func next(
    after member: Member, at now: SimTime, where isReady: (Member) -> Bool = { _ in true }
  ) -> Member? {
    guard let position = members.firstIndex(of: member) else { return nil }
    let others = takesTurns ? 1..<members.count : 1..<members.count - position
    return others.map { (position + $0) % members.count }
      .first { isKnown[$0] && restsUntil[$0] <= now && isReady(members[$0]) }.map { members[$0] }
  }

  /// Returns whether `member` has been taken off the list, or has not been added yet.
  public func isDisabled(_ member: Member) -> Bool {
    members.firstIndex(of: member).map { !isKnown[$0] } ?? false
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
  @inlinable public mutating func setKnown(_ member: Member, _ known: Bool) {
    guard let i = members.firstIndex(of: member) else { return }
    isKnown[i] = known
    restsUntil[i] = .zero
  }

  @inlinable public mutating func avoid(_ member: Member, until time: SimTime) {
    guard let i = members.firstIndex(of: member) else { return }
    restsUntil[i] = time
  }

  /// `member` answered.
  @inlinable public mutating func answered(_ member: Member) {
    guard let i = members.firstIndex(of: member) else { return }
    restsUntil[i] = .zero
  }
}
