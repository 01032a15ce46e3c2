import JSON
import Statistics

/// Reads an outcome back from the document of its file.
struct ResultDecoder {
  let document: JSONCursor

  func outcome() throws(ResultFileError) -> Outcome {
    let scenario = try document["scenario"]
    let plan = try document["plan"]
    let regions = try scenario["regions"].strings
    var outcome = Outcome(
      name: try scenario["name"].string, title: try scenario["title"].string,
      question: try scenario["question"].string, summary: try scenario["summary"].string,
      scenarioDigest: try scenario["digest"].string, document: try scenario["document"].string,
      loadSignature: try scenario["load"].string,
      duration: try plan["durationNs"].amount,
      warmup: try plan["warmupNs"].amount, regions: regions,
      clusters: try scenario["clusters"].list(Self.cluster),
      roundTrips: try roundTrips(scenario["roundTripsNs"], regions.count),
      estimatedLinks: try scenario["estimatedLinks"].strings,
      sources: try scenario["sources"].strings, hasFederation: try scenario["federation"].bool,
      faults: try scenario["faults"].list(Self.fault),
      rules: try document["expect"].list(Self.rule), warnings: try document["warnings"].strings,
      runs: try runs())
    outcome.savedByVersion = try document.find("tool")?.find("version")?.string
    outcome.savedTraceFormat = try document.find("tool")?.find("traceFormat")?.integer(Int.self)
    outcome.topology = try scenario.find("topology")?.string ?? ""
    outcome.clients = try scenario.find("clients")?.string ?? ""
    if let claim = try scenario.find("published") {
      outcome.published = PublishedClaim(
        text: try claim["claim"].string, source: try claim["source"].string,
        note: try claim["note"].string)
    }
    if let system = try scenario.find("system") {
      outcome.system = FederationSummary(
        preset: try system["preset"].string, center: try system["center"].string,
        failover: try system["failover"].choice(FederationSummary.Failover.self, "failover"))
    }
    if let settings = try scenario.find("settings") {
      for key in settings.node.members?.map(\.key) ?? [] {
        outcome.settings[key] = try settings[key].string
      }
    }
    outcome.steps = try scenario.find("steps")?.list(Self.fault) ?? []
    return outcome
  }

  private func roundTrips(
    _ matrix: JSONCursor, _ count: Int
  ) throws(ResultFileError) -> [[Int64]] {
    let rows = try matrix.list { (row) throws(ResultFileError) in
      try row.list { (cell) throws(ResultFileError) in try cell.amount }
    }
    guard rows.isEmpty || rows.count == count && rows.allSatisfy({ $0.count == count }) else {
      throw matrix.error(.shape("expected one row and one column per region"))
    }
    return rows
  }

  /// The runs, with everything that carries their seeds.
  private func runs() throws(ResultFileError) -> [SeedResult] {
    var runs: [SeedResult] = []
    var places: [UInt64: Int] = [:]
    for entry in try document["runs"].elements {
      let run = try Self.run(entry)
      if let last = runs.last, last.seed >= run.seed {
        throw try entry["seed"].error(.shape("seeds must be in ascending order"))
      }
      places[run.seed] = runs.count
      runs.append(run)
    }
    func place(_ entry: JSONCursor) throws(ResultFileError) -> Int {
      let seed = try entry["seed"]
      let number = try seed.integer(UInt64.self)
      guard let place = places[number] else {
        throw seed.error(.shape("no run has the seed \(number)"))
      }
      return place
    }
    for entry in try document["violations"].elements {
      runs[try place(entry)].violations.append(
        SafetyViolation(
          invariant: try entry["invariant"].string, time: try entry["tNs"].amount,
          text: try entry["text"].string))
    }
    func records(
      of entry: JSONCursor, to records: WritableKeyPath<SeedResult, [MetricRecord]>
    ) throws(ResultFileError) {
      let metric = try entry["id"].choice(Metric.self, "metric")
      let labels = try entry["labels"].labels
      let window = try entry["window"].window
      let phase = try entry.phase
      for one in try entry["perSeed"].elements {
        guard let value = try Self.value(one, metric.entry.kind) else { continue }
        runs[try place(one)][keyPath: records].append(
          MetricRecord(metric: metric, labels: labels, window: window, phase: phase, value: value))
      }
    }
    for entry in try document["metrics"].elements { try records(of: entry, to: \.records) }
    for entry in try document["attribution"].elements {
      runs[try place(entry)].attributions.append(try Self.attribution(entry))
    }
    if let phases = try document.find("phases") {
      for entry in try phases["metrics"].elements { try records(of: entry, to: \.phased) }
      for entry in try phases["attribution"].elements {
        runs[try place(entry)].phasedAttributions.append(try Self.attribution(entry))
      }
    }
    for entry in try document["series"].elements {
      runs[try place(entry)].series.append(try Self.series(entry))
    }
    for entry in try document["timeline"].elements {
      runs[try place(entry)].timeline.append(try Self.timelineEvent(entry))
    }
    return runs
  }

