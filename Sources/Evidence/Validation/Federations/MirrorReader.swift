import FedsimResults
import FedsimScenarioFormat

/// Reads the measurements of `etcdctl make-mirror`.
///
/// The file has `trials[]` with a `kind` and `rtt_ms`. These are the fields of each kind:
/// - `steady`: The mirror's `place` (`source` or `destination`), the `rate` and `seconds` of the
///   puts, and `lag_ms.p50` and `delivered_per_s` in `summary`. The latter is compared if it is
///   below 95% of the rate.
/// - `backlog`, `first-copy`: `place`, and `keys` with `per_s` or `last_ms` in `summary`. A
///   scenario cannot pause a mirror or start it late, so both are simulated as a burst of puts,
///   without the time to connect and to list the keys.
/// - `cut`: `seconds`, `compacted`, and for each mirror in `summary[]` its `place`, `exit_status`,
///   `caught_up_after_heal_s`, and `deleted_keys_still_there` in `after_manual_restart` or else in
///   `after_heal`. The simulated mirror has 40 keys and two puts a second, and five keys are
///   deleted during the cut.
struct MirrorReader {
  /// Where the mirror ran, and how far its clusters were apart.
  private struct Site: Hashable, Sendable {
    let place: String
    let roundTrip: Double

    init(of trial: MeasuredValue, mirror: MeasuredValue? = nil) throws(MeasurementProblem) {
      place = try (mirror ?? trial).required("place").text(among: ["source", "destination"])
      roundTrip = try trial.number("rtt_ms", in: 0...2_000)
    }

    var title: String { "beside the \(place), \(roundTrip.plain) ms" }
  }

  /// The set-up of a trial. `rate` and `seconds` describe its puts, or `seconds` its cut.
  private struct Setup: Hashable, Sendable {
    var site: Site
    var keys: Int = 0
    var rate: Double = 0
    var seconds: Double = 0
    var isCompacted: Bool = false
  }

  private static let start: Double = 5
  private var list: TrialList = TrialList()

  static func read(_ root: MeasuredValue) throws(MeasurementProblem) -> TrialList {
    var reader = MirrorReader()
    let trials = try reader.list.select(
      from: root, ofKinds: ["steady", "backlog", "first-copy", "cut"])
    let kinds = try trials.grouped { trial throws(MeasurementProblem) in
      try trial.required("kind").text()
    }
    for (kind, trials) in kinds {
      switch kind {
      case "steady": try reader.readSteady(trials)
      case "cut": try reader.readCuts(trials)
      default: try reader.readBatches(trials, isFirstCopy: kind == "first-copy")
      }
    }
    return reader.list
  }

