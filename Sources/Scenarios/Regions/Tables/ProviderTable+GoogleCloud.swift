extension ProviderTable {
  /// Google Cloud: 40 regions, median over 4 hours and all projects, 2023-11-27.
  ///
  /// Published to 1 ms, and to 0.1 ms under 10 ms. The two directions differ by up to 22 ms
  /// (us-central1, asia-southeast1). Between zones: the larger of 0.5 ms and the published median,
  /// which mixes traffic within and between zones.
  static let gcp = ProviderTable(
    provider: .gcp,
    provenance: Provenance(
      source: """
        Google Cloud performance dashboard, median over all projects; archived in \
        github.com/ubc-cirrus-lab/caribou commit 84ed945b
        """,
      date: "4 hours on 2023-11-27"),
    interZoneProvenance: Provenance(
      source: "the dashboard's median within the region, but at least 0.5 ms",
      date: "2023-11-27"),
    intraZone: IntraZone(
      range: 240...340,
      provenance: Provenance(
        source: "github.com/vitorenesduarte/fantoch latency_gcp: pings within a region",
        date: "2019")),
    rows: [
      Row("us-central1", "Council Bluffs, Iowa", 41_26, -95_86),
      Row("us-east1", "Moncks Corner, South Carolina", 33_20, -80_01),
      Row("us-east4", "Ashburn, Virginia", 39_04, -77_49),
      Row("us-east5", "Columbus, Ohio", 39_96, -83_00),
      Row("us-south1", "Dallas, Texas", 32_78, -96_80),
      Row("us-west1", "The Dalles, Oregon", 45_59, -121_18),
      Row("us-west2", "Los Angeles, California", 34_05, -118_24),
      Row("us-west3", "Salt Lake City, Utah", 40_76, -111_89),
      Row("us-west4", "Las Vegas, Nevada", 36_17, -115_14),
      Row("northamerica-northeast1", "Montréal, Québec", 45_50, -73_57),
      Row("northamerica-northeast2", "Toronto, Ontario", 43_65, -79_38),
      Row("southamerica-east1", "São Paulo, Brazil", -23_55, -46_63),
      Row("southamerica-west1", "Santiago, Chile", -33_45, -70_67),
      Row("europe-west1", "St. Ghislain, Belgium", 50_45, 3_82),
      Row("europe-west2", "London, United Kingdom", 51_51, -0_13),
      Row("europe-west3", "Frankfurt, Germany", 50_11, 8_68),
      Row("europe-west4", "Eemshaven, Netherlands", 53_44, 6_83),
      Row("europe-west6", "Zürich, Switzerland", 47_38, 8_54),
      Row("europe-west8", "Milan, Italy", 45_46, 9_19),
      Row("europe-west9", "Paris, France", 48_86, 2_35),
      Row("europe-west10", "Berlin, Germany", 52_52, 13_40),
      Row("europe-west12", "Turin, Italy", 45_07, 7_69),
      Row("europe-central2", "Warsaw, Poland", 52_23, 21_01),
      Row("europe-north1", "Hamina, Finland", 60_57, 27_20),
      Row("europe-southwest1", "Madrid, Spain", 40_42, -3_70),
      Row("me-central1", "Doha, Qatar", 25_29, 51_53),
      Row("me-central2", "Dammam, Saudi Arabia", 26_43, 50_10),
      Row("me-west1", "Tel Aviv, Israel", 32_09, 34_78),
      Row("africa-south1", "Johannesburg, South Africa", -26_20, 28_05),
      Row("asia-south1", "Mumbai, India", 19_08, 72_88),
      Row("asia-south2", "Delhi, India", 28_61, 77_21),
      Row("asia-southeast1", "Jurong West, Singapore", 1_35, 103_82),
      Row("asia-southeast2", "Jakarta, Indonesia", -6_21, 106_85),
      Row("asia-east1", "Changhua County, Taiwan", 24_08, 120_54),
      Row("asia-east2", "Hong Kong", 22_32, 114_17),
      Row("asia-northeast1", "Tokyo, Japan", 35_68, 139_65),
      Row("asia-northeast2", "Osaka, Japan", 34_69, 135_50),
      Row("asia-northeast3", "Seoul, South Korea", 37_57, 126_98),
      Row("australia-southeast1", "Sydney, Australia", -33_87, 151_21),
      Row("australia-southeast2", "Melbourne, Australia", -37_81, 144_96),
    ],
    lowerTriangle: milliseconds(
      """
      us-central1: 0.5
      us-east1: 31 0.5
      us-east4: 23 11 0.5
      us-east5: 18 19 8.9 0.5
      us-south1: 16 27.5 32 29 0.5
      us-west1: 37.5 64 55 50 37 0.5
      us-west2: 46 59 63 59 32 24 0.5
      us-west3: 20 52 43 38 25 30 13 0.5
      us-west4: 40 55 60 57 28 28 6.7 9.1 0.5
      northamerica-northeast1: 29 25 14 20 40 61 70 48 68 0.5
      northamerica-northeast2: 22 32 21 21 33 54 63 41 61 8.3 0.5
      southamerica-east1: 136 119 114 122 134 169 159 157 162 127 134 0.5
      southamerica-west1: 125 107 116 120 120 129 106 118 111 129 135 52 0.5
      europe-west1: 103 91 80 88 111 134 143 122 139 81 88 193 195 0.5
      europe-west2: 93 87 76 81 105 126 135 114 133 77 84 190 190.5 6.3 0.5
      europe-west3: 109.5 98 87 95 118 143.5 150 129 145.5 87 94 200 201 7.5 12.5 0.5
      europe-west4: 102 99.5 87 88 118 134 149 121 145 84 91 200 201 7.4 9.6 7.1 0.5
      europe-west6: 116 103 92 106 123 147 154 139 151 100 107 205 207 13 17 6 12 0.5
      europe-west8: 117 106 95 103 128 149 158 137 155 99 107 209 213 16 21 9.7 16 5.1 0.5
      europe-west9: 101 89 79 87 110 133 141 121 137 83 90 192 194 4.8 7.6 9.8 11 15 19 0.6
      europe-west10: 110.5 99 89 96 119 143 151 131 147 93 100 201 205 13 18 14 9 15 22 17 0.5
      europe-west12: 115.5 105 95 103 127 148 157 135 155 99 106 208 211 20 24 13 19 8.2 4.2 16 25
        0.5
      europe-central2: 123 112 101 109 132 155 163 143 160 101 108 214 216 22 27 15 17 20 24 24 9.6
        27 0.5
      europe-north1: 124 113 102 110 133 157 165 144 161 114 121 216 217 31 40 33 31 38 42 42 20 45
        19 0.5
      europe-southwest1: 113 102 91 95 117 145 150 128 143 84 91 200 202 20 24 25 27 25 21 17 32 20
        40 51 0.5
      me-central1: 213 203 193 200 225 246 255 233 252 197 204 307 310 117 122 119 124 114 110 115
        128 109 133 151 118 0.5
      me-central2: 194 185 173 178 202 226 232 210 230 173 180 284 287 104 96 96 99 82 86 93 95 78
        98 125 99 24 0.5
      me-west1: 148 138 127 136 160 181 190 168 188 132 139 242 244 53 57 54 59 49 45 50 63 44 68 86
        53 83 85 0.5
      africa-south1: 245 239 229 227 256 279 284 261 279 222 229 337 337 162 157 168 165 166 162 163
        173 161 182 195 143 108 109 168 0.5
      asia-south1: 219 209 198 206 231 214 221 232 226 204 210 314.5 325 124 129 135.5 141 131 127
        121 146 128 150 170 124 40 43 91 126 0.5
      asia-south2: 239 229 218 227 272 229 237 253 244 224 230 332 347 144 149 155 161 150 146 141
        165 147 169 187 144 61 63 111 146 21 0.5
      asia-southeast1: 216 227.5 212.5 205 190 156 159 172 165 216 209 319 264 167.5 169 159.5 177
        163 167 167 170 169 172 190 182 99 101 149 184 59 72.5 0.5
      asia-southeast2: 217 231 223 218 204 169 172 185 178 229 222 331 277 177 182 170 177 175 179
        179 183 182 184 202 195 112 115 162 197 72 86 14 0.5
      asia-east1: 155 185 173 168 158 119 127 139 134 179 172 285 232 213 217 205 212.5 210 214 215
        218 217 219 238 230 147 150 197 232 108 119 50 62 0.5
      asia-east2: 167 197 186 181 170 131 139 151 145 191 184 296.5 244 199 205 192 199 198 201 202
        205 204 206 225 217 134 136 184 218 94 106 36 49 13 0.5
      asia-northeast1: 144 158.5 143 138 131 88 100 112 106 149 142 257 205 223.5 214 229 221 237
        237 221 231 236 243 245 229 171 174 222 256 132 150 73 86 37 49.5 0.5
      asia-northeast2: 151 165 156 150 138 100 107 120 113 160 154 264 212 235 226 233 233 239 243
        233 242 247 248 256 238 174 176 224 259 133 150 77 90 35 47 8.9 0.5
      asia-northeast3: 170 184 169.5 164 157 115 126 139 132 175 168 283 231 234 239 227 233 232 236
        236 240 239 241 259 256 167 170 217 252 127 141 70 83 36 36 32 31 0.5
      australia-southeast1: 173.5 195 192 187 168 136.5 137 150 143 198 190 294 242 256 263 249
        259.5 254 258 270 262 261 263 293 271 191 193 241 276 151 162 92 105 130 128 106 105 127 0.5
      australia-southeast2: 185 207 204 199 180 149 149 162 155 210 202 306 254 248 253 241 247 246
        250 251 254 253 255 273 281 183 185 233 268 143 155 85 97 133 119 118 118 139 13 0.5
      """),
    diagonalMarks: "dddsddddddddddsddddsdddddddddddddddddddd",
    oneWayPairs: []
  )
}
