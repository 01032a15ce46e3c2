import FedsimJSON
import FedsimPlans

/// The loss of one failure domain. It is the same event for every layout.
public struct Outage: Hashable, Sendable {
  public let domain: PlanningRequest.FailureDomain
  /// The site, or the provider, that fails.
  private let subject: String
  /// The subject in a sentence or a table: "us-east-1", "a zone of us-east-1", "Google Cloud".
  public let title: String

  /// Creates the outage that hits `site`.
  init(at site: Site, _ request: PlanningRequest) {
    domain = request.survives
    subject = domain == .provider ? site.provider : site.name
    title =
      domain == .provider
      ? subject : (domain == .zone ? "a zone of " : "") + request.shortName(site)
  }

  /// Returns whether the outage takes down `site`, or its first zone.
  func affects(_ site: Site) -> Bool {
    (domain == .provider ? site.provider : site.name) == subject
  }

  /// Returns whether all of `site` is lost.
  public func destroys(_ site: Site) -> Bool { domain != .zone && affects(site) }

  /// Returns whether the outage takes down `member` of `plan`.
  private func affects(_ member: MemberPlan, of plan: Plan) -> Bool {
    affects(plan.sites[member.region]) && (domain != .zone || member.zone == 0)
  }

  /// Returns the faults of the outage in `plan`, without their times.
  func faults(in plan: Plan) -> [JSONNode] {
    guard domain == .zone else {
      return plan.sites.filter(affects).map { ["kind": "regionLoss", "region": .string($0.name)] }
    }
    // A lost zone does not refuse connections, so its members are cut off as well as stopped.
    return plan.groups.flatMap { group in
      group.members.filter { affects($0, of: plan) }.flatMap { member -> [JSONNode] in
        let name = JSONNode.string("\(group.name)/\(member.name)")
        return [["kind": "partition", "isolate": name], ["kind": "crash", "target": name]]
      }
    }
  }
}
