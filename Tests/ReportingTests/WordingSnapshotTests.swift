import FedsimResults
import FedsimScorecards
import FedsimTestSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting

/// One example of each form of cause, remark and finding. `.ci/update` rewrites the snapshots, and
/// their difference is reviewed like code. `FindingsTests` checks when each of them is found.
final class WordingSnapshotTests: XCTestCase {
  private static let second: Int64 = 1_000_000_000
  private static let link: WaitPlace = WaitPlace(ends: ["east", "west"])

  /// A result without measurements, whose two clusters each have a region.
  private var outcome: Outcome {
    var outcome = Outcome(name: "sample")
    outcome.regions = ["east", "west"]
    outcome.clusters = outcome.regions.map { .init(name: $0, members: ["\($0)-a"]) }
    outcome.faults = [.init(text: "cut west", start: Self.second, end: 2 * Self.second)]
    outcome.settings[.electionTimeout] = "1s"
    return outcome
  }

  private func check(_ lines: [String], isSavedAs name: String) throws {
    let (text, path) = (
      lines.joined(separator: "\n") + "\n", "Tests/ReportingTests/testdata/\(name)"
    )
    if Pinned.isUpdating { try Pinned.write(text, to: path) }
    XCTAssertEqual(text, try Repository.text(of: path), "If that is intended, run .ci/update.")
  }

  func testTheWordsAndTheKeyOfEachKindOfCause() throws {
    let outcome = outcome
    var causes = Blocker.allCases.map {
      $0.part(0, cluster: "east", service: "db", in: outcome).cause
    }
    causes += WaitKind.ofRequests.map { $0.cause(between: Self.link.ends, in: outcome) }
    causes += DowntimeStage.allCases.map { StageCauses(in: outcome).cause(of: $0, []) }
    causes += LagCause.allCases.map { $0.cause(in: outcome) } + LeaseWait.allCases.map(\.cause)
    let kinds: [[CauseKind]] = [
      CallFailure.allCases.map(CauseKind.call), LatencyFactor.allCases.map(CauseKind.latency),
      [.lag, .partition, .replicaDown, .twoPrimaries].map(CauseKind.writeLoss),
      [.taintQueue, .restart, .evictionQueue, .nodeDeletion, .outOfService, .startup].map(
        CauseKind.pod),
      [.detected, .evicted, .shown, .started].map(CauseKind.failover),
      [.fetch, .waves, .delivery, .pods, .status].map(CauseKind.rollout),
      [.conflicts, .evictAfter, .routing, .synchronousStandby].map(CauseKind.setting),
      [.lookups, .quota, .requestSize, .processDown, .timeouts, .slowResponses],
    ]
    causes += kinds.joined().map { RootCause($0, of: "db") }
    let lines = causes.map { cause in
      "\(cause.kind.name): \(cause.text)" + (cause.setting.map { " [\($0.rawValue)]" } ?? "")
    }
    try check(Set(lines).sorted(), isSavedAs: "causes.txt")
  }

  func testTheWordsOfEachDetailAndEffect() throws {
    let (link, east) = (Self.link, ClusterRole.member("east"))
    let details: [CauseDetail] = [
      .overlap([.partition, .slowDisk]), .overlap([.partition, .slowDisk, .slowLink]),
      .watchEvents(link), .rangeKeys(link), .costlyRequests, .ownerTrip, .remoteMemberTrip,
      .quorumTrip(members: ["west-a", "west-b"], hasNewLeader: true),
      .leaderTrip(leader: "east-a", isNew: false), .apiServerTrip(region: "east"),
      .leg(.entry, region: "", isToPrimary: false), .leg(.hop, region: "west", isToPrimary: false),
      .leg(.commit, region: "", isToPrimary: true), .earlierRenewals, .sessionVersion,
      .slowWatchers,
      .elections(areRepeated: true, .delayedHeartbeats(by: .slowDisk)),
      .elections(areRepeated: true, .slowLink),
      .elections(areRepeated: false, .roundTrip(Self.second)), .electionsNeverSucceed,
      .member(.memberCutOff, "west-a"), .limitedCatchUp(by: .slowLink), .blockedBackend,
      .blockedKeepalives, .ownerDown(.hub), .ownerUnreachable(.center), .ownerDetection(.hub),
      .clusterDown(east), .clusterElection(east), .clusterDisk(east), .controllersDown(east),
      .alarm(clusters: ["east"], exitsMirror: true), .fleetCapacity, .backoffAfterAlarm,
      .mirrorGivenUp, .brokenConnections, .noSeats, .noEndpointLeft, .laggingStandby,
      .noStandby(isPatroni: true), .noStandby(isPatroni: false), .awaitedNodes,
    ]
    var causes = details.map { RootCause(.error, $0, of: "db") }
    for effect: RootCause.Effect in [.readOnly, .noRepair, .pendingPods, .newLeaseGivenUp] {
      var cause = RootCause(.blocker(.noQuorum), of: "db")
      cause.effect = effect
      causes.append(cause)
    }
    try check(causes.map(\.explanation), isSavedAs: "cause-details.txt")
  }

