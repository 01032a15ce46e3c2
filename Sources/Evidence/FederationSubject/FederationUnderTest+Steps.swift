import FedsimFederation
import FedsimHostileWorld
import FedsimKeyValue
import FedsimSimKernel

/// A step of a `TestCluster` that reaches a cluster as an operator's command of this name.
package enum FederationStep: String {
  case export, withdraw, deleteObject
}

// The steps that a test takes. Each is one transaction.
extension FederationUnderTest {
  /// Commits the step `name`, and answers `request`. `object` is the one that a deletion names.
  mutating func takeStep(
    named name: String, object: Int, for request: RequestID, _ io: inout NodeIO<AgentPayload>
  ) {
    switch FederationStep(rawValue: name) {
    case .export where !exportKeys.isEmpty:
      commit(scriptedExport, .client(request), &io)
    case .withdraw where !exportKeys.isEmpty:
      let keys = exportKeys.filter { store.record(of: $0) != nil || hasPendingWrite($0) }
      commit(keys.map { .delete($0) }, .client(request), &io)
    case .deleteObject where 0..<options.objects ~= object:
      delete(KeyID(UInt32(catalogue.clusterCount + object)), for: request, &io)
    default: io.reply(.unsupported, to: request)
    }
  }

  private mutating func delete(
    _ key: KeyID, for request: RequestID, _ io: inout NodeIO<AgentPayload>
  ) {
    if let redirect = redirect(ofWriteTo: key) { return io.reply(redirect, to: request) }
    if hasPendingWrite(key) { return io.reply(.refused, to: request) }
    commit([setup.deletion(of: key, in: store, catalogue, at: io.now)], .client(request), &io)
  }

  /// The mutations that export the service, in a version that is newer than all earlier ones.
  var scriptedExport: [Mutation] {
    let counter = UInt64(store.revision.rawValue) + UInt64(commits.count) + 1
    return service?.export(from: agent.cluster, counter: counter) ?? []
  }

  /// Returns whether the recovered `transactions` include the first export. A restart then leaves
  /// the service as the test's last step has left it.
  func hasEverExported(in transactions: [[Mutation]]) -> Bool {
    let keys = exportKeys
    return transactions.joined().contains { keys.contains($0.key) }
  }
}
