import FedsimStatistics
import FedsimText

/// A kind of number, and the units it can be shown in.
package enum Quantity: Hashable, Sendable {
  case duration, count, bytes, byteRate, rate, ratio

  /// A unit: its name and how many of the stored whole numbers make one.
  package struct Scale: Equatable, Sendable {
    package var name: String
    package var size: Int64

    /// "156 ms", "99.8%", "2".
    package func text(_ value: Int64) -> String { withUnit(number(value)) }

    /// Returns `value` without trailing zeros in its decimals: "2 s" and not "2.00 s".
    package func shortText(_ value: Int64) -> String { withUnit(NumberText.trimmed(number(value))) }

    /// Returns `value` with up to six decimals, so that a limit of 99.99% does not become 100%.
    package func preciseText(_ value: Int64) -> String { text(value, decimals: 6) }

    /// Returns `value` with as many decimals as it takes to tell it from `other`, or else with all.
    package func text(_ value: Int64, apartFrom other: Int64) -> String {
      let decimals = (1...9).first { text(value, decimals: $0) != text(other, decimals: $0) }
      return text(value, decimals: decimals ?? 9)
    }

    private func text(_ value: Int64, decimals: Int) -> String {
      withUnit(NumberText.trimmed(NumberText.fixed(value, per: size, decimals: decimals)))
    }

    /// Returns an interval as "[1,348, 1,591]"; "-" if there is none or it is a single value.
    package func bracketed(_ interval: Interval?) -> String {
      guard let interval, interval.low < interval.high else { return "-" }
      return "[\(number(interval.low)), \(number(interval.high))]"
    }

    private func withUnit(_ number: String) -> String {
      name.isEmpty || name == "%" ? number + name : "\(number) \(name)"
    }

    /// The number alone; whole where the unit is what is stored.
    package func number(_ value: Int64) -> String {
      size == 1 ? value.grouped : NumberText.significant(value, per: size)
    }
  }

  /// From the smallest to the largest.
  var scales: [Scale] {
    switch self {
    case .duration:
      [
        Scale(name: "ns", size: 1), Scale(name: "us", size: 1_000),
        Scale(name: "ms", size: 1_000_000), Scale(name: "s", size: 1_000_000_000),
        Scale(name: "h", size: 3_600_000_000_000), Scale(name: "d", size: 86_400_000_000_000),
      ]
    case .count: Self.decimal(["", "k", "M", "G", "T", "P", "E"], of: 1)
    case .bytes: Self.decimal(["B", "kB", "MB", "GB", "TB", "PB", "EB"], of: 1)
    case .byteRate:
      Self.decimal(["B/s", "kB/s", "MB/s", "GB/s", "TB/s", "PB/s", "EB/s"], of: 1)
    case .rate: Self.decimal(["op/s", "kop/s", "Mop/s", "Gop/s", "Top/s"], of: 1_000)
    case .ratio: Self.decimal(["%", "k%", "M%", "G%", "T%"], of: 10_000)
    }
  }

  private static func decimal(_ names: [String], of base: Int64) -> [Scale] {
    var size = base
    return names.enumerated().map { index, name in
      if index > 0 { size *= 1_000 }
      return Scale(name: name, size: size)
    }
  }

  /// The one unit in which all of `values` read well: the largest in which the largest is at least
  /// 1 and the smallest but 0 at least 0.1; a larger one where the largest would be too wide.
  /// `unit` fixes it for durations.
  package func scale(for values: [Int64], unit: DisplayOptions.TimeUnit = .auto) -> Scale {
    let sizes = values.filter { $0 != 0 }.map { Int64(clamping: $0.magnitude) }
    let scales = self.scales
    let fixed = self == .duration ? scales.firstIndex { $0.name == unit.rawValue } : nil
    guard let largest = sizes.max(), let smallest = sizes.min() else {
      // A row of zero durations is in milliseconds.
      return scales[fixed ?? (self == .duration ? 2 : 0)]
    }
    let fitting = scales.indices.last { index in
      switchesTo(index) && largest >= scales[index].size && smallest >= scales[index].size / 10
    }
    var index = fixed ?? fitting ?? 0
    while index + 1 < scales.count, largest / scales[index].size >= limit(unit) { index += 1 }
    return scales[index]
  }

  /// Small counts, rates and shares are not shortened, and hours and days are a last resort.
  private func switchesTo(_ index: Int) -> Bool {
    switch self {
    case .duration: index < 4
    case .count, .rate, .ratio: index == 0
    case .bytes, .byteRate: true
    }
  }

  /// Numbers from this on take the next larger unit.
  private func limit(_ unit: DisplayOptions.TimeUnit) -> Int64 {
    switch self {
    case .duration: unit == .auto ? 100_000 : 1_000_000
    case .count: 10_000_000
    case .bytes, .byteRate, .rate, .ratio: 1_000_000
    }
  }

  /// `value` alone, in the unit that suits it.
  package func text(_ value: Int64, unit: DisplayOptions.TimeUnit = .auto) -> String {
    scale(for: [value], unit: unit).text(value)
  }

  /// Returns `value` as a first screen writes it, with two or three digits.
  package func plainText(_ value: Int64) -> String {
    guard value > 0 else { return value == 0 ? "none" : text(value) }
    return switch self {
    case .duration: PlainNumber.duration(value, in: PlainNumber.commonScale(for: [value]))
    case .ratio where value < 990_000: PlainNumber.share(value)
    default: shortText(value)
    }
  }

  /// Returns `value` in the unit that suits it and without trailing zeros, as axes show it.
  package func shortText(_ value: Int64) -> String { scale(for: [value]).shortText(value) }
}
