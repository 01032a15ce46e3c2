/// A short search for an order of the calls on one register, near the order of their answers. Most
/// histories have one, and it costs far less than `checkLinearizable`. To find none shows
/// nothing.
package struct LikelyOrder {
  package typealias Call = ClientOperation<ClientCommand, ClientReply>

  private struct Step {
    var input: ClientCommand
    var output: ClientReply?
    var (calledAt, returnedAt): (Int64, Int64)
    var isPlaced = false
  }

  /// The search is as deep as a history is long.
  private static let mostCalls = 500
  private static let triesPerCall = 20

  /// By their answers; those without one last.
  private var steps: [Step]
  private var tries: Int

  /// Whether it finds that `history` is linearizable, within `budget` states.
  package static func explains(_ history: [Call], budget: Int) -> Bool {
    guard history.count <= min(mostCalls, budget / triesPerCall) else { return false }
    var rest = history.map { call in
      guard case .returned(let reply, let time) = call.completion else {
        return Step(input: call.input, calledAt: call.calledAt, returnedAt: .max)
      }
      return Step(input: call.input, output: reply, calledAt: call.calledAt, returnedAt: time)
    }
    while let key = rest.first.map(\.input.key) {
      let own = rest.filter { $0.input.key == key }.sorted { $0.returnedAt < $1.returnedAt }
      var search = LikelyOrder(steps: own, tries: own.count * triesPerCall)
      guard search.placeRest(from: 0, state: nil) else { return false }
      rest.removeAll { $0.input.key == key }
    }
    return true
  }

  private func state(after i: Int, _ state: Int64?) -> Int64?? {
    var budget = SearchBudget(limit: 0)
    return KeyedRegisters().step(state, steps[i].input, steps[i].output, budget: &budget)
  }

  private mutating func placeRest(from start: Int, state: Int64?) -> Bool {
    guard let first = steps[start...].firstIndex(where: { !$0.isPlaced }),
      steps[first].output != nil
    else { return true }
    let open = (first..<steps.count).filter {
      !steps[$0].isPlaced && steps[$0].calledAt <= steps[first].returnedAt
    }
    // An answer that fits and changes nothing is in nobody's way.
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
      steps[i].isPlaced = true
      if placeRest(from: first, state: next) { return true }
      steps[i].isPlaced = false
    }
    return false
  }
}
