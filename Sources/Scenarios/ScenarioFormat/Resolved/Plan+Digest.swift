import FedsimControllers
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimSimKernel

extension Plan {
  /// A digest of everything that a run depends on except its seed, as 32 hexadecimal digits.
  public var scenarioDigest: String {
    var digest = RunDigest()
    digest.combine(bytes: digestText.utf8)
    return digest.description
  }

  /// The text that `scenarioDigest` is computed from: the resolved scenario, without descriptions
  /// and without keys that have their default. Equal texts give equal runs.
  public var digestText: String {
    let resolved = ResolvedPlan(plan: withoutDescriptions, omitsDefaults: true)
    // The resolved scenario does not show these. A preset sets them unless a key overrides it.
    let presetValues: [JSONNode] = [
      .number(federation?.watches.keepalive?.nanoseconds),
      .number(federation?.controllers.ownWrites?.burst),
    ]
    // Nor does it show the cluster of a step that lists no members.
    let hidden = presetValues + steps.map { .number($0.group) }
    return (resolved.document + ["hidden": .array(hidden)]).text(.compact)
  }

  /// This plan without titles and other text that cannot affect a run. Display names of faults,
  /// steps, services and distributions are replaced by stable identifiers.
  private var withoutDescriptions: Plan {
    var plan = self
    (plan.name, plan.title, plan.question, plan.seed) = ("", "", "", 0)
    (plan.published, plan.rules, plan.hasStrictLimits) = (nil, [], false)
    for index in links.indices {
      (plan.links[index].isEstimated, plan.links[index].source) = (false, "")
      plan.links[index].jitter.replaceNameWithDigest()
    }
    for (index, group) in groups.enumerated() {
      plan.groups[index].preset = ""
      plan.groups[index].machine.hopSpread.replaceNameWithDigest()
      for member in group.members.indices {
        plan.groups[index].members[member].disk.replaceNameWithDigest()
      }
    }
    plan.federation?.services = (federation?.services ?? []).map {
      var service = $0
      service.name = "\($0.namespace)/\($0.name)"
      return service
    }
    for index in faults.indices { plan.faults[index].text = "\(index)" }
    for index in steps.indices { plan.steps[index].text = "\(index)" }
    return plan
  }
}

extension DistributionPlan {
  /// Replaces the name with a digest of the points.
  fileprivate mutating func replaceNameWithDigest() {
    var digest = RunDigest()
    for point in points {
      digest.combine(point.partsPerMillion)
      digest.combine(point.value)
    }
    name = digest.description
  }
}
