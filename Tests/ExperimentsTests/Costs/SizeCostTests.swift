import FedsimKeyValue
import FedsimTestSupport
import Foundation
import ScenarioTesting
import XCTest

/// Work that grows with keys, bytes or watchers takes time.
final class SizeCostTests: XCTestCase {
  private func run(_ loads: String, group: String = "", _ rest: String = #""duration": "4s""#)
    throws -> ScenarioResult
  {
    try Scenario(
      yaml: """
        {
        "regions": [{ "name": "lan", "zones": 1 }], "warmup": "1s", \(rest),
        "groups": [{ "name": "etcd", \(group) "members": { "lan": 3 } }], "load": [\(loads)]
        }
        """
    ).run()
  }

  func testAPageCostsTheKeysBeyondItsLimit() throws {
    func page(of count: Int) throws -> Duration {
      try run(
        """
        { "from": "lan", "arrivals": { "fixed": "5/s" }, "operation": "linearizableRange",
          "range": { "limit": 10 }, "keys": { "count": \(count), "exist": true } }
        """, group: #""processing": { "keyWalk": "10us" },"#
      ).duration("client.read.latency p50")
    }
    XCTAssertEqual(try (page(of: 3_000) - page(of: 1_000)) / .milliseconds(1), 20, accuracy: 1)
  }

  func testWatchDelayGrowsWithWatchersAndBytes() throws {
    func delay(watchers: Int, size: String) throws -> Duration {
      try run(
        """
        { "from": "lan", "arrivals": { "fixed": "2/s" },
          "valueSize": "\(size)", "keys": { "count": 1 } },
        { "from": "lan", "clients": \(watchers), "operation": "watch", "objects": "any" }
        """
      ).duration("client.watch.commitDelay max")
    }
    let few = try delay(watchers: 4, size: "500kB")
    XCTAssertGreaterThan(try delay(watchers: 200, size: "500kB"), few + .milliseconds(10))
    XCTAssertLessThan(try delay(watchers: 200, size: "1kB"), few + .milliseconds(2))
  }

  func testTheDatabaseHasTheMeasuredSize() throws {
    let file = URL(fileURLWithPath: #filePath + "/../../../../Benchmarks/sizes/sizes.json")
    let json = try JSONSerialization.jsonObject(with: Data(contentsOf: file.standardized))
    let tables = (json as? [String: Any])?["measurements"] as? [String: Any]
    let rows = try XCTUnwrap(tables?["size batch"] as? [[String: Double]])
    var options = StoreOptions()
    options.usesPages = true
    XCTAssertEqual(rows.count, 10)
    for row in rows {
      let value = Value(identity: 1, sizeInBytes: UInt32(try XCTUnwrap(row["value"])))
      let measured = try XCTUnwrap(row["dbSizeInUse"])
      XCTAssertEqual(Double(options.size(of: value)), measured, accuracy: measured * 0.02)
    }
  }

  func testKeysThatExistAtTheStartTakeWholePages() throws {
    let outcome = try run(
      """
      { "from": "lan", "arrivals": { "fixed": "1/s" }, "operation": "linearizableGet",
        "valueSize": 2048,
        "keys": { "count": 1000, "exist": true } }
      """)
    XCTAssertEqual(try outcome.number("store.size"), 4_114_000)
  }

  func testAnAbandonedLeaseExpiresAndItsKeysBlockOtherWrites() throws {
    let outcome = try run(
      """
      { "name": "holder", "from": "lan", "clients": 1, "operation": "lease",
        "lease": { "ttl": "3s", "keys": 100, "abandonAt": "3s" },
        "keys": { "choice": "sequential" } },
      { "name": "probe", "from": "lan", "arrivals": { "fixed": "20/s" }, "during": ["4s", "9s"],
        "namespace": "other" }
      """, group: #""processing": { "keyWrite": "3ms" },"#, #""duration": "9s""#)
    XCTAssertEqual(try outcome.number("client.lease.expiredKeys"), 100)
    let longest = try outcome.duration("client.write.latency{load=probe} max")
    XCTAssertEqual(longest / .milliseconds(1), 290, accuracy: 45)
  }

  func testReadsStallAfterAnElectionOnlyBefore3_4_20() throws {
    try LongRun.require()
    func longestRead(_ version: String) throws -> Duration {
      try run(
        """
        { "from": "lan", "clients": 2, "think": "20ms", "operation": "linearizableGet",
          "timeout": "20s", "member": "lan-b" }
        """, group: #""version": "\#(version)", "leader": "lan-a","#,
        #""duration": "16s", "faults": [{ "at": "2s", "kind": "pause", "target": "leader" }]"#
      ).duration("client.read.latency max")
    }
    XCTAssertGreaterThan(try longestRead("3.4.19"), .seconds(7))
    XCTAssertLessThan(try longestRead("3.4.20"), .seconds(4))
  }

  func testTheSuccessRatioIsRecordedByLoadIfAnExpectationAsks() throws {
    let outcome = try run(
      """
      { "name": "hasty", "from": "lan", "arrivals": { "fixed": "20/s" }, "timeout": "1ms" },
      { "name": "patient", "from": "lan", "arrivals": { "fixed": "20/s" } }
      """,
      #""duration": "4s", "expect": [{ "metric": "okRatio", "below": "50%", "#
        + #""where": { "load": "hasty" } }]"#)
    try outcome.expect("okRatio{load=patient} = 100%")
    XCTAssertEqual(try outcome.number("client.offered"), 120, accuracy: 35)
  }
}
