import FedsimText

/// Renders the charts of a report as one self-contained SVG picture, one below the other. It draws
/// their plots as a web page does, and sets the text around them.
struct SVGRenderer {
  /// The margin, the left edge of the plots and their width, in pixels.
  private static let (margin, plotLeft, plotWidth) = (24.0, 88.0, SVGLayout.desktopWidth)
  /// The most characters in a line of running text.
  private static let columns: Int = 110

  private var parts: [Markup] = []
  /// The top of the next part.
  private var top: Double = 16
  private var width: Double = plotLeft + plotWidth + margin

  static func text(of report: Report) -> String {
    let cover = report.cover()
    var picture = SVGRenderer()
    picture.addText(cover.title, cssClass: "heading", lineHeight: 28, columns: 70)
    picture.addText(cover.subtitle, cssClass: "question", lineHeight: 21, columns: 100)
    for alert in cover.alerts { picture.addText(alert, cssClass: "alert", lineHeight: 22) }
    for block in report.sections.flatMap({ $0.blocks(in: .svg) }) { picture.add(block) }
    return picture.document(titled: cover.title)
  }

  private func document(titled title: String) -> String {
    let (width, height) = (width.svgNumber, (top + Self.margin).svgNumber)
    let head = [
      Markup("title", title), Markup("style", [.verbatim(PictureStyle.text)]),
      Markup("rect", ["class": "back", "width": width, "height": height]),
    ]
    let attributes: KeyValuePairs<StaticString, String?> = [
      "xmlns": "http://www.w3.org/2000/svg", "viewBox": "0 0 \(width) \(height)", "width": width,
      "height": height, "role": "img",
    ]
    return Markup("svg", attributes, head + parts).svgDocument
  }

  private mutating func add(_ block: ReportBlock) {
    switch block {
    case .lineChart(let chart): add(chart)
    case .lineCharts(let charts): for chart in charts { add(chart) }
    case .lanes(let chart):
      addTitle(chart.title)
      add(chart.lanes, above: chart.ticks)
    case .code(let text): addPreformatted(text)
    case .emphasized(let text):
      top += 16
      addText(text, cssClass: "heading", lineHeight: 28, columns: 70)
    case .paragraph(let text, _), .smallPrint(let text):
      top += 8
      addText(text, cssClass: nil, lineHeight: 18)
    default: break
    }
  }

  private mutating func add(_ chart: LineChart) {
    addTitle(chart.title)
    addLegend(chart.legend)
    top += 6
    addPlot(chart.drawing, height: Double(chart.height + 2))
    add(chart.lanes, above: chart.xTicks)
    let ends = chart.curves.map(\.endLabel).filter { !$0.isEmpty }.map(Self.textWidth)
    width = max(width, Self.plotLeft + Self.plotWidth + (ends.max() ?? 0) + Self.margin)
    guard !chart.xTitle.isEmpty else { return }
    top += 18
    let (x, y) = ((Self.plotLeft + Self.plotWidth / 2).svgNumber, top.svgNumber)
    parts.append(Markup("text", ["x": x, "y": y, "text-anchor": "middle"], chart.xTitle))
  }

  private mutating func add(_ lanes: [ReplayView.Lane], above ticks: [AxisTick]) {
    for lane in lanes {
      addText(lane.title, cssClass: "name", lineHeight: 18, x: Self.plotLeft)
      top += 4
      addPlot(lane.drawing, height: 22)
    }
    addPlot(SVGLayout.xAxis(ticks), height: 22)
  }

  /// Adds a `drawing` whose horizontal positions are fractions of the plots' width.
  private mutating func addPlot(_ drawing: Markup, height: Double) {
    let attributes: KeyValuePairs<StaticString, String?> = [
      "x": Self.plotLeft.svgNumber, "y": top.svgNumber, "width": Self.plotWidth.svgNumber,
      "height": height.svgNumber, "overflow": "visible",
    ]
    parts.append(Markup("svg", attributes, [drawing]))
    top += height
  }

  private mutating func addTitle(_ title: String) {
    top += 16
    addText(title, cssClass: "title", lineHeight: 21, columns: 95)
  }

  /// Adds a sample of each line with its name, as many in a row as fit.
  private mutating func addLegend(_ entries: [(name: BadgedName, classes: String)]) {
    let (start, end) = (Self.margin, Self.plotLeft + Self.plotWidth)
    var x = end
    for (name, classes) in entries {
      let label = [name.text.cut(to: 50), name.detail].filter { !$0.isEmpty }.joined(
        separator: ": ")
      let needed = 28 + Self.textWidth(label)
      if x + needed > end { (x, top) = (start, top + 21) }
      let sample = "M\(x.svgNumber) \((top - 4).svgNumber)h22"
      parts.append(Markup("path", ["class": classes, "d": sample]))
      parts.append(
        Markup("text", ["class": "name", "x": (x + 28).svgNumber, "y": top.svgNumber], label))
      x += needed + 8
    }
  }

  private mutating func addText(
    _ text: String, cssClass: String?, lineHeight: Double, columns: Int = columns,
    x: Double = margin
  ) {
    for line in text.wrapped(to: columns) where !line.isEmpty {
      top += lineHeight
      parts.append(Markup("text", ["class": cssClass, "x": x.svgNumber, "y": top.svgNumber], line))
    }
  }

  /// Adds a chart of characters. Each line is stretched to its columns, so that the lines stay
  /// aligned if a font lacks some glyphs.
  private mutating func addPreformatted(_ text: String) {
    top += 12
    for line in text.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
      top += 19
      guard !line.isEmpty else { continue }
      let attributes: KeyValuePairs<StaticString, String?> = [
        "class": "code", "x": Self.margin.svgNumber, "y": top.svgNumber, "xml:space": "preserve",
        "textLength": (9.6 * Double(String(line).columns)).svgNumber,
        "lengthAdjust": "spacingAndGlyphs",
      ]
      parts.append(Markup("text", attributes, String(line)))
    }
  }

  /// Returns the estimated width of a label in pixels.
  private static func textWidth(_ text: String) -> Double { Double(text.columns) * 7.4 + 8 }
}
