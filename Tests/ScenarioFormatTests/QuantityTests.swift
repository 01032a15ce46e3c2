import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import XCTest

@testable import FedsimScenarioFormat

final class QuantityTests: XCTestCase {
  func testQuantitiesAreReadExactlyIfTheyMeanOneThing() throws {
    let rows: [(units: UnitTable, text: String, expected: Int64, line: UInt)] = [
      (.duration, "0s", 0, #line), (.duration, "1ns", 1, #line), (.duration, "2us", 2_000, #line),
      (.duration, "190.4ms", 190_400_000, #line), (.duration, "90s", 90_000_000_000, #line),
      (.duration, "1.5m", 90_000_000_000, #line), (.duration, "1h", 3_600_000_000_000, #line),
      (.duration, "0.000001ms", 1, #line), (.duration, "5 ms", 5_000_000, #line),
      (.percentage, "0.01%", 100, #line), (.percentage, "100%", 1_000_000, #line),
      (.percentage, "12.3456%", 123_456, #line),
      (.size, "256B", 256, #line), (.size, "4KiB", 4_096, #line),
      (.size, "1.5MB", 1_500_000, #line),
      (.bandwidth, "100Mbit/s", 12_500_000, #line), (.bandwidth, "8bit/s", 1, #line),
      (.bandwidth, "1MB/s", 1_000_000, #line), (.bandwidth, "0.4kbit/s", 50, #line),
      (.rate, "200/s", 720_000_000, #line), (.rate, "0.001/s", 3_600, #line),
      (.rate, "1/h", 1_000, #line), (.rate, "30/m", 1_800_000, #line),
    ]
    for row in rows {
      XCTAssertEqual(try? row.units.reading(row.text).get(), row.expected, line: row.line)
    }

    // What can mean only one thing is read.
    do {
      let minute: Int64 = 60_000_000_000
      let rows: [(units: UnitTable, text: String, expected: Int64, line: UInt)] = [
        // Go's durations, and days.
        (.duration, "2m30s", minute * 5 / 2, #line), (.duration, "1h30m", 90 * minute, #line),
        (.duration, "1.5h", 90 * minute, #line),
        (.duration, "1h 30m 0.5s", 5_400_500_000_000, #line),
        (.duration, "1m05s", 65_000_000_000, #line), (.duration, "30s2m", minute * 5 / 2, #line),
        (.duration, "1d", 1_440 * minute, #line), (.duration, "1d12h", 2_160 * minute, #line),
        (.duration, "5µs", 5_000, #line), (.duration, "5μs", 5_000, #line),
        (.duration, ".5s", 500_000_000, #line), (.duration, "01ms", 1_000_000, #line),
        (.duration, "30 seconds", 30_000_000_000, #line), (.duration, "5min", 5 * minute, #line),
        (.duration, "0", 0, #line), (.duration, " 5 ms ", 5_000_000, #line),
        // Kubernetes' sizes.
        (.size, "1K", 1_000, #line), (.size, "1k", 1_000, #line), (.size, "1Ki", 1_024, #line),
        (.size, "1M", 1_000_000, #line), (.size, "4 KB", 4_000, #line),
        (.size, "1.5Gi", 1_610_612_736, #line), (.size, "1.4MiB", 1_468_006, #line),
        (.rate, "1k/s", 3_600_000_000, #line), (.rate, "200 rps", 720_000_000, #line),
        (.rate, "200 req/s", 720_000_000, #line), (.rate, "30/min", 1_800_000, #line),
        (.bandwidth, "8Mbps", 1_000_000, #line), (.percentage, "0", 0, #line),
      ]
      for row in rows {
        XCTAssertEqual(
          row.units.reading(row.text), .success(row.expected), row.text, line: row.line)
      }
    }

    let plan = try readPlan(["warmup": "0"], set: ["network.loss=0", "groups.0.disk=0"])
    XCTAssertEqual(plan.warmup, .zero)
    XCTAssertEqual(plan.links[1].lossPartsPerMillion, 0)
    XCTAssertEqual(plan.groups[0].members[0].disk.points.map(\.value), [0, 0])
  }

  func testEverythingElseIsRefusedForItsOwnReason() {
    let rows: [(units: UnitTable, text: String, expected: QuantityProblem, line: UInt)] = [
      (.duration, "", .notANumber, #line), (.duration, "ms", .notANumber, #line),
      (.duration, "5", .missingUnit, #line), (.duration, "5 ", .missingUnit, #line),
      (.duration, "2m30", .missingUnit, #line), (.duration, "5x", .unknownUnit("x"), #line),
      (.duration, "5MS", .unknownUnit("MS"), #line), (.duration, "5M", .unknownUnit("M"), #line),
      (.duration, "-5ms", .negative, #line), (.duration, "+5ms", .notANumber, #line),
      (.duration, "1m-5s", .unknownUnit("m-5s"), #line),
      (.duration, "0.5ns", .tooFine, #line), (.duration, "1.0000001us", .tooFine, #line),
      (.duration, "9007199254740992h", .tooLarge, #line),
      (.duration, "2562047h2562047h", .tooLarge, #line),
      (.duration, "1_000ms", .unknownUnit("_000ms"), #line),
      (.duration, "1,5ms", .decimalComma, #line), (.duration, "1e3ms", .unknownUnit("e3ms"), #line),
      (.duration, "٣ms", .notANumber, #line), (.duration, "1.ms", .notANumber, #line),
      (.percentage, "0.00001%", .tooFine, #line), (.bandwidth, "1bit/s", .tooFine, #line),
      (.bandwidth, "8MBps", .unknownUnit("MBps"), #line), (.size, "1m", .unknownUnit("m"), #line),
      (.size, "1.5B", .tooFine, #line), (.rate, "5/d", .unknownUnit("/d"), #line),
      (.size, "1K1K", .unknownUnit("K1K"), #line),
    ]
    for row in rows {
      XCTAssertEqual(row.units.reading(row.text), .failure(row.expected), row.text, line: row.line)
    }
  }

  /// The JSON Schema has the same rule as the reader, and no help gives another value.
  func testThePatternAcceptsWhatIsReadAndHintsKeepTheValue() throws {
    let tables = [UnitTable.duration, .rate, .percentage, .size, .bandwidth]
    let pieces = ["0", "00", "5", "1.5", ".5", "05", "-5", "1.", ",5", "", " ", "x", "M", "e3"]
    for table in tables {
      let pattern = try Regex(table.pattern)
      let units = (table.units + table.otherNames).map(\.name)
      for first in pieces {
        for unit in units + ["", "q", " "] + units.prefix(2).map({ $0 + "5" + $0 }) {
          for last in ["", " ", "7"] {
            let text = first + unit + last
            let reading = table.reading(text)
            // Numbers out of range are not the pattern's business.
            if reading == .failure(.tooFine) { continue }
            let isRead = (try? reading.get()) != nil
            XCTAssertEqual(text.contains(pattern), isRead, "\(table.noun) \"\(text)\"")
            guard case .failure(let problem) = reading else { continue }
            let node = JSONNode(value: .string(text), span: SourceSpan(0..<1, in: .file))
            let help = problem.finding(node, table, isNumber: false).help
            XCTAssertFalse(help.contains("did you mean"), help)
          }
        }
      }
    }
  }

  func testTextsOfQuantitiesAndRangesAreClear() {
    // Ranges and clear forms are said.
    let rows: [(set: String, message: String, help: String, line: UInt)] = [
      ("duration=2000h", "\"duration\" must be 1ms to 1000h", "", #line),
      ("duration=9007199254740992h", "\"duration\" must be 1ms to 1000h", "", #line),
      ("warmup=-5s", "\"warmup\" must be 0 to 1000h", "", #line),
      ("load.0.valueSize=20MB", "\"valueSize\" must be 1B to 16MB", "", #line),
      ("load.0.valueSize=0", "\"valueSize\" must be 1B to 16MB", "", #line),
      ("duration=1,5s", "\"1,5s\" must not contain a comma", "write \"1.5s\"", #line),
      (
        "duration=1,500s", "\"1,500s\" must not contain a comma", "write \"1.500s\" or \"1500s\"",
        #line
      ),
      (
        "duration=5M", "\"M\" is not a valid unit for a duration", "units: ns, us, ms, s, m, h",
        #line
      ),
    ]
    for row in rows {
      let load = "[{ \"from\": \"east\", \"clients\": 1 }]"
      let found = read(scenario(["load": load]), set: [row.set]).diagnostics.first
      XCTAssertEqual(found?.message, row.message, line: row.line)
      XCTAssertEqual(found?.help, row.help, line: row.line)
    }

    // Texts of quantities are read back unchanged.
    for value in [0, 1, 999, 1_000, 1_500, 190_400_000, 1_000_000_007, 3_600_000_000_000] as [Int64]
    {
      let text = durationText(value)
      XCTAssertEqual(UnitTable.duration.reading(text), .success(value), text)
    }
    XCTAssertEqual(durationText(90_000_000_000), "1.5m")
    XCTAssertEqual(durationText(190_400_000), "190.4ms")
    XCTAssertEqual(durationText(0), "0ns")

    // Rates give the gap between operations.
    do {
      let rows: [(text: String, gap: Int128, line: UInt)] = [
        ("200/s", 5_000_000, #line), ("3/s", 333_333_333, #line), ("0.5/s", 2_000_000_000, #line),
        ("1/h", 3_600_000_000_000, #line), ("7/s", 142_857_143, #line),
      ]
      for row in rows {
        let rate = try? UnitTable.rate.reading(row.text).get()
        XCTAssertEqual(PlanBuilder.gap(ofRate: rate ?? 0), row.gap, line: row.line)
      }
    }
  }
}