  private static func run(_ entry: JSONCursor) throws(ResultFileError) -> SeedResult {
    var run = SeedResult(
      seed: try entry["seed"].integer(), digest: try entry["digest"].string,
      isComplete: try entry["complete"].bool, events: try entry["events"].integer(),
      endTime: try entry["endNs"].amount, records: [], attributions: [],
      timeline: [], series: [], violations: [])
    run.untested = try entry.find("untested")?.strings ?? []
    run.measuredFrom = try entry.find("measuredFromNs")?.optionalAmount
    let disturbed = try entry.find("disturbedNs")?.list { (ends) throws(ResultFileError) in
      try ends.window
    }
    run.disturbances = disturbed?.compactMap(\.self) ?? []
    return run
  }

  private static func cluster(
    _ entry: JSONCursor
  ) throws(ResultFileError) -> Outcome.ClusterSummary {
    Outcome.ClusterSummary(
      name: try entry["name"].string, members: try entry["members"].strings)
  }

  private static func fault(_ entry: JSONCursor) throws(ResultFileError) -> Outcome.FaultSummary {
    Outcome.FaultSummary(
      text: try entry["text"].string, start: try entry["startNs"].optionalAmount,
      end: try entry["endNs"].optionalAmount, clause: try entry.find("clause")?.string ?? "")
  }

  private static func value(
    _ entry: JSONCursor, _ kind: Metric.Kind
  ) throws(ResultFileError) -> MetricRecord.Value? {
    switch kind {
    case .scalar: return try entry["value"].optionalInteger.map { .scalar($0) }
    case .distribution:
      let buckets = try entry["buckets"]
      let nonZero = try buckets["nonZero"].list { (pair) throws(ResultFileError) in
        let ends = try pair.elements
        guard ends.count == 2 else { throw pair.expected("a value and a count") }
        return (value: try ends[0].integer(Int64.self), count: try ends[1].amount)
      }
      guard
        let histogram = Histogram(
          nonZero: nonZero, min: try entry["min"].optionalInteger ?? 0,
          max: try entry["max"].optionalInteger ?? 0, sum: try entry["sum"].integer()),
        histogram.count <= 1 << 53
      else { throw buckets.error(.shape("buckets, min, max and sum are inconsistent")) }
      return .distribution(histogram)
    }
  }

  private static func series(_ entry: JSONCursor) throws(ResultFileError) -> SeriesRecord {
    SeriesRecord(
      metric: try entry["metric"].choice(Metric.self, "metric"),
      labels: try entry["labels"].labels,
      statistic: try entry["stat"].choice(Statistic.self, "statistic"),
      step: try entry["stepNs"].step,
      values: try entry["values"].list { (value) throws(ResultFileError) in
        try value.optionalAmount
      })
  }

  private static func timelineEvent(
    _ entry: JSONCursor
  ) throws(ResultFileError) -> TimelineEvent {
    TimelineEvent(
      time: try entry["tNs"].amount,
      kind: try entry["kind"].choice(TimelineEvent.Kind.self, "kind of event"),
      cluster: try entry["cluster"].string, subject: try entry["node"].string,
      term: try entry["term"].integer(), fault: try entry["fault"].integer(),
      text: try entry["text"].string)
  }
}
