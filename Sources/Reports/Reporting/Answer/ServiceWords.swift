import Results

/// The users that went without service, and what the others felt, as parts of a sentence.
struct ServiceWords {
  let facts: ServiceFacts

  /// "clients in eu-central-1 are down for 121 s (24% of all requests fail)".
  var trouble: String {
    let failed = facts.count(.operationsFailed)
    guard let worst = facts.gaps.first else { return briefTrouble }
    let all = facts.outcome.runs.count
    return briefTrouble + (worst.runs < all ? " in \(worst.runs) of \(all) runs" : "")
      + (failed > 0 && !facts.gaps.contains(where: \.isScattered) ? " (\(failures) fail)" : "")
  }

  /// The same without shares.
  var briefTrouble: String {
    let gaps = facts.gaps
    guard !gaps.isEmpty else {
      return facts.count(.operationsFailed) == 0
        ? "there is no downtime"
        : "\(failures) fail, but no client is down for a whole second"
    }
    return [outage(gaps.filter { !$0.isScattered }), flicker(gaps.filter(\.isScattered))]
      .compactMap(\.self).joined(separator: ", and ")
  }

  /// "48% of the requests from us-west-2 fail, with gaps of up to 4.9 s".
  private func flicker(_ gaps: [ServiceFacts.Gap]) -> String? {
    guard let longest = gaps.map(\.longest).max().map(PlainNumber.duration) else { return nil }
    let regions = facts.outcome.regions.filter { region in
      gaps.contains { $0.users.region == region }
    }
    func count(_ metric: Metric) -> Int64 {
      regions.flatMap { region in
        facts.outcome.value(
          metric, .value, filter: Labels([.init(.region, region)]),
          phase: facts.hasFaults ? .fault : nil
        ).present
      }.reduce(0, +)
    }
    let share =
      Int128(count(.operationsFailed)) * 1_000_000 / Int128(max(1, count(.operationsOffered)))
    guard share > 0 else {
      return "clients in \(places(regions)) stall repeatedly, for up to \(longest)"
    }
    return
      "\(PlainNumber.share(Int64(clamping: share))) of the requests from \(places(regions)) fail"
      + "\(facts.hasFaults ? " during the fault" : ""), with gaps of up to \(longest)"
  }

  private func places(_ names: [String]) -> String {
    names.count > 2 ? "\(names.count) regions" : CompareAnswer.list(names.map(facts.plain))
  }

  private func outage(_ gaps: [ServiceFacts.Gap]) -> String? {
    guard let worst = gaps.first else { return nil }
    let time = worst.text
    if facts.everybodyWaited, facts.isInTurn {
      return "the clients of each member in turn are down for \(time)"
    }
    if facts.everybodyWaited {
      switch worst.missing {
      case .everything: return "all clients are down for \(time)"
      case .writes: return "no client can write for \(time)"
      case .reads: return "no client can read for \(time)"
      }
    }
    let alike = gaps.filter { $0.missing == worst.missing && $0.time * 10 >= worst.time * 8 }
    let who = "clients in " + places(alike.map(\.users.name))
    let others = gaps.filter { gap in !alike.contains { $0.users == gap.users } }
    let next = others.first.map { other in
      other.missing == worst.missing
        ? " and others for up to \(other.text)"
        : ", and the other clients \(state(other)) for up to \(other.text)"
    }
    return "\(who) \(state(worst)) for \(time)\(next ?? "")"
  }

  private func state(_ gap: ServiceFacts.Gap) -> String {
    switch gap.missing {
    case .everything: "are down"
    case .writes: "cannot write"
    case .reads: "cannot read"
    }
  }

  private var failures: String {
    let (failed, offered) = (facts.count(.operationsFailed), facts.count(.operationsOffered))
    let share = offered > 0 ? Int64(Int128(failed) * 1_000_000 / Int128(offered)) : 1_000_000
    return "\(PlainNumber.share(max(1, share))) of all requests"
  }

  /// "; during the fault, a write takes 261 ms instead of 186 ms"; empty if the change is small.
  var slower: String {
    guard let change = facts.latencyChange else { return "" }
    return
      "; \(change.phase == .after ? "afterwards" : "during the fault"), a "
      + "\(change.phase == .fault && facts.hasTrouble ? "successful " : "")\(change.kind.noun)"
      + "\(facts.origin(change.users)) takes \(PlainNumber.duration(change.now)) instead of "
      + PlainNumber.duration(change.before)
  }

  /// Mentions clients that were lost with their region.
  var absent: String {
    guard let first = facts.absences.first else { return "" }
    return "; the clients that run in \(facts.plain(first.users.name)) are lost with it for "
      + "\(PlainNumber.duration(first.time)) and are not counted"
  }
}

extension ServiceFacts {
  typealias LatencyChange = (
    kind: ServiceKind, users: Users, phase: RunPhase, before: Int64, now: Int64
  )

  /// The largest change in any region's median that the faults caused. A lasting change is
  /// preferred to one that ends with the fault.
  var latencyChange: LatencyChange? {
    for phase in [RunPhase.after, .fault]
    where hasFaults && (phase == .after || !mostFailDuringFaults) {
      for kind in kinds {
        let changes = users.compactMap { users -> LatencyChange? in
          guard let before = latency(kind, .normal, of: users),
            let now = latency(kind, phase, of: users),
            !before.middle.overlaps(now.middle), abs(now.median - before.median) >= 1_000_000,
            now.median * 10 >= before.median * 13
              || phase == .after && before.median * 10 >= now.median * 13
          else { return nil }
          return (kind, users, phase, before.median, now.median)
        }
        if let largest = changes.max(by: { $0.now - $0.before < $1.now - $1.before }) {
          return largest
        }
      }
    }
    return nil
  }

  /// Whether all regions were without service for about the same time.
  var everybodyWaited: Bool {
    let gaps = gaps
    guard let most = gaps.first?.time, let least = gaps.last?.time else { return false }
    return gaps.count == users.count && least * 10 >= most * 8
      && Set(gaps.map(\.missing)).count == 1 && !gaps.contains(where: \.isScattered)
  }

  /// Whether the only thing that happened befell one member after the other, with a leader
  /// throughout.
  var isInTurn: Bool {
    outcome.faults.isEmpty && users.count > 1
      && outcome.steps.allSatisfy { $0.clause.contains("member by member") }
      && !outcome.steps.isEmpty && count(.leaderless) == 0
  }

  /// Whether somebody went without service, or a request failed.
  var hasTrouble: Bool { !gaps.isEmpty || count(.operationsFailed) > 0 }

  /// `text` without the provider that all regions have in common.
  func plain(_ text: String) -> String {
    let prefix = PlaceNames.commonProvider(outcome.regions)
    guard !prefix.isEmpty else { return text }
    return text.split(separator: prefix, omittingEmptySubsequences: false).joined()
  }
}
