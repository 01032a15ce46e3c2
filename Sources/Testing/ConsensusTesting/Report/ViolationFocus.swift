import FedsimInvariants

/// How much a trace record helps to explain a violation. A full diagram omits the lowest first.
enum Relevance: Comparable { case low, context, cause }

/// Selects the records that explain a violation: the notes about the log indexes and terms that its
/// message names, the messages that led to those notes, and the crashes and disk errors.
struct ViolationFocus {
  private let finding: Finding
  /// The numbers of the notes to draw, and of the events whose handlers made them.
  private var selected: Set<Int> = []
  private(set) var indexes: [UInt64] = []
  private var terms: [UInt64] = []
  /// The numbers of the lines from `io.log`, if they are so few that each marks a notable event.
  private let rareLogLines: [Int]
  /// The numbers of the clients' last results, which show what the nodes were to agree on.
  private let lastResults: [Int]

  init(_ finding: Finding, in records: [TraceRecord]) {
    self.finding = finding
    let logLines = records.filter { $0.kind == .note && $0.text.hasPrefix("\"") }.map(\.number)
    rareLogLines = logLines.count <= 5 ? logLines : []
    lastResults = records.filter { $0.kind == .result }.suffix(8).map(\.number)
    // Messages write a log position as "5@2" or "index 5", and a term as "term 2".
    let words = finding.message.split { !$0.isLetter && !$0.isNumber && $0 != "@" }
    for (previous, word) in zip(words, words.dropFirst()) where isAboutRaftState {
      guard let number = UInt64(word.prefix { $0 != "@" }), number > 0 else { continue }
      if previous == "term" {
        terms.append(number)
      } else if previous == "index" || word.contains("@") {
        indexes.append(number)
      }
    }
    // Watermarks such as the commit index are drawn only when they pass an index in focus.
    var watermarks: [NodeID: [NoteKind: [UInt64]]] = [:]
    for record in records {
      guard let node = record.node, let note = record.observation, record.time > .zero,
        isRelevant(note, &watermarks[node, default: [:]])
      else { continue }
      selected.formUnion([record.number, record.cause])
    }
  }

  /// Whether the violation is about elections, logs or disks, which client requests do not explain.
  var isAboutRaftState: Bool {
    finding.kind == .safety && ["R", "S", "C"].contains(finding.invariant.filter(\.isLetter))
  }

  /// Returns whether `record` is a step of the request that exceeded its time limit.
  func isOfSlowRequest(_ record: TraceRecord) -> Bool {
    finding.kind == .liveness
      && finding.operations.contains { $0.client == record.client && $0.calledAt <= record.time }
  }

  func relevance(of record: TraceRecord) -> Relevance {
    if isOfSlowRequest(record) || rareLogLines.contains(record.number) { return .cause }
    if finding.isMissedDeadline, lastResults.contains(record.number) || record.kind == .role {
      return .context
    }
    guard isAboutRaftState else { return .low }
    let isInvolved = record.node.map(finding.nodes.contains) ?? false
    switch record.kind {
    case .crash, .halt, .disk: return isInvolved ? .cause : .context
    case .faultBegin, .faultEnd: return .context
    case .role: return record.text.hasPrefix("L") ? .context : .low
    case .note where selected.contains(record.number): return isInvolved ? .cause : .context
    default: return selected.contains(record.number) && isInvolved ? .cause : .low
    }
  }

  /// Returns the caption of a note; nil if the note is not drawn.
  func caption(ofNote record: TraceRecord) -> String? {
    if record.text.hasPrefix("\"") { return record.text }
    if record.text.hasPrefix("store ") {
      let isAboutStore = "MLW".contains(finding.invariant.prefix(1)) && finding.kind != .liveness
      let isInvolved = record.node.map(finding.nodes.contains) ?? false
      return isAboutStore && isInvolved ? String(record.text.dropFirst(6)) : nil
    }
    return selected.contains(record.number) ? record.observation?.caption : nil
  }

  private func isRelevant(_ note: NodeObservation, _ watermarks: inout [NoteKind: [UInt64]]) -> Bool
  {
    func changes(to value: [UInt64]) -> Bool {
      watermarks.updateValue(value, forKey: note.kind) ?? [] != value
    }
    switch note {
    case .truncated, .recovered, .snapshotInstalled:
      // The next sync is drawn in any case, because it makes this change durable.
      watermarks = note.kind == .recovered ? [:] : [.durable: [0]]
      return true
    case .appended(let index, _, _): return indexes.contains(index)
    case .applied(let index, _, _, _), .snapshotTaken(let index, _, _):
      return indexes.contains(index) && ["R6", "R7", "S3"].contains(finding.invariant)
    case .durable(let index, _), .committed(let index, _), .acknowledged(_, let index, _):
      return !indexes.isEmpty && changes(to: indexes.filter { $0 <= index })
    case .configured: return finding.invariant.hasPrefix("C")
    case .appliedConfiguration(let index, let configuration):
      let isCommitted = watermarks[.committed]?.contains(index) == true
      return finding.invariant.hasPrefix("C")
        && changes(to: [index, UInt64(configuration.voters.bits), isCommitted ? 1 : 0])
    case .voted(let term, _, isPreVote: false): return terms.contains(term)
    case .durableVote(let term, let candidate):
      return finding.invariant.hasPrefix("S") && terms.contains(term)
        && changes(to: [term, candidate.map { UInt64($0.index) + 1 } ?? 0])
    default: return false
    }
  }
}

extension NodeObservation {
  /// The text of the note in a diagram; nil for kinds that diagrams do not show.
  fileprivate var caption: String? {
    func vote(_ candidate: NodeID?) -> String { candidate.map { "vote for \($0)" } ?? "no vote" }
    return switch self {
    case .appended(let index, let term, _): "appends \(index)@\(term)"
    case .truncated(let from): "truncates from index \(from)"
    case .durable(let index, let term): "log is durable up to \(index)@\(term)"
    case .acknowledged(_, let index, let leader): "acknowledges index \(index) to \(leader)"
    case .committed(let index, let term): "commits up to \(index)@\(term)"
    case .applied(let index, let term, _, _): "applies \(index)@\(term)"
    case .snapshotTaken(let index, let term, _): "takes a snapshot at \(index)@\(term)"
    case .snapshotInstalled(let index, let term, _): "installs a snapshot at \(index)@\(term)"
    case .configured(let index, let configuration): "index \(index) sets \(configuration.text)"
    case .appliedConfiguration(let index, let configuration):
      "uses \(configuration.text) from index \(index)"
    case .voted(let term, let candidate, _): "votes for \(candidate) in term \(term)"
    case .durableVote(let term, let candidate): "term \(term) is durable, \(vote(candidate))"
    case .recovered(let term, let candidate, let index, let lastTerm):
      "recovers log \(index)@\(lastTerm), term \(term), \(vote(candidate))"
    default: nil
    }
  }
}
