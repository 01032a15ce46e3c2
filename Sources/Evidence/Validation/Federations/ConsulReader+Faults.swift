import FedsimResults
import FedsimScenarioFormat
import FedsimStatistics

// The trials in which Consul loses a datacenter, its local quorum or a remote leader.
extension ConsulReader {
  /// Lookups from dc1 at a fixed rate. All probes of a trial run together, as they did when it was
  /// measured, because an error of one makes Consul change servers for all.
  private struct Probe: Sendable {
    let name: String
    /// The name and the text of its load.
    let load: (name: String, text: String)
    let count: Int
    let interval: Double
    let unanswered: MeasuredSample

    /// Returns the seconds of lookups that failed or took longer than `limit` seconds.
    func seconds(over limit: Double, in outcome: Outcome) -> Double? {
      outcome.median { Double(count - $0.answers(to: load.name, within: limit)) * interval }
    }

    func row(_ section: String, _ outcome: Outcome) -> ComparisonRow {
      let title = name.replacing("the surviving server", with: "the survivor") + ", failed"
      return unanswered.rangeRow(section, title, simulated: seconds(over: 5, in: outcome))
    }
  }

  private struct Loss: Hashable, Sendable {
    let isKilled: Bool
    let seconds: Double
    let losesAll: Bool
    /// The keys of the summary, which name the probes that ran.
    let cases: [String]
  }

  private static let faultStart: Double = 20
  /// A caller either uses a lost server or does not, so a stable median needs many seeds.
  private static let lossSeeds: UInt64 = 45

  /// Returns the keys of the load for a probe; nil if a scenario cannot express it.
  private static func keys(ofProbe name: String, survivor: String) -> String? {
    let remote = #""service": "web", "endpointCluster": "dc2""#
    switch name {
    case "lookup in dc2": return remote
    case "lookup in dc3": return #""service": "web", "endpointCluster": "dc3""#
    case "failover query": return #""service": "near""#
    case "failover query by dns": return #""service": "near", "consistency": "stale""#
    case "remote default at the surviving server":
      return remote + #", "to": "dc1", "member": "\#(survivor)""#
    default:
      let words = name.split(separator: " ")
      let targets = [
        "remote": remote, "failover query": #""service": "near""#,
        "local": #""service": "web", "endpointCluster": "dc1""#,
      ]
      guard let target = targets[words.dropLast().joined(separator: " ")] else { return nil }
      return consistency(words.last).map { target + ", " + $0 }
    }
  }

  /// Reads the probes of `trials`, whose fault lasts for `seconds`.
  private mutating func probes(
    of trials: [MeasuredValue], _ site: Site, seconds: Double, survivor: String = "dc1c"
  ) throws(MeasurementProblem) -> [Probe] {
    var probes: [Probe] = []
    let names = try Self.cases(of: trials)
    var simulated: [(name: String, keys: String, unanswered: MeasuredSample)] = []
    for name in names {
      guard let unanswered = try Self.sample(trials, name, "no_answer_within_5s_s") else {
        continue
      }
      guard let keys = Self.keys(ofProbe: name, survivor: survivor) else {
        list.omit(name.hasPrefix("cached") ? "lookups in the agent's cache" : name)
        continue
      }
      guard site.triesDC2First || !name.hasPrefix("failover") else {
        list.omit("failover queries that try a farther datacenter first")
        continue
      }
      simulated.append((name, keys, unanswered))
    }
    for (name, keys, unanswered) in simulated {
      let calls = try Self.sample(trials, name, "calls")?.median ?? seconds
      let count = Int(min(max(1, calls), 10 * seconds).rounded())
      let (interval, load) = (seconds / Double(count), "probe\(probes.count)")
      // The probes are spread over one interval, and the first lookup follows the fault.
      let phase = (Double(probes.count) + 0.5) / Double(simulated.count)
      let text = """
        { "name": "\(load)", "from": "dc1", "operation": "resolve", "timeout": "150s", \(keys),
          \(evenArrivals(count, every: interval, from: Self.faultStart - interval * (1 - phase))) }
        """
      probes.append(
        Probe(
          name: name, load: (load, text), count: count, interval: interval, unanswered: unanswered))
    }
    return probes
  }

  /// Reads trials in which dc2 is cut off.
  mutating func readCuts(_ trials: [MeasuredValue], _ site: Site) throws(MeasurementProblem) {
    let groups = try trials.grouped { trial throws(MeasurementProblem) in
      try trial.number("seconds", in: 3...1_800).rounded()
    }
    for (seconds, trials) in groups.sorted(by: { $0.setup < $1.setup }) {
      try addCut(of: seconds, trials, site)
    }
  }

