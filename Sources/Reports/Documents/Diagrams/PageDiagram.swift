import FedsimText

/// Draws a diagram as SVG, with time running downward to scale. The steps are explained in a column
/// beside the lanes, because many of them happen at nearly the same time.
package struct PageDiagram {
  /// A part of the time axis that is drawn to scale.
  private struct Section {
    var period: ClosedRange<Int64>
    var top: Double = 0
  }

  // Positions and sizes in the units of the view box.
  private static let width: Double = 1_120
  private static let laneArea: ClosedRange<Double> = 130...560
  private static let captionColumn: Double = 690
  private static let top: Double = 76
  private static let lineHeight: Double = 20
  private static let breakHeight: Double = 44
  /// The longest wait, in nanoseconds, that is drawn to scale if nothing happens in it.
  private static let longestIdleTime: Int64 = 10_000_000_000

  private let diagram: Diagram
  private let clock: DiagramClock
  private let excerpt: DiagramExcerpt
  private let steps: [Diagram.Step]
  private var sections: [Section] = []
  private let height: Double
  private var unitsPerNanosecond: Double = 0

  package init(_ diagram: Diagram, unit: DisplayOptions.TimeUnit) {
    (self.diagram, clock) = (diagram, DiagramClock(diagram, unit: unit))
    excerpt = DiagramExcerpt(diagram, limit: 48) { $0.count <= 7 }
    steps = excerpt.rows.compactMap(\.step)
    var isAfterGap = false
    let idleTime = max(Self.longestIdleTime, diagram.isStory ? diagram.span / 3 : 0)
    for row in excerpt.rows {
      defer { isAfterGap = row.step == nil }
      guard let step = row.step else { continue }
      let start = step.shape.lanes.count > 1 || diagram.origin != nil ? step.start : step.end
      guard let last = sections.last?.period else {
        sections.append(Section(period: min(start, diagram.origin ?? start)...step.end))
        continue
      }
      if start - last.upperBound > (isAfterGap ? 0 : idleTime) {
        sections.append(Section(period: start...step.end))
      } else {
        sections[sections.count - 1].period = last.lowerBound...step.end
      }
    }
    let breaks = Double(max(0, sections.count - 1)) * Self.breakHeight
    let lineCount = steps.reduce(0) { $0 + Self.caption(of: $1, in: diagram).count }
    height = max(480, Double(lineCount) * Self.lineHeight * 1.25) + breaks
    unitsPerNanosecond = (height - breaks) / Double(max(1, drawnTime))
    for index in sections.indices {
      sections[index].top =
        index == 0 ? Self.top : y(sections[index - 1].period.upperBound) + Self.breakHeight
    }
  }

  package var omissions: String { excerpt.omissions }

  private var drawnTime: Int64 {
    sections.reduce(0) { $0 + $1.period.upperBound - $1.period.lowerBound }
  }

  /// Returns the vertical position of `time`; that of the start of a break for a time within it.
  private func y(_ time: Int64) -> Double {
    guard let section = sections.last(where: { $0.period.lowerBound <= time }) else {
      return Self.top
    }
    let elapsed = min(time, section.period.upperBound) - section.period.lowerBound
    return section.top + Double(elapsed) * unitsPerNanosecond
  }

  private func x(ofLane id: Int) -> Double {
    let index = Double(excerpt.lanes.firstIndex { $0.id == id } ?? 0)
    let length = Self.laneArea.upperBound - Self.laneArea.lowerBound
    return Self.laneArea.lowerBound + length * index / Double(max(1, excerpt.lanes.count - 1))
  }

  var markup: Markup {
    let box = "0 0 \(Self.width.svgNumber) \((Self.top + height + 16).svgNumber)"
    let drawing = Markup(
      "svg",
      [
        "viewBox": box, "role": "img", "aria-label": "The steps over time, which a table lists too",
      ],
      axis + excerpt.lanes.enumerated().flatMap(lane) + captions + steps.map(mark))
    return Markup("figure", ["class": "diagram scroll", "tabindex": "0"], [drawing])
  }

  private func line(_ from: (Double, Double), _ to: (Double, Double), _ classes: String) -> Markup {
    Markup(
      "line",
      [
        "class": classes, "x1": from.0.svgNumber, "y1": from.1.svgNumber, "x2": to.0.svgNumber,
        "y2": to.1.svgNumber,
      ])
  }

  private func text(_ text: String, _ x: Double, _ y: Double, _ classes: String) -> Markup {
    Markup("text", ["class": classes, "x": x.svgNumber, "y": y.svgNumber], text)
  }

  /// Grid lines at round times, and a mark at each break.
  private var axis: [Markup] {
    var step: Int64 = 1_000
    while step * 10 < drawnTime { step = "\(step)".first == "2" ? step / 2 * 5 : step * 2 }
    let right = Self.laneArea.upperBound + 20
    return sections.enumerated().flatMap { index, section in
      let first = (section.period.lowerBound - clock.origin + step - 1) / step * step + clock.origin
      let ticks = stride(from: first, through: section.period.upperBound, by: Int(step)).flatMap {
        [
          line((84, y($0)), (right, y($0)), "grid"),
          text("\(NumberText.trimmed(clock.text($0))) \(clock.unit.name)", 78, y($0) + 4, "right"),
        ]
      }
      let middle = section.top - Self.breakHeight / 2
      let label = "time is left out here"
      return ticks + (index == 0 ? [] : [text(label, (84 + right) / 2, middle + 4, "middle halo")])
    }
  }

  private func lane(_ index: Int, _ lane: Diagram.Lane) -> [Markup] {
    let x = x(ofLane: lane.id)
    // The names of many lanes alternate between two heights.
    let baseline: Double = excerpt.lanes.count > 4 && index % 2 == 0 ? 14 : 44
    let outages = lane.outages.map { line((x, y($0.lowerBound)), (x, y($0.upperBound)), "down") }
    let parts = sections.map {
      line((x, $0.top - 8), (x, y($0.period.upperBound) + 8), "life")
    }
    return parts + outages + [
      text(lane.name.cut(to: 22), x, baseline, "middle name"),
      text(lane.role.cut(to: 22), x, baseline + 14, "middle"),
    ]
  }

  private func classes(of step: Diagram.Step) -> String {
    step.isHarm ? "bad" : step.isAwaited ? "c0 awaited" : "neutral"
  }

  /// Returns the position at which `step` ends. A lost message ends before its receiver's lane.
  private func end(of step: Diagram.Step) -> (x: Double, y: Double) {
    let columns = step.shape.lanes.map(x)
    guard step.isLost else {
      return (columns.last ?? Self.laneArea.upperBound + 20, y(step.end))
    }
    return (columns[1] + (columns[0] < columns[1] ? -14 : 14), y(step.end))
  }

  private func mark(of step: Diagram.Step) -> Markup {
    let (end, columns) = (end(of: step), step.shape.lanes.map(x))
    let start = (x: columns.first ?? 84, y: y(step.start))
    var parts = [
      Markup("title", Self.caption(of: step, in: diagram).joined(separator: " ")),
      line(start, end, "shaft"),
    ]
    switch step.shape {
    case .banner: break
    case .event where !step.isHarm:
      parts.append(Markup("circle", ["cx": end.x.svgNumber, "cy": end.y.svgNumber, "r": "3.5"]))
    case .event, .lost: parts.append(text("×", end.x, end.y + 6, "middle cross"))
    case .message:
      let (dx, dy) = (end.x - start.x, end.y - start.y)
      let length = max(1, (dx * dx + dy * dy).squareRoot())
      let rotation = [dx / length, dy / length, -dy / length, dx / length, end.x, end.y]
      let transform = "matrix(\(rotation.map(\.svgNumber).joined(separator: " ")))"
      parts.append(Markup("path", ["d": "M0 0l-10 -4v8z", "transform": transform]))
      guard step.isAwaited, dy >= 24 else { break }
      let label = diagram.text(of: step)
      parts.append(text(label, start.x + dx / 2, start.y + dy / 2 + 4, "middle halo"))
    }
    return Markup("g", class: "step " + classes(of: step), parts)
  }

  /// Returns the lines of the caption of `step`.
  private static func caption(of step: Diagram.Step, in diagram: Diagram) -> [String] {
    let place = step.shape.lanes.map { diagram.name(ofLane: $0).cut(to: 22) }.joined(
      separator: " → ")
    return ((place.isEmpty || diagram.isStory ? "" : place + ": ") + diagram.text(of: step))
      .wrapped(to: 62)
  }

  /// The caption of each step, as near to its height as the others allow, with a line to the step.
  private var captions: [Markup] {
    let texts = steps.map { Self.caption(of: $0, in: diagram) }
    let sizes = texts.map { Double($0.count) * Self.lineHeight }
    var heights = steps.map { y($0.end) }
    for index in heights.indices.dropFirst() {
      heights[index] = max(heights[index], heights[index - 1] + sizes[index - 1])
    }
    var limit = Self.top + height + Self.lineHeight
    for index in heights.indices.reversed() {
      heights[index] = min(heights[index], limit - sizes[index])
      limit = heights[index]
    }
    return steps.enumerated().map { index, step in
      let height = heights[index]
      let (end, bend) = (end(of: step), Self.laneArea.upperBound + 20)
      let points = [(end.x, end.y), (bend, end.y), (Self.captionColumn - 66, height)]
      let path = points.map { "\($0.0.svgNumber),\($0.1.svgNumber)" }.joined(separator: " ")
      return Markup(
        "g", class: "caption " + classes(of: step),
        [
          Markup("polyline", ["points": path]),
          text(clock.text(step.end), Self.captionColumn - 8, height + 4, "right"),
        ]
          + texts[index].enumerated().map {
            text($1, Self.captionColumn, height + 4 + Double($0) * Self.lineHeight, "words")
          })
    }
  }
}
