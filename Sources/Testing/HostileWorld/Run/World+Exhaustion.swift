import FedsimSimKernel

extension World {
  /// Ends the run if the storm detector finds a storm.
  @usableFromInline mutating func checkForStorm() {
    guard stormDetector != nil, !isOver else { return }
    let (count, now) = (trial.nodes, now)
    var sent = (0..<count * count).map {
      Int(network.count(from: NodeID($0 / count), to: NodeID($0 % count)))
    }
    sent.append(counts.messagesSent - sent.reduce(0, +))
    storm = stormDetector?.check(
      sent: sent, nodes: count, operations: counts.operationsCalled, events: eventCount,
      at: now)
    isOver = storm != nil
  }

  /// Describes the loop that causes a storm. It continues the run, so the world must not be used
  /// afterward. To get through the queue quickly, it delivers only a few messages of each kind on
  /// each link, and counts the others.
  mutating func sampleStorm() -> String? {
    (recorder, isOver) = (TraceRecorder(isOn: true), false)
    var tally: [MessageLoop.Hop: Int] = [:]
    var hops: [MessageLoop.Hop] = []
    let end = self.end
    for _ in 0..<50_000 {
      guard !isOver, recorder.records.count < 5_000, let event = takeNextEvent(by: end) else {
        break
      }
      if case .message(let payload, let link, _) = event {
        let hop = MessageLoop.Hop(from: link.from, to: link.to, kind: payload.kindName)
        if tally[hop] == nil { hops.append(hop) }
        tally[hop, default: 0] += 1
        if tally[hop, default: 0] > 50 { continue }
      }
      handle(event)
    }
    let loop = MessageLoop(recorder.records)
    let frequent = hops.filter { tally[$0, default: 0] > 50 }
      .sorted { tally[$0, default: 0] > tally[$1, default: 0] }
    if let cycle = frequent.lazy.compactMap({ loop.cycle(through: $0) }).first {
      return "the loop is \(cycle)"
    }
    let flood = frequent.first.map { "\($0.from) floods \($0.to) with \($0.kind); " } ?? ""
    return mostFrequentRecordedEvents.map { flood + "the most frequent events were: \($0)" }
  }

  /// Describes the two most frequent kinds of event in a run that reached its event limit, such as
  /// "n1 timer 1 (98%)". It runs up to 200 more events, so the world must not be used afterward.
  mutating func sampleMostFrequentEvents() -> String? {
    recorder = TraceRecorder(isOn: true)
    let end = self.end
    for _ in 0..<200 {
      guard !isOver, let event = takeNextEvent(by: end) else { break }
      handle(event)
    }
    return mostFrequentRecordedEvents
  }

  private var mostFrequentRecordedEvents: String? {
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
