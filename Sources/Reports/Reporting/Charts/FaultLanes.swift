import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimText

/// Draws the faults and operator steps of a run on a time axis, each as a bar with its name:
/// "[====] lose us-east-1".
struct FaultLanes {
  let axis: TimeAxis
  let run: SeedResult

  /// Returns the lines of bars. A bar without room for its name is drawn without it.
  func lanes() -> [String] {
    let count = ReplayView.Lane.maxLanes
    var lanes: [[Character?]] = []
    // The column after the last bar of each name. Never iterated.
    var barEnds: [String: Int] = [:]
    for disruption in run.disruptions {
      let (span, text) = (barText(for: disruption), disruption.start.text)
      let name = barEnds[text] == nil ? text.singleWidth : ""
      // Repetitions that the axis cannot tell apart share a mark, instead of filling more lanes.
      if span.text.count <= 2, span.first < barEnds[text] ?? 0 { continue }
      barEnds[text] = span.first + span.text.count
      let bare = (first: span.first, text: Array(span.text))
      let forms = labelPlacements(of: span, name)
      func insertIfFree(_ form: (first: Int, text: [Character]), in lane: Int) -> Bool {
        let cells = form.first..<form.first + form.text.count
        guard lanes[lane][cells].allSatisfy({ $0 == nil }) else { return false }
        lanes[lane].replaceSubrange(cells, with: form.text)
        return true
      }
      if lanes.indices.contains(where: { lane in forms.contains { insertIfFree($0, in: lane) } }) {
        continue
      }
      if lanes.count < count {
        lanes.append(Array(repeating: nil, count: axis.columns))
        _ = insertIfFree(forms.first ?? bare, in: lanes.count - 1)
      } else if !lanes.indices.contains(where: { insertIfFree(bare, in: $0) }) {
        for (offset, mark) in bare.text.enumerated()
        where lanes[count - 1][bare.first + offset] == nil {
          lanes[count - 1][bare.first + offset] = mark
        }
      }
    }
    return lanes.map { String($0.map { $0 ?? " " }) }
  }

  /// Returns the first column and the text of a bar: "[====]", "[===>" if it does not end, or "!"
  /// if it fits into one column.
  private func barText(for disruption: Disruption) -> (first: Int, text: String) {
    let (start, end) = (disruption.start, disruption.end)
    let (first, last) = (axis.column(start.time), axis.column(end ?? axis.duration))
    guard last > first else { return (first, "!") }
    return (first, "[" + String(repeating: "=", count: last - first - 1) + (end == nil ? ">" : "]"))
  }

  /// Returns the ways to draw a bar with its name inside, after or before it that fit on the axis.
  private func labelPlacements(of span: (first: Int, text: String), _ name: String)
    -> [(first: Int, text: [Character])]
  {
    guard !name.isEmpty else { return [(span.first, Array(span.text))] }
    var forms = [
      (span.first, "\(span.text) \(name) "), (span.first - name.count - 2, " \(name) \(span.text)"),
    ]
    if name.count + 4 <= span.text.count {
      forms.insert((span.first, "[ \(name) " + span.text.dropFirst(name.count + 3)), at: 0)
    }
    // A name that fits nowhere is cut to the largest of those places.
    let (before, after) = (span.first - 2, axis.columns - span.first - span.text.count - 2)
    let room = max(before, after, span.text.count - 4)
    if name.count > room, room >= 4 {
      return labelPlacements(of: span, name.cutKeepingUnits(to: room))
    }
    return forms.filter { $0 >= 0 && $0 + $1.count <= axis.columns }.map { ($0, Array($1)) }
  }
}

extension String {
  /// This text with "?" for each wide character, so that each character takes exactly one terminal
  /// column.
  var singleWidth: String { String(map { $0.columns == 1 ? $0 : "?" }) }

  /// Returns this text cut to `width` characters. A number that would lose digits or its unit is
  /// left out.
  func cutKeepingUnits(to width: Int) -> String {
    precondition(width > 0 && count > width, "\(self) needs no cut to \(width) characters")
    let kept = prefix(width - 1)
    let lastWord = kept.split(separator: " ", omittingEmptySubsequences: false).last ?? ""
    let isBroken = lastWord.first?.isNumber == true && dropFirst(kept.count).first != " "
    return kept.dropLast(isBroken ? lastWord.count : 0) + "~"
  }
}

extension SeedResult {
  /// Returns the faults and steps for the lanes of a web page, on an axis of `length` nanoseconds.
  func disruptionIntervals(of length: Double) -> [ReplayView.Interval] {
    disruptions.map { disruption in
      ReplayView.Interval(
        from: Double(disruption.start.time) / length,
        to: disruption.end.map { Double($0) / length } ?? 1, label: disruption.start.text,
        kind: disruption.isFault ? .fault : .step)
    }
  }
}

extension TerminalPlot {
  /// Returns the rows of bars that show the faults and operator steps of `run`.
  func faultLanes(_ run: SeedResult, _ axis: TimeAxis) -> [Line] {
    FaultLanes(axis: axis, run: run).lanes().map { labeledRow("faults", $0) }
  }
}
