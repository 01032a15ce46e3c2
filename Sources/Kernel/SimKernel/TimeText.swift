extension SimDuration: CustomStringConvertible {
  public var description: String { text }

  /// For people, exact: "150 ms", "4.2 s", "12.345 us", "7 ns".
  public var text: String {
    let sign = nanoseconds < 0 ? "-" : ""
    let size = nanoseconds.magnitude
    let units: [(UInt64, String)] = [(1_000_000_000, "s"), (1_000_000, "ms"), (1_000, "us")]
    for (unit, name) in units where size >= unit {
      return sign + Self.decimal(size, unit) + " " + name
    }
    return "\(nanoseconds) ns"
  }

  /// The same as scenarios have it: "150ms", "0s".
  package var compactText: String {
    nanoseconds == 0 ? "0s" : text.filter { $0 != " " }
  }

  private static func decimal(_ size: UInt64, _ unit: UInt64) -> String {
    let rest = size % unit
    guard rest > 0 else { return "\(size / unit)" }
    var digits = String(unit + rest).dropFirst()
    while digits.last == "0" { digits.removeLast() }
    return "\(size / unit).\(digits)"
  }
}

extension SimTime: CustomStringConvertible {
  public var description: String { SimDuration(nanoseconds: nanoseconds).text }

  /// For people: seconds with six decimals.
  public var text: String { secondsText(decimals: 6) + " s" }

  /// Seconds with so many decimals of nine, not rounded.
  package func secondsText(decimals: Int) -> String {
    let digits = String(1_000_000_000 + nanoseconds % 1_000_000_000).dropFirst()
    return "\(nanoseconds / 1_000_000_000).\(digits.prefix(decimals))"
  }
}
