import FedsimResults
import FedsimScenarioFormat

/// Reads the measurements of three Consul datacenters, dc1 to dc3, with three servers each.
///
/// The file has `trials[]` with a `kind` and `rtt_ms`. These are the fields of each kind:
/// - All kinds: `rtt_ms` is a string with the round trips dc1-dc2, dc1-dc3 and dc2-dc3.
///   `raft_multiplier` sets the election timeout, and trials that are `disturbed` are left out.
///   `summary` has an entry for each kind of lookup, whose name ends with its mode. A DNS lookup is
///   simulated as a stale one, and the agent's cache not at all. All kinds of lookup run at once,
///   with 15 seeds for a cut and 45 for the loss of servers.
/// - `lookups`, `changes`, `entries`: The `min`, `p50` and `max` of each lookup; the `p50` of
///   `check fails` between two datacenters, for which a lookup in every millisecond stands in;
///   `write_ms.n` and the `p50` of each secondary.
/// - `cut`, `quorum`, `remote-leader`: `seconds`, `how` (`kill` or `silence`), `survivor`, and the
///   `calls` and `no_answer_within_5s_s` of each lookup. The simulated survivor is the leader if it
///   was in most trials. Also `slower_than_1s_s` and `errors_s` of the failover query,
///   `first_server_marked_failed_s`, `all_servers_marked_failed_s`, `dc2_answers_after_heal_s`,
///   `entry_seen_after_heal_s` and `new_leader_s`. Failover queries are left out if dc3 is nearer
///   to dc1 than dc2 is.
struct ConsulReader {
  /// The round trips and the Raft timing of a trial.
  struct Site: Hashable, Sendable {
    /// The round trips dc1-dc2, dc1-dc3 and dc2-dc3 in milliseconds.
    let roundTrips: [Double]
    let multiplier: Int

    init(of trial: MeasuredValue) throws(MeasurementProblem) {
      let value = try trial.required("rtt_ms")
      let parts = try value.text().split(separator: ",").map { Double($0.filter { $0 != " " }) }
      roundTrips = parts.map { $0 ?? -1 }
      guard roundTrips.count == 3, roundTrips.allSatisfy({ (0...2_000).contains($0) }) else {
        throw value.problem("three round trips of 0 to 2000 ms are expected, as in \"70,150,200\"")
      }
      multiplier = try trial.count("raft_multiplier", in: 1...10)
    }

    /// Whether a simulated failover query, which goes by distance, tries dc2 before dc3.
    var triesDC2First: Bool { roundTrips[0] <= roundTrips[1] }

    /// Whether the file has trials with other round trips, so that titles must name these.
    var namesRoundTrips: Bool = false

    /// The end of a section's title, with a leading comma unless it is empty.
    var suffix: String {
      (multiplier == 5 ? "" : ", multiplier \(multiplier)")
        + (namesRoundTrips ? ", " + roundTrips.map(\.plain).joined(separator: "/") + " ms" : "")
    }
  }

  static let datacenters: [String] = ["dc1", "dc2", "dc3"]
  /// The number of seeds where a result depends on which server each caller happens to use.
  static let seeds: UInt64 = 15
  var list: TrialList = TrialList()

  static func read(_ root: MeasuredValue) throws(MeasurementProblem) -> TrialList {
    var reader = ConsulReader()
    var trials: [MeasuredValue] = []
    let kinds = ["lookups", "changes", "entries", "cut", "quorum", "remote-leader"]
    for trial in try reader.list.select(from: root, ofKinds: kinds) {
      guard try trial["disturbed"]?.isTrue() == true else {
        trials.append(trial)
        continue
      }
      reader.list.omit("trials that are marked as disturbed")
    }
    let sites = try trials.grouped(by: Site.init)
    for (var site, trials) in sites {
      site.namesRoundTrips = sites.contains { $0.setup.roundTrips != site.roundTrips }
      let kinds = try trials.grouped { trial throws(MeasurementProblem) in
        try trial.required("kind").text()
      }
      for (kind, trials) in kinds {
        switch kind {
        case "lookups": try reader.readLookups(trials, site)
        case "changes": try reader.readChanges(trials, site)
        case "entries": try reader.readEntries(trials, site)
        case "cut": try reader.readCuts(trials, site)
        default: try reader.readLosses(trials, site, isLocal: kind == "quorum")
        }
      }
    }
    return reader.list
  }

