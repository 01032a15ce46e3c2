import FedsimScenarioFormat
import FedsimText

/// Reports as text of 80 columns.
public struct CalibrationText: Sendable {
  /// Whether rows outside of their floors are red.
  public var isColored: Bool

  public init(isColored: Bool = false) { self.isColored = isColored }

  /// One file's tables.
  public func text(_ report: CalibrationReport) -> String {
    var lines = ["\(report.name): \(report.heading)"]
    lines += latencyLines(report)
    lines += throughputLines(report)
    if let failover = report.failover { lines += failoverLines(failover) }
    lines += report.elections.map(electionLine)
    if !report.missing.isEmpty {
      lines += ("not measured: " + report.missing.joined(separator: ", ")).folded(
        to: 79, head: "  ", indent: 4)
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// The last line, of fixed form.
  public func closing(_ totals: CalibrationTotals) -> String {
    func tally(_ tally: CalibrationTotals.Tally) -> String {
      let known = tally.knownDeviations
      return "\(tally.outside + known) of \(tally.rows)" + (known == 0 ? "" : " (\(known) known)")
    }
    let error = totals.medianError.map { ($0 * 100).fixed(2) + "%" } ?? "-"
    return
      "p50: median error \(error), \(tally(totals.latency)) rows outside tolerance | throughput: "
      + "\(tally(totals.throughput)) | failover: \(tally(totals.failover)) | elections: "
      + "\(tally(totals.elections))\n"
  }

  // MARK: - Tables

  private func latencyLines(_ report: CalibrationReport) -> [String] {
    var lines: [String] = []
    var kind: CalibrationReport.LatencyRow.Kind?
    for row in report.latencies {
      if row.kind != kind {
        let title =
          switch row.kind {
          case .local: "latency, ms"
          case .direct: "sent directly to leader"
          case .watch(let source): "watch, put at \(source)"
          }
        lines.append(
          "  " + Self.left(title, 27) + "p50                 p90                 p99")
        lines.append(
          "  " + Self.left("", 18)
            + Array(repeating: "   real    sim  error", count: 3).joined().dropFirst(2))
        kind = row.kind
      }
      let (real, sim) = (row.measured, row.simulated)
      let cells = [(real.p50, sim.p50), (real.p90, sim.p90), (real.p99, sim.p99)].map {
        Self.time($0).paddedLeft(to: 5) + Self.time($1).paddedLeft(to: 7)
          + Self.percent($1 / max($0, 1e-9) - 1).paddedLeft(to: 7)
      }
      let line =
        "  " + Self.left(row.client, 11) + Self.left(Self.name(row.operation), 8)
        + cells.joined(separator: " ")
      lines.append(marked(line, row.isOutside))
    }
    return lines
  }

  private func throughputLines(_ report: CalibrationReport) -> [String] {
    guard !report.throughput.isEmpty else { return [] }
    var lines = [
      "  throughput                       ops/s                  p50, ms          CPU",
      "  " + Self.left("", 17) + "clients     real     sim   error    real    sim     busy",
    ]
    for row in report.throughput {
      let busy = row.processorBusy.map { $0.fixed(2) } ?? "-"
      let remark =
        row.processorBusy.map { $0 >= Floors.busy } == true ? " maxed" : ""
      let line =
        "  " + Self.left(row.client, 11) + Self.left(Self.name(row.operation), 8)
        + "\(row.clients)".paddedLeft(to: 5)
        + row.measuredRate.fixed(0).paddedLeft(to: 9)
        + row.simulatedRate.fixed(0).paddedLeft(to: 8)
        + Self.percent(row.error).paddedLeft(to: 8) + Self.time(row.measuredP50).paddedLeft(to: 8)
        + Self.time(row.simulatedP50).paddedLeft(to: 7) + busy.paddedLeft(to: 9) + remark
      lines.append(marked(line, row.isOutside == true || row.knownDeviation != nil))
      lines += row.knownDeviation?.folded(to: 80, head: "    Known deviation: ", indent: 4) ?? []
    }
    return lines
  }

  private func failoverLines(_ row: CalibrationReport.Failover) -> [String] {
    let (real, sim) = (row.measured, row.simulated)
    let verdict = row.isDistinguishable ? "different" : "no difference"
    let first =
      "  failover, ms to first write: median \(Self.time(real.p50)) real, "
      + "\(Self.time(sim.p50)) sim; p90 \(Self.time(real.p90)), \(Self.time(sim.p90))"
    let second =
      "    \(row.measuredTrials) real, \(row.simulatedTrials) simulated: \(verdict) at the 1% "
      + "level (KS test, p = \(row.test.probability.fixed(3)))"
    let range =
      "\((row.splitInterval.low * 100).fixed(1)) to "
      + "\((row.splitInterval.high * 100).fixed(1))%"
    let third =
      "    split votes: \(row.measuredSplits) of \(row.measuredTrials) real (\(range)), "
      + "\((row.splitShare * 100).fixed(1))% simulated"
    return [
      first, marked(second, row.isDistinguishable), marked(third, row.isSplitOutside),
    ]
  }

  private func electionLine(_ row: CalibrationReport.ElectionRow) -> String {
    let text =
      switch row.kind {
      case .quiet(let seconds):
        "  leaders elected in \(seconds.fixed(0)) s while idle: \(row.measured.fixed(0)) real, "
          + "\(row.simulated.fixed(2)) simulated"
      case .coldStart:
        "  leaders elected at cold start: \(row.measured.fixed(0)) real, \(row.simulated.fixed(2)) "
          + "simulated"
      case .transfer:
        "  leader transfer: \(Self.time(row.measured)) ms real, "
          + "\(Self.time(row.simulated)) simulated"
      }
    return marked(text, row.isOutside)
  }

  /// A row outside of its floor ends with a star.
  public func marked(_ line: String, _ isOutside: Bool) -> String {
    guard isOutside else { return line }
    return isColored ? "\u{1B}[31m\(line) *\u{1B}[0m" : line + " *"
  }

  // MARK: - Words

  static func name(_ operation: ClusterMeasurement.Operation) -> String {
    switch operation {
    case .put: "put"
    case .linearizableGet: "lin.get"
    case .serializableGet: "ser.get"
    }
  }

  static func percent(_ share: Double) -> String {
    let percent = share * 100
    return (percent >= 0 ? "+" : "") + percent.fixed(abs(percent) >= 99.95 ? 0 : 1) + "%"
  }

  /// Milliseconds in at most five characters.
  static func time(_ milliseconds: Double) -> String {
    milliseconds.fixed(milliseconds >= 999.95 ? 0 : milliseconds >= 99.995 ? 1 : 2)
  }

  static func left(_ text: String, _ width: Int) -> String {
    let shown = text.count < width ? text : String(text.prefix(max(0, width - 2))) + "~"
    return shown + String(repeating: " ", count: max(0, width - shown.count))
  }
}
