/// Finds the cycle of messages that keeps a storm going, in a sample of its trace.
struct MessageLoop {
  /// A kind of message on one link.
  struct Hop: Hashable {
    var from: NodeID
    var to: NodeID
    var kind: String
  }

  /// The hops that the handlers of each hop sent, in the order in which they first did so.
  private var successors: [Hop: [Hop]] = [:]

  /// `records` must be a whole trace, numbered from 1.
  init(_ records: [TraceRecord]) {
    var lastReceived: [NodeID: Hop] = [:]
    var handling: Hop?
    for record in records {
      guard let node = record.node else { continue }
      switch (record.kind, record.peer) {
      case (.receive, let peer?):
        handling = Hop(from: peer, to: node, kind: record.text)
        lastReceived[node] = handling
      // A response that waits for a sync belongs to the message that caused the write.
      case (.disk, _): handling = lastReceived[node]
      case (.receive, nil), (.timer, _), (.start, _): handling = nil
      case (.send, let peer?):
        let sent = Hop(from: node, to: peer, kind: record.text)
        if let handling, successors[handling]?.contains(sent) != true {
          successors[handling, default: []].append(sent)
        }
      default: break
      }
    }
  }

  /// Describes the shortest cycle through `start`, such as "n1 -append-> n2 -reject-> n1"; nil if
  /// there is none.
  func cycle(through start: Hop) -> String? {
    var paths = [[start]][...]
    var visited: Set<Hop> = [start]
    while let path = paths.popFirst(), let last = path.last {
      for next in successors[last] ?? [] {
        if next == start {
          return "\(start.from)" + path.map { " -\($0.kind)-> \($0.to)" }.joined()
        }
        if visited.insert(next).inserted { paths.append(path + [next]) }
      }
    }
    return nil
  }
}
