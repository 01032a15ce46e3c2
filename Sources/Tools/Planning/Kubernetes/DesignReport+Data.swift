import FedsimDocuments
import FedsimFindings
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimScorecards
import FedsimText

// The JSON and the CSV have all keys and columns of a plan for etcd, followed by their own.
extension DesignReport {
  package func json(_ options: ReportOptions) -> String {
    let document: JSONNode = [
      "format": .string(TopologyReport.format), "answer": .strings(summary),
      "topologies": .array(designs.map(encoded)),
      "tool": ResultFile.tool, "rule": .string(DesignRanking.rule),
      "findings": .strings(verdict.others), "routing": .string(request.routing?.rawValue),
      "assumptions": .strings(assumptions),
      "rival": .string(ranking.rival?.kind.rawValue), "sizing": encodedSizing,
      "etcdFlags": .strings(etcdFlags), "setup": .strings(setupSteps),
      "tooCloseToCall": .strings(ranking.tooCloseToCall.map(\.kind.rawValue)),
    ]
    return document.text(.file) + "\n"
  }

  private func isRecommended(_ design: DesignAssessment) -> Bool {
    design.kind == ranking.recommended?.kind
  }

  /// Returns whether `design` meets a requirement; nil if it has not failed it so far, but could in
  /// the runs that were left out.
  private func decision(on design: DesignAssessment, isMetSoFar: Bool) -> Bool? {
    isMetSoFar && ranking.unfinished.contains(design.kind) ? nil : isMetSoFar
  }

  /// Returns the median API write and read from `site`; nil if it has no kubectl user.
  private func latencies(of design: DesignAssessment, from site: Site) -> [Int64?] {
    let card = Scorecard(design.trials[0].outcome, region: site.name)
    return [card[.writeMedian]?.value, card[.readMedian]?.value]
  }

  /// Returns the downtime of the users inside the `lost` sites, and of those outside.
  private func downtimes(in outcome: Outcome, lost: [Site]) -> [Int64?] {
    [true, false].map { isLost in
      request.base.users.filter { lost.contains($0.site) == isLost }.flatMap {
        outcome.value(.callDowntime, .value, filter: Labels(.region, $0.site.name)).present
      }.max()
    }
  }

  /// Returns those downtimes in the worst outage of `design`. If that destroys no users' site, the
  /// first is from the worst outage that does.
  private func worstDowntimes(of design: DesignAssessment) -> [Int64?] {
    let sites = request.base.users.map(\.site)
    let worst = design.worstOutage
    let there = design.worstTrial { $0.lost.contains(where: sites.contains) } ?? worst
    return [
      downtimes(in: there.outcome, lost: there.trial.event.lost)[0],
      downtimes(in: worst.outcome, lost: worst.trial.event.lost)[1],
    ]
  }

  private func regions(of design: DesignAssessment) -> JSONNode {
    .array(
      design.regions.map {
        [
          "region": .string($0.site.name), "nodes": .number($0.nodes),
          "replicas": .number($0.replicas.map(Int64.init)),
        ]
      })
  }

  private var encodedSizing: JSONNode {
    .array(
      sizedRegions.map { region in
        let replicas = zip(request.application.services, region.replicas).filter { $1 > 0 }
        return [
          "region": .string(region.site.name), "nodes": .number(region.nodes),
          "replicas": .object(replicas.map { ($0.name, .number($1)) }),
          "database": .string(role(of: region.site)),
        ]
      })
  }

