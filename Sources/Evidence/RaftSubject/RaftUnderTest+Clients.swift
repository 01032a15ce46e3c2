import FedsimHostileWorld
import FedsimKeyValue
import FedsimRaftCore
import FedsimRaftHost
import FedsimSimKernel

typealias ClientID = RequestID
typealias EntryRequest = MemberRequestID

/// Clients' calls that wait for their answer at this member.
struct PendingRequests: Sendable {
  private(set) var waiting: [ClientRequest] = []

  mutating func add(_ request: ClientRequest) { waiting.append(request) }

  mutating func take(_ request: EntryRequest) -> ClientRequest? {
    guard let place = waiting.firstIndex(where: { $0.id.entryRequest == request }) else {
      return nil
    }
    return waiting.remove(at: place)
  }
}

extension ClientID {
  /// 38 bits of process, 24 of sequence; the processes of overloads, from 2^40 on, have a bit of
  /// their own.
  var entryRequest: EntryRequest {
    let isOverload: UInt64 = process >= 1 << 40 ? 1 << 62 : 0
    return EntryRequest(
      isOverload | UInt64(process & (1 << 38 - 1)) << 24 | UInt64(sequence & 0xFF_FFFF))
  }
}

extension EntryRequest {
  var client: ClientID {
    let mask: UInt64 = 1 << 38 - 1
    let process = Int(rawValue >> 24 & mask)
    let isOverload = rawValue >> 62 & 1 == 1
    return ClientID(
      process: isOverload ? process + 1 << 40 : process, sequence: Int(rawValue & 0xFF_FFFF))
  }
}

extension RaftUnderTest {
  /// A client asks.
  mutating func ask(_ request: ClientRequest, _ io: inout NodeIO<RaftPayload>) {
    let name = request.id.entryRequest
    switch request.command {
    case .get:
      requests.add(request)
      member.readLinearizably(name, at: io.now, books: &books, output: &output)
    case .put(let key, let value):
      requests.add(request)
      propose(.put(PutRequest(KeyID(key), Value(value))), request, &io)
    case .compareAndSwap(let key, let expected, let value):
      requests.add(request)
      let compare: Compare =
        expected.map { Compare(KeyID(key), .equal, .value(Value($0).identity)) }
        ?? Compare(KeyID(key), .equal, .createRevision(Revision(0)))
      let put = TxnOperation.put(PutRequest(KeyID(key), Value(value)))
      propose(.txn(TxnRequest(compares: [compare], success: [put])), request, &io)
    case .admin(let word, let node, let value): operate(word, node, value, request, &io)
    case .custom(let code, let argument): askStore(code, argument, request, &io)
    case .openSession:
      requests.add(request)
      member.openSession(request: name, at: io.now, books: &books, output: &output)
    }
  }

  mutating func propose(
    _ command: Command, _ request: ClientRequest, _ io: inout NodeIO<RaftPayload>
  ) {
    if rejectIfOverQuota(command, request, &io) { return }
    if !member.node.isLeader {
      forwardingChecker.recordAcceptedWrite(request.id.entryRequest, at: io.now)
    }
    member.propose(
      command, in: request.session.map { SessionID($0) } ?? .none,
      sequence: UInt64(request.id.sequence), request: request.id.entryRequest, at: io.now,
      books: &books, output: &output)
  }

  /// An operator asks.
  private mutating func operate(
    _ word: String, _ node: NodeID, _ value: Int64, _ request: ClientRequest,
    _ io: inout NodeIO<RaftPayload>
  ) {
    if let joint = JointChange(word, value) {
      requests.add(request)
      return member.propose(
        joint, request: request.id.entryRequest, at: io.now, books: &books, output: &output)
    }
    let change: MembershipChange
    switch word {
    case "addVoter": change = .addVoter(node.member)
    case "addLearner": change = .addLearner(node.member)
    case "promote": change = .promote(node.member)
    case "remove": change = .remove(node.member)
    case "transfer":
      guard member.problem(ofTransferTo: node.member) == nil else {
        return io.reply(.refused, to: request.id)
      }
      if options.isScripted {
        operatorState.transfers.append((request.id, node.member))
      } else {
        io.reply(.done, to: request.id)
      }
      return member.transferLeadership(
        to: node.member, at: io.now, books: &books, output: &output)
    case "campaign":
      io.reply(.done, to: request.id)
      return member.campaign(at: io.now, books: &books, output: &output)
    default: return io.reply(.unsupported, to: request.id)
    }
    requests.add(request)
    checkAdmission(of: change, &io)
    // The operator has looked: all that can be connected is.
    let since = SimTime(nanoseconds: io.now.nanoseconds - 2 * Member.healthInterval.nanoseconds)
    member.propose(
      change, request: request.id.entryRequest, connectedSince: { _ in since }, at: io.now,
      books: &books, output: &output)
  }

