import FedsimControlPlane
import FedsimLayoutSearch
import FedsimPlans
import FedsimSimKernel
import FedsimText

// The replicas that a recommended design has beyond today's, which can be all that makes it pass.
extension DesignReport {
  /// The services of which users depend on a single pod today; empty if there is none.
  var namesOfServicesWithOnePod: String {
    DesignWriter(designs[0].design, request).servicesWithOnePod
      .map { request.application.services[$0].name }.shortList
  }

  /// Returns whether `design` proposes the nodes, zones and control plane of today's only cluster.
  func differsOnlyInReplicas(_ design: DesignAssessment) -> Bool {
    guard design.kind == .oneRegion, let today = designs.first(where: { $0.kind == .current }),
      today.design.sites == design.design.sites
    else { return false }
    func machines(of design: DesignAssessment) -> [[Int]] {
      let plan = design.trials[0].trial.plan
      return plan.kubernetes.flatMap { cluster in
        cluster.pools.map(\.countsByZone)
          + [plan.groups[cluster.group].members.map(\.zone), [cluster.settings.isManaged ? 1 : 0]]
      }
    }
    return machines(of: today) == machines(of: design)
  }

  /// Returns a clause on the services that get more replicas in a design with one region; nil if
  /// there is none.
  func raisedReplicas(in design: DesignAssessment) -> String? {
    guard request.application.isFromFile, design.design.workers.count == 1 else { return nil }
    let raised = zip(request.application.services, design.design.workers[0].replicas)
      .filter { $0.isCalled && $1 > $0.replicas }
    let clauses = raised.map(\.1).distinct.sorted().map { count in
      "\(raised.filter { $1 == count }.map(\.0.name).shortList) to \(count)"
    }
    return clauses.isEmpty ? nil : "raise the replicas of \(clauses.joined(separator: ", and of "))"
  }

  /// The further replicas of a proposed design, unless the recommendation itself names them.
  var replicasSentence: [String] {
    let best = designs[0]
    guard !best.kind.usesTodaysMachines, !differsOnlyInReplicas(best) else { return [] }
    if let raise = raisedReplicas(in: best) { return ["Also \(raise)."] }
    let names = namesOfServicesWithOnePod
    return names.isEmpty ? [] : ["That needs at least 2 replicas of \(names) in each region."]
  }
}

extension [String] {
  /// The names as an English list, of which a verdict has room for five.
  fileprivate var shortList: String {
    (count > 5 ? prefix(4) + ["\(count - 4) other services"] : self).listed
  }
}
