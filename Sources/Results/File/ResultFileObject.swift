import FedsimJSON

/// A type that a result file holds as a JSON object.
protocol ResultFileObject {
  /// The value that the decoder starts from. It supplies the defaults of optional keys.
  static var initial: Self { get }
  /// The table of the object's keys.
  static var fields: [JSONField<Self>] { get }
}

extension JSONCodec where Value: ResultFileObject {
  static var savedObject: Self { object(Value.fields, initial: Value.initial) }
}

extension ToolVersion: ResultFileObject {
  static var initial: Self { Self() }
  static var fields: [JSONField<Self>] {
    let traceFormat = JSONCodec<Int?>.nullable(.unsigned)
      .described(
        "Equal scenarios and seeds give equal runs in all versions with the same trace format.")
    return [
      .constant("name", "fedsim"),
      .omittedIfNil("version", \.version, .string, .tolerated),
      .stored("traceFormat", \.traceFormat, traceFormat, .optional),
    ]
  }
}

extension JSONField {
  /// The "tool" field of other saved documents, which names this version of fedsim.
  package static var tool: Self {
    computed("tool", .savedObject, .optional) { _ in ToolVersion.current }
  }
}

extension Outcome.ClusterSummary: ResultFileObject {
  static var initial: Self { Self(name: "", members: []) }
  static var fields: [JSONField<Self>] {
    [.stored("name", \.name, .string), .stored("members", \.members, .list(.string))]
  }
}

extension Outcome.FaultSummary: ResultFileObject {
  static var initial: Self { Self(text: "", start: nil, end: nil) }
  static var fields: [JSONField<Self>] {
    let clause = "The event as a clause that can follow \"when\", such as \"eu-west-1 is cut off\"."
    return [
      .stored("text", \.text, .string),
      .stored("startNs", \.start, .nullable(.amount)),
      .stored("endNs", \.end, .nullable(.amount)),
      .stored("clause", \.clause, .string.described(clause), .optional),
      .stored("kind", \.kind, .enumeration("kind of fault"), .optional),
      .stored("isolatedMembers", \.isolatedMembers, .list(.string), .optional),
      .omittedIfNil("lostRegion", \.lostRegion, .string),
    ]
  }
}

extension FederationSummary: ResultFileObject {
  static var initial: Self { Self(preset: "", center: "", failover: .noHub) }
  static var fields: [JSONField<Self>] {
    [
      .stored("preset", \.preset, .string),
      .stored("center", \.center, .string),
      .stored("failover", \.failover, .enumeration("failover")),
    ]
  }
}

extension MachineInventory: ResultFileObject {
  static var initial: Self { Self() }
  static var fields: [JSONField<Self>] {
    [
      .stored("workers", \.workers, .unsigned),
      .stored("controlPlaneMachines", \.controlPlaneMachines, .unsigned),
      .stored("managedControlPlanes", \.managedControlPlanes, .unsigned),
      .stored("providers", \.providers, .settings),
    ]
  }
}

extension PublishedClaim: ResultFileObject {
  static var initial: Self { Self(text: "", source: "") }
  static var fields: [JSONField<Self>] {
    [
      .stored("claim", \.text, .string),
      .stored("source", \.source, .string),
      .stored("note", \.note, .string),
    ]
  }
}

