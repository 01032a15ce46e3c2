import Results

/// The users that went without service, and what the others felt, as parts of a sentence.
struct ServiceWords {
  let facts: ServiceFacts

  /// "users in eu-central-1 go without service for 121 s (24% of all requests fail)".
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
        ? "nobody goes without service"
        : "nobody goes without service for a second, but \(failures) fail"
    }
    return [outage(gaps.filter { !$0.isScattered }), flicker(gaps.filter(\.isScattered))]
      .compactMap(\.self).joined(separator: ", and ")
  }

  /// "48% of the requests from us-west-2 fail meanwhile, with gaps of up to 4.9 s".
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
      return "users in \(places(regions)) wait again and again, for up to \(longest)"
    }
    return
      "\(PlainNumber.share(Int64(clamping: share))) of the requests from \(places(regions)) fail"
      + "\(facts.hasFaults ? " meanwhile" : ""), with gaps of up to \(longest)"
  }

  private func places(_ names: [String]) -> String {
    names.count > 2 ? "\(names.count) places" : CompareAnswer.list(names.map(facts.plain))
  }

  private func outage(_ gaps: [ServiceFacts.Gap]) -> String? {
    guard let worst = gaps.first else { return nil }
    let time = worst.text
    if facts.everybodyWaited, facts.isInTurn {
      return "users of each member in turn go without service for \(time)"
    }
    if facts.everybodyWaited {
      switch worst.missing {
      case .everything: return "nobody is served for \(time)"
      case .writes: return "nobody can write for \(time)"
      case .reads: return "nobody can read for \(time)"
      }
    }
    let alike = gaps.filter { $0.missing == worst.missing && $0.time * 10 >= worst.time * 8 }
    let who = "users in " + places(alike.map(\.users.name))
    let others = gaps.filter { gap in !alike.contains { $0.users == gap.users } }
    let next = others.first.map { ", others for up to \($0.text)" } ?? ""
    switch worst.missing {
    case .everything: return "\(who) go without service for \(time)\(next)"
    case .writes: return "\(who) cannot write for \(time)\(next)"
    case .reads: return "\(who) cannot read for \(time)\(next)"
    }
  }

  private var failures: String {
    let (failed, offered) = (facts.count(.operationsFailed), facts.count(.operationsOffered))
    let share = offered > 0 ? Int64(Int128(failed) * 1_000_000 / Int128(offered)) : 1_000_000
    return "\(PlainNumber.share(max(1, share))) of all requests"
  }

  /// ", and a write takes 261 ms instead of 186 ms", or that it does so from then on; empty where
  /// nobody would notice.
  var slower: String {
    for (phase, begin) in [(RunPhase.after, "; from then on"), (.fault, ", and meanwhile")] {
      for kind in facts.kinds {
        guard let before = facts.latency(kind, .normal), let now = facts.latency(kind, phase),
          isNoticed(before.median, now.median, both: phase == .after),
          !before.middle.overlaps(now.middle),
          phase == .after || !facts.mostFailDuringFaults
        else { continue }
        let own = mostChanged(kind, phase, before.median, now.median)
        return "\(begin) a \(kind.noun)\(own.place) takes \(PlainNumber.duration(own.now)) "
          + "instead of " + PlainNumber.duration(own.before)
      }
    }
    return ""
  }

  /// The medians of all users together, or, where these differ so much that they are nobody's, of
  /// those whose latency grew most.
  private func mostChanged(
    _ kind: ServiceKind, _ phase: RunPhase, _ before: Int64, _ now: Int64
  ) -> (place: String, before: Int64, now: Int64) {
    let each = facts.users.compactMap { users -> (place: String, before: Int64, now: Int64)? in
      guard let before = facts.latency(kind, .normal, of: users)?.median,
        let now = facts.latency(kind, phase, of: users)?.median
      else { return nil }
      return (" from \(facts.plain(users.name))", before, now)
    }
    let isShared = each.allSatisfy {
      $0.before * 10 >= before * 7 && $0.before * 7 <= before * 10 && $0.now * 10 >= now * 7
        && $0.now * 7 <= now * 10
    }
    guard !isShared, let most = each.max(by: { $0.now - $0.before < $1.now - $1.before }),
      most.now > most.before
    else { return ("", before, now) }
    return most
  }

  private func isNoticed(_ before: Int64, _ now: Int64, both: Bool) -> Bool {
    guard abs(now - before) >= 1_000_000 else { return false }
    return now * 10 >= before * 13 || both && before * 10 >= now * 13
  }

  /// The clients that were not there to ask.
  var absent: String {
    guard let first = facts.absences.first else { return "" }
    return "; what runs in \(facts.plain(first.users.name)) is gone with it for "
      + "\(PlainNumber.duration(first.time)), and not counted"
  }
}

extension ServiceFacts {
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
