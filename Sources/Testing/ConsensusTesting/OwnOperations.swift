/// A check for `historyCheck`: the subject's own operations have a legal order by `model`.
///
///     $0.historyCheck = linearizable(by: CounterModel()) { command in
///       if case .custom(_, let amount) = command { amount } else { nil }
///     } output: { reply in
///       if case .custom(let sum) = reply { sum } else { nil }
///     }
///
/// `input` is nil for calls that are none of the model's, `output` for replies that tell that a
/// call had no effect. `budget` is that of `checkLinearizable`; the summary counts the operations
/// for which it does not suffice, and those that are none of the model's, as not checked.
public func linearizable<M: Model>(
  by model: M, budget: Int = 2_000_000,
  input: @escaping @Sendable (ClientCommand) -> M.Input?,
  output: @escaping @Sendable (ClientReply) -> M.Output?
) -> @Sendable ([OperationRecord]) -> Finding? {
  { history in
    var judged: [RequestID] = []
    let operations = history.compactMap { record -> M.Operation? in
      guard let asked = input(record.command) else { return nil }
      let completion: Completion<M.Output>
      switch record.ending {
      case .refused: return nil
      case .unknown: completion = .unknown
      case .answered(let reply, let time):
        guard let told = output(reply) else { return nil }
        judged.append(record.id)
        completion = .returned(told, at: time.nanoseconds)
      }
      return M.Operation(
        client: record.client, asked, calledAt: record.calledAt.nanoseconds, completion)
    }
    let result = checkLinearizable(operations, model: model, budget: budget)
    if case .unknown = result.verdict { judged = [] }
    ModelledCalls.current?.add(judged)
    guard let violation = result.verdict.violation else { return nil }
    let end = operations[violation.culprit].returnedAt ?? 0
    return Finding(
      .client, "Linearizability", site: "\(M.self)", violation.description,
      at: SimTime(nanoseconds: end))
  }
}

/// The answered calls of one run that models have judged, which a `historyCheck` cannot return.
final class ModelledCalls: @unchecked Sendable {
  static var current: ModelledCalls? { local.get() }
  private static let local = TaskLocal<ModelledCalls?>(wrappedValue: nil)

  private var calls: Set<RequestID>?

  func add(_ judged: [RequestID]) { calls = (calls ?? []).union(judged) }

  /// What `judge` returns, and the calls; nil if it asks no model.
  static func during(_ judge: () -> RunResult) -> (RunResult, Set<RequestID>?) {
    let modelled = ModelledCalls()
    return (local.withValue(modelled, operation: judge), modelled.calls)
  }
}
