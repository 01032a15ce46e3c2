import FedsimDocuments
import FedsimResults
import FedsimScorecards

/// What a report shows, and how it is drawn.
public struct ReportOptions: Equatable, Sendable {
  package var display: DisplayOptions = DisplayOptions()
  /// The charts to draw, in order; nil for the report's own choice.
  public var charts: [ChartKind]?
  /// Splits the rows of tables by this label.
  public var by: LabelName?
  /// Changes smaller than so many per cent count as none.
  public var noisePercent: Int = 0
  /// Rows to show; nil for those that have something to say.
  public var metrics: [Metric]?
  /// The statistics to show of those metrics, in place of their usual ones. Never iterated.
  package var statistics: [Metric: [Statistic]] = [:]
  /// The price of 10^9 bytes between regions, in millionths of a dollar. If it is nil, only
  /// comparisons of Kubernetes clusters show a cost.
  public var pricePerGigabyte: Int64?
  /// The other prices of Kubernetes clusters.
  package var prices: InfrastructurePrices = InfrastructurePrices()

  /// For each scenario, the arguments by which another command gets it; empty if they are unknown.
  package var scenarioArguments: [[String]] = []

  /// The command that a plan's page quotes; empty for none.
  package var commandLine: String = ""

  /// Plain ASCII text of 80 columns, with the charts and rows that the report chooses.
  public static let plain: ReportOptions = ReportOptions()
}
