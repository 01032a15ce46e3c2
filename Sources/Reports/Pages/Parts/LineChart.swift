/// Curves over common axes. The caller chooses the scales, and gives all positions as shares.
/// Labels lie outside the plot area, so that no curve crosses one.
public struct LineChart: Sendable {
  public struct Point: Sendable {
    public enum Mark: Sendable { case dot, ring }

    public var x: Double
    /// 0 at the bottom.
    public var y: Double
    /// nil for a point that is only drawn if it has no neighbors.
    public var mark: Mark?

    public init(_ x: Double, _ y: Double, mark: Mark? = nil) {
      (self.x, self.y, self.mark) = (x, y, mark)
    }
  }

  public struct Curve: Sendable {
    public var name: Name
    /// A nil interrupts the line.
    public var points: [Point?]
    /// The label to the right of its last point, such as "B 17 ms"; empty for none.
    public var end: String = ""
    public var isDashed: Bool = false
    /// The x positions of crosses above the plot, for points that failed.
    public var crosses: [Double] = []
    /// A vertical line, such as the limit that a search found.
    public var boundary: Tick?

    public init(_ name: Name, points: [Point?], end: String = "", isDashed: Bool = false) {
      (self.name, self.points, self.end, self.isDashed) = (name, points, end, isDashed)
    }
  }

  public var title: String
  public var x: [Tick]
  public var y: [Tick]
  public var curves: [Curve]
  /// A horizontal line, which the legend names.
  public var limit: Tick?
  /// Pixels.
  public var height: Int
  /// The title under the x axis; empty for none.
  public var xTitle: String = ""
  /// Shaded ranges of x.
  public var bands: [Replay.Span] = []

  public init(
    _ title: String, x: [Tick], y: [Tick], curves: [Curve], limit: Tick? = nil, height: Int = 200
  ) {
    (self.title, self.x, self.y, self.curves) = (title, x, y, curves)
    (self.limit, self.height) = (limit, height)
  }
}

extension LineChart {
  var markup: Markup {
    let hasEnds = curves.contains { !$0.end.isEmpty }
    let title = xTitle.isEmpty ? Markup.none : Markup("p", ["class": "axis-title"], xTitle)
    return Markup(
      "figure", [:],
      [
        caption,
        Markup("div", ["class": hasEnds ? "inset ends" : "inset"], [drawing, xAxis(x), title]),
      ])
  }

  /// The title and the legend. A single curve is named by the title.
  var caption: Markup {
    func item(_ kind: String, _ name: Name) -> Markup {
      let stroke = Markup(
        "svg", ["aria-hidden": "true", "width": "22", "height": "10"],
        [Markup("path", ["class": kind, "d": "M0 5H22"])])
      return Markup("li", [:], [stroke, name.markup])
    }
    var items = curves.count > 1 ? curves.map { item(classes($0), $0.name) } : []
    if let limit { items.append(item("limit", Name(limit.label))) }
    let legend = items.isEmpty ? Markup.none : Markup("ul", ["class": "legend"], items)
    return Markup("figcaption", [:], [Markup("span", [:], [.prose(title)]), legend])
  }

  /// The plot with its y axis.
  var drawing: Markup {
    var parts = bands.flatMap(band)
    for tick in y {
      parts.append(line(across: tick.place, "grid"))
      parts.append(
        Markup(
          "text", ["x": "-8", "y": Place.number(row(tick.place) + 4), "text-anchor": "end"],
          tick.label))
    }
    if let limit { parts.append(line(across: limit.place, "limit")) }
    parts.append(
      Markup(
        "svg",
        [
          "viewBox": "0 0 1000 \(height)", "preserveAspectRatio": "none", "width": "100%",
          "height": "\(height)",
        ], curves.reversed().map { Markup("path", ["class": classes($0), "d": path($0)]) }))
    if curves.allSatisfy({ strokes($0).isEmpty }) {
      parts.append(Markup("text", ["x": "75%", "y": "60%", "text-anchor": "middle"], "no data"))
    }
    let summary = [title] + curves.map { "\($0.name.text) \($0.end)" }
    return Markup(
      "svg",
      [
        "role": "img", "aria-label": summary.joined(separator: "; "), "width": "100%",
        "height": "\(height + 2)",
      ], parts + curves.enumerated().map(marks) + endLabels)
  }

