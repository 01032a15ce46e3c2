import FedsimResults
import FedsimScorecards
import FedsimSimulationSupport
import FedsimStatistics
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting

/// Checks each cause of a report against a figure of the run that its classifier does not produce,
/// or against the faults that the scenario has.
struct CauseEvidence {
  let design: RandomDesign
  let outcome: Outcome

  /// Checks the causes of the verdict, and every part that has a fifth of its breakdown.
  func check(_ context: String) {
    let causes = MeasuredCauses(outcome, Scorecard(outcome))
    var named = causes.card.harms.map { (row: $0, cause: causes.reason(for: $0)?.cause) }
    for found in causes.allBreakdowns {
      named += found.parts.filter { $0.amount >= found.total / 5 }.map { (found.row, $0.cause) }
      if [.apiDowntime, .callDowntime].contains(found.row), found.unit == .nanoseconds,
        found.figure?.phase == nil
      {
        let recorded = [Metric.kindDowntime, .apiDowntime, .callDowntime].flatMap(
          outcome.wholeRunRecords)
        XCTAssertTrue(
          recorded.contains { abs($0.scalar - found.total) <= found.total / 50 },
          "The parts of \(found.row) do not add up.\(context)")
      }
    }
    for found in causes.allBreakdowns where found.hasOwnWaits { checkSum(of: found, context) }
    for case (let row, let cause?) in named {
      XCTAssertTrue(supports(cause.kind, in: row), "\(row): \(cause.text)\(context)")
    }
  }

  /// Requires that the printed rows of `found` add up to the total that stands above them. The
  /// waits of a downtime or a longest lag must be the scorecard's figure without any scaling.
  private func checkSum(of found: Breakdown, _ context: String) {
    let (list, figure) = (WaitList(found, in: outcome), found.figure?.value ?? 0)
    XCTAssertTrue(
      [figure, found.total].contains(list.times.reduce(0, +)), "\(found.row)\(context)")
    XCTAssertTrue(list.times.allSatisfy { $0 >= 0 }, "\(found.row)\(context)")
    guard [.apiDowntime, .lagLongest, .lagAmongOthers].contains(found.row) else { return }
    XCTAssertEqual(
      Double(found.total), Double(figure), accuracy: Double(figure) / 100, "\(found.row)\(context)")
  }

  /// Returns whether the scenario has a fault of one of these `kinds` in the period of `row`.
  private func hasFault(_ kinds: String..., in row: ScoreRow) -> Bool {
    row.measured?.period != .normal
      && design.faults.contains { fault in kinds.contains { fault.contains($0) } }
  }

  private func has(_ metric: Metric) -> Bool { outcome.total(metric) > 0 }

  /// The campaigns after the one that elects each cluster's first leader.
  private var campaigns: Int64 {
    max(outcome.total(.preVotes), outcome.total(.candidacies)) - Int64(outcome.clusters.count)
  }

  private var hasWrites: Bool { outcome.total(.commits) > 20 }

  private func supports(_ kind: CauseKind, in row: ScoreRow) -> Bool {
    switch kind {
    case .overlap(let all): all.allSatisfy { supports($0.kind, in: row) }
    case .blocker(let blocker): supports(blocker, in: row)
    case .stage(let stage): supports(stage, in: row)
    case .unstableLeader: campaigns > 0 && has(.leaderless)
    case .queue(.slowDisk): supports(Blocker.slowDisk, in: row)
    case .queue(.packetLoss), .lag(.retransmission): hasFault("linkLoss", in: row)
    case .queue(.processor): design.text.contains("processing")
    case .queue(.window), .queue(.slowStart), .queue(.bandwidth): has(.wanBytes)
    case .rangeTime, .queue(.largeValues): design.text.contains("Range")
    case .queue, .slowFsync, .latency(.apply), .latency(.leaderDisk), .latency(.followerDisk),
      .latency(.memberDisk):
      hasWrites
    // For a keepalive, this part is the wait for earlier renewals.
    case .latency(.noLeader): campaigns > 0 || row.measured?.quantity == .keepAlive
    case .latency(.clientWait): hasFault("kind", in: row) || has(.operationsFailed)
    case .latency(.serving): design.text.contains(/processing|Range/)
    case .latency, .apiServerTrip, .leg, .lookups: has(.wanBytes) || has(.zoneBytes)
    case .conflicts: has(.conflicts)
    case .formerLeader: campaigns > 0
    case .renewal: design.text.contains("operation: lease") && hasFault("kind", in: row)
    case .newConnection: design.text.contains("operation: lease")
    case .lease: outcome.hasData(.leaseAbandoned)
    case .networkDelay: !design.text.contains("jitter: none")
    case .lag(.outage): hasFault("regionLoss", "partition", in: row) || has(.leaderless)
    case .lag(.quota), .quota: has(.alarms)
    case .lag: outcome.hasData(.syncLag)
    case .call(let failure):
      outcome.total(.callFailures, filter: Labels(.kind, failure.rawValue)) > 0
    case .writeLoss: has(.promotions)
    case .pod, .failover: has(.podsStopped) || hasFault("partition", in: row)
    case .rollout: !outcome.steps.isEmpty
    case .error, .requestSize, .processDown, .timeouts: has(.errors) || has(.apiFailed)
    case .setting: hasFault("kind", in: row)
    // These claim no cause.
    case .slowResponses, .unexplainedTime: true
    }
  }

  private func supports(_ stage: DowntimeStage, in row: ScoreRow) -> Bool {
    switch stage {
    case .detection, .firstElection, .staleLeader: has(.leaderless)
    case .election, .spuriousElection: campaigns > 0 && has(.leaderless)
    case .forcedElection: campaigns > 0 && design.text.contains("preVote: false")
    case .memberCutOff, .clientCutOff, .unreachable: hasFault("partition", "regionLoss", in: row)
    case .memberDown, .startUp: hasFault("crash", "pause", "regionLoss", in: row)
    case .pinnedMember: design.text.contains("nearestOnly")
    case .catchUp: outcome.hasData(.catchUp)
    case .unknownLeader: campaigns > 0 || outcome.hasData(.catchUp)
    default: hasFault("kind", in: row) || has(.operationsFailed)
    }
  }

  private func supports(_ blocker: Blocker, in row: ScoreRow) -> Bool {
    switch blocker {
    case .noQuorum, .controlPlaneDown, .clusterLost, .etcdElection: has(.leaderless)
    case .oldLog: has(.leaderless) && campaigns > 0 && outcome.total(.commits) > 1
    case .reconnecting:
      hasFault("partition", "regionLoss", "zoneLoss", "linkLoss", in: row)
        && outcome.runs[0].timeline.contains { $0.kind == .faultEnded }
    case .slowDisk: hasFault("slowDisk", in: row) && outcome.histogram(.walFsync).max >= 100_000_000
    case .linkDelay: hasFault("linkDelay", in: row)
    case .packetLoss: hasFault("linkLoss", in: row)
    case .partition, .regionCutOff, .primaryCutOff: hasFault("partition", "regionLoss", in: row)
    case .grace, .toleration, .onlyReplica, .volumeZone, .noPower, .noNodes: has(.podsStopped)
    case .evicted: has(.podsEvicted)
    case .notExported: design.text.contains("exportedAt")
    case .podAutoscaler, .replicaLimit: design.text.contains("maxReplicas")
    case .newNode, .nodeLimit, .noRoom: design.text.contains("maxPods") || hasFault("kind", in: row)
    case .rateLimit: !outcome.steps.isEmpty
    default: hasFault("kind", in: row)
    }
  }
}
