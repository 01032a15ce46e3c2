import Linearizability

extension Judge {
  /// What is wrong with the answer by which `history` fails, in one plain sentence.
  static func sentence(
    _ violation: Violation, _ history: [ClientOperation<ClientCommand, ClientReply>],
    records: [OperationRecord] = []
  ) -> String {
    let culprit = history[violation.culprit]
    let client = "client \(culprit.client)"
    guard case .get(let key) = culprit.input, case .value(let value)? = culprit.output else {
      let answer = culprit.output.map { "\($0)" } ?? "nothing"
      return "\(client) asks \(culprit.input) and hears \(answer), which cannot be"
    }
    let text = "\(client) reads \(value.map { "\($0)" } ?? "nothing") from k\(key)"
    let writes = history.filter { $0.input.key == key && $0.input.written != nil }
    if let value, !writes.contains(where: { $0.input.written == value }) {
      // What the history leaves out was said to have no effect.
      let refused = records.first { $0.command.key == key && $0.command.written == value }
      guard let refused else { return text + ", which nobody wrote there" }
      return text + ", although \(refused.command) of client \(refused.client) was refused"
    }
    let last = violation.longestOrder.last { place in
      let write = history[place]
      return write.input.written != nil && [.done, .swapped(true)].contains(write.output)
        && write.returnedAt ?? .max < culprit.calledAt
    }
    guard let last, let newest = history[last].input.written, newest != value else {
      return text + ", which cannot be"
    }
    return text + ", although \(newest) had been written there"
  }
}
