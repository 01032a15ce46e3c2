/// Named regions and the round trips between them.
package struct RegionTable: Sendable {
  package let names: [String]
  /// The round trips by the indexes of two regions. The diagonal is within a region.
  private let roundTrips: [[SimDuration]]

  package init(names: [String], roundTrips: [[SimDuration]]) {
    precondition(roundTrips.count == names.count, "each region needs a row")
    self.names = names
    self.roundTrips = roundTrips
  }

  /// Creates a table that calls `roundTrip` once for each pair of different regions. Within a
  /// region, a round trip takes 1 ms, or as long as the shortest one between regions.
  init(names: [String], roundTrip: (Int, Int) -> SimDuration) {
    var local = SimDuration.milliseconds(1)
    var rows = names.map { _ in names.map { _ in local } }
    for b in names.indices {
      for a in 0..<b {
        let time = roundTrip(a, b)
        (rows[a][b], rows[b][a]) = (time, time)
        local = min(local, time)
      }
    }
    for index in names.indices { rows[index][index] = local }
    self.init(names: names, roundTrips: rows)
  }

  /// The range from the shortest to the longest round trip.
  var range: ClosedRange<SimDuration> {
    let all = roundTrips.joined()
    return (all.min() ?? .zero)...(all.max() ?? .zero)
  }

  var oneWay: [[SimDuration]] { roundTrips.map { row in row.map { $0 / 2 } } }

  /// Returns the table of the regions at `indexes`, in that order.
  func selecting(_ indexes: [Int]) -> RegionTable {
    RegionTable(
      names: indexes.map { names[$0] },
      roundTrips: indexes.map { a in indexes.map { b in roundTrips[a][b] } })
  }

  /// Places the nodes of `trial` in these regions in turn, and each client beside its first node.
  func place(_ trial: inout Trial) {
    trial.network.regionNames = names
    trial.network.oneWay = oneWay
    // Every node is listed, so that it keeps its region when shrinking removes another.
    trial.network.regionOfNode = (0..<trial.nodes).map { $0 % names.count }
    // A drawn jitter can exceed the round trips that the test has asked for.
    trial.network.jitter = min(trial.network.jitter, NetworkPlan().jitter)
    for index in trial.clients.indices {
      trial.clients[index].region = trial.network.region(of: trial.clients[index].first)
    }
    for index in trial.faults.faults.indices {
      guard case .regions(let targets) = trial.faults.faults[index].target else { continue }
      let hit = names.indices.filter { region in targets.contains { $0 % names.count == region } }
      trial.faults.faults[index].target = .regions(hit)
    }
    // Replicas need several round trips to converge after the faults.
    if let settling = trial.healing?.settling, settling > .zero {
      trial.healing?.settling = settling + range.upperBound * 30
    }
  }
}
