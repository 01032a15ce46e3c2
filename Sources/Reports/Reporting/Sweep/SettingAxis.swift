import FedsimDocuments
import FedsimResults

/// The x axis of a sweep. Numbers are drawn to scale, logarithmically if they span a factor of ten.
/// Other values are evenly spaced.
struct SettingAxis {
  /// The simulated values, from left to right.
  let values: [String]
  let isLogarithmic: Bool
  /// The lowest and the highest number; nil if the values are evenly spaced.
  private let range: ClosedRange<Double>?

  /// Fails if the sweep has only one value.
  init?(_ data: SweepData) {
    let (texts, sizes) = data.xValues
    guard texts.count > 1 else { return nil }
    let (first, last) = (sizes?.first ?? 0, sizes?.last ?? 0)
    values = texts
    range = first < last ? first...last : nil
    isLogarithmic = first > 0 && last >= 10 * first
  }

  /// Returns the position of `value`, from 0 at the left to 1; nil if it is not on the axis.
  func position(of value: String) -> Double? {
    guard let range else {
      return values.firstIndex(of: value).map { Double($0) / Double(values.count - 1) }
    }
    guard let size = ParsedQuantity(value)?.value, range.contains(size) else { return nil }
    func scaled(_ size: Double) -> Double {
      // The logarithm takes integers, so it gets the ratio to the first value in millionths.
      isLogarithmic ? LogAxis.log2(Int64(min(size / range.lowerBound * 1e6, 9e18))) : size
    }
    let (start, end) = (scaled(range.lowerBound), scaled(range.upperBound))
    return (scaled(size) - start) / (end - start)
  }

  /// A tick for each value. Earlier labels take precedence, so the two ends come first, and then
  /// the values with the fewest digits.
  var ticks: [AxisTick] {
    let inner = values.dropFirst().dropLast().sorted {
      $0.count(where: \.isNumber) < $1.count(where: \.isNumber)
    }
    let ordered = [values[0], values[values.count - 1]] + inner
    return ordered.compactMap { value in
      position(of: value).map { AxisTick($0, ParsedQuantity(value)?.text ?? value) }
    }
  }
}
