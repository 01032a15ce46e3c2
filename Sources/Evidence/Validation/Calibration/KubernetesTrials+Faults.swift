import FedsimControlPlane
import FedsimExperiments
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel
import FedsimStatistics

// The trials in which a region or the quorum is lost.
extension KubernetesTrials {
  func regionLoss(of member: Int, _ seed: UInt64) throws(ExperimentError) -> [ComparisonRow] {
    let trials = measured.regionLosses.filter { $0.member == member }
    let others = members.indices.filter { $0 != member }.map(ScenarioFault.Endpoint.region)
    let kind: ScenarioFault.Kind =
      trials.allSatisfy(\.isKill)
      ? .regionLoss(region: member)
      : .partition(from: [.region(member)], to: others, bothWays: true)
    let (toleration, at) = (trials[0].toleration, start + .seconds(15))
    let outcome = try simulate(
      nodes: measured.nodes, for: at + toleration + .seconds(130 + 10 * Int64(measured.nodes)),
      faults: [ScenarioFault(kind: kind, start: .at(at), duration: nil, text: "")], runs: 21, seed
    ) { kubernetes, _ in
      (kubernetes.settings.podsPerNode, kubernetes.settings.toleration) = (1, toleration)
    }
    let limit: Double = member == leader ? 8 : 12
    var rows = ManagerKind.allCases.enumerated().map { index, kind in
      (
        "new \(kind.rawValue)", trials.map { $0.takeovers[index] },
        outcome.number(.managerLeaderless, .value, [.kind: kind.rawValue], per: 1e9), 5.0
      )
    }
    rows.append(
      (
        "nodes NotReady", trials.map(\.notReady.last),
        outcome.number(.nodesNotReadyAfter, .max, per: 1e9), limit
      ))
    rows.append(
      (
        "pods replaced", trials.map(\.replaced), outcome.number(.podsReplacedAfter, .max, per: 1e9),
        limit
      ))
    return rows.compactMap { title, times, simulated, tolerance in
      let values = zip(times, trials).compactMap { time, trial in
        time.map { ($0, trial.exemption) }
      }
      return ComparisonRow.median(ofTrials: values).map {
        ComparisonRow(
          section: "loss of a region, median in s", title: "\(members[member]): \(title)",
          measured: $0.value, simulated: simulated, tolerance: tolerance, exemption: $0.exemption)
      }
    }
  }

  func quorumLoss(_ loss: KubernetesMeasurement.QuorumLoss, _ seed: UInt64)
    throws(ExperimentError) -> [ComparisonRow]
  {
    let at = start + .seconds(15)
    let kinds: [ScenarioFault.Kind] = members.indices.filter { $0 != leader }.map { member in
      let others = members.indices.filter { $0 < member || $0 == leader }.map(
        ScenarioFault.Endpoint.region)
      return loss.isFreeze
        ? .pause(.member(group: 0, member: member))
        : .partition(from: [.region(member)], to: others, bothWays: true)
    }
    let outcome = try simulate(
      nodes: measured.nodes, for: at + loss.length * 2 + .seconds(90),
      faults: kinds.map {
        ScenarioFault(kind: $0, start: .at(at), duration: loss.length, text: "")
      }, runs: 5, seed
    ) { kubernetes, _ in
      kubernetes.userRegions = Array(members.indices)
      kubernetes.scripts = members.map { _ in
        UserScript([[.create, .delete]], pace: .every(.milliseconds(250)))
      }
    }
    let name = "\(loss.isFreeze ? "freeze" : "cut") of \(loss.length.text)"
    let exemption = loss.exemption?.forCounts
    let counts: [(String, Int, Metric, Exemption?)] = [
      (
        "managers that exit", loss.managerExits, .managerExits,
        exemption ?? loss.managersExemption?.forCounts
      ),
      ("nodes NotReady", loss.nodesNotReady, .nodesNotReady, exemption),
    ]
    let rows = counts.map { title, count, metric, exemption in
      ComparisonRow(
        section: "loss of quorum", title: "\(name): \(title)", measured: Double(count),
        simulated: outcome.number(metric, .value), tolerance: 0, exemption: exemption)
    }
    return rows
      + [loss.recovery].compactMap(\.self).map {
        ComparisonRow(
          section: "loss of quorum, s until all regions write", title: name, measured: $0,
          simulated: outcome.number(.apiDowntime, .value, per: 1e9), tolerance: 5,
          exemption: loss.exemption)
      }
  }
}
