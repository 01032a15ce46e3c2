/// Returns a `historyCheck` that checks custom operations for linearizability against `model`.
///
///     $0.historyCheck = linearizable(by: CounterModel()) { command in
///       if case .custom(_, let amount) = command { amount } else { nil }
///     } output: { reply in
///       if case .custom(let sum) = reply { sum } else { nil }
///     }
///
/// `input` returns nil for commands outside the model, and `output` for replies that mean that the
/// command had no effect. `budget` is passed to `checkLinearizable`. The summary counts operations
/// as unchecked if they are outside the model or the budget runs out.
public func linearizable<M: Model>(
  by model: M, budget: Int = 2_000_000,
  input: @escaping @Sendable (ClientCommand) -> M.Input?,
  output: @escaping @Sendable (ClientReply) -> M.Output?
) -> @Sendable ([OperationRecord]) -> Finding? {
  { history in
    var checked: [RequestID] = []
    let operations = history.compactMap { record -> M.Operation? in
      guard let modelInput = input(record.command) else { return nil }
      let completion: Completion<M.Output>
      switch record.ending {
      case .refused: return nil
      case .unknown: completion = .unknown
      case .answered(let reply, let time):
        guard let modelOutput = output(reply) else { return nil }
        checked.append(record.id)
        completion = .returned(modelOutput, at: time.nanoseconds)
      }
      return M.Operation(
        client: record.client, modelInput, calledAt: record.calledAt.nanoseconds, completion)
    }
    let result = checkLinearizable(operations, model: model, budget: budget)
    if case .unknown = result.verdict { checked = [] }
    ModelCheckedCalls.current?.add(checked)
    guard let violation = result.verdict.violation else { return nil }
    let end = operations[violation.culprit].returnedAt ?? 0
    return Finding(
      .client, "Linearizability", site: "\(M.self)", violation.description,
      at: SimTime(nanoseconds: end))
  }
}

/// Collects the IDs of the requests in one run that were checked for linearizability, since a
/// `historyCheck` cannot return them.
final class ModelCheckedCalls: @unchecked Sendable {
  static var current: ModelCheckedCalls? { local.get() }
  private static let local = TaskLocal<ModelCheckedCalls?>(wrappedValue: nil)

  private var calls: Set<RequestID>?

  func add(_ checked: [RequestID]) { calls = (calls ?? []).union(checked) }

  /// Runs the history check `judge`. Returns its result and the IDs of the requests that it checked
  /// against a model, which are nil if it used no model.
  static func collecting(during judge: () -> RunResult) -> (RunResult, Set<RequestID>?) {
    let modelled = ModelCheckedCalls()
    return (local.withValue(modelled, operation: judge), modelled.calls)
  }
}
