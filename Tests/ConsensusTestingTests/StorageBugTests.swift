import ConsensusTesting
import FedsimTestSupport
import Foundation
import XCTest

/// A register on n1 with a bug in its storage code. It sends numbered heartbeats to its peers.
private struct FileRegister: SimulatedNode {
  enum Options: Sendable { case keepsTornTail, skipsDirectorySync }
  enum Payload: SimPayload {
    case heartbeat(number: Int)
    func combine(into digest: inout RunDigest) {}
  }

  private let bug: Options
  private let isServer: Bool
  private var value: Int64?
  private var heartbeats: Int = 0

  init(
    id: NodeID, peers: [NodeID], options: Options, image: DurableImage, io: inout NodeIO<Payload>
  ) {
    (bug, isServer) = (options, id.index == 0)
    value = RecordLog.records(in: image["data"] ?? []).last.map { Int64($0[0]) }
    io.sync("data")
    io.syncDirectory()
    if isServer, !peers.isEmpty { io.setTimer(1, after: .milliseconds(40)) }
  }

  mutating func step(_ event: NodeEvent<Payload>, io: inout NodeIO<Payload>) {
    if case .timer = event {
      heartbeats += 1
      for peer in io.members.dropFirst() { io.send(.heartbeat(number: heartbeats), to: peer) }
      io.setTimer(1, after: .milliseconds(40))
    }
    guard case .client(let request) = event else { return }
    guard isServer else { return io.reply(.notLeader(hint: NodeID(0)), to: request.id) }
    guard case .put(_, let new) = request.command else {
      return io.reply(.value(value), to: request.id)
    }
    value = new
    let file: FileName = bug == .keepsTornTail ? "data" : "data.new"
    io.append(RecordLog.record([UInt64(new)]), to: file)
    io.sync(file)
    if bug == .skipsDirectorySync { io.rename(file, to: "data") }
    io.reply(.done, to: request.id)
  }
}

/// Tests find bugs in storage code, and their reports show what the crash undid.
final class StorageBugTests: XCTestCase {
  @discardableResult
  private func run(
    _ bug: FileRegister.Options, campaign: Int = 0, runs: Int = 300,
    _ configure: (inout SimulationConfiguration) -> Void
  ) throws -> SimulationSummary {
    try simulate(
      BlockingStorageAdapter<FileRegister>.self, options: bug, runs: runs,
      function: "campaign\(campaign)"
    ) {
      $0.load = ClientLoad(keys: 1, swapWeight: 0)
      ($0.members, $0.fixtures, $0.systemClockPause, $0.shrinkLimit) = (1...1, .none, nil, 0)
      configure(&$0)
    }
  }

  func testASmallRecordTearsUnlessTheStorageGuaranteesOtherwise() throws {
    try LongRun.require()
    for campaign in 0..<LongRun.choose(quick: 1, sample: 1, long: 10) {
      XCTAssertThrowsError(try run(.keepsTornTail, campaign: campaign) { _ in }) {
        XCTAssertTrue("\($0)".contains(/tore a write to data|in place of a write/), "\($0)")
      }
    }
    // The few records of this load stay within one sector.
    let summary = try run(.keepsTornTail, runs: 12) {
      ($0.tornWrites, $0.clients, $0.load.operations) = (.atSectors, 1...1, 10)
    }
    XCTAssertTrue(summary.unseen.contains("torn writes"), "\(summary)")
    XCTAssertTrue("\(summary)".contains("a bug that fails 1 in 4 such trials"), "\(summary)")
  }

  func testAReportDrawsEachCrashAndCountsTheHeartbeats() throws {
    try LongRun.require()
    for campaign in 0..<LongRun.choose(quick: 1, sample: 1, long: 10) {
      do {
        try run(.skipsDirectorySync, campaign: campaign) {
          ($0.members, $0.shrinkLimit) = (2...2, LongRun.choose(quick: 20, long: 200))
        }
        XCTFail("campaign \(campaign) missed the bug")
      } catch let failure as Counterexample {
        let (report, trace) = ("\(failure)", failure.result.trace)
        let crashes = trace.filter { $0.kind == .crash && $0.time <= failure.finding.time }
        XCTAssertEqual(report.ranges(of: " CRASH f").count, crashes.count, report)
        XCTAssertTrue(report.contains("lost the rename of data.new to data"), report)
        XCTAssertTrue(report.contains("disk: rename data.new to data"), report)
        XCTAssertLessThan(report.ranges(of: "heartbeat number=").count, 10 + 5 * crashes.count)
        let text = try String(contentsOfFile: XCTUnwrap(failure.tracePath), encoding: .utf8)
        for step in ["append 24 bytes to data.new", "synced data.new", "rename data.new to data"] {
          XCTAssertTrue(text.contains(step), step)
        }
      }
    }
  }

  func testOnlyATrialOfAnEarlierReleaseTearsAtSectorsByDefault() throws {
    let text = String(decoding: try JSONEncoder().encode(Trial(seed: 1)), as: UTF8.self)
    for (saved, model) in [
      (text, TornWrites.atAnyByte), (text.replacing("tornWrites", with: "x"), .atSectors),
    ] {
      XCTAssertEqual(try JSONDecoder().decode(Trial.self, from: Data(saved.utf8)).tornWrites, model)
    }
  }
}
