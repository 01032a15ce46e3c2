import FedsimResults
import FedsimScorecards

/// One thing that is true of a design: a figure of a row, with its place, its period and its cause.
package struct RowFinding {
  /// Whom the figure concerns, as far as its own labels do not say so.
  package enum Place: Equatable {
    case ofFigure
    case service(String, hasOnePod: Bool)
    /// The cluster whose API is down, or which cannot deploy.
    case cluster(ClusterRole)
    /// One or more regions of the only cluster.
    case someRegion
    /// Those clients of the figure's region that use this cluster.
    case clients(ofCluster: String)
    /// The changes between the clusters of all other regions.
    case outside(regions: [String])
    case users(Users, Regions)
  }

  /// The users of one region whom an outage affects alike.
  package enum Users: Equatable {
    case all
    case services([String])
    case load(String)
  }

  /// The regions in which those users are affected alike.
  package enum Regions: Equatable {
    /// Only one region has users.
    case only
    case all
    case one(String)
    /// Further regions have downtime too, but another one. `count` includes this region.
    case oneOfSeveral(String, count: Int64)
  }

  /// What the finding claims for its place.
  package enum Extent {
    case figureAndCause
    /// The figure holds in every region, but the cause only in that of the figure.
    case localCause
    /// An earlier finding has the figure. This one has the other cause of its own region.
    case onlyCause
  }

  package let row: ScoreRow
  package let figure: ScoreFigure
  package var place: Place = .ofFigure
  /// The period for which the finding stands; nil if it has none, or only adds to another finding.
  package var period: FaultPeriod?
  /// The time of the figure, if its row does not say when that is.
  package var occasion: Occasion?
  /// Why the figure is poor; nil if no cause was measured.
  package var diagnosis: Diagnosis?
  package var extent: Extent = .figureAndCause

  /// The share of the calls that fail, or of the pods that are missing, in parts per million.
  package var share: Int64?
  /// The figure of the same clients before the fault, and that in a better design.
  package var usual: ScoreFigure?
  package var rival: ScoreFigure?
  /// The length of an outage that has not ended, if the figure also includes earlier ones.
  package var lastOutage: Int64?

  package var cause: RootCause? { diagnosis?.cause }

  /// Whether the figure holds in every region, but its cause is a trip to one of them, which the
  /// clients there do not make.
  package var blamesTripOfOneRegion: Bool {
    guard figure.isEverywhere, figure.region != nil, place == .ofFigure else { return false }
    switch cause?.detail {
    case .leg(.hop, _, _), .leaderTrip, .apiServerTrip: return true
    default: return false
    }
  }
}
