import FedsimControllers
import FedsimFederation
import FedsimHostileWorld

/// The coverage points that a campaign of federation trials is expected to reach.
public enum FederationMark: Int, CaseIterable, Sendable {
  case commitLost, commitUnheard, commitTimedOut, commitRejected, newsCompacted, callRefused
  case listOfSeveralPages, copiesSwept, streamDead
  case watchCompacted, watchExpired, frameMissing
  case copyChangedByHand, memberGivenUp, rolloutStuck, controllersStopped

  /// The names of all marks, indexed by raw value.
  public static var names: [String] { allCases.map { "\($0)" } }

  /// Returns the names of the marks that trials of `strategy` can reach.
  public static func names(of strategy: FederationOptions.Strategy) -> [String] {
    allCases.filter { $0.isReachable(in: strategy.design) }.map { "\($0)" }
  }

  private func isReachable(in design: FederationDesign) -> Bool {
    let lists = design.strategy.carrier != .gossip && design.strategy.carrier != .push
    return switch self {
    case .commitLost, .commitUnheard, .commitTimedOut, .commitRejected, .newsCompacted: true
    case .callRefused: design.strategy.carrier != .gossip
    case .listOfSeveralPages, .copiesSwept, .streamDead: lists
    case .watchCompacted, .watchExpired, .frameMissing: lists && design.strategy.carrier != .list
    case .copyChangedByHand: design.correctsDrift
    case .memberGivenUp: design.isKarmada
    case .rolloutStuck, .controllersStopped: design.tracksReadiness
    }
  }

  /// Creates the mark that `effect` reaches; nil if it reaches none.
  init?(_ effect: AgentEffect) {
    switch effect {
    case .send(.stream(.nextPage), _, _): self = .listOfSeveralPages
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
  /// Reports that the trial has reached `mark`.
  mutating func recordCoverage(_ mark: FederationMark) { note(.mark(mark.rawValue)) }
}
