import FedsimClusterImport
import FedsimJSON
import FedsimSimKernel
import FedsimTestSupport
import XCTest

final class ClusterImportTests: XCTestCase {
  private typealias Files = ClusterFiles

  func testEverySubsetGivesAValidScenarioWithoutNamesOrAddresses() throws {
    try LongRun.require()
    for subset in 1..<(1 << Files.all.count) {
      let files = Files.all.indices.filter { subset >> $0 & 1 == 1 }.map {
        Array(Files.all[$0].utf8)
      }
      let cluster = try imported(files)
      try tree(cluster.text)
      let output = cluster.text + cluster.summary + cluster.warnings.joined()
      XCTAssertFalse(output.contains("secret") || output.contains("10.9."), output)
      XCTAssertEqual(try imported(files.reversed()).summary.count, cluster.summary.count)
    }
  }

  func testMembersArePlacedOnTheirNodesAndSettingsAreRead() throws {
    let cluster = try imported(Files.all.map { Array($0.utf8) })
    let kubernetes = try tree(cluster.text)["kubernetes"]
    XCTAssertEqual(
      json(kubernetes?["nodes"]), #"{"aws:us-east-1":2,"aws:us-west-2":2,"aws:eu-west-1":2}"#)
    XCTAssertEqual(kubernetes?["version"]?.string, "1.31")
    XCTAssertEqual(
      ["leader", "version", "heartbeat", "electionTimeout"].map {
        kubernetes?["etcd"]?[$0]?.string
      },
      ["aws:us-west-2", "3.5.12", "250ms", "2.5s"])
    // One stall in ten million is kept, and the last bucket ends at 16 s.
    XCTAssertEqual(json(kubernetes?["etcd"]?["disk"]?["default"]?.elements?.last), #"[1,"16.4s"]"#)
    XCTAssertEqual(cluster.advice?.reason, "scrape the other etcd members too")
  }

  func testAPasteOfAllFilesWithPromptsEqualsTheFiles() throws {
    let paste = Files.all.map { "[root@secret ~]# some command {x}\n" + $0 }.joined() + "$ "
    let expected = try imported(Files.all.map { Array($0.utf8) }).text
    XCTAssertEqual(try imported(paste).text, expected)
    XCTAssertEqual(try imported(paste.replacing("\n", with: "\r\n")).text, expected)
    let utf16: [UInt8] = [0xFF, 0xFE] + paste.utf8.flatMap { byte -> [UInt8] in [byte, 0] }
    XCTAssertEqual(try imported([utf16]).text, expected)
  }

  func testIdsMatchInEveryNotation() throws {
    let spellings: [(UInt64) -> String] = [
      { "\"\($0)\"" }, { "\"\(String($0, radix: 16))\"" }, { "\(Double($0))" },
    ]
    for spelling in spellings {
      let members = Files.ids.reduce(Files.members) { $0.replacing("\($1)", with: spelling($1)) }
      XCTAssertEqual(
        try imported(members, Files.status, Files.scrape(of: 2)).text,
        try imported(Files.members, Files.status, Files.scrape(of: 2)).text)
    }
  }

  func testTruncatedListsKeepTheirCompleteItemsAndWarn() throws {
    let cluster = try imported(String(Files.nodes.dropLast(60)))
    XCTAssertTrue(cluster.summary.hasPrefix("Imported 8 nodes"), cluster.summary)
    XCTAssertTrue(cluster.warnings[0].contains("cut off or damaged"), cluster.warnings[0])
  }

  func testAPartialStatusDoesNotShrinkTheControlPlane() throws {
    let status = String(Files.status.prefix { $0 != "}" }) + #"},"version":"3.5.12"}}]"#
    for partial in [status, String(Files.members.dropLast(30))] {
      let cluster = try imported(Files.nodes, partial)
      XCTAssertEqual(try tree(cluster.text)["kubernetes"]?["controlPlane"]?.members?.count, 3)
      XCTAssertEqual(cluster.advice?.command.contains("member list"), true)
    }
  }

  func testAGuessedRegionIsMarkedAsAssumed() throws {
    let elsewhere = Files.status.replacing("10.9.0.", with: "10.9.1.")
    let cluster = try imported(Files.nodes, elsewhere)
    XCTAssertTrue(cluster.warnings.joined().contains("3 of 3 members is a guess"))
    XCTAssertTrue(cluster.text.contains("assumed: the leader matches no node"))
  }

  func testScrapesOfOneFileAreToldApartByTheirOrder() throws {
    let scrapes = (0..<3).map { member in
      Files.scrape(of: member).split(separator: "\n").filter { $0.contains(/To=|_id/) }
        .map { $0 + "\n" }.joined()
    }
    XCTAssertEqual(
      try imported(scrapes.joined()).text,
      try imported(scrapes[0], scrapes[1], scrapes[2]).text)
  }

  func testRatesComeFromTheAgeOrFromTwoScrapes() throws {
    func rates(_ cluster: ImportedScenario) throws -> [String?] {
      (try tree(cluster.text)["load"]?.elements ?? []).filter {
        $0["operation"]?.string == "put"
      }
      .map { $0["arrivals"]?["poisson"]?.string }
    }
    let (first, second) = (Files.scrape(of: 0), Files.scrape(of: 0, age: 3_060, writes: 66_000))
    XCTAssertEqual(try rates(imported(first)), ["20.0/s", "10.0/s", "10.0/s"])
    XCTAssertEqual(
      try rates(imported(second, first, interval: 60_000_000_000)), ["100/s", "50.0/s", "50.0/s"])
    // Three nodes and their control plane write 1.9 times per second in the simulation.
    let nodes = Files.list(
      (0..<3).map { Files.node($0, labels: #""kubernetes.io/role": "master""#) })
    XCTAssertEqual(try rates(imported(first, nodes)).first, "19.0/s")
  }

  func testNamedRegionsUseTheCatalogUnlessTheScrapesContradictIt() throws {
    func cluster(_ regions: [String]) throws -> ImportedScenario {
      try imported(
        Files.members, Files.scrape(of: 0),
        regions: regions.map { RegionAssignment(key: nil, region: "aws:" + $0) })
    }
    XCTAssertNil(try tree(cluster(Files.regions).text)["links"])
    let wrong = try cluster(["us-east-1", "us-east-2", "eu-west-1"])
    XCTAssertEqual(try tree(wrong.text)["links"]?.elements?.count, 1)
    XCTAssertTrue(wrong.warnings.joined().contains("check the region of each member"))
  }

  func testLabelsOfOtherKinds() throws {
    let (old, new) = ("failure-domain.beta.kubernetes.io/", "topology.kubernetes.io/")
    let rows: [(labels: String, provider: String, region: String)] = [
      (
        #""\#(old)region": "eu-west-1", "\#(new)region": "us-east-1""#, "aws:///",
        #""aws:eu-west-1""#
      ),
      (
        #""\#(new)zone": "europe-west1-b""#, "gce://p",
        #"{"name":"gcp:europe-west1","zones":1,"zoneNames":["europe-west1-b"]}"#
      ),
      (#""\#(new)region": "sfo2""#, "digitalocean://1", #""sfo2""#),
      (#""\#(new)region": "us-east""#, "linode://1", #""site-us-east""#),
      (#""\#(new)region": "dc.secret.example""#, "", #""site-1""#),
    ]
    for row in rows {
      let scenario = try tree(
        imported(Files.list([Files.node(1, labels: row.labels, provider: row.provider)])).text)
      XCTAssertEqual(json(scenario["regions"]), "[\(row.region)]")
      XCTAssertEqual(scenario["kubernetes"]?["controlPlane"]?.string?.hasPrefix("managed:"), true)
    }
  }

  func testUnusableFilesAreNamedWithTheCause() {
    let rows: KeyValuePairs<String, String> = [
      "": "it is empty", "hello": "format is unknown",
      #"{"kind":"List","items":[]}"#: "1 empty list",
      "NAME STATUS ROLES AGE\na Ready b": "kubectl get nodes -o json",
      "PING db.us-east (10.0.0.2) 56(84) bytes of data.\n": "an entry of \"links\"",
      "round-trip min/avg/max/stddev = 71.1/71.2/71.4/0.1 ms\n": "the output of ping",
      "| ID | STATUS | NAME | PEER ADDRS": "member list -w json",
      "# TYPE apiserver_request_total counter\nprocess_start_time_seconds 1\n": "other than etcd",
      "apiVersion: v1\nkind: Secret\n": "only 1 Secret object", #"{"groups": []}"#: "a scenario",
      "{\"items\": [\n{\"kind\": ": "file:2: the file ends",
      Files.status + Files.members.replacing(":17,", with: ":18,"): "different etcd clusters",
      Files.members + "etcd_server_id{server_id=\"abc\"} 1\n": "another etcd cluster",
      "etcd_mvcc_put_total 12": "may be cut",
      "{{- if .Values.enabled }}\n" + Files.manifest: "template",
      Files.manifest.replacing("\"250\"", with: "{{ .Values.heartbeat }}"):
        "file:14: This is a template",
    ]
    for (text, cause) in rows {
      XCTAssertThrowsError(try imported(text), text) { error in
        XCTAssertEqual((error as? ImportError)?.message.contains(cause), true, "\(error)")
      }
    }
  }

  /// `FEDSIM_RUNS=100000 swift test --filter Fuzzed` runs this for longer.
  func testFuzzedFilesEndInAValidScenarioOrAnError() throws {
    try forEverySeed(count: LongRun.choose(quick: 10, sample: 40, long: 150)) { draws in
      let files = (0..<draws.int(in: 1...4)).map { _ in
        damaged(
          draws.pick(Files.all + Pastes.all), alphabet: "\n \"{}[],=:-+.e0123456789|`", &draws)
      }
      guard let cluster = try? imported(files, interval: draws.oneIn(2) ? nil : 1_000_000_000)
      else { return }
      try tree(cluster.text)
      try tree(cluster.probeScenario(draws.pick(ImportedScenario.Bound.allCases)))
      _ = (cluster.warnings, cluster.advice, cluster.observation(of: .write, in: nil))
    }
  }
}
