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
    zip(segments, [nil] + segments.map(\.value)).map { segment, previous in
      let isHarm = segment.condition != .current && !segment.condition.isExcluded
      let isEmpty = segment.value == nil && !isHarm
      return Span(text(of: segment, after: previous), isHarm ? .harm : isEmpty ? .faint : .plain)
    }
  }

  /// Returns the characters of `segment`, which begin with its value if that is new.
  private func text(of segment: Segment, after previous: String?) -> String {
    var opening = ""
    if segment.value != previous, segment.condition != .notRecorded {
      opening = segment.value.map { self.opening(with: $0, in: segment.width) } ?? "┤"
    }
    let (room, fill) = (segment.width - opening.count, fill(of: segment))
    let words = segment.condition == .current ? [] : [segment.words, segment.condition.text]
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
