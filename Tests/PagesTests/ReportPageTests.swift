import FedsimPlanning
import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimTestSupport
import XCTest

@testable import FedsimDocuments
@testable import FedsimFindings
@testable import FedsimReporting

/// What the pages of `run`, `compare`, `sweep` and `plan` must show.
final class ReportPageTests: XCTestCase {
  private let options = ReportOptions()

  private func comparison() throws -> Report {
    let outcomes = try Samples.outcomes.get()
    return ScenarioReport(outcomes, Judgement.comparing(outcomes)).report(
      options, in: ReportFrame(options.display, .html))
  }

  /// Returns the text of a page without its tags.
  private func text(_ html: String) -> String {
    html.split(separator: "<").map { $0.drop { $0 != ">" }.dropFirst() }.joined()
  }

  func testAPageOpensWithTheVerdictTheLatencyTheTableAndTheReplay() throws {
    try LongRun.require()
    let report = try comparison()
    let cover = report.cover()
    XCTAssertEqual(cover.title, "Stretched cluster vs. federation")
    XCTAssertEqual(
      cover.summary[0], ReportSummary(try Samples.outcomes.get()).verdict(isBrief: true).lead)
    let chart = cover.pictures.firstIndex { if case .lineCharts = $0 { true } else { false } }
    let table = cover.pictures.firstIndex { if case .table = $0 { true } else { false } }
    XCTAssertEqual(try XCTUnwrap(chart) + 1, table)
    let open = report.sections.filter { !$0.isCollapsed && !$0.blocks(in: .html).isEmpty }
    // The checks are open because one of them fails.
    XCTAssertEqual(open.map(\.title), ["Replay", "Checks in the scenario files"])
  }

  func testTheReplayShowsWhichSideOfAPartitionWorks() throws {
    try LongRun.require()
    func state(_ design: String) throws -> MemberMap.State {
      let yaml = """
        duration: 20s
        regions: [a, b, c]
        faults: [{ at: 5s, kind: partition, isolate: c }]
        \(design)
        """
      let outcome = try simulate(yaml: yaml, ["rtt=20ms"])
      let history = MemberHistory(outcome, outcome.runs[0])
      let builder = ReplayViewBuilder(
        name: BadgedName(""), history: history, duration: outcome.duration)
      return try XCTUnwrap(builder.replay(sharingAxesWith: [builder]).snapshots.last).state
    }
    let local = try state(
      "groups: [{ name: local, perRegion: 3 }]\nfederation: { strategy: peerWatch }")
    XCTAssertEqual(local.sites, ["has a leader", "has a leader", "works alone"])
    XCTAssertEqual(Set(local.members[2]), [.leader, .follower])
    XCTAssertEqual(local.links, [.busy, .cut, .cut])
    let stretched = try state("groups: [{ name: etcd, members: [a, b, c], leader: a }]")
    XCTAssertEqual(stretched.sites, ["leader", "follower", "cut off"])
    let majority = try state("groups: [{ name: etcd, members: { a: 1, b: 1, c: 3 }, leader: c }]")
    XCTAssertEqual(majority.sites, ["cut off", "cut off", "leader"])
  }

  func testAWinnerIsMarkedOnlyWhereTheDesignsAreComparable() throws {
    try LongRun.require()
    var outcomes = try Samples.outcomes.get()
    XCTAssertEqual(ScorecardTable(outcomes).best(in: .writeMedian), [1])
    XCTAssertEqual(ScorecardTable(outcomes).best(in: .lagMedian), [], "only one has replication")
    outcomes[1].faults = []
    XCTAssertEqual(ScorecardTable(outcomes).best(in: .regionsDown), [])
    (outcomes[1].loadSignature, outcomes[1].demandSignature) = ("another load", "another load")
    XCTAssertEqual(ScorecardTable(outcomes).best(in: .writeMedian), [])
  }

