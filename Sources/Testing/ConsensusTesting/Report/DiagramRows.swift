/// Turns trace records into the rows of a diagram. Repeated messages are drawn once and counted.
struct DiagramRows {
  /// The lines that show one record.
  struct Row {
    var lines: [String]
    var relevance: Relevance
    /// The number of the record.
    var number: Int
    /// Whether it shows the start or end of a fault, a crash, or a restart.
    var isOfFault: Bool = false
    /// A number that is higher for a rarer kind of message, and lowest for the routine. A change
    /// of role has the highest.
    var rarity: Int = .min
  }

  private let canvas: DiagramCanvas
  private let focus: ViolationFocus
  /// Nil in a compact diagram, which omits the messages that a node sends to itself.
  private let detail: DiagramDetail?
  /// The number of messages of each rare kind.
  private let rareKinds: [String: Int]
  private var rows: [Row] = []
  private var signs: [Character]
  /// The repeated messages that no row has counted yet.
  private var repeated: (count: Int, time: SimTime, kinds: [String])?
  /// The messages that have been drawn since the last step of their sender or receiver.
  private var seen: [(from: NodeID, to: NodeID, caption: String)] = []
  /// The numbers of the send records whose message arrives twice.
  private var duplicated: Set<Int> = []

  /// Returns the rows that show `records`.
  static func rows(
    of records: [TraceRecord], on canvas: DiagramCanvas, focus: ViolationFocus,
    detail: DiagramDetail? = nil
  ) -> [Row] {
    let rareKinds = MessageSeries.countsOfRareKinds(in: records)
    var builder = DiagramRows(canvas: canvas, focus: focus, detail: detail, rareKinds: rareKinds)
    for record in records { builder.add(record) }
    builder.flushRepeats()
    return builder.rows
  }

  private init(
    canvas: DiagramCanvas, focus: ViolationFocus, detail: DiagramDetail?, rareKinds: [String: Int]
  ) {
    self.rareKinds = rareKinds
    self.detail = detail
    self.canvas = canvas
    self.focus = focus
    signs = Array(repeating: "|", count: canvas.nodes.count)
  }

  private mutating func add(_ record: TraceRecord) {
    switch record.kind {
    case .receive where record.peer != nil, .lost: addMessage(record)
    case .duplicated: duplicated.insert(record.cause)
    case .receive: addStep(record, "<- c\(record.client ?? 0) \(record.text)")
    case .answer: addStep(record, "-> c\(record.client ?? 0) \(record.text)")
    case .role: addStep(record, nil, mark: record.text)
    case .start where record.time > .zero: addStep(record, "starts", sign: "|")
    case .crash:
      let manner = record.detail.prefix { $0 != ";" }
      let changes = record.undoneChanges
      addStep(
        record, "CRASH \(record.text)" + (manner.isEmpty ? "" : " (\(manner))"), sign: ".",
        remarks: changes.count > 6
          ? changes.prefix(5) + ["damaged \(changes.count - 5) more; see the trace"] : changes)
    case .halt: addStep(record, "HALT \(record.text)", sign: ".")
    case .pause: addStep(record, "pauses", sign: "z")
    case .resume: addStep(record, "resumes", sign: "|")
    case .disk where record.text.hasPrefix("failed"):
      addStep(record, "disk operation \(record.text) (\(record.detail))", mark: "#")
    case .note where detail?.interrupted.contains(record.number) == true:
      addStep(record, "disk: " + record.text)
    case .note: if let caption = focus.caption(ofNote: record) { addStep(record, caption) }
    case .faultBegin:
      addBanner(
        record,
        "\(record.text) begins" + (detail == nil ? "" : record.node.map { " on \($0)" } ?? ""))
    case .faultEnd: addBanner(record, "\(record.text) ends")
    case .healed: addBanner(record, "recovery phase begins")
    case .call where focus.isOfSlowRequest(record):
      addBanner(record, "c\(record.client ?? 0) sends \(record.text)")
    case .result: addBanner(record, "c\(record.client ?? 0): \(record.text)")
    default: break
    }
  }