  /// Returns the keys in the summaries of `trials`, in the order of first appearance.
  static func cases(of trials: [MeasuredValue]) throws(MeasurementProblem) -> [String] {
    var names: [String] = []
    for trial in trials {
      for value in try trial.required("summary").members() where !names.contains(value.key) {
        guard names.count < 100 else { throw value.problem("at most 100 cases are supported") }
        names.append(value.key)
      }
    }
    return names
  }

  /// Returns the number at `path` in the summary of each trial that has it.
  static func sample(_ trials: [MeasuredValue], _ path: String...) throws(MeasurementProblem)
    -> MeasuredSample?
  {
    try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
      try path.reduce(trial["summary"]) { $0?[$1] }?.number(in: 0...3_600_000)
    }
  }

  /// Returns the key of a load for the last word of a case's name; nil if that is no known mode.
  static func consistency(_ word: Substring?) -> String? {
    guard let word, ["default", "stale", "consistent", "dns"].contains(word) else { return nil }
    return #""consistency": "\#(word == "dns" ? "stale" : word)""#
  }

  /// Returns the two datacenters of a name that begins like "dc1 to dc2".
  private static func ends(of name: String) -> (from: String, to: String)? {
    for from in datacenters {
      for to in datacenters where name.hasPrefix("\(from) to \(to):") { return (from, to) }
    }
    return nil
  }

  /// Reads the latencies of lookups without faults.
  private mutating func readLookups(_ trials: [MeasuredValue], _ site: Site)
    throws(MeasurementProblem)
  {
    let queries = [
      "query, local service is healthy": "web", "query, fails over to dc2": "only",
      "query, fails over to dc3 after dc2": "far", "query, fails over by NearestN": "near",
    ]
    var loads: [String] = []
    var measured: [(name: String, median: MeasuredSample, range: ClosedRange<Double>?)] = []
    for name in try Self.cases(of: trials) {
      let target =
        Self.ends(of: name).map {
          #""from": "\#($0.from)", "service": "web", "endpointCluster": "\#($0.to)""#
        }
        ?? queries[String(name.prefix { $0 != ":" })].map { #""from": "dc1", "service": "\#($0)""# }
      guard let target, let mode = Self.consistency(name.split(separator: " ").last),
        let median = try Self.sample(trials, name, "p50")
      else {
        list.omit(name.hasSuffix("cached") ? "lookups in the agent's cache" : name)
        continue
      }
      let low = try Self.sample(trials, name, "min")?.range.lowerBound ?? median.median
      let high = try Self.sample(trials, name, "max")?.range.upperBound ?? median.median
      loads.append(
        """
        { "name": "case\(loads.count)", "operation": "resolve", \(target), \(mode),
          "arrivals": { "poisson": "2.5/s" }, "timeout": "30s" }
        """)
      measured.append((name, median, low < high ? low...high : nil))
    }
    guard !loads.isEmpty else { return }
    let text = Self.scenario(site, seconds: 25, loads: loads)
    try list.add(text, seeds: 3, for: trials[0]) { [measured] outcome in
      measured.enumerated().map { index, row in
        ComparisonRow(
          section: "lookups\(site.suffix), p50 in ms",
          title: row.name.replacing("fails over ", with: "").replacing(
            "service is healthy", with: "answer"),
          measured: row.median.median,
          simulated: outcome.number(.resolveLatency, .p50, [.load: "case\(index)"], per: 1e6),
          tolerance: row.median.median / 4, measuredRange: row.range,
          exemption: row.median.exemption)
      }
    }
  }

  /// Reads the times until a blocking query in another datacenter sees a failed check. A lookup in
  /// every millisecond stands for that query.
  private mutating func readChanges(_ trials: [MeasuredValue], _ site: Site)
    throws(MeasurementProblem)
  {
    list.omit("changes other than a failed check")
    for name in try Self.cases(of: trials) {
      guard let (source, watcher) = Self.ends(of: name), source != watcher,
        let mode = Self.consistency(name.split(separator: " ").last),
        let measured = try Self.sample(trials, name, "check fails", "p50")
      else {
        list.omit(Self.ends(of: name) == nil ? name : "changes within one datacenter")
        continue
      }
      let longest = (site.roundTrips.max() ?? 0) / 1e3
      let load = """
        { "from": "\(watcher)", "operation": "resolve", "service": "web", \(mode),
          "endpointCluster": "\(source)", "arrivals": { "fixed": "1000/s" },
          "during": ["\((7.9 - longest).plain)s", "8.2s"] }
        """
      let fault = """
        { "kind": "endpoints", "service": "web", "group": "\(source)", "ready": 0, "at": "8s" }
        """
      let text = Self.scenario(site, seconds: 11, loads: [load], faults: [fault])
      try list.add(text, seeds: Self.seeds, for: trials[0]) { outcome in
        let simulated = outcome.number(.resolveWrongFor, .value, per: 1e6)
        return [
          measured.rangeRow("a failed check\(site.suffix), p50 in ms", name, simulated: simulated)
        ]
      }
    }
  }

  /// Reads the lag of configuration entries, in cases such as "every 2.5 s" and "every 190 ms".
  private mutating func readEntries(_ trials: [MeasuredValue], _ site: Site)
    throws(MeasurementProblem)
  {
    for name in try Self.cases(of: trials) {
      let words = name.split(separator: " ")
      guard words.count == 3, let unit = ["s": 1, "ms": 1e-3][words[2]],
        let gap = Double(words[1]).map({ $0 * unit }), (0.001...60).contains(gap),
        let count = try Self.sample(trials, name, "write_ms", "n")?.median, (1...5_000) ~= count
      else {
        list.omit(name)
        continue
      }
      let lags = [
        ("dc2", try Self.sample(trials, name, "dc1 to dc2", "p50")),
        ("dc3", try Self.sample(trials, name, "dc1 to dc3", "p50")),
      ]
      let load = """
        { "from": "dc1", "operation": "put", \(evenArrivals(Int(count), every: gap, from: 5)),
          "keys": { "count": \(Int(count)), "choice": "sequential" } }
        """
      let text = Self.scenario(site, seconds: 25 + gap * (count + 1), loads: [load])
      try list.add(text, seeds: 3, for: trials[0]) { outcome in
        lags.compactMap { target, lag in
          lag?.rangeRow(
            "configuration entries\(site.suffix), p50 in ms", "\(name), dc1 to \(target)",
            simulated: outcome.number(.syncLag, .p50, [.to: target], per: 1e6))
        }
      }
    }
  }

  /// Returns a scenario in which `far` is found in the second datacenter that a query tries.
  static func scenario(_ site: Site, seconds: Double, loads: [String], faults: [String] = [])
    -> String
  {
    let timeout =
      site.multiplier == 5 ? "" : #", "electionTimeout": "\#(2_200 * site.multiplier)ms""#
    let regions = datacenters.map {
      #"{ "name": "\#($0)", "interZone": "0.05ms", "intraZone": "0.05ms" }"#
    }
    let links = zip([#""dc1", "dc2""#, #""dc1", "dc3""#, #""dc2", "dc3""#], site.roundTrips).map {
      #"{ "between": [\#($0)], "rtt": "\#(max(0.01, $1).plain)ms" }"#
    }
    let groups = datacenters.map {
      """
      { "name": "\($0)", "members": { "\($0)": 3 }, "preset": "etcd-3.5-small",
        "leader": "\($0)", "disk": "0s"\(timeout) }
      """
    }
    let far = site.triesDC2First ? #""dc2": 0, "dc3": 1"# : #""dc2": 1, "dc3": 0"#
    return """
      { "duration": "\(seconds.plain)s", "warmup": "5s", "network": { "jitter": "none" },
        "regions": [\(regions.commaSeparated)], "links": [\(links.commaSeparated)],
        "groups": [\(groups.commaSeparated)],
        "federation": { "preset": "consul-wan", "services": [
          { "name": "web", "endpoints": { "dc1": 1, "dc2": 1, "dc3": 1 } },
          { "name": "near", "endpoints": { "dc2": 1, "dc3": 1 } },
          { "name": "only", "endpoints": { "dc2": 1 } },
          { "name": "far", "endpoints": { \(far) } }] },
        "load": [\(loads.commaSeparated)], "faults": [\(faults.commaSeparated)] }
      """
  }
}
