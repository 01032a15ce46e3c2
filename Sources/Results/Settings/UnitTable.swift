/// The units of one kind of quantity. The multiplier of each is exact.
package struct UnitTable: Sendable {
  /// The kind of quantity: "a duration".
  package let noun: String
  /// In the order in which they are listed to the author; one of them is written.
  package let units: [(name: String, factor: Int64)]
  /// The other names that people write for units, where they can mean nothing else.
  package let otherNames: [(name: String, factor: Int64)]
  /// The units that a bare number is most likely meant in.
  package let usual: [String]
  /// Whether a JSON number without unit is meant in `units[0]`.
  package let allowsBareNumber: Bool
  /// The smallest step, for the message when a value is finer: "nanosecond".
  package let grain: String
  /// The divisor of the value in the first unit, for units that are parts of the grain.
  package let divisor: Int64
  /// Whether parts add up, as in "2m30s".
  package let addsParts: Bool

  init(
    _ noun: String, _ units: [(String, Int64)], or otherNames: [(String, Int64)] = [],
    usual: [String], grain: String, divisor: Int64 = 1, allowsBareNumber: Bool = false,
    addsParts: Bool = false
  ) {
    self.otherNames = otherNames.map { (name: $0.0, factor: $0.1) }
    self.addsParts = addsParts
    self.noun = noun
    self.usual = usual
    self.units = units.map { (name: $0.0, factor: $0.1) }
    self.grain = grain
    self.divisor = divisor
    self.allowsBareNumber = allowsBareNumber
  }

  /// Whole nanoseconds, written as Go's time.ParseDuration reads them, and with days of 24 hours.
  package static let duration = UnitTable(
    "a duration",
    [
      ("ns", 1), ("us", 1_000), ("ms", 1_000_000), ("s", 1_000_000_000), ("m", 60_000_000_000),
      ("h", 3_600_000_000_000),
    ],
    or: [
      ("µs", 1_000), ("μs", 1_000), ("sec", 1_000_000_000), ("second", 1_000_000_000),
      ("seconds", 1_000_000_000), ("min", 60_000_000_000), ("minute", 60_000_000_000),
      ("minutes", 60_000_000_000), ("hour", 3_600_000_000_000), ("hours", 3_600_000_000_000),
      ("d", 86_400_000_000_000), ("day", 86_400_000_000_000), ("days", 86_400_000_000_000),
    ], usual: ["ms", "s"], grain: "nanosecond", addsParts: true)

  /// Whole parts per million.
  package static let percentage = UnitTable(
    "a percentage", [("%", 10_000)], usual: ["%"], grain: "millionth")

  /// Whole bytes.
  ///
  /// Kubernetes' suffixes are understood as it reads them (apimachinery, resource.Quantity): k, M
  /// and G are powers of 1000, Ki, Mi and Gi of 1024. Deviation: it knows no K, which people write
  /// for k all the same; and its m, a thousandth, is no unit here.
  package static let size = UnitTable(
    "a size",
    [
      ("B", 1), ("kB", 1_000), ("KiB", 1_024), ("MB", 1_000_000), ("MiB", 1_048_576),
      ("GB", 1_000_000_000), ("GiB", 1_073_741_824),
    ],
    or: [
      ("bytes", 1), ("k", 1_000), ("K", 1_000), ("KB", 1_000), ("Ki", 1_024), ("M", 1_000_000),
      ("Mi", 1_048_576), ("G", 1_000_000_000), ("Gi", 1_073_741_824),
    ], usual: ["B"], grain: "byte", allowsBareNumber: true)

  /// Whole bytes a second.
  package static let bandwidth = UnitTable(
    "a bandwidth",
    [
      ("bit/s", 1), ("kbit/s", 1_000), ("Mbit/s", 1_000_000), ("Gbit/s", 1_000_000_000),
      ("B/s", 8), ("kB/s", 8_000), ("MB/s", 8_000_000), ("GB/s", 8_000_000_000),
    ],
    or: [
      ("bps", 1), ("kbps", 1_000), ("Kbps", 1_000), ("Mbps", 1_000_000), ("Gbps", 1_000_000_000),
    ], usual: ["Mbit/s"], grain: "byte per second", divisor: 8)

  /// Operations in 3,600,000 seconds, so that "/s" in thousandths and "/h" are whole.
  package static let rate = UnitTable(
    "a rate", [("/s", 3_600_000), ("/m", 60_000), ("/h", 1_000)],
    or: [
      ("k/s", 3_600_000_000), ("/sec", 3_600_000), ("/second", 3_600_000), ("rps", 3_600_000),
      ("qps", 3_600_000), ("req/s", 3_600_000), ("ops/s", 3_600_000), ("/min", 60_000),
      ("/minute", 60_000), ("rpm", 60_000), ("/hour", 1_000),
    ], usual: ["/s"], grain: "thousandth per hour")

  package var unitNames: [String] { units.map(\.name) }
}

extension UnitTable {
  /// The worth of the unit that people call `name`.
  package func factor(of name: some StringProtocol) -> Int64? {
    units.first { $0.name == name }?.factor ?? otherNames.first { $0.name == name }?.factor
  }

  /// `baseUnits` in the largest unit that keeps it short: "190.4ms".
  package func text(_ baseUnits: Int64) -> String {
    let value = Int128(baseUnits) * Int128(divisor)
    let largestFirst = units.sorted { $0.factor > $1.factor }
    for unit in largestFirst where value >= Int128(unit.factor) {
      let factor = Int128(unit.factor)
      if let decimals = decimals(value % factor, of: factor, places: 1_000) {
        return "\(value / factor)\(decimals)\(unit.name)"
      }
    }
    let least = largestFirst[units.count - 1]
    let factor = Int128(least.factor)
    let decimals = decimals(value % factor, of: factor, places: factor) ?? ""
    return "\(value / factor)\(decimals)\(least.name)"
  }

  /// ".4" for a remainder of two fifths; nil when more places would be needed than `places`, a
  /// power of ten, has zeros.
  private func decimals(_ remainder: Int128, of factor: Int128, places: Int128) -> String? {
    if remainder == 0 { return "" }
    guard (remainder * places) % factor == 0 else { return nil }
    let digits = String(remainder * places / factor + places).dropFirst()
    return "." + String(digits.reversed().drop { $0 == "0" }.reversed())
  }
}

/// `nanoseconds` as a scenario writes it: "190.4ms".
package func durationText(_ nanoseconds: Int64) -> String { UnitTable.duration.text(nanoseconds) }