  private mutating func addCut(of seconds: Double, _ trials: [MeasuredValue], _ site: Site)
    throws(MeasurementProblem)
  {
    let probes = try probes(of: trials, site, seconds: seconds)
    let query = probes.first { $0.name == "failover query" }
    let slow = try Self.sample(trials, "failover query", "slower_than_1s_s")
    let fails = try MeasuredSample(outcomesOf: trials) { trial throws(MeasurementProblem) in
      try trial["summary"]?["failover query"]?["errors_s"]?.number(in: 0...1e6) ?? 0 > 0
    }
    let first = try Self.sample(trials, "first_server_marked_failed_s")
    let all = try Self.sample(trials, "all_servers_marked_failed_s")
    let recovery = try Self.sample(trials, "dc2_answers_after_heal_s")
    let entry = try Self.sample(trials, "entry_seen_after_heal_s")
    let (heal, roundTrip) = (Self.faultStart + seconds, site.roundTrips[0] / 1e3)
    let others = """
      { "name": "healed", "from": "dc1", "operation": "resolve", "service": "web",
        "endpointCluster": "dc2", \(evenArrivals(240, every: 0.25, from: heal)) },
      { "name": "entry", "from": "dc1", "operation": "put",
        \(evenArrivals(1, every: 1, from: Self.faultStart + 1)) }
      """
    let fault = """
      { "kind": "partition", "isolate": "dc2", "at": "\(Self.faultStart.plain)s",
        "for": "\(seconds.plain)s" }
      """
    let text = Self.scenario(
      site, seconds: heal + 150, loads: probes.map(\.load.text) + [others], faults: [fault])
    let section = "dc2 cut off for \(seconds.plain) s\(site.suffix), in s"
    try list.add(text, seeds: Self.seeds, for: trials[0]) { outcome in
      let answersAgain = outcome.median {
        Double(240 - $0.answers(to: "healed", within: 2 * roundTrip + 0.1)) / 4 + roundTrip
      }
      let entryLag = outcome.median { $0.largestLag.map { $0 - (seconds - 2) } }
      let rows: [ComparisonRow?] = [
        query.flatMap {
          slow?.rangeRow(
            section, "failover query, over 1 s", simulated: $0.seconds(over: 1, in: outcome))
        },
        query.flatMap {
          fails?.outcomeRow(
            section, "a failover query gets no answer",
            simulated: $0.seconds(over: 150, in: outcome).map { $0 > 0 })
        },
        first?.rangeRow(
          section, "first server marked failed",
          simulated: outcome.number(.aftermath, .min, [.kind: "detected"], per: 1e9)),
        all?.rangeRow(
          section, "all servers marked failed",
          simulated: outcome.number(.aftermath, .max, [.kind: "detected"], per: 1e9)),
        recovery?.rangeRow(section, "dc2 answers after the heal", simulated: answersAgain),
        entry?.rangeRow(section, "an entry arrives after the heal", simulated: entryLag),
      ]
      return probes.map { $0.row(section, outcome) } + rows.compactMap(\.self)
    }
  }

  /// Reads trials in which dc1 loses two or three servers if `isLocal`, or else dc2 its leader.
  mutating func readLosses(_ trials: [MeasuredValue], _ site: Site, isLocal: Bool)
    throws(MeasurementProblem)
  {
    func survivor(_ trial: MeasuredValue) throws(MeasurementProblem) -> String? {
      isLocal ? try trial.required("survivor").text(among: ["leader", "follower", "none"]) : nil
    }
    let groups = try trials.grouped { trial throws(MeasurementProblem) in
      Loss(
        isKilled: try trial.required("how").text(among: ["kill", "silence"]) == "kill",
        seconds: try trial.number("seconds", in: 1...1_800).rounded(),
        losesAll: try survivor(trial) == "none", cases: try Self.cases(of: [trial]))
    }
    for (loss, trials) in groups {
      // The simulated survivor has the role that it had in most trials. The leader is server a.
      let keepsLeader = 2 * (try trials.map(survivor).count { $0 == "leader" }) > trials.count
      let left = keepsLeader ? "dc1a" : "dc1c"
      let victims =
        isLocal ? ["dc1a", "dc1b", "dc1c"].filter { loss.losesAll || $0 != left } : ["dc2a"]
      let faults = victims.map {
        let kind = loss.isKilled ? #""crash", "target""# : #""partition", "isolate""#
        return
          #"{ "kind": \#(kind): "\#($0.prefix(3))/\#($0)", "at": "\#(Self.faultStart.plain)s" }"#
      }
      let probes = try probes(of: trials, site, seconds: loss.seconds, survivor: left)
      guard !probes.isEmpty else { continue }
      let election = try Self.sample(trials, "new_leader_s")
      let subject = isLocal ? "\(victims.count) servers" : "leader"
      let section =
        "\(subject) \(loss.isKilled ? "killed" : "silent") \(loss.seconds.plain) s"
        + "\(site.suffix), in s"
      let text = Self.scenario(
        site, seconds: Self.faultStart + max(loss.seconds + 6, 5 * Double(site.multiplier)),
        loads: probes.map(\.load.text), faults: faults)
      try list.add(text, seeds: Self.lossSeeds, for: trials[0]) { outcome in
        let leaderless = outcome.number(.leaderless, .value, [.cluster: "dc2"], per: 1e9)
        return probes.map { $0.row(section, outcome) }
          + [election?.rangeRow(section, "new leader", simulated: leaderless)].compactMap(\.self)
      }
    }
  }
}

extension Outcome {
  /// Returns the number of lookups of `load` that were answered within `seconds`.
  fileprivate func answers(to load: String, within seconds: Double) -> Int {
    histogram(.resolveLatency, filter: Labels([.init(.load, load)])).nonZero
      .reduce(0) { $0 + (Double($1.value) <= seconds * 1e9 ? Int($1.count) : 0) }
  }
}
