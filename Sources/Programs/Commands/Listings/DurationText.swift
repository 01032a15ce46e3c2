/// Durations as people write them on the command line.
enum DurationText {
  private static let units: [(name: String, size: Int64)] = [
    ("s", 1_000_000_000), ("ms", 1_000_000), ("us", 1_000), ("ns", 1),
  ]

  /// The nanoseconds of "3.2s"; nil for what is no such text, finer, or too long.
  static func read(_ text: String) -> Int64? {
    guard let match = text.wholeMatch(of: /(\d{1,9})(?:\.(\d{1,9}))?(ns|us|ms|s)/),
      let unit = units.first(where: { $0.name == match.3 })?.size,
      let whole = Int64(match.1)
    else { return nil }
    let decimals = match.2 ?? ""
    guard let part = decimals.isEmpty ? 0 : Int64(decimals) else { return nil }
    let scale = decimals.reduce(Int64(1)) { scale, _ in scale * 10 }
    let fraction = part.multipliedReportingOverflow(by: unit)
    guard !fraction.overflow, fraction.partialValue % scale == 0 else { return nil }
    return whole * unit + fraction.partialValue / scale
  }

}
