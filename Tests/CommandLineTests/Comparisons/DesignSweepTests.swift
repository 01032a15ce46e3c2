import FedsimJSON
import FedsimResults
import FedsimRunner
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimReporting

/// A sweep of several designs, and the charts of latency.
final class DesignSweepTests: XCTestCase {
  private static let world: String = """
    duration: 10s
    regions: [{ name: a, rtt: { b: 40ms, c: 60ms } }, { name: b, rtt: { c: 80ms } }, c]
    load: [{ from: everywhere, arrivals: { poisson: 20/s } }]

    """
  private static let designs: KeyValuePairs<String, String> = [
    "wide": "groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]",
    "local": "groups: [{ name: own, perRegion: 1 }]\nfederation: { strategy: peerWatch }",
    "slow": "groups: [{ name: own, perRegion: 1, disk: 30ms }]",
  ]

  /// Calls `body` with a folder and the paths of the designs in it.
  private func withDesigns(_ body: (_ folder: String, _ files: [String]) throws -> Void) throws {
    try withFolder { folder in
      for (name, text) in Self.designs {
        try write(Self.world + text, to: "\(folder)/\(name).yaml")
      }
      try body(folder, Self.designs.map { "\(folder)/\($0.key).yaml" })
    }
  }

  private func output(_ words: [String], line: UInt = #line) -> String {
    let stage = Stage(simulator: .experiments)
    XCTAssertEqual(stage.runFastest(words), .done, stage.complained, line: line)
    return stage.printed
  }

  private func document(_ words: [String]) throws -> JSONNode {
    try JSONParser.parseStrictly(Array(output(words + ["--format", "json"]).utf8))
  }

  /// Returns the id of the figure of each line that a sweep draws.
  private func charted(_ words: [String]) throws -> [String] {
    try document(words)["charted"]?.elements?.compactMap { $0["figure"]?.string } ?? []
  }

  /// Returns the value of each entry of `list` by its id.
  private func values(_ list: JSONNode?) -> [String: Int64] {
    (list?.elements ?? []).reduce(into: [:]) { $0[$1["id"]?.string ?? ""] = $1["value"]?.integer }
  }

  func testEachPointIsTheFigureOfRunWhateverTheOrderOfTheFiles() throws {
    try LongRun.require()
    try withDesigns { folder, files in
      try forEverySeed(count: LongRun.choose(quick: 1, sample: 3, long: 40)) { draws in
        let (low, high) = (draws.int(in: 2...30), draws.int(in: 40...200))
        let settings = [
          "rtt=\(low)ms,\(high)ms", "valueSize=\(low)kB,\(high)kB", "rate=\(low)/s,\(high)/s",
        ]
        let vary = settings[draws.int(in: 0...2)]
        let seeds = ["--seeds", "\(draws.int(in: 1...1_000))"]
        let sweeps = try [files, Array(files.reversed())].map { order -> [JSONNode] in
          let words: [String] = ["sweep", "--vary", vary] + seeds + order
          return try document(words)["points"]?.elements ?? []
        }
        XCTAssertEqual(sweeps.map(\.count), [6, 6])
        for point in sweeps[0] {
          let design = try XCTUnwrap(point["design"]?.string)
          let twin = sweeps[1].first {
            $0["design"]?.string == design && $0["values"]?.strings == point["values"]?.strings
          }
          let figures = values(point["figures"])
          XCTAssertEqual(figures, values(twin?["figures"]), vary)
          let setting = "\(vary.prefix { $0 != "=" })=\(point["values"]?.strings?.first ?? "")"
          let run = try document(["run", "\(folder)/\(design).yaml", "--set", setting] + seeds)
          let scorecard = values(run["scorecard"])
          XCTAssertFalse(figures.isEmpty, vary)
          for (id, value) in figures {
            XCTAssertEqual(value, scorecard[id], "\(id) \(design) \(setting)")
          }
        }
      }
    }
  }

