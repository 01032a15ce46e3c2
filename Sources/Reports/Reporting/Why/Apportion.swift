/// Rounding that keeps a sum: what is shown of the parts adds up to what is shown of the whole.
enum Apportion {
  /// `parts` in whole `unit`s that add up to their sum rounded to `unit`: each is rounded down, and
  /// the largest remainders, the first ones among equals, are rounded up.
  static func rounded(_ parts: [Int64], unit: Int64) -> [Int64] {
    let sum = parts.reduce(Int128(0)) { $0 + Int128($1) }
    return apportion(
      parts.map { Int128($0) }, unit: Int128(unit), total: (sum + Int128(unit) / 2) / Int128(unit))
  }

  /// `parts` as whole per cent that add up to 100; all 0 when there is nothing to share.
  static func percent(_ parts: [Int64]) -> [Int64] {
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
