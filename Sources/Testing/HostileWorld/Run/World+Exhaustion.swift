import SimKernel

extension World {
  /// Describes the two most frequent kinds of event in a run that reached its event limit, such as
  /// "n1 timer 1 (98%)". It runs up to 200 more events, so the world must not be used afterward.
  mutating func sampleMostFrequentEvents() -> String? {
    recorder = TraceRecorder(isOn: true)
    let end = self.end
    for _ in 0..<200 {
      guard !isOver, let event = agenda.next(by: end) else { break }
      handle(event)
    }
    let work = recorder.records.filter { $0.kind != .send }.map(\.category)
    guard !work.isEmpty else { return nil }
    let counts = Dictionary(work.map { ($0, 1) }, uniquingKeysWith: +)
    return counts.sorted { ($0.value, $1.key) > ($1.value, $0.key) }.prefix(2)
      .map { "\($0.key) (\($0.value * 100 / work.count)%)" }.joined(separator: ", ")
  }
}

extension TraceRecord {
  /// A description without times or terms, such as "n1 receives append from n2".
  fileprivate var category: String {
    let actor = node.map { "\($0)" } ?? client.map { "c\($0)" } ?? "simulator"
    return switch kind {
    case .receive: "\(actor) receives \(text)" + (peer.map { " from \($0)" } ?? "")
    case .lost: "\(actor) loses \(text)"
    case .timer: "\(actor) timer \(text)"
    default: "\(actor) \(kind.rawValue)"
    }
  }
}
