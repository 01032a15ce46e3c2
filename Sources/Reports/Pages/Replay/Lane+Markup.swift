extension Replay.Lane {
  var markup: Markup {
    var parts: [Markup] = []
    for (place, span) in spans.enumerated() {
      // An instant is seen too.
      let from = min(Place.held(span.from), 1 - Self.least)
      let width = max(Place.held(span.to) - from, Self.least)
      parts.append(
        Markup(
          "rect",
          [
            "class": span.kind.rawValue, "x": Place.percent(from), "y": "1", "height": "20",
            "width": Place.percent(width),
          ], [Markup("title", span.label)]))
      if let label = label(place) { parts.append(label) }
    }
    return Markup(
      "div", ["class": "track"],
      [
        title.isEmpty ? .none : Markup("p", ["class": "name"], [.prose(title)]),
        Markup(
          "svg",
          ["class": "lane", "role": "img", "aria-label": summary, "width": "100%", "height": "22"],
          parts),
      ])
  }

  private static let least = 0.003

  private var summary: String {
    title + ": " + spans.map(\.label).filter { !$0.isEmpty }.joined(separator: ", ")
  }

  /// The name in its span, else beside it where nothing else is; on narrow screens those that fit
  /// there.
  private func label(_ place: Int) -> Markup? {
    let span = spans[place]
    let next = place + 1 < spans.count ? spans[place + 1].from : 1
    let before = place > 0 ? spans[place - 1].to : 0
    for (screen, name) in [(Place.narrow, ""), (Place.wide, " wide")] {
      let needed = Place.width(span.label) / screen
      func text(_ share: Double, _ anchor: String, _ kind: String) -> Markup {
        Markup(
          "text",
          ["class": kind + name, "x": Place.percent(share), "y": "16", "text-anchor": anchor],
          span.label)
      }
      if span.to - span.from >= needed {
        return text((span.from + span.to) / 2, "middle", "on-\(span.kind.rawValue)")
      }
      guard span.kind == .fault || span.kind == .step else { continue }
      if next - span.to >= needed { return text(span.to + 4 / screen, "start", "beside") }
      if span.from - before >= needed { return text(span.from - 4 / screen, "end", "beside") }
    }
    return nil
  }
}
