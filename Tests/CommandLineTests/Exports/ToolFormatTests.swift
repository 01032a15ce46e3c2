import FedsimExperiments
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// Reads each export format back with the tool or parser for which it is meant.
final class ToolFormatTests: XCTestCase {
  /// A short run with a fault, written in every format.
  private static let documents: [ToolFormat: String] = {
    var documents: [ToolFormat: String] = [:]
    let formats = ToolFormat.allCases
    try? withFolder { folder in
      let stage = Stage(simulator: .fastest)
      var words = ["run", "builtin:region-outage", "--set", "duration=40s", "--seeds", "1..2"]
      words += ["--set", "load.0.arrivals.poisson=20/s"]
      words += ["--expect", "client.write.latency p99 < 1ms", "--expect", "raft.catchUp p50 < 1s"]
      for name in formats.map(\.rawValue) { words += ["--export", "\(name)=\(folder)/\(name)"] }
      stage.run(words)
      for format in formats { documents[format] = try read("\(folder)/\(format.rawValue)") }
    }
    return documents
  }()

  private func document(_ format: ToolFormat) throws -> String {
    try XCTUnwrap(Self.documents[format])
  }

  /// Runs a Python script on the document, and returns its output.
  private func python(
    _ module: String, _ format: ToolFormat, _ script: String
  ) throws -> String {
    let result = try ExternalTool.python(with: module).run(
      ["-c", script], input: try document(format))
    XCTAssertEqual(result.status, 0, result.output)
    return result.output
  }

  func testEachLineOfNDJSONIsAnObject() throws {
    try LongRun.require()
    let lines = try document(.ndjson).split(separator: "\n")
    XCTAssertGreaterThan(lines.count, 50)
    for line in lines {
      let object = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
      XCTAssertEqual(object?["scenario"] as? String, "region-outage")
      XCTAssertNotNil((object?["metric"] as? String).flatMap(Metric.named))
    }
  }

  func testPrometheusFindsNothingWrong() throws {
    let result = try ExternalTool("promtool").run(
      ["check", "metrics"], input: try document(.openmetrics))
    XCTAssertEqual(result.output, "")
    XCTAssertEqual(result.status, 0)
  }

  func testOpenMetricsIsReadByItsParser() throws {
    let families = try python(
      "prometheus_client", .openmetrics,
      """
      import sys
      from prometheus_client.openmetrics.parser import text_string_to_metric_families as read
      for family in read(sys.stdin.read()): print(family.name, family.type, family.unit)
      """)
    XCTAssertTrue(
      families.contains("fedsim_client_write_latency_seconds summary seconds\n"), families)
  }

  func testExpectationsAreTestCases() throws {
    try LongRun.require()
    let text = try document(.junit)
    XCTAssertTrue(text.contains("<failure message=\"the actual value is "), text)
    let cases = try python(
      "junitparser", .junit,
      """
      import sys
      from junitparser import JUnitXml
      for suite in JUnitXml.fromstring(sys.stdin.buffer.read()):
        print(suite.name, suite.tests, suite.failures, suite.errors)
        for case in suite: print(case.name, [type(found).__name__ for found in case.result])
      """)
    XCTAssertTrue(cases.contains("client.write.latency p99 < 1 ms ['Failure']\n"), cases)
    XCTAssertTrue(cases.contains("raft.catchUp p50 < 1 s ['Error']\n"), cases)
    XCTAssertTrue(cases.contains("no safety invariant is violated []\n"), cases)
  }

