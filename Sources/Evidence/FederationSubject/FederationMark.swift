import Federation
import HostileWorld

/// Limits and mishaps that a campaign of a federation should come to.
public enum FederationMark: Int, CaseIterable, Sendable {
  case commitLost, commitUnheard, commitTimedOut, commitRejected, newsCompacted, callRefused
  case listOfSeveralPages, copiesSwept, streamDead
  case watchCompacted, watchExpired, frameMissing
  case copyChangedByHand, memberGivenUp

  /// The names, in the order of the numbers.
  public static var names: [String] { allCases.map { "\($0)" } }

  /// The names of those that `strategy` can come to.
  public static func names(of strategy: FederationOptions.Strategy) -> [String] {
    allCases.filter { $0.concerns(strategy) }.map { "\($0)" }
  }

  private func concerns(_ strategy: FederationOptions.Strategy) -> Bool {
    let lists = strategy.way != .gossip && strategy.way != .hubPush
    return switch self {
    case .commitLost, .commitUnheard, .commitTimedOut, .commitRejected, .newsCompacted: true
    case .callRefused: strategy.way != .gossip
    case .listOfSeveralPages, .copiesSwept, .streamDead: lists
    case .watchCompacted, .watchExpired, .frameMissing: lists && strategy.way != .snapshotDiff
    case .copyChangedByHand: strategy.correctsDrift
    case .memberGivenUp: strategy.isKarmada
    }
  }

  /// The mark that `effect` shows, if any.
  init?(_ effect: AgentEffect) {
    switch effect {
    case .send(.stream(.nextPage), _, _): self = .listOfSeveralPages
    case .send(.stream(.acknowledge(_, _, true)), _, _): self = .frameMissing
    case .observe(.listed(_, 1..., _), _): self = .copiesSwept
    case .observe(.streamDead, _): self = .streamDead
    case .observe(.listing(.compacted), _): self = .watchCompacted
    case .observe(.streamClosed(.expired), _): self = .watchExpired
    case .evicted: self = .memberGivenUp
    default: return nil
    }
  }
}

extension NodeIO<AgentPayload> {
  mutating func mark(_ mark: FederationMark) { note(.mark(mark.rawValue)) }
}
