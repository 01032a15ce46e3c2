import FedsimLinearizability

extension Judge {
  /// Returns one sentence that explains the response that makes `history` non-linearizable.
  static func explainViolation(
    _ violation: Violation, _ history: [ClientOperation<ClientCommand, ClientReply>],
    records: [OperationRecord] = []
  ) -> String {
    let culprit = history[violation.culprit]
    let client = "client \(culprit.client)"
    guard case .get(let key) = culprit.input, case .value(let value)? = culprit.output else {
      let answer = culprit.output.map { "\($0)" } ?? "no response"
      return
        "\(client) got '\(answer)' for '\(culprit.input)', which no valid order of the operations "
        + "explains"
    }
    let text = "\(client) read \(value.map { "\($0)" } ?? "no value") from k\(key)"
    let writes = history.filter { $0.input.key == key && $0.input.written != nil }
    if let value, !writes.contains(where: { $0.input.written == value }) {
      // The history omits rejected operations, so look for the write among all records.
      let refused = records.first { $0.command.key == key && $0.command.written == value }
      guard let refused else { return text + ", but no client wrote that value" }
      return text + ", although '\(refused.command)' from client \(refused.client) was rejected"
    }
    let last = lastWrite(before: violation, history)
    guard let last, let newest = history[last].input.written, newest != value else {
      return text + ", which no valid order of the operations explains"
    }
    return text + ", although a write of \(newest) had completed before the read began"
  }

  /// Returns the operation with the wrong response, the last write that had completed before it,
  /// and the write of the value that it saw or expected.
  static func involvedOperations(
    _ violation: Violation, _ history: [ClientOperation<ClientCommand, ClientReply>],
    records: [OperationRecord]
  ) -> [OperationRecord] {
    let culprit = history[violation.culprit]
    var values = [lastWrite(before: violation, history).flatMap { history[$0].input.written }]
    if case .value(let value)? = culprit.output { values.append(value) }
    if case .compareAndSwap(_, let expected, _) = culprit.input { values.append(expected) }
    return records.filter { record in
      guard record.command.key == culprit.input.key else { return false }
      return record.client == culprit.client && record.calledAt.nanoseconds == culprit.calledAt
        || record.command.written.map(values.contains) == true
    }
  }

  private static func lastWrite(
    before violation: Violation, _ history: [ClientOperation<ClientCommand, ClientReply>]
  ) -> Int? {
    violation.longestOrder.last { index in
      let write = history[index]
      return write.input.written != nil && [.done, .swapped(true)].contains(write.output)
        && write.returnedAt ?? .max < history[violation.culprit].calledAt
    }
  }
}
