import FedsimClusterImport
import FedsimTestSupport
import XCTest

/// Damaged input gives the same scenario, a warning or a refusal, but never another cluster in
/// silence.
final class DamagedInputTests: XCTestCase {
  private let samples: [String] = Pastes.closed + Pastes.open + [Pastes.application]

  private func lines(_ text: String) -> [String] {
    text.utf8.split(separator: 0x0A).map { String(decoding: $0, as: UTF8.self) + "\n" }
  }

  private func wrapped(_ text: String, at width: Int) -> String {
    lines(text).flatMap { line in
      stride(from: 0, to: line.count - 1, by: width).map {
        line.dropLast().dropFirst($0).prefix(width) + "\n"
      }
    }.joined()
  }

  /// Returns whether the account of `text` says that its format cannot show lost lines.
  private func hasOpenEnd(_ text: String) throws -> Bool {
    var input = ImportInput()
    try input.read(Array(text.utf8), name: "file")
    return input.account[0].contains("does not show whether lines are missing")
  }

  /// Returns the elements of `variants` that give another scenario than `sample` without a new
  /// warning. For a format without an end, it is enough that the account says so.
  private func silentChanges(of sample: String, _ variants: [String]) throws -> [String] {
    let original = try imported(sample)
    return try variants.filter { variant in
      guard let result = try? imported(variant), result.text != original.text,
        result.warnings.allSatisfy(original.warnings.contains)
      else { return false }
      return try !Pastes.open.contains(sample) || !hasOpenEnd(variant)
    }
  }

  func testWholeInputGetsNoWarningAboutDamage() throws {
    let scrapes = Pastes.scrape(of: 1) + Pastes.scrape(of: 2)
    for sample in Pastes.closed + Pastes.open {
      let whole = sample.hasPrefix("etcd_") ? sample + scrapes : sample
      XCTAssertEqual(try imported(whole).warnings.filter { $0.hasPrefix("file") }, [], sample)
      XCTAssertEqual(try hasOpenEnd(whole), Pastes.open.contains(sample), sample)
    }
  }

  func testCuttingAtAnyLineFromEitherEnd() throws {
    try LongRun.require()
    for sample in samples {
      let all = lines(sample)
      let cuts = (1..<all.count).flatMap { [all.prefix($0).joined(), all.suffix($0).joined()] }
      XCTAssertEqual(try silentChanges(of: sample, LongRun.sample(cuts, every: 3)), [])
    }
  }

  func testCuttingInsideTheLastLine() throws {
    try LongRun.require()
    for sample in samples {
      let cuts = [1, 2, 3, 5, 9].map { String(sample.dropLast($0)) }
      XCTAssertEqual(try silentChanges(of: sample, cuts), [])
    }
    let cut = try imported(
      String(Pastes.scrape(of: 0).prefix { $0 != "8" } + "8\netcd_server_quota_backend_bytes 8.5"))
    assertWarns(cut, "may be cut")
    try assertValues(cut, ["groups.0.quota": nil])
  }

  func testWrapping() throws {
    try LongRun.require()
    for sample in samples {
      XCTAssertEqual(
        try silentChanges(of: sample, [30, 61, 100].map { wrapped(sample, at: $0) }), [])
    }
    for sample in [ClusterFiles.nodes, Pastes.wideTable, Pastes.statusTable, Pastes.scrape(of: 0)] {
      let result = try imported(wrapped(sample, at: 80))
      assertWarns(result, "wrapped at 80 columns")
      XCTAssertEqual(result.text, try imported(sample).text)
    }
  }

  func testRowsOfEqualLengthAreNotJoined() throws {
    let result = try imported(Pastes.healthLines + "Any ideas?\n")
    try assertValues(result, ["groups.0.members": "{site-1:3}"])
    assertWarns(result, "file:4: this line is not recognized")
  }

  /// Nothing shows that a manifest has lost one flag, or a list one whole workload.
  func testDroppingABlock() throws {
    try LongRun.require()
    for sample in Pastes.closed + Pastes.open where !Pastes.manifests.contains(sample) {
      let all = lines(sample)
      let blocks = [1, 2, 7].filter { $0 < all.count - 1 }.flatMap { length in
        stride(from: 1, to: all.count - length, by: all.count > 70 ? 3 : 1).map {
          (all.prefix($0) + all.dropFirst($0 + length)).joined()
        }
      }
      XCTAssertEqual(try silentChanges(of: sample, LongRun.sample(blocks, every: 4)), [])
    }
  }

