import FedsimKeyValue
import FedsimSimKernel

/// The API client of a controller that is not part of Kubernetes. It watches Deployments and their
/// EndpointSlices, applies specs, and carries transactions. It repeats no call that has failed.
struct Applier: Sendable {
  private let role: ApplierRole
  var client: APIClient
  private var informer: Informer
  /// The spec that is being applied to each Deployment, and its remaining reads. Never iterated.
  private var applies: [ObjectID: (spec: APIObject.Deployment.Spec, reads: Int)] = [:]
  /// The newest revision of each object that has been passed on. Never iterated.
  private var revisions: [ObjectID: Revision] = [:]

  /// Creates a client at `location`. If it `isWatching`, it has done so since before the run.
  init(_ role: ApplierRole, at location: Int, isWatching: Bool, _ context: inout ClusterContext) {
    let id = ProcessID(.applier, role.rawValue)
    self.role = role
    client = APIClient(id, at: location, server: role == .local ? location : nil, context.settings)
    informer = Informer(isWatching: isWatching, draws: context.draws(for: id, .informer))
    if isWatching {
      _ = client.connect(isEstablished: true, &context)
    } else {
      informer.start(&client, &context)
    }
  }

  var nextDeadline: SimTime { min(client.nextDeadline, informer.nextDeadline) }

  /// Reads the Deployment `id` so many times, and then patches it unless it has `spec` already.
  mutating func apply(
    _ spec: APIObject.Deployment.Spec, to id: ObjectID, reads: Int, _ context: inout ClusterContext
  ) {
    precondition(applies[id] == nil, "a Deployment was applied twice at once")
    applies[id] = (spec, max(0, reads - 1))
    let verb: APIRequest.Verb = reads > 0 ? .get : .patch(.deploymentSpec(spec))
    client.send(APIRequest(verb, id, by: .addOn), &context)
  }

  mutating func advance(_ context: inout ClusterContext) {
    client.advance(&context)
    handleInputs(&context)
    informer.advance(&client, &context)
  }

  mutating func handleInputs(_ context: inout ClusterContext) {
    while let input = client.nextInput() {
      switch input {
      case .watchEnded(let wasSilent): informer.handleEnd(wasSilent: wasSilent, at: context.now)
      case .changes(let changes): for change in changes { observe(change, &context) }
      case .snapshot(let versions):
        for id in versions.indices {
          observe(ObjectChange(id: id, version: versions[id]), &context)
        }
      case .response(let request, let response) where request.caller == .informer:
        informer.complete(response, &client, &context)
      case .response(let request, let response): complete(request, response, &context)
      }
    }
  }

  private mutating func observe(_ change: ObjectChange, _ context: inout ClusterContext) {
    let event: AddOnEvent
    switch change.version.object {
    case .deployment(let deployment):
      event = .observed(role, change.id, deployment, change.version.revision)
    case .endpointSlice(let deployment, let ready, let asOf) where role == .local:
      event = .listed(deployment: deployment, ready: ready, asOf: asOf)
    default: return
    }
    guard change.version.revision > revisions[change.id] ?? Revision(0) else { return }
    revisions[change.id] = change.version.revision
    context.effects.append(.addOn(event))
  }

  private mutating func complete(
    _ request: APIRequest, _ response: APIResponse, _ context: inout ClusterContext
  ) {
    if case .transaction = request.verb {
      let failure: EtcdRequest.Outcome = response.status == .conflict ? .comparisonFailed : .failed
      let outcome = response.isOK ? .done(response.version.revision) : failure
      return context.effects.append(.addOn(.transactionEnded(key: request.key, outcome)))
    }
    let id = request.id
    guard let (spec, reads) = applies.removeValue(forKey: id) else {
      preconditionFailure("a call outlived its apply")
    }
    if response.isOK {
      observe(ObjectChange(id: id, version: response.version), &context)
      if reads > 0 || response.version.object?.deployment?.spec != spec {
        return apply(spec, to: id, reads: reads, &context)
      }
    }
    context.effects.append(.addOn(.applyEnded(role, id, succeeded: response.isOK)))
  }
}