  private func classes(_ curve: Curve) -> String {
    "curve \(curve.name.tone.name)" + (curve.isDashed ? " dashed" : "")
  }

  /// Returns the pixel row of the line above the plot that holds a curve's crosses and labels.
  private func headRow(_ index: Int) -> Double { 12 + 16 * Double(index) }

  /// Returns the pixel row of a share.
  private func row(_ share: Double) -> Double {
    let top = headRow(curves.lastIndex { !$0.crosses.isEmpty || $0.boundary != nil } ?? 0) + 6
    return top + (1 - Place.held(share)) * (Double(height) - top - 1)
  }

  private func line(across share: Double, _ name: String) -> Markup {
    let y = Place.number(row(share))
    return Markup("line", ["class": name, "x2": "100%", "y1": y, "y2": y])
  }

  private func band(_ span: Replay.Span) -> [Markup] {
    let x = Place.percent(span.from)
    return [
      Markup(
        "rect",
        [
          "class": "band \(span.kind.rawValue)", "x": x, "y": Place.number(row(1)),
          "width": Place.percent(span.to - span.from), "height": Place.number(row(0) - row(1)),
        ]),
      span.label.isEmpty ? .none : Markup("text", ["x": x, "y": "13"], span.label),
    ]
  }

  private func strokes(_ curve: Curve) -> [[Point]] {
    curve.points.split { $0 == nil }.map { $0.compactMap(\.self) }
  }

  private func path(_ curve: Curve) -> String {
    strokes(curve).filter { $0.count > 1 }.flatMap { $0.enumerated() }.map { index, point in
      "\(index == 0 ? "M" : "L")\(Place.number(Place.held(point.x) * 1_000)) "
        + Place.number(row(point.y))
    }.joined()
  }

  /// Returns the dots, the crosses and the boundary of a curve.
  private func marks(_ index: Int, _ curve: Curve) -> Markup {
    let points = strokes(curve).flatMap { stroke in
      stroke.filter { $0.mark != nil || stroke.count == 1 }
    }
    var parts = points.map { point in
      Markup(
        "circle",
        [
          "class": point.mark == .ring ? "ring" : nil, "cx": Place.percent(point.x),
          "cy": Place.number(row(point.y)), "r": point.mark == nil ? "2" : "4",
        ])
    }
    let y = Place.number(headRow(index))
    parts += curve.crosses.map { x in
      Markup(
        "text",
        ["class": curves.count == 1 ? "cross bad" : "cross", "x": Place.percent(x), "y": y], "✗")
    }
    if let boundary = curve.boundary {
      let x = Place.percent(boundary.place)
      // The label goes to the side that has no crosses.
      let isLeft = curve.crosses.first.map { $0 > boundary.place } ?? (boundary.place > 0.5)
      parts += [
        Markup(
          "line",
          [
            "class": "boundary", "x1": x, "x2": x, "y1": Place.number(headRow(index) - 10),
            "y2": "\(height)",
          ]),
        Markup(
          "text", ["x": x, "dx": isLeft ? "-6" : "6", "y": y, "text-anchor": isLeft ? "end" : nil],
          boundary.label),
      ]
    }
    return Markup("g", ["class": "marks \(curve.name.tone.name)"], parts)
  }

  /// The labels in the right margin, moved up where they would overlap.
  private var endLabels: [Markup] {
    let ends = curves.filter { !$0.end.isEmpty }.compactMap { curve in
      strokes(curve).last?.last.map { (curve: curve, row: row($0.y) + 4) }
    }
    var free = Double(height)
    return ends.sorted { $0.row > $1.row }.enumerated().map { index, end in
      let y = max(min(end.row, free), 12 + 15 * Double(ends.count - 1 - index))
      free = y - 15
      return Markup(
        "text",
        ["class": "end \(end.curve.name.tone.name)", "x": "100%", "dx": "8", "y": Place.number(y)],
        end.curve.end)
    }
  }
}
