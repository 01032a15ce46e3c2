/// A chart of curves over common axes. The caller chooses the scales and gives all positions as
/// fractions from 0 to 1. Labels lie outside the plot area, so that no curve crosses one.
package struct LineChart {
  package struct Point {
    package enum Mark { case dot, ring }

    package var x: Double
    /// The height, from 0 at the bottom to 1 at the top.
    package var y: Double
    /// The marker; nil to draw one only if the point has no neighbors.
    package var mark: Mark?
    /// The text above the marker; empty for none.
    package var label: String

    package init(x: Double, y: Double, mark: Mark? = nil, label: String = "") {
      self.x = x
      self.y = y
      self.mark = mark
      self.label = label
    }
  }

  package struct Curve {
    package var name: BadgedName
    /// The points from left to right. A nil interrupts the line.
    package var points: [Point?]
    /// The label to the right of its last point, such as "B 17 ms"; empty for none.
    var endLabel: String
    var isDashed: Bool
    /// The x positions of crosses above the plot, for points that failed.
    var crosses: [Double]
    /// A vertical line, such as the limit that a search found; nil for none.
    var boundary: AxisTick?

    package init(
      name: BadgedName, points: [Point?], endLabel: String = "", isDashed: Bool = false,
      crosses: [Double] = [], boundary: AxisTick? = nil
    ) {
      self.name = name
      self.points = points
      self.endLabel = endLabel
      self.isDashed = isDashed
      self.crosses = crosses
      self.boundary = boundary
    }
  }

  package var title: String
  var xTicks: [AxisTick]
  var yTicks: [AxisTick]
  package var curves: [Curve]
  /// A horizontal line that the legend names; nil for none.
  package var limit: AxisTick?
  /// The height of the plot in pixels.
  package var height: Int
  /// The title under the x axis; empty for none.
  var xTitle: String
  /// The shaded ranges of the x axis, such as faults and the warm-up.
  var bands: [ReplayView.Interval]
  /// The rows of labeled intervals between the plot and its x axis.
  package var lanes: [ReplayView.Lane]

  package init(
    title: String, xTicks: [AxisTick] = [], yTicks: [AxisTick], curves: [Curve],
    limit: AxisTick? = nil, height: Int, xTitle: String = "", bands: [ReplayView.Interval] = [],
    lanes: [ReplayView.Lane] = []
  ) {
    self.title = title
    self.xTicks = xTicks
    self.yTicks = yTicks
    self.curves = curves
    self.limit = limit
    self.height = height
    self.xTitle = xTitle
    self.bands = bands
    self.lanes = lanes
  }

  var markup: Markup {
    let longestEnd = curves.map(\.endLabel.count).max() ?? 0
    let margin = longestEnd == 0 ? "" : longestEnd <= 10 ? " ends" : " long-ends"
    let title = xTitle.isEmpty ? Markup.none : Markup("p", class: "axis-title", xTitle)
    let plot = [drawing] + lanes.map(\.markup) + [SVGLayout.xAxis(xTicks), title]
    return Markup(
      "figure", [caption, Markup("div", class: "inset" + margin, plot)])
  }

  /// The name and the CSS classes of each line. The title names a single curve without details.
  var legend: [(name: BadgedName, classes: String)] {
    let isNeeded = curves.count > 1 || curves.contains { !$0.name.detail.isEmpty }
    let limits = limit.map { [(BadgedName($0.label), "limit")] } ?? []
    return (isNeeded ? curves.map { ($0.name, cssClasses($0)) } : []) + limits
  }

  /// The title and the legend.
  package var caption: Markup {
    func legendItem(cssClass kind: String, _ name: BadgedName) -> Markup {
      let stroke = Markup(
        "svg", ["aria-hidden": "true", "width": "22", "height": "10"],
        [Markup("path", ["class": kind, "d": "M0 5H22"])])
      return Markup("li", [stroke, name.markup])
    }
    let items = self.legend.map { legendItem(cssClass: $1, $0) }
    let legend = items.isEmpty ? Markup.none : Markup("ul", class: "legend", items)
    return Markup("figcaption", [Markup("span", prose: title), legend])
  }

  /// The plot with its y axis.
  var drawing: Markup {
    var parts = bands.flatMap(shadedBandMarkup)
    for tick in yTicks {
      let y = (pixelY(tick.position) + 4).svgNumber
      parts.append(horizontalLine(at: tick.position, cssClass: "grid"))
      parts.append(Markup("text", ["x": "-8", "y": y, "text-anchor": "end"], tick.label))
    }
    if let limit { parts.append(horizontalLine(at: limit.position, cssClass: "limit")) }
    let paths = curves.reversed().map {
      Markup("path", ["class": cssClasses($0), "d": svgPathData($0)])
    }
    parts.append(SVGLayout.fullWidthSVG(height: height, paths))
    if curves.allSatisfy({ unbrokenSegments($0).isEmpty && $0.crosses.isEmpty }) {
      parts.append(Markup("text", ["x": "75%", "y": "60%", "text-anchor": "middle"], "no data"))
    }
    let names = curves.map { curve in
      let end = curve.name.text == curve.endLabel ? "" : curve.endLabel
      return [curve.name.text, curve.name.detail, end].filter { !$0.isEmpty }.joined(separator: " ")
    }
    let label = ([title] + names).joined(separator: "; ")
    return Markup(
      "svg", ["role": "img", "aria-label": label, "width": "100%", "height": "\(height + 2)"],
      parts + curves.enumerated().map(markerMarkup) + endLabels)
  }

  private func cssClasses(_ curve: Curve) -> String {
    "curve \(curve.name.colorClass)" + (curve.isDashed ? " dashed" : "")
  }

  /// Returns the y coordinate, above the plot, of the crosses and the boundary label of a curve.
  private func annotationY(ofCurve index: Int) -> Double { 12 + 16 * Double(index) }

  /// Returns the y coordinate in pixels of a height from 0 (bottom) to 1 (top).
  private func pixelY(_ fraction: Double) -> Double {
    let top =
      annotationY(ofCurve: curves.lastIndex { !$0.crosses.isEmpty || $0.boundary != nil } ?? 0) + 6
    return top + (1 - fraction.clampedToUnit) * (Double(height) - top - 1)
  }

  private func horizontalLine(at fraction: Double, cssClass name: String) -> Markup {
    let y = pixelY(fraction).svgNumber
    return Markup("line", ["class": name, "x2": "100%", "y1": y, "y2": y])
  }

  /// Returns the shaded rectangle of a band, and its label.
  private func shadedBandMarkup(_ span: ReplayView.Interval) -> [Markup] {
    let (x, width) = (span.from.svgPercent, (span.to - span.from).svgPercent)
    let (y, height) = (pixelY(1).svgNumber, (pixelY(0) - pixelY(1)).svgNumber)
    let classes = "band \(span.kind.rawValue)"
    return [
      Markup("rect", ["class": classes, "x": x, "y": y, "width": width, "height": height]),
      span.label.isEmpty ? .none : Markup("text", ["x": x, "y": "13"], span.label),
    ]
  }

  /// Returns the runs of consecutive points between the gaps of `curve`.
  private func unbrokenSegments(_ curve: Curve) -> [[Point]] {
    curve.points.split { $0 == nil }.map { $0.compactMap(\.self) }
  }

  private func svgPathData(_ curve: Curve) -> String {
    unbrokenSegments(curve).filter { $0.count > 1 }.flatMap { $0.enumerated() }.map {
      index, point in
      "\(index == 0 ? "M" : "L")\((point.x.clampedToUnit * 1_000).svgNumber) "
        + pixelY(point.y).svgNumber
    }.joined()
  }

  /// Returns the dots, the crosses and the boundary of a curve.
  private func markerMarkup(_ index: Int, _ curve: Curve) -> Markup {
    let points = unbrokenSegments(curve).flatMap { stroke in
      stroke.filter { $0.mark != nil || stroke.count == 1 }
    }
    var parts = points.map { point in
      let (x, y) = (point.x.svgPercent, pixelY(point.y).svgNumber)
      let (ring, radius) = (point.mark == .ring ? "ring" : nil, point.mark == nil ? "2" : "4")
      return Markup("circle", ["class": ring, "cx": x, "cy": y, "r": radius])
    }
    parts += points.filter { !$0.label.isEmpty }.map {
      let y = (pixelY($0.y) - 8).svgNumber
      return Markup("text", ["x": $0.x.svgPercent, "y": y, "text-anchor": "middle"], $0.label)
    }
    let y = annotationY(ofCurve: index).svgNumber
    let cross = curves.count == 1 ? "cross bad" : "cross"
    parts += curve.crosses.map {
      Markup("text", ["class": cross, "x": $0.svgPercent, "y": y], "✗")
    }
    if let boundary = curve.boundary {
      let (x, top) = (boundary.position.svgPercent, (annotationY(ofCurve: index) - 10).svgNumber)
      // The label goes to the side that has no crosses.
      let isLeft = curve.crosses.first.map { $0 > boundary.position } ?? (boundary.position > 0.5)
      parts += [
        Markup("line", ["class": "boundary", "x1": x, "x2": x, "y1": top, "y2": "\(height)"]),
        Markup(
          "text", ["x": x, "dx": isLeft ? "-6" : "6", "y": y, "text-anchor": isLeft ? "end" : nil],
          boundary.label),
      ]
    }
    return Markup("g", class: "marks \(curve.name.colorClass)", parts)
  }

  /// The labels in the right margin, moved up where they would overlap.
  private var endLabels: [Markup] {
    let ends = curves.enumerated().compactMap { index, curve -> (curve: Curve, y: Double)? in
      guard !curve.endLabel.isEmpty else { return nil }
      let last = unbrokenSegments(curve).last?.last
      // A curve that ends in a failure has its label beside that cross.
      if let cross = curve.crosses.last, cross > last?.x ?? -1 {
        return (curve, annotationY(ofCurve: index))
      }
      return last.map { (curve, pixelY($0.y) + 4) }
    }
    var free = Double(height)
    return ends.sorted { $0.y > $1.y }.enumerated().map { index, end in
      let y = max(min(end.y, free), 12 + 15 * Double(ends.count - 1 - index))
      free = y - 15
      let classes = "end \(end.curve.name.colorClass)"
      return Markup(
        "text", ["class": classes, "x": "100%", "dx": "8", "y": y.svgNumber], end.curve.endLabel)
    }
  }
}
