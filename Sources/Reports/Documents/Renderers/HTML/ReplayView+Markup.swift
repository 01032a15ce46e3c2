import FedsimJSON
import FedsimText

extension ReplayView {
  var markup: Markup {
    guard let shown = snapshots.last(where: { $0.time <= start }) ?? snapshots.first else {
      return .none
    }
    let map = MemberMap(
      sites: sites, links: links, state: shown.state,
      linkLegend: "Arcs show round trips; thicker arcs carry more traffic.")
    let cursor = Markup("div", ["class": "cursor", "style": "left:\(start.svgPercent)"])
    let tracks =
      charts.map { Markup("div", class: "track", [$0.caption, $0.drawing]) }
      + lanes.map(\.markup) + [SVGLayout.xAxis(timeTicks), cursor]
    // The six visible parts line up with those of a replay beside this one.
    let parts = [
      Markup("figcaption", [name.markup]), map.markup(legendFor: snapshots.map(\.state)),
      statusPanel(shown), playbackControls(shown), Markup("div", class: "tracks", tracks),
      eventTable,
      Markup("script", ["type": "application/json"], [.json(scriptData)]),
    ]
    return Markup("figure", class: "replay", parts)
  }

  private var clockDecimals: Int { length < 100 ? 2 : 1 }

  private func clockText(_ time: Double) -> String {
    "\((time.clampedToUnit * length).fixed(clockDecimals)) \(unit)"
  }

  /// Returns the clock, the status and the readouts at the start time.
  private func statusPanel(_ snapshot: Snapshot) -> Markup {
    let index = Int(start.clampedToUnit / max(step, 1e-6))
    let values = readouts.map { name, values in
      Markup("div", [Markup("dt", name), Markup("dd", values.prefix(index + 1).last ?? "-")])
    }
    let clock = Markup("b", class: "clock", clockText(start))
    let status = Markup("p", [clock, Markup("span", class: "words", prose: snapshot.status)])
    return Markup("div", class: "state", [status, values.isEmpty ? .none : Markup("dl", values)])
  }

  /// Returns the buttons and the slider. They need JavaScript, so they are hidden until it runs.
  private func playbackControls(_ snapshot: Snapshot) -> Markup {
    let buttons = [
      ("back", "← Event", "Previous event"), ("play", "Play", nil), ("on", "Event →", "Next event"),
    ].map { Markup("button", ["type": "button", "class": $0, "aria-label": $2], $1) }
    let slider: KeyValuePairs<StaticString, String?> = [
      "type": "range", "min": "0", "max": "1000", "step": "1",
      "value": "\(Int((start.clampedToUnit * 1_000).rounded()))",
      "aria-label": "Time in the run", "aria-valuetext": "\(clockText(start)): \(snapshot.status)",
    ]
    return Markup("div", ["class": "controls", "hidden": ""], buttons + [Markup("input", slider)])
  }

  private var eventTable: Markup {
    let rows = snapshots.filter { !$0.events.isEmpty }
    var table = ReportTable("Time", labels: rows.map { clockText($0.time) })
    table.add(.text("Event"), rows.map(\.events))
    table.add(.text("State afterward"), rows.map(\.status))
    return Markup("details", [Markup("summary", "Show the events as a table"), table.markup])
  }

  /// The JSON from which `PageScript` shows any time. Each text is stored once, and is referred to
  /// by its index.
  private var scriptData: String {
    var (texts, indexes) = ([String](), [String: Int]())
    func intern(_ text: String) -> Int {
      if let known = indexes[text] { return known }
      indexes[text] = texts.count
      texts.append(text)
      return texts.count - 1
    }
    let moments = snapshots.map { snapshot -> JSONNode in
      [
        "links": .string(snapshot.state.links.map { String($0.rawValue.prefix(1)) }.joined()),
        "members": .strings(snapshot.state.members.map { $0.map(\.letter).joined() }),
        "place": .verbatim(snapshot.time.clampedToUnit.fixed(6)),
        "sites": .numbers(snapshot.state.sites.map(intern)),
        "words": .number(intern(snapshot.status)),
      ]
    }
    let readings = readouts.map { JSONNode.numbers($0.values.map(intern)) }
    let document: JSONNode = [
      "digits": .number(clockDecimals), "length": .verbatim(max(0, length).fixed(6)),
      "moments": .array(moments), "readings": .array(readings),
      "start": .verbatim(start.clampedToUnit.fixed(6)), "step": .verbatim(step.fixed(9)),
      "texts": .strings(texts), "unit": .string(unit),
    ]
    return document.text(.compact)
  }
}
