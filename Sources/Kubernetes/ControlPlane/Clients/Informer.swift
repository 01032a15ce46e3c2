import FedsimControllers
import FedsimSimKernel

/// Keeps a process's watch open. After an orderly end, a refused connection or a rejection it
/// resumes; after silence, or if the server lacks the history, it lists first (client-go,
/// tools/cache/reflector.go).
struct Informer: Sendable {
  /// The shortest and the longest wait after a failure.
  static let backoff: ClosedRange<SimDuration> = .milliseconds(800) ... .seconds(60)

  private var reflector: Reflector
  /// The last time at which the process's cache was known to be current.
  private var currentAt: SimTime = .zero
  /// The time at which the watch was interrupted; nil if it was not, or has been restored.
  private var interruptedAt: SimTime?

  /// Creates an informer whose watch is open, or a stopped one.
  init(isWatching: Bool, draws: Draws) {
    // `APIClient` detects silence, so the reflector's own timeout is never reached.
    var policy = Reflector.Policy(backoff: Self.backoff, idleTimeout: .seconds(1 << 30))
    policy.backoffResetsAfter = .seconds(120)
    reflector = Reflector(policy, draws: draws)
    guard isWatching else { return }
    reflector.open(isList: false, at: .zero)
    _ = reflector.confirmWatch()
  }

  var nextDeadline: SimTime { reflector.nextDeadline }
  var isWatching: Bool { reflector.phase == .watching }

  /// Begins with a list, as a process does that has no cache yet.
  mutating func start(_ client: inout APIClient, _ context: inout ClusterContext) {
    reflector.relistReason = .first
    open(&client, &context)
  }

  mutating func advance(_ client: inout APIClient, _ context: inout ClusterContext) {
    if reflector.fireTimers(at: context.now) == .reopen { open(&client, &context) }
  }

  private mutating func open(_ client: inout APIClient, _ context: inout ClusterContext) {
    let isList = reflector.relistReason != nil
    reflector.open(isList: isList, at: context.now)
    client.send(
      APIRequest(isList ? .listAll : .watch(since: currentAt), 0, by: .informer), &context)
  }

  mutating func handleEnd(wasSilent: Bool, at now: SimTime) {
    guard reflector.phase == .watching else { return }
    (currentAt, interruptedAt) = (now, now)
    if wasSilent { reflector.relistReason = .silent }
    _ = reflector.backOff(at: now)
  }

  /// Handles the response to a list or to the opening of a watch.
  mutating func complete(
    _ response: APIResponse, _ client: inout APIClient, _ context: inout ClusterContext
  ) {
    switch response.status {
    case .ok where reflector.phase == .fetching:
      reflector.finishList(pollAt: nil)
      currentAt = context.now
      open(&client, &context)
    case .ok:
      _ = reflector.confirmWatch()
      if let began = interruptedAt.take() {
        context.report(.watchRestored(after: context.now - began))
      }
    case .expired where reflector.handleCompaction(): open(&client, &context)
    default: _ = reflector.backOff(at: context.now)
    }
  }
}
