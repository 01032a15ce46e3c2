import FedsimResults
import FedsimRunner
import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// The ways to start without writing JSON: `import`, YAML, and the options of a what-if.
final class StartingPointTests: XCTestCase {
  private struct Measured: Decodable {
    var regions: [String]?
    /// The median write latency in milliseconds of the clients at each member, and of all.
    var writeMedians: [Double]
  }

  func testTheCommandThatAnImportSuggestsComparesLeaderChanges() throws {
    let programs = try Programs.release()
    try withFolder { folder in
      try write(",a,b,c\na,,9,16\nb,9,,21\nc,16,21,\n", to: "\(folder)/ping.csv")
      let summary = try programs.run(
        "fedsim import Benchmarks/import/longer-stalls/*.txt --regions site-a,site-b,site-c "
          + "--matrix \(folder)/ping.csv -o \(folder)/a.yaml"
      ).output
      XCTAssert(
        summary.contains(/\d+\ssimulated\sleader\schanges,\swhere\sthe\sobserved/), summary)
      XCTAssert(try read("\(folder)/a.yaml").contains("[site-b, site-c], rtt: 21ms"))
      let command = try XCTUnwrap(summary.firstMatch(of: /fedsim compare .*electionTimeout.*/))
      let screen = try programs.run(command.output + " --seeds 1").output.replacing("\n", with: " ")
      XCTAssert(screen.contains(/changes \d+ times in electionTimeout=1s, and never in/), screen)
    }
  }

  /// The files are the output of real clusters, whose clients measured the medians.
  func testImportedClustersHaveTheLatencyThatWasMeasured() throws {
    let programs = try Programs.release()
    let measured = try JSONDecoder().decode(
      [String: Measured].self,
      from: Data(Repository.text(of: "Benchmarks/import/measured.json").utf8))
    for (name, truth) in measured {
      func rows(_ options: String) throws -> [(name: Substring, numbers: [Double])] {
        let result = try programs.run(
          "fedsim import Benchmarks/import/\(name)/* \(options) 2>&1 >/dev/null")
        return result.output.matches(of: /(?m)^write, (\S+)(.*)$/).map { match in
          (match.1, match.2.split(separator: " ").compactMap { Double($0) })
        }
      }
      let all = try XCTUnwrap(rows("").last).numbers
      XCTAssertTrue(all[1]...all[2] ~= truth.writeMedians[3], "\(name): \(all)")
      guard let regions = truth.regions else { continue }
      let named = try rows("--regions " + regions.joined(separator: ","))
      for (region, median) in zip(regions + ["all"], truth.writeMedians) {
        let row = try XCTUnwrap(named.first { $0.name == region })
        XCTAssertEqual(row.numbers[0], median, accuracy: median * 0.1, "\(name), \(region)")
      }
    }
  }

  func testTheCommandsThatAnImportSuggestsWork() throws {
    try withFolder { folder in
      let (programs, files) = (
        try Programs.release(), Repository.root.path + "/Benchmarks/import/own"
      )
      let result = try programs.run("cat \(files)/* | fedsim import - -o mine.yaml", in: folder)
      XCTAssertTrue(result.output.contains("observed median"), result.output)
      XCTAssertTrue(try read(folder + "/mine.yaml").hasPrefix("# Written by"))
      let commands = result.output.components(separatedBy: "other layouts:\n").dropFirst().joined()
        .split(separator: "\n")
      XCTAssertEqual(commands.count, 4)
      for command in commands.dropLast() {
        let words = command.split(separator: " ").dropFirst()
          .map { $0.replacing("mine", with: folder + "/mine") }.map(String.init)
        XCTAssertEqual(Stage().run(words), .done, String(command))
      }
      XCTAssertEqual(
        Stage().run("import", files + "/m0.txt", "-o", folder + "/mine.yaml"), .cannotCreateOutput)
    }
  }

  func testImportedClustersRunAndQuietKeepsTheWarnings() throws {
    try withFolder { folder in
      for region in ["us-east-1", "eu-west-1"] {
        try write(
          "NAME STATUS ROLES AGE VERSION REGION\n\(region) NotReady master 1d v1.30.1 \(region)\n",
          to: "\(folder)/\(region)")
      }
      let (stage, fleet) = (Stage(), folder + "/fleet.yaml")
      XCTAssertEqual(
        stage.run("import", folder + "/us-east-1", folder + "/eu-west-1", "-q", "-o", fleet), .done)
      XCTAssertTrue(stage.complained.contains("1 node is NotReady"), stage.complained)
      XCTAssertTrue(try read(fleet).contains("name: cluster-2"))
      XCTAssertEqual(Stage().run("run", fleet, "--set", "duration=3s", "--seeds", "1"), .done)
    }
  }

