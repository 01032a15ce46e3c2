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
    var kinds: [(text: String, count: Int)] = []
    for record in recorder.records where record.kind != .send {
      let text = record.work
      if let place = kinds.firstIndex(where: { $0.text == text }) {
        kinds[place].count += 1
      } else {
        kinds.append((text, 1))
      }
    }
    let all = kinds.reduce(0) { $0 + $1.count }
    let most = kinds.sorted { ($0.count, $1.text) > ($1.count, $0.text) }.prefix(2)
    guard all > 0 else { return nil }
    return most.map { "\($0.text) (\($0.count * 100 / all)%)" }.joined(separator: ", ")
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
