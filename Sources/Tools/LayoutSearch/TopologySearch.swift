import FedsimSimKernel

/// Finds the best placement of etcd members for each kind of layout by estimating latency from
/// quorum round trips, so that only a few layouts need simulating.
///
/// The search is exhaustive within each kind, with branch and bound. Fewer candidates therefore
/// never give a better layout.
package struct TopologySearch: Sendable {
  package enum Kind: CaseIterable, Sendable {
    case zones
    /// Three voters anywhere.
    case stretched
    /// Three voters anywhere, with learners or with two more voters at the users' sites.
    case extended
    /// Two clusters anywhere, or clusters at any of the sites that are nearest to the users.
    case failover, federated
  }

  /// The figures calculated for a layout without simulating it. Lower is better for every value.
  package struct Estimate: Sendable {
    /// The mean latency of all users, and the write latency of the slowest, in nanoseconds.
    package var latency: Int64 = .max
    package var slowestWrite: Int64 = .max
    /// The longest one-way delay from a cluster to its nearest surviving peer.
    package var lag: Int64 = .max
    /// The longest round trip between voters, which decides the election timeout.
    package var span: Int64 = .max
    package var members: Int64 = .max
    /// The most client timeouts in a row that any user waits for during one outage.
    package var timeouts: Int64 = .max
    /// The monthly price without traffic.
    package var price: Int64 = .max

    /// Limits that exclude no layout: every value is at its maximum.
    package static let unlimited: Estimate = Estimate()

    /// Returns whether no value exceeds that of `limits`.
    package func isWithin(_ limits: Estimate) -> Bool {
      latency <= limits.latency && slowestWrite <= limits.slowestWrite && lag <= limits.lag
        && span <= limits.span
        && members <= limits.members && timeouts <= limits.timeouts && price <= limits.price
    }
  }

  package typealias Candidate = (topology: Topology, estimate: Estimate)
  package typealias Objective = @Sendable (Estimate) -> Int64

  @Indirect var request: PlanningRequest
  /// The users' sites first, in their order, then the other candidates.
  let sites: [Site]
  let candidates: [Int]
  /// Round trips in nanoseconds, row by row.
  private let distances: [Int64]
  /// Whether two sites can hold voters of one cluster: their round trip is known, and one disaster
  /// cannot hit both.
  let areIndependent: [Bool]
  /// A number for the provider of each site; sites of one provider have the same number.
  let providers: [Int]
  /// The share of all requests that each user site makes.
  let weights: [Double]
  /// The reads per nanosecond of each user site.
  private let readRates: [Double]
  /// The most learners in a layout. They are of no use for linearizable reads, which they refuse.
  private let learnerLimit: Int

  /// The WAL fsync and the processing that every write takes besides distance.
  static let commitTime: Int64 = 2_000_000
  /// The distance in nanoseconds that stands for an unknown round trip.
  static let unknown: Int64 = 1_000_000_000_000

  package init(_ request: PlanningRequest) {
    var sites = request.users.map(\.site)
    sites += request.candidates.filter { !sites.contains($0) }
    let distances = sites.flatMap { a in
      sites.map { b in
        a == b ? 0 : request.map.roundTrip(between: a, and: b)?.time.nanoseconds ?? Self.unknown
      }
    }
    let names = sites.map(\.provider)
    let total = Double(request.users.reduce(0) { $0 + $1.weight })
    (self.request, self.sites, self.distances) = (request, sites, distances)
    candidates = sites.indices.filter { request.candidates.contains(sites[$0]) }
    areIndependent = distances.indices.map {
      distances[$0] < Self.unknown && !sites[$0 / sites.count].isNear(sites[$0 % sites.count])
    }
    learnerLimit = request.needsLinearizableReads ? 0 : request.learnerLimit
    providers = names.map { names.firstIndex(of: $0) ?? 0 }
    weights = request.users.map { Double($0.weight) / total }
    let readShare =
      Double(100 - PlanningRequest.writePercent + (request.users.count > 1 ? 20 : 0)) / 100
    readRates = request.rates.map { Double($0) * readShare / 1e12 }
  }

  /// The candidate site that is nearest to the users with the largest share of requests.
  package var mainSite: Site? {
    let user = weights.firstIndex(of: weights.max() ?? 0) ?? 0
    return candidates.isEmpty ? nil : sites[nearestSite(to: user, of: candidates)]
  }

  /// Returns the layout of `kind` within `limits` that has the lowest `objective`, with ties going
  /// to the shorter election timeout. A layout with more members must win by more than
  /// `PlanningRequest.tieMargin`.
  package func best(
    _ kind: Kind, within limits: Estimate = .unlimited,
    by objective: @escaping Objective = { $0.latency }
  ) -> Candidate? {
    var best = BestLayoutSoFar(limits: limits, objective: objective)
    switch kind {
    case .zones:
      for site in candidates {
        best.keepIfBetter(estimate(voters: [site])) { topology(.zones, [site]) }
      }
    case .stretched: searchStretched(members: 3, &best)
    case .extended:
      searchStretched(members: 3, &best)
      for members in 4...3 + weights.count {
        best.requireClearImprovement()
        searchStretched(members: members, &best)
      }
      return best.found.flatMap { $0.estimate.members > 3 ? $0 : nil }
    case .failover, .federated: searchFederated(kind == .failover ? .failover : .federated, &best)
    }
    return best.found
  }

  /// The best layout that a search has found so far.
  struct BestLayoutSoFar {
    let limits: Estimate
    let objective: Objective
    private(set) var found: Candidate?
    /// The objective value to beat, and the longest voter round trip as a tie-breaker.
    private var threshold: (Int64, Int64) = (.max, .max)

    init(limits: Estimate, objective: @escaping Objective) {
      (self.limits, self.objective) = (limits, objective)
    }

    /// Returns whether a layout with this estimate, or with any higher one, can still win.
    func canWin(_ estimate: Estimate) -> Bool {
      estimate.isWithin(limits) && (objective(estimate), estimate.span) < threshold
    }

    mutating func keepIfBetter(_ estimate: Estimate, _ topology: () -> Topology) {
      if canWin(estimate) {
        (found, threshold) = ((topology(), estimate), (objective(estimate), estimate.span))
      }
    }

    /// Requires later layouts to beat the current best by more than `PlanningRequest.tieMargin`.
    mutating func requireClearImprovement() {
      guard let value = found.map({ objective($0.estimate) }) else { return }
      threshold = (value - PlanningRequest.tieMargin(at: value), 0)
    }
  }

  // MARK: Stretched clusters

  private func searchStretched(members: Int, _ best: inout BestLayoutSoFar) {
    let userSites = candidates.filter { $0 < weights.count }
    guard members <= 3 + min(userSites.count, max(2, learnerLimit)),
      members <= best.limits.members
    else { return }
    // The shortest path from each user to a leader, through any member.
    let ranked = candidates.map { leader in
      let delays = weights.indices.map { user in
        candidates.map { roundTrip(user, $0) + roundTrip($0, leader) }.min() ?? 0
      }
      return (
        leader: leader, delays: delays,
        mean: lowerBoundEstimate(leaderDelays: delays, quorumRoundTrip: 0).latency
      )
    }
    for (leader, delays, _) in ranked.ordered(by: { $0.mean < $1.mean }) {
      let others = candidates.filter { areIndependent[leader * sites.count + $0] }
        .ordered { (roundTrip(leader, $0), $0) < (roundTrip(leader, $1), $1) }
      for (index, partner) in others.enumerated() {
        guard
          best.canWin(
            lowerBoundEstimate(leaderDelays: delays, quorumRoundTrip: roundTrip(leader, partner)))
        else { break }
        for third in others[(index + 1)...] where areIndependent[partner * sites.count + third] {
          let core = [leader, partner, third]
          if members > 3 {
            searchExtensions(
              of: core, by: members - 3, at: userSites.filter { !core.contains($0) }, &best)
          } else if survivesProviderLoss(core) {
            best.keepIfBetter(estimate(voters: core)) { topology(.stretched, core) }
          }
        }
      }
    }
  }

  /// Evaluates the layouts that add `count` members at `spare` sites to the voters in `core`:
  /// learners where they cut read latency the most, and every pair of voters if `count` is 2.
  private func searchExtensions(
    of core: [Int], by count: Int, at spare: [Int], _ best: inout BestLayoutSoFar
  ) {
    if count <= learnerLimit, spare.count >= count, survivesProviderLoss(core) {
      var learners: [Int] = []
      func learnerLatencyGain(_ site: Int) -> Double {
        weights[site] * Double(roundTrip(site, nearestSite(to: site, of: core + learners)))
      }
      while learners.count < count,
        let next = spare.max(by: { learnerLatencyGain($0) < learnerLatencyGain($1) }),
        learnerLatencyGain(next) > 0,
        (core + learners).allSatisfy({ roundTrip($0, next) < Self.unknown })
      {
        learners.append(next)
      }
      if learners.count == count {
        best.keepIfBetter(estimate(voters: core, learners: learners)) {
          topology(.stretched, core, learners: learners)
        }
      }
    }
    guard count == 2 else { return }
    let apart = spare.filter { site in core.allSatisfy { areIndependent[$0 * sites.count + site] } }
    for (index, fourth) in apart.enumerated() {
      for fifth in apart[(index + 1)...] where areIndependent[fourth * sites.count + fifth] {
        let voters = core + [fourth, fifth]
        if survivesProviderLoss(voters) {
          best.keepIfBetter(estimate(voters: voters)) { topology(.stretched, voters) }
        }
      }
    }
  }

  /// Returns whether a quorum of `voters` is left when a provider is lost, if that is required.
  private func survivesProviderLoss(_ voters: [Int]) -> Bool {
    request.survives != .provider
      || voters.allSatisfy { one in
        voters.count { providers[$0] == providers[one] } <= voters.count / 2
      }
  }

  /// Returns a lower bound for all layouts with these user-to-leader delays and quorum distance.
  private func lowerBoundEstimate(leaderDelays: [Int64], quorumRoundTrip quorum: Int64) -> Estimate
  {
    var (latency, slowest) = (0.0, Int64(0))
    for user in weights.indices {
      let write = leaderDelays[user] + quorum + Self.commitTime
      let read = request.needsLinearizableReads ? leaderDelays[user] + quorum : 0
      latency += weights[user] * Double(PlanningRequest.meanLatency(write: write, read: read))
      slowest = max(slowest, write)
    }
    return Estimate(
      latency: Int64(latency), slowestWrite: slowest, lag: 0, span: quorum, members: 3, timeouts: 1,
      price: 0)
  }

  /// Estimates the latency and price of one cluster whose leader is at the first site of `voters`.
  /// A single site means three voters in that region's zones.
  private func estimate(voters: [Int], learners: [Int] = []) -> Estimate {
    let leader = voters[0]
    let quorum = voters.map { roundTrip(leader, $0) }.ordered()[voters.count / 2]
    var (latency, slowest, span) = (0.0, Int64(0), Int64(0))
    for a in voters { for b in voters { span = max(span, roundTrip(a, b)) } }
    for user in weights.indices {
      let member = nearestSite(to: user, of: voters)
      let (near, round) = (roundTrip(user, member), roundTrip(member, leader) + quorum)
      var (write, read) = (near + round + Self.commitTime, near)
      // A nearer learner serves the reads, and refuses each write before it goes to a voter.
      for learner in learners where roundTrip(user, learner) < near {
        (write, read) = (write + roundTrip(user, learner), min(read, roundTrip(user, learner)))
      }
      if request.needsLinearizableReads {
        read = near + round + readIndexWait(roundTime: round, at: member, voters: voters)
      }
      latency += weights[user] * Double(PlanningRequest.meanLatency(write: write, read: read))
      slowest = max(slowest, write)
    }
    let members = Int64(max(3, voters.count) + learners.count)
    let increase = request.survives == .zone ? 0 : writeIncreaseInOutage(voters: voters)
    return Estimate(
      latency: PlanningRequest.rankedLatency(
        normal: Int64(latency), inOutage: Int64(latency) + increase), slowestWrite: slowest, lag: 0,
      span: span, members: members,
      timeouts: maxConsecutiveTimeouts(among: voters + learners),
      price: members * request.prices.member + request.prices.cluster)
  }

  /// Returns by how much the loss of the worst voter raises the mean latency of a request.
  private func writeIncreaseInOutage(voters: [Int]) -> Int64 {
    func meanLatency(without lost: Int) -> Int64 {
      let running = voters.filter { $0 != lost }
      let quorum = running.map { roundTrip(running[0], $0) }.ordered()[voters.count / 2]
      let time = weights.indices.reduce(0.0) { sum, user in
        let member = nearestSite(to: user, of: running)
        return sum + weights[user]
          * Double(roundTrip(user, member) + roundTrip(member, running[0]) + quorum)
      }
      return PlanningRequest.meanLatency(
        write: Int64(time), read: request.needsLinearizableReads ? Int64(time) : 0)
    }
    return voters.count < 3 ? 0 : (voters.map(meanLatency).max() ?? 0) - meanLatency(without: -1)
  }

  /// Returns the median wait of a read at `member` for the ReadIndex round before it, as etcd runs
  /// one round at a time.
  private func readIndexWait(roundTime round: Int64, at member: Int, voters: [Int]) -> Int64 {
    var rate = 0.0
    for user in weights.indices where nearestSite(to: user, of: voters) == member {
      rate += readRates[user]
    }
    // A round is in progress with probability x / (x + e^-x); the series stands in for e^x.
    let x = rate * Double(round)
    let busy = x / (x + 1 / (1 + x + x * x / 2 + x * x * x / 6))
    return busy <= 0.5 ? 0 : Int64(Double(round) * (1 - 0.5 / busy))
  }

  // MARK: Geometry

  /// Returns the most failed sites that a client tries in a row before it reaches a working one.
  func maxConsecutiveTimeouts(among members: [Int]) -> Int64 {
    guard request.survives == .provider, members.count > 1 else { return 1 }
    var most = 1
    for user in weights.indices {
      let lost = providers[nearestSite(to: user, of: members)]
      let nearestSurvivor = members.reduce(Int64.max) {
        providers[$1] == lost ? $0 : min($0, roundTrip(user, $1))
      }
      most = max(most, members.count { roundTrip(user, $0) < nearestSurvivor })
    }
    return Int64(most)
  }

  func roundTrip(_ a: Int, _ b: Int) -> Int64 { distances[a * sites.count + b] }

  /// Returns the nearest of `others`, which must not be empty; the first wins a tie.
  func nearestSite(to site: Int, of others: [Int]) -> Int {
    var found = others[0]
    for other in others where roundTrip(site, other) < roundTrip(site, found) { found = other }
    return found
  }

  func topology(_ shape: Topology.Shape, _ voters: [Int], learners: [Int] = []) -> Topology {
    Topology(shape, sites: voters.map { sites[$0] }, learners: learners.map { sites[$0] })
  }
}
