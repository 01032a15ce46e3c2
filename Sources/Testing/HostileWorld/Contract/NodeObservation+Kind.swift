/// The cases of `NodeObservation` without payloads. The kinds that nodes reported show which
/// invariants a test was able to check.
public enum NoteKind: Int, CaseIterable, Hashable, Sendable {
  case voted, campaigned, appended, truncated, durable, durableVote, acknowledged, committed
  case applied, configured, appliedConfiguration, snapshotTaken, snapshotInstalled, readServed
  case writeApplied, recovered, appending, sendingSnapshot, misconduct, store, mark, told
}

extension NodeObservation {
  /// The case of this observation, without its payload.
  @inlinable public var kind: NoteKind {
    switch self {
    case .voted: .voted
    case .campaigned: .campaigned
    case .appended: .appended
    case .truncated: .truncated
    case .durable: .durable
    case .durableVote: .durableVote
    case .acknowledged: .acknowledged
    case .committed: .committed
    case .applied: .applied
    case .configured: .configured
    case .appliedConfiguration: .appliedConfiguration
    case .snapshotTaken: .snapshotTaken
    case .snapshotInstalled: .snapshotInstalled
    case .readServed: .readServed
    case .writeApplied: .writeApplied
    case .recovered: .recovered
    case .appending: .appending
    case .sendingSnapshot: .sendingSnapshot
    case .misconduct: .misconduct
    case .store: .store
    case .mark: .mark
    case .told: .told
    }
  }

  @inlinable var kindBit: UInt64 { 1 << UInt64(truncatingIfNeeded: kind.rawValue) }
}

extension RunCounts {
  /// Returns whether any node reported an observation of this kind.
  public func noted(_ kind: NoteKind) -> Bool { noteKinds >> UInt64(kind.rawValue) & 1 == 1 }
}
