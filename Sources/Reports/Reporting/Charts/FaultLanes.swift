import Results
import Text

/// Faults and operator steps over time. Each is a span with its name: "[====] lose us-east-1".
struct FaultLanes {
  let axis: TimeAxis
  let events: [TimelineEvent]

  /// Returns up to `count` lanes. A span that finds no room for its name is drawn without it.
  func lanes(atMost count: Int = 4) -> [String] {
    var lanes: [[Character?]] = []
    var named: [String] = []
    let starts = events.filter { $0.kind == .faultStarted || $0.kind == .stepStarted }
    let spans = starts.map(span)
    for (start, span) in zip(starts, spans) {
      let name = named.contains(start.text) ? "" : Self.singleWidth(start.text)
      named.append(start.text)
      let bare = (first: span.first, text: Array(span.text))
      let forms = self.forms(of: span, name)
      func place(_ form: (first: Int, text: [Character]), in lane: Int) -> Bool {
        let cells = form.first..<form.first + form.text.count
        guard lanes[lane][cells].allSatisfy({ $0 == nil }) else { return false }
        lanes[lane].replaceSubrange(cells, with: form.text)
        return true
      }
      if lanes.indices.contains(where: { lane in forms.contains { place($0, in: lane) } }) {
        continue
      }
      if lanes.count < count {
        lanes.append(Array(repeating: nil, count: axis.columns))
        _ = place(forms.first ?? bare, in: lanes.count - 1)
      } else if !lanes.indices.contains(where: { place(bare, in: $0) }) {
        for (offset, mark) in bare.text.enumerated()
        where lanes[count - 1][bare.first + offset] == nil {
          lanes[count - 1][bare.first + offset] = mark
        }
      }
    }
    return lanes.map { String($0.map { $0 ?? " " }) }
  }

  /// Returns "[====]", "[===>" for a span that does not end, or "!" for one that fits into a cell.
  private func span(_ start: TimelineEvent) -> (first: Int, text: String) {
    let end = events.first { event in
      event.time >= start.time
        && (start.kind == .faultStarted
          ? event.kind == .faultEnded && event.fault == start.fault
          : event.kind == .stepEnded && event.text.hasPrefix(start.text))
    }
    let (first, last) = (axis.column(start.time), axis.column(end?.time ?? axis.duration))
    guard last > first else { return (first, "!") }
    return (first, "[" + String(repeating: "=", count: last - first - 1) + (end == nil ? ">" : "]"))
  }

  /// Returns the ways to draw a span with its name that fit on the axis: inside, after or before
  /// it.
  private func forms(of span: (first: Int, text: String), _ name: String)
    -> [(first: Int, text: [Character])]
  {
    guard !name.isEmpty else { return [(span.first, Array(span.text))] }
    var forms = [
      (span.first, "\(span.text) \(name) "), (span.first - name.count - 2, " \(name) \(span.text)"),
    ]
    if name.count + 4 <= span.text.count {
      forms.insert((span.first, "[ \(name) " + span.text.dropFirst(name.count + 3)), at: 0)
    }
    return forms.filter { $0 >= 0 && $0 + $1.count <= axis.columns }.map { ($0, Array($1)) }
  }

  /// Replaces wide characters, because a lane is laid out one character to a cell.
  static func singleWidth(_ text: String) -> String {
    String(text.map { $0.columns == 1 ? $0 : "?" })
  }
}
