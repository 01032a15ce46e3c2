/// A fast, incomplete linearizability check for registers, which tries orders close to the order of
/// the responses. It succeeds on most histories and costs far less than `checkLinearizable`. A
/// failure proves nothing.
package struct GreedyLinearizer {
  package typealias Call = ClientOperation<ClientCommand, ClientReply>

  private struct RegisterOperation {
    var input: ClientCommand
    var output: ClientReply?
    var (calledAt, returnedAt): (Int64, Int64)
    var isLinearized = false
  }

  /// The limit on operations, because the search recurses once for each.
  private static let maxCalls = 500
  private static let triesPerCall = 20

  /// The operations on one key, by response time; those without a response come last.
  private var steps: [RegisterOperation]
  private var tries: Int

  /// Returns true if it finds a linearization of `history` within `budget` states.
  package static func findsLinearization(_ history: [Call], budget: Int) -> Bool {
    guard history.count <= min(maxCalls, budget / triesPerCall) else { return false }
    var rest = history.map { call in
      guard case .returned(let reply, let time) = call.completion else {
        return RegisterOperation(input: call.input, calledAt: call.calledAt, returnedAt: .max)
      }
      return RegisterOperation(
        input: call.input, output: reply, calledAt: call.calledAt, returnedAt: time)
    }
    while let key = rest.first.map(\.input.key) {
      let own = rest.filter { $0.input.key == key }.sorted { $0.returnedAt < $1.returnedAt }
      var search = GreedyLinearizer(steps: own, tries: own.count * triesPerCall)
      guard search.linearizeRest(from: 0, state: nil) else { return false }
      rest.removeAll { $0.input.key == key }
    }
    return true
  }

  /// Returns the register's value after operation `i`; nil if that is not legal in `state`.
  private func state(after i: Int, _ state: Int64?) -> Int64?? {
    var budget = SearchBudget(limit: 0)
    return KeyedRegisters().step(state, steps[i].input, steps[i].output, budget: &budget)
  }

  private mutating func linearizeRest(from start: Int, state: Int64?) -> Bool {
    guard let first = steps[start...].firstIndex(where: { !$0.isLinearized }),
      steps[first].output != nil
    else { return true }
    let open = (first..<steps.count).filter {
      !steps[$0].isLinearized && steps[$0].calledAt <= steps[first].returnedAt
    }
    // A legal operation that leaves the state unchanged can always go first.
    let harmless = open.first {
      steps[$0].output != nil && self.state(after: $0, state) == .some(state)
    }
    for i in open where i == harmless ?? i && tries > 0 {
      guard let next = self.state(after: i, state),
        steps[i].output != nil
          || open.contains(where: {
            self.state(after: $0, state) == nil && self.state(after: $0, next) != nil
          })
      else { continue }
      tries -= 1
      steps[i].isLinearized = true
      if linearizeRest(from: first, state: next) { return true }
      steps[i].isLinearized = false
    }
    return false
  }
}
