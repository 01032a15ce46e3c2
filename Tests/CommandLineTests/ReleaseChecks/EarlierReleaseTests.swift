import FedsimResults
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

@testable import FedsimCommands

/// Checks compatibility with earlier releases. Each folder of `Releases` is named after a release's
/// commit, and holds its command lines with their exit codes. The files in `saved` are what that
/// release wrote to `out` for them.
final class EarlierReleaseTests: XCTestCase {
  private static let folder: URL = Repository.root.appending(
    path: "Tests/CommandLineTests/Releases")

  private func releases() throws -> [URL] {
    let names = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path).sorted()
    XCTAssertGreaterThanOrEqual(names.count, 9)
    return names.map { Self.folder.appending(path: $0) }
  }

  func testCommandsKeepTheirExitCodesKeysAndColumns() throws {
    for release in try releases() {
      try run(release) { folder in
        try checkKeysAndColumns(in: folder, of: release.lastPathComponent)
        guard release.lastPathComponent == "0f295fa7" else { return }
        // This release's commands write every kind of file, and each must record its version.
        let files = try FileManager.default.subpathsOfDirectory(atPath: "\(folder)/out")
        for name in files where name.hasSuffix(".json") && !name.hasPrefix("new") {
          let text = try read("\(folder)/out/\(name)")
          XCTAssertTrue(
            text.contains("\"\(Tool.version)\"") && text.contains("\"traceFormat\""), name)
        }
      }
    }
  }

  func testTheExternalCommandLinesKeepTheirExitCodes() throws {
    let external = try SharedFolder.item(at: "released")
    // The test above runs the repository's own lines.
    let own = try releases().flatMap { try commandLines(in: $0.path) }
    var triedFlags = Set(own.flatMap { planFlags(in: $0.command) })
    /// CI's sample leaves out a plan for Kubernetes if all of its flags have been tried.
    func isNeeded(_ command: String) -> Bool {
      let flags = planFlags(in: command)
      defer { triedFlags.formUnion(flags) }
      let plansKubernetes = command.contains(/^fedsim plan .*(--nodes|--current \S*application)/)
      return !LongRun.isSample || !plansKubernetes || !flags.isSubset(of: triedFlags)
    }
    let names = try FileManager.default.contentsOfDirectory(atPath: external.path).sorted()
    XCTAssertGreaterThanOrEqual(names.count, 8)
    for name in names { try run(external.appending(path: name), only: isNeeded) { _ in } }
  }

  /// Checks that each file in `out` has the keys or columns of its namesake in `saved`.
  private func checkKeysAndColumns(in folder: String, of release: String) throws {
    let names = try FileManager.default.contentsOfDirectory(atPath: "\(folder)/saved")
    for name in names where name.hasSuffix(".json") || name.hasSuffix(".csv") {
      let (old, new) = (try read("\(folder)/saved/\(name)"), try read("\(folder)/out/\(name)"))
      if name.hasSuffix(".csv") {
        XCTAssertTrue(new.hasPrefix(old.prefix { $0 != "\n" }), name)
      } else if !name.contains("failure") {
        XCTAssertEqual(try keys(old).subtracting(keys(new)), [], "\(release) \(name)")
      }
    }
  }

  /// This is the quick form of the tests above, which simulates nothing.
  func testCommandsStillParseAndSavedFilesStillOpen() throws {
    for release in try releases() {
      try withFolder { folder in
        let lines = try commandLines(in: release.path).filter { $0.status != "64" }
        let script = lines.map(\.command).joined(separator: "\n")
        XCTAssertEqual(try usageErrors(in: script, folder: folder), [], release.lastPathComponent)
      }
      let saved = release.appending(path: "saved").path
      for name in try FileManager.default.contentsOfDirectory(atPath: saved) {
        let isReport = ["result.json", "comparison.json", "sweep.json"].contains(
          where: name.hasSuffix)
        guard isReport || name.hasSuffix(".yaml") else { continue }
        let stage = Stage()
        XCTAssertEqual(
          stage.run(isReport ? "report" : "validate", "\(saved)/\(name)"), .done, stage.complained)
      }
    }
  }

  func testSavedFilesAreValidUnderTodaysSchemas() throws {
    let python = try ExternalTool.python(with: "jsonschema")
    let script = """
      import json, sys, jsonschema
      jsonschema.validate(json.load(open(sys.argv[1])), json.load(sys.stdin))
      """
    var count = 0
    for saved in try releases().map({ $0.appending(path: "saved").path }) {
      for name in try FileManager.default.contentsOfDirectory(atPath: saved) {
        guard let kind = ["result", "sweep", "plan"].first(where: { name.hasSuffix("\($0).json") })
        else { continue }
        let stage = Stage()
        stage.run("schema", kind)
        let result = try python.run(["-c", script, "\(saved)/\(name)"], input: stage.printed)
        XCTAssertEqual(result.status, 0, "\(saved)/\(name): \(result.output.prefix(600))")
        count += 1
      }
    }
    XCTAssertGreaterThanOrEqual(count, 6)
  }

  /// Both results are of the same scenario, so neither can be the better design.
  func testTheLatenciesOfTheFirstReleaseAreNotJudgedAgainstNewOnes() throws {
    let files = ["0f295fa7", "a0fafcf"].map {
      Self.folder.appending(path: "\($0)/saved/outage.result.json").path
    }
    let stage = Stage()
    stage.run("compare", files[0], files[1], "--chart", "table")
    let lines = stage.printed.split(separator: "\n")
    let latencies = lines.filter { $0.hasPrefix("write p") }
    XCTAssertEqual(latencies.count, 4, stage.printed)
    XCTAssertFalse(latencies.contains { $0.contains(/better|worse/) }, stage.printed)
    let phases = lines.filter { $0.hasPrefix("  before the fault") }
    XCTAssertEqual(phases.map { $0.contains("not measured") }, [true, true], stage.printed)
    XCTAssertTrue(stage.printed.contains("no design is ranked"), stage.printed)
    let other = Stage()
    other.run("compare", files[0], files[1], "--chart", "answer,why")
    XCTAssertTrue(other.printed.contains(/write, p99 .* not measured/), other.printed)
    XCTAssertFalse(other.printed.contains("latency before the fault"), other.printed)
    let page = Stage()
    page.run("compare", files[0], files[1], "--format", "html")
    XCTAssertTrue(page.printed.contains("Mean write latency, all regions"))
  }

  /// A lookup by `id`, `stat` and `labels` that takes the first match gets the whole run.
  func testTheRowOfTheWholeRunComesBeforeThoseOfItsPhases() throws {
    let saved = Self.folder.appending(path: "0f295fa7/saved/outage.result.json").path
    let stage = Stage()
    stage.run("compare", saved, saved, "--format", "json")
    let document =
      try JSONSerialization.jsonObject(with: Data(stage.printed.utf8)) as? [String: Any]
    let rows = (document?["rows"] as? [[String: Any]] ?? []).filter {
      $0["id"] as? String == "client.write.latency" && $0["stat"] as? String == "p99"
    }
    XCTAssertEqual(
      rows.map { $0["phase"] as? String }.prefix(2), [nil, "normal"], stage.complained)
  }

  /// The command lines whose scenario expects a result that was wrong, with their exit codes today.
  ///
  /// These expect that a put is lost which a follower forwards into a cut of 4 s. A real etcd
  /// commits such writes after the cut, as in `one-way-follower` of Benchmarks/real.
  private static let correctedStatuses: [String: String] = [
    "fedsim run stretched.yaml --seeds 1 --chart objects --accessible --expect 'store.alarms <= 0'":
      "1",
    "fedsim compare stretched.yaml federated.yaml --seeds 1 --chart objects,latency": "1",
  ]

  /// Returns the lines of `commands.txt` in `folder`.
  private func commandLines(in folder: String) throws -> [(status: String, command: String)] {
    try read("\(folder)/commands.txt").split(separator: "\n").filter { $0.first != "#" }.map {
      let parts = $0.split(separator: "\t", maxSplits: 1)
      return (String(parts[0]), String(parts[1]))
    }
  }

  /// Runs `commands.txt` in a copy of `release`, and passes the copy to `check`. In CI's sample,
  /// plans for Kubernetes in several regions get `--quick`.
  private func run(
    _ release: URL, only isNeeded: ((String) -> Bool)? = nil,
    check: (String) throws -> Void
  ) throws {
    let programs = try Programs.release()
    try withFolder { folder in
      _ = try programs.run("cp -R '\(release.path)'/. . && chmod -R u+w . && mkdir out", in: folder)
      for (status, released) in try commandLines(in: folder) where isNeeded?(released) ?? true {
        let isQuick = LongRun.isSample && released.contains(/^fedsim plan --users \S*,.*--nodes/)
        let command = isQuick ? released + " --quick" : released
        let result = try programs.run("REPO='\(Repository.root.path)'; \(command)", in: folder)
        // An input that the release refused as invalid may be accepted now.
        let accepted =
          status == "65" ? [status, "0"] : [Self.correctedStatuses[released] ?? status]
        XCTAssertTrue(
          accepted.contains("\(result.status)"),
          "`\(command)` exits with \(result.status), not \(status)\n\(result.output.suffix(600))")
      }
      try check(folder)
    }
  }

  /// Returns the flags of `command` if it is a plan.
  private func planFlags(in command: String) -> Set<Substring> {
    guard command.hasPrefix("fedsim plan ") else { return [] }
    return Set(command.split(separator: " ").filter { $0.hasPrefix("--") })
  }

  /// Returns the path of every key in a JSON text, without array indexes.
  private func keys(_ text: String) throws -> Set<String> {
    func keys(_ value: Any, _ path: String) -> [String] {
      if let array = value as? [Any] { return array.flatMap { keys($0, path) } }
      return (value as? [String: Any] ?? [:]).flatMap {
        ["\(path).\($0)"] + keys($1, "\(path).\($0)")
      }
    }
    return Set(keys(try JSONSerialization.jsonObject(with: Data(text.utf8)), ""))
  }
}
