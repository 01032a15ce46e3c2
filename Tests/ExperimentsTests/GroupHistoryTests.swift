import FedsimFederation
import FedsimPlans
import FedsimRaftCore
import FedsimRaftHost
import FedsimScenarioFormat
import FedsimSimEngine
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments

/// A run as one group lives it: nothing is left out, and watching changes nothing.
final class GroupHistoryTests: XCTestCase {
  private var plan: Plan {
    var builder = PlanBuilder(roundTripsInMilliseconds: [[0, 20], [20, 0]])
    builder.duration = .seconds(4)
    let disks = Array(repeating: SimDuration.milliseconds(2), count: 3)
    builder.groups = [
      PlanBuilder.group("one", regions: [0, 0, 1], disks: disks, leader: 0),
      PlanBuilder.group("two", regions: [1, 0, 1], disks: disks, leader: 1),
    ]
    builder.loads = [
      PlanBuilder.load(region: 0, .fixed(gap: .milliseconds(50))),
      PlanBuilder.load("other", region: 1, group: 1, .fixed(gap: .milliseconds(30))),
    ]
    builder.faults = [
      ScenarioFault(
        kind: .crash(.leader(group: 0)), start: .at(.seconds(1)), duration: .seconds(1),
        text: "crash leader"),
      ScenarioFault(
        kind: .partition(from: [.region(0)], to: [.region(1)], bothWays: true),
        start: .at(.seconds(3)), duration: nil, text: "cut r0"),
      // This ends connections that hold messages.
      ScenarioFault(
        kind: .crash(.leader(group: 0)), start: .at(.milliseconds(3_500)), duration: nil,
        text: "crash leader"),
    ]
    return builder.plan
  }

  func testWatchingChangesNothing() throws {
    try LongRun.require()
    var plain = try Simulation(plan: plan, seed: 3)
    plain.start()
    var watched = try Simulation(plan: plan, seed: 3)
    watched.follow(ClusterID(0))
    watched.start()
    var steps = 0
    while plain.handleNextEvent(until: .zero + plan.duration) {
      XCTAssertTrue(watched.handleNextEvent(until: .zero + plan.duration))
      steps += watched.takeTracedEvents().count
      guard plain.system.engine.digest == watched.system.engine.digest else {
        return XCTFail("at \(plain.system.engine.now)")
      }
    }
    XCTAssertGreaterThan(steps, 200)
  }

  /// Told the steps of a history, cores of one's own stand as those of the run do.
  func testTheStepsAreAllThatCoresAreTold() throws {
    let history = try GroupHistory(of: plan, group: 0, seed: 3)
    var replicas = try (0..<3).map { try Replica($0, of: history) }
    var seen: Set<String> = []
    var messages: [Message] = []
    func arrived(_ message: Message) throws {
      messages.remove(at: try XCTUnwrap(messages.firstIndex(of: message), "\(message)"))
    }
    func name(_ event: Any) -> String { String("\(event)".prefix { $0 != "(" }) }
    var time = SimTime.zero
    while let step = history.next() {
      XCTAssertGreaterThanOrEqual(step.time, time)
      time = step.time
      guard case .core(let note) = step.event else {
        seen.insert(name(step.event))
        switch step.event {
        case .lost(let message), .missed(let message): try arrived(message)
        case .remarked(let text):
          XCTAssertNil(step.member)
          XCTAssertTrue(
            ["fault: crash leader", "fault: crash leader ends", "fault: cut r0"].contains(text))
        default: break
        }
        continue
      }
      seen.insert(name(note.step))
      switch note.step {
      case .takeReady(let ready): messages += ready.messages + ready.messagesAfterPersist
      case .receive(let message): try arrived(message)
      default: break
      }
      let member = try XCTUnwrap(step.member)
      try replicas[member].meet(note)
      XCTAssertEqual(replicas[member].node.status, note.status, "\(step)")
      XCTAssertEqual(replicas[member].node.lastIndex, note.state.lastIndex, "\(step)")
    }
    XCTAssertEqual(
      seen,
      [
        "start", "tick", "request", "receive", "takeReady", "finishReady", "lost", "missed",
        "crashed", "remarked",
      ])
    XCTAssertEqual(replicas.map(\.node.storage.entries), history.logs)
    XCTAssertGreaterThan(time, .zero + .milliseconds(3_900))
  }
}

/// A core of a test's own that is told what a member's core was told.
private struct Replica {
  private(set) var node: RawNode
  private var taken = Ready()

  init(_ member: Int, of history: GroupHistory) throws {
    var options = history.raftOptions
    options.id = MemberID(UInt64(member + 1))
    node = try RawNode(
      options: options, storage: MemoryStorage(confState: history.confState))
  }

  mutating func meet(_ note: CoreNote) throws {
    switch note.step {
    case .start(let options):
      node = try RawNode(options: options, storage: node.storage)
    case .tick: node.tick()
    case .request(let message) where message.type == .hup: node.campaign()
    case .request(let message): try? node.propose(message.entries)
    case .receive(let message): try? node.step(message)
    case .takeReady(let expected):
      XCTAssertTrue(node.takeReady(into: &taken))
      XCTAssertEqual(taken, expected)
    case .finishReady:
      try node.store(hardState: taken.hardState, entries: taken.entries)
      node.advance()
    default: XCTFail("\(note.step)")
    }
    node.setElectionTimeout(ticks: note.state.electionTimeout)
  }
}
