/// The spread of the delays of single packets about the typical delay of their path.
///
/// One packet's one-way delay is half the round trip times a draw from `multipliers`.
public struct JitterProfile: Sendable, Equatable {
  /// The name in a scenario.
  public let name: String
  /// Delay over the typical one, in parts per million: 1,000,000 is no jitter.
  public let multipliers: [QuantilePoint]
  /// The origin of the figures: what is published, and what is filled in.
  public let basis: String

  /// Between zones of one region: 6,700 pings between the zones of 18 regions of AWS.
  public static let interZone = JitterProfile(
    name: "cloud-zone",
    multipliers: points([
      (0, 880_000), (50_000, 905_000), (500_000, 1_000_000), (900_000, 1_087_000),
      (950_000, 1_132_000), (990_000, 1_356_000), (999_000, 2_660_000), (1_000_000, 4_300_000),
    ]),
    basis: """
      Jitter between zones. p5 to p99.9 come from the pings in \
      github.com/solarkennedy/cloud-zone-analysis (2020-04), each divided by the median of its \
      zone pair. The minimum and maximum are rounded.
      """)

  /// Between regions: the spread of a month of round trips about its median.
  public static let interRegion = JitterProfile(
    name: "cloud-wan",
    multipliers: points([
      (0, 995_000), (500_000, 1_000_000), (900_000, 1_020_000), (950_000, 1_057_000),
      (990_000, 1_153_000), (999_000, 1_360_000), (1_000_000, 1_500_000),
    ]),
    basis: """
      Jitter between regions. This is an estimate that combines two published figures: the ratio \
      of p95 to p50 over one month for 102 Azure region pairs (2026-07), and the deviation of \
      pings between regions of AWS (2020) and Google Cloud (2019).
      """)

  /// Every profile, in order of name.
  public static let all = [interRegion, interZone]

  /// The profile of that name, if there is one.
  public static func named(_ name: String) -> JitterProfile? {
    all.first { $0.name == name }
  }
}
