import FedsimResults
import FedsimScorecards

/// The options for drawing a report.
public struct ReportOptions: Equatable, Sendable {
  public enum Charset: String, CaseIterable, Sendable { case ascii, block, braille }
  public enum Theme: String, CaseIterable, Sendable { case dark, light, mono }
  public enum TimeUnit: String, CaseIterable, Sendable {
    case auto
    case microseconds = "us"
    case milliseconds = "ms"
    case seconds = "s"
  }

  /// The number of columns of the widest line. Reports limit it to the range 40 to 200.
  public var width: Int = 80
  /// The rows of the terminal; nil for a pipe or a file.
  public var height: Int?
  public var charset: Charset = .ascii
  /// Whether SGR codes are written; without, no escape byte is.
  public var color: Bool = false
  /// False on terminals with 16 colours.
  public var has256Colors: Bool = true
  public var theme: Theme = .dark
  public var timeUnit: TimeUnit = .auto
  /// Every chart as a table, nothing drawn.
  public var accessible: Bool = false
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