  func testTheChartOfDistanceFitsAScreenAndSaysHowEachDesignGrows() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = Array(files.prefix(2)) + ["--vary", "rtt=2ms..200ms", "--seeds", "1"]
      let screen = output(["sweep"] + options)
      XCTAssertEqual(output(["compare"] + options), screen)
      let lines = screen.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
      XCTAssertTrue(lines.count <= 35 && lines.allSatisfy { $0.count <= 80 }, screen)
      let parts = [
        "* wide: write 40", "o local: write", "# local: sync 10",
        "each write costs two round trips",
        "each write costs no round trip", "half a round trip later",
      ]
      let text = screen.replacing(/\s+/, with: " ")
      for part in parts { XCTAssertTrue(text.contains(part), "\(part)\n\(screen)") }
    }
  }

  func testTheVerdictSaysWhereLinesCrossAndWhereADesignBreaks() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = ["--vary", "rtt=2ms,100ms,3s", "--seeds", "1", "--set", "duration=40s"]
      let screen = output(["sweep", files[0], files[2]] + options)
      let parts = [
        "write latency cross between rtt=2ms and rtt=100ms: wide is lower before that",
        "fails | X wide",
        "In wide, etcd's timers hold up to rtt=100ms, and break at rtt=3s",
      ]
      let text = screen.replacing(/\s+/, with: " ")
      for part in parts { XCTAssertTrue(text.contains(part), "\(part)\n\(screen)") }
    }
  }

  func testADesignWhoseLineIsFlatHasItsOwnMovingFigureInTheVerdict() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = ["--vary", "rtt=10ms,100ms", "--seeds", "1", "--metric", "write,syncLag"]
      let text = output(["sweep", files[0], files[1]] + options).replacing(/\s+/, with: " ")
      XCTAssertTrue(text.contains(/In local, [^,]* stays [^,]*, and [^,]* rises from/), text)
    }
  }

  func testRoundTripsAreNotCountedIfOnlyOneLinkVaries() throws {
    try LongRun.require()
    try withDesigns { _, files in
      // No write uses the first link. Those from c use the second, and that from a to b too.
      for (ends, trend) in [(#""b", "c""#, "stays at about"), (#""a", "c""#, "rises from")] {
        let link = #"links=[{"between": [\#(ends)], "rtt": "80ms"}]"#
        let options = ["--set", link, "--vary", "links.0.rtt=80ms,300ms", "--seeds", "1"]
        let text = output(["sweep", files[0]] + options).replacing(/\s+/, with: " ")
        XCTAssertTrue(text.contains("The median write latency \(trend)"), text)
        XCTAssertFalse(text.contains("each write costs"), text)
      }
    }
  }

  func testTheLagMovesWithTheHubAlthoughEachRegionPoolsTwoSources() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = ["--set", "strategy=broker", "--vary", "hub=a,b,c", "--seeds", "1"]
      XCTAssertEqual(try charted(["sweep", files[1]] + options), ["lagMedian"])
    }
  }

  func testADesignThatIgnoresTheSettingGetsANoteAndNoFurtherLine() throws {
    try LongRun.require()
    try withDesigns { folder, files in
      let lists = Self.designs[1].value.replacing("peerWatch", with: "snapshotDiff")
      try write(Self.world + lists, to: "\(folder)/lists.yaml")
      let sweep = ["sweep", files[1], "\(folder)/lists.yaml", "--vary", "listEvery=500ms,2s"]
      let result = try document(sweep + ["--seeds", "1"])
      XCTAssertEqual(
        result["notes"]?.strings?.first, "`listEvery` changes none of the figures of local.")
      XCTAssertEqual(
        result["charted"]?.elements?.map { $0["figure"]?.string }, ["lagMedian", "lagMedian"])
      XCTAssertEqual(result["figures"]?.elements?.first?["movesIn"]?.elements?.map(\.integer), [1])
    }
  }

  func testAVariedRoundTripDoesNotMakeEqualLoadsDiffer() throws {
    try withFolder { folder in
      let regions = ["near": "us-east-1", "far": "us-east-1, us-east-2"]
      for (name, list) in regions {
        let rest = """
          groups: [{ name: etcd, members: { us-east-1: 1 } }]
          load: [{ from: us-east-1, arrivals: { fixed: 1/s } }]
          """
        try write("duration: 10s\nregions: [\(list)]\n\(rest)", to: "\(folder)/\(name).yaml")
      }
      let stage = Stage()
      let code = stage.run(
        "sweep", "\(folder)/near.yaml", "\(folder)/far.yaml", "--vary", "rtt=2ms,9ms", "--seeds",
        "1")
      XCTAssertEqual(code, .done, stage.complained)
      XCTAssertFalse(stage.complained.contains("different loads"), stage.complained)
    }
  }

  func testADesignWithoutTheKeyIsSimulatedOnceAndDrawnFlat() throws {
    try withDesigns { _, files in
      let table: [(vary: String, lacking: String)] = [
        ("strategy=peerWatch,broker", "wide"), ("federation.strategy=peerWatch,broker", "wide"),
        ("leader=a,b", "local"),
      ]
      for (vary, lacking) in table {
        let runs = RunLog()
        let stage = Stage(simulator: runs.simulator)
        let code = stage.run(["sweep", files[0], files[1], "--vary", vary, "--seeds", "1"])
        XCTAssertEqual(code, .done, stage.complained)
        XCTAssertEqual(runs.runs.count, 3, vary)
        XCTAssertTrue(stage.printed.contains("does not apply to \(lacking)"), stage.printed)
      }
      XCTAssertEqual(Stage().run("sweep", files[0], files[1], "--vary", "nowhere=1,2"), .badInput)
      let stage = Stage()
      stage.run("compare", files[0], files[1], "--vary", "rtt=1ms,2ms", "--baseline", "wide")
      XCTAssertTrue(stage.complained.contains("no option '--baseline'"), stage.complained)
    }
  }

  func testAMistakeIsReportedForTheDesignThatHasTheSetting() throws {
    try withDesigns { folder, files in
      let tuned = "groups: [{ name: own, perRegion: 1, heartbeat: 500ms, electionTimeout: 5s }]"
      try write(Self.world + tuned, to: "\(folder)/tuned.yaml")
      let table: [(vary: String, design: String)] = [
        ("electionTimeout=500ms,800ms", "tuned"), ("listEvery=1,2", "local"),
        ("federation.listEvry=1s,2s", "local"),
      ]
      for (vary, design) in table {
        let stage = Stage()
        let code = stage.run("sweep", files[0], "\(folder)/\(design).yaml", "--vary", vary)
        XCTAssertEqual(code, .badInput, vary)
        XCTAssertTrue(stage.complained.contains("scenario \(design) cannot"), stage.complained)
      }
    }
  }

  func testADesignThatNeverWorksComesFirst() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = ["--vary", "rtt=3s,4s", "--seeds", "1", "--set", "duration=40s"]
      let sweep = ["sweep", files[1], files[0]] + options
      let screen = output(sweep)
      XCTAssertTrue(screen.contains(/fails \|X +X wide\n/), screen)
      XCTAssertTrue(screen.contains("\n\nIn wide, etcd's timers break at every point"), screen)
      XCTAssertTrue(output(sweep + ["--format", "csv"]).contains(",elections fail\n"))
      XCTAssertEqual(try charted(["sweep", files[0]] + options), ["apiDowntime"])
      let loss =
        #"faults=[{"at": "0s", "kind": "crash", "target": "a"}, "#
        + #"{"at": "0s", "kind": "crash", "target": "b"}]"#
      let words = ["--vary", "rtt=5ms,9ms", "--seeds", "1", "--set", "duration=30s", "--set", loss]
      XCTAssertTrue(output(["sweep", files[0]] + words).contains("every point (no answer)"))
    }
  }

  func testADesignWithoutTheChartedFigureShowsWhatItPaysInstead() throws {
    try LongRun.require()
    try withDesigns { folder, files in
      let reads = Self.world.replacing("everywhere,", with: "a, operation: serializableGet,")
      try write(reads + Self.designs[0].value, to: "\(folder)/reads.yaml")
      let sweep = ["sweep", "--seeds", "1", files[0]]
      XCTAssertEqual(
        try charted(sweep + ["\(folder)/reads.yaml", "--vary", "rtt=5ms,50ms"]),
        ["writeMedian", "serializableReadMedian"])
      let fault = #"faults=[{"at": "5s", "for": "20s", "kind": "partition", "isolate": "c"}]"#
      let options = ["--set", fault, "--set", "duration=50s", "--vary", "streamDeadAfter=2s,45s"]
      XCTAssertEqual(try charted(sweep + [files[1]] + options).first, "apiDowntime")
    }
  }

  func testTheFilesOfOneDesignBeginWithTheMetricThatMovesMost() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let fault = #"faults=[{"at": "5s", "for": "1s", "kind": "partition", "isolate": "c"}]"#
      let options = ["--set", fault, "--set", "duration=20s", "--vary", "faults.0.for=1s,8s"]
      let point = try document(["sweep", files[0], "--seeds", "1"] + options)["points"]?.elements
      XCTAssertEqual(point?.first?["numbers"]?.elements?.first?["metric"]?.string, "client.outage")
    }
  }

  func testTheVerdictNamesAPlateauAndDowntimeWithoutAFault() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let table: [(vary: String, part: String)] = [
        ("network.loss=0%,1%,20%", "breaks at"),
        ("bandwidth=500kbit/s,1Gbit/s,10Gbit/s", "bandwidth=1Gbit/s, where it levels off"),
      ]
      for (vary, part) in table {
        let screen = output(["sweep", files[0], "--seeds", "1", "--vary", vary])
        XCTAssertTrue(screen.replacing(/\s+/, with: " ").contains(part), screen)
      }
    }
  }

  func testASearchLeavesOutADesignThatLacksItsMetric() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = [
        "--vary", "rtt=10ms..90ms", "--seeds", "1", "--find", "federation.syncLag p50 < 1s",
      ]
      let text = output(["sweep", files[0], files[1]] + options).replacing(/\s+/, with: " ")
      XCTAssertTrue(text.contains(/^In local, .* everywhere.*In wide, there is no value/), text)
    }
  }

  func testAFederationsSweepChartsWhatMoves() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let options = [
        "sweep", files[1], "--vary", "strategy=peerWatch,snapshotDiff", "--seeds", "1",
      ]
      let table = [([], "lagMedian"), (["--metric", "write"], "client.write.latency.p50")]
      for (more, figure) in table {
        XCTAssertEqual(try charted(options + more), [figure])
      }
    }
  }

  func testEveryFormatShardsAndASearchHaveAllDesigns() throws {
    try LongRun.require()
    try withDesigns { folder, files in
      let sweep = ["sweep", files[0], files[1], "--vary", "rtt=10ms..90ms", "--seeds", "1"]
      let search = sweep + ["--find", "client.write.latency p50 < 50ms"]
      let screen = output(search + ["--html", "\(folder)/page.html"])
      let text = screen.replacing(/\s+/, with: " ")
      XCTAssertTrue(text.contains(/In wide, .* holds up to rtt=2.* In local, .* everywhere/), text)
      XCTAssertEqual(try read("\(folder)/page.html").ranges(of: "class=\"boundary\"").count, 1)
      let kept = search + ["--keep", "\(folder)/runs"]
      for shard in ["0/2", "1/2"] { _ = output(kept + ["--shard", shard]) }
      let runs = RunLog()
      let merge = Stage(simulator: runs.simulator)
      merge.run(kept + ["--format", "json", "--output", "\(folder)/sweep.json"])
      XCTAssertEqual(
        [merge.printed, output(["report", "\(folder)/sweep.json"])], [screen, screen])
      XCTAssertEqual(runs.runs.count, 0)
      let csv = output(kept + ["--format", "csv"])
      XCTAssertTrue(csv.hasPrefix("design,rtt,metric,") && csv.contains("\nlocal,10ms,"), csv)
      XCTAssertTrue(output(kept + ["--format", "markdown"]).contains("local: write"))
    }
  }

  func testTheLatencyChartHasEveryDesignTwiceAndTheFirstScreenOffersIt() throws {
    try LongRun.require()
    try withDesigns { _, files in
      let compare = ["compare", files[0], files[1], "--seeds", "1"]
      XCTAssertTrue(output(compare).contains("--chart latency"))
      let screen = output(compare + ["--chart", "latency"])
      for part in [" wide |", "local |", "write latency", "over time", "wide (*)", "local (o)"] {
        XCTAssertTrue(screen.contains(part), "\(part)\n\(screen)")
      }
    }
  }
}
