extension ProviderTable {
  /// IBM Cloud: 13 regions, mean over the 30 days to 2026-08-16 (IBM).
  ///
  /// The two directions differ by up to 10 ms (in-che, jp-osa). Between zones: the median over
  /// pairs of zones.
  static let ibm = ProviderTable(
    provider: .ibm,
    provenance: Provenance(
      source: """
        IBM Cloud VPC network latency dashboards: netperf TCP_RR between virtual machines; \
        github.com/ibm-cloud-docs/vpc _include-segments/network-latency.md
        """,
      date: "2026-07-18 to 2026-08-16"),
    interZoneProvenance: Provenance(
      source: "IBM Cloud VPC network latency dashboards, zone to zone",
      date: "2026-07-18 to 2026-08-16"),
    intraZone: IntraZone(
      range: 70...110,
      provenance: Provenance(
        source: "IBM Cloud VPC network latency dashboards, within a zone",
        date: "2026-07-18 to 2026-08-16")),
    rows: [
      Row("us-south", "Dallas", 32_78, -96_80, intraZone: 100, in: "Texas"),
      Row("ca-tor", "Toronto", 43_65, -79_38, intraZone: 100, in: "Ontario"),
      Row("us-east", "Washington DC", 38_90, -77_04, intraZone: 90, in: "Washington"),
      Row("eu-de", "Frankfurt", 50_11, 8_68, intraZone: 100, in: "Germany"),
      Row("eu-gb", "London", 51_51, -0_13, intraZone: 80, in: "United Kingdom"),
      Row("eu-es", "Madrid", 40_42, -3_70, intraZone: 100, in: "Spain"),
      Row("ca-mon", "Montreal", 45_50, -73_57, intraZone: 70, in: "Québec"),
      Row("in-che", "Chennai", 13_08, 80_27, intraZone: 80, in: "India"),
      Row("in-mum", "Mumbai", 19_08, 72_88, intraZone: 80, in: "India"),
      Row("jp-osa", "Osaka", 34_69, 135_50, intraZone: 100, in: "Japan"),
      Row("au-syd", "Sydney", -33_87, 151_21, intraZone: 100, in: "Australia"),
      Row("jp-tok", "Tokyo", 35_68, 139_65, intraZone: 100, in: "Japan"),
      Row("br-sao", "Sao Paulo", -23_55, -46_63, intraZone: 100, in: "Brazil"),
    ],
    lowerTriangle: milliseconds(
      """
      us-south: 1.68
      ca-tor: 34.5 1.64
      us-east: 31.5 19 0.69
      eu-de: 123.5 93 86 0.68
      eu-gb: 113 83 76 13 0.74
      eu-es: 118.5 109 88.5 29 26 0.66
      ca-mon: 42.5 10.5 15.5 89 79 105 0.13
      in-che: 248 222 242 141 140.5 153 219 0.14
      in-mum: 248.5 200.5 218.5 119.5 119 129.5 196.5 24 0.74
      jp-osa: 152 142 147 236 245.5 260.5 150 117 139 1.37
      au-syd: 186.5 215 215.5 249.5 260.5 275.5 223 126 152 108 1.72
      jp-tok: 145 135 140.5 228.5 238.5 253 143 104.5 131.5 9 101 1.46
      br-sao: 141.5 125.5 123 191.5 181 213 122 366 340.5 290 326 283.5 1.57
      """),
    diagonalMarks: "zzzzzzzzzzzzz",
    oneWayPairs: []
  )
}
