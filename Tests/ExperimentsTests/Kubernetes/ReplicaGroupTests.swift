import FedsimControlPlane
import FedsimPlans
import FedsimResults
import FedsimSimKernel
import FedsimTestSupport
import XCTest

@testable import FedsimExperiments
@testable import FedsimSimClients
@testable import FedsimSimSystem

/// The state machine of a database, against explicit logs of writes.
final class ReplicaGroupTests: XCTestCase {
  /// A database under random faults, each of which lasts until the streams have settled.
  private struct Trial {
    var group: ReplicaGroup
    var view: ReplicaView
    var now: SimTime = .zero
    /// The numbers of the writes that each replica has, and the number of acknowledged ones.
    var logs: [[Int]]
    var acknowledged: Int = 0

    init(_ plan: ServicePlan, _ draws: inout Draws) {
      let count = draws.int(in: 2...5)
      let clusters = (0..<count).map { _ in draws.int(in: 0...2) }
      view = ReplicaView(
        replicas: (0..<count).map {
          .init(cluster: clusters[$0], region: plan.isManaged ? clusters[$0] : $0 % 3, place: $0)
        },
        links: (0..<count).map { one in
          (0..<count).map { .init(roundTrip: .milliseconds(Int64(20 * abs(one - $0)))) }
        }, wantedCount: count)
      group = ReplicaGroup(plan, view, primary: 0, phase: .zero)
      logs = view.replicas.map { _ in [] }
    }

    mutating func disturb(_ draws: inout Draws) {
      let replica = draws.int(in: 0...(logs.count - 1))
      switch draws.int(in: 0...3) {
      case 0: view.replicas[replica].state = draws.pick([.silent, .stopped])
      case 1: view.replicas[replica].state = .running
      default:
        let isolated = draws.int(in: 0...4)
        for one in logs.indices {
          view.replicas[one].isIsolated = view[one].region == isolated
          view.replicas[one].reachesAPI = view[one].region != isolated || draws.int(in: 0...1) == 0
          for other in logs.indices {
            view.links[one][other].isCut =
              (view[one].region == isolated) != (view[other].region == isolated)
          }
        }
      }
      for one in logs.indices {
        view.replicas[one].isReady = view[one].isUp && view[one].reachesAPI
      }
    }

    /// Lets a second pass, in which each primary gets one write.
    mutating func step() {
      let before = group.primary.replica
      for replica in logs.indices where view[replica].isUp {
        let steps: [LockClient.Progress] =
          view[replica].reachesAPI ? [.stored, .acknowledged] : [.abandoned]
        for step in steps { view.replicas[replica].lockWrites.record(step, at: now) }
      }
      group.update(view, at: now)
      let primary = group.primary.replica
      if group.history.promotions[.manual] == nil, group.plan.replication != .quorum {
        XCTAssertEqual(view[before].cluster, view[primary].cluster)
      }
      let end = now + .milliseconds(500)
      for replica in logs.indices
      where group.commitTime(ofWriteAt: now, by: replica) ?? .distantFuture <= end {
        group.acknowledge(writeAt: now, by: replica, at: end)
        logs[replica].append(acknowledged)
        acknowledged += 1
      }
      now = now + .seconds(1)
      for replica in logs.indices where replica != primary {
        let sharesStorage = group.plan.isManaged && view[replica].cluster == view[primary].cluster
        if sharesStorage || group.streams[replica].isFlowing(at: end) {
          XCTAssertTrue(sharesStorage || view.connects(primary, replica))
          logs[replica] = logs[primary]
        }
      }
    }

    var reportedLoss: Int64 {
      group.history.lostWrites.values.reduce(0, +) + group.replaced.reduce(0) { $0 + $1.lost.count }
    }
  }

  func testTheLossIsWhatThePrimaryLacksAndOnlyAPersonLosesConfirmedWrites() {
    var (losses, safePromotions) = (0, 0)
    forEverySeed(count: LongRun.choose(quick: 40, sample: 40, long: 400)) { draws in
      var plan = ServicePlan(name: "db", namespace: "default", backends: [])
      plan.replication = draws.pick(ServicePlan.Replication.allCases)
      plan.failoverTime = .seconds(2)
      plan.patroni.hasFailsafeMode = draws.int(in: 0...3) == 0
      if plan.replication != .quorum {
        plan.isSynchronous = draws.int(in: 0...1) == 0
        plan.givesUpUnreadyStandby =
          plan.isSynchronous && plan.replication == .primary && draws.int(in: 0...1) == 0
        plan.promoteAfter = draws.pick([nil, .seconds(5), .seconds(50)])
      }
      var trial = Trial(plan, &draws)
      for _ in 0..<8 {
        trial.disturb(&draws)
        // TCP can resume within a step, which the logs would not show.
        for _ in 0..<draws.pick([3, 70]) { trial.step() }
        let lost = trial.acknowledged - trial.logs[trial.group.primary.replica].count
        XCTAssertEqual(trial.reportedLoss, Int64(lost), "\(plan)")
        if trial.group.waitsForReplicas, trial.group.history.promotions[.manual] == nil {
          XCTAssertEqual(lost, 0)
        }
      }
      if trial.reportedLoss > 0 { losses += 1 }
      if trial.group.waitsForReplicas, !trial.group.history.promotions.isEmpty {
        safePromotions += 1
      }
    }
    XCTAssertGreaterThan(min(losses, safePromotions), 0)
  }
}
