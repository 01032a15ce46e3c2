import FedsimControllers
import FedsimKeyValue
import FedsimSimKernel

/// The user of one region, who runs a script of commands and submits changes of Deployments.
struct KubectlUser: Sendable {
  /// One command in progress, with a connection of its own.
  private struct Session: Sendable {
    var client: APIClient
    /// The round trips that remain until the connection is open: one for TCP and one for TLS.
    var handshakes: Int = 2
    let actions: [UserAction]
    /// The number of `actions` that have succeeded.
    var done: Int = 0
    /// The ConfigMap that the command reads and changes, and the one that it creates and deletes.
    var permanent: ObjectID = 0
    var temporary: ObjectID = 0
    /// The change of a Deployment that the command makes instead of `actions`.
    var submission: APIRequest?
    let began: SimTime
    var callBegan: SimTime = .zero
  }

  /// The numbers of names that the user's ConfigMaps cycle through. At two commands per second, a
  /// name is used again only after a call's timeout.
  private static let permanentNames: Int = 128
  private static let temporaryNames: Int = 128

  private let process: ProcessID
  private let script: UserScript
  /// The ConfigMaps that the user's commands read and change in turn. The temporary ones follow.
  let configMaps: Range<ObjectID>
  /// The highest revision in a response, on which a user with a single ConfigMap bases an update.
  var revision: Revision = Revision(0)
  private var sessions: [Session] = []
  private var commandCount: Int = 0
  private var nextCommand: SimTime
  private var draws: Draws
  /// The submissions that have ended, for the cluster to collect.
  var endedSubmissions: [(request: APIRequest, status: APIResponse.Status)] = []

  init(_ index: Int, _ script: UserScript, _ context: inout ClusterContext) {
    (process, self.script) = (ProcessID(.user, index), script)
    // Commands that overlap stand for different people, whose patches must not conflict.
    let count = if case .every = script.pace { Self.permanentNames } else { 1 }
    let first = context.newID(count: count + Self.temporaryNames)
    configMaps = first..<first + count
    draws = context.draws(for: process, .user)
    nextCommand =
      script.commands.isEmpty ? .distantFuture : .zero + draws.duration(below: .seconds(1))
  }

  var nextDeadline: SimTime { sessions.reduce(nextCommand) { min($0, $1.client.nextDeadline) } }

  var connections: [APIMessage.Connection] { sessions.compactMap(\.client.connection) }

  /// The reports of the commands that are still in progress.
  var unfinishedCommands: [ClusterReport] {
    sessions.filter { $0.submission == nil }.map { unansweredCalls(of: $0, hasFailed: false) }
  }

  private func unansweredCalls(of session: Session, hasFailed: Bool) -> ClusterReport {
    // `done` includes a call that has failed.
    let answered = hasFailed ? max(0, session.done - 1) : session.done
    return .callsUnanswered(
      user: process.index, Array(session.actions[answered...]),
      isApply: session.actions == UserScript.apply, began: session.began, hasFailed: hasFailed)
  }

  /// Starts a command that sends `request`.
  mutating func submit(_ request: APIRequest, _ context: inout ClusterContext) {
    begin([], submission: request, &context)
  }

  mutating func receive(_ message: APIMessage, _ context: inout ClusterContext) {
    for index in sessions.indices { sessions[index].client.receive(message, &context) }
  }

  mutating func advance(_ context: inout ClusterContext) {
    for index in sessions.indices.reversed() {
      sessions[index].client.advance(&context)
      while let input = sessions[index].client.nextInput() {
        guard case .response(_, let response) = input else { continue }
        if continueSession(index, after: response, &context) { continue }
        end(sessions.remove(at: index), response.status, &context)
        break
      }
    }
    guard context.now >= nextCommand else { return }
    if case .every(let interval) = script.pace {
      nextCommand = context.now + interval
    } else {
      nextCommand = .distantFuture
    }
    begin(script.commands[commandCount % script.commands.count], submission: nil, &context)
    commandCount += 1
  }

  private mutating func begin(
    _ actions: [UserAction], submission: APIRequest?, _ context: inout ClusterContext
  ) {
    let location = context.layout.firstUserLocation + process.index
    var session = Session(
      client: APIClient(process, at: location, context.settings), actions: actions,
      permanent: configMaps.lowerBound + commandCount % configMaps.count,
      temporary: configMaps.upperBound + commandCount % Self.temporaryNames,
      submission: submission, began: context.now)
    session.client.send(APIRequest(.ping, 0, by: .user, timeout: .seconds(10)), &context)
    sessions.append(session)
  }

  /// Makes the session's next call. Returns false if the command has ended instead.
  private mutating func continueSession(
    _ index: Int, after response: APIResponse, _ context: inout ClusterContext
  ) -> Bool {
    if sessions[index].handshakes > 0 {
      sessions[index].handshakes -= 1
    } else if sessions[index].submission == nil {
      let (action, began) = (
        sessions[index].actions[sessions[index].done], sessions[index].callBegan
      )
      context.report(.callEnded(user: process.index, action, began: began, response))
      if response.isOK, action != .create, action != .delete {
        revision = max(revision, response.version.revision)
      }
      sessions[index].done += 1
      if sessions[index].done == sessions[index].actions.count { return false }
    } else {
      return false
    }
    guard response.status.isAnswer else { return false }
    var request = APIRequest(.ping, 0, by: .user, timeout: .seconds(10))
    if sessions[index].handshakes == 0 {
      request = sessions[index].submission ?? nextRequest(of: sessions[index])
    }
    if case .create(.configMap) = request.verb {
      context.report(.createSent(user: process.index, request.id))
    }
    sessions[index].callBegan = context.now
    sessions[index].client.send(request, &context)
    return true
  }

  private func nextRequest(of session: Session) -> APIRequest {
    let action = session.actions[session.done]
    let verb: APIRequest.Verb =
      switch action {
      case .create: .create(.configMap)
      case .update: .write(.renew(.configMap), expected: revision)
      case .patch: .patch(.renew(.configMap))
      case .delete: .delete(isFinal: true)
      case .get: .get
      case .list: .list
      case .cachedGet, .cachedList: .cachedRead
      case .staleUpdate: .write(.renew(.configMap), expected: Revision(1))
      case .emptyPatch: .patch(.replace(.configMap))
      }
    let isTemporary = action == .create || action == .delete
    return APIRequest(verb, isTemporary ? session.temporary : session.permanent, by: .user)
  }

  private mutating func end(
    _ session: Session, _ status: APIResponse.Status, _ context: inout ClusterContext
  ) {
    if let request = session.submission { return endedSubmissions.append((request, status)) }
    let isConnected = session.done > 0 && status != .connectionLost
    let failure: CommandFailureKind =
      status == .rejected ? .rejected : isConnected ? .etcd : .unreachable
    context.report(
      .commandEnded(
        user: process.index, isApply: session.actions == UserScript.apply, began: session.began,
        failure: status.isAnswer ? nil : failure))
    if !status.isAnswer { context.report(unansweredCalls(of: session, hasFailed: true)) }
    if case .pause(let range) = script.pace {
      nextCommand = context.now + draws.duration(in: range)
    }
  }
}
