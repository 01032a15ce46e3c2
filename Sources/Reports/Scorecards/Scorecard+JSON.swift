import FedsimJSON
import FedsimResults

extension Scorecard {
  private typealias Cell = (row: ScoreRow, figure: ScoreFigure?)

  /// The rows of 0.6, which keep their positions in JSON because programs may rely on them.
  private static let releasedOrder: [Substring] = """
    callMedian callTail lookupMedian readMedian serializableReadMedian writeMedian writeTail
    updateMedian keepAliveMedian watchMedian rollout lagMedian lagTail staleReads traffic cost
    callsFailed callDowntime callsFailedInOutage callTailInFault dataLoss leasesLost requestsFailed
    requestsFailedInFault apiDowntime regionsDown deployBlocked deployPartlyBlocked stepsFailed
    badVersion readTailInFault writeMedianInFault writeTailInFault writeMedianAfter watchLongest
    rolloutInFault nodesLost nodesUnmanaged healthyNotReady healthyEvicted podsDown podsMissingFor
    doubleRun headroom lostWrites dataLossWindow lostUpdates lagLongest drift clusterFaultDowntime
    clusterFaultDeployBlocked strandedWrites regionsNotRecovered
    """.split(whereSeparator: \.isWhitespace)

  private static let rowsInJSON: [ScoreRow] =
    releasedOrder.compactMap { id in ScoreRow.allCases.first { $0.rawValue == id } }
    + ScoreRow.allCases.filter { !releasedOrder.contains($0.rawValue[...]) }

  /// The JSON form, which lists every row. It is written but never read.
  package static var codec: JSONCodec<Scorecard> {
    let status =
      "measured; notSimulated; unbounded, as for a rollout that did not finish; unknown, for a "
      + "data loss; noAnswer, for the latency of a region that gets no answers; "
      + "or notRecovered, for an outage that had not ended with the run, whose value is "
      + "a lower bound."
    let text = JSONCodec<String?>.nullable(.string)
    let cells = JSONCodec<[Cell]>.list(
      .object([
        .computed("id", .string) { $0.row.rawValue },
        .computed("period", .string.described("normal or fault.")) {
          $0.row.isNormal ? "normal" : "fault"
        },
        .computed("status", .string.described(status)) {
          guard let figure = $0.figure else { return "notSimulated" }
          if figure.isUnanswered { return "noAnswer" }
          if figure.value == nil, $0.row == .dataLoss { return "unknown" }
          return figure.value == nil
            ? "unbounded" : figure.isUnrecovered ? "notRecovered" : "measured"
        },
        .computed("value", .nullable(JSONCodec<Int64>.integer)) { $0.figure?.value },
        .computed("unit", .string) { $0.row.unit.rawValue },
        .computed("metric", text) { $0.figure?.metric?.rawValue },
        .computed("stat", text) { $0.figure?.statistic.rawValue },
        .computed("worstRegion", text) { $0.figure?.region },
        .computed("worstPeriod", .nullable(FaultPeriod.codec), .optional) {
          $0.figure?.value == 0 ? nil : $0.figure?.period
        },
      ]))
    return JSONCodec(schema: cells.schema) { card in
      cells.encode(rowsInJSON.map { ($0, card[$0]) })
    } decode: { _ in
      preconditionFailure("a scorecard can only be encoded")
    }
  }
}

extension FaultPeriod {
  /// The form in which a figure or a cause names its period.
  package static var codec: JSONCodec<FaultPeriod> {
    let indexes = JSONCodec<[Int]>.list(.unsigned)
    return .object([
      .computed("faults", indexes.described("Indexes in the result's scenario.faults.")) {
        $0.faults
      },
      .computed("steps", indexes.described("Indexes in the result's scenario.steps.")) { $0.steps },
      .computed("startNs", JSONCodec<Int64>.integer) { $0.start },
      .computed("endNs", JSONCodec<Int64>.integer) { $0.end },
    ])
  }
}
