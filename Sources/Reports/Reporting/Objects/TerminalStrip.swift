import FedsimDocuments
import FedsimResults
import FedsimText

/// Draws one strip in a row of characters, such as "····├ blue ────░░ stale ░░├ green ──┤····".
struct TerminalStrip {
  /// Consecutive columns with the same value and condition.
  private struct Segment {
    let value: String?
    let condition: ObjectHistory.Condition
    /// The words for the condition.
    let words: String
    var width: Int
  }

  private var segments: [Segment] = []
  private let subject: StripChart.Subject
  private let charset: DisplayOptions.Charset

  /// Divides the axis among the periods of `strip`. Those that would be too narrow are left out.
  init(
    _ strip: ObjectHistory.Strip, of subject: StripChart.Subject, until end: Int64,
    _ axis: TimeAxis,
    _ charset: DisplayOptions.Charset
  ) {
    (self.subject, self.charset) = (subject, charset)
    let halfColumn = axis.duration / Int64(2 * max(1, axis.columns))
    var column = 0
    for (index, span) in strip.spans(until: end).enumerated() {
      let (period, isLast) = (span.period, index == strip.periods.count - 1)
      let isBriefDelay = period.condition != .current && span.end - period.start < halfColumn
      let width = axis.column(span.end) - column + (isLast ? 1 : 0)
      guard width > 0, isLast || !isBriefDelay else { continue }
      column += width
      if let last = segments.last, last.value == period.value, last.words == period.conditionText {
        segments[segments.count - 1].width += width
      } else {
        segments.append(
          Segment(
            value: period.value, condition: period.condition, words: period.conditionText,
            width: width))
      }
    }
  }

  var spans: [Span] {
    segments.indices.map { index in
      let segment = segments[index]
      let isHarm = segment.condition != .current && !segment.condition.isExcluded
      let isEmpty = segment.value == nil && !isHarm
      return Span(text(ofSegment: index), isHarm ? .harm : isEmpty ? .faint : .plain)
    }
  }

  private func hasNewValue(_ index: Int) -> Bool {
    segments[index].value != (index == 0 ? nil : segments[index - 1].value)
  }

  /// Returns the value of an object's segment if the previous one was too narrow to name it.
  private func unnamedValue(ofSegment index: Int) -> String? {
    guard subject == .objects, index > 0, !hasNewValue(index), hasNewValue(index - 1),
      let name = segments[index].value?.singleWidth, name.count + 1 > segments[index - 1].width
    else { return nil }
    return name
  }

  /// Returns the characters of a segment, which begin with its value if that is new.
  private func text(ofSegment index: Int) -> String {
    let segment = segments[index]
    var opening = ""
    if hasNewValue(index), segment.condition != .notRecorded {
      opening = segment.value.map { self.opening(with: $0, in: segment.width) } ?? "┤"
    }
    let (room, fill) = (segment.width - opening.count, fill(of: segment))
    var words = segment.condition == .current ? [] : [segment.words, segment.condition.text]
    if let name = unnamedValue(ofSegment: index) {
      words.insert(([name] + words.prefix(1)).joined(separator: ", "), at: 0)
    }
    // A mark on each side shows where the condition begins and ends.
    let forms = words.flatMap { [" \($0.singleWidth) ", $0.singleWidth] }
    let label = forms.first { $0.count + 2 <= room } ?? ""
    let before = (room - label.count) / 2
    return opening + String(repeating: fill, count: before) + label
      + String(repeating: fill, count: room - label.count - before)
  }

  /// Returns the mark of a new `value`, with as much of that as fits into `width` columns.
  private func opening(with value: String, in width: Int) -> String {
    let name = value.singleWidth
    if name.count + 3 <= width { return "├ \(name) " }
    if name.count + 1 <= width { return "├" + name }
    // A shortened list of clusters would look like its first cluster alone.
    let count = value.split(separator: ObjectHistory.siblingSeparator).count
    if subject == .services, count > 1 {
      let forms = ["├ \(count) clusters ", "├\(count) clusters", "├ \(count) ", "├\(count)"]
      return forms.first { $0.count <= width } ?? "├"
    }
    return width < 3 ? "├" : "├" + name.prefix(width - 2) + "~"
  }

  private func fill(of segment: Segment) -> Character {
    switch segment.condition {
    case .current: segment.value == nil ? "·" : "─"
    case .notShared, .notPlaced: "·"
    case .stale, .gone, .podsGone, .missing: charset == .ascii ? "#" : "░"
    case .notRecorded: " "
    case .behind, .noLeader, .noQuorum, .down, .unreachable, .podsUnknown: "╌"
    }
  }
}
