extension ProviderTable {
  /// Round trips between 32 AWS regions: p50 over the year to 2025-05-29 (cloudping.co), minus 2.5
  /// ms for the response time of the probed endpoint.
  ///
  /// The 2.5 ms was calibrated against pings of 2020 and averages of 2023. The two directions
  /// differ by up to 11.8 ms (il-central-1, ap-south-1). Between zones: the median over pairs of
  /// zones, measured in 18 regions; the other 14 have about the median of those.
  static let aws = ProviderTable(
    provider: .aws,
    provenance: Provenance(
      source: """
        cloudping.co: TCP round trips from a function in one region to an endpoint in the other; \
        archived in github.com/oaustegard/oaustegard.github.io web-utilities/aws-ping-p50-1y.json
        """,
      date: "the year ending 2025-05-29"),
    interZoneProvenance: Provenance(
      source: "github.com/solarkennedy/cloud-zone-analysis: 50 pings per ordered pair of zones",
      date: "2020-04"),
    intraZone: IntraZone(
      range: 80...300,
      provenance: Provenance(
        source: "github.com/vitorenesduarte/fantoch latency_aws: pings within a region",
        date: "2020-06-05")),
    rows: [
      Row("us-east-1", "Ashburn, Virginia", 39_04, -77_49, console: "US East (N. Virginia)"),
      Row("us-east-2", "Columbus, Ohio", 39_96, -83_00, console: "US East (Ohio)"),
      Row("us-west-1", "San Jose, California", 37_34, -121_89, console: "US West (N. California)"),
      Row("us-west-2", "Boardman, Oregon", 45_84, -119_70, console: "US West (Oregon)"),
      Row("ca-central-1", "Montréal, Québec", 45_50, -73_57, console: "Canada (Central)"),
      Row("ca-west-1", "Calgary, Alberta", 51_04, -114_07, console: "Canada West (Calgary)"),
      Row("mx-central-1", "Querétaro, Mexico", 20_59, -100_39, console: "Mexico (Central)"),
      Row("sa-east-1", "São Paulo, Brazil", -23_55, -46_63, console: "South America (São Paulo)"),
      Row("eu-west-1", "Dublin, Ireland", 53_35, -6_26, console: "Europe (Ireland)"),
      Row("eu-west-2", "London, United Kingdom", 51_51, -0_13, console: "Europe (London)"),
      Row("eu-west-3", "Paris, France", 48_86, 2_35, console: "Europe (Paris)"),
      Row("eu-central-1", "Frankfurt, Germany", 50_11, 8_68, console: "Europe (Frankfurt)"),
      Row("eu-central-2", "Zürich, Switzerland", 47_38, 8_54, console: "Europe (Zurich)"),
      Row("eu-north-1", "Stockholm, Sweden", 59_33, 18_07, console: "Europe (Stockholm)"),
      Row("eu-south-1", "Milan, Italy", 45_46, 9_19, console: "Europe (Milan)"),
      Row("eu-south-2", "Zaragoza, Spain", 41_65, -0_88, console: "Europe (Spain)"),
      Row("il-central-1", "Tel Aviv, Israel", 32_09, 34_78, console: "Israel (Tel Aviv)"),
      Row("me-south-1", "Manama, Bahrain", 26_23, 50_59, console: "Middle East (Bahrain)"),
      Row(
        "me-central-1", "Dubai, United Arab Emirates", 25_20, 55_27, console: "Middle East (UAE)"),
      Row("af-south-1", "Cape Town, South Africa", -33_92, 18_42, console: "Africa (Cape Town)"),
      Row("ap-south-1", "Mumbai, India", 19_08, 72_88, console: "Asia Pacific (Mumbai)"),
      Row("ap-south-2", "Hyderabad, India", 17_39, 78_49, console: "Asia Pacific (Hyderabad)"),
      Row("ap-southeast-1", "Singapore", 1_35, 103_82, console: "Asia Pacific (Singapore)"),
      Row("ap-southeast-2", "Sydney, Australia", -33_87, 151_21, console: "Asia Pacific (Sydney)"),
      Row("ap-southeast-3", "Jakarta, Indonesia", -6_21, 106_85, console: "Asia Pacific (Jakarta)"),
      Row(
        "ap-southeast-4", "Melbourne, Australia", -37_81, 144_96,
        console: "Asia Pacific (Melbourne)"),
      Row(
        "ap-southeast-5", "Kuala Lumpur, Malaysia", 3_14, 101_69, console: "Asia Pacific (Malaysia)"
      ),
      Row("ap-southeast-7", "Bangkok, Thailand", 13_76, 100_50, console: "Asia Pacific (Thailand)"),
      Row("ap-east-1", "Hong Kong", 22_32, 114_17, console: "Asia Pacific (Hong Kong)"),
      Row("ap-northeast-1", "Tokyo, Japan", 35_68, 139_65, console: "Asia Pacific (Tokyo)"),
      Row("ap-northeast-2", "Seoul, South Korea", 37_57, 126_98, console: "Asia Pacific (Seoul)"),
      Row("ap-northeast-3", "Osaka, Japan", 34_69, 135_50, console: "Asia Pacific (Osaka)"),
    ],
    lowerTriangle: milliseconds(
      """
      us-east-1: 0.89
      us-east-2: 12.9 1
      us-west-1: 61.4 50.2 1.15
      us-west-2: 61.6 48.4 19.4 0.66
      ca-central-1: 13.8 24.7 77.3 58.1 1.01
      ca-west-1: 48.3 37.8 38.1 19 46.9 1
      mx-central-1: 55.3 48.5 71.8 89.1 69.4 75.4 1
      sa-east-1: 112.8 123 172.5 172.2 123 190.9 167.5 2.81
      eu-west-1: 67.1 77.8 127.4 115.8 66.6 134.4 122.9 175.7 0.84
      eu-west-2: 75.1 85.8 145.3 126.3 76.6 145 130.8 184.4 11.2 1.03
      eu-west-3: 81.4 92.2 141.7 132.8 83.1 151.6 137.6 193.2 17.5 8.8 0.99
      eu-central-1: 90.3 101.1 150.6 140 90.4 158.9 146.4 201.9 24.6 15.3 9.9 0.94
      eu-central-2: 89.2 99.9 149.7 140.7 91.1 159.8 145.6 200.5 25.3 16.9 9.2 6.6 1
      eu-north-1: 109.8 120.6 170.1 152.9 103.3 171.1 165.9 220.1 38 29.1 29.3 20.3 25.5 1.2
      eu-south-1: 99.2 109.8 159.3 148.9 99.3 167.7 155.8 210.8 33.4 24.8 18.5 10 4.6 29 1
      eu-south-2: 104.6 115.4 166.4 156.2 107.6 176.4 162.3 217.1 28.3 33 20.1 31.8 29.5 52.2 24.4 1
      il-central-1: 134.8 142.8 196.3 183.1 137.8 206.5 192.8 247.3 71.7 63.2 51.2 65.3 43.1 85.3
        46.4 59.9 1
      me-south-1: 158.9 169.4 218.7 214.9 160 252.8 214.9 270.5 95.4 86.1 84 83.8 88.6 102.7 110.7
        85.4 112.6 0.46
      me-central-1: 191.5 202.1 252.9 254.9 193.8 267.8 249.6 303.4 127.8 119.9 112 113.2 107.5
        133.1 103.9 118.5 144.1 12.9 1
      af-south-1: 224.4 235.1 284.6 271.7 221.6 289.3 279.3 335.8 156.8 147.6 143.1 152.8 149.4 172
        185.3 133.3 228.4 246.4 284.4 0.65
      ap-south-1: 188.5 199.5 228.7 219.1 189.6 240.2 243.4 298.9 123.2 114.9 106.6 126.5 113 145.9
        107.3 111.1 138.6 35.9 27.7 269.3 0.63
      ap-south-2: 203.3 213.8 214.7 204.4 205.7 223.1 271.3 314.8 139.8 131.6 122.5 143.8 129.9
        162.7 125.3 129.4 153.3 53.8 45.2 294.9 22.9 1
      ap-southeast-1: 216.4 200.9 167.6 158 212.1 175 239.6 324.9 179.7 170 164.7 158.4 152.4 178.1
        149.1 169.9 204.4 95.6 87.7 314.6 61.1 46.3 1.23
      ap-southeast-2: 197.2 185.7 136.6 138.5 195.7 156.3 210.8 309.6 253.1 263.6 277.8 249.1 243.6
        269.1 240 279.9 296.5 186.1 178.4 406.7 151.9 138.1 92.2 1.24
      ap-southeast-3: 232.3 217.5 184 172.6 229.9 191.7 256.7 342.4 196.5 188.3 182.4 174.1 169.2
        194.1 165.2 186.1 221.8 112.6 103.5 348.3 77.8 61.7 15.6 108.3 1
      ap-southeast-4: 207 195.6 147.4 149.2 206.9 167.9 222.2 320.9 264.3 275.2 288.4 260.7 255.1
        280.1 251.3 290.8 308 198 189.5 418.5 163.2 147.8 102.9 11.2 119.1 1
      ap-southeast-5: 220.7 207.9 173.4 163 219.1 181.7 248.6 331.7 186.9 178.3 172.2 164.1 158.4
        183.7 154.7 175.9 211.1 101.4 92.5 339 68.1 52 6.2 97.6 22.1 108.3 1
      ap-southeast-7: 242.7 228.6 195 185.6 240.2 203.2 269.7 353.3 208.1 199.2 193.9 186.2 180.7
        205.3 176.4 196.7 232.7 122.1 114.1 360.1 89 72.5 27 119.3 42.7 129 22.3 1
      ap-east-1: 195 182.4 152.6 142.6 194.2 159.7 211.7 306.5 227.2 204.2 198.4 191.3 185.7 210.9
        181.9 204.9 238 129 123.9 352.2 95 79 34.9 125.6 51 137.4 41.9 61.9 0.67
      ap-northeast-1: 146.8 132.5 105.9 95.8 142.7 110.4 165.5 255.2 198.5 209.2 215.6 224.9 219.2
        244.6 215.6 238 272.2 172.3 166.9 354.8 131.3 115 68.1 104.4 83.9 125.7 73.6 96.4 49.3 1
      ap-northeast-2: 176.1 162.5 130.8 120.8 172.8 136.9 193.2 285.8 229.4 239.8 246 229 221.9
        247.9 219.5 241.3 274.8 164.7 164.8 384.2 131.7 115.6 71.4 142.9 87 153.3 76.8 97.1 36.5
        33.7 1.06
      ap-northeast-3: 150.5 138.5 107.2 97.2 148.5 114.6 169.7 261 204.4 214.9 221.6 231.6 225.8
        250.8 222.3 241.3 278.5 168.1 161.2 367.5 134.7 118.5 74.2 117.9 90 129.1 79.7 100 43.7 7.4
        22.5 1
      """),
    diagonalMarks: "zzzzzddzzzzzdzdddzdzzdzzddddzdzd",
    oneWayPairs: []
  )
}
