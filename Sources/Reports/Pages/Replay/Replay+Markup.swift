import Text

extension Replay {
  /// The moment that is drawn; nil where there is none.
  private var shown: Moment? { moments.last { $0.place <= start } ?? moments.first }

  var markup: Markup {
    guard let shown else { return .none }
    let map = MemberMap(
      sites: sites, links: links, state: shown.state,
      linkLegend: "Arcs show round trips; thicker arcs carry more traffic.")
    let cursor = Markup("div", ["class": "cursor", "style": "left:\(Place.percent(start))"])
    let tracks =
      charts.map { Markup("div", ["class": "track"], [$0.caption, $0.drawing]) }
      + lanes.map(\.markup) + [xAxis(axis), cursor]
    // The six visible parts line up with those of a replay beside this one.
    return Markup(
      "figure", ["class": "replay"],
      [
        Markup("figcaption", [:], [name.markup]), map.markup(explaining: moments.map(\.state)),
        state(shown), controls(shown), Markup("div", ["class": "tracks"], tracks), list,
        Markup("script", ["type": "application/json"], [.data(data)]),
      ])
  }

  /// Decimals of the clock.
  var digits: Int { length < 100 ? 2 : 1 }

  private func clock(_ place: Double) -> String {
    "\((Place.held(place) * length).fixed(digits)) \(unit)"
  }

  private func state(_ moment: Moment) -> Markup {
    let step = max(step, 1e-6)
    let readings = readings.map { reading in
      let place = min(Int(Place.held(start) / step), reading.values.count - 1)
      return Markup(
        "div", [:],
        [
          Markup("dt", reading.name),
          Markup("dd", reading.values.indices.contains(place) ? reading.values[place] : "-"),
        ])
    }
    return Markup(
      "div", ["class": "state"],
      [
        Markup(
          "p", [:],
          [
            Markup("b", ["class": "clock"], clock(start)),
            Markup("span", ["class": "words"], [.prose(moment.words)]),
          ]),
        readings.isEmpty ? .none : Markup("dl", [:], readings),
      ])
  }

  /// They work by script alone, so a script shows them.
  private func controls(_ moment: Moment) -> Markup {
    func button(_ name: StaticString, _ text: String, _ label: String?) -> Markup {
      Markup("button", ["type": "button", "class": "\(name)", "aria-label": label], text)
    }
    return Markup(
      "div", ["class": "controls", "hidden": ""],
      [
        button("back", "← Event", "Previous event"), button("play", "Play", nil),
        button("on", "Event →", "Next event"),
        Markup(
          "input",
          [
            "type": "range", "min": "0", "max": "1000", "step": "1",
            "value": "\(Int((Place.held(start) * 1_000).rounded()))",
            "aria-label": "Time in the run", "aria-valuetext": "\(clock(start)): \(moment.words)",
          ]),
      ])
  }

  /// The moments as a table.
  private var list: Markup {
    let rows = moments.filter { !$0.news.isEmpty }.map { moment in
      [PageTable.Cell(clock(moment.place)), .init(moment.news), .init(moment.words)]
    }
    let table = PageTable(
      columns: ["Time", "Event", "State afterward"].map { .init($0, isNumber: false) }, rows: rows)
    return Markup("details", [:], [Markup("summary", "Show the events as a table"), table.markup])
  }
}
