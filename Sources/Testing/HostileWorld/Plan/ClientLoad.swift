import FedsimSimKernel

/// A mix of operations from which scripts are written: closed loops with random think times.
public struct ClientLoad: Hashable, Sendable {
  /// The number of requests of each client, 40 by default.
  public var operations: Int
  /// The number of keys, 2 by default.
  public var keys: Int
  /// The share of gets, 4 by default.
  public var getWeight: Int
  /// The share of puts, 4 by default.
  public var putWeight: Int
  /// The share of compare-and-swaps, 2 by default.
  public var swapWeight: Int
  /// The share of the protocol's own operations, `custom(0, argument:)` with an argument below
  /// 2^40.
  public var customWeight = 0
  /// Whether half of the clients have a session, under which they retry after a timeout. The
  /// protocol must answer `openSession`.
  public var hasSessions = false
  /// Whether every compare-and-swap expects an empty key, as for single-decree Paxos.
  public var writesOnce = false
  /// The mean pause between requests, 150 ms by default.
  public var think: SimDuration
  /// The time that a client waits for a response, 1 s by default. It asks every node before it
  /// returns to one. After the faults, it waits up to eight times as long if responses come late.
  public var timeout: SimDuration

  public init(
    operations: Int = 40, keys: Int = 2, getWeight: Int = 4, putWeight: Int = 4,
    swapWeight: Int = 2, think: SimDuration = .milliseconds(150),
    timeout: SimDuration = .seconds(1)
  ) {
    self.operations = operations
    self.keys = keys
    self.getWeight = getWeight
    self.putWeight = putWeight
    self.swapWeight = swapWeight
    self.think = think
    self.timeout = timeout
  }

  /// The script of client `id`. Its n-th operation depends on the seed, the client and n alone,
  /// and every value written is unique: (client + 1) * 1,000,000 + n. A compare-and-swap expects
  /// a value that some client may have written lately, or nothing.
  public func script(client id: Int, nodes: Int, regions: Int = 1, seed: UInt64) -> ClientScript {
    let choices = Draws(seed: seed, .operations, UInt64(id))
    let pauses = Draws(seed: seed, .think, UInt64(id))
    let total = UInt64(max(1, getWeight + putWeight + swapWeight + customWeight))
    var script = ClientScript(
      id: id, region: id % max(1, regions), first: NodeID(id % max(1, nodes)), timeout: timeout,
      hasSession: hasSessions && id % 2 == 0)
    for n in 0..<operations {
      var choice = Draws(seed: choices.draw(UInt64(n)), .operations, UInt64(id))
      let key = Int(choice.below(UInt64(max(1, keys))))
      let value = Int64(id + 1) * 1_000_000 + Int64(n)
      let kind = Int(choice.below(total))
      let command: ClientCommand
      if kind < getWeight {
        command = .get(key: key)
      } else if kind < getWeight + putWeight {
        command = .put(key: key, value: value)
      } else if customWeight > 0, kind >= getWeight + putWeight + swapWeight {
        command = .custom(0, argument: Int64(choice.below(1 << 40)))
      } else {
        let other = Int64(choice.below(3)) + Int64(choice.below(UInt64(n + 1))) * 3
        let expected = writesOnce || other % 3 == 0 ? nil : Int64(id + 1) * 1_000_000 + other / 3
        command = .compareAndSwap(key: key, expected: expected, value: value)
      }
      var pause = Draws(seed: pauses.draw(UInt64(n)), .think, UInt64(id))
      script.operations.append(PlannedOperation(command, .think(pause.exponential(mean: think))))
    }
    return script
  }
}