  /// Whether the member may have responses for clients. A change of role counts, because the mutant
  /// `refusesWhatIsUnderway` rejects pending writes when its leader steps down.
  var hasResponses: Bool {
    mutating get {
      output.writes.count + output.reads.count + output.refusals.count + output.membership.count
        + output.roleChanges.count > 0
    }
  }

  /// Answers whom the member has answered.
  mutating func answer(_ io: inout NodeIO<RaftPayload>) {
    if options.hostMutations.contains(.refusesWhatIsUnderway) {
      output.rejectIfSteppedDown(requests.writes)
    }
    for write in output.writes {
      guard let request = requests.take(write.request) else { continue }
      // Of a repetition the place is where it took effect, which is known from then.
      let isFirst = write.result.effect != .repeated
      io.reply(
        reply(to: request, write), to: request.id, logIndex: isFirst ? write.index.rawValue : nil)
    }
    for read in output.reads {
      guard let request = requests.take(read.request) else { continue }
      let index = member.appliedIndex.rawValue
      // What it waited for must be new enough, not only what it happens to have.
      io.note(.readServed(request: request.id, index: min(index, read.index.rawValue)))
      if case .custom(_, let argument) = request.command { answerRead(argument, request, &io) }
      guard case .get(let key) = request.command else { continue }
      let value = member.store.record(of: KeyID(key))?.value.identity
      io.reply(.value(value.map { Int64(bitPattern: $0) }), to: request.id, logIndex: index)
    }
    for refusal in output.refusals {
      guard let request = requests.take(refusal.request) else { continue }
      io.reply(.refused, to: request.id)
    }
    for answer in output.membership {
      guard let request = requests.take(answer.request) else { continue }
      if answer.problem == nil { checkConfirmedChange(request, &io) }
      io.reply(answer.problem == nil ? .done : .refused, to: request.id)
    }
    if !output.membership.isEmpty { membershipChecker.formerlyRemoved = Set(member.roster.removed) }
  }
}

extension RaftUnderTest {
  private func reply(
    to request: ClientRequest, _ write: MemberOutput.AppliedWrite
  ) -> ClientReply {
    switch (request.command, write.result.effect) {
    case (.put, _) where write.result.isRefused, (.compareAndSwap, _) where write.result.isRefused:
      .unsupported
    case (_, .sessionEnded): .sessionEnded
    case (_, .sessionOpened(let session)): .session(session.rawValue)
    case (.compareAndSwap, _): .swapped(write.result.succeeded)
    case (.custom, _): .custom(digest(of: write))
    default: .done
    }
  }
}

extension JointChange {
  /// Creates the change that an operator's word stands for; `value` has a bit for each node that is
  /// to vote.
  init?(_ word: String, _ value: Int64) {
    let voters = NodeSet(bits: UInt64(bitPattern: value)).nodes.map(\.member)
    switch word {
    case "joint": self = .voters(voters)
    case "jointDemote": self = .voters(voters, demotes: true)
    case "jointHeld": self = .voters(voters, isHeld: true)
    case "leaveJoint": self = .leave
    default: return nil
    }
  }
}

extension KeyID {
  /// The store's keys are dense: those of overloads, from a million on, follow those of clients.
  init(_ key: Int) {
    self.init(UInt32(clamping: key < 1_000_000 ? min(key, 999) : 1_000 + key % 1_000))
  }
}

extension Value {
  init(_ value: Int64) { self.init(identity: UInt64(bitPattern: value), sizeInBytes: 8) }
}
