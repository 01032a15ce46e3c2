import FedsimKeyValue

/// Aggregates the reports of member clusters into the status of a hub's object.
enum StatusController {
  /// Returns the write of the status, once all `targets` run the newest `template`; nil before
  /// that, and if the status is current.
  static func reconcile(
    _ object: KeyID, _ template: Store.KeyRecord, targets: [ClusterID], _ settings: HubSettings,
    _ context: AgentContext
  ) -> Mutation? {
    let key = context.catalogue.key(.status, of: object)
    let wanted = UInt64(bitPattern: template.modRevision.rawValue)
    guard !targets.isEmpty, context.store.record(of: key)?.value.identity != wanted,
      targets.allSatisfy({ context.isRunning(object, in: $0, settings) })
    else { return nil }
    return .put(key, Value(identity: wanted, sizeInBytes: RemoteWrite.reportBytes))
  }

  /// Returns the deletions of the pod statuses of `object` that have no Work. A first report leaves
  /// one behind if it commits just after the deletion of its Work. O(member clusters).
  static func deletionsOfStrayReadiness(
    of object: KeyID, _ settings: HubSettings, _ context: AgentContext
  ) -> [Mutation] {
    guard settings.waitsForPods(of: object) else { return [] }
    return settings.members.flatMap { member -> [Mutation] in
      guard context.record(.rolledOut(member.id), of: object) != nil,
        context.record(.work(member.id), of: object) == nil
      else { return [] }
      let roles: [ObjectRole] = [.readiness(member.id), .rolledOut(member.id)]
      return roles.map { .delete(context.catalogue.key($0, of: object)) }
    }
  }
}

extension AgentContext {
  /// Returns whether `member` has reported that it has applied its current Work for `object`.
  func hasApplied(_ object: KeyID, in member: ClusterID) -> Bool {
    guard let work = record(.work(member), of: object),
      let report = record(.report(member), of: object)
    else { return false }
    return report.value.identity >= UInt64(bitPattern: work.modRevision.rawValue)
  }

  /// Returns whether `member` has applied its Work for `object`, and has reported all of its pods
  /// as ready if the hub waits for them.
  func isRunning(_ object: KeyID, in member: ClusterID, _ settings: HubSettings) -> Bool {
    hasApplied(object, in: member)
      && (!settings.waitsForPods(of: object)
        || record(.rolledOut(member), of: object)?.value.identity
          == record(.work(member), of: object)?.value.identity)
  }
}
