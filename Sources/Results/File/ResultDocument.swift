import FedsimJSON
import FedsimSimKernel

/// The contents of a result file. Its field tables define the file's encoder, decoder and schema.
struct ResultDocument {
  @CopyOnWrite var outcome: Outcome
  private let judgement: Judgement
  private let exitCode: ExitCode

  init(_ outcome: Outcome, exitCode: ExitCode?) {
    self.outcome = outcome
    judgement = Judgement(outcome)
    let isComplete = outcome.runs.allSatisfy(\.isComplete) && outcome.unfinishedRuns == 0
    self.exitCode = exitCode ?? (isComplete ? judgement.exitCode : .interrupted)
  }

  /// The version that simulated the outcome. It stays the same when a result is saved again.
  private var tool: ToolVersion {
    get { outcome.savedBy.version == nil ? .current : outcome.savedBy }
    set { outcome.savedBy = newValue }
  }

  private var warningTexts: [String] {
    get { outcome.warnings.map(\.text) }
    set { outcome.warnings = newValue.map { ScenarioWarning($0) } }
  }

  private var warningCodes: [String] {
    get { outcome.warnings.map(\.code) }
    set {
      for (index, code) in zip(outcome.warnings.indices, newValue) {
        outcome.warnings[index].code = code
      }
    }
  }

  /// The top-level fields. "runs" comes before the lists whose items are added to the runs.
  static var fields: [JSONField<Self>] {
    let expectations = JSONCodec<[Judgement.Item]>.list(.savedObject)
    return [
      .constant("format", ResultFile.format),
      .stored("tool", \.tool, .savedObject, .tolerated),
      .nested("scenario", \.outcome, scenarioFields),
      .nested("plan", \.outcome, planFields),
      .computed(
        "exitCode",
        .integer.described("The exit code of the command; see 'fedsim help exit-codes'.")
      ) { $0.exitCode.rawValue },
      .stored("warnings", \.warningTexts, .list(.string)),
      .stored(
        "warningCodes", \.warningCodes,
        .list(.string.described("The code of the warning at this index; empty if it has none.")),
        .optional),
      .decodingStep { file, document in
        if file["warningCodes"] == nil { document.outcome.inferFactsFromTexts() }
      },
      reportField(
        "scorecard", "array", "One entry for each row of the scorecard, as in 'fedsim schema plan'."
      ),
      reportField("harms", "array", "The ids of the rows that show harm, the most serious first."),
      reportField("verdict", "array", "The sentences of the report's verdict."),
      reportField(
        "causes", "array",
        "The measured parts of each poor figure, with their kinds, periods and settings."),
      reportField("advice", "object", "With --advise, the scorecard of each rerun."),
      .stored("runs", \.outcome.runs, runs),
      perRunListField("violations", \.violations),
      metricsField(\.records),
      perRunListField("attribution", \.attributions),
      .nested(
        "phases", \.self,
        [metricsField(\.phased), perRunListField("attribution", \.phasedAttributions)], .optional,
        description: "For runs with faults: the metrics and latency breakdowns for each phase "
          + "(before the first fault, from a fault until recovery, and after recovery)."),
      .nested(
        "cutShort", \.self, [metricsField(\.cutShort)], .optional,
        description: "The measurements that had not ended with their run, and so are lower "
          + "bounds. A distribution has only those samples."),
      perRunListField("series", \.series),
      perRunListField("timeline", \.timeline),
      .custom(
        "expect", schema: expectations.schema, encode: { expectations.encode($0.judgement.items) },
        decode: { $1.outcome.rules = try expectations.decode($0).map(\.rule) }),
      .decodingStep { _, document in document.outcome.upgradeRuns() },
    ]
  }

  /// Returns a field that only the schema lists, because reports add its value.
  private static func reportField(_ key: String, _ type: String, _ description: String)
    -> JSONField<Self>
  {
    let schema: JSONNode = ["type": .string(type), "description": .string(description)]
    return .custom(key, schema: schema, .optional, encode: { _ in nil }, decode: { _, _ in })
  }

  private static var planFields: [JSONField<Outcome>] {
    [
      .computed("seeds", .list(.seed)) { $0.runs.map(\.seed) },
      .stored("durationNs", \.duration, .amount),
      .stored("warmupNs", \.warmup, .amount),
    ]
  }

