import FedsimScorecards

/// Why a figure is poor, and how much of it that explains.
package struct Diagnosis {
  package enum Basis {
    case cause(RootCause)
    case overload
    /// The pods of a bad version never become ready.
    case badVersion
    /// The scenario's own clauses for the faults that have not ended.
    case faultsInForce([String])
    case rollout(RolloutObstacle)
    /// Argo CD has used up its retries for a commit.
    case abandonedSync
    /// A write is slower than in another design, whose members share a region.
    case stretchedRaft
    /// It is slower because of these round trips.
    case trips([WriteRoute.Trip])
  }

  package enum Degree { case wholly, mainly, partly }

  /// The nanoseconds of an outage that are due to the cause.
  package enum Portion {
    case part(Int64)
    /// The time by which the cause outlasts the waits that overlap with it.
    case lead(Int64)
  }

  package let basis: Basis
  package private(set) var degree: Degree = .wholly
  package private(set) var portion: Portion?
  /// The waits of the figure, if the cause is only the largest of them.
  package private(set) var waits: Breakdown?

  init(_ basis: Basis) { self.basis = basis }

  /// Creates the diagnosis that names the main part of `breakdown`.
  init(_ breakdown: Breakdown) {
    basis = .cause(breakdown.cause)
    guard !breakdown.hasOneCause else { return }
    let (gain, share) = (breakdown.gain, breakdown.share)
    // The parts of a latency are those of its mean, which is not the figure.
    let isOutage =
      breakdown.unit == .nanoseconds && breakdown.row.baseline == nil && !breakdown.row.isNormal
    degree = share.part >= share.whole / 2 ? .mainly : .partly
    portion = breakdown.hasLead ? .lead(gain) : isOutage ? .part(gain) : nil
    if breakdown.hasOwnWaits { waits = breakdown }
  }

  /// The measured cause; nil if the diagnosis has another basis.
  package var cause: RootCause? { if case .cause(let cause) = basis { cause } else { nil } }
}

/// Why a rollout has not finished. The raw values are the `kind` labels of
/// `Metric.rolloutsUnfinished`, and an earlier case goes before a later one.
package enum RolloutObstacle: String, CaseIterable {
  case badVersion, lostNodes, unscheduled, notApplied, unconfirmed, fault, runEnded, superseded
  case refused
}
