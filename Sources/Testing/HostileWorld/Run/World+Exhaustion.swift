import SimKernel

extension World {
  /// What a run is busy with that has used up its events, from those that would come next: "n1
  /// timer 1 (98%)". The run is over; nothing of this counts any more.
  mutating func lastWork() -> String? {
    recorder = TraceRecorder(isOn: true)
    let end = self.end
    for _ in 0..<200 {
      guard !isOver, let event = agenda.next(by: end) else { break }
      handle(event)
    }
    let work = recorder.records.filter { $0.kind != .send }.map(\.work)
    guard !work.isEmpty else { return nil }
    let counts = Dictionary(work.map { ($0, 1) }, uniquingKeysWith: +)
    return counts.sorted { ($0.value, $1.key) > ($1.value, $0.key) }.prefix(2)
      .map { "\($0.key) (\($0.value * 100 / work.count)%)" }.joined(separator: ", ")
  }
}

extension TraceRecord {
  /// "n1 receives append from n2", free of times and terms.
  fileprivate var work: String {
    let place = node.map { "\($0)" } ?? client.map { "c\($0)" } ?? "simulator"
    return switch kind {
    case .receive: "\(place) receives \(text)" + (peer.map { " from \($0)" } ?? "")
    case .lost: "\(place) loses \(text)"
    case .timer: "\(place) timer \(text)"
    default: "\(place) \(kind.rawValue)"
    }
  }
}