  private mutating func addMessage(_ record: TraceRecord) {
    guard let node = record.node, let peer = record.peer, let to = canvas.offset(of: node),
      let from = canvas.offset(of: peer), from != to || detail != nil
    else { return }
    let isLost = record.kind == .lost
    let kind = record.messageKind ?? ""
    let caption =
      kind + (duplicated.contains(record.cause) ? "!" : "")
      + (record.detail.isEmpty ? "" : " \(record.detail)")
    let message = (peer, node, isLost ? "x" + caption : caption)
    let relevance = relevance(of: record)
    let isTwin = detail != nil && duplicated.contains(record.cause)
    let isNew = relevance > .low || isTwin || !seen.contains { $0 == message }
    guard isNew, detail?.routine.contains(record.number) != true else {
      guard !isLost || detail != nil else { return }
      let kinds = repeated?.kinds ?? []
      repeated = (
        (repeated?.count ?? 0) + 1, record.time, kinds + (kinds.contains(kind) ? [] : [kind])
      )
      return
    }
    flushRepeats()
    seen = seen.suffix(64) + [message]
    var line = canvas.line(at: record.time, signs: signs)
    if from == to {
      canvas.write(isLost ? "x" : "o", at: to, on: &line)
    } else {
      canvas.arrow(from: from, to: to, isLost: isLost, on: &line)
    }
    let sent = detail?.lateSends[record.number].map { ", sent at \($0.secondsText(decimals: 3))" }
    append(canvas.captioned(line, caption + (sent ?? ""), signs: signs), for: record)
  }

  private func relevance(of record: TraceRecord) -> Relevance {
    detail?.relevance(of: record) ?? focus.relevance(of: record)
  }

  private mutating func append(_ lines: [String], for record: TraceRecord) {
    let isOfFault = [.faultBegin, .faultEnd, .crash, .start, .pause, .resume].contains(record.kind)
    let count = record.kind == .role ? 0 : record.messageKind.flatMap { rareKinds[$0] }
    rows.append(
      Row(
        lines: lines, relevance: relevance(of: record), number: record.number, isOfFault: isOfFault,
        rarity: count.map { -$0 } ?? .min))
  }

  /// Adds a row with `mark` in the node's column. `sign` replaces the node's line from then on.
  /// Each of `remarks` begins a further line.
  private mutating func addStep(
    _ record: TraceRecord, _ caption: String?, mark: String = "+", sign: Character? = nil,
    remarks: [String] = []
  ) {
    guard let node = record.node, let column = canvas.nodes.firstIndex(of: node),
      let offset = canvas.offset(of: node)
    else { return }
    flushRepeats()
    if record.kind != .receive { seen.removeAll { $0.from == node || $0.to == node } }
    if let sign { signs[column] = sign }
    var line = canvas.line(at: record.time, signs: signs)
    canvas.write(mark, at: offset, on: &line)
    let lines = canvas.captioned(line, caption.map { "\(node) \($0)" } ?? "", signs: signs)
    let blank = canvas.continuation(signs: signs)
    append(
      lines + remarks.flatMap { canvas.captioned(blank, "- " + $0, signs: signs) }, for: record)
  }

  private mutating func addBanner(_ record: TraceRecord, _ text: String) {
    flushRepeats()
    seen.removeAll()
    append([canvas.banner(text, at: record.time)], for: record)
  }

  /// Adds a row that counts the repeated messages, if they are more than three. A detailed diagram
  /// counts fewer ones in its next such row.
  private mutating func flushRepeats() {
    guard let (count, time, kinds) = repeated else { return }
    if count > 3 || detail == nil { repeated = nil }
    guard count > 3 else { return }
    let names = detail == nil ? "" : ": " + kinds.prefix(4).joined(separator: ", ")
    let lines = canvas.captioned(
      canvas.line(at: time, signs: signs), "\(count) repeated messages" + names, signs: signs)
    rows.append(Row(lines: lines, relevance: .low, number: rows.last?.number ?? 0))
  }
}

extension [DiagramRows.Row] {
  /// The number of lines that show faults, crashes and restarts.
  var faultLineCount: Int { reduce(0) { $0 + ($1.isOfFault ? $1.lines.count : 0) } }
}
