import FedsimJSON
import FedsimResults
import FedsimScenarioFormat
import FedsimText
import FedsimValidation

/// A calibration as one JSON document.
enum CalibrationDocument {
  static func text(
    _ reports: [CalibrationReport], _ totals: CalibrationTotals, _ systems: [SystemCalibration]
  ) -> String {
    let holds = totals.holds && systems.allSatisfy(\.holds)
    let tree: JSONNode = [
      "format": "fedsim.calibration/1", "tool": ResultFile.tool, "files": .array(reports.map(file)),
      "medianErrorPercent": totals.medianError.map { number($0 * 100, 3) } ?? .null,
      "p50": tally(totals.latency), "throughput": tally(totals.throughput),
      "failover": tally(totals.failover), "elections": tally(totals.elections),
      "floorsHold": .bool(holds && reports.allSatisfy(\.hasComparisons)),
    ]
    let measured = systems.filter { !$0.files.isEmpty }.map { (key: $0.system, value: $0.json) }
    return (tree + .object(measured)).text(.fitted) + "\n"
  }

  private static func file(_ report: CalibrationReport) -> JSONNode {
    [
      "name": .string(report.name), "latencies": .array(report.latencies.map(latency)),
      "throughput": .array(report.throughput.map(throughput)),
      "failover": report.failover.map(failover) ?? .null,
      "elections": .array(report.elections.map(election)),
      "missing": .strings(report.missing),
    ]
  }

  private static func latency(_ row: CalibrationReport.LatencyRow) -> JSONNode {
    let kind: JSONNode
    switch row.kind {
    case .local: kind = "local"
    case .direct: kind = "direct"
    case .watch(let source): kind = ["watch": .string(source)]
    }
    return [
      "client": .string(row.client), "operation": .string(row.operation.rawValue), "kind": kind,
      "measuredMilliseconds": quantiles(row.measured),
      "simulatedMilliseconds": quantiles(row.simulated), "outside": .bool(row.isOutside),
    ]
  }

  private static func throughput(_ row: CalibrationReport.ThroughputRow) -> JSONNode {
    [
      "client": .string(row.client), "operation": .string(row.operation.rawValue),
      "clients": .number(row.clients), "measuredRate": number(row.measuredRate, 1),
      "simulatedRate": number(row.simulatedRate, 1),
      "measuredP50": number(row.measuredP50, 3), "simulatedP50": number(row.simulatedP50, 3),
      "processorBusy": row.processorBusy.map { number($0, 3) } ?? .null,
      "outside": .bool(row.isOutside), "knownDeviation": .string(row.knownDeviation),
    ]
  }

  private static func failover(_ row: CalibrationReport.Failover) -> JSONNode {
    [
      "measuredTrials": .number(row.measuredTrials),
      "simulatedTrials": .number(row.simulatedTrials),
      "measuredMilliseconds": quantiles(row.measured),
      "simulatedMilliseconds": quantiles(row.simulated), "test": "Kolmogorov-Smirnov, exact",
      "distance": number(row.test.distance, 4), "probability": number(row.test.probability, 4),
      "toldApart": .bool(row.isDistinguishable), "measuredSplits": .number(row.measuredSplits),
      "simulatedSplits": .number(row.simulatedSplits),
      "splitInterval": .array(
        [row.splitInterval.low, row.splitInterval.high].map { number($0, 4) }),
      "splitsOutside": .bool(row.isSplitOutside),
    ]
  }

  private static func election(_ row: CalibrationReport.ElectionRow) -> JSONNode {
    let kind =
      switch row.kind {
      case .quiet: "quiet"
      case .coldStart: "coldStart"
      case .transfer: "transferMilliseconds"
      }
    return [
      "kind": .string(kind), "measured": number(row.measured, 3),
      "simulated": number(row.simulated, 3), "outside": .bool(row.isOutside),
    ]
  }

  private static func quantiles(_ row: CalibrationReport.Quantiles) -> JSONNode {
    ["p50": number(row.p50, 3), "p90": number(row.p90, 3), "p99": number(row.p99, 3)]
  }

  private static func tally(_ tally: CalibrationTotals.Tally) -> JSONNode {
    [
      "outside": .number(tally.outside), "rows": .number(tally.rows),
      "knownDeviations": .number(tally.knownDeviations),
    ]
  }

  /// A decimal as a number of the document.
  private static func number(_ value: Double, _ digits: Int) -> JSONNode {
    .verbatim(value.fixed(digits))
  }
}
