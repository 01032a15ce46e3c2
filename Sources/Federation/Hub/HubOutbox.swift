import FedsimKeyValue
import FedsimSimKernel

/// The transactions of a hub that wait for its rate limit. Each takes its tokens one at a time.
struct HubOutbox: Sendable {
  private struct Entry: Sendable {
    let commit: AgentEffect
    var callsLeft: Int
    var allowedAt: SimTime = .zero
  }

  /// The waiting transactions in the order of their tokens.
  private var waiting: ArraySlice<Entry> = []

  /// The time at which `release` must next be called; the distant future if nothing waits.
  var nextReleaseTime: SimTime { waiting.first?.allowedAt ?? .distantFuture }

  /// Adds `commit` to the effects as soon as the limit allows the calls of `step`.
  mutating func add(
    _ commit: AgentEffect, for step: HubCosts.Step, _ limits: inout CallLimits,
    _ context: inout AgentContext
  ) {
    advance(Entry(commit: commit, callsLeft: step.calls), &limits, &context)
    limits.count(other: step.otherCalls)
    limits.record(events: step.events, at: context.now)
  }

  /// Drops the waiting transactions of `component`.
  mutating func removeTransactions(of component: AgentComponent) {
    waiting.removeAll {
      if case .commit(let token, _, _) = $0.commit { token.part == component } else { false }
    }
  }

  /// Continues the transactions whose token is due.
  mutating func release(_ limits: inout CallLimits, _ context: inout AgentContext) {
    while let entry = waiting.first, entry.allowedAt <= context.now {
      waiting.removeFirst()
      advance(entry, &limits, &context)
    }
  }

  private mutating func advance(
    _ entry: Entry, _ limits: inout CallLimits, _ context: inout AgentContext
  ) {
    var entry = entry
    while entry.callsLeft > 0 {
      entry.callsLeft -= 1
      entry.allowedAt = limits.reserve(at: context.now)
      if context.now < entry.allowedAt { return waiting.append(entry) }
    }
    context.effects.append(entry.commit)
  }
}
