/// The linear or logarithmic y axis of a chart.
package struct ValueAxis {
  private let scale: LogAxis
  private let quantity: Quantity
  package let isLogarithmic: Bool

  /// Creates an axis that covers `values` up to a round number. A linear axis starts at 0.
  package init(covering values: [Int64], _ quantity: Quantity, isLogarithmic: Bool) {
    scale = LogAxis(covering: isLogarithmic ? values : [1] + values)
    (self.quantity, self.isLogarithmic) = (quantity, isLogarithmic)
  }

  /// The end of a chart's title, which says so if the axis is logarithmic.
  package var titleSuffix: String { isLogarithmic ? " (log scale)" : "" }

  /// Returns the position of `value`, from 0 at the bottom to 1 at the top.
  package func position(_ value: Int64) -> Double {
    isLogarithmic
      ? 1 - Double(scale.row(of: value, rowCount: 10_001)) / 10_000
      : Double(value) / Double(scale.high)
  }

  /// Returns the ticks whose labels fit into `height` pixels; the ends take precedence.
  package func ticks(height: Int) -> [AxisTick] {
    let steps: Int64 = String(scale.high).hasPrefix("5") ? 5 : 2
    let values =
      isLogarithmic
      ? [scale.low, scale.high] + scale.powersOfTen
      : [0, scale.high] + (1..<(height < 120 ? 1 : steps)).map { scale.high / steps * $0 }
    var ticks: [AxisTick] = []
    for value in values
    where !ticks.contains(where: { abs($0.position - position(value)) * Double(height) < 20 }) {
      ticks.append(AxisTick(position(value), tickLabel(value)))
    }
    return ticks
  }

  private func tickLabel(_ value: Int64) -> String {
    if value == 0 { return "0" }
    return quantity == .rate
      ? PlainNumber.number(value, per: 1_000) : quantity.shortText(value)
  }
}
