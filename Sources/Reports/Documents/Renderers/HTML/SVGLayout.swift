import FedsimText

/// A labeled position on the axis of a chart.
package struct AxisTick: Equatable {
  /// The position along the axis, from 0 to 1.
  package var position: Double
  package var label: String

  package init(_ position: Double, _ label: String) {
    (self.position, self.label) = (position, label)
  }
}

extension [AxisTick] {
  /// Returns the ticks that are at least `room` from every earlier one, from left to right.
  package func spaced(atLeast room: Double) -> [AxisTick] {
    var kept: [AxisTick] = []
    for tick in self where kept.allSatisfy({ abs($0.position - tick.position) >= room }) {
      kept.append(tick)
    }
    return kept.sorted { $0.position < $1.position }
  }
}

/// Coordinates in SVG charts. Horizontal positions are fractions of the page's width and vertical
/// ones are pixels, so that text keeps its size on every screen.
enum SVGLayout {
  /// The width of a chart on a phone and on a wide screen, in pixels.
  static let (phoneWidth, desktopWidth) = (310.0, 800.0)

  /// Returns the estimated width of a label in pixels.
  static func textWidth(_ text: String) -> Double { Double(text.count) * 6.8 + 8 }

  /// Returns an x axis. A label near the right edge is aligned so that it ends there.
  static func xAxis(_ ticks: [AxisTick]) -> Markup {
    let parts = ticks.flatMap { tick in
      let (x, anchor) = (tick.position.svgPercent, tick.position > 0.96 ? "end" : "middle")
      return [
        Markup("line", ["x1": x, "x2": x, "y2": "4"]),
        Markup("text", ["x": x, "y": "17", "text-anchor": anchor], tick.label),
      ]
    }
    return Markup(
      "svg", ["class": "axis", "aria-hidden": "true", "width": "100%", "height": "22"], parts)
  }

  /// Returns an SVG element of `height` pixels that stretches x from 0 to 1,000 over its width.
  static func fullWidthSVG(height: Int, _ content: [Markup]) -> Markup {
    let (box, height) = ("0 0 1000 \(height)", "\(height)")
    return Markup(
      "svg", ["viewBox": box, "preserveAspectRatio": "none", "width": "100%", "height": height],
      content)
  }
}

extension Double {
  /// This number limited to the range from 0 to 1; 0 for NaN.
  var clampedToUnit: Double { isNaN ? 0 : Swift.min(Swift.max(self, 0), 1) }

  /// This coordinate as text with at most two decimals.
  var svgNumber: String { NumberText.trimmed(fixed(2)) }

  /// This fraction as a percentage from 0 to 100, such as "12.34%".
  var svgPercent: String { (clampedToUnit * 100).svgNumber + "%" }
}
