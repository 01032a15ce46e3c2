import FedsimSimKernel
import FedsimTestSupport

extension CombinedScenario {
  mutating func addLoads() {
    if hasService, !draws.oneIn(7) {
      loads.append(
        [
          "name: callers", drawOrigin(), "operation: \(draws.pick(["call", "call", "resolve"]))",
          "service: shop", "arrivals: { poisson: \(draws.pick(["0.3/s", "4/s"])) }",
        ] + (hasQuietEnding ? ["during: [0s, \(duration)s]"] : []))
    }
    for number in 0..<draws.pick([0, 1, 1, 2, 3]) {
      loads.append(["name: load\(number)", drawOrigin()] + drawEtcdLoad())
    }
  }

  private mutating func drawOrigin() -> String {
    "from: \(draws.oneIn(2) ? "everywhere" : drawRegion())"
  }

  private mutating func drawEtcdLoad() -> [String] {
    var operations = [
      "put", "put", "put", "mix", "mix", "delete", "linearizableGet", "serializableGet",
      "linearizableRange", "serializableRange", "watch",
    ]
    if !hasConflictRule {
      operations += ["update", "txn", "lease", "lease", "compareAndSwap", "deleteRange"]
    }
    var keys: [String] =
      switch draws.pick(operations) {
      case "lease": drawLeaseHolders()
      case "watch": drawWatchers()
      case "mix": drawMix() + drawRequests()
      case let operation: ["operation: \(operation)"] + drawOptions(of: operation) + drawRequests()
      }
    keys.append("members: \(draws.pick(["nearest", "roundRobin", "nearestOnly", "leader"]))")
    if hasConflictRule, keys.contains("members: nearest") {
      keys += sometimes("failover", ["true"], oneIn: 2)
    }
    keys += sometimes("timeout", ["100ms", "1s", "60s"], oneIn: 3)
    keys += sometimes("objects", ["any", "any", "others"], oneIn: 3)
    keys += sometimes("to", regions.map(cluster), oneIn: 10)
    keys += sometimes("lostWithRegion", ["true"], oneIn: 8)
    if hasSharingRule { keys += sometimes("resource", ["Secret"], oneIn: 2) }
    if hasQuota { keys.append("valueSize: 8000") }
    return keys
  }

  private mutating func drawMix() -> [String] {
    let read = draws.pick(["linearizableGet", "serializableGet"])
    let others = ["deleteRange", "txn", "update", "compareAndSwap", "serializableRange"]
    let other = hasConflictRule || draws.oneIn(2) ? "delete" : draws.pick(others)
    let session = sometimes("session", ["wait", "askOwner", "allowStale"], oneIn: 2)
    return ["mix: { put: 2, \(read): 2, \(other): 1 }"] + session
  }

  private mutating func drawOptions(of operation: String) -> [String] {
    if operation == "txn" { return sometimes("txn", ["{ puts: 3 }"], oneIn: 2) }
    if operation.hasSuffix("Range") { return sometimes("range", ["{ keys: 3 }"], oneIn: 2) }
    guard topology == .hub, ["put", "delete"].contains(operation) else { return [] }
    return sometimes("manualEdit", ["true"], oneIn: 4)
  }

  private mutating func drawLeaseHolders() -> [String] {
    var lease = ["ttl: \(draws.pick(["2s", "10s"]))"]
    lease += sometimes("keys", ["0", "3"], oneIn: 3)
    lease += sometimes("abandonAt", ["1s", "3s", "12s"], oneIn: 3)
    return ["operation: lease", "clients: \(draws.pick([2, 6]))", "lease: \(Self.map(lease))"]
  }

  private mutating func drawWatchers() -> [String] {
    let options = ["{ processing: 500ms }", "{ progressEvery: 1s }", "{ requireLeader: false }"]
    return ["operation: watch", "clients: 2", drawKeys()] + sometimes("watch", options, oneIn: 2)
  }

  private mutating func drawRequests() -> [String] {
    let rate = draws.pick(["0.2/s", "3/s", "8/s"])
    let pace = draws.oneIn(5) ? "clients: 1, think: 200ms" : "arrivals: { poisson: \(rate) }"
    let period = "[\(draws.int(in: 0...7))s, \(draws.int(in: 8...min(duration, 70)))s]"
    var keys = [pace, drawKeys()]
    // Convergence is checked only long after the last write, so loads stop early in a long run.
    keys += sometimes("during", [period], oneIn: duration > 70 || hasQuietEnding ? 1 : 5)
    keys += sometimes("sequentialRequests", ["3"], oneIn: 6)
    return keys
  }

  private mutating func drawKeys() -> String {
    "keys: { count: \(draws.pick([1, 5, 50])), exist: \(draws.oneIn(5)) }"
  }
}