extension SeedResult: ResultFileObject {
  static var initial: Self {
    Self(
      seed: 0, digest: "", isComplete: false, events: 0, endTime: 0, records: [], attributions: [],
      timeline: [], series: [], violations: [])
  }
  static var fields: [JSONField<Self>] {
    let untested = "Invariants that no event in this run exercised."
    let measuredFrom = JSONCodec<Int64?>.nullable(.amount).described(
      "If the scenario has no warm-up, the time at which the clusters were first ready and "
        + "measuring began.")
    let disturbances = JSONCodec<[ExpectRule.Window]>.list(.window)
      .withDecoder { try $0.requiredElements().compactMap(JSONCodec.nullable(.window).decode) }
      .described("The start and end of each period from a fault until recovery.")
    let objects = JSONCodec<[ObjectHistory]>.list(.savedObject)
      .described("What each place held of the objects that steps name, and those steps' requests.")
    let services = JSONCodec<[ObjectHistory]>.list(.savedObject).described(
      "What each cluster had discovered of the exported services. A value names the clusters "
        + "whose endpoints a lookup returns, separated by \" + \".")
    return [
      .stored("seed", \.seed, .seed),
      .stored("digest", \.digest, .digest),
      .stored("complete", \.isComplete, .boolean.described("False when the run was interrupted.")),
      .stored("events", \.events, .unsigned),
      .stored("endNs", \.endTime, .amount),
      .stored("untested", \.untested, .list(.string).described(untested), .tolerated),
      .stored("measuredFromNs", \.measuredFrom, measuredFrom, .optional),
      .stored("disturbedNs", \.disturbances, disturbances, .optional),
      .stored(
        "downtimes", \.downtimes,
        JSONCodec<[Downtime]>.list(.savedObject).described(
          "The periods in which clients are down, or nothing can be deployed."),
        .optional),
      .stored(
        "periods", \.periods,
        JSONCodec<[PeriodResult]>.list(.savedObject).described(
          "The measurements while each fault is in force, and from then until the next one."),
        .optional),
      .omittedIfNil("objects", \.objectsIfAny, objects),
      .omittedIfNil("services", \.servicesIfAny, services),
    ]
  }

  private var servicesIfAny: [ObjectHistory]? {
    get { services.isEmpty ? nil : services }
    set { services = newValue ?? [] }
  }

  private var objectsIfAny: [ObjectHistory]? {
    get { objects.isEmpty ? nil : objects }
    set { objects = newValue ?? [] }
  }
}

extension Downtime: ResultFileObject {
  static var initial: Self { Self(metric: .unserved, labels: .none, periods: []) }
  static var fields: [JSONField<Self>] {
    [
      .stored("metric", \.metric, .enumeration("metric")), .stored("labels", \.labels, .labels),
      .stored("periodsNs", \.periods, .list(.window)),
    ]
  }
}

extension PeriodResult: ResultFileObject {
  static var initial: Self { Self() }
  static var fields: [JSONField<Self>] {
    [
      .stored("faults", \.period.faults, .list(.unsigned)),
      .stored("steps", \.period.steps, .list(.unsigned)),
      .stored("inForceNs", \.period.windows, .list(.window)),
      .stored("foreignSettings", \.foreignSettings, .list(.string)),
      .stored("downtimes", \.downtimes, .list(.savedObject)),
      .stored("metrics", \.records, .list(.savedObject)),
      .stored("attribution", \.attributions, .list(.savedObject)),
    ]
  }
}

extension SafetyViolation: ResultFileObject {
  static var initial: Self { Self(invariant: "", time: 0, text: "") }
  static var fields: [JSONField<Self>] {
    [
      .stored("invariant", \.invariant, .string),
      .stored("tNs", \.time, .amount),
      .stored("text", \.text, .string),
    ]
  }
}

extension Attribution: ResultFileObject {
  static var initial: Self {
    let floor = Floor(
      clientRoundTrip: 0, leaderRoundTrip: 0, quorumRoundTrip: 0, disk: 0, leader: "", decider: "")
    return Self(
      operation: .write, cluster: "", region: "", count: 0, meanLatency: 0, meanParts: [],
      p99Latency: 0, p99Parts: [], deciders: [], floor: floor)
  }
  static var fields: [JSONField<Self>] {
    // Results of earlier releases lack the parts that were added later.
    let parts = JSONCodec<[Int64]>.object(
      LatencyPart.allCases.map { .stored($0.name, \.[$0.rawValue], .amountAsInteger, .optional) },
      initial: LatencyPart.allCases.map { _ in 0 })
    let mean: [JSONField<Self>] = [
      .stored("latencyNs", \.meanLatency, .amount), .stored("partsNs", \.meanParts, parts),
    ]
    let p99: [JSONField<Self>] = [
      .stored("latencyNs", \.p99Latency, .amount), .stored("partsNs", \.p99Parts, parts),
    ]
    let floor: [JSONField<Floor>] = [
      .stored("clientRoundTripNs", \.clientRoundTrip, .amount),
      .stored("leaderRoundTripNs", \.leaderRoundTrip, .amount),
      .stored("quorumRoundTripNs", \.quorumRoundTrip, .amount),
      .stored("diskNs", \.disk, .amount),
      .stored("leader", \.leader, .string),
      .stored("decider", \.decider, .string),
    ]
    return [
      .stored("operation", \.operation, .enumeration("operation")),
      .stored("cluster", \.cluster, .string),
      .stored("region", \.region, .string),
      .stored("count", \.count, .amount),
      .nested("mean", \.self, mean),
      .nested("p99", \.self, p99),
      .stored("deciders", \.deciders, .list(.savedObject)),
      .nested("floor", \.floor, floor),
      .stored("waits", \.waits, .list(.savedObject), .optional),
      .stored("phase", \.phase, .nullable(.enumeration("phase")), .optional),
    ]
  }
}

