/// Rounds numbers so that the rounded parts add up to the rounded total.
package enum SumPreservingRounding {
  /// Returns `parts` in whole `unit`s that add up to their rounded sum, by the largest remainder
  /// method. On a tie, the earlier part is rounded up.
  package static func rounded(_ parts: [Int64], unit: Int64) -> [Int64] {
    let sum = parts.reduce(Int128(0)) { $0 + Int128($1) }
    return apportion(
      parts.map { Int128($0) }, unit: Int128(unit), total: (sum + Int128(unit) / 2) / Int128(unit))
  }

  /// Returns `parts` as whole percentages that add up to 100; all 0 if no part is positive.
  package static func percentages(_ parts: [Int64]) -> [Int64] {
    let sum = parts.reduce(Int128(0)) { $0 + Int128(max(0, $1)) }
    return sum > 0
      ? apportion(parts.map { Int128($0) * 100 }, unit: sum, total: 100) : parts.map { _ in 0 }
  }

  /// Returns `parts` in whole `unit`s that add up to `total`, by the largest remainder method.
  private static func apportion(_ parts: [Int128], unit: Int128, total: Int128) -> [Int64] {
    let parts = parts.map { max(0, $0) }
    var units = parts.map { $0 / unit }
    let order = parts.indices.sorted { (parts[$0] % unit, $1) > (parts[$1] % unit, $0) }
    for index in order.prefix(max(0, Int(clamping: total - units.reduce(0, +)))) {
      units[index] += 1
    }
    return units.map { Int64(clamping: $0) }
  }
}
