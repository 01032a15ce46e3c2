import FedsimKeyValue
import FedsimRaftCore
import FedsimSimKernel

extension Member {
  /// A client's command arrived, the `sequence`-th of its session if it has one. Its answer comes
  /// as a `writes` or `refusals` output.
  public mutating func propose(
    _ command: Command, in session: SessionID = .none, sequence: UInt64 = 0,
    request: MemberRequestID,
    at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    // A request in a session may be the retry of one that has already taken effect.
    if session == .none, store.isOverQuota(for: command) {
      return refuseOverQuota(request, at: now, books: &books, output: &output)
    }
    var data = EntryHead.encode(
      request, server: id, incarnation: incarnation, capacity: CommandCoding.stride)
    if session != .none {
      CommandCoding.append(
        SessionCall(session, sequence: sequence, time: now.nanoseconds), to: &data)
    }
    CommandCoding.append(command, to: &data)
    submit(
      Entry(data: data, omittedBytes: command.omittedBytes(store.options)), request: request,
      at: now,
      books: &books, output: &output)
  }

  /// A client wants a session, under which its commands take effect once however often it asks
  /// (thesis §6.3). The effect of the `writes` output names it.
  public mutating func openSession(
    request: MemberRequestID, at now: SimTime, books: inout GroupBooks, output: inout MemberOutput
  ) {
    var data = EntryHead.encode(
      request, server: id, incarnation: incarnation, capacity: CommandCoding.stride)
    CommandCoding.append(SessionCall(time: now.nanoseconds), to: &data)
    submit(Entry(data: data), request: request, at: now, books: &books, output: &output)
  }

  /// Gives up the newest proposal that waits for a leader at `deadline`, if it is that of
  /// `request`.
  package mutating func limitWaitForLeader(of request: MemberRequestID, until deadline: SimTime) {
    if leaderless.last?.request == request { leaderless[leaderless.count - 1].until = deadline }
  }

  /// Returns whether all proposals from `time` on have been waiting for a leader.
  package func hasHeldProposals(since time: SimTime) -> Bool {
    leaderless.first.map { $0.since <= time } ?? false
  }

  /// Proposes a client's entry, or keeps it until a leader is known.
  mutating func submit(
    _ entry: Entry, request: MemberRequestID, at now: SimTime, books: inout GroupBooks,
    output: inout MemberOutput
  ) {
    if isOverrun {
      output.refusals.append((request, .tooManyRequests))
      return
    }
    guard node.lead != .none else {
      leaderless.append((request, entry, now, now + options.requestTimeout))
      return
    }
    propose(entry, request: request, at: now, books: &books, output: &output)
    runLoop(at: now, books: &books, output: &output)
  }
}

extension Command {
  /// Bytes of the names and values it carries, which its encoding leaves out.
  func omittedBytes(_ options: StoreOptions) -> UInt32 {
    let key = UInt32(clamping: options.keySizeInBytes)
    func bytes(_ branch: [TxnOperation]) -> UInt32 {
      branch.reduce(0) { sum, operation in
        guard case .put(let put) = operation else { return sum }
        return sum &+ key &+ put.value.sizeInBytes
      }
    }
    switch self {
    case .put(let put): return key &+ put.value.sizeInBytes
    case .txn(let txn): return bytes(txn.success) &+ bytes(txn.failure)
    case .mutations(let mutations): return mutations.reduce(0) { $0 &+ key &+ $1.valueSize }
    case .deleteRange, .compact, .leaseGrant, .leaseRevoke, .leaseCheckpoint, .alarm: return 0
    }
  }
}
