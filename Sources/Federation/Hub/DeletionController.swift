import FedsimKeyValue
import FedsimSimKernel

/// Removes the Works and the other records of a hub's objects that are being deleted.
struct DeletionController: Sendable {
  /// The time at which each foreground deletion stops waiting for its clusters. Never iterated.
  private(set) var graceEnds: [KeyID: SimTime] = [:]

  /// Returns the next transactions for an object that has the deletion `mark`. The object goes when
  /// its Works are gone, or when the grace period is over.
  mutating func finalize(
    _ object: KeyID, mark: Store.KeyRecord, _ scheduler: HubScheduler, _ works: WorkController,
    _ context: AgentContext
  ) -> [[Mutation]] {
    let (members, settings) = (holders(of: object, scheduler, context), works.settings)
    let grace = settings.deletion == .foreground ? settings.deletionGrace : nil
    graceEnds[object] = grace.map { SimTime(nanoseconds: Int64(mark.value.identity)) + $0 }
    guard members.isEmpty || graceEnds[object] ?? .distantFuture <= context.now else {
      return members.compactMap { works.removal(ofWorkFor: $0, of: object, context) }
    }
    graceEnds[object] = nil
    return [[.delete(object), .delete(context.catalogue.key(.deletion, of: object))]]
  }

  /// Returns the next transactions for an object that is gone: first its Works, then the rest.
  func collectGarbage(
    of object: KeyID, _ scheduler: inout HubScheduler, _ works: WorkController,
    _ context: AgentContext
  ) -> [[Mutation]] {
    let members = holders(of: object, scheduler, context)
    guard members.isEmpty else {
      return members.compactMap { works.removal(ofWorkFor: $0, of: object, context) }
    }
    scheduler.forget(object)
    let rest = [ObjectRole.binding, .status, .deletion].filter {
      context.record($0, of: object) != nil
    }
    return rest.isEmpty ? [] : [rest.map { .delete(context.catalogue.key($0, of: object)) }]
  }

  /// Returns the clusters that have a Work for `object`.
  private func holders(of object: KeyID, _ scheduler: HubScheduler, _ context: AgentContext)
    -> [ClusterID]
  {
    (scheduler.targets[object] + (scheduler.leaving[object] ?? [])).filter {
      context.record(.work($0), of: object) != nil
    }
  }
}

extension Value {
  /// The stand-in for an object that is to be removed: in its work, and with an agent that has
  /// to confirm it also in place of the copy, until the work is gone.
  public static let removal = Value(identity: 0, sizeInBytes: MirrorCursor.sizeInBytes)
  public var isRemoval: Bool { identity == 0 }

  /// The same version without a payload: what stays of a shared object that was deleted.
  public var asTombstone: Value {
    Value(identity: identity, sizeInBytes: MirrorCursor.sizeInBytes)
  }
}

extension FederationSetup {
  /// Returns the mutation that a client's deletion of `object` writes at `now` in the `store` of
  /// its owner: a mark alone if its copies must be gone first.
  public func deletion(
    of object: KeyID, in store: Store, _ catalogue: ObjectCatalogue, at now: SimTime
  ) -> Mutation {
    let key = catalogue.key(.deletion, of: object)
    guard placement?.deletion == .foreground, catalogue.owner(of: object) == authority,
      store.record(of: object) != nil
    else { return .delete(object) }
    let mark = Value(
      identity: UInt64(now.nanoseconds), sizeInBytes: MirrorCursor.sizeInBytes)
    return .put(key, store.record(of: key)?.value ?? mark)
  }
}
