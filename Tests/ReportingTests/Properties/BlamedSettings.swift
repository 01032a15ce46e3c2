import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimulationSupport
import XCTest

@testable import FedsimFindings
@testable import FedsimReporting

/// Reruns a scenario with the best value of each key that its report prints.
struct BlamedSettings {
  /// A shorter timer, a higher limit or a slighter fault.
  private static let bestValues: [Setting: String] = [
    .clientTimeout: "500ms", .faultDiskDelay: "1ms", .faultLoss: "0.001%", .disk: "local-nvme",
    .listEvery: "10ms", .watchBackoff: "1s", .retryBackoff: "1s", .streamDeadAfter: "2s",
    .toleration: "0s", .nodeGrace: "15s", .taintEvery: "1s", .controllerRate: "500/s",
    .hubCalls: "500/s", .webhook: "true", .routing: "region", .balancerTTL: "1s", .maxPods: "250",
    .globalBalancer: #"{"preset":"anycast","interval":"1s","timeout":"1s"}"#,
    .reportEvery: "100ms", .preVote: "true", .hubWorkers: "1000", .deleteLostNodesAfter: "1s",
    .rtt: "2ms", .nodeCheck: #"{"interval":"1s","timeout":"1s"}"#, .hubWave: "3",
    .outOfServiceAfter: "1s", .failoverTime: "0s", .promoteAfter: "1s", .replicationLag: "0s",
    .nameTTL: "0s", .nodeStart: "0s", .maxNodesPerZone: "20", .maxReplicas: "40",
    .targetUtilization: "10%", .podRate: "1000/s", .exports: "500/s",
    .jitter: "none", .hubWrites: "5000/s", .agentWrites: "5000/s", .requestTimeout: "1s",
    .electAtHub: "false", .firstRetry: "1ms",
    // Holders start in the first third of their TTL, which must end before the fault at 20 s.
    .leaseTTL: "57s",
  ]

  /// The causes in which an eviction does harm, instead of coming too late.
  private static let evictions: [CauseKind] = [
    .blocker(.evicted), .blocker(.evictedByHub), .lag(.wronglyEvicted), .setting(.evictAfter),
  ]

  private let design: RandomDesign
  private let causes: MeasuredCauses
  private let context: String

  init(in design: RandomDesign, _ outcome: Outcome, _ context: String) {
    (self.design, self.context) = (design, context)
    causes = MeasuredCauses(outcome, Scorecard(outcome))
  }

  /// Requires that `--set` accepts every key, and that each printed one gains half of its claim.
  /// Only the key of a `knownMiss` must gain less in some figure.
  func check(knownMiss: Setting? = nil) throws {
    let (outcome, card) = (causes.outcome, causes.card)
    CauseEvidence(design: design, outcome: outcome).check(context)
    var claims = card.callOutages.map { ($0.downtime, causes.callDowntime($0.downtime)) }
    claims += Scorecard.missingPods(in: outcome).filter(\.isUnrecovered).map {
      ($0, causes.missingPods($0))
    }
    for found in causes.allBreakdowns where found.row != .callDowntime {
      claims.append((try XCTUnwrap(found.figure), found))
    }
    var reruns: [[String]: MeasuredCauses] = [:]
    func rerun(_ overrides: [String]) throws -> MeasuredCauses {
      if let known = reruns[overrides] { return known }
      let outcome = try design.outcome(overrides: overrides)
      let found = MeasuredCauses(outcome, Scorecard(outcome))
      reruns[overrides] = found
      return found
    }
    var hasMissed = false
    for case (let figure, let found?) in claims {
      for part in found.parts { checkIsAccepted(part.cause) }
      guard let overrides = try cure(of: found.cause, in: found.row, figure) else { continue }
      let before = size(of: found, figure, in: causes)
      let after = size(of: found, figure, in: try rerun(overrides))
      let least = before * Double(found.gain) / Double(found.total) / 2
      if found.cause.setting == knownMiss, before - after < least {
        hasMissed = true
        continue
      }
      XCTAssertGreaterThanOrEqual(
        before - after, least, "\(overrides): \(found.sentence(in: outcome))\(context)")
    }
    XCTAssertEqual(hasMissed, knownMiss != nil, "This known miss has gone.\(context)")
    // A cause without parts claims its whole figure.
    for row in card.harms where !causes.allBreakdowns.contains(where: { $0.row == row }) {
      guard let figure = card.stated(row), let cause = causes.reason(for: row)?.cause,
        let overrides = try cure(of: cause, in: row, figure)
      else { continue }
      // Other clients may be slow for another reason, or get no answer at all.
      let cured = try rerun(overrides).card
      let ofSameClients = cured.figuresByPlace(of: row).first {
        $0.filter == figure.filter && $0.belongs(to: figure.period)
      }
      let after = (ofSameClients ?? cured.stated(row)).map { $0.value ?? .max } ?? 0
      XCTAssertLessThanOrEqual(after, (figure.value ?? .max) / 2, "\(overrides): \(row)\(context)")
    }
  }

