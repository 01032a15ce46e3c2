import HostileWorld

/// The story of a run as it goes, for runs that do not come to their end. One thread writes, and
/// another reads once that has stopped.
final class Tape: @unchecked Sendable {
  private var records: [TraceRecord] = []
  /// What the handler that has not returned yet has logged.
  private var lines: [TraceRecord] = []
  private let listener: (@Sendable (TraceRecord) -> Void)?

  init(toldTo listener: (@Sendable (TraceRecord) -> Void)? = nil) { self.listener = listener }

  var story: [TraceRecord] { records + lines }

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

  /// The finding that the run stopped by `trap`: in the handler of the last event.
  func finding(of trap: Trap) -> Finding {
    let last = records.last
    let said = trap.message
    guard let last, let node = last.node else {
      return Finding(
        .crash, "Trap", "the code under test trapped: \(said)", at: last?.time ?? .zero)
    }
    let event: (site: String, words: String) =
      switch last.kind {
      case .start: ("start", "during startup")
      case .receive where last.peer == nil: ("client", "on the client request \(last.text)")
      case .receive: (last.text, "on \(last.text)" + (last.peer.map { " from \($0)" } ?? ""))
      case .timer: ("timer \(last.text)", "on timer \(last.text)")
      case .disk: ("disk", "on a disk result (\(last.text))")
      default: (last.kind.rawValue, "after \(last.kind.rawValue) \(last.text)")
      }
    return Finding(
      .crash, "Trap", site: event.site, "\(node) trapped \(event.words): \(said)", at: last.time,
      nodes: [node])
  }
}
