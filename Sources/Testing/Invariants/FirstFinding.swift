import FedsimHostileWorld
import FedsimSimKernel

/// Keeps the first broken promise.
struct FirstFinding: Sendable {
  private(set) var finding: Finding?
  /// Asked after each event, where a look at `finding` would copy it.
  private(set) var isFound = false
  /// Data was lost beyond the budget: from then on nothing can be held against the subject.
  var isSuspended = false
  /// The invariants that are checked; nil for all.
  var only: [Invariant]?
  /// The same of pledges.
  var pledges: [ExtendedInvariant]?

  mutating func report(
    _ invariant: Invariant, _ site: String, at time: SimTime, _ nodes: [NodeID],
    _ message: () -> String
  ) {
    guard only?.contains(invariant) ?? true else { return }
    report(invariant.rawValue, site, at: time, nodes, message)
  }

  mutating func report(
    _ pledge: ExtendedInvariant, _ site: String, at time: SimTime, _ nodes: [NodeID],
    about operations: [OperationRecord] = [], _ message: () -> String
  ) {
    guard !isFound, pledges?.contains(pledge) ?? true else { return }
    report(pledge.rawValue, site, at: time, nodes, message)
    finding?.operations = operations
  }

  private mutating func report(
    _ name: String, _ site: String, at time: SimTime, _ nodes: [NodeID], _ message: () -> String
  ) {
    guard finding == nil, !isSuspended else { return }
    isFound = true
    finding = Finding(
      FindingClass(of: name), name, site: site, message(), at: time, nodes: nodes)
  }
}
