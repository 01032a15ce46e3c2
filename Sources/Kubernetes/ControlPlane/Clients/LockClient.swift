import FedsimControllers
import FedsimSimKernel

/// The Patroni of one service on one node. It only writes to the API once in each loop, as it does
/// to renew or take a lock, and reports whether that has succeeded (patroni, dcs/kubernetes.py).
public struct LockClient: Sendable {
  public enum Progress: Sendable {
    /// etcd has committed a write.
    case stored
    /// The loop has ended with a response, or without one after its retry timeout.
    case acknowledged, abandoned
  }

  public struct Settings: Equatable, Sendable {
    public let service: Int
    public let node: Int
    let loopWait: SimDuration
    let retryTimeout: SimDuration
    /// The offset of its loops from whole multiples of `loopWait`.
    let phase: SimDuration

    public init(
      service: Int, node: Int, loopWait: SimDuration, retryTimeout: SimDuration, phase: SimDuration
    ) {
      (self.service, self.node) = (service, node)
      (self.loopWait, self.retryTimeout, self.phase) = (loopWait, retryTimeout, phase)
    }
  }

  let settings: Settings
  var client: APIClient
  /// The start of the current loop; nil between two loops.
  private var loopBegan: SimTime?
  /// The time of the next request; the distant future while one is in flight.
  private var nextRequest: SimTime
  private var backoff: DoublingBackoff = DoublingBackoff(.milliseconds(100)...(.seconds(1)))

  /// Creates a client whose first loop begins now.
  init(_ process: ProcessID, _ settings: Settings, _ context: ClusterContext) {
    self.settings = settings
    client = APIClient(process, at: context.layout.nodes[settings.node], context.settings)
    nextRequest = context.now
  }

  var nextDeadline: SimTime { min(client.nextDeadline, nextRequest) }

  mutating func advance(_ context: inout ClusterContext) {
    client.advance(&context)
    while let input = client.nextInput() {
      if case .response(_, let response) = input { complete(response, &context) }
    }
    guard context.now >= nextRequest else { return }
    let began = loopBegan ?? context.now
    loopBegan = began
    nextRequest = .distantFuture
    // With one address for the API, each of two tries gets half of the time.
    let timeout = min(settings.retryTimeout / 2, began + settings.retryTimeout - context.now)
    let holder = settings.service * context.layout.nodes.count + settings.node
    let request = APIRequest(
      .put(.lease(holder: holder)), KubernetesLayout.eventID, by: .addOn, timeout: timeout)
    client.send(request, &context)
  }

  private mutating func complete(_ response: APIResponse, _ context: inout ClusterContext) {
    guard let began = loopBegan else { preconditionFailure("a response came between two loops") }
    if response.status == .timedOut { client.disconnect(wasSilent: true, &context) }
    if !response.isOK {
      nextRequest = context.now + backoff.next()
      if nextRequest < began + settings.retryTimeout { return }
    }
    context.report(
      .lockWrite(
        service: settings.service, node: settings.node, response.isOK ? .acknowledged : .abandoned))
    let intoLoop = (began + settings.phase).nanoseconds % settings.loopWait.nanoseconds
    nextRequest = max(context.now, began + settings.loopWait - SimDuration(nanoseconds: intoLoop))
    loopBegan = nil
    backoff.reset()
  }
}

extension KubernetesCluster {
  /// Starts those of the `wanted` clients that do not run, and stops all others.
  public mutating func runLockClients(_ wanted: [LockClient.Settings], at now: SimTime) {
    context.now = now
    for index in lockClients.indices {
      guard let settings = lockClients[index]?.settings, !wanted.contains(settings) else {
        continue
      }
      lockClients[index]?.client.disconnect(wasSilent: false, &context)
      lockClients[index] = nil
    }
    forgetClosedConnections()
    for settings in wanted where !lockClients.contains(where: { $0?.settings == settings }) {
      let index = lockClients.firstIndex { $0 == nil } ?? lockClients.count
      if index == lockClients.count {
        lockClients.append(nil)
        hosts[Int(ProcessID.Kind.lockClient.rawValue)].append(Host())
      }
      let process = ProcessID(.lockClient, index)
      lockClients[index] = LockClient(process, settings, context)
      run(process)
    }
  }

  /// Reports `change` if it is the write of a lock client, which may have given it up by now.
  mutating func reportLockWrite(_ change: ObjectChange) {
    guard change.id == KubernetesLayout.eventID, !lockClients.isEmpty,
      case .lease(let holder?) = change.version.object
    else { return }
    let (service, node) = holder.quotientAndRemainder(dividingBy: context.layout.nodes.count)
    context.report(.lockWrite(service: service, node: node, .stored))
  }

  /// Returns whether the messages of `process` pass, which for a pod depends on its node.
  func isConnected(_ process: ProcessID) -> Bool {
    guard process.kind == .lockClient else {
      return self[process].freezes == 0 && self[process].isRunning
    }
    guard let node = lockClients[process.index]?.settings.node else { return false }
    return self[kubelet(of: node)].isRunning && !isCutOff(node)
  }
}
