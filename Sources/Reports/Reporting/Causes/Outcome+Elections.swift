import FedsimResults

// Elections that no lost member explains.
extension Outcome {
  /// Why leaders keep losing their role, if that is behind all elections; otherwise nil.
  var repeatedElections: RootCause? {
    let isRepeated = runs.contains { run in
      run.wholeRunRecords(.stepDowns).contains {
        $0.scalar >= max(2, run.number(.elections, $0.labels) ?? 0)
      }
    }
    return isRepeated ? causeOfStepDowns(areRepeated: true) : nil
  }

  /// Why a connected majority has gone without a leader for ten election timeouts, if slow links or
  /// repeated elections explain that; otherwise nil.
  var failingElections: RootCause? {
    let leaderless = value(.leaderless, .value).present.max() ?? 0
    guard leaderless / 10 > duration(ofSetting: .electionTimeout) ?? .max else {
      return repeatedElections
    }
    return repeatedElections ?? causeInLinks("elections that never settle")
  }

  /// Returns why a leader that works has lost its role. Only a load that can fill a TCP window is
  /// held up by it; otherwise the window fills with the entries that new leaders send again.
  func causeOfStepDowns(areRepeated: Bool) -> RootCause {
    let elections = areRepeated ? "elections that never settle" : "an election"
    let isFull = hasData(.overloadOffered, filter: Labels(.kind, QueueKind.window.rawValue))
    if let queue = Bottleneck(
      in: self, waitingAtLeast: 100_000_000,
      where: { $0 != .slowStart && ($0 != .window || isFull) })
    {
      return RootCause(
        "\(areRepeated ? "repeated elections" : elections) after heartbeats "
          + "were delayed by \(queue.cause.text)",
        queue.cause.setting)
    }
    return causeInLinks(elections)
      ?? RootCause("followers timing out on a working leader", .electionTimeout)
  }

  /// Returns `elections` with the round trip that is long for their timeout; nil if none is.
  private func causeInLinks(_ elections: String) -> RootCause? {
    let key = Setting.electionTimeout
    if settings[.faultRTT] != nil {
      return RootCause("\(elections) while the fault delays a link", key)
    }
    let trips = clusters.flatMap { cluster in
      let own = cluster.members.compactMap(regionIndex(ofMember:)).filter { $0 < roundTrips.count }
      return own.flatMap { from in own.map { roundTrips[from][$0] } }
    }
    // If the clusters have different timeouts, etcd's default stands for them.
    guard let trip = trips.max(), trip > (duration(ofSetting: key) ?? 1_000_000_000) / 4 else {
      return nil
    }
    return RootCause("\(elections) at a round trip of \(PlainNumber.duration(trip))", key)
  }
}
