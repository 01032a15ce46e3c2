import FedsimExperiments
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimRunner
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimSimulationSupport
import FedsimTestSupport
import FedsimText
import Foundation
import Synchronization
import XCTest

@testable import FedsimCommands

/// Sends awkward names through every output format.
final class AwkwardNameTests: XCTestCase {
  private static let documents = ["text", "json", "csv", "markdown"]
  private static let formats = documents + ["svg"] + ToolFormat.severalRuns.map(\.rawValue)

  private func json(_ text: String) -> String { JSONNode.string(text).text(.compact) }

  /// Returns a scenario with overlapping and repeated faults, and an expectation that fails.
  private func scenario(regions: [String], group: String, _ draws: inout Draws) -> String {
    let (names, load) = (regions.map(json), json(AwkwardText.name(&draws)))
    let links = (0..<3).map {
      #"{ "between": [\#(names[$0]), \#(names[($0 + 1) % 3])], "rtt": "9ms" }"#
    }
    return """
      { "title": \(json(AwkwardText.text(&draws))), "question": \(json(AwkwardText.text(&draws))),
        "duration": "7s", "warmup": "2s",
        "links": [\(links.joined(separator: ", "))],
        "regions": [\(names.map { "{ \"name\": \($0) }" }.joined(separator: ", "))],
        "groups": [{ "name": \(json(group)), "leader": \(names[0]),
          "members": { \(names.map { "\($0): 1" }.joined(separator: ", ")) } }],
        "load": [{ "name": \(load), "from": "everywhere", "arrivals": { "poisson": "5/s" },
          "operation": "put" }],
        "faults": [
          { "id": \(json(AwkwardText.name(&draws))), "at": "3s", "for": "2s", "kind": "partition",
            "isolate": \(names[1]) },
          { "at": "4s", "for": "1500ms", "every": "2s", "kind": "slowDisk", "target": "leader",
            "extra": "1ms" }],
        "expect": [{ "metric": "client.write.latency", "stat": "p50", "below": "1us",
          "where": { "load": \(load), "region": \(names[0]) } }] }
      """
  }

  private func regions(_ draws: inout Draws) -> [String] {
    (1...3).map { AwkwardText.name(&draws) + "\($0)" }
  }

  /// Runs a command in each format, and writes its output and its page into `folder`.
  private func publish(
    _ words: [String], as name: String, _ formats: [String], in folder: String
  ) throws {
    let cache = Mutex<[String: SeedResult]>([:])
    let simulator = Simulator(
      run: { plan, seed, control throws(SimulatorBug) in
        let key = plan.digestText
        if let known = cache.withLock({ $0[key] }) { return known }
        let result = try Simulator.fastest.run(plan, seed, control)
        cache.withLock { $0[key] = result }
        return result
      }, outcome: Simulator.experiments.outcome)
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    for format in formats {
      let stage = Stage(simulator: simulator)
      let page = format == "text" ? ["--html", "\(folder)/\(name).html"] : []
      let status = stage.run(words + page + ["--seeds", "1", "--format", format, "-v"])
      XCTAssertTrue([.done, .expectationFailed].contains(status), stage.complained)
      XCTAssertEqual(terminalSafe(stage.complained, keeping: ["\n"]), stage.complained)
      try write(stage.printed, to: "\(folder)/\(name).\(format)")
    }
  }

  func testRunCompareAndSweep() throws {
    try LongRun.require()
    try forEverySeed(count: LongRun.isSample ? 1 : 4) { draws in
      try withFolder { folder in
        let (regions, group) = (regions(&draws), AwkwardText.name(&draws))
        let name = AwkwardText.fileName(&draws) + ".json"
        let files = ["a", "b"].map { "\(folder)/\($0)/\(name)" }
        for file in files {
          try FileManager.default.createDirectory(
            atPath: file.folderName, withIntermediateDirectories: true)
        }
        let text = scenario(regions: regions, group: group, &draws)
        for file in files { try write(text, to: file) }
        let out = folder + "/out"
        try publish(
          ["run", files[0], "--chart", "all", "--by", "region"], as: "one",
          Self.formats + ["hgrm"], in: out)
        try publish(["run"] + files, as: "run", Self.formats, in: out)
        try publish(["compare"] + files, as: "compare", Self.formats, in: out)
        let leaders = "groups.0.leader=\(json(regions[0])),\(json(regions[2]))"
        try publish(["sweep", files[0], "--vary", leaders], as: "sweep", Self.formats, in: out)
        try FormatChecker.check(out)
        let label = terminalSafe(String(name.unicodeScalars.dropLast(5))) + "-2"
        XCTAssertTrue(try read(out + "/run.text").contains("\n\(label)\n"))
      }
    }
  }

  func testPlan() throws {
    try LongRun.require()
    try forEverySeed(count: 1) { draws in
      try withFolder { folder in
        let regions = regions(&draws)
        let current = "\(folder)/\(AwkwardText.fileName(&draws)).json"
        try write(scenario(regions: regions, group: AwkwardText.name(&draws), &draws), to: current)
        let saved = "\(folder)/\(AwkwardText.fileName(&draws))"
        var words = ["plan", "--current", current, "--save", saved, "--rate", "3"]
        if LongRun.isSample { words += ["--survive", "zone", "--client-timeout", "2s"] }
        try publish(words, as: "plan", Self.documents, in: folder + "/out")
        try FormatChecker.check(folder + "/out")
        let command = try XCTUnwrap(read(folder + "/out/plan.text").split(separator: "\n").last)
        let script = "fedsim() { shift; ls -- \"$@\"; }\n\(command)\n"
        let listed = try ExternalTool("sh").run(["-s"], input: script)
        XCTAssertEqual(listed.status, 0, listed.output)
      }
    }
  }
}
