import FedsimSimKernel

/// A client in a run: one call at a time. It asks one node after another (see `ClientRoute`),
/// and gives up after its timeout; an unknown outcome retires its process. Under a
/// session it asks again instead, until there is an answer or the session ends.
@usableFromInline struct ClientState: Sendable {
  @usableFromInline var script: ClientScript
  /// Place of the next operation of the script.
  @usableFromInline var position = 0
  /// The node to ask.
  @usableFromInline var node: NodeID
  @usableFromInline var route = ClientRoute()
  /// Whether part of the present timeout had passed when the client turned to `node`.
  @usableFromInline var hasMoved = false
  /// The factor on its timeout. After the faults, it doubles with each response that comes too
  /// late, up to eight, so that the client's impatience does not keep a slow cluster from serving
  /// it.
  @usableFromInline var patience: Int64 = 1
  /// Processes so far.
  @usableFromInline var retired = 0
  @usableFromInline var sequence = 0
  /// The session of this process, if it has one, and whether it still wants one.
  @usableFromInline var session: Int64?
  @usableFromInline var wantsSession: Bool
  /// Number of the turn that is due: an older one is void.
  @usableFromInline var turn = 0
  /// The call in progress, by its place in the history.
  @usableFromInline var call: Int?
  /// An attempt is under way whose outcome is unknown.
  @usableFromInline var isAsking = false
  /// Calls beyond the script: those of an operator, or the one that shows recovery.
  @usableFromInline var extra: [ClientCommand] = []
  /// It must get one more answer for the run to count as recovered.
  @usableFromInline var owesAnswer = false
  /// Whether it sends a request again after a refusal, or after a timeout under a session.
  @usableFromInline var retries: Bool = true
  /// The last response that arrived in time, including refusals.
  @usableFromInline var lastReply: ClientReply?
  /// Calls made to show recovery.
  @usableFromInline var recoveryCalls: Int64 = 0

  init(_ script: ClientScript) {
    self.script = script
    node = script.first
    wantsSession = script.hasSession
  }

  /// The process that calls now. No two clients share one.
  @usableFromInline var process: Int { script.id + retired * (ClientScript.limit + 1) }

  /// An outcome stays unknown: another process goes on.
  @usableFromInline mutating func retire() {
    retired += 1
    sequence = 0
    session = nil
  }

  /// The clients of `trial`, by ID, and the operator if the plan needs one.
  @usableFromInline static func all(of trial: Trial) -> [ClientState] {
    var all = trial.clients.sorted { $0.id < $1.id }.map { ClientState($0) }
    if trial.faults.faults.contains(where: { $0.kind == .admin }) { all.append(.operator) }
    return all
  }

  /// The client that sends the commands of `admin` faults.
  static var `operator`: ClientState {
    ClientState(ClientScript(id: OperationRecord.operatorClient, timeout: .seconds(10)))
  }

  /// The call that shows recovery: like the last of the script, with a value of its own.
  @usableFromInline mutating func recoveryCommand() -> ClientCommand? {
    guard let last = script.operations.last?.command else { return nil }
    recoveryCalls += 1
    return last.writing(Int64(script.id + 1) * 1_000_000 + 900_000 + recoveryCalls)
  }
}

extension ClientCommand {
  /// Returns the command with `value` as the value that it writes, if it writes one.
  func writing(_ value: Int64) -> ClientCommand {
    switch self {
    case .put(let key, _): return .put(key: key, value: value)
    case .compareAndSwap(let key, let expected, _):
      return .compareAndSwap(key: key, expected: expected, value: value)
    default: return self
    }
  }
}