  /// HdrHistogram reads the log, and finds in it the percentiles that are printed.
  func testHdrHistogramReadsItsLogAndAgreesWithThePercentiles() throws {
    _ = try ExternalTool.python(with: "hdrh")
    let printed = try document(.hgrm).matches(of: /(?m)^ *([\d.]+) ([\d.]+) +(\d+)/)
    XCTAssertGreaterThan(printed.count, 20)
    let found = try python(
      "hdrh", .hlog,
      """
      import math, sys
      from hdrh.histogram import HdrHistogram
      for line in sys.stdin:
        if not line.startswith("Tag=client.write.latency,"): continue
        samples = HdrHistogram.decode(line.strip().split(",")[-1])
        print(samples.get_total_count(), samples.get_max_value() / 1e6)
        for share in [\(printed.map { "\($0.2)" }.joined(separator: ", "))]:
          count = samples.get_total_count()
          # The table rounds a rank up, whereas this function would round it to the nearest.
          print(samples.get_value_at_percentile(100 * math.ceil(share * count) / count) / 1e6)
      """
    ).split(separator: "\n")
    XCTAssertEqual(found.first?.split(separator: " ").first, printed.last?.3)
    XCTAssertEqual(found.count, printed.count + 1)
    let near = zip(found.dropFirst(), printed).count { value, row in
      guard let value = Double(value), let own = Double(row.1) else { return false }
      return abs(value - own) <= own / 500
    }
    XCTAssertEqual(near, printed.count, "\(found)")
  }

  func testATraceNamesItsTracksAndHasNoNegativeTime() throws {
    try LongRun.require()
    let object = try JSONSerialization.jsonObject(with: Data(try document(.perfetto).utf8))
    let events = try XCTUnwrap((object as? [String: Any])?["traceEvents"] as? [[String: Any]])
    XCTAssertEqual(Set(events.compactMap { $0["ph"] as? String }), ["M", "X", "i", "C"])
    func track(_ event: [String: Any]) -> [Int?] { [event["pid"] as? Int, event["tid"] as? Int] }
    let named = Set(events.filter { $0["name"] as? String == "thread_name" }.map(track))
    for event in events {
      XCTAssertGreaterThanOrEqual(event["ts"] as? Double ?? -1, 0)
      guard event["ph"] as? String == "X" else { continue }
      XCTAssertTrue(named.contains(track(event)), "\(event)")
      XCTAssertGreaterThanOrEqual(event["dur"] as? Double ?? -1, 0)
    }
  }

  func testMermaidDrawsTheMessages() throws {
    let stage = Stage()
    let words = ["trace", "builtin:region-outage", "--to", "mermaid", "--until"]
    XCTAssertEqual(stage.run(words + ["130ms"]), .done, stage.complained)
    XCTAssertTrue(stage.printed.contains("->>m2: MsgPreVote"), stage.printed)
    let long = Stage()
    XCTAssertEqual(long.run(words + ["20s"]), .badInput)
    XCTAssertTrue(long.complained.contains("'--until "), long.complained)
    let result = try ExternalTool.python(with: "mermaidx").run(
      ["-c", "import sys, mermaidx; print(mermaidx.render(sys.stdin.read()).svg())"],
      input: stage.printed)
    XCTAssertTrue(result.output.hasPrefix("<svg"), String(result.output.prefix(500)))
  }

  func testSeveralScenariosKeepTheirNames() throws {
    let sweep = Stage()
    let words = ["sweep", "builtin:three-zones", "--vary", "groups.0.heartbeat=50ms,100ms"]
    XCTAssertEqual(sweep.run(words + ["--format", "ndjson"]), .done, sweep.complained)
    XCTAssertTrue(sweep.printed.contains("\"three-zones groups.0.heartbeat=50ms\""), sweep.printed)
    XCTAssertEqual(Stage().run(words + ["--format", "hgrm"]), .usage)

    let pair = ["builtin:three-regions", "builtin:three-zones"]
    let compare = Stage()
    compare.run(["compare"] + pair + ["--allow-mismatch", "--format", "junit"])
    XCTAssertTrue(compare.printed.contains("<testsuite name=\"three-zones\""), compare.complained)
    let run = Stage()
    XCTAssertEqual(run.run(["run"] + pair + ["--format", "hgrm"]), .usage)
    XCTAssertTrue(run.complained.contains("For several, use hlog"), run.complained)
  }
}