  private func encoded(_ design: DesignAssessment) -> JSONNode {
    func outage(_ trial: DesignTrial, _ times: [Int64?]) -> JSONNode {
      [
        "lostRegions": .strings(trial.event.lost.map(\.name)), "unservedThere": .number(times[0]),
        "unservedElsewhere": .number(times[1]),
      ]
    }
    let (card, cost, groups) = (design.card, design.cost, design.trials[0].trial.plan.groups)
    let users = request.base.users.map { users -> JSONNode in
      let times = latencies(of: design, from: users.site)
      return [
        "region": .string(users.site.name), "weight": .number(users.weight),
        "write": .number(times[0]), "read": .number(times[1]),
      ]
    }
    let survives = decision(on: design, isMetSoFar: !design.staysDown)
    let meetsAll = decision(on: design, isMetSoFar: design.isViable(request.limits))
    let survival: JSONNode = [
      "name": "survive", "met": .bool(survives), "limit": .null, "value": .null,
    ]
    let limits = request.limits.map { limit -> JSONNode in
      [
        "name": .string(String(limit.option.dropFirst(2))),
        "met": .bool(decision(on: design, isMetSoFar: design.failures([limit]).isEmpty)),
        "limit": .number(limit.value),
        "value": .number(design.card[limit.row] == nil ? nil : design.judgedValue(of: limit.row)),
      ]
    }
    let outages = design.trials.filter { $0.trial.kind == .outage }.map { result -> JSONNode in
      let recovers = result.card[.callDowntime].map { $0.value != nil } ?? true
      let verdict: JSONNode = [
        "lost": .string(result.trial.title),
        "survives": .bool(decision(on: design, isMetSoFar: recovers)),
      ]
      return verdict
        + outage(result.trial, downtimes(in: result.outcome, lost: result.trial.event.lost))
    }
    let figures: JSONNode = [
      "name": .string(design.kind.rawValue), "title": .string(title(of: design.design)),
      "recommended": .bool(isRecommended(design)), "survives": .bool(survives),
      "users": .array(users),
      "writesAtRisk": .number(card[.dataLoss]?.value), "syncLag": .number(card[.lagMedian]?.value),
      "longestSyncLag": .number(card[.lagLongest]?.value),
      "staleReads": .number(0), "wanBytesPerMonth": .number(cost.wanBytes),
      "usdPerMonth": .verbatim(cost.total.decimalMillionths),
      "members": .number(groups.reduce(0) { $0 + $1.members.count }),
      "clusters": .number(groups.count),
    ]
    let verdict: JSONNode = [
      "meetsRequirements": .bool(meetsAll),
      "requirements": .array(
        [survival] + limits.filter { ["rto", "budget"].contains($0["name"]?.string) }),
      "writeP99": .number(card[.writeTail]?.value), "downtime": .number(card[.callDowntime]?.value),
      "lostUpdates": .null, "outages": .array(outages), "limits": .array(limits),
      "spareNodes": .number(cost.spareNodes), "regions": regions(of: design),
      "topology": .string(design.design.topology.rawValue),
      "status": .string((meetsAll == nil ? .triedInPart : standing(of: design)).rawValue),
      "complete": .bool(design.isWhole), "seeds": .number(design.seedCount),
      "scorecard": Scorecard.codec.encode(card),
      "trials": .array(
        design.trials.map {
          [
            "name": .string($0.trial.name), "whole": .bool($0.isWhole),
            "seeds": .array($0.outcome.runs.map { .number($0.seed) }),
            "scorecard": Scorecard.codec.encode(Scorecard($0.outcome)),
          ]
        }),
    ]
    return figures + outage(design.worstOutage.trial, worstDowntimes(of: design)) + verdict
  }

  package func csv(_ options: ReportOptions) -> String {
    func text(_ number: Int64?) -> String { number.map { "\($0)" } ?? "" }
    let own: [ScoreRow] = [.callTail, .rollout, .deployBlocked, .badVersion, .headroom]
    let rows = designs.flatMap { design -> [String] in
      let (card, worst) = (design.card, design.worstOutage)
      let members = design.trials[0].trial.plan.groups.reduce(0) { $0 + $1.members.count }
      let failures =
        (design.staysDown ? ["survive"] : [])
        + design.failures(request.limits).map { String($0.option.dropFirst(2)) }
      let judged = [card[.callDowntime]?.value, card[.writeTail]?.value]
      let survives = decision(on: design, isMetSoFar: !design.staysDown)
      let verdicts: [String] = [
        survives?.description ?? "", failures.joined(separator: " "), "\(isRecommended(design))",
      ]
      let shared =
        [
          text(card[.dataLoss]?.value), text(design.cost.wanBytes),
          design.cost.total.decimalMillionths, "\(members)",
          csvField(worst.trial.title),
        ]
        + judged.map(text) + verdicts
      return request.base.users.map { users in
        let times =
          latencies(of: design, from: users.site)
          + worstDowntimes(of: design) + [nil]
        let cells: [[String]] = [
          [design.kind.rawValue, csvField(users.site.name), "\(users.weight)"],
          times.map(text), shared,
          (times + judged).map(Metric.Unit.duration.textInDisplayUnit),
          ["", decimal(design.cost.wanBytes, per: 1_000_000_000)],
          own.map { text(card[$0]?.value) },
        ]
        return cells.joined().joined(separator: ",") + "\n"
      }
    }
    return TopologyReport.csvHeader
      + ",call_p99,rollout,deploy_outage,blast_radius_ppm,headroom_ppm\n" + rows.joined()
  }
}
