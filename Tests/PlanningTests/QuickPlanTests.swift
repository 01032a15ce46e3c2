import FedsimSimulationSupport
import FedsimTestSupport
import Foundation
import XCTest

/// `plan --quick` saves trials, and never states a verdict that the whole plan would not.
final class QuickPlanTests: XCTestCase {
  private struct Report: Decodable {
    let topologies: [Design]
  }

  private struct Design: Decodable {
    struct Limit: Decodable { let met: Bool? }
    struct Outage: Decodable {
      let lost: String
      let survives: Bool?
    }

    let name, status: String
    let recommended, complete: Bool
    let survives, meetsRequirements: Bool?
    let requirements, limits: [Limit]
    let outages: [Outage]

    var verdicts: [Bool?] { [survives, meetsRequirements] + (requirements + limits).map(\.met) }
  }

  /// Today's cluster meets the RTO, so the proposed design need not be tried in full.
  private static let today: String = """
    kubernetes: { controlPlane: 'aws:eu-west-1', nodes: 6, podsPerNode: 0 }
    services: [{ name: shop, replicas: 3, routing: zone }]
    load: [{ from: 'aws:eu-west-1', operation: call, arrivals: { poisson: 2/s } }]
    """

  func testAQuickPlanAgreesWithTheWholePlanOrSaysNull() throws {
    let requests = [
      "--current today.yaml --nodes 3 --survive zone --rto 3m --outage 3m --seeds 1..2",
      "--users us-east-1,eu-west-1 --nodes 6 --rto 2m --outage 4m --seeds 1",
    ]
    for request in LongRun.sample(requests, first: 1) {
      try withFolder { folder in
        try write(Self.today, to: "\(folder)/today.yaml")
        try check(request, in: folder)
      }
    }
  }

  private func check(_ request: String, in folder: String) throws {
    func plan(_ options: String) throws -> String {
      let command = "fedsim plan \(request) --keep runs --save plan \(options) 2>errors"
      let result = try Programs.release().run(command, in: folder)
      let errors = try read("\(folder)/errors")
      XCTAssertEqual(result.status, 0, errors)
      return result.output
    }
    func designs(_ options: String) throws -> [Design] {
      let text = try plan("--format json \(options)")
      return try JSONDecoder().decode(Report.self, from: Data(text.utf8)).topologies
    }
    _ = try plan("--format text")
    // These fail if they need a run that the text did not.
    let quick = try designs("--quick --require-kept")
    let table = try plan("--format csv --quick --require-kept")
    let whole = try designs("")

    XCTAssertTrue(quick.contains { $0.meetsRequirements == nil }, "Nothing was left out.")
    XCTAssertEqual(quick.filter(\.recommended).map(\.name), whole.filter(\.recommended).map(\.name))
    for design in quick {
      let finished = try XCTUnwrap(whole.first { $0.name == design.name })
      check(design, against: finished)
      XCTAssertEqual(
        try cell("survives", of: design, in: table), design.survives?.description ?? "")
    }
  }

  private func check(_ quick: Design, against whole: Design) {
    XCTAssertFalse(whole.verdicts.contains(nil), whole.name)
    XCTAssertTrue(whole.complete || whole.meetsRequirements == false, whole.name)
    XCTAssertEqual(quick.status == "triedInPart", quick.meetsRequirements == nil, quick.name)
    if quick.recommended { XCTAssertFalse(quick.verdicts.contains(nil), quick.name) }
    if !quick.complete { XCTAssertFalse(quick.verdicts.contains(true), quick.name) }
    for (verdict, final) in zip(quick.verdicts, whole.verdicts) where verdict != nil {
      XCTAssertEqual(verdict, final, quick.name)
    }
    for outage in quick.outages where outage.survives != nil {
      let final = whole.outages.first { $0.lost == outage.lost }
      XCTAssertEqual(outage.survives, final?.survives, "\(quick.name): \(outage.lost)")
    }
  }

  /// Returns a cell of the design's first row. It counts from the end, because an earlier cell can
  /// contain a comma.
  private func cell(_ column: String, of design: Design, in table: String) throws -> String {
    let rows = table.split(separator: "\n").map { $0.components(separatedBy: ",") }
    let distance = try XCTUnwrap(Array(rows[0].reversed()).firstIndex(of: column))
    let row = try XCTUnwrap(rows.first { $0[0] == design.name })
    return row[row.count - 1 - distance]
  }
}