  func testAnInterruptionAndFailedExpectationsPrecedeTheSummary() throws {
    try LongRun.require()
    let outcome = try Samples.outcomes.get()[0].interrupted(leaving: 2)
    let html = ScenarioReport([outcome], [Judgement(outcome)]).rendered(as: .html, options)
    let top = html.components(separatedBy: "class=\"lead\"")[0]
    XCTAssertTrue(top.contains("Interrupted"))
    XCTAssertTrue(top.contains("The scenario file's own checks: 0 of 1 expectation met."))
  }

  func testComparedTimelinesShareTheirAxesAndLeaveOutTheWarmUp() throws {
    try LongRun.require()
    let replays = try comparison().blocks(in: .html).flatMap { part -> [ReplayView] in
      if case .replays(let replays) = part { replays } else { [] }
    }
    XCTAssertEqual(replays.count, 2)
    XCTAssertEqual(replays[0].start, replays[1].start)
    XCTAssertEqual(replays[0].charts.map(\.yTicks), replays[1].charts.map(\.yTicks))
    XCTAssertTrue(replays[0].charts[0].title.hasSuffix("(log scale)"))
    for (index, replay) in replays.enumerated() {
      let curves = replay.charts.flatMap(\.curves)
      XCTAssertTrue(curves.allSatisfy { $0.name.style == .series(index) })
      XCTAssertTrue(curves.flatMap(\.points).allSatisfy { $0?.x ?? 1 > 0.1 }, "3 s of 30 s")
    }
  }

  func testEveryScenarioHasBarsHoweverFastItIs() throws {
    try LongRun.require()
    let charts = try comparison().blocks(in: .html).flatMap { part -> [WaterfallChart] in
      if case .waterfalls(let charts) = part { charts } else { [] }
    }
    XCTAssertEqual(charts.map(\.totals.count).suffix(2), [2, 2])
    XCTAssertFalse(charts.flatMap(\.totals).contains(where: \.parts.isEmpty))
  }

  func testAPlanMarksItsRecommendationAndEveryFailingLayout() throws {
    try LongRun.require()
    let report = try Samples.plan.get()
    let page = text(report.rendered(as: .html, options))
    func count(_ part: String) -> Int { page.components(separatedBy: part).count - 1 }
    XCTAssertEqual(count("✓ Recommended"), 1)
    XCTAssertTrue(page.contains("stretched-3 (recommended): one cluster stretched"), page)
    XCTAssertEqual(count("; fails &quot;"), report.layouts.count { !$0.failures.isEmpty })
    XCTAssertEqual(count("✗ no recovery"), 2)
    for part in ["Assumptions", "Sources", "--election-timeout", ResultFile.toolVersion] {
      XCTAssertTrue(page.contains(part), part)
    }
  }

  func testASweepMarksItsLimitAndThePointsThatFail() {
    func page(_ found: String) -> String {
      let latencies: [(String, Int64?)] = [
        ("100ms", 200_000_000), ("1.1s", 2_200_000_000), ("20s", nil),
      ]
      let rows = latencies.map { value, time in
        SweepData.Row(
          values: [value], cells: [.init(time, .duration)], failure: time == nil ? "no answer" : "")
      }
      var sweep = SweepData(
        title: "Three regions", paths: ["rtt"],
        columns: [.init(.number(.writeLatency, .p99, .none))],
        rows: rows, summary: ["client.write.latency p99 < 1200ms \(found)."])
      sweep.limit = 1_200_000_000
      return sweep.rendered(as: .html, options)
    }
    let html = page("holds up to rtt=600ms")
    XCTAssertTrue(
      text(html).contains("below 1.2 s” is met up to a round trip of 600 ms."), text(html))
    // On the logarithmic axis, 600 ms is at log(6) / log(200).
    XCTAssertTrue(html.contains("class=\"boundary\" x1=\"33.8"))
    XCTAssertTrue(html.contains("class=\"cross bad\" x=\"100%\""))
    XCTAssertFalse(page("holds nowhere from rtt=100ms to 20s").contains("class=\"boundary\""))
  }
}

extension Report {
  fileprivate func blocks(in format: ReportFormat) -> [ReportBlock] {
    sections.flatMap { $0.blocks(in: format) }
  }
}
