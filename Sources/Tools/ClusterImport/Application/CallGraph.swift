import FedsimPlans

/// The services that users call, and those that each service calls. It has no cycle, and no call
/// causes more further calls than a scenario allows.
struct CallGraph {
  struct Edge: Equatable {
    let target: Int
    /// Whether the input does not show the call, or shows it only in a shared ConfigMap.
    let isGuessed: Bool
  }

  /// The most services, which is the size of a set of them.
  static let capacity: Int = UInt128.bitWidth

  var entries: [Edge] = []
  private(set) var calls: [[Edge]]
  /// The services that pass each call to one of their targets.
  var proxies: Set<Int> = []
  /// For each service, the set of those that its calls can reach, including itself.
  private var reach: [UInt128]

  init(count: Int) {
    precondition(count <= Self.capacity, "too many services for a call graph")
    calls = Array(repeating: [], count: count)
    reach = (0..<count).map { 1 << $0 }
  }

  /// Adds a service without calls, and returns its index.
  mutating func addService() -> Int {
    precondition(calls.count < Self.capacity, "too many services for a call graph")
    reach.append(1 << calls.count)
    calls.append([])
    return calls.count - 1
  }

  /// Returns whether the calls of `caller` reach `service`.
  func reaches(_ service: Int, from caller: Int) -> Bool { reach[caller] >> service & 1 == 1 }

  /// The services that users reach, the nearest first, and then the others.
  var nearestFirst: [Int] {
    var order = entries.map(\.target).distinct
    var next = 0
    while next < order.count {
      order += calls[order[next]].map(\.target).filter { !order.contains($0) }
      next += 1
    }
    return order + calls.indices.filter { !order.contains($0) }
  }

  /// Returns whether the calls of users reach `service`.
  func isReached(_ service: Int) -> Bool {
    entries.contains { reaches(service, from: $0.target) }
  }

  /// Adds `edge` unless `caller` has one to its target. Returns false if it would close a cycle.
  @discardableResult
  mutating func add(_ edge: Edge, from caller: Int) -> Bool {
    guard reach[edge.target] >> caller & 1 == 0 else { return false }
    if calls[caller].contains(where: { $0.target == edge.target }) { return true }
    calls[caller].append(edge)
    for index in reach.indices where reach[index] >> caller & 1 == 1 {
      reach[index] |= reach[edge.target]
    }
    return true
  }

  /// The services in an order in which each comes before those that it calls.
  var callersFirst: [Int] {
    calls.indices.sorted { (reach[$1].nonzeroBitCount, $0) < (reach[$0].nonzeroBitCount, $1) }
  }

  /// For each service, the most further calls that one of its calls causes, up to a million.
  var nestedCalls: [Int] {
    var counts = calls.map { _ in 0 }
    for index in callersFirst.reversed() {
      let each = calls[index].map { 1 + counts[$0.target] }
      counts[index] = min(1_000_000, proxies.contains(index) ? each.max() ?? 0 : each.reduce(0, +))
    }
    return counts
  }

  /// Returns for each service the number of its calls for one call to each entry.
  var shares: [Double] {
    var shares = calls.map { _ in 0.0 }
    for entry in entries { shares[entry.target] += 1 }
    for index in callersFirst {
      let share = shares[index] / Double(proxies.contains(index) ? max(1, calls[index].count) : 1)
      for edge in calls[index] { shares[edge.target] += share }
    }
    return shares
  }

  /// Removes edges until no call causes too many, and returns their number. The first to go are
  /// those to services that the caller also needs through another one.
  mutating func limitNestedCalls() -> Int {
    let before = calls.joined().count
    guard nestedCalls.contains(where: { $0 > ServicePlan.mostNestedCalls }) else { return 0 }
    for index in calls.indices where !proxies.contains(index) {
      let indirect = calls[index].reduce(UInt128(0)) { $0 | reach[$1.target] & ~(1 << $1.target) }
      calls[index].removeAll { indirect >> $0.target & 1 == 1 }
    }
    while case let counts = nestedCalls,
      let index = callersFirst.last(where: { counts[$0] > ServicePlan.mostNestedCalls })
    {
      // Below a proxy, or where one call is all there is, the chain itself is too long.
      let isShared = { (edge: Edge) in
        self.calls.count { $0.contains { $0.target == edge.target } } > 1
      }
      let deepest = calls[index].indices.max {
        counts[calls[index][$0].target] < counts[calls[index][$1].target]
      }
      let position = proxies.contains(index) ? deepest : calls[index].lastIndex(where: isShared)
      calls[index].remove(at: position ?? calls[index].count - 1)
    }
    let kept = calls
    let (entries, proxies) = (entries, proxies)
    self = CallGraph(count: kept.count)
    self.entries = entries
    self.proxies = proxies
    for (caller, edges) in kept.enumerated() { for edge in edges { add(edge, from: caller) } }
    return before - calls.joined().count
  }
}