extension Attribution.Wait: ResultFileObject {
  static var initial: Self { Self(kind: "", regions: []) }
  static var fields: [JSONField<Self>] {
    [
      .stored("kind", \.kind, .string), .stored("regions", \.regions, .list(.string)),
      .stored("meanNs", \.mean, .amount), .stored("p50Ns", \.median, .amount),
      .stored("p99Ns", \.p99, .amount),
    ]
  }
}

extension Attribution.Decider: ResultFileObject {
  static var initial: Self { Self(member: "", shareInPartsPerMillion: 0) }
  static var fields: [JSONField<Self>] {
    [.stored("member", \.member, .string), .stored("sharePpm", \.shareInPartsPerMillion, .amount)]
  }
}

extension SeriesRecord: ResultFileObject {
  static var initial: Self {
    Self(metric: .okRate, labels: .none, statistic: .value, step: 1, values: [])
  }
  static var fields: [JSONField<Self>] {
    let step = JSONCodec.amount.validated { $0 > 0 ? nil : "the step must be greater than 0" }
    return [
      .stored("metric", \.metric, .enumeration("metric")),
      .stored("labels", \.labels, .labels),
      .stored("stat", \.statistic, .enumeration("statistic")),
      .stored("stepNs", \.step, step),
      .stored("values", \.values, .list(.nullable(.amountAsInteger))),
    ]
  }
}

extension TimelineEvent: ResultFileObject {
  static var initial: Self { Self(time: 0, kind: .crash) }
  static var fields: [JSONField<Self>] {
    [
      .stored("tNs", \.time, .amount),
      .stored("kind", \.kind, .enumeration("kind of event")),
      .stored("cluster", \.cluster, .string),
      .stored("node", \.subject, .string),
      .stored("term", \.term, .unsigned),
      .stored("fault", \.fault, .integer),
      .stored("text", \.text, .string),
    ]
  }
}

extension Judgement.Item: ResultFileObject {
  /// The expectation and its verdict as a JSON object.
  package var encoded: JSONNode { Self.fields.encode(self) }

  static var initial: Self { Self(index: 0, rule: ExpectRule(subject: .invariant(""))) }
  static var fields: [JSONField<Self>] {
    let pass = JSONCodec<Bool?>.nullable(.boolean)
      .described("Whether the expectation was met; null if it is undecided.")
    let hold = JSONCodec<ExpectRule.Hold>(schema: JSONCodec.string.schema) {
      .string($0.text)
    } decode: {
      if let hold = ExpectRule.Hold(text: try JSONCodec.string.decode($0)) { return hold }
      throw $0.mismatch("unknown hold")
    }
    let common: [JSONField<Self>] = [
      .computed("index", .unsigned) { $0.index },
      .computed("pass", pass) { $0.isDecided ? $0.verdict == .met : nil },
      .computed("decided", .boolean) { $0.isDecided },
      .computed("verdict", .enumeration("verdict")) { $0.verdict },
      .computed("reason", .string) { $0.reason },
      .computed("actual", .nullable(.integer)) { $0.actual },
      .computed("samples", .unsigned) { $0.samples },
      .computed("failedSeeds", .list(.seed)) { $0.failedSeeds },
      .computed("undecidedSeeds", .list(.seed)) { $0.undecidedSeeds },
      .stored("where", \.rule.filter, .labels),
      .stored("op", \.rule.comparison, .enumeration("comparison")),
      .stored("limit", \.rule.limit, .integer),
      .stored("during", \.rule.window, .nullable(.window)),
      .stored("minSamples", \.rule.minSamples, .unsigned),
      .stored("level", \.rule.level, .enumeration("level")),
      .stored("hold", \.rule.hold, hold),
      .stored("versus", \.rule.versus, .nullable(.string)),
      .stored("line", \.rule.line, .unsigned),
      .stored("column", \.rule.column, .unsigned),
      .computed("unit", .string) { $0.rule.unit.rawValue },
    ]
    let against: JSONField<Self> = .omittedIfNil("against", \.rule.against, .savedObject)
    return common + subjectFields + [against, strictField]
  }

