extension ReplayView.Lane {
  /// The number of faults that can overlap before their bars are merged.
  package static let maxLanes: Int = 8
  /// The minimum width of an interval as a fraction of the lane, which keeps instants visible.
  private static let minWidth: Double = 0.003

  /// Returns as few lanes as hold `intervals`, which are in order of their start, with room for
  /// their labels where possible. The first lane has the `title`.
  package static func packing(_ intervals: [ReplayView.Interval], title: String) -> [Self] {
    var lanes: [[ReplayView.Interval]] = []
    for interval in intervals {
      func freeLane(margin: Double) -> Int? {
        lanes.firstIndex { $0[$0.count - 1].to + margin <= interval.from }
      }
      if let index = freeLane(margin: 0.02 * Double(interval.label.count) + 0.03)
        ?? (lanes.count < 4 ? nil : freeLane(margin: 0))
      {
        lanes[index].append(interval)
      } else if lanes.count < maxLanes {
        lanes.append([interval])
      }
    }
    return lanes.enumerated().map { Self(title: $0 == 0 ? title : "", intervals: $1) }
  }

  var markup: Markup {
    let heading = title.isEmpty ? Markup.none : Markup("p", class: "name", prose: title)
    return Markup("div", class: "track", [heading, drawing])
  }

  /// The intervals with their labels.
  var drawing: Markup {
    let parts = intervals.enumerated().flatMap { index, interval in
      let from = min(interval.from.clampedToUnit, 1 - Self.minWidth)
      let width = (max(interval.to.clampedToUnit - from, Self.minWidth)).svgPercent
      let (x, kind) = (from.svgPercent, interval.kind.rawValue)
      let rectangle = Markup(
        "rect", ["class": kind, "x": x, "y": "1", "height": "20", "width": width],
        [Markup("title", interval.label)])
      return [rectangle, label(ofInterval: index)]
    }
    let summary =
      title + ": " + intervals.map(\.label).filter { !$0.isEmpty }.joined(separator: ", ")
    return Markup(
      "svg",
      ["class": "lane", "role": "img", "aria-label": summary, "width": "100%", "height": "22"],
      parts)
  }

  /// Returns the label of an interval: inside it if it fits, and else in the free space beside a
  /// fault or step. A label that fits only on a wide screen is hidden on a narrow one.
  private func label(ofInterval index: Int) -> Markup {
    let span = intervals[index]
    let next = index + 1 < intervals.count ? intervals[index + 1].from : 1
    let before = index > 0 ? intervals[index - 1].to : 0
    for (screen, suffix) in [(SVGLayout.phoneWidth, ""), (SVGLayout.desktopWidth, " wide")] {
      let needed = SVGLayout.textWidth(span.label) / screen
      func svgText(at position: Double, anchor: String, cssClass kind: String) -> Markup {
        let x = position.svgPercent
        return Markup(
          "text", ["class": kind + suffix, "x": x, "y": "16", "text-anchor": anchor], span.label)
      }
      if span.to - span.from >= needed {
        return svgText(
          at: (span.from + span.to) / 2, anchor: "middle", cssClass: "on-\(span.kind.rawValue)")
      }
      guard span.kind == .fault || span.kind == .step else { continue }
      if next - span.to >= needed {
        return svgText(at: span.to + 4 / screen, anchor: "start", cssClass: "beside")
      }
      if span.from - before >= needed {
        return svgText(at: span.from - 4 / screen, anchor: "end", cssClass: "beside")
      }
    }
    return .none
  }
}