  /// Reads trials with puts at a fixed rate.
  private mutating func readSteady(_ trials: [MeasuredValue]) throws(MeasurementProblem) {
    let groups = try trials.grouped { trial throws(MeasurementProblem) in
      let rate = try trial.number("rate", in: 0.01...10_000)
      let seconds = try trial.number("seconds", in: 0.1...3_600)
      guard (1...50_000).contains(rate * seconds) else {
        throw trial.problem("a trial must have 1 to 50000 puts")
      }
      return Setup(
        site: try Site(of: trial), keys: Int(rate * seconds), rate: rate, seconds: seconds)
    }
    for (setup, trials) in groups {
      let lag = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
        try trial.required("summary").required("lag_ms").number("p50", in: 0...3_600_000)
      }
      let delivered = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
        try trial["summary"]?["delivered_per_s"]?.number(in: 0...1e6)
      }
      // The throughput of a mirror that keeps up only repeats the rate of the puts.
      let limit = delivered.flatMap { $0.median < 0.95 * setup.rate ? $0 : nil }
      let seconds = setup.seconds + 6 * (lag?.median ?? 0) / 1e3 + 10
      let title = "\(setup.site.title), \(setup.rate.plain)/s"
      try list.add(Self.scenario(ofPuts: setup, seconds: seconds), for: trials[0]) { outcome in
        [
          lag?.rangeRow(
            "lag, p50 in ms", title, simulated: outcome.number(.syncLag, .p50, per: 1e6)),
          limit?.rangeRow(
            "revisions per second under overload", title,
            simulated: Self.throughput(of: setup, outcome)),
        ].compactMap(\.self)
      }
    }
  }

  /// Reads trials in which a mirror works off a backlog or makes its first copy. A scenario can
  /// neither pause a mirror nor start it late, so it writes the keys faster than they are copied.
  private mutating func readBatches(_ trials: [MeasuredValue], isFirstCopy: Bool)
    throws(MeasurementProblem)
  {
    let groups = try trials.grouped { trial throws(MeasurementProblem) in
      Setup(
        site: try Site(of: trial), keys: try trial.required("summary").count("keys", in: 2...50_000)
      )
    }
    for (var setup, trials) in groups {
      let measured = try MeasuredSample(of: trials) { trial throws(MeasurementProblem) in
        let summary = try trial.required("summary")
        return isFirstCopy
          ? try summary.number("last_ms", in: 1...3_600_000) / 1e3
          : try summary.number("per_s", in: Double(setup.keys) / 3_600...1e6)
      }
      guard let measured else { continue }
      let seconds = isFirstCopy ? measured.median : Double(setup.keys) / measured.median
      setup.rate = min(50_000, max(3_000, 2 * Double(setup.keys) / seconds))
      let title = "\(setup.site.title), \(setup.keys)"
      let text = Self.scenario(ofPuts: setup, seconds: 3 * seconds + 30)
      try list.add(text, for: trials[0]) { [setup] outcome in
        let last = outcome.largestLag.map { $0 + Double(setup.keys - 1) / setup.rate }
        return [
          isFirstCopy
            ? measured.rangeRow("first copy of so many keys, in s", title, simulated: last)
            : measured.rangeRow(
              "backlog of so many puts, per second", title,
              simulated: Self.throughput(of: setup, outcome))
        ]
      }
    }
  }

  /// Returns the puts per second between the first and the last arrival.
  private static func throughput(of setup: Setup, _ outcome: Outcome) -> Double? {
    guard let last = outcome.largestLag, let first = outcome.number(.syncLag, .min, per: 1e9),
      setup.keys > 1
    else { return nil }
    return Double(setup.keys - 1) / (Double(setup.keys - 1) / setup.rate + last - first)
  }

  /// Reads trials in which the clusters are cut off from each other. Each has several mirrors.
  private mutating func readCuts(_ trials: [MeasuredValue]) throws(MeasurementProblem) {
    var mirrors: [(setup: Setup, value: MeasuredValue, mark: Exemption?)] = []
    for trial in trials {
      for mirror in try trial.required("summary").elements() {
        let setup = Setup(
          site: try Site(of: trial, mirror: mirror),
          seconds: try trial.number("seconds", in: 1...1_800).rounded(),
          isCompacted: try trial["compacted"]?.isTrue() ?? false)
        let marks = [try mirror.exemption(), try trial.exemption()]
        mirrors.append((setup, mirror, marks[0] ?? marks[1]))
      }
    }
    func order(_ setup: Setup) -> (String, Double, Int, Double) {
      (setup.site.place, setup.site.roundTrip, setup.isCompacted ? 1 : 0, setup.seconds)
    }
    var rest = mirrors.sorted { order($0.setup) < order($1.setup) }[...]
    while let first = rest.first {
      let group = rest.prefix { $0.setup == first.setup }
      try addCut(first.setup, group.map { ($0.value, $0.mark) })
      rest = rest.dropFirst(group.count)
    }
  }

  private mutating func addCut(
    _ setup: Setup, _ mirrors: [(value: MeasuredValue, mark: Exemption?)]
  )
    throws(MeasurementProblem)
  {
    let values = mirrors.map(\.value)
    let exits = try MeasuredSample(outcomesOf: values) { $0["exit_status"] != nil }
    let leftovers = try MeasuredSample(outcomesOf: values) { mirror throws(MeasurementProblem) in
      let state = mirror["after_manual_restart"] == nil ? "after_heal" : "after_manual_restart"
      return try mirror.required(state).number("deleted_keys_still_there", in: 0...1e9) > 0
    }
    var times: [(value: Double, exemption: Exemption?)] = []
    for (mirror, mark) in mirrors {
      guard let time = mirror["caught_up_after_heal_s"] else { continue }
      times.append((max(0, try time.number(in: -3_600...3_600)), mark))
    }
    var catchingUp = MeasuredSample(times)
    // A simulated mirror may then exit as well, and it has no such time.
    if exits?.range.upperBound == 1 { catchingUp?.exemption = .notJudged(reason: "some exited") }
    let section = "cut, \(setup.site.title)"
    let cut = "\(setup.seconds.plain) s" + (setup.isCompacted ? ", compacted" : "")
    let text = Self.scenario(ofCut: setup)
    try list.add(text, seeds: TrialList.faultSeeds, for: values[0]) { [catchingUp] outcome in
      [
        exits?.outcomeRow(
          section, "\(cut), exits",
          simulated: outcome.mostly { $0.number(.agentExits, .value) ?? 0 > 0 }),
        leftovers?.outcomeRow(
          section, "\(cut), deleted keys stay",
          simulated: outcome.mostly { $0.number(.federationUnseen, .value) ?? 0 > 0 }),
        catchingUp?.rangeRow(section, "\(cut), catching up, in s", simulated: outcome.catchingUp),
      ].compactMap(\.self)
    }
  }

  private static func scenario(ofPuts setup: Setup, seconds: Double) -> String {
    let load = """
      { "from": "source", "members": "leader", "operation": "put",
        \(evenArrivals(setup.keys, every: 1 / setup.rate, from: start)),
        "keys": { "count": \(setup.keys), "choice": "sequential", "exist": false } }
      """
    return scenario(setup, seconds: start + 1 / setup.rate + seconds, loads: load)
  }

  /// The mirror has 40 keys. Of these, 35 get two puts a second until 6 s after the heal, and five
  /// are deleted one second into the cut. A mirror that has exited restarts after the last put.
  private static func scenario(ofCut setup: Setup) -> String {
    let loads = """
      { "name": "puts", "from": "source", "members": "leader", "operation": "put",
        "arrivals": { "fixed": "2/s" }, "during": ["10s", "\((26 + setup.seconds).plain)s"],
        "keys": { "count": 35, "choice": "sequential", "exist": true } },
      { "name": "deletes", "from": "source", "members": "leader", "operation": "delete",
        "namespace": "deleted", \(evenArrivals(5, every: 0.002, from: 21)),
        "keys": { "count": 5, "choice": "sequential", "exist": true } }
      """
    let fault = """
      { "kind": "partition", "isolate": "destination", "at": "20s",
        "for": "\(setup.seconds.plain)s" }
      """
    return scenario(setup, seconds: 2 * setup.seconds + 140, loads: loads, faults: fault)
  }

  /// A scenario cannot compact at a given time. Compacting each second has the effect of the one
  /// measured compaction, which came a second before the heal.
  private static func scenario(_ setup: Setup, seconds: Double, loads: String, faults: String = "")
    -> String
  {
    let keys = #", "version": "3.5.16", "compactEvery": "\#(setup.isCompacted ? "1s" : "never")""#
    return """
      { "duration": "\(seconds.plain)s", "warmup": "5s",
        \(twoClusters("source", "destination", members: 3, roundTrip: setup.site.roundTrip, keys)),
        "federation": { "preset": "make-mirror", "mirrorBeside": "\(setup.site.place)",
          "restartAfter": "\((setup.seconds + 20).plain)s" },
        "load": [\(loads)], "faults": [\(faults)] }
      """
  }
}