  /// The key "strict", which is derived from the runs and therefore not read.
  private static var strictField: JSONField<Self> {
    let actual = JSONCodec<Int64?>.nullable(.integer)
      .described("Null if a failed request or a lost change decides it, or a load sent nothing.")
    let fields: [JSONField<Judgement.StrictResult>] = [
      .computed("verdict", .enumeration("verdict")) { $0.verdict },
      .computed("actual", actual) {
        $0.figure.isUnbounded || $0.figure.isOfIdleLoad ? nil : $0.figure.value
      },
      .computed("where", .labels) { $0.figure.place },
      .computed("unansweredPpm", .amount) { $0.figure.unansweredShare },
    ]
    let codec = JSONCodec<Judgement.StrictResult>.object(fields).described(
      "The figure that does not meet the limit under strictLimits, if the pooled one hides it.")
    return .custom(
      "strict", schema: codec.schema, .optional, encode: { $0.strict.map(codec.encode) },
      decode: { _, _ in })
  }

  /// The keys of the rule's subject: "metric" and "stat", or "invariant", or "get".
  private static var subjectFields: [JSONField<Self>] {
    let metricFields = ExpectRule.Operand.metricFields
    let answer = JSONCodec<ExpectRule.Answer>.savedObject
    return [
      .inlined(metricFields, .optional) { item in
        guard case .metric(let metric, let statistic) = item.rule.subject else { return nil }
        return ExpectRule.Operand(metric: metric, statistic: statistic, relation: .ratio)
      },
      .custom("invariant", schema: JSONCodec.string.schema, .optional) { item in
        if case .invariant(let name) = item.rule.subject { .string(name) } else { nil }
      } decode: { name, item in
        item.rule.subject = .invariant(try JSONCodec.string.decode(name))
      },
      .custom("get", schema: answer.schema, .optional) { item in
        if case .answer(let expected) = item.rule.subject { answer.encode(expected) } else { nil }
      } decode: { object, item in
        item.rule.subject = .answer(try answer.decode(object))
      },
      .decodingStep { object, item in
        guard object["invariant"] == nil, object["get"] == nil else { return }
        var operand = ExpectRule.Operand.initial
        try metricFields.decode(object, into: &operand)
        item.rule.subject = .metric(operand.metric, operand.statistic)
      },
    ]
  }
}

extension ExpectRule.Operand: ResultFileObject {
  /// The operand as a JSON object.
  package var encoded: JSONNode { Self.fields.encode(self) }

  static var initial: Self { Self(metric: .okRate, statistic: .value, relation: .ratio) }
  static var fields: [JSONField<Self>] {
    metricFields + [
      .stored("where", \.filter, .labels),
      .stored("during", \.window, .nullable(.window)),
      .stored("relation", \.relation, .enumeration("relation")),
    ]
  }

  fileprivate static var metricFields: [JSONField<Self>] {
    [
      .stored("metric", \.metric, .enumeration("metric").withSchema(JSONCodec.string.schema)),
      .stored("stat", \.statistic, .enumeration("statistic")),
    ]
  }
}
