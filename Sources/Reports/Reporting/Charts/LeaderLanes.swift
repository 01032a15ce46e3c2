import Results

/// The leaders of a cluster against time, on one line: "├ us-east-1a ────???├ eu-west-1a ────".
struct LeaderLane {
  let axis: TimeAxis
  let events: [TimelineEvent]
  let cluster: String

  /// A stretch of time under one leader, or under none.
  struct Reign {
    var start: Int64
    var leader: String?
    var term: UInt64
  }

  static func reigns(_ events: [TimelineEvent], cluster: String) -> [Reign] {
    var reigns = [Reign(start: 0, leader: nil, term: 0)]
    for event in events where event.cluster == cluster {
      guard let last = reigns.last else { break }
      switch event.kind {
      case .leaderElected where event.term >= last.term,
        .leaderRegained where last.leader == nil:
        reigns.append(Reign(start: event.time, leader: event.subject, term: event.term))
      case .leaderLost where last.leader == event.subject:
        reigns.append(Reign(start: event.time, leader: nil, term: last.term))
      default: break
      }
    }
    return reigns
  }

  func line() -> String {
    let reigns = Self.reigns(events, cluster: cluster)
    let starts = reigns.map { axis.column($0.start) } + [axis.columns]
    return reigns.enumerated().map { index, reign in
      let count = max(0, starts[index + 1] - starts[index])
      guard let leader = reign.leader else { return String(repeating: "?", count: count) }
      let named = "├ \(FaultLanes.singleWidth(leader)) "
      let text = (named.count <= count ? named : "├") + String(repeating: "─", count: count)
      return String(text.prefix(count))
    }.joined()
  }
}