  func testARefusalNamesOnlyItsCause() throws {
    let rows: KeyValuePairs<String, String> = [
      "kubernetes: { controlPlane: [aws:us-east-1], nodes: 6 }": "not a list",
      "kubernetes:\n  nodes: {{ .Values.nodes }}": "a template that has not been rendered",
      """
      duration: 6s
      regions: [aws:us-east-1]
      groups: [{ name: etcd, members: { aws:us-east-1: 3 } }]
      load: [{ from: everywhere, arrivals: { poisson: "1,000/s" } }]
      expect: [{ metric: client.write.latency, stat: p50, below: 1s }]
      """: "must not contain a comma",
    ]
    try withFolder { folder in
      for (text, cause) in rows {
        try write(text, to: folder + "/s.yaml")
        let stage = Stage()
        XCTAssertEqual(stage.run("validate", folder + "/s.yaml"), .badInput)
        let output = stage.complained
        XCTAssertTrue(output.contains(cause) && output.contains(": 1 error;"), output)
      }
    }
  }

  func testASavedWhatIfIsTheSameScenario() throws {
    let members = ["run", "--members", "us-east-1=2,eu-west-1", "--set", "heartbeat=50ms"]
    let options: [[String]] = [
      [], ["--users", "us-west-2=3", "--lose", "us-east-1", "--for", "20s"],
      ["--nodes", "5", "--users", "eu-central-1", "--lose", "eu-west-1"],
      ["--nodes", "us-west-2=4"],
    ]
    for (extra, suffix) in zip(options, ["json", "yaml", "yaml", "json"]) {
      try withFolder { folder in
        let (first, second, path) = (Stage(), Stage(), "\(folder)/what-if.\(suffix)")
        XCTAssertEqual(
          first.run(members + extra + ["--format", "json", "--save-scenario", path]), .done,
          first.complained)
        XCTAssertEqual(Stage().run(members + ["--save-scenario", path]), .cannotCreateOutput)
        second.run("run", path, "--format", "json")
        XCTAssertEqual(first.printed, second.printed)
      }
    }
  }

  func testPlanTakesAKubernetesClusterAsTheCurrentLayout() throws {
    try LongRun.require()
    try withFolder { folder in
      let stage = Stage()
      stage.run(
        "plan", "--current", "builtin:kubernetes", "--regions", "us-east-1,us-west-2,eu-west-1",
        "--save", folder)
      XCTAssertTrue(stage.printed.contains(" current "), stage.complained + stage.printed)
      let etcd = Stage()
      etcd.run(
        "plan", "--current", "builtin:kubernetes", "--regions", "us-east-1", "--rpo", "0", "--save",
        folder)
      XCTAssertTrue(etcd.printed.contains("today's layout"), etcd.complained + etcd.printed)
    }
  }

  func testCompareVariesOneScenario() {
    let stage = Stage()
    let vary = ["--vary", "groups.0.leader=us-east-1,eu-west-1", "--vary", "rate=10/s,20/s"]
    XCTAssertEqual(
      stage.run(["compare", "--members", "us-east-1=2,eu-west-1", "--format", "csv"] + vary), .done)
    XCTAssertEqual(
      Set(stage.printed.matches(of: /leader=[a-z0-9-]+,rate=\d+/).map(\.output)).count, 4)
  }

  func testOptionsThatDoNotFitTogetherAreExplained() {
    let rows: KeyValuePairs<String, String> = [
      "run --users us-east-1": "needs '--members'",
      "run --members us-east-1 --for 1m": "needs '--lose'",
      "run x.json --members us-east-1": "not both", "run --members us-eest-1": "mean 'us-east-1'",
      "run --members us-east-1 --lose eu-west-1": "Valid values: aws:us-east-1",
      "compare --members us-east-1": "with '--vary' what",
      "compare a b --vary seed=1,2 --baseline a": "no option",
      "compare a --vary seed=1,2,3 --vary rtt=1ms,2ms": "fedsim sweep",
    ]
    for (command, phrase) in rows {
      let stage = Stage()
      XCTAssertEqual(stage.run(command.split(separator: " ").map(String.init)), .usage, command)
      XCTAssertTrue(stage.complained.replacing("\n", with: " ").contains(phrase), stage.complained)
    }
  }

  func testAFolderContributesItsYAMLScenariosAndSkipsOtherYAML() throws {
    try withFolder { folder in
      try write("groups:\n- name: alerts\n", to: folder + "/a.yaml")
      XCTAssertEqual(Stage().run("run", folder), .noInput)
      for name in ["b.yml", "c.yaml", "c.json"] {
        Stage().run("new", "three-zones", "-o", "\(folder)/\(name)")
      }
      let stage = Stage()
      XCTAssertEqual(stage.run("validate", folder), .done)
      XCTAssertTrue(stage.complained.contains("a.yaml' and 1 more"), stage.complained)
      XCTAssertTrue((stage.printed + stage.complained).contains("b.yml"), stage.printed)
    }
  }
}