  func testTheSentenceOfEachRemark() throws {
    var lag = ScoreFigure(value: 20 * Self.second, metric: .syncLag)
    lag.filter = Labels(.to, "west")
    let late = LateConnections(
      shutdownDelay: 7 * Self.second, backoff: Self.second, areOfAPIServers: true, isPinned: true)
    let bases: [Diagnosis.Basis] =
      RolloutObstacle.allCases.map(Diagnosis.Basis.rollout) + [
        .abandonedSync, .badVersion, .overload, .faultsInForce(["west is cut off"]),
        .cause(RootCause(.stage(.detection), key: .electionTimeout)),
      ]
    let remarks: [Remark] =
      bases.map { .unfinishedRollout(Diagnosis($0)) } + [
        .failedStep("remove east-a", reason: "unhealthy cluster"), .unfinishedStep("defragment"),
        .remainingAlarm, .returningAlarm, .lateConnections(late), .neverALeader,
        .diskStall(2 * Self.second, RootCause(.latency(.leaderDisk), key: .disk)),
        .newQuorum(member: "west-a", insteadOf: "east-b", Occasion(.fault, of: nil)),
        .restarts(elections: 1, apiServers: 2, managers: 3),
        .lagToDownCluster(lag, isReceiverDown: true), .lagToDownCluster(lag, isReceiverDown: false),
        .fencedCluster, .lastCopyDeleted, .orphanedPods, .unrevertedEdit, .mistakenHealthCheck,
        .forgottenServices(Self.second),
        .skewedCluster(region: "west", RootCause(.lag(.clockBehind))),
        .failoverOff, .fewPodsReplaced(2, of: 5), .missingNodes(2),
        .neededReplicas(service: "web", needed: 7),
        .lowReplicaLimit(service: "web", needed: 7, limit: 4), .assumedStandby(services: ["db"]),
      ]
    try check(remarks.map { $0.sentence(in: outcome) }, isSavedAs: "remarks.txt")
  }

  func testTheSentenceOfAFindingInEachKindOfPlace() throws {
    func finding(
      _ row: ScoreRow, _ place: RowFinding.Place, share: Int64? = nil,
      _ extent: RowFinding.Extent = .figureAndCause
    ) -> RowFinding {
      var figure = ScoreFigure(value: 30 * Self.second)
      (figure.filter, figure.region) = (Labels(.region, "west"), "west")
      var finding = RowFinding(row: row, figure: figure, place: place)
      (finding.diagnosis, finding.share, finding.extent) = (
        Diagnosis(.cause(.partition)), share, extent
      )
      return finding
    }
    let findings = [
      finding(.apiDowntime, .ofFigure), finding(.apiDowntime, .cluster(.hub)),
      finding(.apiDowntime, .clients(ofCluster: "east")),
      finding(.deployPartlyBlocked, .someRegion),
      finding(.lagAmongOthers, .outside(regions: ["west"])),
      finding(.podsMissingFor, .service("db", hasOnePod: true)),
      finding(.podsMissingFor, .service("web", hasOnePod: false), share: 330_000),
      finding(.callDowntime, .users(.services(["cart", "web"]), .only), share: 900_000),
      finding(.callDowntime, .users(.load("shop"), .one("west")), share: 200_000),
      finding(.callDowntime, .users(.all, .oneOfSeveral("west", count: 2)), share: 900_000),
      finding(.callDowntime, .users(.all, .all), share: 900_000, .localCause),
      finding(.callDowntime, .users(.all, .one("west")), share: 900_000, .onlyCause),
    ]
    let statement = Statement(causes: MeasuredCauses(outcome, Scorecard(outcome)), provider: "")
    let sentences = findings.map { VerdictLine($0.row, statement.claim(for: $0)).text }
    try check(sentences, isSavedAs: "findings.txt")
  }
}
