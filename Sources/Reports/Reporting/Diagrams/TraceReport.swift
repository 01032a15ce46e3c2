import FedsimDocuments
import FedsimJSON
import FedsimResults
import FedsimText

/// The output of `fedsim trace`: a conclusion, and the diagram that shows it.
package struct TraceReport: Reportable {
  /// The name and version of the JSON document.
  static let format: String = "fedsim.trace/1"
  /// The lines that the text should fit.
  private static let screenLines: Int = 40

  package var scenario: String
  package var seed: UInt64
  /// What is followed, such as "write", and the name of its etcd cluster.
  package var subject: String
  package var cluster: String
  package var conclusion: [String] = []
  package var diagram: Diagram
  /// The sentences below the diagram, which say how the instance was chosen.
  package var notes: [String] = []
  /// The JSON keys that only this subject has.
  package var details: JSONNode = [:]

  package init(scenario: String, seed: UInt64, subject: String, cluster: String, diagram: Diagram) {
    (self.scenario, self.seed, self.diagram) = (scenario, seed, diagram)
    (self.subject, self.cluster) = (subject, cluster)
  }

  package func report(_ options: ReportOptions, in frame: ReportFrame) -> Report {
    let unit = frame.options.timeUnit
    let lead = ReportBlock.paragraph(conclusion.joined(separator: " "))
    func cover() -> PageCover {
      let picture = PageDiagram(diagram, unit: unit)
      let key =
        "Time runs downward, to scale. "
        + (hasSideMessages ? "The \(subject) waits for the thick, colored steps. " : "")
      return PageCover(
        title: "\(scenario): one \(subject), step by step",
        summary: [conclusion.joined(separator: " ")],
        pictures: [.diagram(picture), .smallPrint(key + picture.omissions)], footer: naming + notes)
    }
    return Report(
      cover: cover,
      sections: [
        ReportSection(in: [.terminal], [lead] + terminalBlocks(in: frame)),
        ReportSection(in: [.markdown], [lead, .table(diagram.table(unit: unit)), footer()]),
        ReportSection("Steps", in: [.html], isCollapsed: true, [.table(diagram.table(unit: unit))]),
      ])
  }

  /// Whether some of the messages that are drawn are awaited, and others are not.
  private var hasSideMessages: Bool {
    let messages = diagram.steps.filter {
      $0.importance > .minor && !$0.isLost && $0.shape.lanes.count > 1
    }
    return messages.contains(where: \.isAwaited) && !messages.allSatisfy(\.isAwaited)
  }

  /// The sentence that explains the lanes which show a member's zone; empty if none does.
  private var naming: [String] {
    guard let lane = diagram.lanes.first(where: { $0.key ?? $0.name != $0.name }) else { return [] }
    return ["A lane shows its member's zone: \(lane.name) is \(lane.key ?? "") in a scenario."]
  }

  private func footer(after others: [String] = []) -> ReportBlock {
    .paragraph(
      (others + naming + notes).filter { !$0.isEmpty }.joined(separator: " "), isLiteral: true)
  }

  private func terminalBlocks(in frame: ReportFrame) -> [ReportBlock] {
    guard frame.draws else { return [.list(diagram.list(unit: frame.options.timeUnit)), footer()] }
    var key = ["A message is drawn at its arrival, or at its departure if it is lost."]
    if !diagram.steps.contains(where: { $0.importance > .minor && $0.isLost }) {
      key = ["A message is drawn at its arrival."]
    }
    if diagram.steps.allSatisfy({ $0.shape.lanes.count < 2 }) { key = [] }
    if hasSideMessages {
      key.append("The \(subject) waits for the arrows with ━━.")
    }
    var limit = Self.screenLines
    while true {
      let drawing = TerminalDiagram(diagram, limit: limit, in: frame)
      let words = [conclusion, key + [drawing.omissions] + naming + notes]
      let lines = drawing.lines
      let height = words.reduce(lines.count) {
        $0 + frame.wrapped($1.joined(separator: " ")).count + 1
      }
      guard height > Self.screenLines, limit > 16 else {
        return [.lines(lines), footer(after: key + [drawing.omissions])]
      }
      limit -= 1
    }
  }

  /// The JSON document, which lists every step.
  package var json: String {
    let head: JSONNode = [
      "format": .string(Self.format), "tool": ResultFile.tool, "scenario": .string(scenario),
      "seed": .number(seed), "subject": .string(subject), "cluster": .string(cluster),
      "answer": .strings(conclusion), "notes": .strings(notes),
    ]
    let lanes = diagram.lanes.map {
      ["name": .string($0.key ?? $0.name), "role": .string($0.role)] as JSONNode
    }
    let steps = diagram.steps.map { step -> JSONNode in
      let names = step.shape.lanes.map { id in
        diagram.lanes.first { $0.id == id }?.key ?? diagram.name(ofLane: id)
      }
      return [
        "kind": .string(step.kind.rawValue), "text": .string(step.label),
        "from": .string(names.first),
        "to": .string(names.last), "start": .number(step.start), "end": .number(step.end),
        "lost": .bool(step.isLost), "awaited": .bool(step.isAwaited),
      ]
    }
    return (head + details + ["lanes": .array(lanes), "steps": .array(steps)]).text(.file) + "\n"
  }
}
