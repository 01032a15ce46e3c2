import FedsimHostileWorld
import FedsimSimKernel

/// A condition on the state of all nodes, which must hold always or after the faults have ended.
///
///     .always("one leader") { nodes in nodes.count { $0.isLeader } <= 1 }
///     .eventually("a leader", within: .seconds(5)) { nodes in nodes.contains { $0.isLeader } }
///
/// Leave `isolation` at its default. An invariant that is created on an actor, such as in a
/// `@MainActor` test, makes the trials run on the test's own thread, where traps are not caught.
public struct ClusterInvariant<Node: SimulatedNode> {
  /// When the condition is evaluated.
  enum Schedule: Equatable {
    /// After every step that may have changed what the condition reads.
    case afterChanges
    case afterEveryStep
    /// Once, so long after the cluster has recovered.
    case afterRecovery(SimDuration)
  }

  let name: String
  let schedule: Schedule
  /// Whether the closures belong to an actor, so that no other thread may call them.
  let isIsolated: Bool
  private let describe: ((Node) -> Any)?
  /// Returns the condition for a new trial, with a memory of its own.
  let makeCondition: () -> (ClusterState<Node>) -> Bool

  /// Returns an invariant that fails as soon as `condition` returns false. The report then prints
  /// what `showing` returns for each node.
  public static func always(
    _ name: String, showing: ((Node) -> Any)? = nil, isolation: (any Actor)? = #isolation,
    _ condition: @escaping (ClusterState<Node>) -> Bool
  ) -> Self {
    Self(name: name, schedule: .afterChanges, isIsolated: isolation != nil, describe: showing) {
      condition
    }
  }

  /// Returns an invariant that also depends on earlier states, such as the values that were ever
  /// chosen. `condition` can change a memory, which is `initial` at the start of each trial and
  /// survives all crashes. It must be a value type.
  public static func always<Memory>(
    _ name: String, remembering initial: Memory, showing: ((Node) -> Any)? = nil,
    isolation: (any Actor)? = #isolation,
    _ condition: @escaping (ClusterState<Node>, inout Memory) -> Bool
  ) -> Self {
    Self(name: name, schedule: .afterEveryStep, isIsolated: isolation != nil, describe: showing) {
      var memory = initial
      return { condition($0, &memory) }
    }
  }

  /// Returns an invariant that must hold at one instant of each trial: `within` after all faults
  /// have ended and every client has been served again. The trial continues until then, and until
  /// no node is in a blocking sync. A member that is still down violates the invariant.
  public static func eventually(
    _ name: String, within: SimDuration, showing: ((Node) -> Any)? = nil,
    isolation: (any Actor)? = #isolation, _ condition: @escaping (ClusterState<Node>) -> Bool
  ) -> Self {
    Self(
      name: name, schedule: .afterRecovery(within), isIsolated: isolation != nil, describe: showing
    ) { condition }
  }

  /// The `within` of an `eventually` invariant; nil for others.
  var delay: SimDuration? { if case .afterRecovery(let delay) = schedule { delay } else { nil } }

  /// Returns the check of an `eventually` invariant in a trial with `memberCount` members.
  func eventualCheck(memberCount: Int) -> EventualCheck<Node>? {
    guard let delay else { return nil }
    let condition = makeCondition()
    return EventualCheck(name: name, delay: delay) { nodes, missing, now in
      let state = ClusterState(nodes, memberCount: memberCount, now: now)
      var moment = "\(delay) after the faults had ended and the last client was served"
      if !missing.isEmpty {
        moment += ", because \(missing.listed) halted and did not start again"
      } else if state.isEmpty {
        moment += ", because no node is running"
      } else if condition(state) {
        return nil
      }
      return finding(.liveness, in: state, when: moment, nodes: missing + state.ids)
    }
  }

  /// Returns the violation of this invariant in `state`. `moment` completes "does not hold".
  func finding(
    _ kind: FindingClass, in state: ClusterState<Node>, when moment: String, nodes: [NodeID]
  ) -> Finding {
    let shown = state.lines(showing: describe)
    return Finding(
      kind, Finding.userInvariant, site: name,
      "\"\(name)\" does not hold \(moment)" + shown, at: state.now, nodes: nodes)
  }
}

extension Finding {
  /// The `invariant` of a finding that a `ClusterInvariant` made. Its name is the `site`.
  static let userInvariant: String = "Invariant"

  /// Whether a test's own condition did not hold by its deadline.
  var isMissedDeadline: Bool { kind == .liveness && invariant == Self.userInvariant }
}

/// What a campaign must know of a test's invariants, without the type of their nodes.
@usableFromInline struct InvariantTraits {
  private(set) var isEmpty: Bool = true
  /// Whether any of them belongs to an actor.
  private(set) var isIsolated: Bool = false
  /// The reasons why they cannot be checked.
  private(set) var problems: [String] = []

  @usableFromInline init() {}

  @usableFromInline init<Node>(_ invariants: [ClusterInvariant<Node>]) {
    isEmpty = invariants.isEmpty
    isIsolated = invariants.contains(where: \.isIsolated)
    problems = invariants.compactMap { invariant in
      invariant.delay?.problem(as: "within of \"\(invariant.name)\"")
    }
  }
}

extension SimDuration {
  /// Returns the reason why a run cannot wait this long; nil if it can. `name` is the setting.
  func problem(as name: String) -> String? {
    .zero ... .seconds(3_600) ~= self ? nil : "\(name) is \(self), must be 0 to 1 hour"
  }
}
