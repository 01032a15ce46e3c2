// Which updates of a shared object its readers get, and what has become of the others.
extension SharedObjects {
  /// What has become of an update in one cluster.
  public enum Fate: Equatable, Sendable {
    case visible
    /// It has lost a conflict to this update, or to a deletion if that is nil.
    case lost(to: UInt64?)
    /// A later update, or a deletion if that is nil, has been made with knowledge of it.
    case replaced(by: UInt64?)
  }

  /// Returns the identities of the updates whose values the object `number` shows in `cluster`.
  /// Without a cluster, they are those that all will show when every update has arrived.
  public func visibleUpdates(of number: Int, in cluster: ClusterID?) -> [UInt64] {
    visibleFields(in: state(of: number, in: cluster)).compactMap(\.updateIdentity)
  }

  /// Returns the fate of the update `identity`, which `cluster` must have accepted. Without a
  /// cluster, it is the fate that it will have everywhere. A deletion counts as replaced.
  public func fate(of identity: UInt64, of number: Int, in cluster: ClusterID?) -> Fate {
    let state = state(of: number, in: cluster)
    let visible = visibleFields(in: state)
    if visible.contains(where: { $0.updateIdentity == identity }) { return .visible }
    let rival = visible.first { $0.path == field(setBy: identity) } ?? visible.last
    // A state keeps the records of concurrent updates, and drops those that others have seen.
    return state.has(identity)
      ? .lost(to: rival?.updateIdentity) : .replaced(by: rival?.updateIdentity)
  }

  private func visibleFields(in state: KeyState) -> [OwnedField] {
    guard let version = state.visible(under: rule) else { return [] }
    guard rule == .keepBoth else { return version.owned }
    return state.records.filter { version.writes.contains($0.stamp) }.flatMap(\.ownedFields)
  }
}

extension KeyState {
  fileprivate func has(_ identity: UInt64) -> Bool {
    records.contains { $0.ownedFields.contains { $0.updateIdentity == identity } }
  }
}

extension OwnedField {
  /// An update of a shared object writes its own identity as the value of a field.
  fileprivate var updateIdentity: UInt64? { value.map { UInt64(truncatingIfNeeded: $0) } }
}
