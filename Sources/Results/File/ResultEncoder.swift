import JSON
import Statistics

/// Turns an outcome into the document of its file.
struct ResultEncoder {
  let outcome: Outcome
  let judgement: Judgement
  let exitCode: ExitCode

  init(outcome: Outcome, exitCode: ExitCode?) {
    self.outcome = outcome
    judgement = Judgement(outcome)
    let isComplete = outcome.runs.allSatisfy(\.isComplete) && outcome.unfinishedRuns == 0
    self.exitCode = exitCode ?? (isComplete ? judgement.exitCode : .interrupted)
  }

  var document: JSONNode {
    [
      "format": .string(ResultFile.format),
      // A result that is saved again still names the version that simulated it.
      "tool": outcome.savedByVersion.map {
        ResultFile.tool(version: $0, traceFormat: outcome.savedTraceFormat)
      } ?? ResultFile.tool,
      "scenario": scenario,
      "plan": plan,
      "exitCode": .number(exitCode.rawValue),
      "warnings": .strings(outcome.warnings),
      "runs": .array(outcome.runs.map(run)),
      "violations": .array(judgement.violations.map(violation)),
      "metrics": .array(MetricGroup.all(of: outcome).map(\.encoded)),
      "attribution": each(\.attributions, attribution),
      "phases": phases,
      "series": each(\.series, series),
      "timeline": each(\.timeline, timelineEvent),
      "expect": .array(judgement.items.map(\.encoded)),
    ]
  }

  /// Returns the items that `part` holds in every run, each with the seed of the run.
  private func each<Part>(
    _ part: KeyPath<SeedResult, [Part]>, _ members: (Part) -> JSONNode
  ) -> JSONNode {
    .array(
      outcome.runs.flatMap { run in
        run[keyPath: part].map { ["seed": .number(run.seed)] + members($0) }
      })
  }

  /// The figures of a normal day, during faults and after them, in runs with faults.
  private var phases: JSONNode {
    [
      "metrics": .array(MetricGroup.all(of: outcome, \.phased).map(\.encoded)),
      "attribution": each(\.phasedAttributions, attribution),
    ]
  }

  private var plan: JSONNode {
    [
      "seeds": .numbers(outcome.runs.map(\.seed)),
      "durationNs": .number(outcome.duration),
      "warmupNs": .number(outcome.warmup),
    ]
  }

  private var scenario: JSONNode {
    let claim: JSONNode =
      outcome.published.map { claim in
        [
          "published": [
            "claim": .string(claim.text), "source": .string(claim.source),
            "note": .string(claim.note),
          ]
        ]
      } ?? [:]
    let system: JSONNode =
      outcome.system.map { system in
        [
          "system": [
            "preset": .string(system.preset), "center": .string(system.center),
            "failover": .string(system.failover.rawValue),
          ]
        ]
      } ?? [:]
    let optional = claim + system
    return optional + [
      "name": .string(outcome.name), "title": .string(outcome.title),
      "question": .string(outcome.question), "summary": .string(outcome.summary),
      "digest": .string(outcome.scenarioDigest), "document": .string(outcome.document),
      "load": .string(outcome.loadSignature), "regions": .strings(outcome.regions),
      "clusters": .array(
        outcome.clusters.map { ["name": .string($0.name), "members": .strings($0.members)] }),
      "roundTripsNs": .array(outcome.roundTrips.map { .array($0.map { .number($0) }) }),
      "estimatedLinks": .strings(outcome.estimatedLinks),
      "sources": .strings(outcome.sources),
      "federation": .bool(outcome.hasFederation),
      "faults": .array(outcome.faults.map(\.encoded)),
      "steps": .array(outcome.steps.map(\.encoded)), "topology": .string(outcome.topology),
      "clients": .string(outcome.clients),
      "settings": .object(outcome.settings.sorted { $0.key < $1.key }.map { ($0, .string($1)) }),
    ]
  }

  private func run(_ run: SeedResult) -> JSONNode {
    [
      "seed": .number(run.seed), "digest": .string(run.digest),
      "complete": .bool(run.isComplete), "events": .number(run.events),
      "endNs": .number(run.endTime), "untested": .strings(run.untested),
      "measuredFromNs": .number(run.measuredFrom),
      "disturbedNs": .array(run.disturbances.map(\.encoded)),
    ]
  }

  private func violation(_ found: Judgement.SeedViolation) -> JSONNode {
    [
      "seed": .number(found.seed), "invariant": .string(found.violation.invariant),
      "tNs": .number(found.violation.time), "text": .string(found.violation.text),
    ]
  }

  private func series(_ series: SeriesRecord) -> JSONNode {
    [
      "metric": .string(series.metric.rawValue), "labels": series.labels.encoded,
      "stat": .string(series.statistic.rawValue), "stepNs": .number(series.step),
      "values": .array(series.values.map { .number($0) }),
    ]
  }

  private func timelineEvent(_ event: TimelineEvent) -> JSONNode {
    [
      "tNs": .number(event.time), "kind": .string(event.kind.rawValue),
      "cluster": .string(event.cluster), "node": .string(event.subject),
      "term": .number(event.term), "fault": .number(event.fault),
      "text": .string(event.text),
    ]
  }

  private func attribution(_ found: Attribution) -> JSONNode {
    let floor = found.floor
    return [
      "operation": .string(found.operation.rawValue), "cluster": .string(found.cluster),
      "region": .string(found.region), "phase": found.phase?.encoded ?? .null,
      "count": .number(found.count),
      "mean": split(found.meanLatency, found.meanParts),
      "p99": split(found.p99Latency, found.p99Parts),
      "deciders": .array(
        found.deciders.map {
          ["member": .string($0.member), "sharePpm": .number($0.shareInPartsPerMillion)]
        }),
      "floor": [
        "clientRoundTripNs": .number(floor.clientRoundTrip),
        "leaderRoundTripNs": .number(floor.leaderRoundTrip),
        "quorumRoundTripNs": .number(floor.quorumRoundTrip),
        "diskNs": .number(floor.disk), "leader": .string(floor.leader),
        "decider": .string(floor.decider),
      ],
    ]
  }

  private func split(_ latency: Int64, _ parts: [Int64]) -> JSONNode {
    let named = zip(LatencyPart.allCases, parts).map { ($0.name, JSONNode.number($1)) }
    return ["latencyNs": .number(latency), "partsNs": .object(named)]
  }
}

extension Labels {
  package var encoded: JSONNode { .object(pairs.map { ($0.name.rawValue, .string($0.value)) }) }
}

extension Outcome.FaultSummary {
  fileprivate var encoded: JSONNode {
    [
      "text": .string(text), "startNs": .number(start), "endNs": .number(end),
      "clause": .string(clause),
    ]
  }
}

extension RunPhase {
  var encoded: JSONNode { .string(rawValue) }
}

extension ExpectRule.Window {
  var encoded: JSONNode { .numbers([from, to]) }
}