  private func bestValue(of setting: Setting) -> String? {
    // KubeFed's first retry comes after 5 s, and the longest backoff cannot be shorter.
    setting == .retryBackoff && design.text.contains("kubefed") ? "5s" : Self.bestValues[setting]
  }

  private func checkIsAccepted(_ cause: RootCause) {
    guard let key = cause.setting(in: causes.outcome) else { return }
    let value = cause.setting.flatMap(bestValue) ?? "1ms"
    let read = ScenarioReader.read(
      bytes: Array(design.text.utf8), name: "random.yaml", overrides: ["\(key)=\(value)"])
    // Only the key is in question here, and not the value.
    let refusals = read.diagnostics.filter {
      [.unknownKey, .badOverride, .conflictingKeys].contains($0.code)
    }
    XCTAssertEqual(refusals.map(\.message), [], key + context)
  }

  /// Returns the quantity that `found` divides, for the same users or service in the run `other`.
  private func size(of found: Breakdown, _ figure: ScoreFigure, in other: MeasuredCauses) -> Double
  {
    let outcome = other.outcome
    if found.unit == .count { return Double(other.breakdown(of: found.row, figure)?.total ?? 0) }
    guard let metric = figure.metric else { return Double(other.card[found.row]?.value ?? 0) }
    switch found.row {
    case .callDowntime, .podsMissingFor, .apiDowntime:
      return Double(outcome.runs[0].number(metric, figure.filter) ?? 0)
    case .lagLongest, .lagAmongOthers:
      return Double(other.breakdown(of: found.row, figure)?.total ?? 0)
    case .deployBlocked, .deployPartlyBlocked, .rollout, .rolloutInFault:
      return Double(other.card[found.row].map { $0.value ?? .max } ?? 0)
    default:
      let typical: Statistic = found.isAverage || !found.hasOwnWaits ? .mean : .p50
      let statistic: Statistic = found.row.measured?.isTail == true ? .p99 : typical
      let measured = outcome.limited(to: figure.period).value(
        metric, statistic, filter: figure.filter, phase: figure.phase)
      return Double(measured.merged ?? 0)
    }
  }

  /// Returns the values of `--set` that should remove `cause`; nil if it names no key.
  private func cure(of cause: RootCause, in row: ScoreRow, _ figure: ScoreFigure) throws
    -> [String]?
  {
    guard let setting = cause.setting, let key = cause.setting(in: causes.outcome) else {
      return nil
    }
    let etcd = design.isKubernetes ? "kubernetes.etcd" : "groups"
    let (region, service) = (figure.filter[.region] ?? "aws:us-east-1", "services.\(cause.service)")
    switch setting {
    case .members:
      // No fault of `RandomDesign` takes eu-west-1 away.
      let home = row.isNormal || row.baseline != nil ? region : "aws:eu-west-1"
      return ["\(key)={\"\(home)\":3}", "\(etcd).leader=\(home)"]
        + design.faults.indices.filter { design.faults[$0].contains("slowDisk") }.map {
          "faults.\($0).target=\(home)"
        }
    case .replicas:
      // More pods than fit on the nodes would take the room of the other services.
      let (settings, nodes) = (causes.outcome.settings, causes.outcome.machines?.workers ?? 0)
      let others = ["web", "cart", "db"].filter { $0 != cause.service }.compactMap {
        settings[.replicas, of: $0].flatMap { Int($0) }
      }
      let room = design.text.contains("maxPods: 5") ? Int(nodes) * 5 - others.reduce(0, +) : .max
      return ["\(key)=\(min(40, room))"]
    case .leaseTTL where row == .leaseBlocks: return ["\(key)=3s"]
    case .faultLength: return ["\(key)=1s"]
    case .leader: return ["\(key)=\(region)"]
    case .hub: return ["\(key)=\(design.isKubernetes ? "c0" : region)"]
    case .evictAfter: return ["\(key)=\(Self.evictions.contains(cause.kind) ? "never" : "0s")"]
    case .toleration where Self.evictions.contains(cause.kind): return ["\(key)=1h"]
    case .electionTimeout
    where cause.kind == .unstableLeader || cause.detail == .electionsNeverSucceed:
      return ["\(key)=20s"]
    case .electionTimeout: return ["\(etcd).heartbeat=50ms", "\(key)=300ms"]
    case .staleEndpoints:
      return ["\(key)=\(cause.kind == .blocker(.withdrawnEndpoints) ? "keep" : "withdraw")"]
    case .synchronous: return ["\(key)=\(row == .dataLoss)"]
    case .replication: return ["\(key)=quorum", "\(service).replicas=3"]
    case .regions: return ["\(key)=[\"aws:us-west-2\"]"]
    case .lockTTL:
      return ["\(service).patroni=" + #"{"ttl":"20s","loopWait":"5s","retryTimeout":"5s"}"#]
    default: return ["\(key)=\(try XCTUnwrap(bestValue(of: setting), key + context))"]
    }
  }
}
