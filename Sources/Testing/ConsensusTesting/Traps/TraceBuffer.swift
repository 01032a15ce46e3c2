import FedsimHostileWorld

/// Collects the trace of a run as it happens, so that the trace survives a trap. One thread writes,
/// and another reads after that one has stopped.
final class TraceBuffer: @unchecked Sendable {
  private var records: [TraceRecord] = []
  /// The log lines of the handler that is still running.
  private var lines: [TraceRecord] = []
  private let listener: (@Sendable (TraceRecord) -> Void)?

  init(listener: (@Sendable (TraceRecord) -> Void)? = nil) { self.listener = listener }

  var trace: [TraceRecord] { records + lines }

  func add(_ record: TraceRecord) {
    records.append(record)
    lines = []
    let isLogged = record.kind == .note && record.text.hasPrefix("\"")
    if !isLogged { listener?(record) }
  }

  func log(_ text: String) {
    guard let event = records.last else { return }
    let line = TraceRecord(
      number: event.number + lines.count + 1, time: event.time, kind: .note, node: event.node,
      cause: event.number, text: "\"\(text)\"")
    lines.append(line)
    listener?(line)
  }

  /// Returns the violation for `trap`, attributed to the handler of the last event.
  func finding(of trap: Trap) -> Finding {
    let last = records.last
    let message = trap.message
    let (name, verb) = trap.isHang ? ("Hang", "hung") : ("Trap", "trapped")
    guard let last, let node = last.node else {
      return Finding(
        .crash, name, "the code under test \(verb): \(message)", at: last?.time ?? .zero)
    }
    let event: (site: String, words: String) =
      switch last.kind {
      case .start: ("start", "during startup")
      case .receive where last.peer == nil: ("client", "on the client request \(last.text)")
      case .receive: (last.text, "on \(last.text)" + (last.peer.map { " from \($0)" } ?? ""))
      case .timer where last.isQueuedEvent: ("queued event", "on the queued \(last.detail)")
      case .timer: ("timer \(last.text)", "on timer \(last.text)")
      case .disk: ("disk", "on a disk result (\(last.text))")
      default: (last.kind.rawValue, "after \(last.kind.rawValue) \(last.text)")
      }
    return Finding(
      .crash, name, site: event.site, "\(node) \(verb) \(event.words): \(message)", at: last.time,
      nodes: [node])
  }
}