  func testOnlyAWholeListShowsThatAControlPlaneIsManaged() throws {
    let workers = (0..<3).map { ClusterFiles.node($0, labels: "") }
    let page = ClusterFiles.list(workers).replacing(
      "\"items\"", with: #""metadata": {"continue": "secret", "remainingItemCount": 1}, "items""#)
    let table = "NAME STATUS ROLES AGE VERSION\nsecret Ready <none> 1d v1.30.1\n"
    let parts: KeyValuePairs<String, String> = [
      lines(Pastes.nodesInYAML).suffix(36).joined(): "start of the list is missing",
      page: "one page of 4 nodes", workers.joined(): "outside of a whole list",
      table: "three machines are assumed",
      "$ kubectl get nodes -l a=b\n" + table + "$ ": "filtered",
    ]
    for (part, damage) in parts {
      let result = try imported(part)
      assertWarns(result, damage)
      XCTAssertFalse(result.text.contains("managed"), part)
    }
    let lastPage = ClusterFiles.list([ClusterFiles.node(3, labels: "")])
    for whole in [ClusterFiles.list(workers), table + "$ ", page + lastPage] {
      XCTAssertEqual(try imported(whole).warnings, [])
      try assertValues(imported(whole), ["kubernetes.controlPlane": "managed:site-1"])
    }
  }

  func testCountsThatDisagreeAreReported() throws {
    let all = lines(Pastes.nodesInYAML)
    assertWarns(try imported((all.prefix(42) + all.dropFirst(52)).joined()), "skip 4")
    let manifest = Pastes.manifest(of: "etcd", ["cert-file=/etc/kubernetes/pki/etcd/server.crt"])
    assertWarns(
      try imported("metadata: {labels: {tier: control-plane}}\n" + manifest), "lacks --data-dir")
    assertWarns(try imported(Pastes.scrape(of: 0)), "only 1 of 3 members")
    assertWarns(
      try imported(Pastes.application.replacing("{\"app\": \"front\"}}", with: "{}}")),
      "1 Service whose workload is not in the input")
    let initial = (1...5).map { "secret\($0)=https://10.9.0.\($0):2380" }.joined(separator: ",")
    assertWarns(
      try imported(Pastes.memberTable, "etcd --initial-cluster=\(initial)\n"), "names 5 members")
    assertWarns(
      try imported(Pastes.simple(Pastes.memberRows.dropLast()), Pastes.statusTable),
      "list lacks a member")
  }

  func testNoiseIsReadThrough() throws {
    for sample in [
      Pastes.nodesInYAML, ClusterFiles.nodes, Pastes.statusTable, Pastes.scrape(of: 0),
    ] {
      let (all, expected) = (lines(sample), try imported(sample))
      var forms: [String] = [
        all.map { "\u{1B}[1;34m" + $0.replacing(":", with: "\u{1B}[m\u{1B}[K:") }.joined(),
        "```console\nme@secret:~$ cat file\n\(sample)```", "`\(sample.dropLast())`",
      ]
      for prefix in ["> ", "dir/file.txt:", "secret-1: ", "    "] {
        forms.append(all.map { prefix + $0 }.joined())
      }
      for form in forms {
        let result = try imported(form)
        XCTAssertEqual(result.text, expected.text, form)
        XCTAssertEqual(result.warnings, expected.warnings, form)
      }
    }
    let scrapes = (0..<2).map { member in
      lines(Pastes.scrape(of: member)).map { "host\(member): " + $0 }
    }
    XCTAssertEqual(
      try imported(zip(scrapes[0], scrapes[1]).map(+).joined()).text,
      try imported(Pastes.scrape(of: 0), Pastes.scrape(of: 1)).text)
  }

  func testInputBeyondALimitIsRefused() {
    func repeated(_ limit: ImportLimit, _ line: (Int) -> String) -> (ImportLimit, String) {
      (limit, (0...limit.maximum).map(line).joined())
    }
    let (trips, header) = (
      "etcd_network_peer_round_trip_time_seconds_bucket",
      "NAME STATUS ROLES AGE VERSION REGION ZONE\n"
    )
    let rows = [
      repeated(.peers) { "\(trips){To=\"\($0 + 1)\",le=\"0.1\"} 5\n" },
      repeated(.buckets) { "\(trips){To=\"a\",le=\"\($0 + 1)\"} 5\n" },
      repeated(.series) { "etcd_mvcc_put_total{a=\"\($0)\"} 5\n" },
      repeated(.scrapes) { _ in "etcd_mvcc_put_total 5\n" }, repeated(.damagedLines) { _ in "?\n" },
      repeated(.members) { "\($0 + 1), started, a, b, c\n" },
      repeated(.clusters) { header + "n\($0) Ready <none> 1d v1.30.1\n" },
      repeated(.regions) { ($0 == 0 ? header : "") + "n\($0) Ready <none> 1d v1.30.1 r\($0) z\n" },
      repeated(.zones) { ($0 == 0 ? header : "") + "n\($0) Ready <none> 1d v1.30.1 r z\($0)\n" },
    ]
    for (limit, text) in rows {
      XCTAssertThrowsError(try imported(text), limit.noun) { error in
        XCTAssertEqual((error as? ImportError)?.message.contains(limit.noun), true, "\(error)")
      }
    }
  }
}
