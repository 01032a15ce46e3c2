import FedsimSimKernel

/// One candidate of an add-on, such as a federation's agent or a GitOps controller. Each
/// control-plane machine has one. It only holds the Lease; the add-on's work is done by its host.
struct AddOnProcess: Sendable {
  /// The time that a process without a Lease needs to start and to fill its caches (assumed).
  private static let startTime: SimDuration = .seconds(3)

  var client: APIClient
  /// The election; nil if the add-on needs no Lease.
  private var elector: LeaderElector?
  /// The time at which such an add-on begins to work; nil once it has.
  private var readyAt: SimTime?

  /// Creates a candidate that starts at `time`. With a `lease`, it has led since before the run.
  init(
    on machine: Int, identity: Int, at time: SimTime, holding lease: StoredObject?,
    _ context: inout ClusterContext
  ) {
    guard let timers = context.layout.addOns?.election else {
      preconditionFailure("the cluster has no add-on")
    }
    let id = ProcessID(.addOn, machine)
    client = APIClient(id, at: machine, context.settings)
    guard context.layout.addOns?.needsLease == true else {
      readyAt = time == .zero ? nil : time + Self.startTime
      return
    }
    var draws = context.draws(for: id, .election)
    draws.count = UInt64(identity) << 24
    let first = time + (time == .zero ? draws.duration(below: timers.retryPeriod) : .zero)
    elector = LeaderElector(
      nil, leaseID: context.addOnLeaseID, timers, identity: identity, holding: lease, at: first,
      draws: draws)
  }

  var isLeader: Bool { elector.map { $0.role == .leader } ?? (readyAt == nil) }
  var hasExited: Bool { elector?.role == .exited }
  var nextDeadline: SimTime {
    min(client.nextDeadline, elector?.nextDeadline ?? readyAt ?? .distantFuture)
  }

  mutating func advance(_ context: inout ClusterContext) {
    let wasLeader = isLeader
    client.advance(&context)
    while let input = client.nextInput() {
      guard case .response(let request, let response) = input, request.caller == .election else {
        continue
      }
      elector?.complete(request, response, &client, &context)
    }
    elector?.advance(&client, &context)
    if let time = readyAt, time <= context.now { readyAt = nil }
    guard isLeader != wasLeader else { return }
    context.effects.append(.addOn(.leading(machine: client.process.index, isLeader)))
  }
}