  private static var scenarioFields: [JSONField<Outcome>] {
    let load =
      "A canonical description of the load. Results are comparable if these strings are equal."
    let demand = "The same without the clients' settings. Equal strings are comparable too."
    return [
      .stored("name", \.name, .string),
      .stored("title", \.title, .string),
      .stored("question", \.question, .string),
      .stored("summary", \.summary, .string),
      .stored("digest", \.scenarioDigest, .digest),
      .stored("document", \.document, .string.described("The scenario file as it was read.")),
      .stored("load", \.loadSignature, .string.described(load)),
      .omittedIfNil("demand", \.demandSignature, .string.described(demand)),
      .omittedIfNil(
        "workload", \.workload,
        JSONCodec<[String]>.list(.string).described(
          "The latency metrics that the loads are meant to produce, and recovery.downtime.")),
      .stored("strictLimits", \.hasStrictLimits, .boolean, .optional),
      .stored("suppressWarnings", \.suppressedWarnings, .list(.string), .optional),
      .stored(
        "faultSignature", \.faultSignature,
        JSONCodec<String?>.nullable(.string).described("A canonical description of the faults."),
        .optional),
      .stored("regions", \.regions, .list(.string)),
      .stored("clusters", \.clusters, .list(.savedObject)),
      .stored("roundTripsNs", \.roundTrips, .list(.list(.amount))),
      .decodingStep { scenario, outcome in
        let (rows, count) = (outcome.roundTrips, outcome.regions.count)
        if rows.isEmpty || rows.count == count && rows.allSatisfy({ $0.count == count }) { return }
        throw try scenario.requiredMember("roundTripsNs")
          .mismatch("expected one row and one column per region")
      },
      .stored("estimatedLinks", \.estimatedLinks, .list(.string)),
      .stored("sources", \.sources, .list(.string)),
      .stored("federation", \.hasFederation, .boolean),
      .stored("faults", \.faults, .list(.savedObject)),
      .stored("steps", \.steps, .list(.savedObject), .optional),
      .stored("topology", \.topology, .string, .optional),
      .stored("clients", \.clients, .string, .optional),
      .stored("settings", \.settings, .settings, .optional),
      .omittedIfNil("machines", \.machines, .savedObject),
      .omittedIfNil("system", \.system, .savedObject),
      .omittedIfNil("published", \.published, .savedObject),
    ]
  }

  private static var runs: JSONCodec<[SeedResult]> {
    let run = JSONCodec<SeedResult>.savedObject
    return .list(run).withDecoder { list in
      try list.requiredElements().reduce(into: []) { runs, entry in
        let next = try run.decode(entry)
        if let last = runs.last, last.seed >= next.seed {
          throw try entry.requiredMember("seed").mismatch("seeds must be in ascending order")
        }
        runs.append(next)
      }
    }
  }

  /// Returns a field that lists the `items` of all runs, each with the seed of its run.
  private static func perRunListField<Item: ResultFileObject>(
    _ key: String, _ items: WritableKeyPath<SeedResult, [Item]>
  ) -> JSONField<Self> {
    let entries = JSONCodec<[(seed: UInt64, item: Item)]>.list(
      .object([.computed("seed", .seed) { $0.seed }, .inlined(Item.fields) { $0.item }]))
    return .custom(key, schema: entries.schema) { document in
      entries.encode(
        document.outcome.runs.flatMap { run in run[keyPath: items].map { (run.seed, $0) } })
    } decode: { list, document in
      let (runIndex, item) = (document.runIndexDecoder(), JSONCodec<Item>.savedObject)
      for entry in try list.requiredElements() {
        try document.outcome.runs[runIndex(entry)][keyPath: items].append(item.decode(entry))
      }
    }
  }

  /// Returns the field that lists the `records` of all runs, grouped across seeds.
  private static func metricsField(
    _ records: WritableKeyPath<SeedResult, [MetricRecord]>
  ) -> JSONField<Self> {
    let groups = JSONCodec<[MetricGroup]>.list(.savedObject)
    return .custom("metrics", schema: groups.schema) { document in
      groups.encode(MetricGroup.allGroups(of: document.outcome, records: records))
    } decode: { list, document in
      let runIndex = document.runIndexDecoder()
      // A run indexes its records whenever they change, so they are set once.
      var byRun = document.outcome.runs.map { $0[keyPath: records] }
      try MetricGroup.decodeRecords(list) { try byRun[runIndex($0)].append($1) }
      for index in byRun.indices { document.outcome.runs[index][keyPath: records] = byRun[index] }
    }
  }

  /// Returns a function that reads the "seed" of an object and returns the index of that run.
  private func runIndexDecoder() -> (JSONNode) throws -> Int {
    let indexes = Dictionary(uniqueKeysWithValues: outcome.runs.enumerated().map { ($1.seed, $0) })
    let codec = JSONCodec.seed
    return { object in
      let node = try object.requiredMember("seed")
      let seed = try codec.decode(node)
      guard let index = indexes[seed] else { throw node.mismatch("no run has the seed \(seed)") }
      return index
    }
  }
}
