import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimText

/// A part of a scenario that is being written, with the origin of each value as a comment.
struct CommentedValue {
  private enum Content {
    case leaf(JSONNode)
    case container([CommentedValue], isList: Bool)
    /// A value that the scenario leaves at its default, and mentions in a comment only.
    case remark(String)
  }

  /// Nil in a list.
  private let key: String?
  private let content: Content
  private var origin: Origin?

  init(_ key: String?, _ value: JSONNode, _ origin: Origin? = nil) {
    (self.key, content, self.origin) = (key, .leaf(value), origin)
  }

  init(_ key: String?, object members: [CommentedValue?]) {
    (self.key, content) = (key, .container(members.compactMap(\.self), isList: false))
  }

  init(_ key: String?, list elements: [CommentedValue], _ origin: Origin? = nil) {
    (self.key, content, self.origin) = (key, .container(elements, isList: true), origin)
  }

  init(remark: String, _ origin: Origin) {
    (key, content, self.origin) = (nil, .remark(remark), origin)
  }

  private var isRemark: Bool { if case .remark = content { true } else { false } }

  /// The origins of all values, in the order of the text.
  var origins: [Origin] {
    let own = origin.map { [$0] } ?? []
    guard case .container(let children, _) = content else { return own }
    return own + children.flatMap(\.origins)
  }

  /// Returns the lines of JSON with comments. A comment that does not fit precedes its line.
  func lines(indent: String = "", isLast: Bool = true) -> [String] {
    let head = indent + (key.map { JSONNode.string($0).text(.compact) + ": " } ?? "")
    let (comma, comment) = (
      isLast ? "" : ",", origin.map { "\($0.words.kind): \($0.words.detail)" }
    )
    func commented(_ line: String) -> [String] {
      guard let comment else { return [line] }
      return line.count + comment.count < 95
        ? ["\(line)  // \(comment)"] : ["\(indent)// \(comment)", line]
    }
    switch content {
    case .leaf(let value): return commented(head + value.text(.line) + comma)
    case .remark(let text):
      return "\(text) (\(comment ?? ""))".wrapped(to: 96 - indent.count).map { "\(indent)// \($0)" }
    case .container(let children, let isList):
      let last = children.lastIndex { !$0.isRemark }
      let inner = children.enumerated().flatMap {
        $1.lines(indent: indent + "  ", isLast: $0 == last)
      }
      return commented(head + (isList ? "[" : "{")) + inner + [
        indent + (isList ? "]" : "}") + comma
      ]
    }
  }
}

extension Double {
  /// This number of seconds in nanoseconds, to three significant digits and at least a microsecond.
  var roundedNanoseconds: Int64 {
    let exact = Int64(Swift.min(Swift.max(self, 1e-6), 1e6) * 1e9)
    var unit: Int64 = 1_000
    while exact / unit >= 1_000 { unit *= 10 }
    return (exact + unit / 2) / unit * unit
  }

  /// This number of seconds as a scenario writes it.
  var secondsText: String { durationText(roundedNanoseconds) }
}

extension ClosedRange<Double> {
  var secondsText: String {
    lowerBound == 0
      ? "up to \(upperBound.secondsText)" : "\(lowerBound.secondsText) to \(upperBound.secondsText)"
  }
}
