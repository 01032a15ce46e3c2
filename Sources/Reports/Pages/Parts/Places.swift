import Text

/// A place along an axis, from 0 to 1, and what stands there.
public struct Tick: Sendable, Hashable {
  public var place: Double
  public var label: String

  public init(_ place: Double, _ label: String) { (self.place, self.label) = (place, label) }
}

/// Charts are as wide as the page: what is along it is a share, and what is across it pixels, so
/// that text keeps its size on every screen.
enum Place {
  /// Pixels that a chart has on a narrow phone, and on a wide screen.
  static let (narrow, wide) = (310.0, 800.0)

  /// "12.34%".
  static func percent(_ share: Double) -> String { number(held(share) * 100) + "%" }

  /// At most two decimals.
  static func number(_ value: Double) -> String { NumberText.trimmed(value.fixed(2)) }

  /// Between 0 and 1, whatever was given.
  static func held(_ share: Double) -> Double {
    share.isNaN ? 0 : min(max(share, 0), 1)
  }

  /// Pixels that small text takes.
  static func width(_ text: String) -> Double { Double(text.count) * 6.8 + 8 }
}

/// Returns the labels of an x axis; the last one ends at the right edge.
func xAxis(_ ticks: [Tick]) -> Markup {
  Markup(
    "svg", ["class": "axis", "aria-hidden": "true", "width": "100%", "height": "22"],
    ticks.flatMap { tick in
      let x = Place.percent(tick.place)
      return [
        Markup("line", ["x1": x, "x2": x, "y2": "4"]),
        Markup(
          "text", ["x": x, "y": "17", "text-anchor": tick.place > 0.96 ? "end" : "middle"],
          tick.label),
      ]
    })
}
