/// Finds the messages that a diagram only counts, because they continue a long series of one kind
/// on one link. Heartbeats are such a series, even if a counter makes each of them different.
enum MessageSeries {
  private struct Key: Hashable {
    let from: NodeID
    let to: NodeID
    let text: String
    /// The number of the last restart or change of role of either end.
    let since: Int
  }

  /// The greatest length of a series that is drawn in full.
  private static let longestDrawn: Int = 6

  /// Returns the number of messages of each kind that is at most a fifth as frequent as the most
  /// frequent one, such as the votes among the appends of Raft.
  static func countsOfRareKinds(in records: [TraceRecord]) -> [String: Int] {
    let kinds = records.compactMap(\.messageKind)
    var counts: [String: Int] = [:]
    for kind in kinds { counts[kind, default: 0] += 1 }
    let highest = kinds.map { counts[$0, default: 0] }.max() ?? 0
    for kind in kinds where counts[kind, default: 0] * 5 > highest { counts[kind] = nil }
    return counts
  }

  /// Returns the numbers of the routine messages. A series keeps its first and its last message,
  /// those in which the followed `fields` change, and those that are `notable`.
  static func routine(
    in records: [TraceRecord], following fields: Set<Substring>, notable: (TraceRecord) -> Bool
  ) -> Set<Int> {
    var (series, changes): ([Key: [TraceRecord]], [NodeID: Int]) = ([:], [:])
    for record in records {
      guard let node = record.node else { continue }
      if record.kind == .start || record.kind == .role { changes[node] = record.number }
      guard let peer = record.peer, record.kind == .receive || record.kind == .lost else {
        continue
      }
      let since = max(changes[node] ?? 0, changes[peer] ?? 0)
      series[Key(from: peer, to: node, text: record.text, since: since), default: []].append(record)
    }
    var routine: Set<Int> = []
    for messages in series.values where messages.count > longestDrawn {
      for (previous, message) in zip(messages, messages.dropFirst().dropLast())
      where !notable(message)
        && previous.fields.filter(fields.contains) == message.fields.filter(fields.contains)
      {
        routine.insert(message.number)
      }
    }
    return routine
  }
}

extension TraceRecord {
  /// The kind of the message from a peer that arrives or is lost here; nil for other records.
  var messageKind: String? {
    if kind == .lost { return String(text.prefix { $0 != ":" }) }
    return kind == .receive && peer != nil ? text : nil
  }
}
